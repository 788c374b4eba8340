/* A file changes only the columns that it has. The exports are derived from bat_column.def. */
#undef FORWARD /* the precompiled header has another macro of this name */
#include "sim/admin/bat/bat_private.h"
#include "tests/lib/bat_fixture.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define SELECTS(sql, rows) ck_assert_str_eq(bat_query(sql), rows)
#define COUNT(array)	   (sizeof(array) / sizeof((array)[0]))
#define ANY		   BAT_FILES

static const char *const file_names[] = {
#define BAT_FILE(id, kind, names, signatures) names,
#include "sim/admin/bat/bat_file.def"
#undef BAT_FILE
};

/* The values that do not follow from a column's type. The first match wins; # is the file's number. */
static const struct {
	enum bat_file file;
	const char *heading, *value;
} values[] = {
	{ ANY, "HOST NAME/IP ADDRESS", "sub" },
	{ ANY, "SERVER", "sub" },
	{ ANY, "CALLMANAGER NAME", "CM_sub" },
	{ ANY, "CALLMANAGER", "CM_sub" },
	{ ANY, "CALLMANAGER GROUP NAME", "G" },
	{ ANY, "CALLMANAGER GROUP", "G" },
	{ ANY, "DEVICE POOL NAME", "DP" },
	{ ANY, "DEVICE POOL", "DP" },
	{ BAT_LOCATION, "NAME", "East" },
	{ ANY, "LOCATION", "East" },
	{ BAT_SRST, "NAME", "SR" },
	{ ANY, "SRST REFERENCE", "SR" },
	{ ANY, "IP ADDRESS", "127.0.0.9" },
	{ BAT_LOCAL_GROUP, "NAME", "Local" },
	{ ANY, "LOCAL ROUTE GROUP", "Local" },
	{ ANY, "ROUTE GROUP NAME", "RG" },
	{ ANY, "ROUTE GROUP", "RG" },
	{ ANY, "PARAM NAME", "StationKeepaliveInterval" },
	{ ANY, "PARAM VALUE", "45" },
	{ ANY, "SERVICE TYPE", "Cisco CallManager" },
	{ BAT_PARTITION, "NAME", "PT" },
	{ ANY, "ROUTE PARTITION", "PT" },
	{ BAT_CSS, "NAME", "CS" },
	{ BAT_PHONE, "DEVICE NAME", "SEP0000000000A1" },
	{ BAT_PHONE, "MAC ADDRESS", "0000000000A1" },
	{ ANY, "MAC ADDRESS", "N#" },
	{ BAT_PHONE, "DEVICE TYPE", "Cisco 8865" },
	{ BAT_PORT, "DEVICE TYPE", "CTI Port" },
	{ BAT_ROUTE_POINT, "DEVICE TYPE", "CTI Route Point" },
	{ BAT_GATEWAY, "DEVICE PROTOCOL", "MGCP" },
	{ BAT_GATEWAY, "DEVICE NAME", "S0/DS1-0@gw" },
	{ BAT_GATEWAY, "GATEWAY NAME", "gw" },
	{ BAT_GATEWAY, "DIRECTORY NUMBER", "" },
	{ BAT_GATEWAY, "ROUTE PARTITION", "" },
	{ ANY, "DEVICE PROTOCOL", "SIP" },
	{ BAT_TRUNK, "TRUNK TYPE", "SIP Trunk" },
	{ BAT_TRUNK, "DEVICE NAME", "TR" },
	{ BAT_ROUTE_GROUP, "DEVICE NAME", "TR" },
	{ BAT_END_USER, "DEVICE NAME", "SEP0000000000A1" },
	{ BAT_APP_USER, "DEVICE NAME", "SEP0000000000A1" },
	{ ANY, "USER ID", "ann" },
	{ ANY, "OWNER USER ID", "ann" },
	{ ANY, "DIGEST USER", "ann" },
	{ ANY, "APPLICATION USER NAME", "app" },
	{ ANY, "APPLICATION USER", "" },
	{ ANY, "IS STANDARD APPLICATION USER", "f" },
	{ ANY, "ACCESS CONTROL GROUP", "Standard CTI Enabled" },
	{ ANY, "TYPE USER ASSOCIATION", "Cti Control In" },
	{ ANY, "OUTBOUND CALL ROLLOVER", "Rollover to any line" },
	{ ANY, "ALLOW CTI CONTROL FLAG", "f" },
	{ ANY, "ALLOW CONTROL OF DEVICE FROM CTI", "f" },
	{ ANY, "SERVICE NAME", "EM" },
	{ ANY, "SERVICE URL", "http://sub:8080/emapp/EMAppServlet" },
	{ ANY, "SUBSCRIBED SERVICE URL", "http://sub:8080/emapp/EMAppServlet" },
	{ ANY, "ENTERPRISE SUBSCRIPTION", "f" },
	{ ANY, "CALL PICKUP GROUP", "PG" },
	{ ANY, "CPG NAME", "PG" },
	{ ANY, "AUTO ANSWER", "Auto Answer with Headset" },
	{ ANY, "DN OR PATTERN", "5000" },
	{ BAT_PHONE, "DIRECTORY NUMBER", "5000" },
	{ BAT_ROUTE_LIST, "NAME", "RL" },
	{ ANY, "GATEWAY/ROUTE LIST", "RL" },
	{ ANY, "DISCARD DIGITS", "PreDot" },
	{ BAT_LINE_GROUP, "NAME", "LG" },
	{ ANY, "LINE GROUP", "LG" },
	{ BAT_HUNT_LIST, "NAME", "HL" },
	{ ANY, "HUNT LIST", "HL" },
	{ ANY, "BLOCKTHIS PATTERN", "No Error" },
	{ BAT_SIP_PROFILE, "NAME", "SP" },
	{ ANY, "SIP PROFILE", "SP" },
	{ BAT_TRUNK_SECURITY, "NAME", "UDP" },
	{ ANY, "SIP TRUNK SECURITY PROFILE", "UDP" },
	{ ANY, "TYPE OF TRANSPORT_OUT", "UDP" },
	{ ANY, "DESTINATION ADDRESS", "127.0.0.7" },
	{ ANY, "DESTINATION PORT", "5070" },
	{ ANY, "PORT", "2001" },
	{ ANY, "PING RETRY TIMER (MILLISECONDS)", "700" },
	{ BAT_BRIDGE, "NAME", "CFB" },
	{ BAT_MEDIA_GROUP, "NAME", "MG" },
	{ BAT_MEDIA_GROUP, "DEVICE", "CFB" },
	{ BAT_MEDIA_LIST, "NAME", "ML" },
	{ BAT_MEDIA_LIST, "DEVICE", "MG" },
	{ ANY, "MEDIA RESOURCE GROUP LIST", "ML" },
};

