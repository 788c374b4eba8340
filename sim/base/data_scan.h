/*
 * data_scan.h - the part of data_check.h that looks only at the text of a data file.
 *
 * Lua discards a repeated key, an undefined name and the spelling of a number while it builds a
 * table. The scan therefore rewrites each constructor that may have one of them, on the same lines:
 *
 *	{ "a", dn = 0123, [k] = v }	(BUILD(0,{ "a", [-1] = 0123, [-4]=(k),[-3] = v }))
 *
 * BUILD, the argument of the new chunk, gets the index of the constructor's first field. The value of
 * field i is at DATA_VALUE_SLOT(i), and a key in brackets at DATA_KEY_SLOT(i).
 */
#ifndef SIM_BASE_DATA_SCAN_H
#define SIM_BASE_DATA_SCAN_H

#include "sim/base/lua_token.h"

#define DATA_SCAN_MAX 2000000 /* items, and changes of the text */

#define DATA_VALUE_SLOT(i) (-2 * (i)-1)
#define DATA_KEY_SLOT(i)   (-2 * (i)-2)

enum data_form {
	DATA_PLAIN,
	DATA_NAME,     /* only a name */
	DATA_ZEROS,    /* starts with a number that has a leading zero */
	DATA_NUMERAL,  /* numbers and signs that need not print as written: 555-1234, 0x10, 9.10 */
	DATA_CURLY,    /* a string that is enclosed in curly quotes */
	DATA_RUN_ON,   /* two strings that curly quotes have joined: "a”, b = “c" */
	DATA_JOINED,   /* a number with a leading zero next to the .. operator */
	DATA_VARIABLE, /* a name that is assigned or tested, and so may be nil on purpose */
};

/* A field of a constructor, or a notable token outside of one. */
struct data_item {
	struct sim_lua_token key;   /* a name, the [ of a key in brackets, or empty */
	struct sim_lua_token value; /* extends over the whole expression */
	enum data_form form;
	bool is_field;
	int position;	     /* of a field without a key, from 1 */
	int next;	     /* field of the same constructor, or -1 */
	const char *bracket; /* the ] after the key */
};

struct data_scan {
	struct data_item *items;
	int items_n;
	bool too_large; /* the scan has stopped at DATA_SCAN_MAX, and has no items */
	bool has_notes; /* a field is only a name, or an unusual number */
	char *code;	/* the rewritten text; NULL if no constructor needs a check */
};

/* The text must be valid Lua, and is borrowed. */
void data_scan(struct data_scan *scan, const char *text);
void data_scan_free(struct data_scan *scan);

/* ---- data_quotes.c ------------------------------------------------------------------- */
/* DATA_CURLY, DATA_RUN_ON or DATA_PLAIN. */
enum data_form data_string_form(const struct sim_lua_token *string);
/* Finds the first character from a word processor that breaks the syntax, or returns NULL. */
const char *data_find_typography(const char *text, char *message, size_t size);

#endif
