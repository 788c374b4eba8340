#include "sim/host/run_source.h"

#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Both are symbolic links. The target of the second is the text of describe(). */
#define SOURCE_LINK  "source"
#define VERSION_LINK "source-version"
#define VERSION_SIZE 80

static const char *link_in(const char *dir, const char *name, char link[PATH_MAX])
{
	snprintf(link, PATH_MAX, "%s/%s", dir, name);
	return link;
}

static const char *describe(const struct stat *file, char version[VERSION_SIZE])
{
	snprintf(version, VERSION_SIZE, "%ju %jd.%09ld", (uintmax_t)file->st_ino,
		 (intmax_t)file->st_mtim.tv_sec, file->st_mtim.tv_nsec);
	return version;
}

void sim_run_source_note(const char *dir, const char *path, bool is_database)
{
	char link[PATH_MAX], version[VERSION_SIZE];
	struct stat file;

	if (stat(path, &file) < 0 || !S_ISREG(file.st_mode))
		return;
	if (symlink(path, link_in(dir, SOURCE_LINK, link)) < 0 || !is_database)
		return;
	if (symlink(describe(&file, version), link_in(dir, VERSION_LINK, link)) < 0)
		return; /* its removal is still noticed */
}

bool sim_run_source_is_lost(const char *dir)
{
	char link[PATH_MAX], version[VERSION_SIZE], noted[VERSION_SIZE] = "";
	struct stat file;

	if (lstat(link_in(dir, SOURCE_LINK, link), &file) < 0)
		return false;
	if (stat(link, &file) < 0 || !file.st_size)
		return true;
	return readlink(link_in(dir, VERSION_LINK, link), noted, sizeof(noted) - 1) > 0 &&
	       strcmp(noted, describe(&file, version)) != 0;
}