/* The first round forwards to numbers. The second forwards to voice mail, and blocks no pattern. */
static int pass;

static const char *value_by_type(const struct bat_column *c)
{
	if (c->target && strstr(c->target, "fkcallingsearchspace"))
		return "CS";
	if (c->target && !strncmp(c->target, "tk", 2))
		return "2";
	if (c->target && !strcmp(c->target, "blockenable"))
		return pass ? "f" : "t";
	if (c->target && !strcmp(c->target, "routelistenabled"))
		return "f";
	switch (c->type) {
	case BAT_TYPE_FLAG:
	case BAT_TYPE_MARK:
		return "t";
	case BAT_TYPE_VOICE_MAIL:
		return pass ? "t" : "f";
	case BAT_TYPE_DESTINATION:
		return pass ? "" : "4000";
	case BAT_TYPE_DIGITS:
		return "7";
	case BAT_TYPE_DN:
	case BAT_TYPE_PATTERN:
		return "60#";
	default:
		return "N#";
	}
}

static void put_value(FILE *out, enum bat_file file, const struct bat_column *c)
{
	const size_t n = strcspn(c->headings, "|");
	const char *value = value_by_type(c);

	for (size_t i = COUNT(values); i--;)
		if ((values[i].file == file || values[i].file == ANY) &&
		    strlen(values[i].heading) == n && !strncmp(values[i].heading, c->headings, n))
			value = values[i].value;
	fprintf(out, "%.*s", (int)strcspn(value, "#"), value);
	if (strchr(value, '#'))
		fprintf(out, "%d", file);
}

static bool is_key(enum bat_file file, enum bat_field field)
{
	return file == BAT_NUMBER ? field == BAT_F_DN : bat_columns[field].part == BAT_PART_KEY;
}

