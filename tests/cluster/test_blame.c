/* With two faults, an effect is charged to the one that caused it. Each pair runs together and each
 * fault alone: what one fault gains in the joint run, the other must not have lost. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/hash.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/state/effects.h"
#include "sim/state/film.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define N(array)    (sizeof(array) / sizeof((array)[0]))
#define CLAUSES_MAX 16
#define PAIRS	    24 /* REHOME_BLAME_SEEDS=N runs more */
#define MS_NS	    INT64_C(1000000)

static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2', 'ccm3' },"
	" groups = { one = { 'ccm1', 'ccm2' }, two = { 'ccm2', 'ccm1' } },"
	" pools = { hq = 'one', lab = 'two', far = 'two' },"
	" sites = { branch = { pools = { { 'far', srst = true } } } },"
	" gateways = { { 'gw', protocol = 'MGCP', pool = 'far', srst_patterns = { '911' } } },"
	" route_groups = { { 'g', trunks = { 'gw' } } }, route_lists = { { 'l', route_groups = { "
	"'g' }, group = 'two' } },"
	" route_patterns = { { '911', route_list = 'l', urgent = true } },"
	" phones = { { 'SEPA1', count = 6, dn = '1001', pool = 'hq' },"
	"  { 'SEPB1', count = 4, dn = '2001', pool = 'lab' },"
	"  { 'SEPF1', count = 6, dn = '3001', pool = 'far' } },"
	" ports = { { 'PORT', dn = '6001', pool = 'lab' } },"
	" users = { ivr = { application = true, password = 'ivr',"
	"  groups = { 'Standard CTI Enabled' }, devices = { 'PORT', 'SEPA1' } } },"
	" apps = { ivr = { ctimanagers = { 'ccm3', 'ccm1' } } } }";

/* A restart is not among them, because its repair has effects that neither fault has alone. */
static const struct fault {
	const char *command, *a, *b, *option, *value;
} faults[] = {
	{ "fail_wan", .a = "branch" },
	{ "kill", .a = "ccm2:callmanager" },
	{ "kill", .a = "ccm1:callmanager" },
	{ "kill", .a = "ccm3:ctimanager" },
	{ "kill", .a = "app:ivr" },
	{ "term", .a = "ccm2:callmanager" },
	{ "freeze", .a = "ccm2:callmanager" },
	{ "freeze", .a = "ccm3:ctimanager" },
	{ "power_off", .a = "ccm2" },
	{ "power_off", .a = "ccm3" },
	{ "cut", .a = "ccm2", "phones" },
	{ "cut", .a = "ccm1", "ccm2" },
	{ "cut", .a = "ccm2", "ccm3" },
	{ "cut", .a = "ccm3", "app:ivr" },
	{ "cut", .a = "phones", "ccm2", "one-way", "true" },
	{ "cut", .a = "ccm2", "phones", "one-way", "true" },
	{ "drop_link", .a = "ccm2", "phones" },
	{ "unplug", .a = "SEPF1" },
	{ "unplug", .a = "SEPB1" },
	{ "slow", .a = "ccm2", "phones", "delay", "50ms" },
	{ "skew", .a = "ccm2:callmanager", "1%" },
	{ "break_replication", .a = "ccm2" },
};

struct setting {
	int64_t gap_ms; /* between the faults */
	bool ringing;	/* one call rings; otherwise several are answered */
};

/* "5 phones moved to ccm1 in 4 ms" has the count 5, the words "phone moved to ccm1", and a time. */
struct line {
	char text[EFFECT_TEXT_SIZE];
	struct clause {
		unsigned count;
		char words[80];
		double ms; /* 0 = none */
	} clauses[CLAUSES_MAX];
	size_t n;
};

static void parse(struct line *line, const char *text)
{
	char copy[EFFECT_TEXT_SIZE], *rest;

	snprintf(line->text, sizeof(line->text), "%s", text);
	memcpy(copy, line->text, sizeof(copy));
	for (char *part = strtok_r(copy, ";", &rest); part; part = strtok_r(NULL, ";", &rest)) {
		struct clause *c = &line->clauses[line->n++];
		char *words, *time = strstr(part, " in "), *plural, *unit;

		ck_assert_uint_lt(line->n, CLAUSES_MAX);
		c->count = (unsigned)strtoul(part, &words, 10);
		if (time && (c->ms = strtod(time + 4, &unit)) > 0) {
			c->ms *= unit[1] == 's' ? 1000 : 1;
			*time = '\0';
		}
		time = strstr(words, " for ") ? strstr(words, " for ") : strstr(words, " after ");
		if (time)
			*time = '\0';
		plural = c->count > 1 ? strstr(words, "s ") : NULL;
		if (plural)
			memmove(plural, plural + 1, strlen(plural));
		snprintf(c->words, sizeof(c->words), "%s", words);
	}
}

