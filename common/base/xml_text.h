/* xml_text.h - text as the content of an XML element or attribute. */
#ifndef COMMON_BASE_XML_TEXT_H
#define COMMON_BASE_XML_TEXT_H

#include <stdio.h>

/* Marks are escaped; controls that XML does not know (all but tab and line feed) become
 * '?'. Invalid UTF-8, U+FFFE and U+FFFF become U+FFFD. */
void xml_text(FILE *f, const char *text);
/* The same, between two pieces of markup. */
void xml_put(FILE *f, const char *before, const char *text, const char *after);

#endif