/* The file has its keys, and either only one column besides or all but that one. */
static void put_file(FILE *out, enum bat_file file, enum bat_field field, bool only)
{
	fprintf(out, "#%.*s.csv\n", (int)strcspn(file_names[file], "|"), file_names[file]);
	for (int row = 0; row < 2; row++) {
		const char *comma = "";

		for (enum bat_field f = 0; bat_columns[f].files; f++) {
			const struct bat_column *c = &bat_columns[f];

			if (!(c->files & 1ull << file) ||
			    (!is_key(file, f) && (f == field) != only))
				continue;
			fputs(comma, out);
			comma = ",";
			if (row)
				put_value(out, file, c);
			else
				fprintf(out, "%.*s%s", (int)strcspn(c->headings, "|"), c->headings,
					c->part > BAT_PART_ONE ? " 1" : "");
		}
		fputc('\n', out);
	}
}

static void import_every_column(void)
{
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	uint32_t index;

	bat_field_of(BAT_PHONE, "", &index); /* completes bat_columns */
	for (enum bat_file file = 0; file < BAT_FILES; file++)
		put_file(out, file, BAT_FIELDS, false);
	fclose(out);
	bat_import(text);
	free(text);
	ck_assert_uint_eq(json_array_size(json_object_get(bat_summary, "placeholders")), 0);
	ck_assert_uint_eq(json_array_size(json_object_get(bat_summary, "skipped")), 0);
}

/* Returns 1 after printing the column if the import fails or changes something. */
static int changes(enum bat_file file, enum bat_field field, bool only)
{
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	int rc;

	put_file(out, file, field, only);
	fclose(out);
	rc = bat_try(text);
	free(text);
	if (!rc && json_is_false(json_object_get(bat_summary, "modified")))
		return 0;
	fprintf(stderr, "%s %s %s: %s\n", file_names[file], only ? "with only" : "without",
		bat_columns[field].headings, rc ? bat_error.text : "changed");
	bat_tear_down();
	bat_set_up();
	import_every_column();
	return 1;
}

START_TEST(a_file_without_a_column_keeps_the_stored_value)
{
	int wrong = 0, tried = 0;

	pass = _i;
	import_every_column();
	for (enum bat_file file = 0; file < BAT_FILES; file++)
		for (enum bat_field f = 0; bat_columns[f].files; f++) {
			/* Without its server, a parameter is that of the whole cluster. */
			if (!(bat_columns[f].files & 1ull << file) || is_key(file, f) ||
			    file == BAT_PARAMETER)
				continue;
			wrong += changes(file, f, false) + changes(file, f, true);
			tried++;
		}
	ck_assert_int_gt(tried, 400);
	ck_assert_int_eq(wrong, 0);
}
END_TEST

#define LINES                                                                                      \
	"SELECT numplanindex, dnorpattern, r.name, display, label FROM devicenumplanmap JOIN"      \
	" numplan AS n ON n.pkid = fknumplan LEFT JOIN routepartition AS r ON r.pkid ="            \
	" fkroutepartition JOIN device AS d ON d.pkid = fkdevice WHERE d.name ="                   \
	" 'SEP0000000000A1' ORDER BY 1"

static void set_up_office(void)
{
	bat_set_up();
	bat_mode = 0;
	bat_import("#partition.csv\nNAME\nA\nB\nC\n"
		   "#css.csv\nNAME,PARTITION 1,PARTITION 2,PARTITION 3\nAll,A,B,C\n"
		   "#phone.csv\nDevice Name,Device Pool,Device Type,DN 1,Partition 1,Display 1,"
		   "Label 1,DN 2,Partition 2\n"
		   "SEP0000000000A1,Default,7960,1001,A,Ann,Desk,1002,B\n"
		   "SEP0000000000A2,Default,7960,1001,B,,,,\n"
		   "#enduser.csv\nUSER ID,LAST NAME,DEVICE NAME 1\nann,A,SEP0000000000A1\n"
		   "#translationpattern.csv\nTRANSLATION PATTERN,PARTITION\n0,A\n0,B\n9,C\n");
}

START_TEST(an_update_file_is_recognized_under_any_name)
{
	static const char *const names[] = { "Update_Phones.txt", "names.csv", "users.csv",
					     "number.csv",	  "phone.csv", "userprofile.csv",
					     "gateways.csv" };
	char text[200];

	snprintf(text, sizeof(text), "#%s\nMAC ADDRESS,DISPLAY  1\n0000000000A1,Bea\n", names[_i]);
	bat_import(text);
	SELECTS(LINES, "1|1001|A|Bea|Desk 2|1002|B||");
}
END_TEST

