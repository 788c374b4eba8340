/* A smaller cluster that fails in the same way. The topology is a text, written line by line by
 * plan_cluster.c; what is left out is cut out of it, and what cannot be read any more is no cluster. */
#include "sim/verify/explore/shrink_private.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_hunt.h"

#define CLUSTER_RUNS 600

/* ---- the text ------------------------------------------------------------------------ */

static void cut(char *text, size_t from, size_t to)
{
	memmove(text + from, text + to, strlen(text + to) + 1);
}

static size_t line_start(const char *text, size_t at)
{
	while (at > 0 && text[at - 1] != '\n')
		at--;
	return at;
}

static size_t line_end(const char *text, size_t at)
{
	return at + strcspn(text + at, "\n") + (strchr(text + at, '\n') != NULL);
}

/* Out of every list of names: "a", "NAME", "b". */
static void cut_name(char *text, const char *name)
{
	char quoted[80];
	char *at = text;
	int n = snprintf(quoted, sizeof(quoted), "\"%.70s\"", name);

	while ((at = strstr(at, quoted))) {
		size_t from = (size_t)(at - text);
		size_t to = from + (size_t)n;

		while (from > 0 && text[from - 1] == ' ')
			from--;
		at += n;
		if (from == 0 || (text[from - 1] != '{' && text[from - 1] != ','))
			continue;
		if (text[to] == ',')
			to++;
		else if (text[from - 1] == ',')
			from--;
		cut(text, from, to);
		at = text + from;
	}
}

/* Every entry in braces that says that: { "881X", node = "ccm1" }, */
static void cut_entries(char *text, const char *field)
{
	char *at;

	while ((at = strstr(text, field))) {
		size_t from = (size_t)(at - text);
		size_t to = from + strcspn(at, "}");

		while (from > 0 && text[from] != '{')
			from--;
		cut(text, from, to + strspn(text + to, "}, "));
	}
}

/* The lines from the one that begins so to the first that ends so. */
static bool cut_lines(char *text, const char *begin, const char *end)
{
	char *at = strstr(text, begin);
	char *last = at ? strstr(at, end) : NULL;

	if (!last)
		return false;
	cut(text, line_start(text, (size_t)(at - text)), line_end(text, (size_t)(last - text)));
	return true;
}

/* ---- trying -------------------------------------------------------------------------- */

static bool names(const char *text, const char *name)
{
	size_t n = strlen(name);

	for (const char *at = text; (at = strstr(at, name)); at += n)
		if ((at == text || !isalnum((unsigned char)at[-1])) &&
		    !isalnum((unsigned char)at[n]))
			return true;
	return false;
}

static void remove_steps_of(struct plan *p, const char *name)
{
	for (size_t i = p->steps_n; i > 0; i--) {
		const struct plan_step *step = &p->steps[i - 1];
		bool about = names(step->subject, name);

		for (size_t k = 0; k < PLAN_ARGS_MAX; k++)
			about = about || names(step->args[k], name);
		if (about)
			shrink_remove_steps(p, i - 1, 1);
	}
}

static char *source_of(const struct shrinking *s)
{
	char *text = checked_strdup(s->plan->source);

	return text;
}

/* The plan with that topology, which is freed or taken over. */
static bool settle(struct shrinking *s, struct plan *try, char *source)
{
	struct sim_error err;
	struct plan *p = s->plan;
	bool smaller;

	try->source = source;
	try->topology = NULL;
	smaller = s->runs < CLUSTER_RUNS &&
		  sim_topology_parse(&try->topology, "explored cluster", source, &err) == 0 &&
		  shrink_still_fails(s, try, NULL);
	if (!smaller) {
		plan_free(try);
		return false;
	}
	plan_free(p);
	*p = *try;
	return true;
}

/* ---- what is left out ---------------------------------------------------------------- */

static void without_apps(struct shrinking *s)
{
	for (size_t i = s->plan->apps_n; i > 0; i--) {
		struct plan try = *s->plan;

		remove_steps_of(&try, try.apps[i - 1].name);
		try.apps_n--;
		memmove(&try.apps[i - 1], &try.apps[i],
			(try.apps_n - (i - 1)) * sizeof(try.apps[0]));
		settle(s, &try, source_of(s));
	}
}

static bool forget_manager(struct plan_app *a, const char *node)
{
	size_t n = 0;

	for (size_t i = 0; i < a->managers_n; i++)
		if (strcmp(a->managers[i], node) != 0)
			memmove(a->managers[n++], a->managers[i], sizeof(a->managers[0]));
	a->managers_n = n;
	return n > 0;
}

static void without_node(struct shrinking *s, const char *node)
{
	struct plan try = *s->plan;
	char *source = source_of(s);
	char field[60];
	bool possible = true;

	snprintf(field, sizeof(field), "node = \"%.40s\"", node);
	cut_entries(source, field);
	cut_name(source, node);
	for (size_t i = 0; i < try.apps_n; i++)
		possible = forget_manager(&try.apps[i], node) && possible;
	remove_steps_of(&try, node);
	if (possible)
		settle(s, &try, source);
	else
		free(source);
}

