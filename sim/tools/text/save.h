/* save.h - for the files of `rehome save FILE.lua`, and what `rehome apply` shares with them. */
#ifndef SIM_TOOLS_TEXT_SAVE_H
#define SIM_TOOLS_TEXT_SAVE_H

#include "sim/admin/model/model.h"
#include "sim/tools/text/text.h"

/* print.c: `fresh` is from text_from_new_db. Returns whether it has written a hash. */
bool text_print(struct text_model *m, const struct text_model *fresh, FILE *out);
/* command.c: text_save for a caller that has the model of a new database. It leaves its own in *m. */
int text_save_model(struct text_model *m, const struct text_model *fresh, struct admin *a,
		    FILE *out, FILE *unsaved, struct sim_error *err);
/* unsaved.c: writes a line for each kind of thing in the database that text_print leaves out. */
int text_unsaved(const struct text_model *m, const struct text_model *fresh, struct admin *a,
		 FILE *out, struct db_error *e);

/* ---- schema.c ------------------------------------------------------------------------------- */

#define TEXT_WORDS_SIZE 200

/* Whether a column, or without one the whole table, holds no settings. */
bool text_is_bookkeeping(const char *table, const char *column);
/* What users call a row of a table, and a column. */
const char *text_table_words(const char *table, char words[TEXT_WORDS_SIZE]);
const char *text_column_words(const char *column, char words[TEXT_WORDS_SIZE]);
/* "phone SEP1", or NULL if no object has that pkid. */
const char *text_name_of(struct admin *a, const char *pkid, char words[TEXT_WORDS_SIZE]);

#endif
