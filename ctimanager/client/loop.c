/* The library on the real host: cti_main(), and a host inside the application's own loop. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "common/base/crash.h"
#include "ctimanager/client/client.h"
#include "sdl/real.h"

struct loop {
	struct sdl_real_options options;
	struct sdl_real *real;
};

static void post_to_host(void *arg, const struct sdl_envelope *e)
{
	struct loop *loop = arg;

	sdl_real_post(loop->real, e);
}

/* ---- a loop of the application's own ------------------------------------------------------- */
struct cti *cti_open_sized(const struct cti_app *app, size_t app_size,
			   const struct cti_options *options, size_t options_size, char *why,
			   size_t why_size)
{
	struct cti_options whole;
	struct loop *loop = calloc(1, sizeof(*loop));
	struct cti *cti = cti_new(app);

	if (!loop)
		abort();
	crash_watch_memory();
	cti->app_size = app_size;
	options = cti_widen(&whole, sizeof(whole), options, options_size);
	sdl_real_options_init(&loop->options, SDL_APP_CTI, "app");
	loop->options.config.name = app->name ? app->name : "app";
	if (options) {
		loop->options.cluster = options->cluster;
		loop->options.config.node = options->node;
		loop->options.run_dir = options->run_dir;
		loop->options.keys = options->keys;
		loop->options.speed = options->speed ? options->speed : 1;
	}
	sdl_real_join(&loop->options);
	cti_program(&loop->options.config, cti);
	cti_set_post(cti, post_to_host, loop);
	cti->loop = loop;
	loop->real = sdl_real_open(&loop->options, why, why_size);
	if (!loop->real)
		cti_close(&cti);
	return cti;
}

void cti_close(struct cti **cti)
{
	struct loop *loop;

	if (!*cti)
		return;
	loop = (*cti)->loop;
	if (loop->real)
		sdl_real_close(&loop->real);
	if (loop->options.control_fd >= 0)
		close(loop->options.control_fd);
	free(loop);
	cti_destroy(cti);
	crash_unwatch_memory();
}

struct sdl_real *cti_real(const struct cti *cti)
{
	return ((const struct loop *)cti->loop)->real;
}

int cti_fd(const struct cti *cti)
{
	return sdl_real_fd(cti_real(cti));
}

bool cti_dispatch(struct cti *cti)
{
	return sdl_real_dispatch(cti_real(cti));
}

/* ---- a loop of the library's ---------------------------------------------------------------- */
enum { KEY_PASSWORD_FILE = 0x300, KEY_INSTANCE, KEY_HEARTBEAT, KEY_KIND, KEY_KEY, KEY_EXTENDED };

static const struct argp_option provider_options[] = {
	{ "user", 'u', "NAME", 0, "Log in to the CTIManager as this user", 0 },
	{ "password", 'p', "TEXT", 0, "The user's password", 0 },
	{ "password-file", KEY_PASSWORD_FILE, "FILE", 0,
	  "Read the password from the first line of FILE", 0 },
	{ "ctimanagers", 'm', "N,...", 0,
	  "Node numbers, addresses or names of the CTIManagers, primary first (default: 1)", 0 },
	{ "instance", KEY_INSTANCE, "NAME", 0,
	  "Name that distinguishes applications of the same user", 0 },
	{ "heartbeat", KEY_HEARTBEAT, "SECONDS", 0, "Heartbeat interval to request", 0 },
	{ "kind", KEY_KIND, "KIND", 0,
	  "Application type to declare: JTAPI, TAPI or DIRECT (default: JTAPI)", 0 },
	{ "key", KEY_KEY, "KEY", 0,
	  "Encrypt the connection; KEY is a key name or, if it contains '/', a key file", 0 },
	{ "extended", KEY_EXTENDED, NULL, 0, "Open an extended provider, as JTAPI does", 0 },
	{ NULL, 0, NULL, 0, NULL, 0 },
};

