/*
 * cdr.h - the files of call detail records (docs/reference/cdr.md).
 *
 * A leg sends each finished record to the harness (CdrInd), which stands for the node's disk and for
 * its CDR Agent. A CallManager that is killed therefore cannot damage a file. Files are in the run
 * directory, or in memory in a simulation.
 */
#ifndef SIM_HOST_CDR_H
#define SIM_HOST_CDR_H

#include <stdio.h>

#include "common/msg/cdr_column.h"
#include "sim/host/host.h"

#define CDR_LINE_MAX   16384		/* every column at full size, with all bytes doubled */
#define CDR_REPOSITORY "cdr_repository" /* the publisher's folder */

struct sim_cdr_file {
	enum cdr_place { CDR_OPEN, CDR_WAITING, CDR_DELIVERED } place;
	uint8_t node;
	char name[96];
	size_t size; /* of its complete lines */
	char *text;  /* in a simulation */
	int64_t written_ns;
	struct sim_cdr_file *next;
};

struct sim_cdr {
	struct sim_cdr_file *files; /* oldest first */
	struct sim_cdr_node {
		struct sim_cdr_file *open; /* or NULL */
		int fd;
		int64_t close_ns, send_ns;
		unsigned sequence, waiting, failures;
		size_t records, lost;
		int error; /* the errno of the last lost record */
		bool losing;
	} nodes[UINT8_MAX + 1];
	int64_t due_ns; /* of sim_cdr_advance(); 0 = never */
};

/* cdr_format.c. These write lines with their line feeds, and return the length. */
size_t cdr_format_heading(char lines[CDR_LINE_MAX]);
/* epoch_ns is the Unix time of the host's time 0. The pkid begins with all 32 bits of the call's number,
 * of which globalCallID_callId has 24. */
size_t cdr_format(char line[CDR_LINE_MAX], const int64_t *numbers, char *const *texts,
		  int64_t epoch_ns, uint64_t seed);

/* Prints the heading and the records of all files that still exist. */
void sim_cdr_print(struct sim_host *host, FILE *out);
/* Copies the files to the same folders under dir. */
int sim_cdr_save(struct sim_host *host, const char *dir, struct sim_error *err);

/* ---- for host.c ---- */
void sim_cdr_write(struct sim_host *host, uint8_t node, const struct sdl_envelope *e);
/* The node must have an open file. */
void sim_cdr_close(struct sim_host *host, uint8_t node);
/* Parameters have changed: open files end with the current CDR File Time Interval. */
void sim_cdr_follow(struct sim_host *host);
void sim_cdr_advance(struct sim_host *host);
void sim_cdr_free(struct sim_host *host);

#endif