START_TEST(a_line_keeps_its_partition_and_settings_when_its_number_changes)
{
	bat_import("#u.txt\nMAC ADDRESS,DIRECTORY NUMBER 1\n0000000000A1,1005\n");
	SELECTS(LINES, "1|1005|A|Ann|Desk 2|1002|B||");
	bat_import("#u.txt\nMAC ADDRESS,DN 1,DN 2\n0000000000A1,1002,1005\n");
	SELECTS(LINES, "1|1002|B|Ann|Desk 2|1005|A||");
	bat_import("#u.txt\nMAC ADDRESS,ROUTE PARTITION 2\n0000000000A1,C\n");
	SELECTS(LINES, "1|1002|B|Ann|Desk 2|1005|C||");
	ck_assert_int_eq(bat_try("#u.txt\nMAC ADDRESS,DISPLAY 3\n0000000000A1,X\n"), DB_EINPUT);
	ck_assert_ptr_nonnull(strstr(bat_error.text, "there is no line 3"));
}
END_TEST

START_TEST(a_row_that_can_mean_several_objects_is_refused)
{
	static const char *const files[] = {
		"#u.txt\nDIRECTORY NUMBER,ALERTING NAME\n1001,X\n",
		"#u.txt\nMAC ADDRESS,DIRECTORY NUMBER 1\n0000000000A3,1001\n",
		"#u.txt\nTRANSLATION PATTERN,DESCRIPTION\n9,X\n0,X\n",
		"#u.txt\nLINE GROUP NAME,DN 1\nLG,1001\n",
	};

	bat_skips = true;
	ck_assert_int_eq(bat_try(files[_i]), DB_EINPUT);
	ck_assert_msg(strstr(bat_error.text, "add a column for the partition"), "%s",
		      bat_error.text);
}
END_TEST

START_TEST(members_without_a_column_stay_unless_the_user_says_otherwise)
{
	static const char narrow[] = "#css.csv\nNAME,PARTITION 1\nAll,B\n";

	ck_assert_int_eq(bat_try(narrow), DB_EINPUT);
	ck_assert_ptr_nonnull(strstr(bat_error.text, "member 'C'"));
	ck_assert_ptr_nonnull(strstr(bat_error.text, "--merge"));
	ck_assert_int_eq(bat_try("#css.csv\nNAME,PARTITION 2\nAll,A\n"), DB_EINPUT);
	bat_mode = BAT_MERGE;
	bat_import(narrow);
	SELECTS("SELECT clause FROM callingsearchspace", "B:C");
	bat_mode = BAT_REPLACE;
	bat_import(narrow);
	SELECTS("SELECT clause FROM callingsearchspace", "B");
	bat_mode = 0;
	bat_import("#u.txt\nUSER ID, CONTROLLED DEVICE 1\nann,SEP0000000000A2\n");
	SELECTS("SELECT count(*) FROM enduserdevicemap", "2");
}
END_TEST

START_TEST(an_assumed_setting_is_listed_until_all_objects_have_it)
{
	static const char assumed[] =
		"SELECT count(*) FROM rehomeunchecked WHERE name = 'phone.fkcallingsearchspace'";

	bat_import("#u.txt\nMAC ADDRESS,CSS\n0000000000A1,All\n");
	SELECTS(assumed, "1");
	bat_import("#u.txt\nMAC ADDRESS,CSS\n0000000000A1,All\n0000000000A2,\n");
	SELECTS(assumed, "0");
}
END_TEST

START_TEST(text_that_cucm_would_not_take_is_refused)
{
	char text[300];

	snprintf(text, sizeof(text), "#u.txt\nMAC ADDRESS,DESCRIPTION\n0000000000A1,%0129d\n", 1);
	ck_assert_int_eq(bat_try(text), DB_EINPUT);
	ck_assert_ptr_nonnull(strstr(bat_error.text, "longer than 128 characters"));
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up_office, bat_tear_down)
	struct suite_case cases[] = {
		SUITE_CASE_WITH(a_file_without_a_column_keeps_the_stored_value, bat_set_up,
				bat_tear_down),
		CASE(an_update_file_is_recognized_under_any_name),
		CASE(a_row_that_can_mean_several_objects_is_refused),
		CASE(a_line_keeps_its_partition_and_settings_when_its_number_changes),
		CASE(an_assumed_setting_is_listed_until_all_objects_have_it),
		CASE(text_that_cucm_would_not_take_is_refused),
		CASE(members_without_a_column_stay_unless_the_user_says_otherwise),
	};

	cases[0].loop_to = 2;
	cases[1].loop_to = 7;
	cases[2].loop_to = 4;
	return suite_main(argc, argv, "unit/test_import_columns", cases, COUNT(cases));
}
