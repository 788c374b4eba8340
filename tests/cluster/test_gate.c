/* The files that a lesson or a database can reach. The test notes each use of a folder outside. */
#include "sim/admin/admin.h"
#include "sim/admin/kind.h"
#include "sim/admin/work.h"
#include "sim/base/fork.h"
#include "sim/base/gate.h"
#include "sim/host/run_dir.h"
#include "sim/media/wav.h"
#include "sim/script/script.h"
#include "sim/topology/topology_field.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define OUTSIDE "outside/x.lua"
#define MENU(fields, menu_fields)                                                                  \
	"{ route_point = 'CTIRP_5000', ports = { 'CTIP_6001' }, " fields                           \
	" menus = { m = { say = 'x', " menu_fields " } } }"

static char place[] = "/tmp/rehome-gate-XXXXXX", home[PATH_MAX], outside[PATH_MAX], own[PATH_MAX];
static const struct sim_gate gate = { own, NULL };

/* ---- the files that this program opens ------------------------------------------------------- */

/* inotify would also report other processes, such as one that lists /tmp. So the functions below
 * replace those of the C library, for Rehome and for the libraries that it uses. */

static char outside_folder[PATH_MAX];
static atomic_bool *opened_outside; /* shared with the copies that a simulation forks */

static int note(int fd)
{
	char link[40], path[PATH_MAX] = "";

	if (fd < 0 || !outside_folder[0])
		return fd;
	snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
	if (readlink(link, path, sizeof(path) - 1) > 0 && strstr(path, outside_folder) == path)
		*opened_outside = true;
	return fd;
}

static FILE *note_stream(FILE *stream)
{
	if (stream)
		note(fileno(stream));
	return stream;
}

static int open_and_note(int folder, const char *path, int flags, va_list rest)
{
	const bool creates = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE;
	const mode_t mode = creates ? va_arg(rest, mode_t) : 0;

	return note((int)syscall(SYS_openat, folder, path, flags | O_LARGEFILE, mode));
}

static int noting_openat(int folder, const char *path, int flags, ...)
{
	va_list rest;
	int fd;

	va_start(rest, flags);
	fd = open_and_note(folder, path, flags, rest);
	va_end(rest);
	return fd;
}

static int noting_open(const char *path, int flags, ...)
{
	va_list rest;
	int fd;

	va_start(rest, flags);
	fd = open_and_note(AT_FDCWD, path, flags, rest);
	va_end(rest);
	return fd;
}

static FILE *noting_fopen(const char *path, const char *mode)
{
	typeof(fopen) *original = dlsym(RTLD_NEXT, "fopen64");

	return note_stream(original(path, mode));
}

static DIR *noting_opendir(const char *path)
{
	typeof(opendir) *original = dlsym(RTLD_NEXT, "opendir");
	DIR *folder = original(path);

	if (folder)
		note(dirfd(folder));
	return folder;
}

#define REPLACE(name, by) [[gnu::alias(#by)]] extern typeof(by) replaced##name __asm__(#name)

REPLACE(open, noting_open);
REPLACE(open64, noting_open);
REPLACE(openat, noting_openat);
REPLACE(openat64, noting_openat);
REPLACE(fopen, noting_fopen);
REPLACE(fopen64, noting_fopen);
REPLACE(opendir, noting_opendir);

/* With _FORTIFY_SOURCE, a call without a mode goes to these. */
static int fortified_open(const char *path, int flags)
{
	return noting_open(path, flags);
}

static int fortified_openat(int folder, const char *path, int flags)
{
	return noting_openat(folder, path, flags);
}

REPLACE(__open_2, fortified_open);
REPLACE(__open64_2, fortified_open);
REPLACE(__openat_2, fortified_openat);
REPLACE(__openat64_2, fortified_openat);

/* Whether this program has opened or created a file outside since the last call. */
static bool escaped(void)
{
	return atomic_exchange(opened_outside, false);
}

/* ---- the fixture ----------------------------------------------------------------------------- */

__attribute__((format(printf, 2, 3))) static void put(const char *name, const char *format, ...)
{
	FILE *f = fopen(name, "w");
	va_list ap;

	ck_assert_ptr_nonnull(f);
	va_start(ap, format);
	vfprintf(f, format, ap);
	va_end(ap);
	fclose(f);
}

