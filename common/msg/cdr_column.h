/* cdr_column.h - the columns of a call detail record, such as CDR_duration. */
#ifndef COMMON_MSG_CDR_COLUMN_H
#define COMMON_MSG_CDR_COLUMN_H

enum cdr_column {
#define C(name, size) CDR_##name,
#include "common/msg/cdr_column.def"
	CDR_COLUMNS
};

#endif
