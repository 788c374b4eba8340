/* The applications of a scenario: c:app, one that takes verbs, and c:spawn, any program. */
#include "sim/script/engine.h"

#include <lauxlib.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/data.h"
#include "sim/base/secret.h"
#include "sim/topology/nearest.h"
#include "sim/script/fiber.h"
#include "sim/script/files.h"
#include "sim/script/loops.h"
#include "sim/script/names.h"
#include "sim/script/refusal.h"
#include "sim/topology/site.h"

/* ---- options ------------------------------------------------------------------------- */

static size_t read_managers(lua_State *L, int options, const char *names[10])
{
	struct engine *e = engine_of(L);
	struct sim_nearest near;
	size_t n;

	if (lua_getfield(L, options, "ctimanagers") != LUA_TTABLE)
		engine_raise(L, SIM_USAGE,
			     "an application needs ctimanagers = { \"ccm1\", ... }, primary first");
	n = lua_rawlen(L, -1);
	if (n < 1 || n > 10)
		engine_raise(L, SIM_USAGE, "ctimanagers: expected 1 to 10 nodes, not %d", (int)n);
	for (size_t i = 0; i < n; i++) {
		lua_rawgeti(L, -1, (lua_Integer)i + 1);
		names[i] = lua_type(L, -1) == LUA_TSTRING ? engine_keep_text(L, -1) : "?";
		if (!sim_topology_node(engine_topology(e), names[i]))
			engine_blame(L, names[i], "ctimanagers: there is no node '%s' in %s%s",
				     names[i], engine_topology(e)->name,
				     sim_nearest_node(&near, engine_topology(e), names[i]));
		lua_pop(L, 1);
	}
	lua_pop(L, 1);
	return n;
}

const char *engine_option_text(lua_State *L, int options, const char *key)
{
	const char *text = NULL;

	if (lua_getfield(L, options, key) == LUA_TSTRING)
		text = engine_keep_text(L, -1);
	else if (!lua_isnil(L, -1))
		engine_raise(L, SIM_USAGE, "%s is a %s, not a string", key, luaL_typename(L, -1));
	lua_pop(L, 1);
	sim_secret_add_field(key, text);
	return text;
}

/* Accepts only a boolean, because Lua would take 0 and "false" for true. */
bool engine_option_flag(lua_State *L, int options, const char *key, bool absent)
{
	bool flag = absent;

	if (lua_getfield(L, options, key) == LUA_TBOOLEAN)
		flag = lua_toboolean(L, -1);
	else if (!lua_isnil(L, -1))
		engine_blame(L, key, "%s must be true or false", key);
	lua_pop(L, 1);
	return flag;
}

static void no_option(lua_State *L, const char *key, const char *const *known)
{
	struct sim_nearest near;

	sim_nearest_begin(&near, key);
	for (; *known; known++)
		sim_nearest_try(&near, *known);
	engine_blame(L, key, "there is no option '%s'%s", key, sim_nearest_says(&near));
}

void engine_check_options(lua_State *L, int options, const char *const *known)
{
	for (lua_pushnil(L); lua_next(L, options); lua_pop(L, 1)) {
		bool found = false;

		for (const char *const *k = known; lua_type(L, -2) == LUA_TSTRING && *k; k++)
			found = found || !strcmp(*k, lua_tostring(L, -2));
		if (!found)
			no_option(L, lua_type(L, -2) == LUA_TSTRING ? lua_tostring(L, -2) : "?",
				  known);
	}
}

static const char *read_site(lua_State *L, int options, const char *app)
{
	struct engine *e = engine_of(L);
	const char *site = engine_option_text(L, options, "site");

	if (sim_site_for_app(engine_topology(e), app, site, &e->err) < 0)
		engine_raise_error(L, &e->err);
	return site;
}

void engine_add_app(lua_State *L, const char *name)
{
	struct engine *e = engine_of(L);

	if (engine_app_known(e, name))
		engine_blame(L, name, "application '%s' already exists", name);
	if (e->apps_n == ENGINE_APPS_MAX)
		engine_blame(L, name, "a scenario can have at most %d applications",
			     ENGINE_APPS_MAX);
	if (strlen(name) > 40)
		engine_blame(L, name, "the application name '%s' is longer than 40 bytes", name);
	snprintf(e->apps[e->apps_n++], SIM_NAME_SIZE, "%s", name);
}

/* ---- its provider --------------------------------------------------------------------- */

#define PROVIDER_NS 5000000000LL

struct provider {
	struct engine *e;
	const struct sim_program *program;
	size_t next;
	bool settled;
};

