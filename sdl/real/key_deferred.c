/* The file `deferred` of a key directory has one user on each line. When a user's key has been
 * created, a slash replaces the first byte of the line; no valid name contains one. */
#include "sdl/deferred_keys.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "sdl/real/host.h"

static FILE *open_list(const char *dir, int flags)
{
	char path[PATH_MAX];
	int fd;

	snprintf(path, sizeof(path), "%s/deferred", dir);
	fd = open(path, O_RDWR | O_CLOEXEC | flags, 0600);
	return fd < 0 ? NULL : fdopen(fd, "r+");
}

static int failed(const char *dir, char *why, size_t why_size)
{
	snprintf(why, why_size, "cannot update %.300s/deferred: %s", dir, strerror(errno));
	return -1;
}

int sdl_real_keys_defer(const char *dir, const char *const *users, size_t n, char *why,
			size_t why_size)
{
	FILE *list = open_list(dir, O_CREAT | O_TRUNC);

	for (size_t i = 0; list && i < n; i++)
		if (key_name_is_sound(users[i]))
			fprintf(list, "%s\n", users[i]);
	return !list || (ferror(list) | fclose(list)) ? failed(dir, why, why_size) : 0;
}

int sdl_real_keys_create(const char *dir, const char *user, char *why, size_t why_size)
{
	FILE *list = open_list(dir, 0);
	char line[SDL_IDENTITY_MAX + 2];
	int result = 0;

	if (!list) /* a read-only copy of the directory has only the keys that exist */
		return 0;
	if (flock(fileno(list), LOCK_EX) < 0)
		result = failed(dir, why, why_size);
	for (off_t at = 0, next; !result && fgets(line, sizeof(line), list); at = next) {
		next = at + (off_t)strlen(line);
		line[strcspn(line, "\n")] = '\0';
		if ((user && strcmp(line, user) != 0) || !key_name_is_sound(line))
			continue;
		result = sdl_real_key_for_user(dir, line, why, why_size);
		if (!result && pwrite(fileno(list), "/", 1, at) != 1)
			result = failed(dir, why, why_size);
	}
	fclose(list);
	return result;
}
