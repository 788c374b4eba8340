/* A cluster in this process, in virtual time: it can be paused, goes on turn by turn, and back.
 *
 * Going back is living through it again, from the beginning up to there: what was done is kept with the place
 * where it was done, and the same seed gives the same run. */
#include "sim/tools/console/stage.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "sim/state/film.h"
#include "sim/state/mesh.h"
#include "sim/verb/control.h"
#include "sim/verb/scoreboard.h"
#include "sim/topology/topology.h"

#define READY_NS       30000000000LL
#define BUDGET_NS      25000000LL    /* of the machine's time, between two looks at the page */
#define QUIET_NS       60000000000LL /* a step goes no further than this when nothing happens */
#define QUIET_STORY_NS 500000000LL
#define SKIP_NS	       900000000000LL /* the longest skip to the next change */
#define BURST_NS       100000000LL    /* changes that belong to it */
#define HURRY_NS       500000000LL    /* of the machine's time, for one request to hurry */
#define SETTLED_NS     100000000000LL /* without a change; longer than three missed keepalives */
#define SETTLE_NS      300000000000LL /* the longest wait for that */
#define SEED	       1
#define READ_ONLY      "the cluster is read-only until the scenario finishes"

static constexpr int64_t SECOND_NS = 1'000'000'000;
static constexpr int64_t ADVANCE_NS = 5 * SECOND_NS; /* of the machine's time, for one advance */

/* The turns of programs that were had before; from when all was ready. */
struct deed {
	uint64_t turns;
	int64_t at_ns;
	char *request;
};

struct virtual
{
	struct stage stage;
	struct sim_topology *topology;
	struct db *db;
	struct sim_host *host;
	struct sim_reader *reader;
	struct news *news; /* of the page; NULL while nobody looks */
	uint64_t turns;
	uint64_t *stops; /* turns in which there was something to see */
	size_t stops_n, stops_size;
	bool seen;
	struct deed *deeds;
	size_t deeds_n;
	int64_t wall_ns; /* when time was last let pass */
	/* A story goes from signal to signal, and so may be ahead of the time that it is. What it did is read
	 * when that has come. */
	int64_t ahead_ns;
	bool unread;
	bool unscored; /* it has no scoreboard */
};

static struct virtual *virtual_of(const struct stage *stage)
{
	return (struct virtual *)(uintptr_t)stage;
}

