/*
 * browser.h - the simulator inside the web page. Each Worker is one process: worker.js gives it files and
 * arguments and calls main(). See docs/internals/web-page.md.
 */
#ifndef SIM_BROWSER_BROWSER_H
#define SIM_BROWSER_BROWSER_H

#include "sim/verb/command.h"

/* ---- console.c. After `console FILE` has returned 0, worker.js calls the last two. ---- */
int browser_console(struct sim_command *command, struct sim_error *err);
/* `--map FILE`: a console without a scoreboard, for Design. */
int browser_map(const char *topology, struct sim_error *err);
void browser_request(unsigned id, const char *path, const char *body);
void browser_tick(void);

/* ---- imports.js ---- */
void browser_event(const char *name, const char *text);
void browser_answer(unsigned id, const char *text);

struct browser_range {
	char *from, *to;
};
/* Calls run(arg), and then restores the memory below `top`, except for n ranges. */
int browser_isolate(int (*run)(void *arg), void *arg, const void *top,
		    const struct browser_range *kept, size_t n);
/* Has another Worker call run(arg) in a copy of that memory. Returns a number for browser_collect(),
 * which returns the string to free, or NULL if it has not arrived. */
int browser_aside(char *(*run)(void *arg), void *arg, const void *top,
		  const struct browser_range *kept, size_t n);
char *browser_collect(int number);

/* ---- Emscripten's own, declared here so that native tools can read this folder ---- */
uintptr_t emscripten_stack_get_end(void);
uintptr_t emscripten_stack_get_current(void);

#endif
