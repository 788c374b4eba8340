#include "sim/admin/field.h"
#include "sim/admin/key.h"
#include "common/base/e164.h"
#include "sim/cli/completion.h"

#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/mutant.h"
#include "common/msg/messages.h"
#include "sim/admin/node.h"
#include "sim/admin/work.h"
#include "sim/base/places.h"
#include "sim/base/spelling.h"
#include "sim/host/run_dir.h"
#include "sim/script/script.h"

static const char script[] =
	"# Completion of rehome for bash: from its own tables, so it needs no change with them.\n"
	"# Targets have colons, which are to be parts of words.\n"
	"COMP_WORDBREAKS=${COMP_WORDBREAKS//:}\n"
	"_rehome() {\n"
	"	local word form=%q words=(\"${COMP_WORDS[@]:1:COMP_CWORD}\")\n"
	"	# Words come as they were typed; behind an open quote nothing needs one.\n"
	"	[[ ${words[-1]} == [\\'\\\"]* ]] && form=%s\n"
	"	COMPREPLY=()\n"
	"	while IFS= read -r word; do\n"
	"		COMPREPLY+=(\"$(printf \"$form\" \"$word\")\")\n"
	"	done < <(\"${COMP_WORDS[0]}\" completion words \"${words[@]//[\\\\\\'\\\"]}\""
	" 2>/dev/null)\n"
	"}\n"
	"complete -o default -F _rehome rehome\n";

struct look {
	const char *const *words;
	size_t n;	   /* words before the one that is completed */
	const char *begin; /* of that one */
	size_t listed;	   /* so much of that are names before it, with commas */
	const char *cluster, *database, *keys;
	char dir[SIM_RUN_DIR_SIZE]; /* of the running cluster; "" = a file is said */
	struct db *db;
	struct admin admin; /* open for words of admin */
	FILE *out;
};

static void tell(const struct look *l, const char *word)
{
	const char *begin = l->begin + l->listed;

	if (!strncmp(word, begin, strlen(begin)))
		fprintf(l->out, "%.*s%s\n", (int)l->listed, l->begin, word);
}

/* Offers hyphens, unless the user has typed an underscore. */
static struct sim_spelling spelled(const struct look *l, const char *name)
{
	return strchr(l->begin, '_') ? sim_underscored(name) : sim_hyphenated(name);
}

/* What is completed is the last of several names. */
static void begin_list(struct look *l)
{
	const char *comma = strrchr(l->begin, ',');

	l->listed = comma ? (size_t)(comma + 1 - l->begin) : 0;
}

static void tell_option(const struct look *l, const char *name)
{
	char option[100];

	snprintf(option, sizeof(option), "--%.90s", name);
	if (l->begin[0] == '-')
		tell(l, option);
}

static int tell_name(void *arg, const char *name)
{
	tell(arg, name);
	return 0;
}

static void tell_names(struct look *l, enum db_kind kind, int (*each)(void *arg, const char *name))
{
	struct db_error unread;

	if (l->db)
		db_each_name(l->db, kind, each, l, &unread);
}

/* Of the running cluster, or the file that is said. */
static void open_database(struct look *l)
{
	char path[300];
	struct sim_error unread;
	struct db_error none;

	if (l->database)
		snprintf(path, sizeof(path), "%s", l->database);
	else if (sim_run_dir_find(l->dir, sim_cluster_name(l->cluster), &unread) == 0)
		snprintf(path, sizeof(path), "%s/cluster.db", l->dir);
	else
		return;
	if (db_open(&l->db, path, DB_READ_ONLY, &none))
		l->db = NULL;
}

/* ---- verbs --------------------------------------------------------------------------- */

static void tell_verbs(const struct look *l, enum sim_subject subject)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (size_t i = 0; i < n; i++)
		if (verbs[i].subject == subject && (verbs[i].where & (SIM_COMMAND | SIM_HERE)))
			tell(l, spelled(l, verbs[i].name).text);
}

static void tell_choices(const struct look *l, const char *choices)
{
	char word[80];

	for (size_t n; choices && *choices; choices += n + strspn(choices + n, " ")) {
		n = strcspn(choices, " ");
		snprintf(word, sizeof(word), "%.*s", (int)n, choices);
		tell(l, spelled(l, word).text);
	}
}

static int tell_programs(void *arg, const char *node)
{
	static const char *const programs[] = { "", ":callmanager", ":ctimanager", ":webdialer",
						":management" };
	char target[200];

	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++) {
		snprintf(target, sizeof(target), "%.100s%s", node, programs[i]);
		tell(arg, target);
	}
	return 0;
}

static int tell_application(void *arg, const char *user)
{
	char target[200];

	snprintf(target, sizeof(target), "app:%.100s", user);
	tell(arg, target);
	return 0;
}

