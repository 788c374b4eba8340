/* The model of simulated phones (PHN, WAN-05..09). Phones 2001 and up are in the pool g3, at a site with
 * SRST. They are all SCCP or all SIP. Each scene begins and ends with them idle at their first member.
 *
 * The seed runs at speed 1, and its links do not time out, so only the phones' own timers detect silence.
 * Keepalives and polls have random phases; what depends on them is predicted between two checks. */
#include <sys/param.h>

#include "sim/tools/explore/probe.h"

#define FIRST "SEP000000002001"
#define ALARM " DeviceName IPAddress Protocol DeviceType Reason"

enum { A, B, C, ROUTER }; /* the members by rank, and the router */
enum { DN = 2001, ANY_TIME = -1, ANY_PHONE = 9, MARGIN_MS = 200, BOOT_MS = 2000, START_MS = 2500 };

struct phones {
	struct probe *p;
	struct probe_order group;
	enum watch_rule rule; /* of the scene */
	unsigned n;
	bool sip, independent;
	bool last; /* this is the last scene */
	unsigned period_ms, retry_ms, poll_ms, avoid_ms, srst_ms, monitor_ms;
	unsigned gap_ms;    /* between registrations */
	unsigned return_ms; /* between the fallbacks of phones that ask together */
	unsigned resend_ms; /* how long a phone retransmits */
	unsigned hang_ms;   /* from its first unanswered keepalive until it leaves */
	unsigned limit_ms;  /* from its last keepalive until the CallManager unregisters it */
};

static const char *const programs[] = { "ccm1:callmanager", "ccm2:callmanager", "ccm3:callmanager",
					"branch:srst" };

#define program(m, rank) programs[(m)->group.at[rank]]
/* The number of the phone that has only that member. */
#define resident(m, rank) (1001 + (m)->group.at[rank])
#define check(m, ms)	  probe_check((m)->p, (m)->rule, ms)
#define start_clock(m)	  probe_do((m)->p, "", "predicted", "PHONE_MOVES|clock")
#define restart(m, dn)	  probe_do((m)->p, "", "reset", "SEP%012u||true", dn)

static void fault(struct phones *m, const char *verb, unsigned rank)
{
	start_clock(m);
	probe_do(m->p, "", verb, "%s", program(m, rank));
}

static void press(struct phones *m, unsigned phone, const char *verb)
{
	probe_press(m->p, DN + phone, verb, 0);
	m->p->wait_ms = 0;
}

/* Interrupts or restores the phones' path to all members, or to the first one. */
static void isolate(struct phones *m, bool all, bool down)
{
	start_clock(m);
	if (all)
		probe_do(m->p, "", down ? "fail_wan" : "restore_wan", "branch");
	else
		probe_do(m->p, "", down ? "cut" : "heal", "%s|phones", program(m, A));
}

/* An alarm with the phone's address, protocol and model. */
static void expect(struct phones *m, const char *alarm, unsigned rank, unsigned phone, int ms,
		   const char *reason)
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
static unsigned all_enter(struct phones *m, unsigned rank, unsigned first, int ms)
{
	for (unsigned i = first; i < m->n; i++)
		enters(m, rank, ms == ANY_TIME ? i : ANY_PHONE,
		       ms == ANY_TIME ? ms : ms + (int)((i - first) * m->gap_ms));
	return (unsigned)MAX(ms, 0) + (m->n + 1) * m->gap_ms + MARGIN_MS;
}

static void all_leave(struct phones *m, unsigned rank, int ms, const char *reason)
{
	for (unsigned i = 0; i < m->n; i++)
		leaves(m, rank, i, ms, reason);
}

/* Likewise for a fallback, which phones ask for together or after their polls. */
static unsigned all_return(struct phones *m, unsigned from, unsigned to, unsigned first, int at)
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

static void answer(struct phones *m, unsigned dn)
{
	m->p->wait_ms = 100;
	probe_press(m->p, dn, "answer", 0);
	probe_expect(m->p, "phones MediaStreamStarted *%u", dn);
	check(m, 1000);
}

