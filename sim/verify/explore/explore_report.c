/* How far it is, and what was never reached. */
#include "sim/verify/explore/explore_private.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "callmanager/wire/offer.h"
#include "sim/base/job.h"
#include "sim/base/wrap.h"
#include "sim/host/process_types.h"

#define APPS	     4
#define FAILED_NAMED 10

static unsigned rules_reached(const struct watch_coverage *c)
{
	unsigned n = 0;

	for (int i = 0; i < WATCH_RULES; i++)
		n += c->reached[i] > 0;
	return n;
}

/* A row for all states counts in those for which the signal has no row of its own. */
static unsigned times_taken(const struct watch_coverage *c, unsigned app,
			    const struct sdl_type *type, const struct sdl_row *row)
{
	unsigned n = 0;

	for (uint8_t state = 0; state < type->states_n && state < WATCH_STATES; state++) {
		bool own = row->state == state || row->state == SDL_ANY;

		for (uint16_t i = 0; own && row->state == SDL_ANY && i < type->rows_n; i++)
			own = type->rows[i].state != state || type->rows[i].signal != row->signal;
		if (own)
			n += c->rows[app][type->number][state][row->signal];
	}
	return n;
}

enum listing { LIST_NOTHING, LIST_FAILURES, LIST_NEVER, LIST_RARE, LIST_PROCESSES };

static const char *const programs[APPS] = { "callmanager", "ctimanager", "phones", "application" };

/* Whether the signal is a timer, or reports a loss, an unregistration or a reset. */
static bool is_failure(uint16_t signal)
{
	static const char *const words[] = { "Timer",  "Lost",	       "OutOfService", "Down",
					     "Closed", "CmStatus",     "Unplug",       "Unregister",
					     "Leave",  "Duplicate",    "Replaced",     "Rehome",
					     "Reset",  "DeviceRelease" };

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (strstr(signal_def(signal)->name, words[i]))
			return true;
	return false;
}

/* Returns how many of the type's rows were taken. */
static unsigned count_type(const struct watch_coverage *c, unsigned app,
			   const struct sdl_type *type, enum listing listing)
{
	unsigned taken = 0;

	for (const struct sdl_row *row = type->rows; row < type->rows + type->rows_n; row++) {
		unsigned n = times_taken(c, app, type, row);

		taken += n > 0;
		if (n >= WATCH_RARE || listing == LIST_NOTHING ||
		    listing != (n			  ? LIST_RARE
				: is_failure(row->signal) ? LIST_FAILURES
							  : LIST_NEVER))
			continue;
		printf("  %-12s %-18s %-24s %s%s\n", programs[app], type->name,
		       row->state == SDL_ANY ? "*" : type->states[row->state].name,
		       signal_def(row->signal)->name,
		       row->handler == sdl_ignore ? " (ignored)"
		       : row->handler == sdl_save ? " (saved)"
						  : "");
	}
	if (listing == LIST_PROCESSES)
		printf("  %-12s %-18s %3u of %u\n", programs[app], type->name, taken, type->rows_n);
	return taken;
}

/* Likewise for the offer/answer state machine, which several process types share. */
static unsigned count_offers(const struct watch_coverage *c, enum listing listing)
{
	unsigned taken = 0;

	for (uint16_t i = 0; i < offer_rows_n; i++) {
		taken += c->offers[i] > 0;
		if (listing == (c->offers[i] ? LIST_RARE : LIST_NEVER) && c->offers[i] < WATCH_RARE)
			printf("  %-12s %-18s %s\n", "SIP", "offer/answer", offer_rows[i].text);
	}
	if (listing == LIST_PROCESSES)
		printf("  %-12s %-18s %3u of %u\n", "SIP", "offer/answer", taken, offer_rows_n);
	return taken;
}

static void count_rows(const struct watch_coverage *c, unsigned *rows, unsigned *taken,
		       enum listing listing)
{
	*rows = *taken = 0;
	for (unsigned app = 0; app < APPS; app++)
		for (uint8_t number = 0; number < WATCH_TYPES; number++) {
			const struct sdl_type *type =
				sim_type_of(NULL, (uint16_t)((app + 1) * 100), number);

			if (!type || type->serve)
				continue;
			*rows += type->rows_n;
			*taken += count_type(c, app, type, listing);
		}
	*rows += offer_rows_n;
	*taken += count_offers(c, listing);
}

bool explore_progress_due(int64_t *shown_ns)
{
	int64_t now = explore_now();

	if (now - *shown_ns < (isatty(2) ? 1 : 10) * 1000000000LL)
		return false;
	*shown_ns = now;
	return true;
}