static void put_sound(const char *name)
{
	static const int16_t samples[80];

	ck_assert_int_eq(sim_wav_create(name, &verbs.err), 0);
	ck_assert_int_eq(sim_wav_append(name, samples, 80, &verbs.err), 0);
}

static void set_up(void)
{
	ck_assert(getcwd(home, sizeof(home)) && mkdtemp(place) && chdir(place) == 0);
	ck_assert(mkdir("own", 0700) == 0 && mkdir("outside", 0700) == 0);
	put(OUTSIDE, "return {}");
	put("own/l.lua", "\n");
	ck_assert_ptr_nonnull(realpath(OUTSIDE, outside));
	sim_gate_folder(own, "own/l.lua");
	opened_outside = sim_shared_new(sizeof(*opened_outside));
	ck_assert_ptr_nonnull(realpath("outside", outside_folder));
}

static void tear_down(void)
{
	sim_gate_set(NULL);
	outside_folder[0] = '\0';
	sim_shared_free(opened_outside, sizeof(*opened_outside));
	ck_assert_int_eq(chdir(home), 0);
	sim_remove_tree(place);
	memset(place + strlen(place) - 6, 'X', 6);
}

/* Runs the attempts without the gate, which proves that they reach files, and then with it. */
static void check_attempts(int (*attempt_all)(char *last, size_t size), int at_least)
{
	char last[500] = "";

	ck_assert_int_ge(attempt_all(last, sizeof(last)), at_least);
	sim_gate_set(&gate);
	ck_assert_msg(attempt_all(last, sizeof(last)) == 0, "%s passes the gate", last);
}

START_TEST(only_the_accesses_of_this_program_are_noted)
{
	ck_assert_int_eq(system("ls -R outside >/dev/null && cat " OUTSIDE " >outside/copy"), 0);
	put("own/other", "\n");
	ck_assert(!escaped());

	ck_assert_int_eq(close(open(OUTSIDE, O_RDONLY)), 0);
	ck_assert(escaped());
	ck_assert_int_eq(closedir(opendir("outside")), 0);
	ck_assert(escaped());
	put("own/../outside/new", "\n");
	ck_assert(escaped());
	put_sound("outside/new.wav");
	ck_assert(escaped());
	ck_assert(!escaped());
}
END_TEST

/* ---- every argument and field ---------------------------------------------------------------- */

static void run_with_path(const struct sim_verb *verb, unsigned at)
{
	static const char *const subjects[SIM_SUBJECTS] = {
		"", "SEP000000000001", "ivr", "desk", "ccm1:webdialer", "reception"
	};
	static const char *const values[] = {
		[SIM_ARG_TARGET] = "ccm3", [SIM_ARG_NODE] = "ccm1",	   [SIM_ARG_USER] = "ivr",
		[SIM_ARG_DIGITS] = "1002", [SIM_ARG_DEVICE] = "CTIP_6001", [SIM_ARG_COUNT] = "1",
		[SIM_ARG_PROGRAM] = NULL
	};
	struct sim_call call = { .verb = verb,
				 .host = verbs.host,
				 .subject = subjects[verb->subject],
				 .out = fopen("/dev/null", "w"),
				 .err = &verbs.err };

	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		if (verb->args[i].use == SIM_NEEDED)
			call.args[i] =
				values[verb->args[i].type] ? values[verb->args[i].type] : "x";
	if (verb->run == sim_do_start_app) {
		call.args[0] = "other";
		call.args[sim_verb_option(verb, "kind", 4)] = "ivr";
		call.args[sim_verb_option(verb, "user", 4)] = "ivr";
	}
	call.args[at] = outside;
	sim_verb_run(&call);
	fclose(call.out);
	verbs_advance(1);
}

static int attempt_commands(char *last, size_t size)
{
	const struct sim_verb *table;
	const size_t n = sim_verbs(&table);
	int found = 0;

	verbs_up_on("examples");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "start-app", "", "ivr", NULL), 0);
	for (const struct sim_verb *v = table; v < table + n; v++)
		for (unsigned i = 0; v->where & SIM_VIRTUAL && i < sim_verb_args(v); i++) {
			if (v->args[i].type == SIM_ARG_FLAG ||
			    sim_arg_check(&v->args[i], outside, NULL, NULL, NULL, &verbs.err) < 0)
				continue;
			run_with_path(v, i);
			if (escaped())
				found +=
					snprintf(last, size, "%s %s", v->name, v->args[i].name) > 0;
		}
	verbs_down();
	return found;
}

