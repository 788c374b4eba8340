/*
 * fault.h - the table of faults, and their entries in the event log (SDL_REC_FAULT).
 *
 * An entry is a line such as "slow ccm1:callmanager phones 200 ms". Only sim_fault_log() writes such
 * lines and only sim_fault_parse() reads them. Other code decides by the properties of a row, so that
 * a new fault needs no change there; see "Add a fault" in CONTRIBUTING.md. The entries of one command
 * have the same tag.seq, which is 0 for an entry without a command.
 */
#ifndef SIM_HOST_FAULT_FAULT_H
#define SIM_HOST_FAULT_FAULT_H

#include "sim/host/host.h"

enum sim_fault_kind {
	FAULT_NONE, /* also a line that this release does not know */
#define FAULT(id, ...)	FAULT_##id,
#define REPAIR(id, ...) FAULT_##id,
#define NOTE(id, ...)	FAULT_##id,
#include "sim/host/fault/fault.def"
#undef FAULT
#undef REPAIR
#undef NOTE
	FAULT_KINDS
};

enum sim_fault_role { FAULT_INFORMS, FAULT_BEGINS, FAULT_ENDS };

/* What an entry names. The command may accept more, such as a node for all of its programs. */
enum sim_fault_target {
	FAULT_ON_TEXT, /* a is the rest of the line */
	FAULT_ON_PROGRAM,
	FAULT_ON_CALLMANAGER,
	FAULT_ON_SERVICE, /* a is a node, and b one of its services */
	FAULT_ON_NODE,
	FAULT_ON_PAIR, /* from a to b: programs, or a program and an outside peer */
	FAULT_ON_SITE,
	FAULT_ON_PHONE,
	FAULT_ON_DIRECTORY, /* one of its servers */
	FAULT_ON_DATABASE,  /* this and the next name nothing */
	FAULT_ON_DATAGRAMS,
	FAULT_ON_USER, /* a is a phone, and b who is logged in there, or "" */
};

/* Films contain these numbers, and sim/map/scene.js knows some of them. */
enum {
	FAULT_KILLS = 1,      /* programs end at once */
	FAULT_SHUTS_DOWN = 2, /* programs end gracefully, and log their own end */
	FAULT_SUSPENDS = 4,
	FAULT_LOSES = 8, /* messages */
	FAULT_DELAYS = 16,
	FAULT_DIVIDES = 32,	  /* a part becomes unreachable, and no connection is closed */
	FAULT_HIDES_CHANGES = 64, /* programs may learn of configuration changes late */
	FAULT_CONFIGURES = 128,	  /* it is itself a configuration change */
	FAULT_DISCONNECTS = 256,  /* a connection is closed, and can be opened again at once */
	FAULT_SKEWS = 512,	  /* its value is the error of a clock, in ppm */
	FAULT_INTERNAL = 1024,	  /* the program's own activity triggers it */
	FAULT_STOPS = FAULT_KILLS | FAULT_SHUTS_DOWN | FAULT_SUSPENDS,
};

struct sim_fault_def {
	const char *name;
	enum sim_fault_role role;
	enum sim_fault_target target;
	/* FAULT_NONE: it ends by itself, or never. The same row: when all its values are 0. */
	enum sim_fault_kind end;
	unsigned properties;
	const char *wording;	  /* follows the first target in a sentence */
	const char *label;	  /* on the map: the state of a program, or the caption of a note */
	const char *values;	  /* the printf format of up to three numbers after the targets */
	const char *command;	  /* NULL = the name; "" = there is none */
	enum sim_fault_kind logs; /* if the command logs another row instead of this one */
};

struct sim_fault {
	enum sim_fault_kind kind;
	const char *a, *b; /* after parsing, never NULL: they point into text */
	long long values[3];
	char text[SIM_NOTE_SIZE];
};

const struct sim_fault_def *sim_fault_def(enum sim_fault_kind kind);
/* The command that causes the row, or "". */
const char *sim_fault_command(enum sim_fault_kind kind);
enum sim_fault_kind sim_fault_of_command(const char *command);

/* sim_fault_log(host, FAULT_CUT, .a = from, .b = to) */
#define sim_fault_log(host, ...) sim_fault_write(host, &(struct sim_fault){ .kind = __VA_ARGS__ })
void sim_fault_write(struct sim_host *host, const struct sim_fault *given);
/* Logs a row whose target is FAULT_ON_TEXT. */
void sim_host_note(struct sim_host *host, enum sim_fault_kind kind, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* Reads len bytes, which need not be terminated. */
void sim_fault_parse(struct sim_fault *fault, const void *line, size_t len);

/* Its numbers as they are logged, such as "200 ms", or "". */
void sim_fault_values(const struct sim_fault *fault, char *text, size_t size);
enum sim_fault_role sim_fault_role(const struct sim_fault *fault);
/* Whether the entry begins a fault that has any of those properties. */
bool sim_fault_has(const struct sim_fault *fault, unsigned properties);
/* The same, but the entry may also end such a fault. */
bool sim_fault_affects(const struct sim_fault *fault, unsigned properties);
/* Whether the entry names the program, or its node: 0 = no, 1 = as a, 2 = as b. */
int sim_fault_names(const struct sim_fault *fault, const char *program);
/* What has stopped a program after an entry that names it, if it was `stopped_by` before. */
enum sim_fault_kind sim_fault_after(enum sim_fault_kind stopped_by, const struct sim_fault *fault);

#endif
