/* sim/tools/console/play.h without a thread. It leaves the scenario with longjmp, so the cluster stands
 * as it is until the play is destroyed. */
#include "sim/tools/console/play.h"

#include <setjmp.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "sim/base/gate.h"
#include "sim/state/film.h"

struct play {
	jmp_buf leave;
	enum play_state state;
	const char *path;
	struct sim_run_options options;
	struct sim_host *host;
	struct sim_run run;
	int64_t ended_ns;
};

bool play_stand(struct play *p, bool needs_answer)
{
	if (!needs_answer)
		return true;
	p->state = PLAY_STANDS;
	longjmp(p->leave, 1);
}

static void ready(void *arg, struct sim_host *host)
{
	((struct play *)arg)->host = host;
}

static void over(void *arg, struct sim_run *run, struct sim_host *host,
		 const struct sim_run_dir *dir)
{
	struct play *p = arg;

	(void)run;
	(void)dir;
	p->ended_ns = sim_host_now(host);
	sim_film_mark(host, json_pack("{s:b}", "over", true));
	p->state = PLAY_OVER;
	longjmp(p->leave, 1);
}

struct play *play_new(const char *path, const struct sim_lesson_taker *taker)
{
	struct play *p = checked_calloc(1, sizeof(*p));

	p->path = path;
	p->options = (struct sim_run_options){ .lesson = taker,
					       .seed = PLAY_SEED,
					       .quiet = true,
					       .film = true,
					       .scoring = SIM_SCORE_PLAYED,
					       .ready = ready,
					       .over = over,
					       .over_arg = p };
	return p;
}

void play_destroy(struct play **play)
{
	if (*play)
		sim_run_free(&(*play)->run);
	free(*play);
	*play = NULL;
}

enum play_state play_turn(struct play *p)
{
	if (p->state != PLAY_RUNS)
		return p->state;
	if (!setjmp(p->leave)) {
		sim_scenario_run(&p->run, p->path, &p->options);
		p->state = PLAY_OVER;
	}
	sim_gate_set(NULL); /* the scenario's, which a thread would keep to itself */
	return p->host ? PLAY_RUNS : p->state;
}

bool play_is_stuck(const struct play *p)
{
	return p->state == PLAY_STANDS;
}

enum play_state play_state(const struct play *p)
{
	return p->state;
}

struct sim_host *play_host(const struct play *p)
{
	return p->host;
}

const struct sim_run *play_run(const struct play *p)
{
	return &p->run;
}

int64_t play_ended_ns(const struct play *p)
{
	return p->ended_ns;
}
