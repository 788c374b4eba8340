/* library: shared libraries that are loaded on first use.
 *
 * Most commands need neither sound, archives, HTTP, TLS nor SIP, and loading those libraries with
 * their dependencies takes most of a short command's time. Programs are not linked with them.
 * Instead, a header in this folder includes the library's own header and redefines each symbol
 * that Rehome uses with LIBRARY_SYMBOL. If the linker misses a symbol, add it there. Without WERROR=1,
 * the Makefile links a program with the library instead.
 */
#ifndef COMMON_LIBRARY_LIBRARY_H
#define COMMON_LIBRARY_LIBRARY_H

#include <stdbool.h>

#include "sonames.h" /* SONAME_x for each of the Makefile's LAZY_PKGS */

/* Loads a library that is optional. Use its symbols only if this returns true. */
bool library_load(const char *soname);
/* Loads the library and sets *address. Ends the program with a message if that fails. */
void *library_find(void *_Atomic *address, const char *soname, const char *name);

/* The function or variable `name`, with its declared type. Any thread may use it. */
#define LIBRARY_SYMBOL(library, name)                                                              \
	(*__extension__({                                                                          \
		static void *_Atomic address_;                                                     \
		void *known_ = address_;                                                           \
		(typeof(&(name)))(known_ ? known_                                                  \
					 : library_find(&address_, SONAME_##library, #name));      \
	}))

#endif