/* "1000/Internal"; what is no number to dial is a pattern. */
static int tell_number(void *arg, const char *name)
{
	char number[64];
	size_t n;

	name = e164_plain(name);
	n = strspn(name, "0123456789*#+");
	if (n && (!name[n] || name[n] == '/')) {
		snprintf(number, sizeof(number), "%.*s", (int)n, name);
		tell(arg, number);
	}
	return 0;
}

static void tell_signals(const struct look *l)
{
	for (uint16_t i = 1; i < SIGNAL_COUNT; i++)
		if (signal_def(i))
			tell(l, signal_def(i)->name);
}

/* What a folder that comes with the programs has, without .lua. */
static void tell_files(const struct look *l, const char *folder, const char *installed)
{
	char dir[PATH_MAX];
	const char *const dirs[] = { dir };
	struct sim_error unread;
	char **paths;
	size_t n;

	if (!sim_place(dir, sizeof(dir), folder, installed) ||
	    sim_scenarios_find(dirs, 1, &paths, &n, &unread) < 0)
		return;
	for (size_t i = 0; i < n; i++) {
		*strrchr(paths[i], '.') = '\0';
		tell(l, strrchr(paths[i], '/') + 1);
		free(paths[i]);
	}
	free(paths);
}

static void tell_topologies(const struct look *l)
{
	tell_files(l, "sim/topologies", "topologies");
}

static void tell_mutants(struct look *l)
{
	begin_list(l);
	for (int i = 0; i < MUTANTS; i++)
		tell(l, mutant((enum mutant_id)i)->name);
}

static void tell_value(struct look *l, const struct sim_arg *a)
{
	static const struct {
		enum sim_arg_type type;
		enum db_kind kind;
		int (*tell)(void *arg, const char *name);
	} named[] = {
		{ SIM_ARG_TARGET, DB_KIND_NODE, tell_programs },
		{ SIM_ARG_TARGET, DB_KIND_USER, tell_application },
		{ SIM_ARG_SIDE, DB_KIND_NODE, tell_programs },
		{ SIM_ARG_SIDE, DB_KIND_USER, tell_application },
		{ SIM_ARG_NODE, DB_KIND_NODE, tell_name },
		{ SIM_ARG_NODES, DB_KIND_NODE, tell_name },
		{ SIM_ARG_DEVICE, DB_KIND_DEVICE, tell_name },
		{ SIM_ARG_DIGITS, DB_KIND_NUMBER, tell_number },
		{ SIM_ARG_PARTY, DB_KIND_NUMBER, tell_number },
		{ SIM_ARG_GROUP, DB_KIND_GROUP, tell_name },
		{ SIM_ARG_POOL, DB_KIND_POOL, tell_name },
		{ SIM_ARG_TRUNK, DB_KIND_TRUNK, tell_name },
		{ SIM_ARG_USER, DB_KIND_USER, tell_name },
		{ SIM_ARG_USER_GROUP, DB_KIND_USER_GROUP, tell_name },
		{ SIM_ARG_ANYBODY, DB_KIND_DEVICE, tell_name },
		{ SIM_ARG_ANYBODY, DB_KIND_USER, tell_name },
	};

	tell_choices(l, a->type == SIM_ARG_TARGET ? "phones" : a->choices);
	if (a->type == SIM_ARG_SIDE)
		tell_choices(l, "phones outside");
	if ((a->type == SIM_ARG_DEVICE || a->type == SIM_ARG_ANYBODY) &&
	    (isdigit((unsigned char)*l->begin) || *l->begin == '+'))
		tell_names(l, DB_KIND_NUMBER, tell_number);
	if (a->type == SIM_ARG_SIGNAL)
		tell_signals(l);
	if (a->type == SIM_ARG_TOPOLOGY)
		tell_topologies(l);
	if (a->type == SIM_ARG_LESSON)
		tell_files(l, "sim/lessons", "lessons");
	if (a->type == SIM_ARG_MUTANTS)
		tell_mutants(l);
	if (a->type == SIM_ARG_NODES)
		begin_list(l);
	for (size_t i = 0; i < sizeof(named) / sizeof(named[0]); i++)
		if (named[i].type == a->type)
			tell_names(l, named[i].kind, named[i].tell);
}

static const struct sim_arg *option_of(const struct sim_verb *verb, const char *word)
{
	int i = strncmp(word, "--", 2) ? -1 : sim_verb_option(verb, word + 2, strlen(word + 2));

	return i < 0 ? NULL : &verb->args[i];
}