/* The first phone calls another node on the line that it shares with the second phone. */
static void talk(struct phones *m)
{
	probe_do(m->p, FIRST, "call", "%u#|2", resident(m, C));
	answer(m, resident(m, C));
}

/* Starts or thaws a better member. Phones that are off hook wait, and the first may stay longer. */
static void fall_back(struct phones *m, const char *verb, unsigned from, unsigned to)
{
	const bool wait = m->last || probe_roll(m->p, 2), stays = probe_roll(m->p, 2);
	const bool wavers = wait && stays && m->gap_ms, talks = stays && !wavers;

	if (talks)
		talk(m);
	for (unsigned i = talks; wait && i < m->n; i++)
		press(m, i, "offhook");
	fault(m, verb, to);
	m->p->wait_ms = START_MS;
	if (wait) {
		check(m, MAX(m->poll_ms, m->retry_ms) + m->gap_ms);
		start_clock(m);
	}
	for (unsigned i = stays; wait && i < m->n; i++) {
		press(m, i, "hangup");
		if (wavers && i == 1)
			press(m, 0, "hangup");
	}
	m->p->wait_ms += 100;
	if (wavers) /* it gives up its turn, which the next phone takes */
		press(m, 0, "offhook");
	if (m->last && m->gap_ms) { /* removed while it waits for its turn */
		for (unsigned line = 1; line <= 2; line++)
			probe_do(m->p, "", "administer", "remove line SEP%012u %u", DN + m->n - 1,
				 line);
		probe_do(m->p, "", "administer", "remove phone SEP%012u", DN + --m->n);
		leaves(m, from, m->n, ANY_TIME, "*");
	}
	if (talks) /* the second phone is shown the call */
		probe_expect(m->p, "%s CcRemoteInd *", program(m, to));
	check(m, all_return(m, from, to, stays, wait ? 0 : ANY_TIME));
	if (!stays)
		return;
	start_clock(m);
	if (probe_roll(m->p, 2)) {
		press(m, 0, "hangup");
		leaves(m, from, 0, 0, "fallbackInitiated");
		enters(m, to, 0, 0);
		check(m, MARGIN_MS);
		return;
	}
	/* PHN-08: it boots and registers while the two members have no link. */
	press(m, 0, "unplug");
	press(m, 0, "plug");
	probe_press(m->p, resident(m, C), "hangup", 0);
	probe_do(m->p, "", "cut", "%s|%s", program(m, from), program(m, to));
	probe_do(m->p, "", "drop_link", "%s|%s", program(m, from), program(m, to));
	m->p->wait_ms = BOOT_MS + MARGIN_MS;
	probe_do(m->p, "", "heal", "%s|%s", program(m, from), program(m, to));
	leaves(m, from, 0, ANY_TIME, "duplicateRegistration");
	enters(m, to, 0, ANY_TIME);
	check(m, START_MS);
}

static void crash(struct phones *m)
{
	const bool hidden = !probe_roll(m->p, 3), talks = !hidden && probe_roll(m->p, 2);
	const bool hung = !hidden && !probe_roll(m->p, 3);

	if (talks)
		talk(m);
	if (hidden) { /* WAN-02; an independent phone would also lose its polls with the WAN */
		isolate(m, !m->independent, true);
		m->p->wait_ms = 100;
	}
	if (hung) {
		fault(m, "freeze", A);
		check(m, m->hang_ms - MARGIN_MS);
	}
	fault(m, hidden || hung || probe_roll(m->p, 2) ? "kill" : "term", A);
	if (hidden) {
		check(m, 1000);
		isolate(m, !m->independent, false);
	}
	probe_expect(m->p, "%s DaElsewhereInd *2002 %u", program(m, C), m->group.at[B] + 1);
	check(m, all_enter(m, B, talks, 0));
	if (talks) { /* CMF-14 */
		const bool itself = probe_roll(m->p, 2);

		start_clock(m);
		probe_press(m->p, itself ? DN : resident(m, C), "hangup", 0);
		enters(m, B, 0, itself ? 0 : ANY_TIME);
		if (itself)
			probe_expect(m->p, "%s StationMediaTransmissionFailure*", program(m, C));
		check(m, 2000);
	}
	fall_back(m, "start", B, A);
}

