/*
 * bridge.h - `rehome app-bridge`: CTI for any language. Requests come as lines of JSON, answers and
 * events go out as lines of JSON; docs/reference/app-bridge.md is the manual.
 *
 *	{"request":"DeviceOpen","id":2,"provider":1,"device":"CTIP_6001","registration":"watch"}
 *	{"event":"Response","id":2,"request":"DeviceOpen","result":"OK","device_handle":"1"}
 *
 * Names of requests and events are those of cti.h. What an application has not set or an event does
 * not have is left out. 
 */
#ifndef SIM_BRIDGE_BRIDGE_H
#define SIM_BRIDGE_BRIDGE_H

#include <jansson.h>
#include <stdio.h>

#include "ctimanager/client/cti.h"
#include "sim/verb/command.h"

int sim_bridge_command(struct sim_command *command, struct sim_error *err);
/* The requests and what each takes. */
void bridge_help(FILE *out);

/* A request has at most that many bytes. */
#define BRIDGE_LINE_MAX 65536

struct bridge {
	struct cti *cti;
	const struct sim_topology *topology; /* names of nodes; NULL: numbers only */
	json_t *asked; /* "17" (the library's number): the id that the request had */
	FILE *out;
	unsigned long line;		       /* of the input */
	bool providers[CTI_PROVIDERS_MAX + 1]; /* open, or being opened */
	/* The CTIManagers of each ProviderOpen; emptied when it is reported as unreachable. */
	uint8_t ctimanagers[CTI_PROVIDERS_MAX + 1][CTI_CTIMANAGERS_MAX];
	int open_seq[CTI_PROVIDERS_MAX + 1];
	bool brief[CTI_PROVIDERS_MAX + 1];
	bool exposed;			 /* to other machines, so default passwords are refused */
	uint32_t remote;		 /* the client's address; 0 = a trusted local one */
	const char *address, *certified; /* the values of --remote and --certified, or NULL */
	char key[CTI_KEY_MAX + 1];	 /* the file with that user's relay key */
	const char *refusal;		 /* why the current request was not sent, or NULL */
	const char *run_dir;
	bool inspected; /* the client has yet to reply */
};

/* ---- remote.c: a client that is not trusted ------------------------------------------------- */
/* Its input is not read while this many requests are unanswered, and their ids are short. */
#define BRIDGE_REMOTE_ASKED_MAX 4096
#define BRIDGE_REMOTE_ID_MAX	128
int bridge_remote_begin(struct bridge *b, const char *keys, struct sim_error *err);
/* Chooses the key of a ProviderOpen. Returns 0, or an error as cti.h does and b->refusal. */
int bridge_remote_login(struct bridge *b, struct cti_provider *how);
/* For a client on another computer, a loopback address means that computer. */
uint32_t bridge_media_address(const struct bridge *b, uint32_t ip);
const char *bridge_remote_text(const struct cti_event *event);

/* ---- request.c: what an application asks ---------------------------------------------------- */
/* One line; whatever is wrong with it is answered. */
void bridge_request(struct bridge *b, const char *line, size_t len);
/* The i-th request by its name, and what it takes: "provider device [registration]"; NULL past the
 * end. For the help and tests. */
const char *bridge_request_at(size_t i, char *takes, size_t size);

/* ---- handle.c ------------------------------------------------------------------------------- */
/* A device or line: "3"; a call: "2|17"; of another provider than the first: "2:3", "2:2|17". */
#define BRIDGE_HANDLE_SIZE 40
void bridge_handle_print(uint64_t handle, char text[BRIDGE_HANDLE_SIZE]);
bool bridge_handle_read(const char *text, uint64_t *handle);

/* ---- unreachable.c: a ProviderOpen that no CTIManager answers ------------------------------- */
/* Reports each one once. */
void bridge_report_unreachable(struct bridge *b);

/* ---- inspect.c: what the drill asks about the client ---------------------------------------- */
/* Handles SIM_INSPECT_SIGNAL. */
void bridge_inspect(struct bridge *b);
/* Returns whether the line is the client's reply. It gets no response. */
bool bridge_take_inspection(struct bridge *b, const json_t *line);

/* ---- event.c: what it is told --------------------------------------------------------------- */
void bridge_event(struct cti *cti, const struct cti_event *event);
/* Writes one object as one line and lets go of it. The caller flushes b->out. */
void bridge_put(struct bridge *b, json_t *object);

#endif
