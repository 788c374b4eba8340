#include "sdl/view/digit_analysis.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/roster.h"
#include "common/log/pattern_note.h"
#include "common/msg/messages.h"
#include "sdl/view/text.h"

/* Each request is answered within a turn, so only a damaged log has more than these. */
enum { PENDING_MAX = 4096, STEPS_MAX = 16 };

enum { NUMBER_SIZE = 64, NAME_SIZE = 128, PSS_SIZE = 1200, TEXT_SIZE = 3072 };

/* A calling search space, as one node knows it. */
struct space {
	char *key; /* "node:name" */
	char *partitions;
};

/* A DaReq that has not been answered yet. */
struct request {
	struct sdl_pid leg;
	char digits[NUMBER_SIZE], calling[NUMBER_SIZE];
	char pss[PSS_SIZE];
	struct pattern_note *steps[STEPS_MAX];
	size_t steps_n;
	struct request *prev, *next;
};

struct sdl_analysis {
	struct roster spaces;
	struct request *pending; /* oldest first */
	size_t pending_n;
};

/* One search for a number or pattern. */
struct match {
	const char *digits, *calling, *pss;
	const char *pattern; /* NULL: nothing matched, or not yet */
	const char *partition;
	const char *called, *presented; /* after the pattern's transformations */
	bool more, translation, blocked;
};

struct output {
	void (*put)(void *arg, const char *text);
	void *arg;
};

static struct roster_key key_of(const void *row)
{
	const struct space *space = row;

	return (struct roster_key){ space->key, strlen(space->key) };
}

static const struct roster_kind by_key = { sizeof(struct space), key_of };

static void *checked(void *memory)
{
	if (!memory)
		abort();
	return memory;
}

static const char *or_else(const char *text, const char *other)
{
	return text ? text : other;
}

struct sdl_analysis *sdl_analysis_new(void)
{
	return checked(calloc(1, sizeof(struct sdl_analysis)));
}

static void forget(struct sdl_analysis *a, struct request *r)
{
	DL_DELETE(a->pending, r);
	a->pending_n--;
	for (size_t i = 0; i < r->steps_n; i++)
		free(r->steps[i]);
	free(r);
}

void sdl_analysis_destroy(struct sdl_analysis **analysis)
{
	struct sdl_analysis *a = *analysis;
	struct space *space;

	while (a->pending)
		forget(a, a->pending);
	for (uint32_t at = 0; (space = roster_next(&by_key, &a->spaces, &at));) {
		free(space->key);
		free(space->partitions);
	}
	roster_free(&a->spaces);
	free(a);
	*analysis = NULL;
}

/* ---- search spaces -------------------------------------------------------------------------- */

static void put_name(struct sdl_text *list, const char *name)
{
	if (*name)
		sdl_text_put(list, "%s%s", list->wanted ? ":" : "", name);
}

static struct space *find_space(const struct sdl_analysis *a, uint8_t node, const char *name,
				char key[NAME_SIZE])
{
	snprintf(key, NAME_SIZE, "%u:%s", node, name);
	return roster_find(&by_key, &a->spaces, key, strlen(key));
}

static void load_space(struct sdl_analysis *a, uint8_t node, const SearchSpaceConfig *config)
{
	char key[NAME_SIZE], partitions[PSS_SIZE];
	struct sdl_text list = sdl_text_in(partitions, sizeof(partitions));
	struct space *space = find_space(a, node, config->name, key);

	for (size_t i = 0; i < config->n_partition; i++)
		put_name(&list, config->partition[i]);
	if (space) {
		free(space->partitions);
		space->partitions = checked(strdup(partitions));
		return;
	}
	roster_add(&by_key, &a->spaces,
		   &(struct space){ checked(strdup(key)), checked(strdup(partitions)) });
}

/* The name stands for the partitions if the log has lost the entry that lists them. */
static void put_space(const struct sdl_analysis *a, uint8_t node, const char *name,
		      struct sdl_text *pss)
{
	char key[NAME_SIZE];
	const struct space *space = find_space(a, node, name, key);

	put_name(pss, space ? space->partitions : name);
}

/* ---- the lines ------------------------------------------------------------------------------ */

static void put_value(struct sdl_text *t, const char *before, const char *value)
{
	sdl_text_put(t, "%s", before);
	sdl_text_put_clean(t, value, strlen(value));
}

static void put_results(const struct output *out, const struct match *m)
{
	const char *const results[][2] = {
		{ "|PretransformCallingPartyNumber=", m->calling },
		{ "\n|CallingPartyNumber=", m->presented },
		{ "\n|DialingPartition=", m->partition },
		{ "\n|DialingPattern=", m->pattern },
		{ "\n|FullyQualifiedCalledPartyNumber=", m->digits },
		{ "\n|PatternType=", m->translation ? "Translation" : "Enterprise" },
		{ "\n|PotentialMatches=", "NoPotentialMatchesExist" },
		{ "\n|PretransformDigitString=", m->digits },
		{ "\n|CollectedDigits=", m->called },
		{ "\n|RouteBlockFlag=", m->blocked ? "BlockThisPattern" : "RouteThisPattern" },
	};
	char text[TEXT_SIZE];
	struct sdl_text t = sdl_text_in(text, sizeof(text));

	for (size_t i = 0; i < sizeof(results) / sizeof(results[0]); i++)
		put_value(&t, results[i][0], results[i][1]);
	out->put(out->arg, "Digit analysis: analysis results");
	out->put(out->arg, text);
}

