/* Exports that lack objects, columns or cells, and exports with invalid rows. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/bat_fixture.h"
#include "tests/lib/suite.h"

#define SITE                                                                                       \
	"#callmanager.csv\nSERVER,NAME\na,CM_a\nsubscriber,CM_subscriber\n"                        \
	"#callmanagergroup.csv\nNAME,MEMBER 1,MEMBER 2\nG,CM_a,CM_subscriber\n"                    \
	"#devicepool.csv\nNAME,GROUP\nDP-West,G\n#partition.csv\nNAME\nInternal\n"
#define PHONES "#phone.csv\nDevice Name,Device Pool,Device Type,"

#define SELECTS(sql, result) ck_assert_str_eq(bat_query(sql), result)
#define PLACEHOLDERS	     "SELECT kind, name FROM rehomeplaceholder ORDER BY 1, 2"
#define UNCHECKED(kind)	     "SELECT name FROM rehomeunchecked WHERE kind = '" kind "' ORDER BY 1"
#define POOLS                                                                                      \
	"SELECT d.name, p.name FROM device d JOIN devicepool p ON p.pkid = fkdevicepool ORDER BY " \
	"1"

static const char *text_of(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

/* The assumed value, or NULL. The audit must know of it if it is decisive. */
static const char *assumed(const char *file, const char *setting)
{
	const json_t *list = json_object_get(bat_summary, "assumed");

	for (size_t i = 0; i < json_array_size(list); i++) {
		const json_t *s = json_array_get(list, i);

		if (strcmp(text_of(s, "setting"), setting) != 0 ||
		    strcmp(text_of(s, "file"), file) != 0)
			continue;
		ck_assert(json_is_true(json_object_get(s, "affects_audit")) ==
			  (strstr(bat_query(UNCHECKED("setting")), setting) != NULL));
		return text_of(s, "value");
	}
	return NULL;
}

START_TEST(references_beyond_a_site_get_placeholders_and_suggestions)
{
	bat_import(SITE PHONES "CSS,DN 1,Partition 1\nSEP1,DP-Wset,7960,Other,1001,Internal\n"
			       "#css.csv\nNAME,PARTITION 1,PARTITION 2\nLocal,Internal,PSTN\n"
			       "#callmanagergroup.csv\nNAME,MEMBER 1,MEMBER 2\n"
			       "H,CM_subscribr,CM_ccm1\nI,CM_ccm1,CM_z\n"
			       "#linegroup.csv\nNAME,DN 1,PARTITION 1\nLG,1001,Internal\n"
			       "#huntlist.csv\nNAME,GROUP,LINE GROUP 1\nHL,Far,Agents\n"
			       "#huntpilot.csv\nHUNT PILOT,HUNT LIST 1\n5000,Night\n");
	SELECTS(PLACEHOLDERS, "devicepool|DP-Wset group|Default group|Far huntlist|Night "
			      "linegroup|Agents node|ccm1 node|subscribr node|z partition|PSTN "
			      "searchspace|Other");
	SELECTS(UNCHECKED("linegroup"), "Agents");
	SELECTS("SELECT clause FROM callingsearchspace WHERE name = 'Other'", "Internal:PSTN");
	SELECTS("SELECT count(*) FROM sqlite_schema WHERE name = 'css_clause_insert'", "1");
	SELECTS(UNCHECKED("huntlist"), "Night");
	ck_assert(bat_noted("warnings", "misspelled",
			    "'DP-Wset' (phone.csv row 1; did you mean 'DP-West'?)"));
	ck_assert(
		bat_noted("warnings", "misspelled",
			  "'subscribr' (callmanagergroup.csv row 1; did you mean 'subscriber'?)"));
	ck_assert(bat_noted("warnings", "partition.csv does not define", "PSTN"));

	bat_import(PHONES "CSS\nSEP1,DP-West,7960,Local\n#partition.csv\nNAME\npstn\n"
			  "#linegroup.csv\nNAME,DN 1,PARTITION 1\nagents,1001,Internal\n"
			  "#huntlist.csv\nNAME,GROUP,LINE GROUP 1\nNight,G,LG\nHL,G,LG\n");
	SELECTS(PLACEHOLDERS, "group|Default node|ccm1 node|subscribr node|z");
	ck_assert(bat_noted("warnings", "earlier imports", "subscribr"));
	SELECTS("SELECT name FROM devicepool ORDER BY 1", "DP-West Default");
	SELECTS("SELECT name FROM rehomeunchecked WHERE kind IN ('linegroup', 'huntlist')", "");
}
END_TEST

