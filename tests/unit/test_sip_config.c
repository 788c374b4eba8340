/* Outside phones, trunks and routes in topologies, the database, rehome admin and imports. */
#include "common/db/db_sip.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "common/base/hash.h"
#include "common/db/db_message.h"
#include "common/db/db_schema.h"
#include "common/sip/digest.h"
#include "sim/admin/object.h"
#include "sim/topology/topology.h"
#include "tests/lib/bat_fixture.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#define BASE                                                                                       \
	"return { nodes = { 'a', 'b' }, groups = { g = { 'b', 'a' } }, pools = { p = 'g' },\n"     \
	"partitions = { 'In' }, search_spaces = { all = { 'In' } },\n"
#define LAB                                                                                        \
	"phones = { { 'SEP1', count = 2, dn = '2001', digest_user = '2001',"                       \
	" digest_password = '2001' }, { 'SEP9', dn = '1001', model = 7970, sip = true } },\n"      \
	"sip_trunks = { { 'T', destinations = { '127.c.0.90', 'cube.example:5070' },"              \
	" transport = 'udp', css = 'all', significant_digits = 0, prefix = '5', ping = true,"      \
	" ping_up = 5 }, { 'U', destinations = { '127.0.0.1' }, all_nodes = true } },\n"           \
	"route_groups = { { 'G 1', trunks = { 'U', 'T' }, algorithm = 'top_down' } },\n"           \
	"route_lists = { { 'L 1', route_groups = { 'G 1' } } },\n"                                 \
	"route_patterns = { { '9.!', route_list = 'L 1' }, { '8XX', trunk = 'T' } },\n"

static struct admin admin;
static struct sim_error problem;
static char shown[2000];

static void set_up(void)
{
	db_fixture_folder_up();
	ck_assert_msg(db_fixture_topology(BASE, LAB, &problem) == 0, "%s", problem.text);
	admin_open(&admin, db);
}

static void tear_down(void)
{
	admin_close(&admin);
	db_close(&db);
	db_fixture_folder_down();
}

#define SHOW(...) snprintf(shown + strlen(shown), sizeof(shown) - strlen(shown), __VA_ARGS__)

static void show_page(void *arg, const DbNumbersRes *page)
{
	(void)arg;
	if (page->n_outside_phone)
		SHOW("%s=%s/%s ", page->outside_phone[0]->device, page->outside_phone[0]->user,
		     page->outside_phone[0]->line[0]->dn);
	for (size_t i = 0; page->n_trunk && i < page->trunk[0]->n_destination; i++) {
		const TrunkDestination *d = page->trunk[0]->destination[i];

		SHOW("%s>%s:%u(%u) ", page->trunk[0]->name, d->address, d->port, d->cluster_host);
	}
	for (size_t i = 0; page->n_route_group && i < page->route_group[0]->n_trunk; i++)
		SHOW("%s>%s ", page->route_group[0]->name, page->route_group[0]->trunk[i]);
	for (size_t i = 0; page->n_route_list && i < page->route_list[0]->n_route_group; i++)
		SHOW("%s>%s@%u ", page->route_list[0]->name, page->route_list[0]->route_group[i],
		     page->route_list[0]->node[0]);
}

static const char *pages(void)
{
	shown[0] = '\0';
	OK(db_each_sip_page(db, show_page, NULL, &err));
	return shown;
}

static int show_row(void *arg, const struct admin_kind *kind, const char *const *values)
{
	(void)arg;
	for (size_t i = 0; kind->columns[i].name; i++)
		SHOW("%s;", values[i] ? values[i] : "");
	return 0;
}

static const char *listed(const char *kind, const char *glob)
{
	shown[0] = '\0';
	OK(admin_list_objects(&admin, admin_kind(kind), glob, show_row, NULL, &err));
	return shown;
}

