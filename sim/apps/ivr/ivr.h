/* ivr.h - inside ivr: its data, and its agents. */
#ifndef SIM_IVR_IVR_H
#define SIM_IVR_IVR_H

#include "sim/apps/voice/voice.h"

struct agent {
	const char *phone;
	char dn[CTI_DN_MAX + 1]; /* "" = not known yet */
	uint64_t device;	 /* its handle */
	bool in_service;
	unsigned calls;
	int64_t free_ms;     /* since when; who is free for longest is next */
	int64_t promised_ms; /* a caller was sent there then, and has not come; 0 = none */
	uint64_t promised;   /* his global call */
	char *record;	     /* of that caller, to be shown when he comes */
	int shown_seq;	     /* the phone was asked to show one */
};

struct ivr {
	struct voice voice; /* first */
	struct agent *agents;
	size_t agents_n;
};

/* agents.c */
void agents_begin(struct cti *cti, struct ivr *ivr);
void agents_end(struct ivr *ivr);
void agents_event(struct cti *cti, const struct cti_event *e);
const char *agents_left(const struct ivr *ivr);
/* Those of struct voice_kind. */
void agents_take(struct cti *cti, struct caller *c, size_t group);
void agents_waited(struct cti *cti, struct caller *c);
bool agents_refused(struct cti *cti, struct caller *c, uint32_t result);

#endif
