#include "sim/tools/console/play.h"

#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/state/film.h"

struct play {
	pthread_t thread;
	sem_t go, stood;
	enum play_state state;
	volatile sig_atomic_t quits;
	char path[512];
	struct sim_run_options options;
	struct sim_watch watch;
	struct sim_host *host;
	struct sim_run run;
	int64_t ended_ns;
};

static void wait_for(sem_t *sem)
{
	while (sem_wait(sem) < 0 && errno == EINTR)
		;
}

/* ---- the scenario's side ------------------------------------------------------------------- */

static void stand(struct play *p, enum play_state state)
{
	if (p->quits)
		return;
	p->state = state;
	sem_post(&p->stood);
	wait_for(&p->go);
	p->state = PLAY_RUNS;
}

bool play_stand(struct play *p, bool needs_answer)
{
	(void)needs_answer;
	stand(p, PLAY_STANDS);
	return !p->quits;
}

bool play_is_stuck(const struct play *p)
{
	(void)p;
	return false;
}

/* When it is over others let time pass. */
static void stepped(void *arg, struct sim_host *host)
{
	struct play *p = arg;

	if (p->state == PLAY_OVER || !p->host)
		return;
	(void)host;
	stand(p, PLAY_RUNS);
}

static void ready(void *arg, struct sim_host *host)
{
	struct play *p = arg;

	p->host = host;
	stand(p, PLAY_RUNS);
}

static void over(void *arg, struct sim_run *run, struct sim_host *host,
		 const struct sim_run_dir *dir)
{
	struct play *p = arg;

	(void)run;
	(void)dir;
	p->ended_ns = sim_host_now(host);
	sim_film_mark(host, json_pack("{s:b}", "over", true));
	stand(p, PLAY_OVER);
}

static void *live(void *arg)
{
	struct play *p = arg;

	wait_for(&p->go);
	sim_scenario_run(&p->run, p->path, &p->options);
	p->host = NULL;
	p->state = PLAY_OVER;
	sem_post(&p->stood);
	return NULL;
}

/* ---- that of who watches --------------------------------------------------------------------- */

struct play *play_new(const char *path, const struct sim_lesson_taker *taker)
{
	struct play *p = checked_calloc(1, sizeof(*p));

	snprintf(p->path, sizeof(p->path), "%s", path);
	p->watch = (struct sim_watch){ .stepped = stepped, .arg = p };
	p->options = (struct sim_run_options){ .lesson = taker,
					       .seed = PLAY_SEED,
					       .watch = &p->watch,
					       .quiet = true,
					       .film = true,
					       .scoring = SIM_SCORE_PLAYED,
					       .interrupted = &p->quits,
					       .ready = ready,
					       .over = over,
					       .over_arg = p };
	sem_init(&p->go, 0, 0);
	sem_init(&p->stood, 0, 0);
	if (pthread_create(&p->thread, NULL, live, p) != 0)
		abort();
	return p;
}

void play_destroy(struct play **play)
{
	struct play *p = *play;

	if (!p)
		return;
	p->quits = 1;
	sem_post(&p->go);
	pthread_join(p->thread, NULL);
	sem_destroy(&p->go);
	sem_destroy(&p->stood);
	sim_run_free(&p->run);
	free(p);
	*play = NULL;
}

enum play_state play_turn(struct play *p)
{
	if (p->state == PLAY_OVER)
		return PLAY_OVER;
	sem_post(&p->go);
	wait_for(&p->stood);
	return p->state;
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
