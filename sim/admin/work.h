/* work.h - one use of `rehome admin`: its words, the database, where it is shown. Private. */
#ifndef SIM_ADMIN_WORK_H
#define SIM_ADMIN_WORK_H

#include <jansson.h>

#include "sim/admin/admin.h"
#include "sim/admin/impact.h"
#include "sim/admin/object.h"
#include "sim/admin/series.h"
#include "sim/host/host.h"

#define WORK_WORDS_MAX 8

struct work {
	const struct work_operation *operation;
	const struct admin_kind *kind; /* NULL: the operation is about none */
	const char *words[WORK_WORDS_MAX];
	size_t words_n;
	struct sim_memory *memory;  /* for the names of devices that were given by number */
	struct admin_object object; /* texts of the options */
	const char *cluster, *database, *columns, *topology, *ctimanagers, *keys;
	struct admin_series series; /* --dn and --count */
	struct admin_impact impact; /* of a change */
	FILE *in;		    /* what is imported */
	bool json, details, update;
	size_t added, changed; /* by an import, or by a change with a pattern */
	json_t *bat_report;    /* of an import from Bulk Administration; work_imported frees it */
	char path[300];	       /* of the database */
	char dir[100];	       /* of the running cluster; "" = stopped */
	sim_admin_ask *ask;
	struct db *db;
	struct admin admin;
	FILE *out;
	struct sim_error *err;
};

/* NAME, of what it is said, what it needs. */
struct work_operation {
	const char *name;
	unsigned can;	   /* what the kind must allow; 0: about no kind */
	bool writes;	   /* in one transaction, and the programs are told */
	bool bare;	   /* without a database */
	bool sets;	   /* --COLUMN VALUE are allowed */
	const char *done;  /* what is said afterwards: "added" */
	const char *usage; /* behind the name */
	const char *help;
	/* Reads what is typed or comes through a pipe, before anybody is kept from writing; or NULL. */
	int (*read)(struct work *w, struct db_error *e);
	/* A negative code with *e, or the exit status. */
	int (*run)(struct work *w, struct db_error *e);
};

/* All of them; NULL name behind the last. */
extern const struct work_operation work_operations[];

/* An option other than a column. */
struct work_option {
	const char *name;
	const char *value; /* its placeholder in the help; NULL for a flag */
	size_t place;	   /* of its value in struct work */
	const char *help;
};
/* Ends with an entry whose name is NULL. */
extern const struct work_option work_options[];

/* Takes the words apart, opens, does it, closes. The exit status. */
int work_run(struct work *w, const char *const *words, size_t n);

/* selection.c: stores the key that the words give in o. Unless adding, a number can stand for its device. */
int work_key(struct work *w, struct admin_object *o, bool adding, struct db_error *e);
/* Replaces the numbers that stand for devices in the columns. */
int work_resolve_numbers(struct work *w, struct admin_object *o, struct db_error *e);
/* If the first column of `which` is a pattern and not itself a name, applies w->object to each object that
 * matches, and counts them in w->changed. */
int work_change_matching(struct work *w, const struct admin_object *which, struct db_error *e);

/* work_words.c: stores the operation, its object type, its arguments and the options in w. */
int take_words(struct work *w, const char *const *words, size_t n, struct db_error *e);
bool asks_for_help(const char *const *words, size_t n);
/* Reports an unknown object type, and suggests similar ones. */
int work_no_kind(const char *word, struct db_error *e);

int work_read_password(struct work *w, struct db_error *e); /* operation.c */
int work_add(struct work *w, struct db_error *e);
int work_change(struct work *w, struct db_error *e);
int work_remove(struct work *w, struct db_error *e);
int work_kinds(struct work *w, struct db_error *e);
int work_create(struct work *w, struct db_error *e);
int work_list(struct work *w, struct db_error *e); /* output.c */
int work_show(struct work *w, struct db_error *e);

/* What was done, and the warnings: output.c. */
void work_done(struct work *w);
void work_imported(struct work *w);

#endif
