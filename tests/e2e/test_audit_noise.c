/* A property of `rehome audit`: a weakness is reported, or listed as not checked, whatever unrelated
 * noise the export has; and noise alone adds no critical finding. REHOME_TEST_AUDITS sets the number of
 * seeds for each weakness. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/hash.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define ROWS_MAX     24
#define LOCAL	     "Standard Local Route Group"

/* The first row of each file is its heading. North and South are renamed by the seed. */
static const struct file {
	const char *name, *rows[ROWS_MAX];
} sound[] = {
	{ "callmanager",
	  { "SERVER,CISCO UNIFIED CALLMANAGER NAME,DESCRIPTION", "a,CM_a,Rack 1",
	    "b,CM_b,Rack 2" } },
	{ "callmanagergroup",
	  { "CALL MANAGER GROUP NAME,CALL MANAGER 1,CALL MANAGER 2", "Default,CM_a,CM_b",
	    "Branches,CM_b,CM_a", "Ways,CM_a,CM_b" } },
	{ "devicepool",
	  { "DEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP,SRST REFERENCE,LOCATION,Local Route "
	    "Group 1,Route Group 1",
	    "Default,Default,Disable,Hub_None," LOCAL ",RG-Carrier",
	    "North,Branches,R1,North," LOCAL ",RG-1", "South,Default,R2,South," LOCAL ",RG-2",
	    "Ways,Ways,Disable,Hub_None," LOCAL ",RG-Carrier" } },
	{ "partition", { "NAME", "Inside", "Outside", "Help", "Desk" } },
	{ "css",
	  { "NAME,ROUTE PARTITION 1,ROUTE PARTITION 2,ROUTE PARTITION 3,ROUTE PARTITION 4",
	    "Staff1,Help,Inside,Outside,Desk", "Staff2,Help,Inside,Outside,",
	    "Inbound,Inside,Desk,," } },
	{ "phone",
	  { "Device Name,Device Pool,CSS,Device Type,Directory Number 1,Route Partition 1",
	    "SEP1,North,Staff1,Cisco 7960,2001,Inside", "SEP2,South,Staff2,Cisco 7960,3001,Inside",
	    "SEP3,South,Staff2,Cisco 7960,3002,Inside" } },
	{ "gateway",
	  { "DEVICE NAME,PROTOCOL,DEVICE POOL,CSS", "127.0.0.91,H.323,North,Inbound",
	    "127.0.0.92,H.323,South,Inbound" } },
	{ "sipprofile",
	  { "NAME,SEND OPTIONS PING FOR DEFAULT TRUNK SERVICE TYPE", "Pinged,t", "Plain,f" } },
	{ "trunk",
	  { "DEVICE NAME,DEVICE POOL,CALLING SEARCH SPACE,SIP PROFILE,RUN ON ALL ACTIVE UNIFIED CM "
	    "NODES,DESTINATION ADDRESS 1,DESTINATION ADDRESS 2",
	    "Carrier,Ways,Inbound,Pinged,f,127.0.0.93,127.0.0.94",
	    "Pbx,Default,Inbound,Pinged,t,127.0.0.95,127.0.0.96" } },
	{ "routegroup",
	  { "NAME,DEVICE NAME 1", "RG-1,127.0.0.91", "RG-2,127.0.0.92", "RG-Carrier,Carrier" } },
	{ "routelist",
	  { "NAME,CALLMANAGER GROUP,RUN ON ALL ACTIVE UNIFIED CM NODES,ROUTE GROUP 1,ROUTE GROUP 2",
	    "Local,Default,t," LOCAL ",RG-Carrier" } },
	{ "routepattern",
	  { "ROUTE PATTERN,ROUTE PARTITION,DESCRIPTION,URGENT PRIORITY,GATEWAY/ROUTE LIST",
	    "911,Help,,t,Local", "9.1XXXXXXXXXX,Outside,,f,Local" } },
	{ "callpark",
	  { "CALL PARK NUMBER,ROUTE PARTITION,CALLMANAGER", "770X,Inside,CM_a",
	    "771X,Inside,CM_b" } },
	{ "ctiroutepoint",
	  { "DEVICE NAME,DEVICE POOL,DIRECTORY NUMBER 1,ROUTE PARTITION 1,FORWARD ALL DESTINATION "
	    "1,FORWARD ALL CSS 1",
	    "RP,Default,5000,Desk,912125550100,Staff2" } },
};

/* Replaces text in the first row of the file that has it. Without `from`, it adds a row. */
struct edit {
	const char *file, *from, *to;
};