/* The backup has failed too (PHN-05). */
static void skip_backup(struct phones *m)
{
	const bool dead = !probe_roll(m->p, 3);
	const bool known = dead || (m->independent && probe_roll(m->p, 2));
	const unsigned timeout_ms = known ? 0 : MAX(m->resend_ms, 5000);

	fault(m, dead ? "kill" : "freeze", B);
	m->p->wait_ms = known && !dead ? 2 * m->poll_ms + MARGIN_MS : 100;
	fault(m, "kill", A);
	m->p->wait_ms = 100;
	if (!known && (m->independent || m->gap_ms)) /* keys do not work meanwhile */
		press(m, 0, "offhook");
	if (!known && (m->n - 1) * m->gap_ms > timeout_ms) /* the first timeout empties the queue */
		probe_expect(m->p, "phones PhoneRegisterGrant *: true");
	check(m, all_enter(m, C, 0, (int)timeout_ms));
	fall_back(m, dead ? "start" : "thaw", C, B);
	fall_back(m, "start", B, A);
}

/* PHN-01, PHN-03 */
static void hang(struct phones *m)
{
	unsigned ms; /* since the first phone can have left */

	fault(m, "freeze", A);
	check(m, m->hang_ms - MARGIN_MS);
	ms = m->limit_ms - m->hang_ms + all_enter(m, B, 0, ANY_TIME);
	check(m, MARGIN_MS + ms);
	fault(m, "thaw", A);
	all_leave(m, A, 0, "keepAliveTimeout");
	probe_expect(m->p, "* CcDeviceGoneInd *2001 DEVICE_FAILURE");
	if (m->avoid_ms && probe_roll(m->p, 2)) {
		for (unsigned rank = B; rank <= C; rank++) {
			check(m, m->poll_ms + m->n * m->gap_ms + 500);
			fault(m, "kill", rank);
			all_enter(m, rank == B ? C : A, 0, ANY_TIME);
		}
		fault(m, "start", B);
		fault(m, "start", C);
		check(m, m->avoid_ms);
		return;
	}
	if (m->avoid_ms)
		check(m, m->avoid_ms - ms - MARGIN_MS);
	check(m, MARGIN_MS + m->period_ms + all_return(m, B, A, 0, ANY_TIME));
}

/* A call that begins during a short interruption is only delayed. A long one moves phones (PHN-04). */
static void lose_network(struct phones *m)
{
	const bool overtaken = m->limit_ms > m->period_ms + m->resend_ms + m->n * m->gap_ms;
	const bool own = probe_roll(m->p, 2);

	isolate(m, !m->independent, true);
	if (!m->independent || probe_roll(m->p, 2)) {
		m->p->wait_ms = 100;
		probe_do(m->p, own ? FIRST : "SEP000000001002", "call", own ? "2002#" : "2002");
		check(m, 2500);
		isolate(m, !m->independent, false);
		answer(m, DN + 1);
		press(m, 1, "hangup");
		return;
	}
	check(m, m->resend_ms - MARGIN_MS);
	/* A phone whose keepalive was on its way does not retransmit it, and leaves as after a hang. */
	for (unsigned i = 0; i < m->n; i++)
		leaves(m, A, ANY_PHONE, ANY_TIME,
		       overtaken && !i ? "duplicateRegistration" : "[dk]*");
	check(m, MAX(m->period_ms, m->hang_ms - m->resend_ms) + MARGIN_MS +
			 all_enter(m, B, 0, ANY_TIME));
	isolate(m, false, false);
	check(m, all_return(m, B, A, 0, ANY_TIME));
}

