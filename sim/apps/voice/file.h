/*
 * file.h - what callers hear and may press: the file of autoattendant and ivr.
 *
 * docs/reference/applications.md shows one; sim/applications has them. Everything lives as long as the memory that
 * it was read into.
 */
#ifndef SIM_VOICE_FILE_H
#define SIM_VOICE_FILE_H

#include "sim/base/data.h"

#define VOICE_TYPED_MAX 24 /* digits in a row */

enum voice_act {
	VOICE_AGAIN,  /* the same menu */
	VOICE_MENU,   /* another one */
	VOICE_NUMBER, /* the caller goes there */
	VOICE_AGENTS, /* ...to whoever is free of a group */
	VOICE_HANG_UP,
};

struct voice_action {
	enum voice_act act;
	size_t index; /* of a menu, or of a group */
	const char *number;
};

struct voice_key {
	const char *digits;
	struct voice_action action;
};

struct voice_menu {
	const char *name;
	const char *say;
	const char *audio; /* a recording of it; NULL = none */
	int say_s;	   /* so long it takes; keys may be pressed meanwhile */
	int wait_s;	   /* for the first key after that, and for each further one */
	int tries;
	struct voice_key *keys;
	size_t keys_n;
	const char **dial; /* patterns of numbers that may be dialled: "1XXX" */
	size_t dial_n;
	struct voice_action silence; /* nothing was pressed */
	struct voice_action give_up; /* nothing right was, so often */
	/* Collects digits, up to # or so many, instead of offering keys. */
	const char *collect; /* what they are: "order"; NULL = it does not */
	int digits;
	struct voice_action next;
};

struct voice_hours {
	int from_day, to_day; /* 0 = Monday */
	int from, to;	      /* minutes of the day; to <= from: of the next one */
};

struct voice_group { /* of agents */
	const char *name;
	const char **phones;
	size_t phones_n;
};

struct voice_file {
	const char *route_point;
	const char **ports;
	size_t ports_n;
	const char *operator;
	struct voice_hours *hours; /* none: always */
	size_t hours_n;
	struct voice_menu *menus;
	size_t menus_n;
	size_t open, closed; /* menus */
	/* ivr */
	struct voice_group *groups;
	size_t groups_n;
	const char *customers; /* a database; NULL = none */
	bool gated;	       /* its script may not attach other files; see gate.h */
};

/* The table on top of the stack. ivr: with groups of agents, customers and collected digits. */
void voice_file_read(struct sim_data *d, struct voice_file *file, bool ivr);
/* week_ms: since Monday, 00:00. */
bool voice_file_open(const struct voice_file *file, int64_t week_ms);

#endif
