/* main.c - the program webdialer on the real host. */
#include <stdio.h>

#include "sim/apps/webdialer/directory.h"
#include "sim/apps/webdialer/server.h"

extern const struct sim_app_kind sim_webdialer;

/* In this program, the directory also has a log for its warnings. */
static void serve_and_warn(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	const WebdialerQuery *q = request->msg;

	if (!wd_directory_answer(resource, q, a))
		fprintf(stderr,
			"webdialer: user %s has too many phones or lines; some are omitted\n",
			q->party ? q->party : q->user);
}

int main(int argc, char **argv)
{
	struct sdl_type directory = wd_directory;
	const struct sdl_type *const types[] = { &directory, NULL };
	struct sim_app_kind kind = sim_webdialer;

	directory.serve = serve_and_warn;
	kind.types = types;
	return sim_app_main(&kind, &wd_server, argc, argv);
}