static void read_password(struct cti_arguments *a, struct argp_state *state, const char *path)
{
	FILE *f = fopen(path, "re");

	if (!f || !fgets(a->password, sizeof(a->password), f))
		argp_failure(state, SDL_EXIT_USAGE, f ? 0 : errno, "no password in %s", path);
	else
		fclose(f);
	a->password[strcspn(a->password, "\r\n")] = '\0';
	a->provider.password =
		a->password +
		(strncmp(a->password, "\xEF\xBB\xBF", 3) ? 0 : 3); /* skip a byte order mark */
}

/* The number of the node whose name is the first `length` bytes of text, or 0. */
static unsigned node_named(const char *text, size_t length)
{
	const char *names = getenv(SDL_JOIN_NODES);

	for (unsigned node = 1; length && names && *names && node <= SDL_NODES_MAX; node++) {
		size_t n = strcspn(names, ",");

		if (n == length && !strncasecmp(names, text, n))
			return node;
		names += n + (names[n] == ',');
	}
	return 0;
}

/* A node's number, its address, which tells the cluster too, or its name. Returns the length; 0 = none
 * of these. */
static int read_node(struct cti_arguments *a, const char *text, unsigned *node)
{
	unsigned cluster;
	int len = 0;

	if (sscanf(text, "127.%3u.0.%2u%n", &cluster, node, &len) == 2 && cluster >= 1 &&
	    cluster <= 254 && (!a->cluster || a->cluster == cluster))
		a->cluster = (uint8_t)cluster;
	else if (sscanf(text, "%2u%n", node, &len) < 1)
		len = 0;
	if ((!text[len] || text[len] == ',') && *node >= 1 && *node <= SDL_NODES_MAX)
		return len;
	len = (int)strcspn(text, ",");
	*node = node_named(text, (size_t)len);
	return *node ? len : 0;
}

/* False: there is something else in it, or there are too many. */
static bool read_nodes(struct cti_arguments *a, const char *text)
{
	unsigned n = 0;

	while (n < CTI_CTIMANAGERS_MAX && a->provider.ctimanagers[n])
		n++; /* the option may come several times */
	for (; *text; text += *text == ',') {
		unsigned node = 0;
		int len = n < CTI_CTIMANAGERS_MAX ? read_node(a, text, &node) : 0;

		if (!len)
			break;
		a->provider.ctimanagers[n++] = (uint8_t)node;
		text += len;
	}
	return !*text;
}

static void read_kind(struct cti_arguments *a, struct argp_state *state, const char *text)
{
	static const char *const kinds[] = { "JTAPI", "TAPI", "DIRECT" };

	for (int i = 0; i < 3; i++) {
		if (strcmp(text, kinds[i]) != 0)
			continue;
		a->provider.kind = (enum cti_kind)i;
		return;
	}
	argp_error(state, "--kind must be JTAPI, TAPI or DIRECT, not '%s'", text);
}

static void read_heartbeat(struct cti_arguments *a, struct argp_state *state, const char *text)
{
	char *end;
	unsigned long seconds = strtoul(text, &end, 10);

	if (end == text || *end || text[0] == '-' || seconds < 1 || seconds > 86400)
		argp_error(state, "--heartbeat takes 1 to 86400 seconds, not '%s'", text);
	a->provider.heartbeat_s = (uint32_t)seconds;
}

struct parse {
	struct cti_arguments *arguments;
	const struct argp *more; /* NULL = no further options */
	void *more_input;
};

static error_t parse_provider(int key, char *arg, struct argp_state *state)
{
	struct parse *parse = state->input;
	struct cti_arguments *a = parse->arguments;

	switch (key) {
	case ARGP_KEY_INIT:
		if (parse->more)
			state->child_inputs[0] = parse->more_input;
		break;
	case 'u':
		a->provider.user = arg;
		break;
	case 'p':
		a->provider.password = arg;
		break;
	case KEY_PASSWORD_FILE:
		read_password(a, state, arg);
		break;
	case 'm':
		if (!read_nodes(a, arg))
			argp_error(state,
				   "--ctimanagers takes up to %d nodes or addresses of one "
				   "cluster, such as 1,2 or 127.1.0.1,127.1.0.2, not '%s'; a node "
				   "name must be listed in " SDL_JOIN_NODES,
				   CTI_CTIMANAGERS_MAX, arg);
		break;
	case KEY_INSTANCE:
		a->provider.instance = arg;
		break;
	case KEY_HEARTBEAT:
		read_heartbeat(a, state, arg);
		break;
	case KEY_EXTENDED:
		a->provider.extended = true;
		break;
	case KEY_KIND:
		read_kind(a, state, arg);
		break;
	case KEY_KEY:
		a->provider.key = arg;
		break;
	default:
		return ARGP_ERR_UNKNOWN;
	}
	return 0;
}