static void complete_verb(struct look *l, const struct sim_verb *verb, size_t from)
{
	const struct sim_arg *last = l->n > from ? option_of(verb, l->words[l->n - 1]) : NULL;
	size_t given = 0, place = 0, i = from;

	if (last && last->type != SIM_ARG_FLAG) {
		tell_value(l, last);
		return;
	}
	for (; i < l->n; i++) {
		const struct sim_arg *o = option_of(verb, l->words[i]);

		given += strncmp(l->words[i], "--", 2) != 0;
		i += o ? o->type != SIM_ARG_FLAG : !strcmp(l->words[i], "--cluster");
	}
	if (i > l->n) /* the name of a cluster comes */
		return;
	for (unsigned k = 0; k < sim_verb_args(verb); k++)
		if (verb->args[k].use >= SIM_OPTION)
			tell_option(l, spelled(l, verb->args[k].name).text);
		else if (place++ == given)
			tell_value(l, &verb->args[k]);
	tell_option(l, "help");
}

/* ---- admin --------------------------------------------------------------------------- */

static int tell_first(void *arg, const struct admin_kind *kind, const char *const *values)
{
	(void)kind;
	if (values[0])
		tell(arg, values[0]);
	return 0;
}

/* What a column may be: a flag, or the names of what it refers to; some refer to two kinds, by text. */
static void tell_column(struct look *l, const struct admin_kind *kind, size_t column)
{
	static const struct {
		const char *column;
		enum db_kind kind;
	} texts[] = { { "user", DB_KIND_USER },
		      { "dirgroup", DB_KIND_USER_GROUP },
		      { "device", DB_KIND_DEVICE },
		      { "node", DB_KIND_NODE } };
	const struct admin_column *c = &kind->columns[column];
	struct db_error unread;

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]) && !c->reference; i++)
		if (c->type == ADMIN_TEXT && !strcmp(texts[i].column, c->name))
			tell_names(l, texts[i].kind, tell_name);
	if (c->type == ADMIN_FLAG)
		tell_choices(l, "t f");
	if (c->type == ADMIN_LIST)
		begin_list(l);
	if (l->db)
		admin_list_referred(&l->admin, kind, column, tell_first, l, &unread);
}

static void tell_columns(const struct look *l, const struct admin_kind *kind)
{
	struct admin_option option;

	for (size_t i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].type != ADMIN_SHOWN)
			tell_option(l, admin_hyphenated(admin_option(kind, i)).name);
	for (size_t i = 0; admin_other_option(kind, i, &option); i++)
		tell_option(l, admin_hyphenated(option).name);
}

/* For --columns of list: one or several. */
static void tell_shown(struct look *l, const struct admin_kind *kind)
{
	begin_list(l);
	for (size_t i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].type != ADMIN_SECRET)
			tell(l, kind->columns[i].name);
}

/* Does the column name what is there? Not when something is added, but for parameters: they are there. */
static bool is_there(const struct work_operation *o, const struct admin_kind *kind,
		     const struct admin_column *c)
{
	return o->run != work_add ||
	       (kind->add && kind->add == kind->change && !c->preset && (c->how & ADMIN_KEY));
}

/* The word behind these, which are keys, or what add takes. */
static void tell_word(struct look *l, const struct work_operation *o, const struct admin_kind *kind,
		      const char *const *words, size_t n)
{
	const unsigned how = ADMIN_KEY | (o->run == work_add ? ADMIN_WORD : 0);
	const struct admin_column *c = kind->columns;
	struct admin_object object = { .kind = kind };
	struct db_error unread;
	size_t i = 0;

	for (; c[i].name; i++) {
		if (!(c[i].how & how) || c[i].reference == ADMIN_REF_PARTITION)
			continue;
		if (!n--)
			break;
		object.text[i] = *words++;
	}
	if (c[i].name && !is_there(o, kind, &c[i]))
		tell_column(l, kind, i);
	else if (c[i].name && l->db)
		admin_list_keys(&l->admin, &object, i, tell_first, l, &unread);
}

static const struct work_operation *operation_of(const char *word)
{
	for (size_t i = 0; work_operations[i].name; i++)
		if (!strcmp(work_operations[i].name, word))
			return &work_operations[i];
	return NULL;
}

/* Is the next word the value of this option? */
static bool takes_value(const char *option)
{
	return !strchr(option, '=') && strcmp(option, "--json") != 0 &&
	       strcmp(option, "--details") != 0 && strcmp(option, "--update") != 0;
}

static void complete_kind(struct look *l, const struct work_operation *o,
			  const struct admin_kind *kind)
{
	const char *last = l->words[l->n - 1];
	int column = !strncmp(last, "--", 2) ? admin_option_column(kind, last + 2, strlen(last + 2))
					     : -1;
	const char *words[3 + WORK_WORDS_MAX];
	size_t n = 0;

	if (o->run == work_list && !strcmp(last, "--columns")) {
		tell_shown(l, kind);
		return;
	}
	if (o->sets && column >= 0) {
		tell_column(l, kind, (size_t)column);
		return;
	}
	if (o->sets)
		tell_columns(l, kind);
	for (const struct admin_series_option *s = admin_series_options; s->name; s++) {
		if (o->run != work_add || !admin_series_applies(kind))
			break;
		tell_option(l, s->name);
	}
	for (size_t i = 0; i < l->n && n < sizeof(words) / sizeof(words[0]); i++)
		if (strncmp(l->words[i], "--", 2) != 0)
			words[n++] = l->words[i];
		else if (takes_value(l->words[i]))
			i++;
	/* Behind admin, the operation and the kind. */
	if (l->begin[0] != '-' && n >= 3)
		tell_word(l, o, kind, words + 3, n - 3);
}