static const struct weakness {
	struct edit edit;
	const char *check, *subject; /* that must fail */
} weaknesses[] = {
	{ { "partition", "Inside", "Inside" }, NULL, NULL },
	{ { "css", "Staff1,Help,", "Staff1,," }, "emergency-dialing", "911 from North" },
	{ { "routepattern", "911,Help", "911,Hidden" }, "emergency-dialing", "911 from South" },
	{ { "routepattern", "911,Help,,t", "911,Help,,f" }, "emergency-urgency", "911 from North" },
	{ { "routepattern", "911,Help", "9.911,Help" },
	  "emergency-access-code",
	  "9911 from North" },
	{ { "devicepool", ",RG-1", ",RG-2" }, "emergency-site", "911 from North" },
	{ { "routelist", ",RG-Carrier", "," }, "emergency-failover", "911 from South" },
	{ { "devicepool", "Branches,R1", "Branches,Disable" }, "site-", "North" },
	{ { "devicepool", "Branches,R1", "Branches,R2" }, "srst-router", "" },
	{ { "callmanagergroup", "Branches,CM_b,CM_a", "Branches,CM_b," },
	  "group-redundancy",
	  "Branches" },
	{ { "callmanagergroup", "Ways,CM_a,CM_b", "Ways,CM_a," }, "trunk-nodes", "Carrier" },
	{ { "trunk", "Pinged,f", "Plain,f" }, "trunk-ping", "Carrier" },
	{ { "callpark", "771X,Inside,CM_b", "771X,Inside,CM_a" }, "park", "b" },
	{ { "gateway", "North,Inbound", "North," }, "inbound", "127.0.0.91" },
	{ { "ctiroutepoint", "5000,Desk", "5000,Hidden" }, "partition", "Hidden" },
	{ { "ctiroutepoint", "912125550100,Staff2", "," }, "route-point", "5000" },
};

static const struct noise {
	struct edit edit;
	const char *excuses; /* the start of the name of a check that it may leave undecided */
} noises[] = {
	{ { "routepattern", NULL, "11X,Inside,Warehouse,f,Pbx" }, NULL },
	{ { "routepattern", NULL, "9[0-5]X,Inside,Tie line,f,Pbx" }, "emergency-access-code" },
	{ { "routepattern", NULL, "9.!,Outside,Any number,f,Local" }, "emergency-dialing" },
	{ { "routepattern", NULL, "5400,Inside,Emergency department front desk,f,Pbx" }, NULL },
	{ { "routepattern", NULL, "110,Inside,Workshop,f,Pbx" }, "emergency-dialing" },
	{ { "routepattern", NULL, "112,Inside,Store room,f,Pbx" }, "emergency-dialing" },
	{ { "callmanager", "Rack 1", "Serves North" }, "emergency-failover" },
	{ { "callmanager", "Rack 2", "Publisher in South" }, NULL },
	{ { "phone", NULL, "SEP4,Default,Staff1,Cisco 7960,1001,Inside" }, NULL },
	{ { "phone", NULL, "SEP5,Default,Unknown,Cisco 7960,1002,Inside" }, "partition" },
	{ { "phone", NULL, "SEP6,South,Staff2,Cisco 7960,1003,Undefined" }, NULL },
	{ { "phone", NULL, "SEP7,Nowhere,Staff2,Cisco 7960,1004,Inside" }, NULL },
	{ { "css", NULL, "Unused,Missing,,," }, NULL },
	{ { "partition", NULL, "Emergency staff" }, NULL },
};

static const char *const names[][2] = {
	{ "North", "South" },
	{ "Emergency Ward", "Pub" },
	{ "Zurich 911", "Aarau" },
	{ "b2", "a1" },
};

static uint64_t seed;
static struct file files[COUNT(sound)];
static char texts[1 << 16], *texts_end;

static size_t choose(size_t n)
{
	return (size_t)((seed = hash64_u64(58, seed)) % n);
}

/* The text with the first, or each, `from` replaced. */
static const char *replaced(const char *text, const char *from, const char *to, bool each)
{
	const char *at = strstr(text, from), *rest = at ? at + strlen(from) : NULL, *result;

	if (!at)
		return text;
	rest = each ? replaced(rest, from, to, true) : rest;
	result = texts_end;
	texts_end += sprintf(texts_end, "%.*s%s%s", (int)(at - text), text, to, rest) + 1;
	return result;
}

static void apply(const struct edit *e)
{
	const char **row = NULL;

	for (size_t i = 0; i < COUNT(files); i++)
		row = strcmp(files[i].name, e->file) ? row : files[i].rows + 1;
	ck_assert_ptr_nonnull(row);
	while (*row && !(e->from && strstr(*row, e->from)))
		row++;
	ck_assert(!*row == !e->from);
	*row = e->from ? replaced(*row, e->from, e->to, false) : e->to;
}

static const char *renamed(const char *text, const char *const sites[2])
{
	return replaced(replaced(text, "North", sites[0], true), "South", sites[1], true);
}

static void write_files(const char *const sites[2])
{
	for (struct file *f = files; f < files + COUNT(files); f++) {
		char text[4000] = "", name[40];
		size_t n = 0;

		while (f->rows[n])
			n++;
		for (size_t i = 0; i < n; i++) {
			const size_t k = i ? i + choose(n - i) : 0;
			const char *row = f->rows[k];

			f->rows[k] = f->rows[i];
			snprintf(text + strlen(text), sizeof(text) - strlen(text), "%s\n",
				 renamed(row, sites));
		}
		snprintf(name, sizeof(name), "%s.csv", f->name);
		rehome_write(name, text);
	}
}