static int64_t wall_ns(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

/* ---- turns -------------------------------------------------------------------------------- */

static void visit(void *arg, const struct sdl_record_entry *e)
{
	struct virtual *v = arg;

	v->seen = v->seen || news_shows(e);
	news_take(v->news, e);
}

static bool acts(const struct virtual *v)
{
	return v->stage.story && !story_over(v->stage.story);
}

static void rerun(struct virtual *v);

static bool move(struct virtual *v, int64_t deadline_ns)
{
	if (acts(v) && story_must_begin_again(v->stage.story)) {
		rerun(v);
		return false;
	}
	if (acts(v)) {
		if (sim_host_now(v->host) >= deadline_ns)
			return false;
		if (story_turn(v->stage.story))
			return true;
		if (acts(v))
			return false; /* something is asked */
	}
	if (sim_host_turn(v->host, deadline_ns) != SIM_DONE)
		return false;
	while (sim_host_broken(v->host))
		;
	return true;
}

/* True: a program had its turn. */
static bool turn(struct virtual *v, int64_t deadline_ns)
{
	if (!v->unread && !move(v, deadline_ns))
		return false;
	v->unread = sim_host_now(v->host) > deadline_ns;
	if (v->unread)
		return false;
	v->turns++;
	v->seen = false;
	sim_reader_read(v->reader, visit, v);
	if (!v->seen)
		return true;
	if (v->stops_n == v->stops_size) {
		v->stops_size = v->stops_size * 2 + 1024;
		v->stops = checked_realloc(v->stops, v->stops_size * sizeof(*v->stops));
	}
	v->stops[v->stops_n++] = v->turns;
	return true;
}

static void catch_up(struct virtual *v)
{
	if (v->unread)
		turn(v, INT64_MAX);
	v->ahead_ns = 0;
}

/* ---- life --------------------------------------------------------------------------------- */

static void end_run(struct virtual *v)
{
	if (v->reader)
		sim_reader_destroy(&v->reader);
	if (v->host && !v->stage.story)
		sim_host_destroy(&v->host);
	if (v->db)
		db_close(&v->db);
}

static int make_cluster(struct virtual *v, struct sim_error *err)
{
	struct sim_host_options o = { .topology = v->topology, .seed = SEED, .speed = 1 };

	if (sim_topology_scratch(v->topology, SEED, &v->db, err) < 0)
		return -1;
	o.db = v->db;
	if (sim_host_virtual(&v->host, &o, err) < 0)
		return -1;
	sim_film(v->host, true);
	if (sim_host_up(v->host, sim_host_now(v->host) + READY_NS, err) < 0)
		return -1;
	if (!v->unscored)
		sim_scoreboard_keep(v->host, SIM_SCORE_LIVE);
	return 0;
}

static int begin_run(struct virtual *v, struct sim_error *err)
{
	if ((v->stage.story ? story_begin(v->stage.story, err) : make_cluster(v, err)) < 0)
		return -1;
	if (v->stage.story)
		v->host = story_host(v->stage.story);
	news_reset(v->news);
	v->reader = sim_reader_new(v->host);
	v->turns = v->stops_n = 0;
	v->unread = false;
	sim_reader_read(v->reader, visit, v);
	if (v->stage.story && (!acts(v) || *story_waits(v->stage.story)))
		v->stage.paused = true; /* as after "ahead" */
	return 0;
}

static void rerun(struct virtual *v)
{
	struct sim_error err;

	end_run(v);
	if (begin_run(v, &err) < 0)
		abort(); /* it has begun before, and it is deterministic */
	v->stage.rerun = true;
}

/* ---- requests ----------------------------------------------------------------------------- */

static char *obey(struct virtual *v, const char *request)
{
	bool down = false;
	char *answer = sim_control_answer(request, strlen(request), v->host, &down);

	while (sim_host_broken(v->host))
		;
	sim_reader_read(v->reader, visit, v);
	return answer;
}

static void keep(struct virtual *v, const char *request)
{
	v->deeds = checked_realloc(v->deeds, (v->deeds_n + 1) * sizeof(*v->deeds));
	v->deeds[v->deeds_n++] = (struct deed){ .turns = v->turns,
						.at_ns = sim_host_now(v->host),
						.request = checked_strdup(request) };
	v->stage.deeds = v->deeds_n;
}

static void virtual_ask(struct stage *stage, const json_t *request, stage_answer *done, void *arg)
{
	struct virtual *v = virtual_of(stage);
	const char *verb = json_string_value(json_object_get(request, "verb"));
	json_t *args = json_object_get(request, "args");
	const json_t *flag = json_object_iter_value(json_object_iter(args));
	/* Only status with --json or --programs takes no time. Plain status queries the programs. */
	bool read_only = verb && !strcmp(verb, "status") && json_object_size(args) == 1 &&
			 (json_is_true(flag) || json_is_string(flag));
	char *line, *answer;

	if (acts(v) && !read_only) {
		stage_refuse(done, arg, SIM_USAGE, READ_ONLY);
		return;
	}
	line = checked_pointer(json_dumps(request, JSON_COMPACT));
	if (!read_only) {
		catch_up(v);
		keep(v, line);
	}
	answer = obey(v, line);
	stage->now_ns = sim_host_now(v->host) - v->ahead_ns;
	stage_reply(done, arg, answer);
	free(line);
	free(answer);
}

/* ---- time --------------------------------------------------------------------------------- */

static void step(struct virtual *v)
{
	int64_t end = sim_host_now(v->host) + QUIET_NS;
	size_t stops = v->stops_n;

	while (v->stops_n == stops && turn(v, end))
		;
}

/* To the next change on the map, but for no longer than most_ns. Returns whether there was one. */
static bool skip(struct virtual *v, int64_t most_ns)
{
	struct sim_film *film = sim_film(v->host, true);
	const uint64_t events = sim_film_events(film);
	const int64_t end_ns = sim_host_now(v->host) + most_ns;

	while (sim_film_events(film) == events && wall_ns() - v->wall_ns < 4 * HURRY_NS &&
	       turn(v, end_ns))
		;
	for (const int64_t until_ns = sim_host_now(v->host) + BURST_NS; turn(v, until_ns);)
		;
	return sim_film_events(film) != events;
}

static void skip_once(struct virtual *v)
{
	skip(v, SKIP_NS);
}

static void settle(struct virtual *v)
{
	const int64_t end_ns = sim_host_now(v->host) + SETTLE_NS;

	while (skip(v, SETTLED_NS) && sim_host_now(v->host) < end_ns)
		;
}

/* A page plays a story from the film, so the simulation only has to be ahead of it. */
static void run_ahead(struct virtual *v)
{
	while (acts(v) && wall_ns() - v->wall_ns < HURRY_NS / 4 && turn(v, INT64_MAX))
		;
}

/* On to where it was after so many turns; at_ns: where something was done, for which a story has to be over. */
static void reach(struct virtual *v, uint64_t turns, int64_t at_ns)
{
	while (v->turns < turns && turn(v, INT64_MAX))
		;
	if (at_ns && acts(v))
		story_turn(v->stage.story);
	if (sim_host_now(v->host) < at_ns)
		sim_host_turn(v->host, at_ns); /* nothing is due: only time passes */
}

/* As it was after so many turns, with the first deeds only, and then at that time. */
static int again(struct virtual *v, uint64_t turns, size_t deeds, int64_t at_ns,
		 struct sim_error *err)
{
	end_run(v);
	if (begin_run(v, err) < 0)
		return -1;
	for (size_t i = 0; i < deeds; i++) {
		reach(v, v->deeds[i].turns, v->deeds[i].at_ns);
		free(obey(v, v->deeds[i].request));
	}
	reach(v, turns, at_ns);
	while (v->deeds_n > deeds)
		free(v->deeds[--v->deeds_n].request);
	v->stage.deeds = deeds;
	v->stage.anew = true;
	return 0;
}

/* Before the last thing that was done, or that there was to see. */
static int back(struct virtual *v, struct sim_error *err)
{
	const struct deed *last = v->deeds_n ? &v->deeds[v->deeds_n - 1] : NULL;
	uint64_t stop = v->stops_n ? v->stops[v->stops_n - 1] : 0;

	if (last && last->turns >= stop)
		return again(v, last->turns, v->deeds_n - 1, last->at_ns, err);
	if (!stop)
		return sim_fail(err, SIM_USAGE, "already at the start of the run");
	return again(v, stop - 1, v->deeds_n, 0, err);
}

static int virtual_move(struct stage *stage, const char *how, struct sim_error *err)
{
	static const struct {
		const char *name;
		void (*run)(struct virtual *v);
		bool pauses;
	} leaps[] = { { "skip", skip_once, false },
		      { "ahead", run_ahead, true },
		      { "settle", settle, true } };
	struct virtual *v = virtual_of(stage);
	double speed;

	v->wall_ns = wall_ns();
	catch_up(v);
	if (!strcmp(how, "pause") || !strcmp(how, "go")) {
		stage->paused = !strcmp(how, "pause");
		return 0;
	}
	for (size_t i = 0; i < sizeof(leaps) / sizeof(leaps[0]); i++)
		if (!strcmp(how, leaps[i].name)) {
			stage->paused |= leaps[i].pauses;
			leaps[i].run(v);
			v->wall_ns = wall_ns();
			return 0;
		}
	if (!strcmp(how, "step") || !strcmp(how, "back")) {
		stage->paused = true;
		if (!strcmp(how, "back"))
			return back(v, err);
		if (stage->story && *story_waits(stage->story))
			return sim_fail(err, SIM_USAGE, "%s", story_waits(stage->story));
		step(v);
		return 0;
	}
	speed = strtod(how, NULL);
	if (!(speed >= 0.001 && speed <= 1000))
		return sim_fail(
			err, SIM_USAGE,
			"time must be pause, go, step, back, skip, ahead, settle, or a speed "
			"from 0.001 to 1000");
	stage->speed = speed;
	return 0;
}

static void virtual_advance(struct stage *stage, int seconds, stage_answer *done, void *arg)
{
	struct virtual *v = virtual_of(stage);
	const int64_t give_up_ns = wall_ns() + ADVANCE_NS;
	int64_t end_ns;

	if (acts(v)) {
		stage_refuse(done, arg, SIM_USAGE, READ_ONLY);
		return;
	}
	catch_up(v);
	end_ns = sim_host_now(v->host) + seconds * SECOND_NS;
	while (wall_ns() < give_up_ns && turn(v, end_ns))
		;
	v->wall_ns = wall_ns();
	stage->now_ns = sim_host_now(v->host);
	if (stage->now_ns < end_ns)
		stage_refuse(done, arg, SIM_UNKNOWN,
			     "this cluster is too busy to skip so far at once; skip again");
	else
		stage_reply(done, arg, "{\"status\": 0}");
}

static void virtual_read(struct stage *stage, struct news *news)
{
	struct virtual *v = virtual_of(stage);
	int64_t now = wall_ns();
	int64_t passed = now - v->wall_ns;
	/* Nobody wants to wait for a story in which nothing happens. */
	int quick = v->ahead_ns > QUIET_STORY_NS ? 8 : 1;
	int64_t goal = sim_host_now(v->host) - v->ahead_ns;

	(void)news;
	v->wall_ns = now;
	if (!stage->paused) {
		goal += (int64_t)((double)(passed < 200000000 ? passed : 200000000) * quick *
				  stage->speed);
		while (turn(v, goal) && wall_ns() - now < BUDGET_NS)
			;
		v->ahead_ns = sim_host_now(v->host) > goal ? sim_host_now(v->host) - goal : 0;
	}
	stage->now_ns = sim_host_now(v->host) - v->ahead_ns;
}

/* While time passes, the scoreboard follows by itself. A story may stand in the middle of a turn. */
static void virtual_score(struct stage *stage, bool requested)
{
	const struct virtual *v = virtual_of(stage);

	if ((stage->paused || requested) && !acts(v))
		sim_scoreboard_update(v->host, requested);
}

static int virtual_fd(const struct stage *stage)
{
	(void)stage;
	return -1;
}

static void virtual_destroy(struct stage *stage)
{
	struct virtual *v = virtual_of(stage);

	end_run(v);
	while (v->deeds_n)
		free(v->deeds[--v->deeds_n].request);
	free(v->deeds);
	free(v->stops);
	if (v->topology)
		sim_topology_destroy(&v->topology);
	story_destroy(&v->stage.story);
	free(v);
}

static const struct stage_ops virtual_ops = {
	.read = virtual_read,
	.ask = virtual_ask,
	.score = virtual_score,
	.fd = virtual_fd,
	.move = virtual_move,
	.advance = virtual_advance,
	.destroy = virtual_destroy,
};

static struct virtual *virtual_new(struct news *news)
{
	struct virtual *v = checked_calloc(1, sizeof(*v));

	v->stage = (struct stage){ .ops = &virtual_ops, .speed = 1 };
	v->news = news;
	v->wall_ns = wall_ns();
	return v;
}

static int begin(struct virtual *v, struct stage **stage, struct sim_error *err)
{
	if (begin_run(v, err) < 0) {
		virtual_destroy(&v->stage);
		return -1;
	}
	v->stage.now_ns = sim_host_now(v->host);
	*stage = &v->stage;
	return 0;
}

static int open_topology(struct virtual *v, struct stage **stage, const char *topology,
			 struct sim_error *err)
{
	if ((topology ? sim_topology_open(&v->topology, topology, err)
		      : sim_topology_generate(&v->topology, 3, err)) < 0) {
		virtual_destroy(&v->stage);
		return -1;
	}
	v->stage.database = v->topology->from_database ? v->topology->path : NULL;
	return begin(v, stage, err);
}

int stage_virtual(struct stage **stage, const char *topology, struct news *news,
		  struct sim_error *err)
{
	return open_topology(virtual_new(news), stage, topology, err);
}

int stage_unscored(struct stage **stage, const char *topology, struct news *news,
		   struct sim_error *err)
{
	struct virtual *v = virtual_new(news);

	v->unscored = true;
	return open_topology(v, stage, topology, err);
}

int stage_story(struct stage **stage, struct story **story, struct news *news,
		struct sim_error *err)
{
	struct virtual *v = virtual_new(news);

	v->stage.story = *story;
	*story = NULL;
	return begin(v, stage, err);
}
