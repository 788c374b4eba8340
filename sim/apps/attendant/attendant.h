/* attendant.h - inside attendant: its settings and data, for its page. */
#ifndef SIM_ATTENDANT_ATTENDANT_H
#define SIM_ATTENDANT_ATTENDANT_H

#include "sim/apps/attendant/people.h"
#include "sim/apps/desk/desk.h"
#include "sim/web/web.h"

struct attendant_settings {
	const char *phone;    /* the attendant's own */
	const char *queue;    /* a route point, where callers wait; NULL = none */
	const char *greeting; /* they hear it, now and then; NULL = it rings */
	const char **watch;   /* phones of the lamp field */
	size_t watch_n;
};

/* A caller on his way from the queue to the attendant, who answers him there at once. */
struct attendant_taken {
	uint64_t call; /* in the queue; 0 = he has left it */
	char party[CTI_DN_MAX + 1];
	int64_t since_ms; /* 0 = he has arrived */
	int seq;
};
#define ATTENDANT_TAKEN_MAX 8

/* What outlives the program: a page that is open finds the next one. */
struct attendant_lasting {
	struct desk_history history;
	uint16_t port;
	char token[WEB_TOKEN_SIZE]; /* "" = there has been no page */
	char address[64];
};

struct attendant {
	const struct attendant_settings *settings;
	struct sim_desk own, queue, field;
	struct people people;
	struct attendant_taken taken[ATTENDANT_TAKEN_MAX]; /* the latest ones */
	size_t taken_n;
	bool greets; /* the timer runs */
};

enum attendant_lamp { LAMP_IDLE, LAMP_RINGS, LAMP_BUSY, LAMP_OUT, LAMP_UNKNOWN };
/* Of a line of the field; party: with whom, NULL = nobody. */
enum attendant_lamp attendant_lamp(const struct attendant *a, const struct desk_line *line,
				   const char **party);

extern const struct sim_app_kind sim_attendant;
/* page.c: what the attendant has before him on the real host. */
extern const struct sim_app_desk attendant_page;

#endif
