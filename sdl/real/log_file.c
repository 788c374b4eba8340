#include "sdl/log_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"

static int open_current(const char *path)
{
	return open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
}

int sdl_log_open(const char *path)
{
	int fd = open_current(path);

	if (fd >= 0)
		sdl_log_rotate(fd, path);
	return fd;
}

int sdl_log_hold(const char *path)
{
	int fd = open_current(path);

	if (fd >= 0)
		flock(fd, LOCK_SH | LOCK_NB);
	return fd;
}

static void make_older(const char *path)
{
	char older[PATH_MAX], lost[PATH_MAX];
	FILE *note;

	snprintf(older, sizeof(older), "%s.1", path);
	snprintf(lost, sizeof(lost), "%s.lost", path);
	if (!access(older, F_OK) && (note = fopen(lost, "wxe"))) {
		fputs(SDL_LOG_LOST, note);
		fclose(note);
	}
	rename(path, older);
}

void sdl_log_rotate(int fd, const char *path)
{
	struct stat own, named;
	int next;

	if (fstat(fd, &own) < 0 || own.st_size < SDL_LOG_MAX)
		return;
	/* Only one writer renames. The others do not wait for it: it may be frozen. */
	if (!flock(fd, LOCK_EX | LOCK_NB) && !stat(path, &named) && named.st_ino == own.st_ino)
		make_older(path);
	next = open_current(path);
	if (next >= 0) {
		dup3(next, fd, O_CLOEXEC);
		close(next);
	}
}

#define CHUNK (1 << 20)

/* Returns 0 or an errno value. */
static int append(const char *path, char **text, size_t *len)
{
	FILE *from = fopen(path, "re");
	size_t n;

	if (!from)
		return errno == ENOENT ? 0 : errno;
	do {
		*text = checked_realloc(*text, *len + CHUNK + 1);
		*len += n = fread(*text + *len, 1, CHUNK, from);
	} while (n > 0);
	(*text)[*len] = '\0';
	fclose(from);
	return 0;
}

char *sdl_log_read(const char *path)
{
	static const char *const endings[] = { ".lost", ".1", "" };
	char file[PATH_MAX], *text = checked_strdup("");
	size_t len = 0;
	int error = 0;

	for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]) && !error; i++) {
		snprintf(file, sizeof(file), "%s%s", path, endings[i]);
		error = append(file, &text, &len);
	}
	if (!error)
		return text;
	free(text);
	errno = error;
	return NULL;
}
