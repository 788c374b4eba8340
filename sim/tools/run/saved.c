/* --watch: waits until a scenario, or a file that one reads, is saved. */
#include "sim/tools/run/series.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/job.h"
#include "sim/base/output.h"
#include "sim/verb/command.h"

/* Polling also works for editors that replace the file, and on network file systems. */
#define POLL_US 200000

/* A file that is missing has no entry. Time stamps are only compared. */
static void add_stamp(void *stamps, const char *path)
{
	struct stat st;

	if (stat(path, &st) == 0)
		json_object_set_new_nocheck(
			stamps, path,
			json_pack("[I, I, I, I]", (json_int_t)st.st_ino, (json_int_t)st.st_size,
				  (json_int_t)st.st_mtim.tv_sec, (json_int_t)st.st_mtim.tv_nsec));
}

json_t *saved_look(const struct sim_command *c)
{
	json_t *stamps = json_object();
	struct sim_error unread;
	char **found = NULL;
	size_t n = 0;

	sim_output_each_input(add_stamp, stamps);
	if (sim_scenarios_find(c->rest, c->rest_n, &found, &n, &unread) < 0)
		return stamps;
	for (size_t i = 0; i < n; i++) {
		add_stamp(stamps, found[i]);
		free(found[i]);
	}
	free(found);
	return stamps;
}

json_t *saved_wait(const struct sim_command *c, json_t *before)
{
	json_t *changed = json_object(), *last = json_incref(before), *stamp;
	const char *path;

	fputs("Watching for changes. Press Ctrl-C to stop.\n", stderr);
	/* Two equal looks in a row mean that the editor has finished. */
	while (!*sim_job_signal && !json_object_size(changed)) {
		json_t *now;

		usleep(POLL_US);
		now = saved_look(c);
		json_object_foreach(json_equal(now, last) ? now : NULL, path,
				    stamp) if (!json_equal(stamp, json_object_get(before, path)))
			json_object_set_nocheck(changed, path, stamp);
		json_decref(last);
		last = now;
	}
	json_object_foreach(changed, path, stamp) fprintf(stderr, "\n%s was saved.\n", path);
	json_decref(last);
	json_decref(before);
	return changed;
}

void saved_select(struct series *s, const json_t *changed)
{
	size_t kept = 0;

	for (size_t i = 0; i < s->items_n; i++)
		kept += json_object_get(changed, s->items[i].path) != NULL;
	/* Any scenario may use a helper or topology. */
	if (!kept || kept < json_object_size(changed))
		return;
	kept = 0;
	for (size_t i = 0; i < s->items_n; i++)
		if (json_object_get(changed, s->items[i].path)) {
			s->items[kept++] = s->items[i];
		} else {
			free(s->items[i].path);
			free(s->items[i].bundle);
		}
	s->items_n = kept;
}
