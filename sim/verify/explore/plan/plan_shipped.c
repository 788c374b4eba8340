/* In some clusters there is one of the applications that ship with them, too (sim/apps/framework/kind.h), with devices
 * and a user of its own: it is called, used, and struck like any other program. Drawn apart, so that clusters
 * without it are as they would be. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <string.h>

#define PHONE  "SEP000000000081"
#define CALLER "SEP000000000001"
/* Longer than an application waits for a caller whom it has sent on. */
#define ABANDONED_NS INT64_C(6000000000)

/* Lines of a topology. */
#define DEVICE(name, dn) "\t\t{ \"" name "\", pool = \"p1\", dn = \"" dn "\" },\n"
#define PHONE_LINE	 DEVICE(PHONE, "1081")
#define PORT_LINE	 DEVICE("CTIP_6801", "6801")
#define POINT_LINE	 DEVICE("CTIRP_5800", "5800")
#define VOICE                                                                                      \
	"route_point = \"CTIRP_5800\", ports = { \"CTIP_6801\", \"CTIP_6802\" }, operator = "      \
	"\"1001\", "

static const struct plan_shipped {
	unsigned weight;
	const char *program;
	enum sim_subject user; /* SIM_ON_PHONE: its agent */
	const char *number;    /* that callers call */
	const char *phones, *ports, *points;
	const char *devices; /* of its user */
	const char *kind;    /* NULL: a service of the first node */
	const char *config;
} all[] = {
	{ 3, "app:desk", SIM_ON_PHONE, "5800", "", PORT_LINE DEVICE("CTIP_6802", "6802"),
	  POINT_LINE, "\"CTIRP_5800\", \"CTIP_6801\", \"CTIP_6802\"", "autoattendant",
	  VOICE "menus = { welcome = { say = \"Whom?\", seconds = 1, keys = { [\"1\"] = \"1002\" "
		"}, dial = { \"1XXX\", \"6XXX\" } } }" },
	{ 4, "app:desk", SIM_ON_PHONE, "5800", PHONE_LINE, PORT_LINE DEVICE("CTIP_6802", "6802"),
	  POINT_LINE, "\"CTIRP_5800\", \"CTIP_6801\", \"CTIP_6802\", \"" PHONE "\"", "ivr",
	  VOICE "agents = { all = { \"" PHONE "\" } }, menus = { welcome = { say = \"Order?\", "
		"seconds = 1, collect = \"order\", digits = 1, next = \"all\", silence = \"all\" } "
		"}" },
	{ 4, "app:desk", SIM_ON_SOFTPHONE, "6801", "", PORT_LINE, "", "\"CTIP_6801\"", "softphone",
	  "device = \"CTIP_6801\"" },
	{ 2, "app:desk", SIM_ON_SOFTPHONE, "1081", PHONE_LINE, "", "", "\"" PHONE "\"", "softphone",
	  "phone = \"" PHONE "\"" },
	{ 2, "app:desk", SIM_ON_ATTENDANT, "5800", PHONE_LINE, "", POINT_LINE,
	  "\"CTIRP_5800\", \"" PHONE "\"", "attendant",
	  "phone = \"" PHONE "\", queue = \"CTIRP_5800\", greeting = \"Please wait.\"" },
	{ 4, "ccm1:webdialer", SIM_ON_WEBDIALER, "1081", PHONE_LINE, "", "", "\"" PHONE "\"", NULL,
	  NULL },
};

void plan_shipped(struct plan_drawn *d)
{
	unsigned weights[sizeof(all) / sizeof(all[0])];
	struct prng *dice = &d->shipped_dice;

	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++)
		weights[i] = all[i].weight;
	prng_key(dice, d->plan->seed, "explore", "shipped");
	if (plan_chance(dice, 25))
		d->shipped = &all[plan_weighted(dice, weights, sizeof(all) / sizeof(all[0]))];
}