static void srst(struct phones *m)
{
	const bool wan = probe_roll(m->p, 3);
	const unsigned first_ms = MIN(m->resend_ms, m->hang_ms);

	if (wan) {
		isolate(m, true, true);
		check(m, MIN(first_ms + m->srst_ms, m->limit_ms - m->period_ms) - MARGIN_MS);
		all_leave(m, A, ANY_TIME, "keepAliveTimeout");
		m->p->wait_ms = m->limit_ms - first_ms + m->srst_ms + MARGIN_MS;
	}
	for (unsigned rank = ROUTER; !wan && rank-- > A;)
		fault(m, "kill", rank);
	check(m, all_enter(m, ROUTER, 0, wan ? ANY_TIME : (int)m->srst_ms));
	probe_press(m->p, DN, "forward", DN + 2);
	probe_expect(m->p, "branch:srst DbForwardRes *: DB_NOT_FOUND 2001 *not available in SRST");
	probe_do(m->p, FIRST, "call", "2002#");
	answer(m, DN + 1);
	press(m, 0, "hangup");
	if (wan && probe_roll(m->p, 2)) { /* WAN-09 */
		isolate(m, true, false);
		m->p->wait_ms = m->poll_ms + MARGIN_MS;
		isolate(m, true, true);
		m->p->wait_ms = m->retry_ms + MARGIN_MS;
	}
	if (wan)
		isolate(m, true, false);
	else
		fault(m, "start", A);
	check(m, m->monitor_ms - MARGIN_MS);
	start_clock(m);
	if (probe_roll(m->p, 3)) {
		check(m, START_MS + all_return(m, ROUTER, A, 0,
					       wan && !m->independent ? MARGIN_MS : ANY_TIME));
	} else { /* WAN-06 */
		fault(m, "kill", ROUTER);
		check(m, all_enter(m, A, 0, 0));
		fault(m, "start", ROUTER);
	}
	for (unsigned rank = B; !wan && rank <= C; rank++)
		fault(m, "start", rank);
	m->p->wait_ms = START_MS;
}

/* PHN-08, PHN-09 */
static void replug(struct phones *m)
{
	for (unsigned round = 0; round < 2; round++) {
		start_clock(m);
		press(m, 0, "unplug");
		press(m, 0, "plug");
		leaves(m, A, 0, BOOT_MS, "duplicateRegistration");
		enters(m, A, 0, BOOT_MS);
		check(m, BOOT_MS + MARGIN_MS);
	}
}

static void reset(struct phones *m)
{
	const bool boots = probe_roll(m->p, 2);

	talk(m);
	probe_do(m->p, "", "reset", "|2100|%s", boots ? "" : "true");
	probe_expect(m->p, "%s CcRemoteInd *", program(m, A));
	for (unsigned i = 2; i-- > 0;) {
		start_clock(m);
		if (!i)
			press(m, 0, "hangup");
		leaves(m, A, i, 0, boots ? "callManagerReset" : "callManagerRestart");
		enters(m, A, i, boots ? BOOT_MS : 0);
		check(m, 2 * BOOT_MS);
	}
}

/* A call reaches the third phone's line while its request to unregister is on the way. */
static void call_overtakes(struct phones *m)
{
	probe_do(m->p, "", "slow", "%s|phones|200ms", program(m, A));
	restart(m, DN + 2);
	m->p->wait_ms = 300;
	probe_press(m->p, resident(m, B), "call", DN + 2);
	m->p->wait_ms = 900;
	probe_do(m->p, "", "slow", "%s|phones|0ms", program(m, A));
	probe_press(m->p, resident(m, C), "call", 2103);
	probe_expect(m->p, "%u hears ringback|%u hears ringback", resident(m, B), resident(m, C));
	check(m, 500);
	probe_press(m->p, resident(m, B), "hangup", 0);
	probe_press(m->p, resident(m, C), "hangup", 0);
	leaves(m, A, 2, ANY_TIME, "callManagerRestart");
	enters(m, A, 2, ANY_TIME);
	check(m, MARGIN_MS);
}