static bool settles(const struct provider *p, const struct sim_event *event)
{
	bool refused = false;
	ProtobufCMessage *m;

	if (event->kind != SIM_EVENT_SIGNAL || event->to.node != p->program->node ||
	    event->to.app != p->program->app || event->to.type != APP_CTI_APPLICATION)
		return false;
	if (event->number != SIG_Response)
		return event->number == SIG_ProviderInService ||
		       event->number == SIG_ProviderClosed;
	m = sdl_fields_unpack(event->number, event->bytes, event->len);
	if (m)
		refused = ((Response *)m)->result != 0;
	sdl_fields_free(&m);
	return refused;
}

static bool settled(void *arg)
{
	struct provider *p = arg;
	struct sim_history *h = p->e->history;

	sim_history_update(h);
	for (; p->next < sim_history_n(h); p->next++)
		p->settled = p->settled || settles(p, sim_history_at(h, p->next));
	return p->settled || p->program->state == SIM_DOWN;
}

static int provider_told(lua_State *L, int status, lua_KContext ctx)
{
	/* One whose CTIManagers are all down goes on trying; that is no error. */
	(void)status;
	(void)ctx;
	lua_pop(L, 1);
	return 1;
}

/* The longest time by which a CTIManager delays the opening of a provider. */
static int64_t open_ns(const struct engine *e)
{
	struct param_set params;

	sim_host_params(e->host, 0, &params);
	return param_ns(&params, PARAM_PROVIDER_OPEN_TIME) +
	       param_ns(&params, PARAM_DIRECTORY_SERVER_TIMEOUT) *
		       (int64_t)engine_topology(e)->directory_servers_n +
	       param_ns(&params, PARAM_PROVIDER_OPEN_DEVICE_TIME) *
		       (int64_t)engine_topology(e)->devices_n;
}

/* Waits until its provider is in service or refused, for a while, and then returns what is on top of the
 * stack. */
int engine_wait_app(lua_State *L, const struct sim_program *program)
{
	struct engine *e = engine_of(L);
	struct provider *p = lua_newuserdatauv(L, sizeof(*p), 0);

	*p = (struct provider){ .e = e, .program = program, .next = e->view.from };
	return engine_wait(L, settled, p, sim_host_now(e->host) + PROVIDER_NS + open_ns(e),
			   provider_told);
}

/* ---- its start ------------------------------------------------------------------------ */

void engine_introduce_app(struct engine *e, const struct sim_app_spec *spec)
{
	const unsigned kinds = NAME_DEVICE | NAME_NUMBER | NAME_PARTITION | NAME_USER;
	char path[SIM_APP_PATH];
	struct sim_error unread;
	const struct sim_gate *before = sim_gate_set(spec->gate ? spec->gate : sim_gate());
	char *config = spec->config && !spec->config_text
			       ? sim_app_file_find(spec->config, path, &unread)
			       : NULL;

	sim_gate_set(before);
	names_introduce(e, NAME_USER, spec->user);
	names_introduce_words(e, kinds, config ? config : spec->config_text);
	free(config);
	for (const char *const *word = spec->command; word && *word; word++)
		names_introduce_words(e, kinds, *word);
	for (const char *const *word = spec->environment; word && *word; word++)
		names_introduce_words(e, kinds, *word);
}

/* Pushes the table of the applications that the scenario has started, by name. */
static void push_started(lua_State *L)
{
	luaL_getsubtable(L, LUA_REGISTRYINDEX, "started applications");
}

/* options: the place of the table that may say wait = false. Returns the application. */
static int start(lua_State *L, const struct sim_app_spec *spec, int options, const char *what)
{
	struct engine *e = engine_of(L);
	struct sim_program *p = NULL;
	struct actor *actor;
	char login[SIM_NAME_SIZE];
	const bool wait = engine_option_flag(L, options, "wait", true);

	loops_step(L);
	engine_introduce_app(e, spec);
	if (e->mode == ENGINE_RUN) {
		engine_act(e, what, false);
		if (sim_host_app(e->host, spec, &p, &e->err) < 0)
			engine_raise(L, (enum sim_exit)e->err.status, "%.2000s", e->err.text);
		snprintf(login, sizeof(login), "login of %s", spec->name);
		if (!spec->command)
			actions_await_login(e->actions, refusals_track(L, NULL, login), p->node);
	}
	actor = engine_push_actor(L, ACTOR_APP, spec->name);
	actor->spawned = spec->command != NULL;
	actor->subject = sim_subject_of_kind(spec->kind);
	push_started(L);
	lua_pushvalue(L, -2);
	lua_setfield(L, -2, spec->name);
	lua_pop(L, 1);
	return p && wait ? engine_wait_app(L, p) : 1;
}

