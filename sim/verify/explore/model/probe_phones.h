/* probe_phones.h - the model of simulated phones (PHN, WAN-05..09). Phones 2001 and up are in the pool
 * g3, at a site with SRST, all SCCP or all SIP. Each scene begins and ends with them idle at their
 * first member. The seed runs at speed 1, and only the phones' own timers detect silence. Keepalives
 * and polls have random phases; what depends on them is predicted between two checks. */
#ifndef SIM_EXPLORE_PROBE_PHONES_H
#define SIM_EXPLORE_PROBE_PHONES_H

#include <sys/param.h>

#include "sim/verify/explore/model/probe.h"

#define FIRST "SEP000000002001"
#define ALARM " DeviceName IPAddress Protocol DeviceType Reason"

enum { A, B, C, ROUTER }; /* the members by rank, and the router */
enum { DN = 2001, ANY_TIME = -1, ANY_PHONE = 9, MARGIN_MS = 200, BOOT_MS = 2000, START_MS = 2500 };

struct phones {
	struct probe *p;
	struct probe_order group;
	enum watch_rule rule; /* of the scene */
	unsigned n;
	bool sip;
	bool last; /* this is the last scene */
	unsigned period_ms, retry_ms, poll_ms, avoid_ms, srst_ms, monitor_ms;
	unsigned gap_ms;    /* between registrations */
	unsigned return_ms; /* between the fallbacks of phones that ask together */
	unsigned resend_ms; /* how long a phone retransmits */
	unsigned answer_ms; /* how long it waits for a response */
	unsigned hang_ms;   /* from its first unanswered keepalive until it leaves */
	unsigned limit_ms;  /* from its last keepalive until it has left */
	unsigned early_ms;  /* how much sooner than that the CallManager unregisters it */
};

static const char *const programs[] = { "ccm1:callmanager", "ccm2:callmanager", "ccm3:callmanager",
					"branch:srst" };

#define program(m, rank) programs[(m)->group.at[rank]]
/* The number of the phone that has only that member. */
#define resident(m, rank) (1001 + (m)->group.at[rank])
#define check(m, ms)	  probe_check((m)->p, (m)->rule, ms)
#define start_clock(m)	  probe_do((m)->p, "", "predicted", "PHONE_MOVES|clock")
#define inspect(m, ...)	  probe_do((m)->p, "", "predicted", "PHONE_MOVES|inspect " __VA_ARGS__)
#define inspect_phones(m) inspect(m, "phones %sPhone", (m)->sip ? "Sip" : "Sccp")
/* Some phones would wait for their turns for longer than the first waits for a response. */
#define crowded(m) (((m)->n - 1) * (m)->gap_ms > (m)->answer_ms)
/* The phones that know of a silent member at the first timeout: the first, and those that wait. */
#define timed_out(m)   ((m)->gap_ms ? 1u + crowded(m) : (m)->n)
#define restart(m, dn) probe_do((m)->p, "", "reset", "SEP%012u||true", dn)

static inline void fault(struct phones *m, const char *verb, unsigned rank)
{
	start_clock(m);
	probe_do(m->p, "", verb, "%s", program(m, rank));
}

static inline void press(struct phones *m, unsigned phone, const char *verb)
{
	probe_press(m->p, DN + phone, verb, 0);
	m->p->wait_ms = 0;
}

/* Interrupts or restores the phones' path to all members, or to the first one. */
static inline void isolate(struct phones *m, bool all, bool down)
{
	start_clock(m);
	if (all)
		probe_do(m->p, "", down ? "fail_wan" : "restore_wan", "branch");
	else
		probe_do(m->p, "", down ? "cut" : "heal", "%s|phones", program(m, A));
}

/* An alarm with the phone's address, protocol and model. */
static inline void expect(struct phones *m, const char *alarm, unsigned rank, unsigned phone,
			  int ms, const char *reason)
{
	char time[16] = "*";

	if (ms != ANY_TIME)
		snprintf(time, sizeof(time), "%d", ms);
	probe_expect(m->p, "%.4s* %s* %s ms: *200%c 127.*.101 %s 7 %s", program(m, rank), alarm,
		     time, phone == ANY_PHONE ? '?' : '1' + phone, m->sip ? "SIP" : "SCCP", reason);
}

#define enters(m, ...)	 expect(m, "DeviceReg", __VA_ARGS__, "-")
#define leaves(m, ...)	 expect(m, "DeviceUnreg", __VA_ARGS__)
#define rejected(m, ...) expect(m, "EndPoint", __VA_ARGS__)

/* The phones from `first` on register in turn, in any order (PHN-07). Returns how long that takes. */
static inline unsigned all_enter(struct phones *m, unsigned rank, unsigned first, int ms)
{
	for (unsigned i = first; i < m->n; i++)
		enters(m, rank, ms == ANY_TIME ? i : ANY_PHONE,
		       ms == ANY_TIME ? ms : ms + (int)((i - first) * m->gap_ms));
	return (unsigned)MAX(ms, 0) + (m->n + 1) * m->gap_ms + MARGIN_MS;
}

static inline void all_leave(struct phones *m, unsigned rank, int ms, const char *reason)
{
	for (unsigned i = 0; i < m->n; i++)
		leaves(m, rank, i, ms, reason);
}

/* Likewise for a fallback, which phones ask for together or after their polls. */
static inline unsigned all_return(struct phones *m, unsigned from, unsigned to, unsigned first,
				  int at)
{
	if (m->return_ms != m->gap_ms) /* the fallback queue turns some away */
		at = ANY_TIME;
	for (unsigned i = first; i < m->n; i++) {
		const int ms = at == ANY_TIME ? at : at + (int)((i - first) * m->return_ms);

		leaves(m, from, i, ms, "fallbackInitiated");
		enters(m, to, i, ms);
	}
	probe_expect(m->p, "%s CcDeviceGoneInd *%u REHOME*", program(m, from), DN + first);
	return (at == ANY_TIME ? m->poll_ms : (unsigned)at) + (m->n + 1) * m->return_ms + MARGIN_MS;
}

/* A moment later, at least so many phones are in that state and report that member as down. */
static inline void know_down(struct phones *m, unsigned phones, const char *state, unsigned rank)
{
	m->p->wait_ms += MARGIN_MS;
	inspect_phones(m);
	while (phones--)
		probe_expect(m->p, "*200? %s*down %u;*", state, m->group.at[rank] + 1);
}

static inline void answer(struct phones *m, unsigned dn)
{
	m->p->wait_ms = 100;
	probe_press(m->p, dn, "answer", 0);
	probe_expect(m->p, "phones MediaStreamStarted *%u", dn);
	check(m, 1000);
}

/* The first phone calls another node on the line that it shares with the second phone. */
static inline void talk(struct phones *m)
{
	probe_do(m->p, FIRST, "call", "%u#|2", resident(m, C));
	answer(m, resident(m, C));
}

static inline void remove_phone(struct phones *m, unsigned phone)
{
	for (unsigned line = 1; line <= 2; line++)
		probe_do(m->p, "", "administer", "remove line SEP%012u %u", DN + phone, line);
	probe_do(m->p, "", "administer", "remove phone SEP%012u", DN + phone);
}

typedef void phones_scene(struct phones *m);
phones_scene phones_replug, phones_reset, phones_call_overtakes, phones_regroup, phones_replace;

#endif