/* Changes a column of the object with that key, or removes the object if column is NULL. */
static int change(const char *kind, const char *key, const char *column, const char *value)
{
	struct admin_object o = { .kind = admin_kind(kind) }, to = o;
	int rc;

	OK(admin_key(&o, &key, 1, false, &err));
	if (column)
		to.text[admin_column(o.kind, column, strlen(column))] = value;
	OK(db_begin(db, &err));
	rc = column ? admin_change(&admin, &o, &to, &err) : admin_remove(&admin, &o, &err);
	if (rc)
		db_rollback(db);
	return rc ? rc : db_commit(db, &err);
}

static bool is_outside(const char *device)
{
	struct db_device d;
	bool outside;

	OK(db_device_by_name(db, device, &d, &err));
	outside = *d.outside_user;
	db_device_free(&d);
	return outside;
}

START_TEST(a_topology_reaches_callmanager_and_comes_back_from_its_database)
{
	struct db_outside_phone phone;
	char ha1[SIP_DIGEST_SIZE], path[100];
	struct sim_topology *t;

	ck_assert_str_eq(pages(),
			 "SEP1=2001/2001 SEP2=2002/2002 T>127.c.0.90:5060(90) "
			 "T>cube.example:5070(0) U>127.0.0.1:5060(0) G 1>U G 1>T L 1>G 1@2 ");
	OK(db_outside_phone(db, "2002", &phone, &err));
	sip_digest_ha1("2002", "ccmsipline", "2002", ha1);
	ck_assert_str_eq(phone.ha1, ha1);
	ck_assert_str_eq(listed("siptrunk", "T"),
			 "T;;p;f;127.c.0.90:5060,cube.example:5070;UDP;T;all;0;5;Hub_None;;f;any;");
	ck_assert_str_eq(listed("sipprofile", "T"), "T;;t;5;120;500;6;");
	ck_assert_str_eq(listed("huntlist", NULL), "");
	ck_assert_str_eq(listed("device", "[TUL]*"), "");
	snprintf(path, sizeof(path), "%s/copy.db", folder);
	OK(db_copy_to(db, path, &err));
	ck_assert_msg(sim_topology_read(&t, path, &problem) == 0, "%s", problem.text);
	ck_assert(t->devices_n == 3 && t->devices[1].outside && !t->devices[2].outside);
	ck_assert(t->sip_trunks_n == 2 && t->route_lists_n == 1 && !t->hunt_lists_n);
	ck_assert_int_eq(t->sip_trunks[1].significant_digits, DB_ALL_DIGITS);
	sim_topology_destroy(&t);
}
END_TEST