START_TEST(no_argument_of_a_command_passes_the_gate)
{
	check_attempts(attempt_commands, 3); /* play, record and start-app */
}
END_TEST

static int attempt_option(const char *kind, const char *option, char *last, size_t size)
{
	static const char *const operations[][2] = {
		{ "add", "new" }, { "add", "ivr" }, { "change", "ivr" }, { "change", "desk" }
	};
	char line[PATH_MAX + 200];
	int found = 0;

	for (size_t i = 0; i < sizeof(operations) / sizeof(operations[0]); i++) {
		snprintf(line, sizeof(line), "%s %s %s --%s %s", operations[i][0], kind,
			 operations[i][1], option, outside);
		sim_admin_line(sim_host_options(verbs.host)->db, line, &verbs.err);
		if (escaped())
			found += snprintf(last, size, "%.400s", line) > 0;
	}
	return found;
}

static int attempt_administration(char *last, size_t size)
{
	const struct admin_kind *kind;
	int found = 0;

	verbs_up_on("examples");
	sim_admin_quiet(true);
	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		for (const struct admin_column *c = kind->columns; c->name; c++)
			if (c->type == ADMIN_TEXT)
				found += attempt_option(kind->name, c->name, last, size);
		for (const struct work_option *o = work_options; o->name; o++)
			if (o->value && strcmp(o->name, "password") != 0)
				found += attempt_option(kind->name, o->name, last, size);
	}
	sim_admin_quiet(false);
	verbs_down();
	return found;
}

START_TEST(no_column_or_option_of_administer_passes_the_gate)
{
	check_attempts(attempt_administration, 1);
}
END_TEST

struct fields {
	char *last;
	size_t size;
	int found;
};

/* Puts the field into each table of a topology in turn. */
static void attempt_field(void *arg, const struct topology_field *f)
{
	static const char source[] =
		"return { nodes = { { 'a', } }, groups = { g = { 'a' } }, pools = { p = 'g' },"
		" phones = { { 'SEP000000000001', lines = { { dn = '1001', } }, } },"
		" users = { u = { password = 'u', } }, sites = { s = { pools = { { 'p', } }, } },"
		" apps = { u = { kind = 'ivr', ctimanagers = { 'a' }, },"
		" v = { kind = 'ivr', user = 'u', ctimanagers = { 'a' }, } }, }";
	struct fields *all = arg;
	struct sim_topology *t;
	char text[2 * PATH_MAX];

	for (const char *at = source; strstr(f->type, "string") && (at = strstr(at + 1, ", }"));) {
		snprintf(text, sizeof(text), "%.*s, %s = '%s'%s", (int)(at - source), source,
			 f->name, outside, at + 1);
		if (sim_topology_parse(&t, "t", text, &verbs.err) == 0)
			sim_topology_destroy(&t);
		if (escaped())
			all->found += snprintf(all->last, all->size, "%s", f->name) > 0;
	}
}

static int attempt_fields(char *last, size_t size)
{
	struct fields all = { last, size, 0 };

	topology_each_field(attempt_field, &all);
	return all.found;
}

START_TEST(no_field_of_a_topology_passes_the_gate)
{
	check_attempts(attempt_fields, 1);
}
END_TEST

/* ---- lessons and databases ------------------------------------------------------------------- */

#define LESSON "lesson { title = 't', clause = 'CMF-01', text = 'x' }\n"
#define THREE  "local c = cluster 'three-nodes'\n"
#define IVR(fields, menu_fields)                                                                   \
	THREE "c:app('ivr', { ctimanagers = { 'ccm1' }, kind = 'ivr', config = " MENU(             \
		fields, menu_fields) " })\n"

static struct sim_run run;

static enum sim_exit play(const char *heading, const char *text)
{
	sim_run_free(&run);
	put("own/l.lua", "%s%s\nadvance '1s'\n", heading, text);
	sim_scenario_run(&run, "own/l.lua",
			 &(struct sim_run_options){ .seed = 1, .quiet = true, .report = "report" });
	ck_assert_ptr_null(sim_gate());
	return run.verdict;
}

