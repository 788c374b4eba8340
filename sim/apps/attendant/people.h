/*
 * people.h - who is who: the names of numbers that turn up in the queue and on watched lines, by the company's
 * directory.
 */
#ifndef SIM_ATTENDANT_PEOPLE_H
#define SIM_ATTENDANT_PEOPLE_H

#include "sim/apps/desk/desk.h"

struct person {
	char number[CTI_DN_MAX + 1];
	char name[DESK_NAME_MAX + 1]; /* "" = not known */
	int seq;		      /* it is being asked for; 0 = answered */
	UT_hash_handle hh;
};

struct people {
	struct person *known; /* by number */
	unsigned changes;
};

void people_end(struct people *people);
/* "" = not known, or not yet. */
const char *people_name(const struct people *people, const char *number);
/* The name of a number is asked for, once, and with each new call: an administrator may have changed it. */
void people_meet(struct people *people, struct cti *cti, int provider, const char *number,
		 bool anew);
/* A response. */
void people_answered(struct people *people, const struct cti_event *e);

#endif
