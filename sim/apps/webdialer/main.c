/* main.c - the program webdialer on the real host. */
#include <stdio.h>
#include <string.h>

#include "sim/apps/webdialer/directory.h"
#include "sim/apps/webdialer/secret.h"
#include "sim/apps/webdialer/server.h"

extern const struct sim_app_kind sim_webdialer;

/* The HTTPS server encrypts passwords, so in this program the directory decrypts them first. */
static void serve_sealed(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	const WebdialerQuery *q = request->msg;
	char password[SECRET_MAX + 1];
	bool opened = q->password && secret_open(q->password, password);

	if (!wd_directory_answer(resource, q, opened ? password : NULL, a))
		fprintf(stderr,
			"webdialer: user %s has too many phones or lines; some are omitted\n",
			q->party ? q->party : q->user);
	explicit_bzero(password, sizeof(password));
}

int main(int argc, char **argv)
{
	struct sdl_type directory = wd_directory;
	const struct sdl_type *const types[] = { &directory, NULL };
	struct sim_app_kind kind = sim_webdialer;

	directory.serve = serve_sealed;
	kind.types = types;
	return sim_app_main(&kind, &wd_server, argc, argv);
}