/* What nobody has said is as the harness has it that started the program. */
static void read_environment(struct cti_arguments *a)
{
	const char *managers = getenv(SDL_JOIN_CTIMANAGERS), *password = getenv(SDL_JOIN_PASSWORD);

	if (!a->provider.ctimanagers[0] && managers)
		read_nodes(a, managers);
	if (a->provider.user)
		return;
	a->provider.user = getenv(SDL_JOIN_USER);
	if (a->provider.user && password)
		a->provider.password = password;
}

void cti_parse(struct cti_arguments *a, struct sdl_real_options *options, int argc, char **argv,
	       const struct argp *more, void *more_input)
{
	struct argp_child children[] = { { more, 0, NULL, 1 }, { NULL, 0, NULL, 0 } };
	struct argp argp = { .options = provider_options,
			     .parser = parse_provider,
			     .children = more ? children : NULL };
	struct parse parse = { a, more, more_input };

	memset(a, 0, sizeof(*a));
	a->provider.password = "";
	sdl_real_parse(options, argc, argv, &argp, &parse);
	read_environment(a);
	if (a->cluster)
		options->cluster = a->cluster;
	sdl_real_join(options);
	if (!options->cluster)
		options->cluster = 1;
	if (!a->provider.ctimanagers[0])
		a->provider.ctimanagers[0] = 1;
}

/* ---- nobody answers -------------------------------------------------------------------------- */

static struct cti *cti_in(const struct sdl_real_options *options)
{
	const struct cti_context *context = options->config.context;

	return context->cti;
}

static int wait_for_answer(void *arg, struct sdl_real *real)
{
	const struct itimerspec once = { .it_value.tv_sec = CTI_UNANSWERED_MS / 1000 };
	struct cti *cti = cti_in(arg);

	(void)real;
	cti->unanswered = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
	timerfd_settime(cti->unanswered, 0, &once, NULL);
	return cti->unanswered;
}

static void tell_unanswered(void *arg, struct sdl_real *real)
{
	const struct sdl_real_options *options = arg;
	const struct cti *cti = cti_in(options);
	char net[20], list[200];
	uint64_t times;

	(void)real;
	if (read(cti->unanswered, &times, sizeof(times)) < 0)
		return;
	snprintf(net, sizeof(net), "127.%u.0.", options->cluster);
	cti_list_ctimanagers(cti->provider, net, list, sizeof(list));
	for (const struct cti_asked *asked = cti->asked; asked; asked = asked->hh.next)
		if (asked->signal == SIG_ClientProviderOpen) {
			fprintf(stderr, "%s: no CTIManager answers at %s; trying again\n",
				cti->name, list);
			return;
		}
}

void cti_tell_unanswered(struct sdl_real_options *options)
{
	if (!cti_in(options)->provider)
		return;
	options->beside_open = wait_for_answer;
	options->beside_ready = tell_unanswered;
	options->beside_arg = options;
}

int cti_main_sized(const struct cti_app *app, size_t app_size, int argc, char **argv)
{
	struct sdl_real_options options;
	struct cti_arguments arguments;
	struct cti *cti = cti_new(app);
	int status;

	cti->app_size = app_size;
	/* What it has said is to be read when it hangs or was killed, in a file, too. */
	setvbuf(stdout, NULL, _IOLBF, 0);
	sdl_real_options_init(&options, SDL_APP_CTI, app->name ? app->name : "app");
	cti_parse(&arguments, &options, argc, argv, NULL, NULL);
	if (arguments.provider.user)
		cti_set_provider(cti, &arguments.provider);
	cti_program(&options.config, cti);
	cti_tell_unanswered(&options);
	status = sdl_real_run(&options);
	cti_destroy(&cti);
	return status;
}
