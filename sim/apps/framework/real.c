/* The program of a kind on the real host: its command line, its file, and what its user has before him. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/msg/address.h"
#include "sdl/database.h"
#include "sdl/real.h"
#include "sim/apps/framework/app.h"
#include "sim/apps/framework/frame.h"
#include "sim/apps/framework/keep.h"
#include "sim/apps/framework/node_names.h"
#include "sim/base/gate.h"

struct arguments {
	const char *config;
	const char *clock;
	const char *keep;
	const char *folder;
	struct sim_gate gate;
	char set[4000]; /* "return { ... }" of --set */
};

enum { KEY_CONFIG = 0x400, KEY_CLOCK, KEY_SET, KEY_KEEP, KEY_FOLDER, KEY_GATE };

/* KEY=VALUE becomes a field; a number stays one. */
static void add_field(struct arguments *a, struct argp_state *state, const char *text)
{
	size_t key = strcspn(text, "=");
	const char *value = text + key + 1;
	size_t n = strlen(a->set);
	bool plain = text[key] && !strpbrk(text, "\"\\\n");
	bool number = plain && *value && !value[strspn(value, "0123456789")];

	if (!plain || n + strlen(text) + 40 > sizeof(a->set))
		argp_error(state, "--set takes KEY=VALUE, not '%s'", text);
	snprintf(a->set + n, sizeof(a->set) - n, number ? "%s%.*s = %s" : "%s%.*s = \"%s\"",
		 n ? ", " : "return { ", (int)key, text, value);
}

static error_t parse(int key, char *arg, struct argp_state *state)
{
	struct arguments *a = state->input;

	switch (key) {
	case KEY_CONFIG:
		a->config = arg;
		break;
	case KEY_FOLDER:
		a->folder = arg;
		break;
	case KEY_GATE:
		a->gate.folder = arg;
		break;
	case KEY_KEEP:
		a->keep = arg;
		break;
	case KEY_SET:
		add_field(a, state, arg);
		break;
	case KEY_CLOCK:
		a->clock = arg;
		if (sim_app_clock_parse(arg) < 0)
			argp_error(state,
				   "--clock takes a time such as 18:30 or \"Sun 03:00\", not '%s'",
				   arg);
		break;
	case ARGP_KEY_END:
		if (a->config && *a->set)
			argp_error(state, "--set and --config cannot be combined");
		if (*a->set)
			strcat(a->set, " }");
		break;
	default:
		return ARGP_ERR_UNKNOWN;
	}
	return 0;
}

static const struct argp_option options[] = {
	{ "config", KEY_CONFIG, "FILE", 0,
	  "Configuration file: a path, or the name of a built-in one such as front-desk (see "
	  "applications.md in the manual)",
	  0 },
	{ "config-dir", KEY_FOLDER, "DIR", 0,
	  "Directory of the sound files that the configuration names (default: that of --config)",
	  0 },
	{ "gate", KEY_GATE, "DIR", OPTION_HIDDEN, NULL, 0 }, /* from the supervisor; see gate.h */
	{ "set", KEY_SET, "KEY=VALUE", 0,
	  "Set a configuration field instead of using --config; may be repeated", 0 },
	{ "clock", KEY_CLOCK, "TIME", 0,
	  "Start the application's clock at TIME, such as 18:30 or \"Sun 03:00\"", 0 },
	{ "keep", KEY_KEEP, "FILE", 0,
	  "File for state that survives a restart, such as the call history (default: in the run "
	  "directory)",
	  0 },
	{ NULL, 0, NULL, 0, NULL, 0 },
};

/* By the clock on the wall, which also knows summer time. */
static int64_t week_ms(void)
{
	struct timespec now;
	struct tm t;

	clock_gettime(CLOCK_REALTIME, &now);
	localtime_r(&now.tv_sec, &t);
	return (((t.tm_wday + 6) % 7 * 24 + t.tm_hour) * 60 + t.tm_min) * INT64_C(60000) +
	       t.tm_sec * 1000 + now.tv_nsec / 1000000;
}

static void print(struct sim_app *app, const struct Shown *m)
{
	int64_t minute = sim_app_week_ms(app->cti) / 60000 % (24 * 60);

	printf("%02d:%02d  %s%s%s\n", (int)(minute / 60), (int)(minute % 60), m->to ? m->to : "",
	       m->to ? " sees: " : "", m->text);
	fflush(stdout);
}

static const void *read_config(const struct sim_app_kind *kind, const struct arguments *a,
			       struct sim_memory *memory, struct sim_error *err)
{
	const char *config = a->config ? a->config : *a->set ? a->set : "return {}";
	char path[SIM_APP_PATH];
	char *text = sim_app_file_find(config, path, err);
	struct sim_app_file file = { .name = path, .text = text, .folder = a->folder };
	const struct sim_gate *before = sim_gate_set(a->gate.folder ? &a->gate : NULL);
	const void *settings = text ? sim_app_settings(kind, memory, &file, err) : NULL;

