/*
 * data.h - files that are data: Lua that returns one table, of which every field is known.
 *
 *	static void read_menu(struct sim_data *d, void *arg)	the table is on top of the stack
 *	{
 *		data_only(d, "a menu", (const char *const[]){ "greeting", NULL }, 0);
 *		menu->greeting = data_text(d, "a menu", "greeting");
 *	}
 *	struct sim_data d = { .memory = m, .err = err, .name = path, .text = text, .what = "a menu" };
 *	sim_data_read(&d, read_menu, menu);
 *
 * Such a file has no access to its surroundings, and is bounded in time and memory. Every error is one
 * sentence with file and line. What was read lives as long as its memory.
 */
#ifndef SIM_DATA_DATA_H
#define SIM_DATA_DATA_H

#include <stdbool.h>
#include <stdint.h>
#include <lua.h>

#include "sim/base/error.h"

/* ---- memory.c: blocks that are given back together ----------------------------------- */
struct sim_memory;
struct sim_memory *sim_memory_new(void);
void sim_memory_free(struct sim_memory **memory);
void *sim_memory_alloc(struct sim_memory *memory, size_t size); /* zeroed */
const char *sim_memory_text(struct sim_memory *memory, const char *text);

/* ---- file.c -------------------------------------------------------------------------- */
#define SIM_DATA_BYTES_MAX (16 << 20) /* of a file */

struct data_mistake {
	const char *text;
	const char *word; /* that it is about, or NULL */
	bool stops;	  /* it comes from data_stop, so an earlier mistake may have caused it */
	int line;	  /* of a finding (data_check.h); otherwise 0 */
};

struct sim_data {
	struct sim_memory *memory;
	struct sim_error *err;
	const char *name; /* of the file, in errors */
	const char *text; /* what is read */
	/* Where lines are looked for: another text that has the same words; NULL = text. */
	const char *source;
	const char *what;    /* it is: "a topology" */
	const char *anchor;  /* name of the element that is being read: its lines come after it */
	const char *section; /* if set, the anchor is looked for after this key first */
	/* If set, it gets each mistake in place of *err, and reading continues where it can. */
	void (*collect)(struct sim_data *d, const struct data_mistake *mistake);
	size_t mistakes; /* collected so far */
	bool library;	 /* the file may use the pure functions of Lua's library */
	lua_State *L;
	size_t used;	       /* bytes of Lua and of the checks in data_check.h */
	double steps;	       /* that the library has taken */
	uint64_t instructions; /* that the file has executed */
	uint64_t allocated;    /* bytes in all, including those that were freed */
	int64_t began_s;       /* the thread's CPU time when the file started */
};

/* 0, or -1 with the sentence. Without d->collect, read is left at the first error. */
int sim_data_read(struct sim_data *d, void (*read)(struct sim_data *d, void *arg), void *arg);
/* The whole file; free(). NULL with the sentence, in which it is called what. */
char *sim_data_file(const char *path, const char *what, struct sim_error *err);

/* Where a quoted text stands in the source: the first line after that of `anchor` (NULL = the
 * beginning) that holds it; 1 when it is not found. */
int sim_data_line(const char *source, const char *anchor, const char *quoted);

/* ---- field.c: of the table on top of the stack; errors go to one of the first two ------ */
__attribute__((noreturn, format(printf, 3, 4))) void
data_stop(struct sim_data *d, const char *quoted, const char *format, ...);
/* Returns if mistakes are collected, and is otherwise the same as data_stop. */
__attribute__((format(printf, 3, 4))) void data_mistake(struct sim_data *d, const char *quoted,
							const char *format, ...);
/* It may hold only these keys, and positions up to `positions` (-1 = any). */
void data_only(struct sim_data *d, const char *what, const char *const *keys, int positions);
/* A text, or a whole number as text; NULL when absent. */
const char *data_text(struct sim_data *d, const char *what, const char *key);
int data_number(struct sim_data *d, const char *what, const char *key, int none, int min, int max);
bool data_flag(struct sim_data *d, const char *what, const char *key, bool none);
/* The list of texts that the table itself is, or that a field of it is. */
const char **data_texts_here(struct sim_data *d, const char *what, size_t *n);
const char **data_texts(struct sim_data *d, const char *what, const char *key, size_t *n);
/* Pushes field `key`, a table or nil, and gives its names, sorted; NULL = it is not there. */
const char **data_names(struct sim_data *d, const char *key, size_t *n);

/* ---- print.c ------------------------------------------------------------------------- */
/* A table of data as a text that sim_data_read reads; free(). NULL: there is something else in it than
 * SIM_DATA_PRINTABLE. */
#define SIM_DATA_PRINTABLE "strings, numbers, booleans and tables, up to 16 MiB in all"
char *sim_data_print(lua_State *L, int table);

#endif
