#include "tests/lib/verbs.h"

#include <check.h>
#include <stdio.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "common/db/db_recycle.h"
#include "sim/state/mesh.h"
#include "tests/lib/short_timers.h"

struct verbs verbs;

static struct sim_topology *topology;
static struct db *db;

static void up(void)
{
	struct sim_host_options o = { .seed = 1, .speed = 1, .record_size = verbs.record_size };

	if (verbs.short_timers)
		short_timers_add(topology);
	ck_assert_msg(sim_topology_scratch(topology, 1, &db, &verbs.err) == 0 &&
			      (!topology->from_database ||
			       sim_topology_read_details(topology, db, &verbs.err) == 0),
		      "%s", verbs.err.text);
	o.topology = topology;
	o.db = db;
	ck_assert_int_eq(sim_host_virtual(&verbs.host, &o, &verbs.err), 0);
	ck_assert_msg(sim_host_up(verbs.host, 10000000000, &verbs.err) == 0, "%s", verbs.err.text);
}

void verbs_up(void)
{
	ck_assert_int_eq(sim_topology_generate(&topology, 3, &verbs.err), 0);
	up();
}

void verbs_up_as(const char *source)
{
	ck_assert_msg(sim_topology_parse(&topology, "test", source, &verbs.err) == 0, "%s",
		      verbs.err.text);
	up();
}

void verbs_up_on(const char *name)
{
	ck_assert_msg(sim_topology_open(&topology, name, &verbs.err) == 0, "%s", verbs.err.text);
	up();
}

void verbs_down(void)
{
	sim_host_destroy(&verbs.host);
	if (topology && topology->from_database)
		db_close(&db);
	db_recycle(&db);
	sim_topology_destroy(&topology);
	free(verbs.text);
	verbs.text = NULL;
	verbs.short_timers = false;
}

static int run(struct sim_call *call)
{
	size_t size;
	int result;

	free(verbs.text);
	verbs.text = NULL;
	call->host = verbs.host;
	call->err = &verbs.err;
	call->out = open_memstream(&verbs.text, &size);
	result = sim_verb_run(call);
	fclose(call->out);
	return result;
}

int verb_do(enum sim_subject subject, const char *name, const char *who, const char *first,
	    const char *second)
{
	return run(&(struct sim_call){
		.verb = sim_verb(subject, name), .subject = who, .args = { first, second } });
}

int verb_typed(enum sim_subject subject, const char *name, const char *who, ...)
{
	struct sim_call call = {
		.verb = sim_verb(subject, name), .subject = who, .watch = true, .interactive = true
	};
	va_list ap;

	va_start(ap, who);
	for (const char *option; (option = va_arg(ap, const char *));) {
		unsigned at = 0;

		while (at < sim_verb_args(call.verb) &&
		       strcmp(call.verb->args[at].name, option) != 0)
			at++;
		ck_assert_uint_lt(at, sim_verb_args(call.verb));
		call.args[at] = va_arg(ap, const char *);
	}
	va_end(ap);
	return run(&call);
}

void verbs_advance(int seconds)
{
	sim_host_until(verbs.host, NULL, NULL, sim_host_now(verbs.host) + seconds * 1000000000LL);
}

void verb_says(const char *what)
{
	ck_assert_msg(strstr(verbs.text, what) != NULL, "this does not say '%s':\n%s", what,
		      verbs.text);
}

void verb_explains(const char *what)
{
	char *text = strdup(verbs.text);

	for (char *line = text, *end; (end = strchr(line, '\n')); line = end + 1) {
		ck_assert_msg(end - line <= 80, "a line is too long:\n%s", verbs.text);
		*end = ' ';
	}
	ck_assert_msg(strstr(text, what) != NULL, "this does not say '%s':\n%s", what, verbs.text);
	free(text);
}

void verb_says_not(const char *what)
{
	ck_assert_msg(strstr(verbs.text, what) == NULL, "this says '%s':\n%s", what, verbs.text);
}