/* The sum of the clauses with those words. */
static struct clause find(const struct line *line, const char *words)
{
	struct clause sum = { 0 };

	for (const struct clause *c = line->clauses; c < line->clauses + line->n; c++)
		if (!strcmp(c->words, words)) {
			sum.count += c->count;
			sum.ms = c->ms > sum.ms ? c->ms : sum.ms;
		}
	return sum;
}

static void advance_ms(int64_t ms)
{
	sim_host_until(verbs.host, NULL, NULL, sim_host_now(verbs.host) + ms * MS_NS);
}

static void press(const char *phone, const char *key, const char *number)
{
	ck_assert_msg(verb_do(SIM_ON_PHONE, key, phone, number, NULL) == 0, "%s", verbs.err.text);
	advance_ms(500);
}

/* Returns false if the cluster refuses it, as it does a freeze of a program that is down. */
static bool inject(const struct fault *f)
{
	const struct sim_arg *args = sim_verb(SIM_ON_CLUSTER, f->command)->args;

	return verb_typed(SIM_ON_CLUSTER, f->command, "", args[0].name, f->a,
			  f->b ? args[1].name : NULL, f->b, f->option, f->value, NULL) == 0;
}

static void start(const struct setting *s)
{
	static const char *const calls[][3] = {
		{ "SEPA1", "3001", "SEPF1" }, /* across the WAN */
		{ "SEPF2", "3003", "SEPF3" }, /* within the branch */
		{ "SEPA2", "2001", "SEPB1" }, /* between the nodes */
		{ "SEPF4", "911", NULL },
	};

	verbs_up_as(topology);
	verbs_advance(5);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "open", "ivr", "PORT", NULL), 0);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "open", "ivr", "SEPA1", NULL), 0);
	verbs_advance(25);
	if (s->ringing)
		press("SEPA3", "call", "2002");
	for (size_t i = 0; i < N(calls) && !s->ringing; i++) {
		press(calls[i][0], "call", calls[i][1]);
		press(calls[i][2] ? calls[i][2] : "gw", "answer", NULL);
	}
}

/* Calls that meet the faults. */
static void call_again(void)
{
	static const char *const calls[][2] = {
		{ "SEPA4", "3005" },
		{ "SEPF6", "1005" },
		{ "SEPA6", "2003" },
		{ "SEPB4", "6001" },
	};

	for (size_t i = 0; i < N(calls); i++)
		press(calls[i][0], "call", calls[i][1]);
	verbs_advance(10);
}

/* Either fault may be NULL. Returns false if one is refused. */
static bool run(const struct fault *const pair[2], const struct setting *s, struct line lines[2])
{
	size_t index[2] = { SIZE_MAX, SIZE_MAX }, i;
	json_t *effects, *effect;
	bool done = true;

	start(s);
	for (i = 0; i < 2; i++) {
		if (pair[i]) {
			index[i] = effects_count(effects_of(verbs.host, true));
			done = inject(pair[i]) && done;
		}
		if (i || s->gap_ms)
			advance_ms(i ? 240000 : s->gap_ms);
	}
	call_again();
	effects = effects_json(effects_of(verbs.host, true), 0);
	json_array_foreach(
		effects, i,
		effect) for (size_t k = 0; k < 2;
			     k++) if ((size_t)json_integer_value(json_object_get(effect,
										 "index")) ==
				      index[k]) parse(&lines[k], sim_json_string(effect, "effect"));
	json_decref(effects);
	verbs_down();
	return done;
}

/* The words of a clause that belongs to the other fault, or NULL. A call can outlast both. */
static const char *misplaced(const struct line both[2], const struct line alone[2], size_t own)
{
	for (const struct clause *c = both[own].clauses; c < both[own].clauses + both[own].n; c++) {
		const struct clause joint = find(&both[own], c->words),
				    mine = find(&alone[own], c->words);

		if (strstr(c->words, "preserved") ||
		    find(&alone[!own], c->words).count <= find(&both[!own], c->words).count)
			continue;
		/* Both would explain it, but this fault alone is noticed at once. */
		if (joint.count > mine.count || (mine.ms > 0 && joint.ms > 3 * mine.ms + 300))
			return c->words;
	}
	return NULL;
}

