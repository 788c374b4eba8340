#include "sim/clock/rate.h"

#include <dlfcn.h>
#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/places.h"
#include "sim/base/proc.h"
#include "sim/clock/preload.h"

#define PATH_VARIABLE "REHOME_CLOCK_LIBRARY"
#define INSTALLED     "../lib/rehome/"

static int current_rate = 1;

/* ---- this process -------------------------------------------------------------------- */

static bool find_library(char path[PATH_MAX])
{
	char folder[PATH_MAX], name[PATH_MAX + 64];

	sim_place_programs(folder, sizeof(folder));
	snprintf(name, sizeof(name), "%s/" CLOCK_LIBRARY, folder);
	if (realpath(name, path))
		return true;
	snprintf(name, sizeof(name), "%s/" INSTALLED CLOCK_LIBRARY, folder);
	return realpath(name, path);
}

static const char *unsupported(void)
{
	char path[PATH_MAX];

#ifdef REHOME_SANITIZED
	return "is not supported by a build with sanitizers";
#endif
	if (sizeof(long) < 8)
		return "requires a 64-bit system";
	if (getenv(CLOCK_VARIABLE))
		return "cannot be used by a program that already runs on a faster clock";
	if (!find_library(path))
		return "requires " CLOCK_LIBRARY
		       ", which is neither next to rehome nor in " INSTALLED;
	return NULL;
}

/* A drill runs its long rows on a faster clock, unless it attaches to an application. */
static bool is_requested(char **argv)
{
	bool drills = argv[0] && argv[1] && !strcmp(argv[1], "drill");

	for (; *argv && strcmp(*argv, "--") != 0; argv++) {
		if (strcasestr(*argv, "-clock-rate") || strcasestr(*argv, "-clock_rate"))
			return true;
		drills = drills && !strcasestr(*argv, "-attach");
	}
	return drills;
}

void sim_clock_preload(char **argv)
{
	const char *others = getenv("LD_PRELOAD");
	char library[PATH_MAX], self[PATH_MAX], *list;

	if (!is_requested(argv) || getenv(PATH_VARIABLE) || unsupported() ||
	    !find_library(library) || !realpath("/proc/self/exe", self))
		return;
	/* LD_PRELOAD has no way to quote these characters. */
	if (strpbrk(library, " :$"))
		snprintf(library, sizeof(library), "/proc/%d/fd/%d", (int)getpid(),
			 open(library, O_RDONLY));
	/* The user's come first, as the runtime of a sanitizer demands. */
	if (asprintf(&list, "%s%s%s", others ? others : "", others ? ":" : "", library) < 0)
		abort();
	setenv("LD_PRELOAD", list, 1);
	setenv(PATH_VARIABLE, library, 1);
	free(list);
	execv(self, argv);
}

static void (*read_function(void))(void)
{
	return (void (*)(void))dlsym(RTLD_DEFAULT, "rehome_clock_read");
}

int sim_clock_available(const char *verb, struct sim_error *err)
{
	const char *why = unsupported();

	if (!why && !getenv(PATH_VARIABLE))
		why = "cannot be used in 'rehome shell'";
	if (!why && !read_function())
		why = "requires " CLOCK_LIBRARY ", which cannot be loaded";
	return why ? sim_fail(err, SIM_USAGE, "%s: --clock-rate %s", verb, why) : 0;
}

/* The library is the last of the list. */
static void keep_from_children(void)
{
	const char *library = getenv(PATH_VARIABLE), *list = getenv("LD_PRELOAD");
	char *others = library && list ? strdup(list) : NULL;
	char *own = others ? strstr(others, library) : NULL;

	if (own == others && own) {
		unsetenv("LD_PRELOAD");
	} else if (own) {
		own[-1] = '\0';
		setenv("LD_PRELOAD", others, 1);
	}
	unsetenv(PATH_VARIABLE);
	free(others);
}

void sim_clock_start(int rate)
{
	struct timespec now;
	char setting[48];

	if (rate < 2 && current_rate == 1)
		keep_from_children();
	if (rate < 2 || current_rate > 1)
		return;
	clock_gettime(CLOCK_MONOTONIC, &now);
	snprintf(setting, sizeof(setting), "%d,%lld%09ld", rate, (long long)now.tv_sec,
		 now.tv_nsec);
	setenv(CLOCK_VARIABLE, setting, 1);
	read_function()();
	current_rate = rate;
}

int sim_clock_rate(void)
{
	return current_rate;
}

const char *sim_clock_library(void)
{
	return current_rate > 1 ? getenv(PATH_VARIABLE) : NULL;
}

/* ---- other processes ----------------------------------------------------------------- */

static FILE *open_proc(pid_t pid, const char *name)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/%s", (int)pid, name);
	return fopen(path, "re");
}

/* The Go linker writes a header, even into a stripped file, that begins with 0xff and this text. */
static bool is_go(pid_t pid)
{
	static const char magic[] = " Go buildinf:";
	FILE *f = open_proc(pid, "exe");
	const char *file = MAP_FAILED;
	struct stat st;
	bool found = false;

	if (f && fstat(fileno(f), &st) == 0)
		file = mmap(NULL, (size_t)st.st_size, PROT_READ, MAP_PRIVATE, fileno(f), 0);
	if (f)
		fclose(f);
	if (file == MAP_FAILED)
		return false;
	for (off_t at = 0; !found && at + 16 <= st.st_size; at += 16)
		found = file[at] == '\xff' && !memcmp(file + at + 1, magic, sizeof(magic) - 1);
	munmap((void *)file, (size_t)st.st_size);
	return found;
}

const char *sim_clock_obstacle(pid_t pid, bool connected)
{
	static const char privileged[] = "is setuid or has capabilities, and ignores LD_PRELOAD";
	const char *setting = getenv(CLOCK_VARIABLE), *library = sim_clock_library(), *why;
	FILE *f = open_proc(pid, "auxv");
	bool dynamic = false, secure = false;

	if (!f) /* a process that is exiting also belongs to root */
		return errno == EACCES && sim_proc_has(pid, "status", '\n', "VmSize", "")
			       ? privileged
			       : NULL;
	for (unsigned long entry[2]; fread(entry, sizeof(entry), 1, f) == 1;) {
		dynamic = dynamic || (entry[0] == AT_BASE && entry[1]);
		secure = secure || (entry[0] == AT_SECURE && entry[1]);
	}
	fclose(f);
	if (is_go(pid))
		return "is a Go program, which does not read the time through the C library";
	if (!setting || !library || sim_proc_has(pid, "maps", '\n', CLOCK_MARK, setting))
		return NULL;
	if (secure)
		why = privileged;
	else if (!dynamic)
		why = "is statically linked";
	else if (!sim_proc_has(pid, "environ", '\0', "LD_PRELOAD=", library) ||
		 !sim_proc_has(pid, "environ", '\0', CLOCK_VARIABLE "=", setting))
		why = "was started without LD_PRELOAD or " CLOCK_VARIABLE
		      ", which a wrapper must pass on";
	else
		why = connected ? "could not load " CLOCK_LIBRARY : NULL;
	/* Nothing can be read of a process that has exited meanwhile. */
	return sim_proc_has(pid, "status", '\n', "VmSize", "") ? why : NULL;
}
