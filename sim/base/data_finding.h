/* data_finding.h - the state that the files behind data_check.h share. */
#ifndef SIM_BASE_DATA_FINDING_H
#define SIM_BASE_DATA_FINDING_H

#include "sim/base/data_check.h"
#include "sim/base/data_scan.h"

/* Keys in the registry. */
#define CHECK	  "data.check"
#define NOTES	  "data.notes"	   /* table -> key -> index of its item */
#define VARIABLES "data.variables" /* the names of DATA_VARIABLE */
#define UNDEFINED "data.undefined" /* other globals that were read -> line, or 0 once reported */

#define TRUE_WORDS  "true yes on y t enabled"
#define FALSE_WORDS "false no off n f disabled"
#define NIL_WORDS   "nil none null"

/* Arguments for "%.*s". */
#define SPAN(t) data_shown_length(&(t)), (t).at

enum level { SILENT, WARNING, DOUBT /* an error if the reading fails */, ERROR };

struct finding {
	enum level level;
	char *text;
	int earlier; /* for a repeated key, the item that has it first, plus 1 */
};

struct data_check {
	struct sim_data *d;
	const char *code;
	struct data_scan scan;
	struct finding *findings; /* one for each item */
	long comparisons;
	int ignored_line;  /* of the first named value in a list, or 0 */
	char ignored[300]; /* the warning about it */
};

/* Messages show the start of the first line, in whole characters. */
int data_shown_length(const struct sim_lua_token *t);
/* Whether the name is one of the lowercase words, ignoring case. */
bool data_is_word(const struct sim_lua_token *name, const char *words);
/* Keeps the most serious finding of an item. Returns whether that is the new one. */
__attribute__((format(printf, 4, 5))) bool data_find(struct data_check *c, int item,
						     enum level level, const char *format, ...);

#endif