	sim_gate_set(before);
	free(text);
	return settings;
}

static bool keep(struct sim_app_options *o, const struct arguments *a,
		 const struct sdl_real_options *real)
{
	char path[SIM_APP_PATH];

	if (!o->kind->lasting_size || (!a->keep && !real->run_dir))
		return true;
	if (!a->keep)
		snprintf(path, sizeof(path), "%s/%s.keep", real->run_dir, real->config.name);
	o->lasting = sim_app_keep_open(o->kind, a->keep ? a->keep : path, !a->keep);
	return o->lasting != NULL;
}

struct beside {
	const struct sim_app_desk *desk;
	struct sim_app *app;
};

static int open_desk(void *arg, struct sdl_real *real)
{
	struct beside *b = arg;

	if (sdl_real_run_dir(real))
		sim_app_read_node_names(sdl_real_run_dir(real));
	return b->desk->open(b->app, real);
}

static void desk_ready(void *arg, struct sdl_real *real)
{
	struct beside *b = arg;

	b->desk->ready(b->app, real);
}

int sim_app_main(const struct sim_app_kind *kind, const struct sim_app_desk *desk, int argc,
		 char **argv)
{
	const struct argp_child more[] = { { .argp = desk ? desk->options : NULL }, { 0 } };
	struct argp argp = {
		.options = options, .parser = parse, .doc = kind->summary, .children = more
	};
	struct arguments a = { 0 };
	struct cti_arguments arguments;
	struct sim_app_options o = { .kind = kind, .week_ms = week_ms, .shown = print };
	struct sim_memory *memory = sim_memory_new();
	struct sdl_real_options real;
	struct beside beside = { .desk = desk };
	static struct sdl_database place;
	struct sim_error err;
	char why[600];
	int status;

	sdl_real_options_init(&real, SDL_APP_CTI, kind->name);
	real.of_node = kind->of_node;
	cti_parse(&arguments, &real, argc, argv, &argp, &a);
	o.settings = read_config(kind, &a, memory, &err);
	if (!arguments.provider.user || !o.settings) {
		fprintf(stderr, "%s: %s\n", argv[0],
			o.settings ? "--user is required; see --help" : err.text);
		sim_memory_free(&memory);
		return SDL_EXIT_USAGE;
	}
	o.provider = arguments.provider;
	o.cluster = real.cluster;
	o.clock = a.clock;
	if (desk && desk->shown)
		o.shown = desk->shown;
	if (!keep(&o, &a, &real)) {
		sim_memory_free(&memory);
		return SDL_EXIT_USAGE;
	}
	beside.app = sim_app_new(&o);
	sim_app_program(&real.config, beside.app);
	if (kind->resource)
		kind->resource(&real.resource, o.settings);
	if (kind->of_node && sdl_database_of_run(&real, &place, 0, why, sizeof(why)) < 0) {
		fprintf(stderr, "%s: %s\n", argv[0], why);
		return SDL_EXIT_USAGE;
	}
	real.resource.poll = NULL; /* it asks anew each time */
	if (desk && desk->open) {
		real.beside_open = open_desk;
		real.beside_ready = desk_ready;
		real.beside_arg = &beside;
	}
	status = sdl_real_run(&real);
	sim_app_destroy(&beside.app);
	sim_memory_free(&memory);
	return status;
}

struct cti *sim_app_cti(const struct sim_app *app)
{
	return app->cti;
}

void *sim_app_kept_data(const struct sim_app *app)
{
	return app->lasting;
}

static void post(struct sdl_real *real, uint16_t number, const void *m)
{
	uint8_t bytes[SIM_APP_COMMAND_MAX];
	int64_t n = sdl_pack(number, m, bytes, sizeof(bytes));
	uint8_t node = sdl_program_config(sdl_real_program(real))->node;
	struct sdl_envelope e = {
		.to = { .node = node, .app = SDL_APP_CTI, .type = APP_CTI_APPLICATION, .inst = 1 },
		.from = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS },
		.number = number,
		.len = n > 0 ? (uint32_t)n : 0,
		.bytes = bytes,
	};

	if (n >= 0)
		sdl_real_post(real, &e);
}

void sim_app_do(struct sdl_real *real, const AppCommand *m)
{
	post(real, SIG_AppCommand, m);
}

void sim_app_notify(struct sdl_real *real, const char *text)
{
	Shown m = SHOWN__INIT;

	m.text = (char *)text;
	post(real, SIG_Shown, &m);
}
