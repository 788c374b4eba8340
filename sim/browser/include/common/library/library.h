/* Replaces common/library/library.h in the web page, into which every library is linked. */
#ifndef COMMON_LIBRARY_LIBRARY_H
#define COMMON_LIBRARY_LIBRARY_H

#define LIBRARY_SYMBOL(library, name) name

#endif
