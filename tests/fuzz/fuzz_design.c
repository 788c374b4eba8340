/* An edit of the Design page as JSON: it is made, or refused with a message. */
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "sim/base/data.h"
#include "sim/base/json_text.h"
#include "sim/tools/design/design.h"
#include "sim/topology/topology.h"
#include "tests/fuzz/input.h"

static struct db *company(void)
{
	static struct db *db;
	struct sim_topology *t;
	struct sim_error err;
	char *text;

	if (db)
		return db;
	text = sim_data_file("sim/topologies/call-center.lua", "topology", &err);
	if (!text || sim_topology_parse(&t, "company", text, &err) ||
	    sim_topology_scratch(t, 1, &db, &err))
		abort();
	sim_topology_destroy(&t);
	free(text);
	return db;
}

/* The commands for other types can read and write files. */
static bool names_only_groups(const json_t *commands)
{
	for (size_t i = 0; i < json_array_size(commands); i++) {
		const json_t *words = json_array_get(commands, i);
		const char *verb = json_string_value(json_array_get(words, 0));
		const char *type = json_string_value(json_array_get(words, 1));

		if (verb && type && (*verb == '-' || strcmp(type, "group") != 0))
			return false;
	}
	return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	json_t *edit = json_loadb((const char *)data, size, JSON_DECODE_ANY, NULL);
	json_t *result = json_object();
	struct sim_error err = { 0 };
	struct db_error e;

	if (edit && names_only_groups(json_object_get(edit, "commands"))) {
		if (db_begin(company(), &e))
			abort();
		if (design_edit(company(), edit, result, &err) ? !*err.text
							       : !*sim_json_string(result, "done"))
			abort();
		db_rollback(company());
	}
	json_decref(edit);
	json_decref(result);
	return 0;
}
