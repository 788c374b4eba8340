/* cdr_bed.h - makes calls on the cluster of verbs.h, and reads their call detail records. */
#ifndef TESTS_LIB_CDR_BED_H
#define TESTS_LIB_CDR_BED_H

#include "tests/lib/verbs.h"

/* For the parameters of a topology. */
#define ENABLED "['CDR Enabled Flag'] = true,"
#define ALL	ENABLED "['CDR Log Calls with Zero Duration Flag'] = true,"

/* Commands, which must succeed. Arguments may be NULL. */
void cdr_run(const char *verb, const char *first, const char *second);
void cdr_press(const char *phone, const char *key, const char *argument, int then_s);
/* The called phone answers after a second. */
void cdr_talk(const char *caller, const char *number, const char *called, int seconds);

/* Reads the records, of which there must be n. Rows 0 and 1 are the headings. */
void cdr_has_records(size_t n);
const char *cdr_cell(size_t row, const char *column);
/* The row of the only record with all of these "column=value" words. */
size_t cdr_record(const char *wanted);

#endif