static void compare(const struct fault *a, const struct fault *b, const struct setting *s)
{
	struct line both[2] = { 0 }, alone[2] = { 0 };

	if (a == b || !run((const struct fault *[]){ a, b }, s, both))
		return;
	ck_assert(run((const struct fault *[]){ a, NULL }, s, alone));
	ck_assert(run((const struct fault *[]){ NULL, b }, s, alone));
	for (size_t own = 0; own < 2; own++)
		ck_assert_msg(!misplaced(both, alone, own),
			      "faults[%td], faults[%td] after %d ms: '%s' is misplaced\n"
			      "%s: %.300s\n  alone: %.300s\n%s: %.300s\n  alone: %.300s",
			      a - faults, b - faults, (int)s->gap_ms,
			      misplaced(both, alone, own) + 1, a->command, both[0].text,
			      alone[0].text, b->command, both[1].text, alone[1].text);
}

START_TEST(an_effect_does_not_occur_without_the_fault_that_it_is_charged_to)
{
	static const int64_t gaps_ms[] = { 0, 1000, 4000 };
	const uint64_t random = hash64_text((uint64_t)_i, "two faults");
	const struct fault *a = &faults[(size_t)_i % N(faults)],
			   *b = &faults[(random >> 8) % N(faults)];
	const struct setting s = { gaps_ms[(random >> 24) % N(gaps_ms)], random >> 50 & 1 };

	compare(a, b, &s);
	compare(b, a, &s);
}
END_TEST

static const struct fault restart = { "restart", .a = "ccm2:callmanager" };
static const struct fault wan = { "fail_wan", .a = "branch" },
			  kill_node = { "kill", .a = "ccm2:callmanager" },
			  freeze = { "freeze", .a = "ccm2:callmanager" },
			  cut = { "cut", .a = "ccm2", "phones" },
			  slow = { "slow", .a = "ccm1", "ccm2", "delay", "50ms" },
			  cut_app = { "cut", .a = "ccm3", "app:ivr" };

START_TEST(known_overlaps_have_these_effects)
{
	static const struct {
		const struct fault *pair[2];
		size_t cause;
		const char *effect;
	} overlaps[] = {
		{ { &wan, &kill_node }, 0, "phones moved to branch:srst" },
		{ { &wan, &kill_node }, 0, "dropped" },
		{ { &wan, &kill_node }, 1, "moved to ccm1" },
		{ { &freeze, &wan }, 1, "phones moved to branch:srst" },
		{ { &freeze, &wan }, 1, "dropped" },
		{ { &freeze, &kill_node }, 1, "phones moved to ccm1" },
		{ { &freeze, &cut }, 0, "phones moved to ccm1" },
		{ { &cut, &kill_node }, 0, "phones moved to ccm1" },
		{ { &cut, &restart }, 0, "phones moved to ccm1" },
		{ { &cut_app, &kill_node }, 0, "1 port lost service" },
		{ { &cut_app, &kill_node }, 1, "1 port moved" },
		{ { &slow, &kill_node }, 1, "preserved" },
		{ { &kill_node, &slow }, 0, "preserved" },
	};

	for (size_t i = 0; i < N(overlaps); i++) {
		struct line lines[2] = { 0 };

		ck_assert(run(overlaps[i].pair, &(struct setting){ .gap_ms = 1000 }, lines));
		for (size_t k = 0; k < 2; k++)
			ck_assert_msg(!strstr(lines[k].text, overlaps[i].effect) ==
					      (k != overlaps[i].cause),
				      "overlap %zu, fault %zu: %s", i, k, lines[k].text);
	}
}
END_TEST

/* In SRST, a phone lacks the other sites because of the WAN, whatever has become of their nodes. */
START_TEST(a_story_names_the_fault_that_the_call_has_met)
{
	start(&(struct setting){ .ringing = true });
	ck_assert(inject(_i ? &kill_node : &wan));
	verbs_advance(1);
	ck_assert(inject(_i ? &wan : &kill_node));
	verbs_advance(240);
	call_again();
	for (int caller = 0; caller < 2; caller++) {
		ck_assert_int_eq(
			verb_do(SIM_ON_CLUSTER, "why", "", caller ? "SEPF6" : "SEPA4", NULL), 0);
		verb_explains("due to 'fail_wan branch'");
		verb_says_not("'kill ccm2");
	}
	verbs_down();
}
END_TEST