/* The run ends with its range or its time limit, whichever comes first. */
static double percent_done(const struct explore *x, double seconds)
{
	double part = (double)atomic_load(&x->shared->next) / ((double)(x->last - x->first) + 1);
	double of_time = x->time_ns ? seconds * 1e9 / (double)x->time_ns : 0;

	if (of_time > part)
		part = of_time;
	return part < 0.99 ? 100 * part : 99;
}

void explore_progress(const struct explore *x, int64_t began_ns)
{
	const struct explore_shared *s = x->shared;
	double seconds = (double)(explore_now() - began_ns) / 1e9;
	uint64_t done = atomic_load(&s->done);
	unsigned rows, taken;
	char line[200];

	count_rows(&s->coverage, &rows, &taken, LIST_NOTHING);
	snprintf(line, sizeof(line),
		 "%llu seed%s (%.0f%%), %.1f/s, %llu failed, invariants %u/%u, transitions %u/%u",
		 (unsigned long long)done, done == 1 ? "" : "s", percent_done(x, seconds),
		 (double)done / seconds, (unsigned long long)atomic_load(&s->broken),
		 rules_reached(&s->coverage), (unsigned)WATCH_RULES, taken, rows);
	if (isatty(2))
		dprintf(2, "\r%.*s\033[K", (int)sim_wrap_columns() - 1, line);
	else
		fprintf(stderr, "%s\n", line);
}

static void report_resumed(const struct explore *x)
{
	if (x->foreign_n)
		printf("%s: results of other commits ignored: %zu\n", x->resumed, x->foreign_n);
	if (!x->known_n) {
		printf("%s has no earlier results for these seeds and this commit\n", x->resumed);
		return;
	}
	printf("%zu %s, %zu of them failed\n", x->known_n,
	       x->known_n == 1 ? "seed already has a result" : "seeds already have results",
	       x->known_failed);
	for (size_t i = 0; i < x->known_failed && i < FAILED_NAMED; i++)
		printf("seed %llu failed earlier\n", (unsigned long long)x->failed[i]);
}

static void report_invariants(const struct explore_shared *s)
{
	printf("\ninvariant        clause  checks\n");
	for (int i = 0; i < WATCH_RULES; i++)
		printf("%-16s %-7s %llu\n", watch_rule_def((enum watch_rule)i)->name,
		       watch_rule_def((enum watch_rule)i)->clause,
		       (unsigned long long)s->coverage.reached[i]);
	printf("%llu recoveries were interrupted at one of their signals\n",
	       (unsigned long long)atomic_load(&s->interruptions));
}

void explore_report(const struct explore *x, int64_t began_ns, const struct sim_command *command)
{
	const bool details = sim_command_value(command, "details");
	const bool rows = sim_command_value(command, "rows");
	const struct explore_shared *s = x->shared;
	double seconds = (double)(explore_now() - began_ns) / 1e9;
	uint64_t done = atomic_load(&s->done);
	unsigned all, taken;

	if (isatty(2))
		dprintf(2, "\r\033[K");
	count_rows(&s->coverage, &all, &taken, LIST_NOTHING);
	printf("commit %s: %llu seed%s in %.1f s (%.1f/s), %llu signals, %llu failed\n", x->commit,
	       (unsigned long long)done, done == 1 ? "" : "s", seconds,
	       (double)done / (seconds > 0 ? seconds : 1),
	       (unsigned long long)atomic_load(&s->signals),
	       (unsigned long long)atomic_load(&s->broken));
	if (*sim_job_signal)
		printf("interrupted: the remaining seeds were not run\n");
	printf("%u of %u invariants checked, %u of %u transitions taken%s\n",
	       rules_reached(&s->coverage), (unsigned)WATCH_RULES, taken, all,
	       details || rows ? "" : "; see --details");
	explore_report_cells(s);
	if (x->steer)
		printf("%llu variations of seeds that took rare transitions\n",
		       (unsigned long long)atomic_load(&s->variations));
	if (x->resumed)
		report_resumed(x);
	if (details)
		report_invariants(s);
	if (sim_command_value(command, "coverage"))
		explore_print_cells(s);
	if (rows) {
		printf("\ntransitions never taken, for a timer, a loss, an unregistration or a "
		       "reset:\n");
		count_rows(&s->coverage, &all, &taken, LIST_FAILURES);
		printf("\nother transitions never taken:\n");
		count_rows(&s->coverage, &all, &taken, LIST_NEVER);
		printf("\ntransitions taken fewer than %d times:\n", WATCH_RARE);
		count_rows(&s->coverage, &all, &taken, LIST_RARE);
		printf("\ntransitions taken, by process:\n");
		count_rows(&s->coverage, &all, &taken, LIST_PROCESSES);
	}
}