bool plan_has_shipped(const struct plan_steps *s)
{
	return s->d->shipped != NULL;
}

const char *plan_shipped_program(const struct plan_drawn *d)
{
	return d->shipped->program;
}

/* ---- the cluster ----------------------------------------------------------------------- */

void plan_shipped_devices(const struct plan_drawn *d, FILE *f, enum sim_kind kind)
{
	if (d->shipped)
		fputs(kind == SIM_PHONE	 ? d->shipped->phones
		      : kind == SIM_PORT ? d->shipped->ports
					 : d->shipped->points,
		      f);
}

bool plan_shipped_serves(const struct plan_drawn *d, unsigned node)
{
	return d->shipped && !d->shipped->kind && node == 1;
}

#define ENABLED "\t\t\tgroups = { \"Standard CTI Enabled\""

void plan_shipped_users(const struct plan_drawn *d, FILE *f)
{
	if (!d->shipped)
		return;
	fprintf(f,
		"\t\tdesk = { password = \"secret\",\n" ENABLED " },\n\t\t\tdevices = { %s } },\n",
		d->shipped->devices);
	/* The harness gives him that password in virtual time. */
	if (!d->shipped->kind)
		fprintf(f,
			"\t\tWDSysUser = { application = true, password = \"%032d\",\n" ENABLED
			", \"Standard CTI Allow Control of All Devices\" },\n"
			"\t\t\tdevices = {} },\n",
			0);
}

void plan_shipped_apps(struct plan_drawn *d, FILE *f)
{
	char managers[40];

	if (!d->shipped || !d->shipped->kind)
		return;
	plan_members(d, &d->shipped_dice, managers, sizeof(managers));
	d->shipped_manager = (unsigned)(managers[3] - '1');
	fprintf(f, "\tapps = {\n\t\tdesk = { kind = \"%s\", ctimanagers = {", d->shipped->kind);
	for (const char *at = managers; *at; at += strcspn(at, ",") + (strchr(at, ',') != NULL))
		fprintf(f, "%s \"%.4s\"", at > managers ? "," : "", at);
	fprintf(f, " }, config = { %s } },\n\t},\n", d->shipped->config);
}

/* ---- steps ------------------------------------------------------------------------------- */

/* Somebody calls it, and presses something, or several. */
void plan_shipped_called(struct plan_steps *s)
{
	char phone[20];

	snprintf(phone, sizeof(phone), "SEP%012u", 1 + plan_roll(&s->dice, s->d->phones));
	plan_shipped_called_by(s, phone);
}

void plan_shipped_called_by(struct plan_steps *s, const char *phone)
{
	static const char *const keys[] = { "1", "0", "9", "1001", "6801", "47" };
	unsigned n = plan_roll(&s->dice, 4);

	plan_add(s, SIM_ON_PHONE, phone, "call", s->d->shipped->number, NULL);
	for (unsigned i = 0; i < n; i++)
		plan_add(s, SIM_ON_PHONE, phone, "dial", keys[plan_roll(&s->dice, 6)], NULL);
}

/* Its user, at a softphone or an attendant's console. */
static void use_desk(struct plan_steps *s)
{
	static const struct {
		const char *verb;
		unsigned percent; /* with a number */
	} keys[] = { { "answer", 0 },	  { "answer", 0 }, { "call", 100 },    { "hold", 0 },
		     { "retrieve", 0 },	  { "hangup", 0 }, { "transfer", 50 }, { "conference", 50 },
		     { "redirect", 100 }, { "park", 0 },   { "pickup", 0 },    { "note", 100 },
		     { "take", 0 },	  { "take", 0 } };
	unsigned n = s->d->shipped->user == SIM_ON_ATTENDANT ? 14 : 12;
	unsigned i = plan_roll(&s->dice, n);
	bool number = plan_chance(&s->dice, keys[i].percent);
	char dn[12];

	plan_number(s->d, &s->dice, dn, sizeof(dn));
	plan_add(s, s->d->shipped->user, "desk", keys[i].verb, number ? dn : NULL, NULL);
}

