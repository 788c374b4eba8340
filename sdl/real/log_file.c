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
	/* If the rename replaced a file, ext4 would first write the whole log to the disk. */
	unlink(older);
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

bool sdl_log_has_lost(const char *path)
{
	char lost[PATH_MAX];

	snprintf(lost, sizeof(lost), "%s.lost", path);
	return access(lost, F_OK) == 0;
}

static bool is_named(FILE *file, const char *path)
{
	struct stat own, named;

	return file && !fstat(fileno(file), &own) && !stat(path, &named) &&
	       own.st_ino == named.st_ino;
}

/* An incomplete line is left for the next call. */
static bool read_line(struct sdl_log_reader *r)
{
	const ssize_t n = getline(&r->line, &r->size, r->file);

	if (n > 0 && r->line[n - 1] == '\n') {
		r->line[n - 1] = '\0';
		return true;
	}
	fseek(r->file, n > 0 ? -n : 0, SEEK_CUR);
	return false;
}

/* PATH.1 is next unless it is the file that has just been read. */
static bool open_next(struct sdl_log_reader *r)
{
	char older[PATH_MAX];
	FILE *next;

	snprintf(older, sizeof(older), "%s.1", r->path);
	next = is_named(r->file, older) ? NULL : fopen(older, "re");
	if (!next)
		next = fopen(r->path, "re");
	if (!next)
		return false;
	if (r->file)
		fclose(r->file);
	r->file = next;
	return true;
}

const char *sdl_log_next(struct sdl_log_reader *r)
{
	do {
		if (r->file && read_line(r))
			return r->line;
		if (is_named(r->file, r->path)) {
			errno = 0;
			return NULL;
		}
		/* Lines may have been added just before the rotation. */
		if (r->file && read_line(r))
			return r->line;
	} while (open_next(r));
	errno = errno == ENOENT ? 0 : errno;
	return NULL;
}

void sdl_log_close(struct sdl_log_reader *r)
{
	if (r->file)
		fclose(r->file);
	free(r->line);
}

char *sdl_log_read(const char *path)
{
	struct sdl_log_reader reader = { .path = path };
	char *text;
	size_t size;
	FILE *out = checked_memstream(&text, &size);
	int error;

	if (sdl_log_has_lost(path))
		fputs(SDL_LOG_LOST, out);
	for (const char *line; (line = sdl_log_next(&reader));)
		fprintf(out, "%s\n", line);
	error = errno;
	sdl_log_close(&reader);
	fclose(out);
	if (!error)
		return text;
	free(text);
	errno = error;
	return NULL;
}