/* ---- c:app --------------------------------------------------------------------------- */

/* What a kind that ships with the cluster is to do: a name, a path, a text or a table, which is kept as a
 * text on the stack. */
static const char *read_config(lua_State *L, int options)
{
	char *text;

	if (lua_getfield(L, options, "config") != LUA_TTABLE)
		return lua_isnil(L, -1) ? NULL : engine_option_text(L, options, "config");
	text = sim_data_print(L, lua_gettop(L));
	if (!text)
		engine_blame(L, "config", "config may contain only " SIM_DATA_PRINTABLE);
	lua_pushstring(L, text);
	free(text);
	return lua_tostring(L, -1);
}

static void find_files(lua_State *L, struct sim_app_spec *spec)
{
	char folder[PATH_MAX];

	if (spec->key && strchr(spec->key, '/'))
		spec->key = files_input(engine_of(L), spec->key);
	if (spec->config && sim_app_config_is_path(spec->config)) {
		spec->config = files_input(engine_of(L), spec->config);
	} else if (spec->config && strstr(spec->config, ".wav")) {
		/* Sounds are relative to the configuration, so it needs a path. */
		spec->config_text = spec->config;
		spec->config = lua_pushfstring(L, "%s(config)", files_folder(engine_of(L), folder));
	}
}

/* "ccm1:webdialer": of a node that has it activated, or will have. */
static bool is_service(const struct sim_topology *t, const char *name)
{
	const char *colon = strchr(name, ':');
	char node[SIM_NAME_SIZE];

	snprintf(node, sizeof(node), "%.*s", colon ? (int)(colon - name) : 0, name);
	return colon && !strcmp(colon, ":webdialer") && sim_topology_node(t, node) > 0;
}

/* An application that the topology or the scenario has started. */
static int existing_app(lua_State *L, const char *name)
{
	const struct sim_topology *t = engine_topology(engine_of(L));
	struct sim_nearest near;

	if (is_service(t, name)) {
		engine_push_actor(L, ACTOR_APP, name)->subject = SIM_ON_WEBDIALER;
		return 1;
	}
	push_started(L);
	if (lua_getfield(L, -1, name) != LUA_TNIL)
		return 1;
	lua_pop(L, 2);
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < t->apps_n; i++) {
		sim_nearest_try(&near, t->apps[i].name);
		if (strcmp(t->apps[i].name, name) != 0)
			continue;
		engine_push_actor(L, ACTOR_APP, name)->subject =
			sim_subject_of_kind(t->apps[i].kind);
		return 1;
	}
	engine_blame(L, name,
		     "%s has no application '%s'%s\n"
		     "to start one, write c:app(\"ivr\", { user = \"ivr\", ctimanagers = { "
		     "\"ccm1\", \"ccm2\" } })",
		     t->name, name, sim_nearest_says(&near));
}

static void check_user(lua_State *L, const struct sim_app_spec *spec)
{
	const struct sim_topology *t = engine_topology(engine_of(L));
	struct sim_nearest near;

	if (spec->user && !spec->password && !sim_topology_user(t, spec->user))
		engine_blame(L, spec->user,
			     "there is no user '%s' in %s (give a password to attempt the login "
			     "anyway)%s",
			     spec->user, t->name, sim_nearest_user(&near, t, spec->user));
}

