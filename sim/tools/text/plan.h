/* plan.h - the differences between a database and a topology, for the files of `rehome apply`. */
#ifndef SIM_TOOLS_TEXT_PLAN_H
#define SIM_TOOLS_TEXT_PLAN_H

#include "sim/base/progress.h"
#include "sim/tools/text/ledger.h"
#include "sim/tools/text/text.h"

#define PLAN_ROUNDS_MAX 12
#define PLAN_SWAPPED	1 /* text_object.marks */

struct change {
	const struct text_object *have;
	struct text_object *want;
	uint64_t fields; /* a bit for each one that differs and has yet to be reported */
	bool listed;	 /* all of it was reported in an earlier round */
	char *refusal;	 /* and its code, in the last round */
	int code;
};

struct plan {
	struct admin *a;
	bool prune;
	struct text_model stored, wanted, fresh;
	struct text_object *defaults[2]; /* the built-in group and pool, from text_default */
	/* Of earlier readings of the database, whose objects the ledger refers to. */
	struct sim_memory *earlier[PLAN_ROUNDS_MAX + 1];
	size_t earlier_n;
	struct ledger *ledger;
	struct name_list logins; /* of Extension Mobility, before the changes */
	FILE *out;
	struct text_changes *total;
	struct change *changes;
	size_t n, room;
	/* Refused removals. Other changes can make such an object one that a topology cannot express. */
	struct name_list pending[TEXT_TYPES];
	struct sim_progress progress;
};

static inline const struct text_object *object_of(const struct change *c)
{
	return c->want ? c->want : c->have;
}

static inline const char *verb_of(const struct change *c)
{
	return !c->have ? "add" : c->want ? "change" : "remove";
}

static inline const char *title_of(const struct text_object *o)
{
	return text_id(o->type) == TEXT_SITE ? "site" : o->type->kind->title;
}

/* The first stored object of a type, or NULL if the topology has them all. */
static inline struct text_object *if_any_unwanted(const struct plan *p, enum text_id id)
{
	return p->stored.index[id].wanted < p->stored.index[id].n ? p->stored.objects[id] : NULL;
}

/* plan.c: lists the changes, in the order in which to try them. */
void plan_compare(struct plan *p);
void plan_forget(struct plan *p);
/* Whether only --prune removes the object. A line is a part of its device. */
bool plan_is_extra(const struct plan *p, const struct text_object *o);

/* swap.c: marks the stored objects that swap their numbers with objects of other types. */
void plan_mark_swapped(struct plan *p);

/* order.c, after the other changes. A node cannot get another number, so that is only reported. */
int plan_order_servers(struct plan *p, struct db_error *e);
void plan_report_node_order(struct plan *p);

/* report.c: writes a line for each change or run of changes that is new, counts them, and enters them in
 * the ledger. After the first round, those are the consequences of other changes. */
void plan_report(struct plan *p, bool first);
/* ": pool hq -> branch; cfur none -> 1001". The caller frees it. */
char *plan_details(const struct change *c);

#endif
