/* table.h - aligned columns of text: cells separated by tabs in, padded columns out, or JSON. */
#ifndef SIM_HARNESS_TABLE_H
#define SIM_HARNESS_TABLE_H

#include <jansson.h>
#include <stdio.h>

struct sim_table;
struct sim_table *sim_table_new(void);
void sim_table_destroy(struct sim_table **table);
/* One row; cells are separated by tabs. */
void sim_table_row(struct sim_table *table, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* Prints all rows, two blanks between columns, and ends the table. If the stream wraps (wrap.h), the
 * columns that do not fit continue on an indented line. */
void sim_table_print(struct sim_table **table, FILE *out);
/* The same, but if the table is wider than that, each cell gets a line of its own, after its heading. */
void sim_table_fit(struct sim_table **table, FILE *out, size_t columns);
/* Prints text from another process. If the stream wraps, lays out again the tables in it, which it
 * recognizes by their uppercase headings. */
void sim_table_reprint(const char *text, FILE *out);
/* An array with an object for each row but the first, whose words are the keys ("OTHER PARTY" is
 * other_party), and ends the table. Types has a letter for each column: t text, n whole number, l list
 * parted by commas; an empty cell, or -, is null. */
json_t *sim_table_json(struct sim_table **table, const char *types);
/* One of the two: as JSON if types are given. */
void sim_table_show(struct sim_table **table, const char *types, FILE *out);

#endif
