/* The copies that are kept when a cluster with unsaved changes ends. */
#include "sim/verb/save_private.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/base/output.h"
#include "sim/host/run_dir.h"

#define STAMP	   "%Y%m%d-%H%M%S"
#define STAMP_SIZE 40

void sim_keep_folder(char folder[PATH_MAX])
{
	const char *state = getenv("XDG_STATE_HOME"), *home = getenv("HOME");

	if (state && *state == '/')
		snprintf(folder, PATH_MAX, "%s/rehome", state);
	else if (home && *home == '/')
		snprintf(folder, PATH_MAX, "%s/.local/state/rehome", home);
	else
		*folder = '\0';
}

static bool is_saved(const char *dir, const struct save_image *image)
{
	char path[PATH_MAX], block[65536];
	size_t at = 0, n;
	FILE *f;

	snprintf(path, sizeof(path), "%s/" SAVED_LINK, dir);
	f = fopen(path, "re");
	while (f && (n = fread(block, 1, sizeof(block), f)) > 0 && n <= image->size - at &&
	       !memcmp(block, image->bytes + at, n))
		at += n;
	if (f)
		fclose(f);
	return at == image->size;
}

struct copy {
	const char *path;
	time_t made;
};

static int newest_first(const void *left, const void *right)
{
	const struct copy *a = left, *b = right;

	return (a->made < b->made) - (a->made > b->made);
}

static void stamp_of(time_t when, char stamp[STAMP_SIZE])
{
	struct tm local;

	strftime(stamp, STAMP_SIZE, STAMP ".db", localtime_r(&when, &local));
}

/* A new copy has the time in its name as its modification time. One that has been changed since is
 * somebody's cluster. The changes of a killed cluster can be in the log alone. */
static bool is_unchanged_copy(const char *path, struct stat *st)
{
	char stamp[STAMP_SIZE], log[PATH_MAX + NAME_MAX + 8];
	struct stat logged;

	if (stat(path, st) < 0)
		return false;
	stamp_of(st->st_mtime, stamp);
	snprintf(log, sizeof(log), "%s-wal", path);
	return save_ends_in(path, stamp) && !st->st_mtim.tv_nsec &&
	       (stat(log, &logged) < 0 || !logged.st_size);
}

/* A copy that a cluster runs on stays. */
static void remove_copy(const char *path)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0 && save_remove_logs(path))
		unlink(path);
	if (fd >= 0)
		close(fd);
}

static void remove_oldest(const char *folder, const char *newest)
{
	struct dirent **files = NULL;
	const int found = scandir(folder, &files, NULL, NULL);
	struct copy *copies = checked_calloc(found > 0 ? (size_t)found : 1, sizeof(*copies));
	size_t n = 0;

	for (int i = 0; i < found; i++) {
		char path[PATH_MAX + NAME_MAX + 2];
		struct stat st;

		snprintf(path, sizeof(path), "%s/%s", folder, files[i]->d_name);
		if (strcmp(path, newest) != 0 && is_unchanged_copy(path, &st))
			copies[n++] = (struct copy){ checked_strdup(path), st.st_mtime };
		free(files[i]);
	}
	qsort(copies, n, sizeof(*copies), newest_first);
	for (size_t i = 0; i < n; i++) {
		if (i + 1 >= SIM_KEPT_COPIES)
			remove_copy(copies[i].path);
		free((void *)copies[i].path);
	}
	free(copies);
	free((void *)files);
}

static int keep_in(const char *folder, const char *cluster, const struct save_image *image,
		   const char *reason, FILE *out, struct sim_error *err)
{
	char path[PATH_MAX], stamp[STAMP_SIZE];
	time_t now = time(NULL) - 1;

	if (!*folder)
		return sim_fail(err, SIM_USAGE, "neither XDG_STATE_HOME nor HOME is set");
	if (sim_output_private_folder(folder, err) < 0)
		return -1;
	do {
		stamp_of(++now, stamp);
		snprintf(path, sizeof(path), "%.3900s/%.64s-%s", folder, cluster, stamp);
	} while (access(path, F_OK) == 0);
	if (save_write_image(image, path, NULL, err) < 0)
		return -1;
	utimensat(AT_FDCWD, path, (struct timespec[]){ { now, 0 }, { now, 0 } }, 0);
	remove_oldest(folder, path);
	fprintf(out,
		"%s. To start it again:\n    rehome up %s\n"
		"Only the newest %d copies are kept; move the file to keep it for good.\n",
		reason, SHELL_WORD(path), SIM_KEPT_COPIES);
	save_check_applications(image, path, out);
	return 0;
}

int sim_keep(const char *dir, const char *folder, const char *reason, FILE *out,
	     struct sim_error *err)
{
	const char *cluster = strrchr(dir, '/') + 1;
	struct save_image image = { 0 };
	char usual[PATH_MAX], beside[PATH_MAX];
	int result = 0;

	sim_keep_folder(usual);
	folder = folder ? folder : usual;
	if (save_take_image(dir, &image, err) < 0) {
		fprintf(out, "warning: the changes cannot be kept: %s\n", err->text);
	} else if (!is_saved(dir, &image) &&
		   keep_in(folder, cluster, &image, reason, out, err) < 0) {
		fprintf(out, "warning: %s\n", err->text);
		snprintf(beside, sizeof(beside), "%.*s.kept", (int)(cluster - dir), dir);
		result = keep_in(beside, cluster, &image, reason, out, err);
	}
	db_close(&image.db);
	return result;
}

struct rescue {
	const char *cluster, *folder;
	bool discard;
	int found;
};

static bool rescue(void *arg, const char *dir)
{
	struct rescue *r = arg;
	const char *name = strrchr(dir, '/') + 1;
	struct sim_error err;
	char reason[120];

	if (r->cluster && strcmp(name, r->cluster) != 0)
		return false;
	snprintf(reason, sizeof(reason),
		 "Cluster %.40s was killed; kept a copy of its changed database", name);
	if (r->discard || sim_keep(dir, r->folder, reason, stderr, &err) == 0)
		return ++r->found;
	fprintf(stderr, "warning: %s; the changes remain in %s\n", err.text, dir);
	return false;
}

int sim_keep_killed(const char *cluster, const char *folder, bool discard)
{
	struct rescue r = { cluster, folder, discard, 0 };

	sim_run_dir_sweep(rescue, &r);
	return r.found;
}
