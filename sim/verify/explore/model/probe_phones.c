/* The cluster of the phones model, and its scenes of failover, fallback and SRST. */
#include "sim/verify/explore/model/probe_phones.h"

/* The phones hang up when the better member hangs, answers too late or is cut off (PHN-06). */
static void return_late(struct phones *m, unsigned from, unsigned to)
{
	static const char *const faults[] = { "freeze", "slow", "cut", "thaw", "slow", "heal" };
	const unsigned how = probe_roll(m->p, 3);
	const unsigned delay_ms = how == 1 ? m->answer_ms * 3 / 5 : 0;
	const char *peer = how ? "phones" : "", *unit = delay_ms ? "ms" : "";

	probe_do(m->p, "", faults[how], "%s|%s|%.0u%s", program(m, to), peer, delay_ms, unit);
	for (unsigned i = 0; i < m->n; i++)
		press(m, i, "hangup");
	m->p->wait_ms = (how == 2 ? 0 : m->answer_ms) + 3 * delay_ms;
	know_down(m, how ? m->n : timed_out(m), "registered:*target 0;", to);
	check(m, 0);
	probe_do(m->p, "", faults[3 + how], "%s|%s|%s", program(m, to), peer, *unit ? "0ms" : "");
	check(m, delay_ms + m->retry_ms + m->gap_ms + all_return(m, from, to, 0, ANY_TIME));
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
	if (wait && !stays && !m->last && probe_roll(m->p, 3)) {
		return_late(m, from, to);
		return;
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
		remove_phone(m, --m->n);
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
	if (hidden) { /* WAN-02; with the whole WAN, a phone would also lose its polls */
		isolate(m, false, true);
		m->p->wait_ms = 100;
	}
	if (hung) {
		fault(m, "freeze", A);
		check(m, m->hang_ms - MARGIN_MS);
	}
	fault(m, hidden || hung || probe_roll(m->p, 2) ? "kill" : "term", A);
	if (hidden) {
		check(m, 1000);
		isolate(m, false, false);
	}
	probe_expect(m->p, "%s DaElsewhereInd *2002 %u", program(m, C), m->group.at[B] + 1);
	know_down(m, m->n, "", A);
	check(m, all_enter(m, B, talks, 0) - MARGIN_MS);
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
	const bool dead = !crowded(m) && !probe_roll(m->p, 3);
	const bool known = dead || (!crowded(m) && probe_roll(m->p, 2));
	const unsigned timeout_ms = known ? 0 : m->answer_ms;

	fault(m, dead ? "kill" : "freeze", B);
	m->p->wait_ms = known && !dead ? 2 * m->poll_ms + MARGIN_MS : 100;
	fault(m, "kill", A);
	m->p->wait_ms = 100;
	if (!known) /* keys do not work meanwhile */
		press(m, 0, "offhook");
	m->p->wait_ms += timeout_ms; /* the first timeout also empties the queue */
	know_down(m, known ? m->n : timed_out(m), "*ed: ", B);
	check(m, all_enter(m, C, 0, (int)timeout_ms) - timeout_ms);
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
	const bool overtaken =
		m->limit_ms - m->early_ms > m->period_ms + m->resend_ms + m->n * m->gap_ms;
	const bool own = probe_roll(m->p, 2);

	isolate(m, false, true);
	if (probe_roll(m->p, 2)) {
		m->p->wait_ms = 100;
		probe_do(m->p, own ? FIRST : "SEP000000001002", "call", own ? "2002#" : "2002");
		check(m, 2500);
		inspect_phones(m); /* the call has not reached it */
		probe_expect(m->p, "*2002 *target 0;srst*unreachable yes*");
		isolate(m, false, false);
		answer(m, DN + 1);
		press(m, 1, "hangup");
		return;
	}
	check(m, m->resend_ms - m->early_ms - MARGIN_MS);
	/* A phone whose keepalive was on its way does not retransmit it, and leaves as after a hang.
	 * If the response was on its way, the node finds the phone unreachable. */
	for (unsigned i = 0; i < m->n; i++)
		leaves(m, A, ANY_PHONE, ANY_TIME,
		       overtaken && !i ? "duplicateRegistration"
		       : i + 1 < m->n  ? "[dk]*"
				       : "[cdk]*");
	check(m, MAX(m->period_ms, m->hang_ms - m->resend_ms) + m->early_ms + MARGIN_MS +
			 all_enter(m, B, 0, ANY_TIME));
	isolate(m, false, false);
	check(m, all_return(m, B, A, 0, ANY_TIME));
}

static void srst(struct phones *m)
{
	const bool wan = probe_roll(m->p, 3);
	const unsigned first_ms = MIN(m->resend_ms, m->hang_ms);

	m->rule = WATCH_SRST_SERVES;
	if (wan) {
		isolate(m, true, true);
		check(m, MIN(first_ms + m->srst_ms, m->limit_ms - m->period_ms) - m->early_ms -
				 MARGIN_MS);
		all_leave(m, A, ANY_TIME, "keepAliveTimeout");
		m->p->wait_ms = m->limit_ms - first_ms + m->srst_ms + m->early_ms + MARGIN_MS;
	}
	for (unsigned rank = ROUTER; !wan && rank-- > A;)
		fault(m, "kill", rank);
	check(m, all_enter(m, ROUTER, 0, wan ? ANY_TIME : (int)m->srst_ms));
	probe_press(m->p, DN, "forward", DN + 2);
	probe_expect(m->p, "branch:srst DbForwardRes *: DB_NOT_FOUND 2001 *not available in SRST");
	probe_do(m->p, FIRST, "call", "2002#");
	answer(m, DN + 1);
	press(m, 0, "hangup");
	if (!wan) { /* a phone is moved out of the site and back, and the router restarts */
		probe_do(m->p, "", "set_device", "SEP%012u|g2", DN + 2);
		leaves(m, ROUTER, 2, ANY_TIME, "deviceUnregistered");
		check(m, START_MS);
		fault(m, "kill", ROUTER);
		probe_do(m->p, "", "set_device", "SEP%012u|g3", DN + 2);
		fault(m, "start", ROUTER);
		check(m, START_MS + m->srst_ms + m->retry_ms + all_enter(m, ROUTER, 0, ANY_TIME));
	}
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
		check(m, START_MS + all_return(m, ROUTER, A, 0, ANY_TIME));
	} else { /* WAN-06 */
		fault(m, "kill", ROUTER);
		check(m, all_enter(m, A, 0, 0));
		fault(m, "start", ROUTER);
	}
	for (unsigned rank = B; !wan && rank <= C; rank++)
		fault(m, "start", rank);
	m->p->wait_ms = START_MS;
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
	"['SIP Station KeepAlive Delta'] = %u,\n"                                                  \
	"['Station Registration Retry Interval'] = %u, ['Station TCP Retry Time'] = 3,\n"          \
	"['Station Standby KeepAlive Interval'] = 2, ['Station Boot Time'] = 2,\n"                 \
	"['Station Failed Node Avoid Time'] = %u, ['Station Registration Rate'] = %u,\n"           \
	"MaxPhonesFallBackQueueDepth = %u, ['Maximum Number of Registered Devices'] = %u,\n"       \
	"['SRST Registration Time'] = %u, ['Connection Monitor Duration'] = %u,\n"                 \
	"['SDL Link KeepAlive Interval'] = 60000, ['SDL Link KeepAlive Timeout'] = 300000,\n"      \
	"['SDL Link TCP Retry Time'] = 0 },\n"

static void draw_timers(struct phones *m, FILE *f)
{
	const unsigned interval = m->sip ? 6 + probe_roll(m->p, 3) : 5 + probe_roll(m->p, 2);
	const unsigned delta = m->sip ? probe_roll(m->p, 3) : 0, missed = 2 + probe_roll(m->p, 2);
	const unsigned retry = 1 + probe_roll(m->p, 2), avoid = 50 * probe_roll(m->p, 2);
	const unsigned depth = probe_roll(m->p, 2) ? 1 : 10;

	m->period_ms = 1000 * (interval - delta);
	m->retry_ms = 1000 * retry;
	m->poll_ms = m->sip ? 1000 * interval : 2000;
	m->avoid_ms = m->sip ? 0 : 1000 * avoid;
	m->srst_ms = 3000 * probe_roll(m->p, 2);
	m->monitor_ms = m->poll_ms + 5000;
	m->return_ms = m->gap_ms;
	if (!m->gap_ms && depth == 1)
		m->return_ms = m->retry_ms;
	m->resend_ms = m->sip ? 32000 : 3000;
	m->answer_ms = MAX(m->resend_ms, 5000);
	m->hang_ms = m->sip ? m->resend_ms : (missed - 1) * m->period_ms;
	m->limit_ms = 1000 * interval + m->hang_ms;
	m->early_ms = m->sip ? m->hang_ms - 10000 : 0;
	fprintf(f, PARAMETERS, m->sip ? "SIP " : "", interval, missed, delta, retry, avoid,
		m->gap_ms / 1000, depth, m->n + 2, m->srst_ms / 1000, m->monitor_ms / 1000);
}

void probe_phones(struct probe *p, FILE *topology)
{
	static phones_scene *const scenes[] = {
		crash,		crash,	    skip_backup,   hang,	 lose_network,
		srst,		srst,	    phones_replug, phones_reset, phones_call_overtakes,
		phones_regroup, fill_backup
	};
	const unsigned n = sizeof(scenes) / sizeof(scenes[0]);
	struct phones m = { .p = p, .group = { PROBE_NODES, { A, B, C, ROUTER } } };

	p->steps.d->plan->speed = 1;
	m.sip = !probe_roll(p, 3);
	m.gap_ms = 1000 * probe_roll(p, 2);
	m.n = m.sip || probe_roll(p, m.gap_ms ? 2 : 6) ? 4 : 7;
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
		     "watch CcDeviceGoneInd device cause|"
		     "watch DbInfoError DeviceName|watch DbInfoTimeout DeviceName|"
		     "watch CcRemoteInd|watch DaElsewhereInd device node");
	/* These may happen at any time. Some scenes require them. */
	probe_expect(p, "always * ms: SEP00000000100*|always *Ind at *|always *Media*|"
			"always *Token*|always [12]*|always ccm? *|"
			"always *Phone SEP*|always * DbInfo*|always  *=*|always Park*");
	inspect(&m, "phones "); /* its counters without an instance */
	inspect(&m, "%s ParkManager", programs[ROUTER]);
	probe_expect(p, " Registrations=*|ParkManager * ready*");
	probe_check(p, WATCH_PHONE_ADMITTED, START_MS);
	/* Few seeds are crowded, so they all begin with skip_backup. */
	for (unsigned i = crowded(&m) ? 2 : probe_roll(p, n); !m.last; i = probe_roll(p, n)) {
		m.last = p->steps.d->plan->steps_n > PLAN_STEPS_MAX - 140;
		i = m.last ? 0 : i;
		m.rule = i < 5 ? WATCH_PHONE_MOVES : WATCH_PHONE_ADMITTED;
		scenes[i](&m);
		/* Until every member has answered a poll and has a free turn. */
		check(&m, m.poll_ms + m.retry_ms + m.gap_ms);
	}
	phones_replace(&m);
}