/* The name of the fault whose marks have the cause of the phone's last change of node. */
static const char *cause_in(const json_t *film, const char *phone)
{
	const json_t *changes = json_object_get(film, "changes"),
		     *causes = json_object_get(film, "causes");
	const json_t *values = json_object_get(film, "values"), *value;
	json_int_t thing = 0, at = 0, cause = 0;
	size_t run = 0, i;

	for (i = 0; i < json_array_size(changes); i += 3) {
		const json_t *is;

		thing += json_integer_value(json_array_get(changes, i + 1));
		is = json_array_get(json_object_get(film, "things"), (size_t)thing);
		value = json_array_get(values,
				       (size_t)json_integer_value(json_array_get(changes, i + 2)));
		if (i && (size_t)json_integer_value(json_array_get(causes, run + 2)) == i / 3)
			run += 2;
		if (strcmp(json_string_value(json_array_get(is, 0)), "phone") != 0 ||
		    strcmp(json_string_value(json_array_get(is, 1)), phone) != 0 ||
		    json_integer_value(json_object_get(value, "at")) == at)
			continue;
		at = json_integer_value(json_object_get(value, "at"));
		cause = json_integer_value(json_array_get(causes, run + 1));
	}
	json_array_foreach(values, i,
			   value) if (cause &&
				      json_integer_value(json_object_get(value, "effect")) ==
					      cause) return sim_json_string(value, "fault");
	return "";
}

START_TEST(a_film_has_the_cause_of_each_move)
{
	json_t *film;
	char *text;

	start(&(struct setting){ .ringing = true });
	ck_assert(inject(&wan));
	verbs_advance(1);
	ck_assert(inject(&kill_node));
	verbs_advance(240);
	text = sim_film_json(sim_film(verbs.host, false), 0);
	film = json_loads(text, 0, NULL);
	ck_assert_str_eq(cause_in(film, "SEPF5"), "fail_wan");
	ck_assert_str_eq(cause_in(film, "SEPB3"), "kill");
	ck_assert_str_eq(cause_in(film, "SEPA5"), "");
	json_decref(film);
	free(text);
	verbs_down();
}
END_TEST

static const char sites[] = "return { nodes = { 'ccm1', 'ccm2' },"
			    " groups = { one = { 'ccm1', 'ccm2' }, two = { 'ccm2', 'ccm1' } },"
			    " pools = { hq = 'one', lab = 'two' },"
			    " sites = { east = { nodes = { 'ccm2' }, pools = { 'lab' } } },"
			    " gateways = { { 'gw', protocol = 'MGCP', pool = 'lab' },"
			    "  { 'h323', protocol = 'H.323', pool = 'lab' } },"
			    " route_patterns = { { '911', gateway = 'gw', urgent = true } },"
			    " phones = { { 'SEPA1', dn = '1001', pool = 'hq' }, { 'SEPB1', dn = "
			    "'2001', pool = 'lab' } } }";

static const struct fault east = { "fail_wan", .a = "east" };

static void talk_between_sites(bool to_gateway)
{
	verbs_up_as(sites);
	verbs_advance(5);
	press("SEPA1", "call", to_gateway ? "911" : "2001");
	press(to_gateway ? "gw" : "SEPB1", "answer", NULL);
}

/* The effect of the fault with that index, or "". */
static const char *effect_at(size_t index)
{
	static char text[EFFECT_TEXT_SIZE];
	json_t *effects = effects_json(effects_of(verbs.host, true), index);

	snprintf(text, sizeof(text), "%s", sim_json_string(json_array_get(effects, 0), "effect"));
	json_decref(effects);
	return text;
}

static void expect_call_effect(size_t index, const char *words)
{
	const char *text = effect_at(index), *calls = strstr(text, "1 call");

	ck_assert_msg(calls && !strcmp(calls, words), "%s", text);
}

static void ask_why(const char *name)
{
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "why", "", name, NULL), 0);
}