static void without_device(struct shrinking *s, const char *device)
{
	struct plan try = *s->plan;
	char *source = source_of(s);
	char begin[60];

	snprintf(begin, sizeof(begin), "\t\t{ \"%.40s\"", device);
	cut_lines(source, begin, "},\n");
	cut_name(source, device);
	remove_steps_of(&try, device);
	settle(s, &try, source);
}

static void without_user(struct shrinking *s, const char *user)
{
	struct plan try = *s->plan;
	char *source = source_of(s);
	char begin[60];
	bool used = false;

	for (size_t i = 0; i < try.apps_n; i++)
		used = used || !strcmp(try.apps[i].user, user);
	snprintf(begin, sizeof(begin), "\t\t%.40s = {", user);
	remove_steps_of(&try, user);
	if (!used && cut_lines(source, begin, "} },\n"))
		settle(s, &try, source);
	else
		free(source);
}

/* Names go with the topology that they are of. */
static void without_named(struct shrinking *s)
{
	char name[32];

	for (size_t i = s->plan->topology->nodes_n; i > 0; i--) {
		snprintf(name, sizeof(name), "%s", s->plan->topology->nodes[i - 1].name);
		without_node(s, name);
	}
	for (size_t i = s->plan->topology->devices_n; i > 0; i--) {
		snprintf(name, sizeof(name), "%s", s->plan->topology->devices[i - 1].name);
		without_device(s, name);
	}
	for (size_t i = s->plan->topology->users_n; i > 0; i--) {
		snprintf(name, sizeof(name), "%s", s->plan->topology->users[i - 1].name);
		without_user(s, name);
	}
}

/* What users may; a name of the topology that is left goes with that one. */
static void without_rights(struct shrinking *s)
{
	for (size_t u = s->plan->topology->users_n; u > 0; u--)
		for (size_t i = s->plan->topology->users[u - 1].groups_n; i > 0; i--) {
			struct plan try = *s->plan;
			char *source = source_of(s);

			cut_name(source, s->plan->topology->users[u - 1].groups[i - 1]);
			if (settle(s, &try, source) && i > s->plan->topology->users[u - 1].groups_n)
				i = s->plan->topology->users[u - 1].groups_n + 1;
		}
}

/* The hunt tables are the last ones. */
static void without_hunting(struct shrinking *s)
{
	const char *tables = strstr(s->plan->source, "\tline_groups = {\n");
	struct plan try = *s->plan;
	char *source;

	if (!tables)
		return;
	source = source_of(s);
	cut(source, (size_t)(tables - s->plan->source), strlen(source) - strlen("}\n"));
	settle(s, &try, source);
}

/* A device cannot go while one of its lines is a member. */
static void without_members(struct shrinking *s)
{
	for (size_t g = 0; g < s->plan->topology->line_groups_n; g++)
		for (size_t i = s->plan->topology->line_groups[g].members_n; i > 0; i--) {
			struct plan try = *s->plan;
			char *source = source_of(s);

			cut_name(source, s->plan->topology->line_groups[g].members[i - 1]);
			settle(s, &try, source);
		}
}

/* Whole lines, of which the text goes on to be read without some: parameters, patterns, features. A list
 * that is empty is two lines. Not devices: what is done with them would have to go, too. */
static void without_lines(struct shrinking *s)
{
	for (size_t at = 0; s->plan->source[at];) {
		struct plan try = *s->plan;
		size_t end = line_end(s->plan->source, at);
		char *source;

		if (!strncmp(s->plan->source + at, "\t\t{ \"", 5)) {
			at = end;
			continue;
		}
		source = source_of(s);
		if (!strncmp(source + end, "\t},\n", 4) && source[end - 2] == '{')
			cut(source, end, line_end(source, end));
		cut(source, at, end);
		if (!settle(s, &try, source))
			at = end;
	}
}

/* How long a setting is that begins there, or one more of several things in braces:
 * , cfb = "1001" or , { dn = "1501" }. 0: it is neither. */
static size_t field_length(const char *text)
{
	size_t n = 2 + strspn(text + 2, "abcdefghijklmnopqrstuvwxyz_");

	if (text[2] == '{')
		return strcspn(text, "}\n") + 1;
	if (n == 2 || strncmp(text + n, " = ", 3) != 0)
		return 0;
	n += 3 + strcspn(text + n + 3, ",}\n");
	while (text[n - 1] == ' ')
		n--;
	return n;
}

/* Settings of lines and devices, second lines. */
static void without_fields(struct shrinking *s)
{
	for (char *at = strstr(s->plan->source, ", "); at; at = strstr(at, ", ")) {
		size_t from = (size_t)(at - s->plan->source);
		size_t n = field_length(at);
		struct plan try = *s->plan;
		char *source;

		at += 2;
		if (!n)
			continue;
		source = source_of(s);
		cut(source, from, from + n);
		if (settle(s, &try, source))
			at = s->plan->source + from;
	}
}

void shrink_cluster(struct shrinking *s)
{
	size_t before;

	s->runs = 0;
	do {
		before = strlen(s->plan->source) + s->plan->apps_n;
		without_apps(s);
		without_hunting(s);
		without_members(s);
		without_named(s);
		without_rights(s);
		without_lines(s);
		without_fields(s);
	} while (strlen(s->plan->source) + s->plan->apps_n < before);
}
