/* Included in every file of the web page: what Rehome uses of glibc and Linux, and Emscripten lacks.
 * sim/browser/libc.c has the functions. */
#ifndef SIM_BROWSER_INCLUDE_GLIBC_H
#define SIM_BROWSER_INCLUDE_GLIBC_H

#include <stddef.h>

/* Hides musl's two declarations of basename, which conflict in C23. */
#define basename basename_of_libgen
#include <libgen.h>
#undef basename
#define basename basename_of_string
#include <string.h>
#undef basename

#define RENAME_NOREPLACE 1

/* Only code for real processes uses these, and it never runs. */
#define CLOSE_RANGE_CLOEXEC	 0
#define FNM_EXTMATCH		 0
#define SYS_clock_gettime	 0
#define SYS_pidfd_open		 0
#define SYS_tgkill		 0
#define TEMP_FAILURE_RETRY(call) (call)
#define close_range(...)	 syscall(0)
#define closefrom(...)		 syscall(0)

char *basename(const char *path);
long syscall(long number, ...);
int renameat2(int from_folder, const char *from, int to_folder, const char *to, unsigned flags);
int malloc_trim(size_t pad);

#endif
