/* The model of a node that loses power, restarts or is overloaded (PWR and OVL). */
#include "sim/verify/explore/model/probe.h"

#include <sys/param.h>

#define SHARED	" ExpectedAverageDelay EntryLatency ExitLatency SampleSize "
#define REFUSED " NumberofCallsRejectedDuetoCallThrottling "

enum { RECOVERY_MS = 3500, STEPS = 140 };

struct power {
	unsigned boot_ms, cm_ms, cti_ms, red_ms;
	unsigned entries, refused; /* since its CallManager started */
};

/* Returns whether the outside phone still waits for the close of its connection. */
static bool stop(struct probe *p, unsigned n, bool off)
{
	const bool cut = probe_roll(p, 2), healed = cut && probe_roll(p, 2);

	probe_do(p, "", "start_outside", "SEP000000002001|tcp");
	probe_expect(p, "ccm%u responds 200*|maybe phones SocketDown*", n);
	probe_check(p, WATCH_STARTS, 300);
	probe_run(p, ";%s;ccm%u;outside", cut ? "cut" : "heal", n);
	probe_run(p, ";%s;ccm%u", off ? "power_off" : "kill", n);
	if (off) {
		probe_run(p, ";%s;ccm%u%s", cut ? "kill" : "power_off", n,
			  cut ? ";ctimanager" : "");
		probe_run(p, "*callm* powered off;status");
		probe_expect(p, "refused: ccm%u* is [ad]* power*|ccm%u:* powered off", n, n);
		probe_expect(p, "* CFB_%u true|maybe * CFB_%u true", n, n); /* its bridge */
	} else if (cut) { /* another service has no part in the CallManager's connections */
		probe_run(p, ";start;ccm%u:ctimanager", n);
		probe_run(p, ";term;ccm%u:ctimanager", n);
		probe_expect(p, "maybe *:cti* runs *");
	}
	p->wait_ms = 200;
	if (healed)
		probe_run(p, ";heal;ccm%u;outside", n);
	if (!off && cut == healed)
		probe_expect(p, "phones SocketDown at %d ms*|maybe phones SocketDown*", 200 * cut);
	probe_check(p, WATCH_STARTS, 100 + 100 * probe_roll(p, 40));
	return off || cut != healed;
}

static void outage(struct probe *p, const struct power *m, unsigned n)
{
	const bool off = probe_roll(p, 3), silent = stop(p, n, off);
	unsigned boot = off * m->boot_ms, cm = boot + m->cm_ms, cti = boot + m->cti_ms;
	const unsigned now = 100 * probe_roll(p, cm / 100), pause = 100 * probe_roll(p, 9);

	probe_run(p, ";start;ccm%u", n);
	p->wait_ms = now;
	probe_run(p, "*callm* ready in *;status");
	probe_expect(p, "* %s, ready in %u s", now < boot ? "booting" : "starting",
		     (cm - now + 999) / 1000);
	if (pause > 200) {
		probe_run(p, ";freeze;ccm%u:callmanager", n);
		p->wait_ms = pause;
		probe_run(p, ";thaw;ccm%u:callmanager", n);
		cm += MAX(now + pause, boot) - MAX(now, boot);
	} else if (pause) {
		probe_run(p, ";clear_faults");
		boot = MIN(boot, now);
		cti = MIN(cti, now);
		cm = now;
	}
	if (off)
		probe_expect(p, "booted ccm%u at %u ms", n, boot);
	if (silent)
		probe_expect(p, "phones SocketDown at %u ms*", boot);
	probe_expect(p, "*:callm* runs at %u ms|*:cti* runs at %u ms|maybe phones Sock*", cm, cti);
	probe_check(p, WATCH_STARTS, MAX(cm, cti) - now + RECOVERY_MS);
}