/* The group shrinks to the second member, and then gets a new order (USR-07). */
static void regroup(struct phones *m)
{
	const struct probe_order next = probe_order(m->p, PROBE_NODES, PROBE_NODES);
	const unsigned second = m->group.at[B];
	unsigned ms, rank = A;

	probe_do(m->p, "", "set_group", "g3|ccm%u", second + 1);
	for (unsigned i = 0; i < m->n; i++) {
		restart(m, DN + i);
		rejected(m, A, i, ANY_TIME, "databaseConfigurationError");
	}
	all_leave(m, A, ANY_TIME, "callManagerRestart");
	check(m, all_enter(m, B, 0, ANY_TIME));
	probe_do(m->p, "", "set_group", "g3|%s", probe_list(m->p, &next, "ccm", ""));
	for (unsigned i = 0; i < m->n; i++)
		restart(m, DN + i);
	all_leave(m, B, ANY_TIME, "callManagerRestart");
	ms = all_enter(m, B, 0, ANY_TIME);
	m->group = next;
	m->group.at[ROUTER] = ROUTER;
	while (next.at[rank] != second)
		rank++;
	check(m, ms + (rank ? all_return(m, rank, A, 0, ANY_TIME) : 0));
}

/* The residents of the other members join the backup, which leaves no room for the last phone. */
static void fill_backup(struct phones *m)
{
	for (unsigned back = 0; back < 2; back++) {
		for (unsigned rank = A; rank <= C; rank += C) {
			probe_do(m->p, "", "set_device", "SEP%012u|n%u", resident(m, rank),
				 1 + m->group.at[back ? rank : B]);
			restart(m, resident(m, rank));
		}
		m->p->wait_ms = 3 * m->gap_ms + MARGIN_MS;
		if (back)
			break;
		fault(m, "kill", A);
		for (unsigned i = 0; i < m->n; i++)
			enters(m, i + 1 < m->n ? B : C, ANY_PHONE, (int)(i * m->gap_ms));
		rejected(m, B, ANY_PHONE, ANY_TIME, "maxDevRegExceeded");
		probe_expect(m->p, "%s NumDevRegExceeded *|phones S*Token[RF]* ms: %u",
			     program(m, B), m->retry_ms / 1000);
		check(m, m->n * m->gap_ms + 2 * m->retry_ms);
	}
	leaves(m, C, ANY_PHONE, ANY_TIME, "fallbackInitiated");
	enters(m, B, ANY_PHONE, ANY_TIME);
	check(m, m->retry_ms + 3 * m->gap_ms);
	fall_back(m, "start", B, A);
}

#define PARAMETERS                                                                                 \
	"\tparameters = { ['%sStation KeepAlive Interval'] = %u,\n"                                \
	"['Station KeepAlives Missed'] = %u,\n"                                                    \
	"['SIP Station KeepAlive Delta'] = %u, ['Station Independent KeepAlives'] = %s,\n"         \
	"['Station Registration Retry Interval'] = %u, ['Station TCP Retry Time'] = 3,\n"          \
	"['Station Standby KeepAlive Interval'] = 2, ['Station Boot Time'] = 2,\n"                 \
	"['Station Failed Node Avoid Time'] = %u, ['Station Registration Rate'] = %u,\n"           \
	"MaxPhonesFallBackQueueDepth = %u, ['Maximum Number of Registered Devices'] = %u,\n"       \
	"['SRST Registration Time'] = %u, ['Connection Monitor Duration'] = %u,\n"                 \
	"['SDL Link KeepAlive Interval'] = 60000, ['SDL Link KeepAlive Timeout'] = 300000 },\n"