/* Users of the page: some of them have no phone, or forget their passwords. */
static void use_page(struct plan_steps *s)
{
	static const char *const verbs[] = { "make_call", "make_call", "end_call", "profile" };
	const char *user = plan_chance(&s->dice, 80) ? "desk" : "user1";
	const char *password = plan_chance(&s->dice, 90) ? "secret" : "guess";
	unsigned verb = plan_roll(&s->dice, 4);
	unsigned times = plan_chance(&s->dice, 20) ? 5 : 1;
	char dn[12];

	plan_number(s->d, &s->dice, dn, sizeof(dn));
	for (unsigned i = 0; i < times; i++) {
		plan_add(s, SIM_ON_WEBDIALER, s->d->shipped->program, verbs[verb], user, password,
			 verb < 2 ? dn : NULL, NULL);
		if (i)
			s->d->plan->steps[s->d->plan->steps_n - 1].after_ns = 0;
	}
}

void plan_shipped_used(struct plan_steps *s)
{
	if (s->d->shipped->user == SIM_ON_WEBDIALER)
		use_page(s);
	else if (s->d->shipped->user != SIM_ON_PHONE)
		use_desk(s);
	else if (*s->d->shipped->phones)
		plan_add(s, SIM_ON_PHONE, PHONE, plan_chance(&s->dice, 60) ? "answer" : "hangup",
			 NULL);
}

bool plan_has_desk(const struct plan_steps *s)
{
	const struct plan_shipped *shipped = s->d->shipped;

	return shipped && (shipped->user == SIM_ON_SOFTPHONE || shipped->user == SIM_ON_ATTENDANT);
}

/* A program dies while the user of a softphone or console has a call, which may end meanwhile. */
void plan_desk_interrupted(struct plan_steps *s)
{
	const struct plan_shipped *shipped = s->d->shipped;
	const unsigned manager = 2 * s->d->shipped_manager + 1;

	plan_shipped_called_by(s, CALLER);
	plan_add(s, shipped->user, "desk", shipped->user == SIM_ON_ATTENDANT ? "take" : "answer",
		 NULL);
	if (plan_chance(&s->dice, 50)) {
		plan_fault_kill(s);
		return;
	}
	plan_add(s, SIM_ON_CLUSTER, "", "kill", s->programs[manager].name, NULL);
	s->programs[manager].down = true;
	plan_add(s, SIM_ON_PHONE, CALLER, "hangup", NULL);
	plan_wait(s, 0);
}

/* A caller hangs up just after pressing a key, and another one follows. */
void plan_shipped_abandoned(struct plan_steps *s)
{
	for (unsigned i = 0; i < 2; i++) {
		const char *phone = i ? "SEP000000000002" : CALLER;

		plan_add(s, SIM_ON_PHONE, phone, "call", s->d->shipped->number, NULL);
		plan_wait(s, i * ABANDONED_NS);
		plan_add(s, SIM_ON_PHONE, phone, "dial", "1", NULL);
		plan_wait(s, ABANDONED_NS / 20);
		if (i)
			break;
		plan_add(s, SIM_ON_PHONE, phone, "hangup", NULL);
		plan_wait(s, 0);
	}
}

/* Its user loses one of its devices for a while. */
void plan_shipped_revoked(struct plan_steps *s)
{
	char device[20];

	snprintf(device, sizeof(device), "%.*s", (int)strcspn(s->d->shipped->devices + 1, "\""),
		 s->d->shipped->devices + 1);
	plan_add(s, SIM_ON_CLUSTER, "", "dissociate", "desk", device, NULL);
	plan_add(s, SIM_ON_CLUSTER, "", "associate", "desk", device, NULL);
	plan_wait(s, PLAN_CHANGE_NS);
}
