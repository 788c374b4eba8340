/* The generated pages of every object type: all links work, and each change equals its command. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sqlite3.h>

#include "common/base/shell_text.h"
#include "sim/admin/node.h"
#include "sim/admin/work.h"
#include "tests/lib/db_admin.h"
#include "tests/lib/pages.h"
#include "tests/lib/suite.h"
#include "tests/lib/sweep.h"

#define HOSTILE	  "--<img src=x onerror='a'> \"$(b)\" `c` &amp; %41+\\ \u00e9;"
#define PAGES_MAX 2000

static char folder[] = "/tmp/rehome-pages-XXXXXX", twin[64];
static struct db *twin_reader;
/* These stay open, because preparing their statements takes longer than running them. */
static struct admin pages_admin, twin_admin;

/* A copy of the database receives the commands that the pages show. */
static void set_up(void)
{
	static const char *const lines[] = {
		"add partition Internal",
		"add searchspace All Internal",
		"add number 3000/Internal --callingsearchspace_cfb All",
		"add line SEP000000000002 2 3000/Internal",
		"add number 3001",
		"add translation /Internal",
		"add routepattern 9.!",
		"add dialrules Rules '1... 0'",
		"add linegroup Sales 1002,1003",
		"add huntlist Hunt devices Sales",
		"add huntpilot 7000 Hunt",
		"add siptrunk Carrier 127.0.0.1 --pool devices",
		"add routegroup Carriers Carrier",
		"add localroutegroup Local",
		"add routegroup Spare",
		"add mediaresource CFB bridge --pool devices",
		"add mediagroup Bridges CFB",
		"add gateway S0/DS1-0@gw MGCP --pool devices",
		"change routegroup Spare --members S0/DS1-0@gw",
		"add routelist PSTN devices Carriers,Local",
		"change routepattern 9.! --destination S0/DS1-0@gw",
		"change parameter enterprise 'Enable Dependency Records' --paramvalue True",
	};
	struct db_error e = { 0 };
	char sql[100];

	pages_begin("examples");
	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		managed_admin(pages_cluster, lines[i]);
	ck_assert_ptr_nonnull(mkdtemp(strcpy(folder, "/tmp/rehome-pages-XXXXXX")));
	snprintf(twin, sizeof(twin), "%s/twin.db", folder);
	snprintf(sql, sizeof(sql), "VACUUM INTO '%s'", twin);
	ck_assert_int_eq(sqlite3_exec(db_sqlite(pages_cluster->db), sql, NULL, NULL, NULL), 0);
	ck_assert_msg(db_open(&twin_reader, twin, DB_READ_ONLY, &e) == 0, "%s", e.text);
	admin_open(&pages_admin, pages_cluster->db);
	admin_open(&twin_admin, twin_reader);
	ck_assert_int_eq(admin_parameter_table(pages_cluster->db, &e), 0);
	ck_assert_int_eq(admin_parameter_table(twin_reader, &e), 0);
}

static void tear_down(void)
{
	char path[80];

	admin_close(&pages_admin);
	admin_close(&twin_admin);
	pages_end();
	db_close(&twin_reader);
	for (int i = 0; i < 3; i++) {
		snprintf(path, sizeof(path), "%s%s", twin,
			 (const char *[]){ "", "-wal", "-shm" }[i]);
		unlink(path);
	}
	rmdir(folder);
}

/* ---- commands ------------------------------------------------------------------------ */

static int print_row(void *arg, const struct admin_kind *kind, const char *const *values)
{
	fprintf(arg, "\n%s", kind->name);
	for (size_t i = 0; kind->columns[i].name; i++)
		fprintf(arg, "|%s", values[i] ? values[i] : "NULL");
	return 0;
}

static char *contents(struct admin *a)
{
	const struct admin_kind *kind;
	struct db_error e = { 0 };
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	for (size_t i = 0; (kind = admin_kind_at(i)); i++)
		if (!strstr(kind->from, "rehomekey"))
			ck_assert_msg(!admin_list_objects(a, kind, NULL, print_row, out, &e), "%s",
				      e.text);
	fclose(out);
	return text;
}