static void draw_timers(struct phones *m, FILE *f)
{
	const unsigned interval = m->sip ? 6 + probe_roll(m->p, 3) : 5 + probe_roll(m->p, 2);
	const unsigned delta = m->sip ? probe_roll(m->p, 3) : 0, missed = 2 + probe_roll(m->p, 2);
	const unsigned retry = 1 + probe_roll(m->p, 2), avoid = 50 * probe_roll(m->p, 2);
	const unsigned depth = probe_roll(m->p, 2) ? 1 : 10;

	m->period_ms = 1000 * (interval - delta);
	m->retry_ms = 1000 * retry;
	m->poll_ms = !m->independent ? m->retry_ms : m->sip ? 1000 * interval : 2000;
	m->avoid_ms = m->sip ? 0 : 1000 * avoid;
	m->srst_ms = 3000 * probe_roll(m->p, 2);
	m->monitor_ms = m->poll_ms + 5000;
	m->gap_ms = 1000 * probe_roll(m->p, 2);
	m->return_ms = m->gap_ms ? m->gap_ms : depth == 1 ? m->retry_ms : 0;
	m->resend_ms = m->sip ? 32000 : 3000;
	m->hang_ms =
		m->independent && m->sip ? m->resend_ms : (missed - m->independent) * m->period_ms;
	m->limit_ms = 1000 * interval + (m->independent ? m->hang_ms : 1000 * missed * interval);
	fprintf(f, PARAMETERS, m->sip ? "SIP " : "", interval, missed, delta,
		m->independent ? "true" : "false", retry, avoid, m->gap_ms / 1000, depth, m->n + 2,
		m->srst_ms / 1000, m->monitor_ms / 1000);
}

void probe_phones(struct probe *p, FILE *topology)
{
	static void (*const scenes[])(struct phones * m) = {
		crash, crash,  skip_backup, hang,	    lose_network, srst,
		srst,  replug, reset,	    call_overtakes, regroup,	  fill_backup
	};
	struct phones m = { .p = p, .group = { PROBE_NODES, { A, B, C, ROUTER } } };

	p->steps.d->plan->speed = 1;
	m.sip = !probe_roll(p, 3);
	m.independent = probe_roll(p, 3);
	m.n = m.sip || probe_roll(p, 4) ? 4 : 7;
	for (unsigned i = 0; i < m.n; i++)
		fprintf(topology,
			"\t\t{ 'SEP%012u', pool = 'g3', sip = %s, lines = { { dn = '%u' }, { dn = "
			"'%u'%s } } },\n",
			DN + i, m.sip ? "true" : "false", DN + i, i < 2 ? 2100 : 2101 + i,
			i < 2 ? ", partition = 'shared'" : "");
	fputs("\t},\n\tpartitions = { 'shared' },\n"
	      "\tsites = { branch = { pools = { { 'g3', srst = true } } } },\n",
	      topology);
	draw_timers(&m, topology);
	probe_expect(p, "watch DeviceRegistered" ALARM "|watch DeviceUnregistered" ALARM);
	probe_expect(p,
		     "watch EndPointTransientConnection" ALARM "|watch NumDevRegExceeded|"
		     "watch DbForwardRes result dn text|"
		     "watch StationRegisterTokenReject wait_s|watch SipTokenFailure retry_after_s|"
		     "watch MediaStreamStarted device|watch StationMediaTransmissionFailure|"
		     "watch PhoneRegisterGrant silent|watch CcDeviceGoneInd device cause|"
		     "watch CcRemoteInd|watch DaElsewhereInd device node");
	/* These may happen at any time. Some scenes require them. */
	probe_expect(p, "always * ms: SEP00000000100*|always *Ind at *|always *Media*|"
			"always *Grant*|always *Token*|always [12]*|always ccm? *");
	probe_check(p, WATCH_PHONE_ADMITTED, START_MS);
	while (!m.last) {
		unsigned i;

		m.last = p->steps.d->plan->steps_n > PLAN_STEPS_MAX - 140;
		i = m.last ? 0 : probe_roll(p, sizeof(scenes) / sizeof(scenes[0]));
		m.rule = i < 5	 ? WATCH_PHONE_MOVES
			 : i < 7 ? WATCH_SRST_SERVES
				 : WATCH_PHONE_ADMITTED;
		scenes[i](&m);
		/* Until every member has answered a poll and has a free turn. */
		check(&m, m.poll_ms + m.retry_ms + m.gap_ms);
	}
}
