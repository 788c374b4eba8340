/* sheet.h - undoes or detects what a spreadsheet does to the values in a table. */
#ifndef SIM_BASE_SHEET_H
#define SIM_BASE_SHEET_H

#include <stdbool.h>
#include <stddef.h>

/* A table's heading is looked for in this many rows; those before it are titles. */
#define SHEET_TITLE_ROWS_MAX 20

enum sheet_value {
	SHEET_NAME,    /* may consist of digits */
	SHEET_DIGITS,  /* a count, a model or a telephone number */
	SHEET_PATTERN, /* a dial pattern, in which a dot has a meaning */
};

/* Restores a value that a spreadsheet has treated as a number: 7960.0, 7.960E+03, '0123 and ="0123". Changes
 * *cell and its text. Returns NULL, or the end of a message ("is in scientific ...") if the value
 * cannot be restored. */
const char *sheet_restore(char **cell, enum sheet_value value);
#define SHEET_TIME_SIZE 6
/* Reads a time of day such as 3:30, 03:30:00 or 3:30:00 AM, and writes it as HH:MM. Returns false for
 * any other text, such as one with seconds. */
bool sheet_time(const char *text, char time[SHEET_TIME_SIZE]);
/* Whether the text is three or more digits followed by ".0". */
bool sheet_is_decimal(const char *text);
/* "t" or "f" for TRUE and FALSE as spreadsheets write them in other languages; else the text. */
const char *sheet_flag(const char *text);

/* Whether a row consists of a label such as "Total" and numbers. */
bool sheet_is_total(char *const *cells, size_t n);
extern const char sheet_total_message[];

#endif