/* The system's shell splits the command into its arguments. */
static void run_command(const char *command)
{
	static char script[4096], split[4096];
	const char *words[100] = { "--database", twin };
	struct sim_error err = { 0 };
	struct work *w = calloc(1, sizeof(*w));
	size_t n = 2, size;
	FILE *shell;

	ck_assert_msg(!strncmp(command, "rehome admin ", 13), "%s", command);
	/* No field of a topology sets only these columns. */
	if (!strstr(command, " --fkcallingsearchspace_cf") && !strstr(command, " --cfnaduration "))
		db_admin_assert_names(command);
	snprintf(script, sizeof(script), "printf '%%s\\0' %s", command + 13);
	shell = popen(script, "r");
	size = fread(split, 1, sizeof(split), shell);
	ck_assert_int_eq(pclose(shell), 0);
	for (size_t at = 0; at < size; at += strlen(split + at) + 1)
		words[n++] = split + at;
	*w = (struct work){ .out = tmpfile(), .err = &err };
	ck_assert_msg(work_run(w, words, n) == 0, "%s: %s", command, err.text);
	fclose(w->out);
	free(w);
}

/* After a refused change there is no command, and the databases must still be equal. */
static void expect_same_as_commands(void)
{
	char *commands = strdup(pages_xpath("//*[@id = 'command']")), *rest, *ours, *theirs;
	size_t at = 0;

	for (char *line = strtok_r(commands, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
		run_command(line);
	ours = contents(&pages_admin);
	theirs = contents(&twin_admin);
	while (ours[at] && ours[at] == theirs[at])
		at++;
	at = ours[at] == theirs[at] ? at : at < 60 ? 0 : at - 60;
	ck_assert_msg(!strcmp(ours, theirs), "after %s:\npages: %.200s\ncommand: %.200s", commands,
		      ours + at, theirs + at);
	free(commands);
	free(ours);
	free(theirs);
}

static void expect_saved(const char *button)
{
	const unsigned status = pages_press(button);

	ck_assert_msg(status == 200 && pages_count("//*[@id = 'command']"), "%s: %u %s",
		      pages_url(), status, pages_xpath("//*[@role = 'alert' or @role = 'status']"));
	expect_same_as_commands();
}

/* ---- every kind ---------------------------------------------------------------------- */

/* What the first choice or an arbitrary name would not do for. */
static const char *const samples[][3] = {
	{ "phone", "name", "SEP0000000000AA" },
	{ "phone", "tkmodel", "Cisco 7960" },
	{ "port", "name", "-h" },
	{ "routepoint", "name", "RP_1" },
	{ "line", "fkdevice", "SEP000000000001" },
	{ "line", "numplanindex", "2" },
	{ "linegroup", "name", "Line group" },
	{ "huntlist", "name", "Hunt list" },
	{ "siptrunk", "name", "Trunk_1" },
	{ "siptrunk", "fkdevicepool", "devices" },
	{ "routegroup", "name", "Route group" },
	{ "gateway", "name", "S0/SU0/DS1-0@gw.example.com" },
	{ "mediaresource", "name", "CFB_2" },
	{ "localroutegroup", "name", "Local group" },
	{ "voicemailport", "name", "VM-VI1" },
	{ "voicemailport", "fkdevicepool", "devices" },
	{ "voicemailpilot", "directorynumber", "7000" },
	{ "directoryserver", "hostname", "ldap1.example.com" },
	{ "routelist", "name", "Route list" },
	{ "deviceprofile", "name", "Night desk" },
	{ "node", "name", "ccm4" },
	{ "application", "name", "<b>$(b)&" },
	{ "application", "kind", "autoattendant" },
	{ "application", "config", "front-desk" },
	{ "group", "members", "ccm2\r\n\r\nccm1\r\n" },
	{ "groupmember", "fkcallmanager", "ccm3" },
	{ "groupmember", "fkcallmanagergroup", "devices" },
	{ "groupmember", "priority", "2" },
	{ "parameter", "tkservice", "Cisco CallManager" },
	{ "parameter", "paramname", "T302 Timer" },
	{ "parameter", "fkprocessnode", "ccm2" },
	{ "parameter", "paramvalue", "5000" },
	{ "membership", "user", "desk" },
	{ "controlled", "user", "desk" },
	{ "line", "dnorpattern", "1002" },
	{ NULL, "dnorpattern", "\\+14085550100" },
};

static void fill_in(const struct admin_kind *kind, const char *column)
{
	for (size_t i = 0; i < sizeof(samples) / sizeof(samples[0]); i++)
		if ((!samples[i][0] || !strcmp(samples[i][0], kind->name)) &&
		    !strcmp(samples[i][1], column)) {
			pages_set(column, samples[i][2]);
			return;
		}
	if (pages_count("//select[@name = '%s'][@required]", column))
		pages_set(column, pages_xpath("//select[@name = '%s']/option[@value != '']/@value",
					      column));
	else if (pages_count("//input[@name = '%s'][@required]", column))
		pages_set(column, HOSTILE);
}

/* Returns whether the form has a control for the column. */
static bool alter(const struct admin_column *c)
{
	const char *name = c->name;

	if (c->type == ADMIN_SECRET || !pages_count("//*[@name = '%s']", name))
		return false;
	if (pages_count("//input[@name = '%s'][@type = 'checkbox']", name))
		pages_tick(name, pages_xpath("//input[@name = '%s']/@value", name),
			   !pages_count("(//input[@name = '%s'])[1][@checked]", name));
	else if (pages_count("//select[@name = '%s']/option[not(@selected)]", name))
		pages_set(name, pages_xpath("//select[@name = '%s']/option[not(@selected)][last()]"
					    "/@value",
					    name));
	else if (c->type == ADMIN_LIST)
		pages_set(name, c->list->reference == ADMIN_REF_NUMBER	     ? "3001\n3000/Internal"
				: c->list->reference == ADMIN_REF_PARTITION  ? "Internal"
				: c->list->reference == ADMIN_REF_LINEGROUP  ? "Sales"
				: c->list->reference == ADMIN_REF_MEDIA	     ? "CFB"
				: c->list->reference == ADMIN_REF_MEDIAGROUP ? "Bridges"
				: c->list->reference == ADMIN_REF_WAYOUT     ? "Carrier"
				: c->list->reference == ADMIN_REF_ROUTEGROUP ? "Carriers"
									     : "ccm3");
	else if (c->type == ADMIN_REFERS)
		return false;
	else
		pages_set(name, !strcmp(name, "description") ? HOSTILE
				: !strcmp(name, "clock")     ? "Sun 03:00"
				: c->type == ADMIN_WHOLE     ? "3"
							     : "4321");
	return true;
}

/* Each column in turn. A refusal is fine if it changes nothing. */
static void edit_each_column(const struct admin_kind *kind)
{
	char url[2000];
	int tried = 0, saved = 0;

	snprintf(url, sizeof(url), "%s", pages_url());
	ck_assert_uint_eq(pages_press("Save"), 200);
	pages_says("There were no changes to save");
	for (const struct admin_column *c = kind->columns; c->name; c++) {
		unsigned status;

		if (!alter(c))
			continue;
		tried++;
		status = pages_press("Save");
		ck_assert_msg(status == 200 ? pages_count("//*[@id = 'command']")
					    : status == 422 && pages_count("//*[@role = 'alert']"),
			      "%s %s: %u", kind->name, c->name, status);
		expect_same_as_commands();
		saved += status == 200;
		if (status == 200)
			snprintf(url, sizeof(url), "%s", pages_url());
		ck_assert_uint_eq(pages_open("%s", url), 200);
	}
	ck_assert_msg(saved > 0 && saved + 2 >= tried, "%s: %d of %d", kind->name, saved, tried);
}

START_TEST(every_kind_is_added_edited_and_deleted_as_its_commands_would)
{
	const struct admin_kind *kind;

	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		if (!(kind->can & ADMIN_CAN_ADD) || strstr(kind->from, "rehomekey") ||
		    !sweep_takes(i))
			continue;
		pages_open("/ccmadmin/%s", kind->name);
		pages_follow("Add New");
		for (const struct admin_column *c = kind->columns; c->name; c++)
			fill_in(kind, c->name);
		expect_saved("Save");
		if (kind->can & ADMIN_CAN_CHANGE)
			edit_each_column(kind);
		if (pages_count("//textarea[not(@required)]")) { /* members can keep it in use */
			pages_set(pages_xpath("//textarea/@name"), "");
			expect_saved("Save");
		}
		pages_follow("Delete");
		pages_says("This cannot be undone");
		expect_saved("Delete");
	}
}
END_TEST

START_TEST(the_special_pages_change_what_their_commands_would)
{
	pages_open("/ccmadmin/association?user=desk");
	pages_tick("ticked", "CTIP_6001", true);
	pages_tick("ticked", "SEP000000000003", false);
	expect_saved("Save");
	pages_open("/ccmadmin/activation");
	pages_tick("ccm3/Cisco CTIManager", "t", false);
	expect_saved("Save");
	for (int i = 0; i < 6; i++) {
		pages_open("/ccmadmin/service-parameters?node=%s", i < 3 ? "ccm2" : "");
		pages_set("T302 Timer", (const char *[]){ "4000", "5000", "" }[i % 3]);
		expect_saved("Save");
	}
	pages_open("/ccmadmin/enterprise-parameters");
	pages_set("Cluster ID", HOSTILE);
	expect_saved("Save");
	ck_assert_str_eq(pages_xpath("//input[@name = 'Cluster ID']/@value"), HOSTILE);
	pages_open("/ccmadmin/phone/copy?name=SEP000000000001");
	pages_set("name", "SEP0000000000BB");
	expect_saved("Save");
	ck_assert_str_eq(pages_xpath("//*[@name = 'tkmodel']/*[@selected]"), "Cisco 7960");
	pages_open("/ccmadmin/translation/edit?fkroutepartition=Internal");
	pages_set("description", "Hotline");
	expect_saved("Save");
	pages_open("/ccmadmin/line/edit?fkdevice=SEP000000000002&numplanindex=2");
	pages_set("dnorpattern", "3002");
	expect_saved("Save");
	ck_assert_str_eq(pages_xpath("//*[@name = 'fkroutepartition']/*[@selected]"), "Internal");
}
END_TEST

/* ---- every link ---------------------------------------------------------------------- */

static void add_hostile(const char *format)
{
	const char *word = SHELL_WORD(&HOSTILE[2]);
	char line[1000], *end = line;

	for (; *format; format++)
		if (*format == '@')
			end = stpcpy(end, word);
		else
			*end++ = *format;
	*end = '\0';
	managed_admin(pages_cluster, line);
}

/* pages_open checks the markup of each page. */
START_TEST(every_link_leads_to_a_page_and_changes_nothing)
{
	static char *urls[PAGES_MAX];
	const struct admin_kind *kind;
	size_t n = 0;
	int64_t before;

	add_hostile("add partition @ --description @");
	add_hostile("add searchspace @ @");
	add_hostile("add group @ ccm1");
	add_hostile("add devicepool @ @");
	add_hostile("add usergroup @");
	add_hostile("add enduser @ --usergroups @ --devices CTIP_6001 --firstname @");
	add_hostile("add port P --devicepool @ --enduser @ --callingsearchspace @");
	add_hostile("add line P 1 3000/@ --display @");
	before = db_last_change(pages_cluster->db);
	urls[n++] = strdup("/ccmadmin/");
	urls[n++] = strdup("/ccmadmin/service");
	urls[n++] = strdup("/ccmadmin/parameter?text=Enterprise");
	for (size_t i = 0; i < n; i++) {
		const unsigned status = pages_open("%s", urls[i]);

		ck_assert_msg(status == 200, "%s: %u %s", urls[i], status,
			      pages_xpath("//*[@role = 'alert']"));
		for (int k = pages_count("//main//a"); k > 0; k--) {
			const char *href = pages_xpath("(//main//a)[%d]/@href", k);
			size_t seen = 0;

			while (seen < n && strcmp(urls[seen], href))
				seen++;
			ck_assert_uint_lt(n, PAGES_MAX);
			if (seen == n && *href != '#')
				urls[n++] = strdup(href);
		}
	}
	ck_assert_int_eq(db_last_change(pages_cluster->db), before);
	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		size_t k = 0;

		while (k < n && strcmp(urls[k] + strlen("/ccmadmin/"), kind->name))
			k++;
		ck_assert_msg(k < n, "no link leads to %s", kind->name);
	}
	while (n)
		free(urls[--n]);
}
END_TEST

START_TEST(every_column_can_be_searched)
{
	const struct admin_kind *kind;

	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		int all;

		if (!sweep_takes(i))
			continue;
		pages_open("/ccmadmin/%s", kind->name);
		all = pages_count("//tbody/tr");
		for (const struct admin_column *c = kind->columns; c->name; c++) {
			int empty;

			ck_assert_uint_eq(
				pages_open("/ccmadmin/%s?by=%s&how=empty", kind->name, c->name),
				200);
			empty = pages_count("//tbody/tr");
			pages_open("/ccmadmin/%s?by=%s&how=filled", kind->name, c->name);
			ck_assert_msg(all == 50 || empty + pages_count("//tbody/tr") == all,
				      "%s %s", kind->name, c->name);
		}
	}
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(every_kind_is_added_edited_and_deleted_as_its_commands_would),
		CASE(the_special_pages_change_what_their_commands_would),
		CASE(every_link_leads_to_a_page_and_changes_nothing),
		CASE(every_column_can_be_searched),
	};

	return suite_main(argc, argv, "cluster/test_pages_kinds", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
