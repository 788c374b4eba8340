/* watch_records.h - the call detail records of a run, and what the legs have told their devices.
 * watch_records.c collects both from the event log, and watch_records_true.c compares them. */
#ifndef SIM_VERIFY_WATCH_RECORDS_H
#define SIM_VERIFY_WATCH_RECORDS_H

#include "callmanager/base/process.h"
#include "common/msg/cdr_column.h"
#include "sim/verify/invariants/watch_private.h"

/* Times are those of the node's clock, as in a record, unless they are called true. */

struct leg_view {
	int64_t from_ns,
		ns; /* it was sent in this interval, which only a freeze makes longer than 0 */
	int64_t true_ns;
	CcCallInd *ind;
};

struct leg_history {
	struct sdl_pid pid;
	bool records, short_records; /* the flags of its CallManager, if always set */
	uint16_t signal;	     /* that it has handled last */
	uint64_t burst;		     /* in which it did */
	int64_t burst_ns;	     /* its first signal in that burst */
	bool untimed; /* the rate of its clock was changed during a freeze, so its time is unknown */
	bool released; /* it has been sent a release */
	bool parked;   /* a park number has been offered to it as its peer */
	/* What its device is not shown: the number that was last analyzed, what that has become, and
	 * the last two calling numbers that it was given. */
	char tried[2][CM_DN_SIZE], presented[2][CM_DN_SIZE];
	struct leg_view *views;
	struct leg_talk {
		size_t peer; /* the index of a leg that has sent its media address */
		size_t told; /* how many views it had by then */
	} * talks;
	size_t views_n, talks_n;
};

struct written_record {
	CdrRecord *msg;
	size_t writer, told; /* the index of that leg, and its number of views by then */
	uint16_t signal;     /* that has made it write */
	bool released;
	bool enabled, short_enabled; /* the flags at that time */
	int64_t ns, true_ns;
	/* The comparison fills these in. */
	const struct leg_history *far; /* NULL if it names only its writer */
	int64_t true_began_ns;
	bool far_lost; /* that may be a leg that has never told its device */
	bool orig;     /* the writer is the calling side */
};

struct watch_records {
	struct leg_history nodes[UINT8_MAX + 1]; /* what a new leg starts with */
	struct leg_history *legs;
	struct written_record *records;
	size_t legs_n, records_n;
};

/* The view that ends the call, or NULL if there is none yet or the leg's node has died before. */
const struct leg_view *leg_history_end(const struct leg_history *leg);

#endif
