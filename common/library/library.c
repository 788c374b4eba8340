#include "common/library/library.h"

#include <dlfcn.h>
#include <stdio.h>
#include <unistd.h>

#define EXIT_NOT_LOADED 127 /* as the dynamic linker does */

bool library_load(const char *soname)
{
	return dlopen(soname, RTLD_LAZY) != NULL;
}

void *library_find(void *_Atomic *address, const char *soname, const char *name)
{
	void *library = dlopen(soname, RTLD_LAZY);
	void *found = library ? dlsym(library, name) : NULL;

	if (!found) {
		const char *why = dlerror();

		fprintf(stderr, "rehome: cannot load %s from %s: %s. Install that library.\n", name,
			soname, why ? why : "not found");
		_exit(EXIT_NOT_LOADED);
	}
	*address = found;
	return found;
}
