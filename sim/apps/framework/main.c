/* main.c - the program ctiapp on the real host. */
#include <argp.h>
#include <stdio.h>

#include "ctimanager/client/program.h"
#include "sdl/real.h"
#include "sim/apps/framework/app.h"

static const struct argp about = {
	.doc = "Run a CTI application that is controlled by scenarios and rehome commands."
};

int main(int argc, char **argv)
{
	struct sdl_real_options o;
	struct cti_arguments arguments;
	struct sim_app_options options = { 0 };
	struct sim_app *app;
	int status;

	sdl_real_options_init(&o, SDL_APP_CTI, "app");
	cti_parse(&arguments, &o, argc, argv, &about, NULL);
	if (!arguments.provider.user) {
		fprintf(stderr, "%s: --user is required; see --help\n", argv[0]);
		return SDL_EXIT_USAGE;
	}
	options.provider = arguments.provider;
	options.cluster = o.cluster;
	app = sim_app_new(&options);
	sim_app_program(&o.config, app);
	cti_tell_unanswered(&o);
	status = sdl_real_run(&o);
	sim_app_destroy(&app);
	return status;
}
