/* Outside phones, trunks, gateways, route groups and route lists as pages of DbNumbersRes. */
#include "common/db/db_message.h"

#include "common/base/phone_model.h"
#include "common/db/db_page.h"
#include "common/db/db_sip.h"

static int send_way_out(void *arg, const struct db_trunk *row, const struct db_gateway *gateway)
{
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	TrunkConfig t = TRUNK_CONFIG__INIT, *one = &t;
	TrunkDestination destinations[DB_TRUNK_DESTINATIONS_MAX], *list[DB_TRUNK_DESTINATIONS_MAX];
	uint32_t nodes[DB_GROUP_MAX];
	char *css = (char *)row->css;

	for (size_t i = 0; i < row->destinations_n; i++) {
		list[i] = &destinations[i];
		trunk_destination__init(list[i]);
		list[i]->address = (char *)row->destinations[i].address;
		list[i]->port = (uint32_t)row->destinations[i].port;
		list[i]->cluster_host = db_cluster_host(list[i]->address);
		list[i]->has_cluster_host = list[i]->cluster_host != 0;
	}
	t.name = (char *)row->name;
	t.pool = (char *)row->pool;
	t.has_gateway = t.gateway = gateway != NULL;
	t.has_mgcp = t.mgcp = gateway && db_gateway_is_mgcp(gateway);
	t.node = nodes;
	t.n_node = db_page_nodes(nodes, &row->group);
	t.all_nodes = row->all_nodes;
	t.destination = list;
	t.n_destination = row->destinations_n;
	t.udp = row->udp;
	t.css = &css;
	t.n_css = css != NULL;
	t.has_significant_digits = row->significant_digits != DB_ALL_DIGITS;
	t.significant_digits = (uint32_t)row->significant_digits;
	t.prefix = (char *)row->prefix;
	t.ping = row->ping.enabled;
	t.ping_up_s = (uint32_t)row->ping.up_s;
	t.ping_down_s = (uint32_t)row->ping.down_s;
	t.ping_retry_ms = (uint32_t)row->ping.retry_ms;
	t.ping_retries = (uint32_t)row->ping.retries;
	page.trunk = &one;
	page.n_trunk = 1;
	return db_page_send(arg, &page);
}

static int send_trunk(void *arg, const struct db_trunk *row)
{
	return send_way_out(arg, row, NULL);
}

/* To a CallManager, a gateway is a trunk without destinations. */
static int send_gateway(void *arg, const void *record)
{
	const struct db_gateway *row = record;
	const struct db_pager *s = arg;
	struct db_trunk t = { .name = row->name,
			      .pool = row->pool,
			      .css = row->css,
			      .significant_digits = row->significant_digits,
			      .prefix = row->prefix };
	const int rc = db_gateway_group(s->db, row, &t.group, s->err);

	return rc ? rc : send_way_out(arg, &t, row);
}

static int send_local_group(void *arg, const void *record)
{
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	LocalRouteGroupConfig g = LOCAL_ROUTE_GROUP_CONFIG__INIT, *one = &g;

	db_page_copy(&g.base, DB_RECORD_POOL_ROUTE_GROUP, record);
	page.local_route_group = &one;
	page.n_local_route_group = 1;
	return db_page_send(arg, &page);
}

static int send_route_group(void *arg, const void *record)
{
	const struct db_route_group *row = record;
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	RouteGroupConfig g = ROUTE_GROUP_CONFIG__INIT, *one = &g;

	db_page_copy(&g.base, DB_RECORD_ROUTE_GROUP, row);
	g.circular = row->algorithm == DB_CIRCULAR;
	page.route_group = &one;
	page.n_route_group = 1;
	return db_page_send(arg, &page);
}

static int send_route_list(void *arg, const void *record)
{
	const struct db_route_list *row = record;
	const struct db_pager *s = arg;
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	RouteListConfig l = ROUTE_LIST_CONFIG__INIT, *one = &l;
	uint32_t nodes[DB_GROUP_MAX];
	struct db_group group;
	int rc = db_group_by_name(s->db, row->group, &group, s->err);

	if (rc)
		return rc;
	db_page_copy(&l.base, DB_RECORD_ROUTE_LIST, row);
	l.node = nodes;
	l.n_node = db_page_nodes(nodes, &group);
	page.route_list = &one;
	page.n_route_list = 1;
	return db_page_send(s, &page);
}

static int send_phone(void *arg, const struct db_outside_phone *row)
{
	const struct db_pager *s = arg;
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	OutsidePhoneConfig p = OUTSIDE_PHONE_CONFIG__INIT, *one = &p;
	LineConfig lines[PHONE_LINES_MAX], *list[PHONE_LINES_MAX];
	uint32_t nodes[DB_GROUP_MAX];
	struct db_device d;
	int rc = db_device_by_name(s->db, row->device, &d, s->err);

	if (rc)
		return rc;
	for (; p.n_line < d.n_lines && p.n_line < PHONE_LINES_MAX; p.n_line++) {
		list[p.n_line] = &lines[p.n_line];
		line_config__init(&lines[p.n_line]);
		lines[p.n_line].index = (uint32_t)d.lines[p.n_line].index;
		lines[p.n_line].dn = d.lines[p.n_line].dn;
	}
	p.line = list;
	p.device = d.name;
	p.user = (char *)row->user;
	p.ha1 = (char *)row->ha1;
	p.model = (uint32_t)d.model;
	p.group = nodes;
	p.n_group = db_page_nodes(nodes, &d.group);
	page.outside_phone = &one;
	page.n_outside_phone = 1;
	db_page_send(s, &page);
	db_device_free(&d);
	return 0;
}

int db_each_sip_page(struct db *db, void (*each)(void *arg, const DbNumbersRes *page), void *arg,
		     struct db_error *err)
{
	struct db_pager s = { db, each, arg, err };
	int rc = db_each_outside_phone(db, send_phone, &s, err);

	if (!rc)
		rc = db_each_trunk(db, send_trunk, &s, err);
	if (!rc)
		rc = db_each_record(db, DB_RECORD_GATEWAY, send_gateway, &s, err);
	if (!rc)
		rc = db_each_record(db, DB_RECORD_POOL_ROUTE_GROUP, send_local_group, &s, err);
	if (!rc)
		rc = db_each_record(db, DB_RECORD_ROUTE_GROUP, send_route_group, &s, err);
	return rc ? rc : db_each_record(db, DB_RECORD_ROUTE_LIST, send_route_list, &s, err);
}
