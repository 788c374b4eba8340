/*
 * bench.h - rehome bench: what the parts cost, each beside a yardstick of the same run.
 *
 * A row of the table is one function that measures and adds its figures (figure.h). Rows build
 * clusters (cluster.h) with an application that opens devices and makes calls (load.h), or run bare
 * programs (link.h). Nothing here asserts a time.
 */
#ifndef SIM_BENCH_BENCH_H
#define SIM_BENCH_BENCH_H

#include "sim/host/run_dir.h"
#include "sim/verify/bench/figure.h"
#include "sim/verb/command.h"

#define BENCH_GROWTH_SIZES 3

struct sim_run_options;

struct bench {
	struct bench_report report;
	bool quick;
	unsigned repeat; /* samples of each figure */
	unsigned
		repeat_slow; /* the same where one takes many seconds: 1 unless --repeat is given */
	size_t devices_max;  /* largest number of devices of any row */
	/* Several rows need these. The first of them measures, and the others reuse the samples. */
	struct bench_samples message,
		signal; /* per second, over bare libzmq and over an SDL link */
	struct bench_trips {
		struct bench_samples us, cpu_us, switches;
	} trips; /* of a round trip over bare libzmq */
	struct bench_growth {
		struct bench_samples open_us, recovery_us; /* per device */
	} growth[BENCH_GROWTH_SIZES];
};

/* Fields of a table of parameters, for rows that measure Rehome's own work and not CUCM's timers. */
#define BENCH_LINK_TIMEOUT_MS 3000
#define BENCH_TIMERS                                                                               \
	"['SDL Link KeepAlive Interval'] = 1000, ['SDL Link KeepAlive Timeout'] = 3000, "          \
	"['SDL Link TCP Retry Time'] = 0, ['CallManager Start Time'] = 0, "                        \
	"['CTIManager Start Time'] = 0, ['Provider Open Time'] = 0, "                              \
	"['Provider Open Time Per Device'] = 0, ['Station Registration Rate'] = 0, "               \
	"['MaxPhonesFallBackQueueDepth'] = 500, ['Station Boot Time'] = 3, "

/* Returned by a row whose optional software is missing; *err says which. */
#define BENCH_SKIPPED 1

struct bench_row {
	const char *name;
	const char *help;
	int (*run)(struct bench *bench, struct sim_error *err);
};

/* The rows in the order of the table; returns how many. */
size_t bench_rows(const struct bench_row **rows);

/* A temporary directory that can exist beside the cluster of a row. If the benchmark is interrupted,
 * the next start of a cluster removes it. Otherwise call sim_run_dir_remove(). */
int bench_scratch_dir(struct sim_run_dir *dir, struct sim_error *err);

/* Runs the text in `dir`, with `local N = n` and the cluster options SHORT_TIMERS before it.
 * The times that it reports, in ms, go to the
 * `kinds` elements of `ms` in turn. */
int bench_play(const char *dir, const struct sim_run_options *o, const char *text, size_t n,
	       struct bench_samples *ms, size_t kinds, struct sim_error *err);

/* Wall clock. */
int64_t bench_now_ns(void);
/* CPU time of this process: what the virtual host and loops are measured by. They wait for nothing,
 * so it is what the wall clock shows on a machine that does nothing else. */
int64_t bench_cpu_ns(void);

/* Measures bench->message and bench->signal, unless this run already has. */
int bench_message_rates(struct bench *bench, struct sim_error *err);
/* After that, gives a figure two baselines: `messages` for each operation over bare libzmq, and as
 * many signals over an SDL link. The figure is a rate per second, or a time; in that case, `scale` is
 * its number of operations times its units per second. */
void bench_message_baselines(const struct bench *bench, struct bench_figure *figure,
			     double messages, double scale);

/* One round trip between two programs over bare libzmq: us; and what each of its two messages takes:
 * us of CPU, and context switches. Adds to the samples. */
int bench_round_trip(struct bench *bench, struct bench_samples *us, struct sim_error *err);
int bench_message_cost(struct bench *bench, struct bench_samples *cpu_us,
		       struct bench_samples *switches, struct sim_error *err);

/* Signals a second on the virtual host that nothing is done for. Adds one sample. */
int bench_signal_rate(const struct bench *bench, struct bench_samples *rate, struct sim_error *err);

/* Rows, by file. */
int bench_row_signals(struct bench *bench, struct sim_error *err); /* row_signals.c */
int bench_row_curve(struct bench *bench, struct sim_error *err);
int bench_row_virtual(struct bench *bench, struct sim_error *err);
int bench_row_encoding(struct bench *bench, struct sim_error *err);
int bench_row_calls(struct bench *bench, struct sim_error *err); /* row_calls.c */
int bench_row_features(struct bench *bench, struct sim_error *err);
int bench_row_latency(struct bench *bench, struct sim_error *err);
int bench_row_opens(struct bench *bench, struct sim_error *err); /* row_devices.c */
int bench_row_recovery(struct bench *bench, struct sim_error *err);
int bench_row_growth(struct bench *bench, struct sim_error *err);
int bench_row_failures(struct bench *bench, struct sim_error *err); /* row_failures.c */
int bench_row_managers(struct bench *bench, struct sim_error *err); /* row_providers.c */
int bench_row_provider(struct bench *bench, struct sim_error *err);
int bench_row_callers(struct bench *bench, struct sim_error *err); /* row_applications.c */
int bench_row_logins(struct bench *bench, struct sim_error *err);
int bench_row_clicks(struct bench *bench, struct sim_error *err);
int bench_row_busy(struct bench *bench, struct sim_error *err);
int bench_row_report(struct bench *bench, struct sim_error *err);  /* row_report.c */
int bench_row_jtapi(struct bench *bench, struct sim_error *err);   /* row_jtapi.c */
int bench_row_tapi(struct bench *bench, struct sim_error *err);	   /* row_tapi.c */
int bench_row_sip(struct bench *bench, struct sim_error *err);	   /* row_sip.c */
int bench_row_startup(struct bench *bench, struct sim_error *err); /* row_cluster.c */
int bench_row_idle(struct bench *bench, struct sim_error *err);
int bench_row_memory(struct bench *bench, struct sim_error *err);
int bench_row_hours(struct bench *bench, struct sim_error *err);
int bench_row_database(struct bench *bench, struct sim_error *err); /* row_seeds.c */
int bench_row_seeds(struct bench *bench, struct sim_error *err);
int bench_row_import(struct bench *bench, struct sim_error *err); /* row_import.c */
int bench_row_sites(struct bench *bench, struct sim_error *err);  /* row_sites.c */
int bench_row_up(struct bench *bench, struct sim_error *err);	  /* row_up.c */
int bench_row_why(struct bench *bench, struct sim_error *err);
int bench_row_audit(struct bench *bench, struct sim_error *err);  /* row_audit.c */
int bench_row_outage(struct bench *bench, struct sim_error *err); /* row_outage.c */
int bench_row_clock(struct bench *bench, struct sim_error *err);  /* row_clock.c */
int bench_row_axl(struct bench *bench, struct sim_error *err);	  /* row_axl.c */
int bench_row_pages(struct bench *bench, struct sim_error *err);  /* row_pages.c */
int bench_row_class(struct bench *bench, struct sim_error *err);  /* row_class.c */
int bench_row_web(struct bench *bench, struct sim_error *err);	  /* row_web.c */

/* The verb. Exit status 1 when --compare found something slower. */
int bench_command(struct sim_command *command, struct sim_error *err);

#endif