/* With what is not in the database of itself. */
static void open_admin(struct look *l)
{
	struct db_error unread;

	admin_open(&l->admin, l->db);
	if (l->keys)
		snprintf(l->admin.keys, sizeof(l->admin.keys), "%s", l->keys);
	else if (*l->dir)
		snprintf(l->admin.keys, sizeof(l->admin.keys), "%s/keys", l->dir);
	if (l->db && !admin_parameter_table(l->db, &unread))
		admin_key_table(&l->admin, &unread);
}

static void complete_admin(struct look *l)
{
	const struct work_operation *o = NULL;
	const struct admin_kind *kind = NULL;

	for (size_t i = 1; i < l->n; i++) {
		const bool option = !strncmp(l->words[i], "--", 2);

		if (option && !o)
			i += takes_value(l->words[i]);
		else if (!option && !o)
			o = operation_of(l->words[i]);
		else if (!option && !kind)
			kind = admin_kind(l->words[i]);
	}
	tell_choices(l, l->begin[0] == '-' ? "--json --database --cluster --help" : "");
	if (!o) {
		for (size_t i = 0; work_operations[i].name; i++)
			tell(l, work_operations[i].name);
	} else if (o->can && !kind) {
		for (size_t i = 0; admin_kind_at(i); i++)
			if (admin_kind_at(i)->can & o->can)
				tell(l, admin_kind_at(i)->name);
		for (const struct admin_alias *a = admin_aliases; a->name; a++)
			if (admin_kind(a->kind)->can & o->can)
				tell(l, a->name);
	} else if (kind) {
		open_admin(l);
		complete_kind(l, o, kind);
		admin_close(&l->admin);
	} else if (!strcmp(o->name, "checklist")) {
		tell_names(l, DB_KIND_USER, tell_name);
	} else if (!strcmp(l->words[l->n - 1], "--topology")) {
		tell_topologies(l);
	}
}

/* ---- all ----------------------------------------------------------------------------- */

static void complete(struct look *l)
{
	const struct sim_verb *verb;
	enum sim_subject subject;

	if (l->n == 0 || (l->n == 1 && !strcmp(l->words[0], "help"))) {
		tell_verbs(l, SIM_ON_CLUSTER);
		tell_choices(l, "phone app softphone attendant help --help --cluster --version");
		tell_choices(l, l->n ? "--all" : "");
		return;
	}
	subject = sim_subject_named(l->words[0]);
	if (!strcmp(l->words[0], "admin"))
		complete_admin(l);
	else if (subject && l->n == 1)
		tell_value(l, &(struct sim_arg){ .type = subject == SIM_ON_PHONE ? SIM_ARG_DEVICE
										 : SIM_ARG_USER });
	else if (subject && l->n == 2)
		tell_verbs(l, subject);
	else if ((verb = sim_verb(subject, l->words[subject ? 2 : 0])))
		complete_verb(l, verb, subject ? 3 : 1);
}

void sim_completion_words(const char *const *words, size_t n, FILE *out)
{
	struct look l = { .words = words, .out = out };

	if (!n)
		return;
	if (n > 2 && !strcmp(words[0], "--cluster")) {
		l.cluster = words[1];
		l.words += 2;
		n -= 2;
	}
	l.n = n - 1;
	l.begin = l.words[l.n];
	for (size_t i = 0; i + 1 < l.n; i++)
		if (!strcmp(l.words[i], "--database"))
			l.database = l.words[i + 1];
		else if (!strcmp(l.words[i], "--cluster"))
			l.cluster = l.words[i + 1];
		else if (!strcmp(l.words[i], "--keys"))
			l.keys = l.words[i + 1];
	open_database(&l);
	complete(&l);
	db_close(&l.db);
}

int sim_completion_command(struct sim_command *command, struct sim_error *err)
{
	if (command->rest_n == 1 && !strcmp(command->rest[0], "bash")) {
		fputs(script, stdout);
		return 0;
	}
	if (command->rest_n && !strcmp(command->rest[0], "words")) {
		sim_completion_words(command->rest + 1, command->rest_n - 1, stdout);
		return 0;
	}
	return sim_fail(err, SIM_USAGE,
			"completion: 'rehome completion bash' prints the script for bash; other "
			"shells are not supported");
}