/* Each call takes 100 ms. A delay of 8 ms neither begins nor ends Code Yellow. */
static void overload(struct probe *p, struct power *m, unsigned n)
{
	const unsigned calls = probe_roll(p, 3), delay = 21 + probe_roll(p, 50);

	probe_run(p, ";overload;ccm%u;%ums", n, delay);
	probe_expect(p, "overload ccm%u:* %u ms at 0 ms|* CodeYellowEntry at 0 ms: %u 20 8 10 %u",
		     n, delay, delay, ++m->entries);
	for (unsigned i = 0; i < calls; i++, m->refused++) {
		probe_press(p, 1000 + n, "call", 1001 + n % 3);
		p->wait_ms = 100;
		probe_press(p, 1000 + n, "hangup", 0);
		probe_expect(p, "* fails with cause 42");
		p->wait_ms = 1;
	}
	probe_run(p, ";overload;ccm%u;8ms", n);
	p->wait_ms = 202;
	probe_run(p, "* overloaded, *;why;ccm%u", n);
	probe_expect(
		p, "overload * 8 ms *|* of 8 ms. It is in Code Yellow*|* Av*=8 Co*=1 Ca*=%u To*=%u",
		m->refused, m->entries);
	probe_do(p, "", "predicted",
		 "UP|count ccm%u:callmanager AverageExpectedDelay "
		 "CodeYellowEntryExit CallsRejectedDueToThrottling TotalCodeYellowEntry",
		 n);
	if (probe_roll(p, 2)) {
		probe_do(p, "", "relieve", "ccm%u", n);
		probe_expect(p, "relieve *|* CodeYellowExit *: 0 20 8 10 %u?? %u %u", 2 + calls,
			     calls, m->entries);
	} else {
		probe_expect(p, "* CodeRedEntry at %u ms: 8 20 8 10 %u %u %u %u|* runs at %u ms",
			     m->red_ms, m->red_ms / 100, calls, m->entries, m->entries - 1,
			     m->red_ms + m->cm_ms);
		probe_expect(p, "maybe phones SocketDown*");
		m->entries = m->refused = 0;
	}
	probe_check(p, WATCH_CODE_YELLOW, m->red_ms + m->cm_ms + RECOVERY_MS);
}

/* A cut that is made while the CallManager starts holds when it runs. */
static void cut_while_starting(struct probe *p, unsigned n, unsigned cm_ms)
{
	probe_run(p, ";restart;ccm%u:callmanager", n);
	probe_run(p, ";cut;ccm%u;outside", n);
	p->wait_ms = cm_ms + RECOVERY_MS;
	probe_do(p, "", "start_outside", "SEP000000002001|tcp");
	probe_check(p, WATCH_STARTS, 300);
	probe_run(p, ";heal;ccm%u;outside", n);
}

void probe_power(struct probe *p, FILE *topology)
{
	struct power m = { .boot_ms = 700 * probe_roll(p, 4) };
	const unsigned n = 1 + probe_roll(p, PROBE_NODES);

	m.cm_ms = 100 + 600 * probe_roll(p, 3);
	m.cti_ms = 500 * probe_roll(p, 3);
	m.red_ms = 600 + 100 * probe_roll(p, 10);
	fprintf(topology,
		"\t\t{ 'SEP000000002001', dn = '2001', pool = 'n%u', digest_user = '2001', "
		"digest_password = 'secret' },\n\t},\n\tauto_restart = true,\n"
		"\tparameters = { ['Node Boot Time'] = %u, ['Code Yellow Duration'] = %u,\n"
		"\t\t['CallManager Start Time'] = %u, ['CTIManager Start Time'] = %u,\n"
		"\t\t['Web Service Start Time'] = 9 },\n",
		n, m.boot_ms / 100, m.red_ms / 100, m.cm_ms / 100, m.cti_ms / 100);
	cut_while_starting(p, n, m.cm_ms);
	probe_expect(p, "watch CodeYellowEntry" SHARED "TotalCodeYellowEntry");
	probe_expect(p, "watch CodeYellowExit" SHARED "TimeSpentinCodeYellow" REFUSED
			"TotalCodeYellowExit");
	probe_expect(p, "watch CodeRedEntry" SHARED "CodeYellowDuration" REFUSED
			"TotalCodeYellowEntry TotalCodeYellowExit");
	probe_expect(p, "watch note * runs|watch note booted *|watch note overload *");
	probe_expect(p, "watch note relieve *|watch SocketDown|watch PhoneWiring phone off");
	probe_expect(p, "always ccm?:* SocketDown*|always * SEP*|always * responds *");
	probe_check(p, WATCH_STARTS, 0);
	probe_run(p, ";restart;phones"); /* which is no service, and has no start time */
	probe_expect(p, "phones runs at 0 ms");
	probe_check(p, WATCH_STARTS, 1000);
	while (p->steps.d->plan->steps_n < STEPS) {
		for (m.entries = m.refused = 0;
		     p->steps.d->plan->steps_n < STEPS && probe_roll(p, 2);)
			overload(p, &m, n);
		outage(p, &m, n);
	}
}
