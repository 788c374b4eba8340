/*
 * stage.h - the cluster that the console shows, on either host.
 *
 * real.c is one that runs, seen through its records and its control socket, as any other client sees it;
 * virtual.c is one that lives in this process, in virtual time.
 */
#ifndef SIM_CONSOLE_STAGE_H
#define SIM_CONSOLE_STAGE_H

#include "sim/tools/console/news.h"
#include "sim/tools/console/story.h"
#include "sim/host/host.h"

#define STAGE_GONE "the cluster has shut down"

struct stage;

/* The answer to a request: {"status", "output", "error"} as control.h has it; valid during the call. */
typedef void stage_answer(void *arg, json_t *answer);

/* Answers a request with an error. */
static inline void stage_refuse(stage_answer *done, void *arg, int status, const char *error)
{
	json_t *answer =
		json_pack("{s:i, s:s, s:s}", "status", status, "output", "", "error", error);

	done(arg, answer);
	json_decref(answer);
}

/* Answers a request with a reply from the control socket. */
static inline void stage_reply(stage_answer *done, void *arg, const char *text)
{
	json_t *answer = json_loads(text, 0, NULL);

	if (answer)
		done(arg, answer);
	else
		stage_refuse(done, arg, SIM_UNKNOWN, "the cluster did not reply");
	json_decref(answer);
}

struct stage_ops {
	/* Puts in what has happened since. */
	void (*read)(struct stage *stage, struct news *news);
	/* A request of the control socket; answered at once or later. */
	void (*ask)(struct stage *stage, const json_t *request, stage_answer *done, void *arg);
	/* Has the present state scored, unless that is done; see sim_scoreboard_update(). */
	void (*score)(struct stage *stage, bool requested);
	/* Becomes readable when dispatch has something to do; -1 = never. */
	int (*fd)(const struct stage *stage);
	void (*dispatch)(struct stage *stage);
	/* "pause", "go", "step", "back", "skip" (to the next change), "ahead" (a story runs on quickly, then
	 * pauses), or a speed; -1 with *err. NULL if time cannot be controlled. */
	int (*move)(struct stage *stage, const char *how, struct sim_error *err);
	/* Lets that much cluster time pass without waiting for it. The answer is an error if less has
	 * passed. */
	void (*advance)(struct stage *stage, int seconds, stage_answer *done, void *arg);
	/* Whether the cluster has shut down. NULL if it cannot. */
	bool (*gone)(const struct stage *stage);
	void (*destroy)(struct stage *stage);
};

struct stage {
	const struct stage_ops *ops;
	int64_t now_ns;
	int64_t epoch_ns;     /* the time since 1970 when now_ns was 0; 0 in virtual time */
	const char *database; /* the file with the configuration, or NULL */
	/* Virtual time. */
	bool paused;
	double speed;
	size_t deeds; /* requests that are part of the run; fewer after a step back */
	bool anew;    /* it was lived through again: what the page knows is not so any more */
	bool rerun;   /* the story was run again to get further, so its film is a new one */
	struct story *story; /* the scenario that is played; NULL = none */
};

/* A running cluster by its name; -1 with *err. */
int stage_real(struct stage **stage, const char *cluster, struct news *news, struct sim_error *err);
/* One of its own in virtual time; topology NULL: three nodes. It tells all to news. */
int stage_virtual(struct stage **stage, const char *topology, struct news *news,
		  struct sim_error *err);
/* The same without a scoreboard. */
int stage_unscored(struct stage **stage, const char *topology, struct news *news,
		   struct sim_error *err);
/* That of a scenario, which acts until it is over; the story is the stage's from now on. */
int stage_story(struct stage **stage, struct story **story, struct news *news,
		struct sim_error *err);

#endif