int engine_new_app(lua_State *L)
{
	static const char *const known[] = { "user",   "password", "ctimanagers", "heartbeat",
					     "kind",   "wait",	   "key",	  "instance",
					     "config", "clock",	   "extended",	  "site",
					     NULL };
	struct engine *e = engine_of(L);
	const char *names[10];
	struct sim_app_spec spec = { .ctimanagers = names };
	const char *heartbeat;
	char what[100];

	spec.name = luaL_checkstring(L, 2);
	engine_line_at(e, engine_line(L))->introductions--;
	if (!lua_istable(L, 3))
		return existing_app(L, spec.name);
	engine_check_options(L, 3, known);
	spec.user = engine_option_text(L, 3, "user");
	sim_secret_exempt(spec.user);
	spec.password = engine_option_text(L, 3, "password");
	spec.instance = engine_option_text(L, 3, "instance");
	spec.kind = engine_option_text(L, 3, "kind");
	spec.key = engine_option_text(L, 3, "key");
	spec.clock = engine_option_text(L, 3, "clock");
	spec.site = read_site(L, 3, spec.name);
	spec.config = read_config(L, 3);
	find_files(L, &spec);
	spec.extended = engine_option_flag(L, 3, "extended", false);
	if (sim_app_spec_check(&spec, &e->err) < 0)
		engine_raise_error(L, &e->err);
	heartbeat = engine_option_text(L, 3, "heartbeat");
	spec.heartbeat_s = heartbeat ? (int)(sim_time_parse(heartbeat) / 1000000000) : 0;
	if (heartbeat && spec.heartbeat_s < 1)
		engine_blame(L, heartbeat, "heartbeat \"%s\" must be a time of at least one second",
			     heartbeat);
	spec.ctimanagers_n = read_managers(L, 3, names);
	if (!spec.user)
		spec.user = spec.name;
	check_user(L, &spec);
	engine_add_app(L, spec.name);
	snprintf(what, sizeof(what), "start application %s", spec.name);
	return start(L, &spec, 3, what);
}

/* ---- c:spawn ------------------------------------------------------------------------- */

#define WORDS_MAX     64
#define VARIABLES_MAX 32

/* The texts are kept, or stay on the stack until it is started. */
struct spawning {
	const char *command[WORDS_MAX + 1];
	const char *environment[VARIABLES_MAX + 1];
	const char *managers[10];
	char line[300]; /* the command, for people */
};

/* Other words, such as "test", are too likely to name a file by accident. */
static const char *find_word(lua_State *L, const char *word)
{
	return strpbrk(word, "/.") && *word != '-' ? files_input(engine_of(L), word) : word;
}

/* Pushes the command with the paths of its files, unless the shell may give its words another meaning. */
static const char *find_words(lua_State *L, const char *command)
{
	if (strpbrk(command, "\"'\\;&|<>()`$\n"))
		return command;
	lua_pushliteral(L, "");
	for (const char *p = command; *p; p += strspn(p, " ")) {
		const char *word = lua_pushlstring(L, p, strcspn(p, " "));
		const char *path = find_word(L, word);

		p += strlen(word);
		lua_pushfstring(L, "%s ", strcmp(path, word) ? SHELL_WORD(path) : word);
		lua_remove(L, -2);
		lua_concat(L, 2);
	}
	return lua_tostring(L, -1);
}

/* A text goes to a shell, which gives its place to the program if it is only one. */
static void read_command(lua_State *L, struct spawning *s)
{
	lua_Integer n;

	if (lua_getfield(L, 2, "cmd") == LUA_TSTRING) {
		s->command[0] = "/bin/sh";
		s->command[1] = "-c";
		s->command[2] = find_words(L, lua_tostring(L, -1));
		return;
	}
	n = lua_istable(L, -1) ? (lua_Integer)lua_rawlen(L, -1) : 0;
	if (n < 1 || n > WORDS_MAX)
		engine_raise(L, SIM_USAGE,
			     "spawn: write c:spawn { cmd = { \"python3\", \"ivr.py\" } }, with the "
			     "program and up to %d arguments",
			     WORDS_MAX - 1);
	for (lua_Integer i = 0; i < n; i++) {
		if (lua_rawgeti(L, -1, i + 1) != LUA_TSTRING)
			engine_raise(L, SIM_USAGE, "spawn: element %d of cmd is a %s, not a string",
				     (int)i + 1, luaL_typename(L, -1));
		s->command[i] = find_word(L, engine_keep_text(L, -1));
		lua_pop(L, 1);
	}
}

/* Makes the line that messages show of the command. */
static void describe_command(lua_State *L, struct spawning *s)
{
	size_t size;
	char *line, *hidden;
	FILE *f = checked_memstream(&line, &size);

	sim_secret_add_from_words(s->command);
	sim_secret_add_from_words(s->environment);
	if (lua_getfield(L, 2, "cmd") == LUA_TSTRING)
		fputs(lua_tostring(L, -1), f);
	else
		for (const char *const *word = s->command; *word; word++)
			fprintf(f, "%s%s", word == s->command ? "" : " ", *word);
	lua_pop(L, 1);
	fclose(f);
	hidden = sim_secret_hide(line, SIM_TEXT_COMMAND);
	snprintf(s->line, sizeof(s->line), "%s", hidden);
	free(hidden);
	free(line);
}

