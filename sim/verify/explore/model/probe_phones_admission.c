/* Scenes of the phones model in which phones register again or are rejected (PHN-08..11). */
#include "sim/verify/explore/model/probe_phones.h"

/* PHN-08, PHN-09. The second time, all members reject it because the database is locked (PHN-11). */
void phones_replug(struct phones *m)
{
	for (unsigned locked = 0; locked < 2; locked++) {
		start_clock(m);
		press(m, 0, "unplug");
		press(m, 0, "plug");
		m->p->wait_ms = BOOT_MS - MARGIN_MS;
		if (locked) {
			probe_do(m->p, "", "lock_database", "|");
			for (unsigned rank = A; rank <= C; rank++)
				probe_expect(m->p,
					     "%s *2001 * - databaseTimeout|*InfoTimeout *2001",
					     program(m, rank));
			m->p->wait_ms = 2 * MARGIN_MS;
			inspect_phones(m);
			probe_expect(m->p, "*2001 unregistered: *refused databaseTimeout;*");
			probe_do(m->p, "", "unlock_database", "|");
		}
		leaves(m, A, 0, (int)(BOOT_MS + locked * m->retry_ms), "duplicateRegistration");
		enters(m, A, 0, (int)(BOOT_MS + locked * m->retry_ms));
		check(m, m->retry_ms + MARGIN_MS);
	}
}

void phones_reset(struct phones *m)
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
void phones_call_overtakes(struct phones *m)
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
void phones_regroup(struct phones *m)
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

/* The last scene: a phone is replaced by one of the other protocol while it registers (PHN-11). */
void phones_replace(struct phones *m)
{
	const bool early =
		probe_roll(m->p, 2); /* the member looks it up before it is added again */

	m->rule = WATCH_PHONE_ADMITTED;
	fault(m, "freeze", A);
	press(m, 2, "unplug");
	press(m, 2, "plug");
	m->p->wait_ms = BOOT_MS + MARGIN_MS;
	remove_phone(m, 2);
	if (early)
		fault(m, "thaw", A);
	m->p->wait_ms = MARGIN_MS;
	probe_do(m->p, "", "administer", "add phone SEP%012u --pool g3 --model %s", DN + 2,
		 m->sip ? "7960" : "8845");
	probe_do(m->p, "", "administer", "add line SEP%012u 1 %u", DN + 2, DN + 2);
	if (!early)
		fault(m, "thaw", A);
	probe_expect(m->p, "*EndPoint*2003 * %s|*DeviceReg*2003 * %s *%s",
		     early ? "noEntryInDatabase|*InfoError *2003" : "deviceTypeMismatch",
		     m->sip ? "SCCP" : "SIP", m->sip ? "| NewRegRejected=*" : "");
	leaves(m, A, 2, ANY_TIME, "duplicateRegistration");
	m->p->wait_ms = m->gap_ms + MARGIN_MS;
	inspect(m, "%s ", program(m, A));
	check(m, 0);
}