static void put_match(const struct output *out, const struct match *m)
{
	char text[TEXT_SIZE];
	struct sdl_text t = sdl_text_in(text, sizeof(text));

	put_value(&t, "Digit analysis: match(pi=\"2\", fqcn=\"", m->calling);
	put_value(&t, "\", cn=\"", m->calling);
	put_value(&t, "\",plv=\"5\", pss=\"", m->pss);
	put_value(&t, "\", TodFilteredPss=\"", m->pss);
	put_value(&t, "\", dd=\"", m->digits);
	sdl_text_put(&t, "\",dac=\"0\")");
	out->put(out->arg, text);
	if (m->pattern)
		put_results(out, m);
	else if (m->more)
		out->put(out->arg, "Digit analysis: potentialMatches=PotentialMatchesExist");
	else
		out->put(out->arg, "Digit analysis: potentialMatches=NoPotentialMatchesExist");
}

/* Prints the match of a pattern and makes m the search that follows, unless the call is blocked. */
static void put_step(const struct sdl_analysis *a, struct request *r, const CallNote *step,
		     struct match *m, const struct output *out)
{
	if (step->kind != NOTED(TRANSLATED) && step->kind != NOTED(ROUTE_PATTERN) &&
	    step->kind != NOTED(BLOCKED))
		return;
	m->digits = or_else(step->number, "");
	m->pattern = or_else(step->pattern, "");
	m->partition = or_else(step->partition, "");
	m->called = or_else(step->to, "");
	m->presented = or_else(step->calling, "");
	m->translation = step->kind == NOTED(TRANSLATED);
	m->blocked = step->kind == NOTED(BLOCKED);
	put_match(out, m);
	if (step->own_css) {
		struct sdl_text pss = sdl_text_in(r->pss, sizeof(r->pss));

		put_space(a, r->leg.node, step->n_css ? step->css[0] : "", &pss);
	}
	if (!m->blocked)
		*m = (struct match){ .digits = m->called, .calling = m->presented, .pss = r->pss };
}

static void put_analysis(const struct sdl_analysis *a, struct request *r, const DaRes *res,
			 const struct output *out)
{
	struct match m = { .digits = res->digits, .calling = r->calling, .pss = r->pss };

	for (size_t i = 0; i < r->steps_n; i++)
		put_step(a, r, &r->steps[i]->note, &m, out);
	for (size_t i = 0; i < res->n_note; i++)
		put_step(a, r, res->note[i], &m, out);
	if (m.blocked || res->result == DA_RESULT__DA_TRUNK) /* the last step is the result */
		return;
	m.more = res->result == DA_RESULT__DA_MORE;
	m.pattern = res->dn;
	m.partition = or_else(res->partition, "");
	/* These differ only in a log of the first release, which has no notes. */
	m.called = or_else(res->called, m.digits);
	m.presented = or_else(res->calling, m.calling);
	put_match(out, &m);
}

/* ---- entries -------------------------------------------------------------------------------- */

static void on_request(struct sdl_analysis *a, const struct sdl_record_entry *e, const DaReq *req)
{
	struct request *r = checked(calloc(1, sizeof(*r)));
	struct sdl_text pss = sdl_text_in(r->pss, sizeof(r->pss));

	r->leg = e->from;
	snprintf(r->digits, sizeof(r->digits), "%s", req->digits);
	snprintf(r->calling, sizeof(r->calling), "%s", or_else(req->calling, ""));
	if (req->scope)
		put_name(&pss, or_else(req->scope->partition, ""));
	for (size_t i = 0; req->scope && i < req->scope->n_css; i++)
		put_space(a, e->node, req->scope->css[i], &pss);
	DL_APPEND(a->pending, r);
	if (++a->pending_n > PENDING_MAX)
		forget(a, a->pending);
}

/* A note directly follows its request. */
static void on_note(struct sdl_analysis *a, const struct sdl_record_entry *e)
{
	struct request *r = a->pending ? a->pending->prev : NULL;

	if (r && r->leg.node == e->node && r->steps_n < STEPS_MAX)
		pattern_note_read(r->steps[r->steps_n++] = checked(malloc(sizeof(**r->steps))),
				  e->payload, e->payload_len);
}

static void on_response(struct sdl_analysis *a, const struct sdl_record_entry *e, const DaRes *res,
			const struct output *out)
{
	for (struct request *r = a->pending; r; r = r->next)
		if (sdl_pid_pack(r->leg) == sdl_pid_pack(e->to) &&
		    !strcmp(r->digits, res->digits)) {
			put_analysis(a, r, res, out);
			forget(a, r);
			return;
		}
}

void sdl_analysis_next(struct sdl_analysis *analysis, const struct sdl_record_entry *e,
		       const ProtobufCMessage *message, void (*put)(void *arg, const char *text),
		       void *arg)
{
	if (e->kind == SDL_REC_INFO && pattern_note_is(e->payload, e->payload_len))
		on_note(analysis, e);
	if (!message || e->kind == SDL_REC_SAVED)
		return;
	if (e->number == SIG_DaReq)
		on_request(analysis, e, (const DaReq *)message);
	if (e->number == SIG_DaRes)
		on_response(analysis, e, (const DaRes *)message, &(struct output){ put, arg });
	if (e->number == SIG_DbNumbersRes) {
		const DbNumbersRes *res = (const DbNumbersRes *)message;

		for (size_t i = 0; i < res->n_search_space; i++)
			load_space(analysis, e->node, res->search_space[i]);
	}
}