static void read_environment(lua_State *L, struct spawning *s)
{
	int env = lua_gettop(L) + 1;
	int n = 0;

	if (lua_getfield(L, 2, "env") == LUA_TNIL)
		return;
	if (!lua_istable(L, env))
		engine_raise(L, SIM_USAGE, "spawn: write env = { NAME = \"value\" }");
	lua_newtable(L); /* keeps the texts */
	for (lua_pushnil(L); lua_next(L, env); lua_pop(L, 1)) {
		if (lua_type(L, -2) != LUA_TSTRING || lua_type(L, -1) != LUA_TSTRING ||
		    strchr(lua_tostring(L, -2), '=') || n == VARIABLES_MAX)
			engine_raise(
				L, SIM_USAGE,
				"spawn: env must map names to strings, with at most %d entries",
				VARIABLES_MAX);
		s->environment[n++] =
			lua_pushfstring(L, "%s=%s", lua_tostring(L, -2), lua_tostring(L, -1));
		lua_rawseti(L, env + 1, n);
	}
}

/* Unless told: those of all nodes that have one. */
static size_t all_managers(const struct sim_topology *t, const char *names[10])
{
	size_t n = 0;

	for (size_t i = 0; i < t->nodes_n && n < 10; i++)
		if (t->nodes[i].ctimanager)
			names[n++] = t->nodes[i].name;
	return n;
}

/* "python3 tests/ivr.py" has nothing better to be called by than its program. */
static const char *name_of(lua_State *L, const struct spawning *s)
{
	const char *name = engine_option_text(L, 2, "name");
	const char *slash = strrchr(s->command[0], '/');

	return name ? name : slash ? slash + 1 : s->command[0];
}

/* Commands are run where somebody has said that they may be, and on the real host only. */
static void may_spawn(lua_State *L, const struct spawning *s)
{
	struct engine *e = engine_of(L);

	e->run->spawns = true;
	if (e->run->options.real && !e->run->options.allow_spawn)
		engine_blame(
			L, "spawn",
			"spawn runs a command on this machine: %s\nadd --allow-spawn if you trust "
			"this scenario",
			s->line);
	if (e->mode == ENGINE_CHECK || e->run->options.real)
		return;
	/* What follows depends on the program: there is nothing more to rehearse. */
	if (!e->bundle)
		engine_raise(L, SIM_PASSED, "the rehearsal ends here");
	engine_blame(L, "spawn",
		     "spawn runs an external program, which cannot run in virtual time: add "
		     "--host=real");
}

/* beside "answer.py": the absolute path of that name in the scenario's folder. */
int engine_beside(lua_State *L)
{
	const char *name = luaL_checkstring(L, 1);
	char path[PATH_MAX];

	if (!*files_folder(engine_of(L), path))
		engine_raise(L, SIM_USAGE, "beside: the scenario is not in a folder");
	lua_pushfstring(L, "%s%s", path, name);
	return 1;
}

int engine_spawn(lua_State *L)
{
	static const char *const known[] = {
		"cmd",	       "name", "user",	     "password", "env",
		"ctimanagers", "wait", "open_stdin", "site",	 NULL
	};
	struct engine *e = engine_of(L);
	struct spawning *s;
	struct sim_app_spec spec = { 0 };
	char what[400];

	if (!lua_istable(L, 2) || lua_gettop(L) != 2)
		engine_raise(L, SIM_USAGE,
			     "spawn: write c:spawn { cmd = { \"python3\", \"ivr.py\" }, user = "
			     "\"ivr\" }");
	engine_check_options(L, 2, known);
	s = lua_newuserdatauv(L, sizeof(*s), 0);
	memset(s, 0, sizeof(*s));
	read_command(L, s);
	read_environment(L, s);
	spec.password = engine_option_text(L, 2, "password");
	describe_command(L, s);
	engine_line_at(e, engine_line(L))->introductions--;
	may_spawn(L, s);
	spec.name = name_of(L, s);
	spec.site = read_site(L, 2, spec.name);
	spec.user = engine_option_text(L, 2, "user");
	check_user(L, &spec);
	if (lua_getfield(L, 2, "ctimanagers") == LUA_TNIL)
		spec.ctimanagers_n = all_managers(engine_topology(e), s->managers);
	else
		spec.ctimanagers_n = read_managers(L, 2, s->managers);
	spec.ctimanagers = s->managers;
	spec.command = s->command;
	spec.environment = s->environment;
	spec.open_stdin = engine_option_flag(L, 2, "open_stdin", false);
	engine_add_app(L, spec.name);
	snprintf(what, sizeof(what), "start %s: %s", spec.name, s->line);
	return start(L, &spec, 2, what);
}
