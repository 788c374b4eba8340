/* Parses the arguments of `rehome admin`. */
#include "sim/admin/work.h"

#include <string.h>

#include "sdl/view/text.h"
#include "sim/admin/field.h"
#include "sim/base/nearest.h"

const struct work_option work_options[] = {
	{ "cluster", "NAME", offsetof(struct work, cluster),
	  "Use this running cluster instead of the default one." },
	{ "database", "FILE", offsetof(struct work, database),
	  "Use a database file instead of a running cluster." },
	{ "keys", "DIR", offsetof(struct work, keys),
	  "Use this key directory; userkey and nodekey need it with --database." },
	{ "json", NULL, offsetof(struct work, json), "Print JSON." },
	{ "columns", "A,B,...", offsetof(struct work, columns),
	  "list: print these columns, at most 12." },
	{ "update", NULL, offsetof(struct work, update),
	  "import: update existing objects instead of rejecting them." },
	{ "details", NULL, offsetof(struct work, details),
	  "depends: list the objects instead of counting them." },
	{ "ctimanagers", "A,B", offsetof(struct work, ctimanagers),
	  "checklist: check this list of CTIManagers instead of the running application's." },
	{ "topology", "NAME", offsetof(struct work, topology),
	  "create: fill the database from a built-in topology or a topology file." },
	{ 0 },
};

static int no_column(const struct work *w, const char *name, size_t n, struct db_error *e)
{
	const struct admin_kind *k = w->kind;
	struct sim_nearest near;
	char word[64];

	snprintf(word, sizeof(word), "%.*s", (int)(n < 60 ? n : 60), name);
	if (!strncmp(word, "forward", 7) && admin_column(w->kind, "lines", strlen("lines")) >= 0)
		return db_error_set(e, DB_EINPUT,
				    "There is no %s column '%s'; the forwards are --cfa, --cfb, "
				    "--cfna and others in 'rehome admin change line --help'.",
				    w->kind->title, word);
	sim_nearest_begin(&near, word);
	do {
		struct admin_option option;

		for (size_t i = 0; k->columns[i].name; i++)
			sim_nearest_try(&near, admin_hyphenated(admin_option(k, i)).name);
		for (size_t i = 0; admin_other_option(k, i, &option); i++)
			sim_nearest_try(&near, admin_hyphenated(option).name);
	} while ((k = admin_series_applies(k) ? admin_kind("line") : NULL));
	return db_error_set(e, DB_EINPUT,
			    "There is no %s column '%s'; 'rehome admin %s %s --help' lists them%s",
			    w->kind->title, word, w->operation->name, w->kind->name,
			    *sim_nearest_hint(&near) ? near.says : ".");
}

static int set_column(struct work *w, const char *name, size_t n, const char *value,
		      struct db_error *e)
{

	if (!w->kind || !w->operation->sets)
		return db_error_set(
			e, DB_EINPUT,
			"There is no option --%.*s here; 'rehome admin --help' lists the options.",
			(int)n, name);
	if ((w->operation->run == work_add &&
	     admin_series_option(&w->series, w->kind, name, n, value)) ||
	    admin_take_option(&w->object, name, n, value))
		return 0;
	return admin_check_ambiguous(w->kind, name, n, e) ? e->code : no_column(w, name, n, e);
}

/* "--name=value" or "--name value"; *i is its place among the words. */
static int take_option(struct work *w, const char *const *words, size_t n, size_t *i,
		       struct db_error *e)
{
	const char *name = words[*i] + 2;
	size_t length = strcspn(name, "=");
	const char *value = name[length] ? name + length + 1 : NULL;
	const struct work_option *o = work_options;
	const struct work_option column = { 0 };
	const char *given = words[*i];

	while (o->name && !admin_same_name(o->name, name, length))
		o++;
	/* An application has a column with the name of an option of checklist. */
	if (o->place == offsetof(struct work, ctimanagers) && w->kind && w->operation->sets)
		o = &column;
	if (o->name && !o->value) {
		*(bool *)((char *)w + o->place) = true;
		return value ? db_error_set(e, DB_EINPUT, "--%s takes no value.", o->name) : 0;
	}
	if (!value && *i + 1 < n)
		value = words[++*i];
	if (o->name)
		*(const char **)((char *)w + o->place) = value;
	else if (set_column(w, name, length, value, e))
		return e->code;
	return value ? 0 : db_error_set(e, DB_EINPUT, "%.100s needs a value.", given);
}

