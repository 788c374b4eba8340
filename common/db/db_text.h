/*
 * db_text.h - how long the text of a field can be.
 *
 * A description has 128 characters, as in CUCM. Other text has 128 bytes, because each call keeps its
 * parties' names in that much room. A field is named as in a topology, or by its column.
 */
#ifndef COMMON_DB_DB_TEXT_H
#define COMMON_DB_DB_TEXT_H

bool db_text_fits(const char *field, const char *text);
/* For messages: "128 characters" or "128 bytes". */
const char *db_text_limit(const char *field);

#endif