START_TEST(a_placeholder_node_becomes_its_server_when_its_callmanager_is_imported)
{
#define NODES "SELECT name FROM processnode WHERE nodeid > 1 ORDER BY 1"
	bat_import(SITE "#server.csv\nNAME\na\nsubscriber\nc.example.com\n"
			"#group.csv\nNAME,MEMBER 1\nH,CM_c\n");
	SELECTS(PLACEHOLDERS, "node|c");
	bat_import("#callmanager.csv\nSERVER,NAME\nc.example.com,CM_c\n");
	SELECTS(NODES, "a c.example.com subscriber");
	SELECTS(PLACEHOLDERS, "");
}
END_TEST

START_TEST(a_blank_pool_is_default_for_a_new_device_only)
{
	bat_import(SITE PHONES "CSS\nSEP1,DP-West,7960,\n#devicepool.csv\nNAME,GROUP\nBare,\n");
	ck_assert_ptr_null(assumed("phone.csv", "phone.fkdevicepool"));
	ck_assert_str_eq(assumed("devicepool.csv", "devicepool.fkcallmanagergroup"), "Default");
	bat_import(PHONES "CSS\nSEP1,,7960,\nSEP2,,7960,\n");
	SELECTS(POOLS, "SEP1|DP-West SEP2|Default");
	SELECTS(PLACEHOLDERS, "devicepool|Bare group|Default");
	ck_assert(bat_noted("warnings", "no device pool", "SEP2"));
	ck_assert(!bat_noted("warnings", "no device pool", "SEP1"));
	ck_assert_str_eq(assumed("phone.csv", "phone.fkdevicepool"), "Default");
}
END_TEST

START_TEST(a_short_last_row_is_imported_and_named)
{
	bat_import(SITE PHONES "DN 1,CSS\nSEP1,DP-West,7960,1001,\nSEP2,DP-West,7960,10");
	SELECTS("SELECT dnorpattern FROM numplan ORDER BY 1", "10 1001");
	ck_assert(bat_noted("warnings", "cut off", "phone.csv row 2 (DN 1)"));
}
END_TEST

START_TEST(a_setting_is_assumed_until_a_file_has_its_column)
{
#define TRUNKS	 "#trunk.csv\nDEVICE NAME,DEVICE POOL,SIP PROFILE,DESTINATION ADDRESS 1"
#define ALL	 "siptrunk.runonallnodes"
#define PING	 "sipprofile.enableoutboundoptionsping"
#define RECORDED "SELECT name FROM rehomeunchecked WHERE name IN ('" ALL "', '" PING "') ORDER BY 1"
	bat_import(SITE TRUNKS "\nT,DP-West,Pinged,127.0.0.9\n");
	ck_assert_str_eq(assumed("trunk.csv", ALL), "f");
	ck_assert_str_eq(assumed("trunk.csv", "siptrunk.transport"), "TCP");
	ck_assert_str_eq(assumed("sipprofile.csv", PING), "f");
	ck_assert_ptr_nonnull(assumed("serviceparameter.csv", "parameter.paramvalue"));
	ck_assert_ptr_null(assumed("trunk.csv", "siptrunk.fksipprofile"));
	SELECTS(PLACEHOLDERS, "sipprofile|Pinged");
	SELECTS(RECORDED, PING " " ALL);

	bat_import(TRUNKS ",RUN ON EVERY NODE\nT,DP-West,Pinged,127.0.0.9,t\n"
			  "#sipprofile.csv\nNAME,ENABLE OPTIONS PING\nPinged,t\n");
	SELECTS(PLACEHOLDERS, "");
	SELECTS(RECORDED, "");
	bat_import(TRUNKS "\nT,DP-West,Pinged,127.0.0.9\n");
	ck_assert_uint_eq(json_array_size(json_object_get(bat_summary, "assumed")), 0);
	SELECTS(RECORDED, "");
}
END_TEST