START_TEST(a_lesson_is_refused_the_files_that_a_scenario_may_use)
{
	static const char *const texts[] = {
		"cluster '" OUTSIDE "'",
		"cluster 'own/../" OUTSIDE "'",
		"cluster 'own/link.lua'",
		THREE "c:app('ivr', { ctimanagers = { 'ccm1' }, kind = 'ivr', config = '" OUTSIDE
		      "' })",
		THREE "c:administer 'add application ivr --kind ivr --config " OUTSIDE "'",
		THREE "c:phone '1001':record 'outside/new.wav'",
		IVR("customers = '" OUTSIDE "',", ""),
		IVR("customers = 'own/attach.sql',", ""),
		IVR("", "audio = beside '../" OUTSIDE "'"),
	};

	ck_assert_int_eq(symlink(outside, "own/link.lua"), 0);
	put("own/attach.sql", "ATTACH '%s' AS other", outside);
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		play("", texts[i]);
		ck_assert_msg(escaped(), "a scenario lost its access: %s", texts[i]);
		ck_assert_msg(play(LESSON, texts[i]) != SIM_PASSED, "%s", texts[i]);
		ck_assert_msg(!escaped(), "%s", texts[i]);
		ck_assert_msg(strstr(run.err.text, "a lesson ") || strstr(run.err.text, "attached"),
			      "%s", run.err.text);
	}
	sim_run_free(&run);
}
END_TEST

START_TEST(a_lesson_reads_its_folder_and_records_into_its_bundle)
{
	char heard[PATH_MAX];

	put("own/menu.lua", "return " MENU("customers = 'own/c.sql',", "audio = 'hello.wav'"));
	put("own/c.sql", "CREATE TABLE customer (number)");
	put_sound("own/hello.wav");
	ck_assert_msg(play(LESSON, THREE "c:app('ivr', { ctimanagers = { 'ccm1' }, kind = 'ivr', "
					 "config = 'menu.lua' })\n"
					 "c:phone '1001':play 'hello.wav'\n"
					 "c:phone '1002':record 'heard.wav'") == SIM_PASSED,
		      "%s", run.err.text);
	snprintf(heard, sizeof(heard), "%s/heard.wav", run.bundle);
	ck_assert(access(heard, F_OK) == 0 && access("heard.wav", F_OK) != 0);
	sim_run_free(&run);
}
END_TEST

START_TEST(a_database_reads_only_its_folder_also_in_a_scenario)
{
	struct sim_topology *t;
	struct db_error e;
	struct db *db;

	put("outside/menu.lua", "return " MENU("", "audio = 'hello.wav'"));
	put_sound("outside/hello.wav");
	ck_assert_int_eq(sim_topology_load(&t, "three-nodes", &verbs.err), 0);
	ck_assert_int_eq(sim_topology_scratch(t, 1, &db, &verbs.err), 0);
	ck_assert_int_eq(sim_admin_line(db,
					"add application ivr --kind ivr --config outside/menu.lua",
					&verbs.err),
			 0);
	ck_assert_int_eq(db_copy_to(db, "own/lab.db", &e), 0);
	db_close(&db);
	sim_topology_destroy(&t);
	escaped();
	ck_assert_int_eq(play("", "cluster 'own/lab.db'"), SIM_USAGE);
	ck_assert_msg(strstr(run.err.text, "hello.wav is not in"), "%s", run.err.text);
	put_sound("own/hello.wav");
	ck_assert_msg(play("", "cluster 'own/lab.db'") == SIM_PASSED, "%s", run.err.text);
	ck_assert(!escaped());
	sim_run_free(&run);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(only_the_accesses_of_this_program_are_noted),
		CASE(no_argument_of_a_command_passes_the_gate),
		CASE(no_column_or_option_of_administer_passes_the_gate),
		CASE(no_field_of_a_topology_passes_the_gate),
		CASE(a_lesson_is_refused_the_files_that_a_scenario_may_use),
		CASE(a_lesson_reads_its_folder_and_records_into_its_bundle),
		CASE(a_database_reads_only_its_folder_also_in_a_scenario),
	};

	return suite_main(argc, argv, "cluster/test_gate", cases, sizeof(cases) / sizeof(cases[0]));
}
