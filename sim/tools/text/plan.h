/* plan.h - the differences between a database and a topology, for the files of `rehome apply`. */
#ifndef SIM_TOOLS_TEXT_PLAN_H
#define SIM_TOOLS_TEXT_PLAN_H

#include "sim/base/progress.h"
#include "sim/tools/text/model.h"

struct change {
	const struct text_object *have, *want;
	char *refusal; /* and its code, in the last round */
	int code;
};

struct plan {
	struct admin *a;
	bool prune;
	struct text_model stored, wanted, fresh;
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

/* plan.c: lists the changes, in the order in which to try them. */
void plan_compare(struct plan *p);
void plan_forget(struct plan *p);
/* Whether only --prune removes the object. A line is a part of its device. */
bool plan_is_extra(const struct plan *p, const struct text_object *o);

/* report.c: writes a line for each change or run of changes, and counts them. */
void plan_report(struct plan *p, FILE *out, struct text_changes *total);
/* ": pool hq -> branch; cfur none -> 1001". The caller frees it. */
char *plan_details(const struct change *c);

#endif
