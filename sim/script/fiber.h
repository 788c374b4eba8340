/*
 * fiber.h - waiting, and those who do it beside each other.
 *
 * A scenario waits in one place: engine_wait. While it waits, its fibers run, one at a time and in
 * the order in which they were made: actors of parallel, and what every and on have begun. A fiber
 * goes on when what it waits for is there, until it waits again; so a run on the virtual host
 * depends on the seed alone. An error in one of them ends the scenario, and all of them at once.
 *
 * Fibers are Lua coroutines, owned by the engine until it ends.
 */
#ifndef SIM_SCRIPT_FIBER_H
#define SIM_SCRIPT_FIBER_H

#include "sim/script/engine.h"

typedef bool fiber_done(void *arg);

/* Lets time pass until done(arg) says so (NULL: never) or the deadline comes; then calls `then`
 * with arg as its context, and what ended the wait in the engine's `until`. It is the last thing
 * that a function of Lua does: return engine_wait(...). arg is a userdata on its stack. */
int engine_wait(lua_State *L, fiber_done *done, void *arg, int64_t deadline_ns, lua_KFunction then);
/* For a `then` that has to wait once more. It is called again after it has returned, so the stack
 * does not grow. Call such a function only through engine_wait or engine_continue. */
int engine_wait_again(lua_State *L, fiber_done *done, void *arg, int64_t deadline_ns,
		      lua_KFunction then);
/* False in a condition, and where a concurrent function cannot be suspended. */
bool engine_can_wait(lua_State *L);
/* Calls `then` without waiting first. */
int engine_continue(lua_State *L, void *arg, lua_KFunction then);
/* No deadline. */
#define FIBER_FOREVER (INT64_MAX / 4)

/* Makes a fiber of the function that lies on the stack with its arguments above it; takes both. It
 * begins when its maker waits, and ends with it at the latest. title tells users whose error it
 * was. */
struct fiber *fiber_new(lua_State *L, int args_n, const char *title);
bool fiber_ended(const struct fiber *fiber);
/* Ends it and what it has begun; one that runs ends when it waits next. An error in its <close>
 * variables, or a failure that it has not reported yet, sets the engine's `fatal`. */
void fiber_stop(lua_State *L, struct fiber *fiber);
/* "actor a": who runs now; "" = the scenario itself. */
const char *fiber_title(const struct engine *e);
/* Ends all, before the Lua state is closed. */
void fibers_end(struct engine *e);

/* Something goes on beside the scenario. */
bool fibers_run(const struct engine *e);

/* A Lua function for the end of the scenario: runs until handlers have no check left open. */
int fibers_finish(lua_State *L);

#endif
