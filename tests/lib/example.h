/* example.h - the programs of docs/examples, compiled as they stand against the library. */
#ifndef TESTS_LIB_EXAMPLE_H
#define TESTS_LIB_EXAMPLE_H

#include <stddef.h>

#if defined(REHOME_SANITIZED)
#define EXAMPLE_SANITIZERS "-fsanitize=address,undefined"
#elif defined(REHOME_COVERAGE)
#define EXAMPLE_SANITIZERS "--coverage"
#else
#define EXAMPLE_SANITIZERS ""
#endif

/* The build directory. */
const char *example_build(void);
/* docs/examples/NAME.c; lib: what to link after -Lbuild; program: where it is, or is to be if it is not
 * "". */
void example_compile(const char *name, const char *lib, char *program, size_t size);

#endif
