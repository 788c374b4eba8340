/*
 * family.h - the processes that share a clock, with their descendants, as the kernel sees them.
 *
 * A thread that waits for a processor or a disk is not asleep, so a busy machine delays a skip but
 * cannot cause one.
 */
#ifndef SIM_CLOCK_FAMILY_H
#define SIM_CLOCK_FAMILY_H

#include <stdint.h>
#include <sys/types.h>

struct clock_family;

struct clock_test;

/* Reads *test, which is in the page, whenever it looks for new members. */
struct clock_family *clock_family_new(const struct clock_test *test);
void clock_family_destroy(struct clock_family **family);

enum clock_member { CLOCK_MEMBER_GONE, CLOCK_MEMBER_FROZEN, CLOCK_MEMBER_RUNS };
/* Adds the process unless it is known. Its state is that of the last clock_family_activity. */
enum clock_member clock_family_add(struct clock_family *family, pid_t pid);

/* Notes how much processor time each process has used. */
void clock_family_mark(struct clock_family *family);

/* The process that has used the most processor time since the last call, if that was more than
 * least_ns. Otherwise 0. */
pid_t clock_family_busiest(struct clock_family *family, int64_t least_ns);

enum clock_activity {
	CLOCK_WORKING,
	CLOCK_HAS_WORKED, /* all sleep, but something has happened since the mark */
	CLOCK_ASLEEP,
};
enum clock_activity clock_family_activity(struct clock_family *family);

/* After CLOCK_ASLEEP: whether a process does not follow the clock of that page. The text then says
 * which, and why. */
bool clock_family_has_outsider(struct clock_family *family, const char *page_path, char *why,
			       size_t size);

#endif
