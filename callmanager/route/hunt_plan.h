/* hunt_plan.h - the configured hunt lists and line groups. Da loads them, and others read them.
 *
 * A member is named "1000" or "1000/Internal". Results are valid until the plan is cleared.
 */
#ifndef CALLMANAGER_HUNT_PLAN_H
#define CALLMANAGER_HUNT_PLAN_H

#include "callmanager/base/process.h"
#include "common/db/db.h"

#define CM_MEMBER_SIZE (CM_DN_SIZE + DB_NAME)

struct cm_hunt_plan;

struct cm_hunt_plan *cm_hunt_plan_new(void);
void cm_hunt_plan_destroy(struct cm_hunt_plan **plan);
void cm_hunt_plan_facts(const struct cm_hunt_plan *plan, struct sdl_facts *f);

/* Clear the plan and load all its pages in one transition. */
void cm_hunt_plan_clear(struct cm_hunt_plan *plan);
void cm_hunt_plan_load(struct cm_hunt_plan *plan, const DbNumbersRes *page);

/* NULL if there is none. A disabled hunt list is not loaded. */
const HuntListConfig *cm_hunt_plan_list(const struct cm_hunt_plan *plan, const char *name);
const LineGroupConfig *cm_hunt_plan_group(const struct cm_hunt_plan *plan, const char *name);
bool cm_hunt_plan_has_members(const struct cm_hunt_plan *plan);
/* The line's name as a member, or NULL if it is in no line group. */
const char *cm_hunt_plan_member(const struct cm_hunt_plan *plan, const LineConfig *line);

#endif