START_TEST(a_bad_topology_is_refused_with_its_line)
{
	static const char *const cases[][2] = {
		{ "sip_trunks = { { 'T' } }", "t.lua:3: T needs 1 to 16 destinations" },
		{ "sip_trunks = { { 'T 1', destinations = { 'a' } } }",
		  "t.lua:3: The trunk name 'T 1' is not allowed" },
		{ "sip_trunks = { { 'T', destinations = { '1.2.3.256' } } }", "not a trunk dest" },
		{ "sip_trunks = { { 'T', destinations = { '1.2.3' } } }", "not a trunk dest" },
		{ "sip_trunks = { { 'T', destinations = { '1.2.3.4:0' } } }", "not a trunk dest" },
		{ "sip_trunks = { { 'T', destinations = { '127.c.1.4' } } }", "not a trunk dest" },
		{ "sip_trunks = { { 'T', destinations = { 'a' } },\n"
		  "{ 'U', destinations = { 'A:5060' } } }",
		  "t.lua:4: Adding a trunk destination: a trunk already has" },
		{ "route_groups = { { 'G', trunks = { 'T' } } }",
		  "there is no SIP trunk or gateway T" },
		{ "route_patterns = { { '9', route_list = 'L' } }", "there is no route list L" },
		{ "phones = { { 'S', dn = '1', digest_user = 'u' } }", "set both" },
		{ "phones = { { 'S', dn = '1', model = 7960, digest_user = 'u',"
		  " digest_password = 'p' } }",
		  "is for SIP phones" },
		{ "phones = { { 'S', dn = '1', digest_user = 'u', digest_password = 'p' },"
		  " { 'R', dn = '2', digest_user = 'u', digest_password = 'q' } }",
		  "different passwords" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		FAILS(db_fixture_topology(BASE, cases[i][0], &problem));
		ck_assert_msg(strstr(problem.text, cases[i][1]) != NULL, "%s", problem.text);
	}
	db_close(&db);
}
END_TEST

START_TEST(a_phone_is_outside_only_with_a_digest_user_who_has_a_password)
{
	const char *const notices =
		"SELECT count(*) FROM rehomechange WHERE tablename = 'device' AND name = 'SEP1'";

	OK(change("enduser", "2001", "devices", "SEP9"));
	ck_assert(is_outside("SEP1") && !is_outside("SEP9"));
	ck_assert_ptr_null(strstr(listed("enduser", "2001"), "SEP1"));
	ck_assert_int_eq(db_fixture_int(db, notices), 0);
	OK(change("enduser", "2001", "digest-password", ""));
	ck_assert(!is_outside("SEP1"));
	ck_assert_int_eq(db_fixture_int(db, notices), 1);
	OK(change("phone", "SEP9", "digest-user", "2001"));
	ck_assert(!is_outside("SEP9") && admin.warnings_n == 1);
	OK(change("enduser", "2001", "digest-password", "new"));
	ck_assert(is_outside("SEP1") && is_outside("SEP9"));
	OK(change("phone", "SEP9", "securityprofile", "Standard SIP Secure Profile"));
	ck_assert(!is_outside("SEP9"));
	OK(change("enduser", "2002", NULL, NULL));
	ck_assert(!is_outside("SEP2"));
	admin.exposed = true;
	FAILS(change("enduser", "2001", "digest-password", "2001"));
	FAILS(change("enduser", "2001", "digest-password", "1001"));
	SAYS("--listen");
}
END_TEST

START_TEST(abbreviations_name_their_columns)
{
	const struct admin_kind *phone = admin_kind("phone"), *route = admin_kind("routepattern");

	ck_assert_str_eq(phone->columns[admin_column(phone, "user", 4)].name, "fkenduser");
	ck_assert_str_eq(phone->columns[admin_column(phone, "digest", 6)].name, "digestuser");
	ck_assert_str_eq(route->columns[admin_column(route, "des", 3)].name, "description");
}
END_TEST

START_TEST(routes_are_checked_and_removed_in_order)
{
	static const char *const order[][2] = {
		{ "routepattern", "9.!" }, { "routelist", "L 1" }, { "routegroup", "G 1" },
		{ "siptrunk", "T" },	   { "sipprofile", "T" },
	};

	FAILS(change("siptrunk", "U", "destinations", "cube.example:5070"));
	SAYS("already has the destination 'cube.example:5070'");
	FAILS(change("siptrunk", "U", "destinations", "a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q"));
	SAYS("at most 16");
	FAILS(change("siptrunk", "U", "sigdigits", "33"));
	FAILS(change("routegroup", "G 1", "algorithm", "Broadcast"));
	FAILS(change("routegroup", "G 1", "members", "U,U"));
	FAILS(change("routepattern", "8XX", "destination", "SEP1"));
	OK(change("routepattern", "8XX", "destination", "u"));
	for (size_t i = 0; i < 5; i++) {
		for (size_t later = i + 1; later < 5; later++)
			ck_assert_int_eq(change(order[later][0], order[later][1], NULL, NULL),
					 DB_EINUSE);
		OK(change(order[i][0], order[i][1], NULL, NULL));
	}
	ck_assert_str_eq(pages(), "SEP1=2001/2001 SEP2=2002/2002 U>127.0.0.1:5060(0) ");
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM siptrunkdestination"), 1);
}
END_TEST

#define KEY(n) "'00000000-0000-0000-0000-00000000000" #n "'"

START_TEST(an_upgrade_keeps_any_rows_of_the_trunk_tables)
{
	const struct db_schema old = { db_current_schema.versions, 3 };
	struct db *made;
	char path[100];

	snprintf(path, sizeof(path), "%s/old.db", folder);
	OK(db_build(&made, &old, &err));
	OK(db_copy_to(made, path, &err));
	db_close(&made);
	db_fixture_edit(
		path,
		"INSERT INTO device (pkid, name, tkclass, tkmodel, tkdeviceprotocol, fkdevicepool)"
		" SELECT column1, column2, column3, column4, 11, (SELECT pkid FROM devicepool) FROM"
		" (VALUES (" KEY(1) ", 'T', 18, 131), (" KEY(
			2) ", 'SEP1', 1, 336));"
			   "INSERT INTO sipdevice VALUES (" KEY(3) ", " KEY(1) "), (" KEY(
				   4) ", NULL);"
				      "INSERT INTO siptrunkdestination (fksipdevice, address, "
				      "port) SELECT " KEY(
					      3) ", *"
						 " FROM (VALUES (NULL, 1), ('a b', NULL), ('c', "
						 "-1), ('d', 7), ('d', 7));"
						 "INSERT INTO routegroup (name) VALUES ('same'), "
						 "('same'), ('');"
						 "INSERT INTO enduser (userid) VALUES ('ann');"
						 "INSERT INTO rehomeaxl VALUES (" KEY(
							 2) ", 'digestUser', 'ann')");
	db_close(&db);
	OK(db_open(&db, path, DB_READ_WRITE, &err));
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM siptrunkdestination"), 5);
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM routegroup"), 3);
	ck_assert_str_eq(pages(), "T>a b:5060(0) T>d:7(0) T>d:7(0) ");
	OK(db_set_digest_password(db, "ann", "secret", &err));
	ck_assert(is_outside("SEP1"));
	db_close(&db);
}
END_TEST

START_TEST(an_import_brings_trunks_and_routes_but_no_outside_phone)
{
	bat_import(
		"#callmanagergroup.csv\nNAME,CALL MANAGER 1\nG,CM_a\n"
		"#devicepool.csv\nDEVICE POOL NAME,CALLMANAGER GROUP\nP,G\n"
		"#enduser.csv\nUSER ID,LAST NAME,DIGEST CREDENTIALS\nann,A,secret\n"
		"#phone.csv\nDevice Name,Device Pool,Device Type,Digest User\n"
		"SEP1,P,Third-party SIP Device (Basic),Ann\n"
		"#sipprofile.csv\nNAME,ENABLE OPTIONS PING,PING RETRY COUNT\nPing,t,3\n"
		"#siptrunksecurityprofile.csv\nNAME,OUTGOING TRANSPORT TYPE\nS,UDP\n"
		"#trunk.csv\nDEVICE NAME,DEVICE POOL,PRODUCT,SIP PROFILE,SECURITY PROFILE,"
		"SIGNIFICANT DIGITS,DESTINATION ADDRESS 1,DESTINATION PORT 1,SORT ORDER 1,"
		"DESTINATION ADDRESS 2,DESTINATION PORT 2,SORT ORDER 2\n"
		"T,P,SIP Trunk,ping,S,4,192.0.2.1,5070,2,srv.example,0,1\n"
		"U,P,SIP Trunk,Other,,All,192.0.2.1,5070,1,2001:db8::1,5060,2\n"
		"H,P,Inter-Cluster Trunk,,,,,,,,,\n"
		"#routegroup.csv\nROUTE GROUP NAME,DISTRIBUTION ALGORITHM,DEVICE NAME 1,"
		"DEVICE NAME 2\nRG,Top Down,H,t\nGateways,Circular,H,\n"
		"#routelist.csv\nNAME,CALLMANAGER GROUP,ROUTE GROUP 1,DISCARD DIGITS 1\n"
		"RL,G,RG,PreDot\nOld,G,Gateways,\n"
		"#routepattern.csv\nROUTE PATTERN,GATEWAY/ROUTE LIST\n1X,RL\n2X,T\n3X,Old\n4X,H\n");
	ck_assert_str_eq(bat_query("SELECT dnorpattern, blockenable, coalesce(d.name, '-') FROM"
				   " numplan n LEFT JOIN devicenumplanmap ON fknumplan = n.pkid"
				   " LEFT JOIN device d ON d.pkid = fkdevice ORDER BY 1"),
			 "1X|f|RL 2X|f|T 3X|f|Old 4X|f|H");
	ck_assert_str_eq(bat_query("SELECT sigdigits, tktransport, sipoptionspingretrycount FROM"
				   " device d JOIN sipdevice ON fkdevice = d.pkid JOIN sipprofile f"
				   " ON f.pkid = fksipprofile JOIN securityprofile s"
				   " ON s.pkid = fksecurityprofile ORDER BY d.name"),
			 "4|2|3 99|1|6");
	ck_assert_str_eq(bat_query("SELECT tkuserassociation FROM enduserdevicemap"), "3");
	db = bat_db;
	ck_assert_str_eq(pages(), "T>srv.example:5060(0) T>192.0.2.1:5070(0) Gateways>H RG>H RG>T "
				  "Old>Gateways@1 RL>RG@1 ");
	db = NULL;
	ck_assert(bat_noted("warnings", "real addresses", "T"));
	ck_assert(bat_noted("warnings", "stays a simulated phone", "SEP1"));
	ck_assert(bat_noted("warnings", "do not transform", "RL"));
	ck_assert(bat_noted("skipped", "earlier trunk", "192.0.2.1:5070"));
	ck_assert_str_eq(bat_query("SELECT name FROM device WHERE tkclass = 2"), "H");
	FAILS(bat_try("#routegroup.csv\nNAME,DEVICE NAME 1,SELECTION ORDER 1\nRG,T,n/a\n"));
}
END_TEST

START_TEST(a_numeric_destination_is_accepted_exactly_when_libc_accepts_it)
{
	static const char *const parts[] = { "0", "7", "127", "255", "10", "99", "256", "01", "" };
	unsigned accepted = 0;

	for (uint64_t seed = 0; seed < 5000; seed++) {
		const int port = (int)(hash64_u64(seed, 10) % 70000);
		char ip[40] = "", text[60], address[DB_ADDRESS_SIZE];
		struct db_destination d;
		struct db_error error;
		struct in_addr in;
		bool valid;

		for (size_t i = 0, n = 0; i < 3 + seed % 3; i++)
			n += (size_t)snprintf(ip + n, sizeof(ip) - n, "%s%s", i ? "." : "",
					      parts[hash64_u64(seed, i) % 9]);
		snprintf(text, sizeof(text), "%s:%d", ip, port);
		valid = inet_pton(AF_INET, ip, &in) == 1 && port >= 1 && port <= UINT16_MAX;
		if (valid != !db_parse_destination(text, address, &d, &error))
			ck_abort_msg("%s", text);
		if (valid && (strcmp(d.address, ip) != 0 || d.port != port))
			ck_abort_msg("%s was read as %s:%d", text, d.address, d.port);
		accepted += valid;
	}
	ck_assert_uint_gt(accepted, 100);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_topology_reaches_callmanager_and_comes_back_from_its_database),
		SUITE_CASE(a_bad_topology_is_refused_with_its_line),
		SUITE_CASE(a_numeric_destination_is_accepted_exactly_when_libc_accepts_it),
		CASE(a_phone_is_outside_only_with_a_digest_user_who_has_a_password),
		SUITE_CASE(abbreviations_name_their_columns),
		CASE(routes_are_checked_and_removed_in_order),
		SUITE_CASE_WITH(an_upgrade_keeps_any_rows_of_the_trunk_tables, db_fixture_folder_up,
				db_fixture_folder_down),
		SUITE_CASE_WITH(an_import_brings_trunks_and_routes_but_no_outside_phone, bat_set_up,
				bat_tear_down),
	};

	return suite_main(argc, argv, "unit/test_sip_config", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
