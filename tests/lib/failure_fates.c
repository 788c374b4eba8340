#include "tests/lib/failure_states.h"

#define CM_LOST	     "CALLMANAGER_FAILURE"
#define OUT_CM	     "out CALLMANAGER_FAILURE"
#define OUT_DEVICE   "out DEVICE_FAILURE"
#define OUT_OF_ORDER "DESTINATIONOUTOFORDER"

/* In service, `@` stands for where ports and route points go at once, and phones when their stream
 * has ended. */
const struct fate failure_fates[] = {
	{ '=', "unaffected", NULL, NULL, "", AS_BEFORE, NULL,
	  "The call continues, and all features remain available.", "CAL-02, CMF-13, CTF-07" },
	{ 'p', "preserved", NULL, NULL, "", SPEAKS, NULL,
	  "The CTI call stays CONNECTED and can only be dropped. Other requests fail with "
	  "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE.",
	  "CAL-02, CAL-04, CAL-05" },
	{ 's', "media only", CM_LOST, OUT_CM "@", "", SPEAKS, "",
	  "The CTI call ends, but the stream continues. A phone stays unregistered until its user "
	  "hangs up. A port or route point is reopened immediately.",
	  "CAL-02, CAL-05, CMF-04, CMF-14" },
	{ 'v', "media only (cut off)", OUT_OF_ORDER, OUT_DEVICE, "", SPEAKS, "",
	  "CallManager loses contact with the phone and ends the CTI call. The phone keeps "
	  "streaming and stays unregistered until its user hangs up.",
	  "CAL-02, CAL-05, CMF-14" },
	{ 'l', "fails over", CM_LOST, OUT_CM ", in ccm4", "", SILENT, "ccm4",
	  "The party's CallManager has failed. Any call is lost, and the device moves to its "
	  "backup.",
	  "CAL-03, CMF-01, CMF-02, CMF-04" },
	{ 'm', "fails over (cut off)", OUT_OF_ORDER, OUT_DEVICE ", in ccm4", "", SILENT, "ccm4",
	  "The phone clears its call and moves to its backup CallManager.", "CAL-03, CMF-02" },
	{ 'd', "down", OUT_OF_ORDER, OUT_DEVICE, "", SILENT, "",
	  "The phone has failed. Its calls end, and it stays out of service.", "CAL-03, CMF-03" },
	{ 'x', "cleared", CM_LOST, NULL, "OnHook", SILENT, NULL,
	  "The party's CallManager clears the call.", "CAL-03" },
	{ 'o', "cleared (peer down)", OUT_OF_ORDER, NULL, "OnHook", SILENT, NULL,
	  "The call is cleared because the other party's device or application is lost.",
	  "CAL-03, APF-03" },
	{ 'n', "cleared (normal)", "NORMALCALLCLEARING", NULL, "OnHook", SILENT, NULL,
	  "The call ends as if the other party had hung up, because that party's stream stopped or "
	  "the leg is no longer needed.",
	  "CAL-04" },
	{ 't', "leaves", "REDIRECTED", NULL, "OnHook", SILENT, NULL,
	  "The operation completes, and the party leaves the call.", "CAL-01" },
	{ 'u', "connected", NULL, NULL, "", SPEAKS, NULL,
	  "The operation completes, and the parties hear each other.", "CAL-01" },
	{ 'U', "connected (as caller)", NULL, NULL, "", SPEAKS, NULL,
	  "The operation completes and connects the call that this party placed.", "CAL-01" },
	{ 'j', "in conference", NULL, NULL, "", SPEAKS, NULL,
	  "The conference completes, and its initiator's two calls become one.", "CAL-01" },
	{ 'k', "parked", NULL, NULL, "", SILENT, NULL,
	  "The party waits in silence to be retrieved. Its CTI call stays CONNECTED.", "CAL-01" },
	{ 'e', "hears reorder", NULL, NULL, "", SILENT, NULL,
	  "The call fails, and the caller hears reorder tone until hanging up.", "CAL-03" },
	{ 'f', "cleared (unreachable)", "TEMPORARYFAILURE", NULL, "OnHook", SILENT, NULL,
	  "The call's destination is no longer reachable.", "CAL-03" },
	{ 'h', "media ends", NULL, NULL, "", SILENT, NULL,
	  "Only the stream remained, and it stops when the other party's stream does.", "CAL-04" },
	{ 'w', "sees call end", NULL, NULL, "", SILENT, NULL,
	  "Another phone on the shared line shows that the call has ended.", "CAL-03" },
	{ 'y', "sees call again", NULL, NULL, "", SILENT, NULL,
	  "Another phone on the shared line shows the call again after it re-registers.",
	  "CAL-01" },
	{ 'a', "released", NULL, NULL, "", SILENT, NULL,
	  "The application has failed. The call on its port or route point is released or "
	  "forwarded.",
	  "APF-03" },
	{ 'r', "rings", NULL, NULL, "", SILENT, NULL, "The party receives the call.",
	  "CAL-01, APF-03" },
	{ 'R', "hears ringback", NULL, NULL, "", SILENT, NULL,
	  "The original or a new destination is ringing.", "CAL-01, APF-03" },
	{ '.', "", NULL, NULL, "", AS_BEFORE, NULL, "", "" },
};
const size_t failure_fates_n = sizeof failure_fates / sizeof failure_fates[0];

const struct fate *failure_fate(char letter)
{
	for (size_t i = 0; i < failure_fates_n; i++)
		if (failure_fates[i].letter == letter)
			return &failure_fates[i];
	return NULL;
}
