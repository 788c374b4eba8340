/* forwarding.h - the rules of call forwarding: where a call goes that a line does not take.
 *
 * A call from within the cluster uses the internal destination if there is one, and otherwise the
 * external one. A call from a trunk uses only the external one. A forward is looked for in its own
 * calling search space. Without one, it finds only numbers without a partition, except that Forward
 * All uses the search spaces of its line. The caller's leg follows a forward itself and counts the
 * hops, so a loop ends.
 *
 * Source: RTP-09, APF-03, APF-04, DEV-13; domain.md 6.2.
 */
#ifndef CALLMANAGER_FORWARDING_H
#define CALLMANAGER_FORWARDING_H

#include "callmanager/base/note.h"
#include "callmanager/base/scope.h"

/* The field's Forward Maximum Hop Count. */
#define CM_FORWARD_HOPS_MAX 12
/* The most SIP hops that a call can have left. */
#define CM_MAX_FORWARDS 70

/* Lives as long as the configuration. */
struct cm_forward {
	const char *to; /* NULL: nowhere */
	struct cm_scope scope;
	const char *from_name; /* of a number that is registered nowhere; may be NULL */
	NoteForward kind;      /* the setting that applies, even if it is empty */
};

/* Puts the forward's setting into a CcSetupRej or CcRedirect, if call records need it. */
#define CM_FORWARD_PUT(self, msg, forward)                                                         \
	((msg)->has_setting = cm_context(self)->cdr.anywhere && (forward)->to && (forward)->kind,  \
	 (msg)->setting = (msg)->has_setting ? (forward)->kind : FORWARD(NONE))

/* Makes a copy of a line's configuration apply to a call from a trunk. */
void cm_forward_externally(LineConfig *line);

struct cm_forward cm_forward_all(const LineConfig *line);
struct cm_forward cm_forward_busy(const LineConfig *line);
struct cm_forward cm_forward_no_answer(const LineConfig *line);
/* For calls that wait at a port or route point whose application is gone: CFOF, else CFNA. */
struct cm_forward cm_forward_on_failure(const LineConfig *line);

/* For calls to a line that is going: as if it were registered nowhere. Phones: CFUR; ports and route
 * points: CFNA, or CFUR where that is not set (APF-04). */
struct cm_forward cm_forward_unregistered(const LineConfig *line, DeviceKind kind);

/* How long a call rings on the line before it is forwarded, or given up. */
int64_t cm_ring_duration_ns(const struct param_set *params, const LineConfig *line);

#endif