START_TEST(a_number_takes_its_settings_from_any_file)
{
	bat_import(SITE PHONES "DN 1\nSEP1,DP-West,7960,1001\n#directorynumber.csv\n"
			       "Directory Number,Forward Unregistered Destination\n1001,1002\n");
	ck_assert_ptr_null(assumed("phone.csv", "number.cfurdestination"));
	ck_assert_str_eq(assumed("phone.csv", "number.fkcallingsearchspace_cfur"), "");
	ck_assert_str_eq(assumed("phone.csv", "number.cfadestination"), "");
	ck_assert_ptr_null(assumed("phone.csv", "number.fkcallingsearchspace_cfa"));
}
END_TEST

/* ---- invalid rows -------------------------------------------------------------------- */

START_TEST(a_skipped_row_is_listed_and_recorded_until_its_file_is_corrected)
{
	char *listed;

	bat_skips = true;
	bat_import(SITE "#devicepool.csv\nNAME,GROUP\nBroken,G,x\n" PHONES "DN 1,Busy Trigger 1\n"
			"SEP1,Broken,7960,1001,\n\nSEP2,Other,7960,1002,many\n");
	listed = json_dumps(json_array_get(json_object_get(bat_summary, "invalid_rows"), 1), 0);
	ck_assert_ptr_nonnull(strstr(listed, "{\"file\": \"phone.csv\", \"row\": 2, \"line\": 4, "
					     "\"column\": 5, \"heading\": \"Busy Trigger 1\", "));
	ck_assert_ptr_nonnull(strstr(listed, "'many' is not a whole number"));
	free(listed);
	SELECTS(UNCHECKED("row"), "devicepool.csv row 1 phone.csv row 2");
	SELECTS(POOLS, "SEP1|Broken");
	SELECTS(PLACEHOLDERS, "devicepool|Broken group|Default");
	bat_import(PHONES "DN 1\nSEP2,DP-West,7960,1002\n");
	SELECTS(UNCHECKED("row"), "devicepool.csv row 1");
}
END_TEST

#define ROWS 30

/* The cells of a phone. $ stands for the row, and & for a digit that rows share. */
static const char valid_row[] = "SEP$,P&,7960,C&,10&,,,20$,A$,";
static const char *const invalid_rows[] = {
	"SEP$,Q$,7960,D$,10&,,,20$,B$,many",	 "SEP$,Q$,7960,D$,30&,home,,20$,B$,",
	"SEP$,Q$,7960,D$,50&,home$,,20$,B$,",	 "SEP$,Q$,7960,D$,40&,,9999,20$,B$,",
	"SEP$,Q$,7960,D$,10&,5000,,N/A,B$,",	 "SEP$,Q$,7960,D$,10&,,,1.4E+10,B$,",
	"SEP$,Q$,7960,D$,10&,,,20$,B$,,surplus", "SEP$,Q$,7960,D$,10&,,,20$,\"B,$\",",
};

/* Returns the number of invalid rows, which are written only if `whole`. */
static size_t random_export(unsigned seed, bool whole, char **text)
{
	size_t size, invalid = 0;
	FILE *out = open_memstream(text, &size);

	fputs(SITE "#linegroup.csv\nNAME,DN 1,DN 2\nLG,100,301\n" PHONES "CSS,DN 1,"
		   "Forward All Destination 1,Forward No Answer Ring Duration 1,DN 2,Partition 2,"
		   "Busy Trigger 2\n",
	      out);
	for (int row = 0; row < ROWS; row++) {
		const size_t n = sizeof(invalid_rows) / sizeof(invalid_rows[0]);
		const size_t form = (size_t)rand_r(&seed) % (2 * n);
		const int shared = rand_r(&seed) % 3;

		invalid += form < n;
		if (form < n && !whole)
			continue;
		for (const char *c = form < n ? invalid_rows[form] : valid_row; *c; c++)
			if (strchr("$&", *c))
				fprintf(out, "%d", *c == '$' ? row : shared);
			else
				fputc(*c, out);
		fputc('\n', out);
	}
	fclose(out);
	return invalid;
}

static char *contents(void)
{
	return strdup(bat_query(
		"SELECT name FROM device UNION ALL SELECT name FROM devicepool UNION ALL "
		"SELECT name FROM routepartition UNION ALL "
		"SELECT name || clause FROM callingsearchspace UNION ALL "
		"SELECT dnorpattern || coalesce(cfadestination, '-') || "
		"(SELECT count(*) FROM devicenumplanmap m WHERE m.fknumplan = n.pkid) "
		"FROM numplan n LEFT JOIN callforwarddynamic c ON c.fknumplan = n.pkid UNION ALL "
		"SELECT kind || name FROM rehomeplaceholder UNION ALL "
		"SELECT kind || name FROM rehomeunchecked WHERE kind <> 'row' ORDER BY 1"));
}