/* Whether a check whose name starts so lists the subject, or for "" any subject, under that key. */
static bool lists(const json_t *result, const char *check, const char *key, const char *subject)
{
	AUDIT_EACH (c, result, "checks")
		if (!strncmp(audit_text(c, "name"), check, strlen(check)) &&
		    (*subject ? audit_lists(json_object_get(c, key), subject)
			      : audit_size(c, key) > 0))
			return true;
	return false;
}

/* The findings, the decisions and the list of what was not checked say the same as the checks. */
static void assert_agreement(const json_t *result)
{
	size_t decided = 0;

	AUDIT_EACH (k, result, "findings")
		ck_assert(audit_is(audit_element(result, "checks", "name", audit_text(k, "check")),
				   "result", "failed"));
	AUDIT_EACH (d, result, "decisions")
		decided += audit_size(d, "findings") + audit_size(d, "consequences");
	ck_assert_uint_eq(decided, audit_size(result, "findings"));
	AUDIT_EACH (c, result, "checks") {
		ck_assert(!audit_is(c, "result", "failed") || decided);
		AUDIT_EACH (name, c, "not_checked") {
			bool listed = false;

			AUDIT_EACH (entry, result, "not_checked")
				listed = listed || audit_lists(json_object_get(entry, "names"),
							       json_string_value(name));
			ck_assert_msg(listed, "%s", json_string_value(name));
		}
	}
}

static bool is_critical(const struct weakness *w)
{
	static const char *const checks[] = { "emergency-dialing", "emergency-failover", "site-",
					      "group-redundancy" };

	for (size_t i = 0; w->check && i < COUNT(checks); i++)
		if (!strcmp(w->check, checks[i]))
			return true;
	return false;
}

/* The phones that noise adds at the main site call 911 through the trunk. A plan with only 9.911 loses
 * calls to 911, unless noise gives the phones another emergency number. */
static bool can_be_critical(const struct weakness *w)
{
	if (!w->check)
		return false;
	return is_critical(w) || !strcmp(w->check, "trunk-nodes") ||
	       !strcmp(w->check, "emergency-access-code");
}

static void try_seed(const struct weakness *w, uint64_t number)
{
	const char *const *sites;
	const json_t *result;
	const char *subject;
	bool excused = false;

	seed = number;
	sites = names[choose(COUNT(names))];
	texts_end = texts;
	memcpy(files, sound, sizeof(files));
	apply(&w->edit);
	apply(&(struct edit){ "partition", NULL, "Hidden" });
	for (const struct noise *n = noises; n < noises + COUNT(noises); n++)
		if (choose(2)) {
			apply(&n->edit);
			excused = excused ||
				  (w->check && n->excuses && !strcmp(w->check, n->excuses));
		}
	write_files(sites);
	unlink("x.db");
	ck_assert_msg(rehome_here("import . --database x.db") == 0, "%s", rehome_output);
	result = audit_json(AUDIT_ANY_VERDICT, "x.db --no-report --jobs 1");
	assert_agreement(result);
	ck_assert(!is_critical(w) || excused || audit_is(result, "verdict", "failed"));
	/* Noise can mislead a guess. The finding must then say so. */
	AUDIT_EACH (k, result, "findings")
		if (!can_be_critical(w) && audit_is(k, "severity", "critical"))
			ck_assert_msg(*audit_text(k, "settle") || audit_flag(k, "placeholder"),
				      "%s", audit_text(k, "summary"));
	if (!w->check)
		return;
	subject = renamed(w->subject, sites);
	ck_assert_msg(lists(result, w->check, "failed", subject) ||
			      (excused && lists(result, w->check, "not_checked", subject)),
		      "seed %llu: %s does not list %s", (unsigned long long)number, w->check,
		      subject);
}

START_TEST(noise_neither_hides_a_weakness_nor_adds_a_certain_loss)
{
	const char *given = getenv("REHOME_TEST_AUDITS");
	const uint64_t seeds = given ? strtoull(given, NULL, 10) : 2;

	audit_set_up();
	for (uint64_t i = 0; i < seeds; i++)
		try_seed(&weaknesses[_i], i * COUNT(weaknesses) + (uint64_t)_i);
	rehome_tear_down();
}
END_TEST

START_TEST(the_sound_export_has_no_finding)
{
	texts_end = texts;
	memcpy(files, sound, sizeof(files));
	write_files(names[0]);
	ck_assert_msg(rehome_here("import . --database x.db") == 0, "%s", rehome_output);
	audit_assert(audit_json(0, "x.db --no-report"), "findings", "[]");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(noise_neither_hides_a_weakness_nor_adds_a_certain_loss, 0,
			   COUNT(weaknesses)),
		SUITE_CASE_WITH(the_sound_export_has_no_finding, audit_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_audit_noise", cases, COUNT(cases));
}
