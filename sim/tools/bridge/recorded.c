#include "sim/tools/bridge/recorded.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "ctimanager/client/client.h"
#include "sdl/view/fields.h"
#include "sim/host/record_dir.h"
#include "sim/host/run_dir.h"
#include "sim/tools/bridge/bridge.h"

#define FOLLOW_MS 10

/* Each libcti instance of each start of the application writes PREFIX<incarnation>.rec. */
struct log {
	char file[NAME_MAX + 1];
	struct sdl_record *record;
	struct sdl_record_cursor cursor;
	struct log *next;
};

struct follower {
	struct bridge bridge;
	char dir[SIM_RUN_DIR_SIZE];
	char prefix[SIM_NAME_SIZE + 8];
	struct log *logs; /* oldest first */
};

static bool is_event(const struct sdl_record_entry *entry)
{
	if (entry->kind != SDL_REC_SIGNAL || entry->to.type != APP_CTI_APPLICATION ||
	    !signal_def(entry->number))
		return false;
	for (enum cti_event_kind kind = CTI_RESPONSE + 1; kind < CTI_EVENT_KINDS; kind++)
		if (strcmp(cti_event_name(kind), signal_def(entry->number)->name) == 0)
			return true;
	return false;
}

static void print_new_events(struct follower *f, struct log *log)
{
	const struct sdl_record_entry *entry;

	while ((entry = sdl_record_next(log->record, &log->cursor))) {
		struct cti_event event = { 0 };
		struct cti_members members;
		ProtobufCMessage *message;

		if (!is_event(entry))
			continue;
		message = sdl_fields_unpack(entry->number, entry->payload, entry->payload_len);
		if (!message)
			continue;
		cti_event_fill(&event, entry->number, message);
		cti_event_members(&event, message, &members);
		bridge_event(f->bridge.cti, &event);
		cti_event_free(&event);
		sdl_fields_free(&message);
	}
	if (log->cursor.lost)
		fprintf(stderr, "(older events may be missing: %s has wrapped)\n", log->file);
	log->cursor.lost = 0;
}

static void open_if_new(struct follower *f, const char *file)
{
	struct log **end = &f->logs;
	struct sdl_record *record;
	char path[PATH_MAX];

	if (strncmp(file, f->prefix, strlen(f->prefix)) != 0 || fnmatch("*.rec", file, 0) != 0)
		return;
	for (; *end; end = &(*end)->next)
		if (strcmp((*end)->file, file) == 0)
			return;
	snprintf(path, sizeof(path), "%s/%s", f->dir, file);
	record = sdl_record_attach(path);
	if (!record)
		return; /* still being created */
	*end = checked_calloc(1, sizeof(**end));
	(*end)->record = record;
	snprintf((*end)->file, sizeof((*end)->file), "%s", file);
}

static void remove_log(struct log **link)
{
	struct log *log = *link;

	*link = log->next;
	sdl_record_destroy(&log->record);
	free(log);
}

/* Returns false once the cluster is gone. */
static bool catch_up(struct follower *f)
{
	struct dirent **files = NULL;
	int n = scandir(f->dir, &files, NULL, versionsort);

	for (int i = 0; i < n; i++) {
		open_if_new(f, files[i]->d_name);
		free(files[i]);
	}
	free(files);
	for (struct log **link = &f->logs; *link;) {
		bool pruned = !sim_run_dir_has(f->dir, (*link)->file);

		print_new_events(f, *link);
		if (pruned)
			remove_log(link);
		else
			link = &(*link)->next;
	}
	return fflush(stdout) == 0 && n >= 0;
}

int sim_events_command(struct sim_command *command, struct sim_error *err)
{
	const char *name = sim_command_value(command, "name");
	bool follow = sim_command_value(command, "follow") != NULL;
	struct follower f = { .bridge.out = stdout };
	const struct cti_app app = { .data = &f.bridge };
	struct pollfd hangup = { .fd = STDOUT_FILENO };
	struct sim_topology *topology = NULL;
	char path[SIM_RUN_DIR_SIZE + SIM_NAME_SIZE];

	if (sim_run_dir_find(f.dir, sim_cluster_name(command->cluster), err) < 0)
		return -1;
	if (strncmp(name, "app:", 4) == 0)
		name += 4;
	snprintf(path, sizeof(path), "app-%s.log", name);
	if (!sim_run_dir_has(f.dir, path))
		return sim_fail(err, SIM_USAGE,
				"there is no application '%s'; 'rehome applications' lists them",
				name);
	snprintf(path, sizeof(path), "%s/cluster.db", f.dir);
	if (sim_topology_read_only(&topology, path, err) < 0)
		return -1;
	snprintf(f.prefix, sizeof(f.prefix), "%s-%d.", name, SDL_APP_CTI);
	sim_record_dir_incomplete(f.dir, stderr);
	f.bridge.topology = topology;
	f.bridge.cti = cti_new(&app);
	prctl(PR_SET_NAME, "rehome-events"); /* by this name, the clock wakes it less often */
	while (catch_up(&f) && follow && poll(&hangup, 1, FOLLOW_MS) <= 0)
		;
	while (f.logs)
		remove_log(&f.logs);
	cti_destroy(&f.bridge.cti);
	sim_topology_destroy(&topology);
	return 0;
}