START_TEST(skipping_random_rows_equals_deleting_them)
{
	for (unsigned seed = 1; seed <= 6; seed++) {
		char *export, *expected, *found;
		json_t *clean;
		size_t invalid;

		random_export(seed, false, &export);
		ck_assert_msg(bat_try(export) == 0, "seed %u: %s", seed, bat_error.text);
		free(export);
		expected = contents();
		clean = json_incref(json_object_get(bat_summary, "objects"));
		bat_tear_down();
		bat_set_up();

		invalid = random_export(seed, true, &export);
		ck_assert_int_ne(bat_try(export), 0);
		bat_skips = true;
		bat_import(export);
		found = contents();
		ck_assert_str_eq(found, expected);
		ck_assert_uint_eq(json_array_size(json_object_get(bat_summary, "invalid_rows")),
				  invalid);
		for (size_t i = 0; i < json_array_size(clean); i++)
			if (strcmp(text_of(json_array_get(clean, i), "kind"), "phone") == 0)
				json_object_set_new(json_array_get(clean, i), "skipped",
						    json_integer((json_int_t)invalid));
		ck_assert(json_equal(clean, json_object_get(bat_summary, "objects")));
		json_decref(clean);
		free(export);
		free(expected);
		free(found);
		bat_tear_down();
		bat_set_up();
	}
}
END_TEST

START_TEST(a_file_of_services_profiles_or_media_is_counted_on_its_own)
{
	static const char *const files[][2] = {
		{ "loginservice",
		  "#ipphoneservices.csv\nSERVICE NAME,SERVICE URL\nEM,http://a/emapp/\n" },
		{ "deviceprofile", "#deviceprofile.csv\nDevice Profile Name\nVisitor\n" },
		{ "mediaresource",
		  "#conferencebridge.csv\nNAME,DEVICE POOL,SERVER\nCFB_2,DP-West,a\n" },
		{ "mediaresource",
		  "#mediaterminationpoint.csv\nNAME,DEVICE POOL\nMTP_2,DP-West\n" },
		{ "mediaresource", "#transcoder.csv\nNAME,DEVICE POOL\nXC,DP-West\n" },
		{ "mediagroup", "#mediaresourcegroup.csv\nNAME,DEVICE 1\nMain\u00a0Group,XC\n" },
		/* The kind of space does not matter in a reference. */
		{ "medialist",
		  "#mediaresourcegrouplist.csv\nNAME,MEDIA RESOURCE GROUP 1\nL,Main Group\n" },
	};

	bat_import(SITE);
	for (size_t i = 0; i < sizeof(files) / sizeof(files[0]); i++) {
		const json_t *counts;

		bat_import(files[i][1]);
		counts = json_array_get(json_object_get(bat_summary, "objects"), 0);
		ck_assert_pstr_eq(json_string_value(json_object_get(counts, "kind")), files[i][0]);
		ck_assert_int_eq(json_integer_value(json_object_get(counts, "added")), 1);
	}
	bat_import("#ipphoneservices.csv\nSERVICE NAME,SERVICE URL\n,http://a/emapp/\n");
	ck_assert(bat_noted("skipped", "without a name", "http://a/emapp/"));
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, bat_set_up, bat_tear_down)
	const struct suite_case cases[] = {
		CASE(references_beyond_a_site_get_placeholders_and_suggestions),
		CASE(a_placeholder_node_becomes_its_server_when_its_callmanager_is_imported),
		CASE(a_blank_pool_is_default_for_a_new_device_only),
		CASE(a_short_last_row_is_imported_and_named),
		CASE(a_setting_is_assumed_until_a_file_has_its_column),
		CASE(a_number_takes_its_settings_from_any_file),
		CASE(a_skipped_row_is_listed_and_recorded_until_its_file_is_corrected),
		CASE(a_file_of_services_profiles_or_media_is_counted_on_its_own),
		CASE(skipping_random_rows_equals_deleting_them),
	};

	suite_once(db_preload);
	return suite_main(argc, argv, "unit/test_import_partial", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