/* Bit 0: to a gateway. Bit 1: the call has already outlasted a cut between the nodes. */
START_TEST(a_call_across_a_failed_wan_is_silenced_and_then_dropped)
{
	size_t index;

	talk_between_sites(_i & 1);
	if (_i & 2) {
		ck_assert(inject(&(struct fault){ "cut", .a = "ccm1", "ccm2" }));
		verbs_advance(5);
	}
	index = effects_count(effects_of(verbs.host, true));
	ck_assert(inject(&east));
	advance_ms(200);
	ask_why("1|1");
	verb_explains("No audio flows.");
	expect_call_effect(index, "1 call silenced");
	verbs_advance(60);
	ask_why("1|1");
	verb_explains("was dropped at");
	verb_explains("due to 'fail_wan east'");
	if (!(_i & 2))
		verb_says_not("the audio went on");
	expect_call_effect(index, "1 call dropped");
	verbs_down();
}
END_TEST

START_TEST(a_call_outlasts_a_short_wan_failure)
{
	talk_between_sites(false);
	ck_assert(inject(&east));
	verbs_advance(1);
	ck_assert(inject(&(struct fault){ "restore_wan", .a = "east" }));
	verbs_advance(20);
	ask_why("1|1");
	verb_explains("Audio flows in both directions.");
	expect_call_effect(0, "1 call preserved");
	verbs_down();
}
END_TEST

START_TEST(an_unplugged_h323_gateway_is_an_effect)
{
	verbs_up_as(sites);
	ck_assert(inject(&(struct fault){ "unplug", .a = "h323" }));
	verbs_advance(1);
	ck_assert_str_eq(effect_at(0), "1 gateway became unreachable");
	verbs_down();
}
END_TEST

START_TEST(a_death_without_a_fault_is_not_charged_to_an_earlier_one)
{
	struct sim_program *victim;

	talk_between_sites(false);
	ck_assert(inject(&(struct fault){ "freeze", .a = "phones" }));
	advance_ms(100);
	ck_assert(inject(&(struct fault){ "thaw", .a = "phones" }));
	verbs_advance(1);
	victim = _i ? sim_host_program_at(verbs.host, SIM_NODE_PHONES, SDL_APP_PHONES)
		    : sim_host_program_at(verbs.host, 1, SDL_APP_CALLMANAGER);
	ck_assert_int_eq(verbs.host->ops->kill(verbs.host, victim, &verbs.err), 0);
	ck_assert_ptr_eq(sim_host_broken(verbs.host), victim);
	verbs_advance(10);
	ck_assert_msg(!strstr(effect_at(0), "phone"), "%s", effect_at(0));
	ck_assert_str_eq(effect_at(1), "");
	ask_why("1|1");
	verb_says_not("freeze");
	verbs_down();
}
END_TEST

START_TEST(a_wan_failure_is_not_the_cause_of_an_unassigned_number)
{
	start(&(struct setting){ .ringing = true });
	ck_assert(inject(&wan));
	verbs_advance(240);
	press("SEPF6", "call", "4444");
	verbs_advance(20);
	ask_why("SEPF6");
	verb_explains("4444");
	verb_says_not("due to");
	ck_assert_msg(!strstr(effect_at(0), "new call"), "%s", effect_at(0));
	verbs_down();
}
END_TEST

int main(int argc, char **argv)
{
	const char *more = getenv("REHOME_BLAME_SEEDS");
	const struct suite_case cases[] = {
		{ "an_effect_does_not_occur_without_the_fault_that_it_is_charged_to",
		  an_effect_does_not_occur_without_the_fault_that_it_is_charged_to,
		  .loop_to = more ? (int)strtol(more, NULL, 10) : PAIRS },
		SUITE_CASE(known_overlaps_have_these_effects),
		{ "a_story_names_the_fault_that_the_call_has_met",
		  a_story_names_the_fault_that_the_call_has_met, .loop_to = 2 },
		SUITE_CASE(a_film_has_the_cause_of_each_move),
		{ "a_call_across_a_failed_wan_is_silenced_and_then_dropped",
		  a_call_across_a_failed_wan_is_silenced_and_then_dropped, .loop_to = 4 },
		SUITE_CASE(a_call_outlasts_a_short_wan_failure),
		SUITE_CASE(an_unplugged_h323_gateway_is_an_effect),
		{ "a_death_without_a_fault_is_not_charged_to_an_earlier_one",
		  a_death_without_a_fault_is_not_charged_to_an_earlier_one, .loop_to = 2 },
		SUITE_CASE(a_wan_failure_is_not_the_cause_of_an_unassigned_number),
	};

	return suite_main(argc, argv, "cluster/test_blame", cases, N(cases));
}
