#include "common/db/db_cdr.h"

#include "common/base/param.h"

/* The cluster-wide rows come first. */
static int add_flag(void *arg, const struct db_parameter *row)
{
	const enum param_id id = param_stored(param_service_name(PARAM_CALLMANAGER), row->name);
	const uint32_t nodes = row->node_id ? 1u << (row->node_id & 31) : UINT32_MAX;
	CdrConfig *config = arg;
	uint32_t *flags = id == PARAM_CDR_ENABLED ? &config->enabled : &config->zero_duration;
	struct param_set set;
	char why[256];

	if ((id == PARAM_CDR_ENABLED || id == PARAM_CDR_ZERO_DURATION) &&
	    row->service == DB_SERVICE_CALLMANAGER && row->value &&
	    param_set_parse(&set, id, row->value, why, sizeof(why)) == 0)
		*flags = set.value[id] ? *flags | nodes : *flags & ~nodes;
	return 0;
}

int db_cdr_config(struct db *db, CdrConfig *config, struct db_error *err)
{
	cdr_config__init(config);
	return db_each_parameter(db, add_flag, config, err);
}

int db_cdr_add_login(struct db *db, DeviceConfig *phone, struct db_login *login,
		     struct db_error *err)
{
	CdrConfig config;
	int rc = db_cdr_config(db, &config, err);

	if (rc || !config.enabled)
		return rc;
	rc = db_login_of(db, phone->name, login, err);
	for (size_t i = 0; !rc && i < phone->n_line; i++)
		phone->line[i]->login_user = login->user;
	return rc;
}