int work_no_kind(const char *word, struct db_error *e)
{
	struct sim_nearest near;
	char endings[300];
	struct sdl_text text = sdl_text_in(endings, sizeof(endings));
	const size_t n = strlen(word);

	sim_nearest_begin(&near, word);
	for (size_t i = 0; admin_kind_at(i); i++) {
		const char *name = admin_kind_at(i)->name;

		sim_nearest_try(&near, name);
		if (n > 2 && strlen(name) > n && !strcasecmp(name + strlen(name) - n, word))
			sdl_text_put(&text, "%s '%s'", text.wanted ? " or" : "; did you mean",
				     name);
	}
	sdl_text_put(&text, "%s", text.wanted ? "?" : *sim_nearest_hint(&near) ? near.says : ".");
	return db_error_set(e, DB_EINPUT,
			    "There is no object type '%.60s'; 'rehome admin kinds' lists them%s",
			    word, endings);
}

static int no_operation(const char *word, struct db_error *e)
{
	struct sim_nearest near;

	sim_nearest_begin(&near, word);
	for (size_t i = 0; work_operations[i].name; i++)
		sim_nearest_try(&near, work_operations[i].name);
	return db_error_set(e, DB_EINPUT, "There is no admin operation '%.60s'%s", word,
			    sim_nearest_says(&near));
}

static int take_word(struct work *w, const char *word, struct db_error *e)
{
	if (!w->operation) {
		for (size_t i = 0; work_operations[i].name; i++)
			if (!strcmp(work_operations[i].name, word))
				w->operation = &work_operations[i];
		return w->operation ? 0 : no_operation(word, e);
	}
	if (w->operation->can && !w->kind) {
		w->kind = w->object.kind = admin_kind(word);
		if (!w->kind)
			return work_no_kind(word, e);
		if (!(w->kind->can & w->operation->can))
			return db_error_set(
				e, DB_EINPUT, "%s is not supported for the object type '%s'.%s%s",
				w->operation->name, w->kind->name, w->kind->instead ? " " : "",
				w->kind->instead ? w->kind->instead : "");
		return 0;
	}
	if (w->words_n == WORK_WORDS_MAX)
		return db_error_set(e, DB_EINPUT, "Unexpected argument '%.60s'.", word);
	w->words[w->words_n++] = word;
	return 0;
}

/* Options of the whole may stand before the operation. */
int take_words(struct work *w, const char *const *words, size_t n, struct db_error *e)
{
	bool words_only = false;
	int rc = 0;

	for (size_t i = 0; i < n && !rc; i++)
		if (!words_only && !strcmp(words[i], "--"))
			words_only = true;
		else if (!words_only && !strncmp(words[i], "--", 2))
			rc = take_option(w, words, n, &i, e);
		else
			rc = take_word(w, words[i], e);
	if (!rc && !w->operation)
		return db_error_set(e, DB_EINPUT,
				    "admin needs an operation; 'rehome admin --help' lists them.");
	if (!rc && w->database && w->cluster)
		return db_error_set(e, DB_EINPUT,
				    "--cluster %.80s and --database select different databases; "
				    "use only one of them.",
				    w->cluster);
	if (!rc && w->operation->can && !w->kind)
		return db_error_set(e, DB_EINPUT,
				    "%s needs an object type; 'rehome admin kinds' lists them.",
				    w->operation->name);
	return rc;
}

/* Whether --help is among the options. After an option that takes a value, it is that value. */
bool asks_for_help(const char *const *words, size_t n)
{
	for (size_t i = 0; i < n && strcmp(words[i], "--") != 0; i++) {
		const struct work_option *o = work_options;

		if (!strcmp(words[i], "--help"))
			return true;
		if (strncmp(words[i], "--", 2) != 0 || strchr(words[i], '='))
			continue;
		while (o->name && !admin_same_name(o->name, words[i] + 2, strlen(words[i] + 2)))
			o++;
		i += !o->name || o->value;
	}
	return false;
}
