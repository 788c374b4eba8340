#include "sim/verb/save_private.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/db/db_site.h"
#include "common/db/db_snapshot.h"
#include "sdl/database.h"
#include "sim/base/output.h"
#include "sim/host/run_dir.h"
#include "sim/topology/app_spec.h"

int save_take_image(const char *dir, struct save_image *image, struct sim_error *err)
{
	struct db_error e = { 0 };
	char path[PATH_MAX];
	sqlite3_int64 size = 0;

	snprintf(path, sizeof(path), "%s/" SDL_DATABASE_FILE, dir);
	if (db_open_scratch(&image->db, path, &e) < 0 || db_forget_changes(image->db, &e) < 0) {
		db_close(&image->db);
		return sim_fail_db(err, NULL, &e);
	}
	image->bytes =
		sqlite3_serialize(db_sqlite(image->db), "main", &size, SQLITE_SERIALIZE_NOCOPY);
	image->size = (size_t)size;
	return 0;
}

/* ---- writing ------------------------------------------------------------------------------- */

static int cannot_write(const char *path, struct sim_error *err)
{
	const bool full = errno == ENOSPC || errno == EDQUOT;

	return sim_fail(err, full ? SIM_FAILED : SIM_USAGE, "cannot write %s: %s", path,
			full ? "the disk is full; free some space, or choose another disk"
			     : strerror(errno));
}

static int refuse_existing(const char *path, struct sim_error *err)
{
	return sim_fail(err, SIM_USAGE, "%s already exists; add --force to replace it", path);
}

static bool write_all(int fd, const struct save_image *image)
{
	for (size_t done = 0; done < image->size;) {
		const ssize_t n = write(fd, image->bytes + done, image->size - done);

		if (n < 0 && errno != EINTR)
			return false;
		done += n > 0 ? (size_t)n : 0;
	}
	return fsync(fd) == 0;
}

/* Writes the image under the name `temporary`. Where the file system allows it, the file has no name
 * until it is complete. */
static bool write_temporary(const struct save_image *image, const char *folder,
			    const char *temporary, const struct stat *old)
{
	int fd = open(folder, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600), saved;
	char self[40];
	bool named, done;

	snprintf(self, sizeof(self), "/proc/self/fd/%d", fd);
	named = fd < 0 || access(self, F_OK) != 0;
	if (named && fd >= 0)
		close(fd);
	if (named)
		fd = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return false;
	done = (!old || fchmod(fd, old->st_mode & 0777) == 0 || errno == EPERM) &&
	       write_all(fd, image) &&
	       (named || linkat(AT_FDCWD, self, AT_FDCWD, temporary, AT_SYMLINK_FOLLOW) == 0);
	saved = errno;
	close(fd);
	errno = saved;
	return done;
}

/* Removes the temporary files of saves that were killed. */
static void remove_leftovers(const char *folder)
{
	DIR *dir = opendir(folder);
	const struct dirent *entry;

	while (dir && (entry = readdir(dir))) {
		const size_t n = strlen(".rehome-save-");
		char *end;
		const long pid = strncmp(entry->d_name, ".rehome-save-", n)
					 ? 0
					 : strtol(entry->d_name + n, &end, 10);

		if (pid > 0 && !*end &&
		    (pid == getpid() || (kill((pid_t)pid, 0) && errno == ESRCH)))
			unlinkat(dirfd(dir), entry->d_name, 0);
	}
	if (dir)
		closedir(dir);
}

/* SQLite would apply the log of the old database to the new one. Closing the last connection moves the
 * log into the old file, so that file is whole at every moment. False: a program has it open. */
static bool remove_logs(const char *path)
{
	static const char *const suffixes[] = { "-wal", "-journal", "-shm" };
	char log[PATH_MAX + 16];
	sqlite3 *old = NULL;
	bool opened = false;

	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++) {
		snprintf(log, sizeof(log), "%s%s", path, suffixes[i]);
		if (access(log, F_OK) != 0)
			continue;
		if (!old && sim_is_database(path)) {
			opened = !sqlite3_open_v2(path, &old, SQLITE_OPEN_READWRITE, NULL) &&
				 !sqlite3_exec(old, "PRAGMA schema_version", NULL, NULL, NULL);
			sqlite3_close(old);
		}
		if (opened && i == 0 && access(log, F_OK) == 0)
			return false;
		unlink(log);
	}
	return true;
}

int save_write_image(const struct save_image *image, const char *path, const struct stat *old,
		     struct sim_error *err)
{
	char copy[PATH_MAX], temporary[PATH_MAX + 32];
	const char *folder;
	int result = 0, fd;
	bool written;

	snprintf(copy, sizeof(copy), "%s", path);
	folder = dirname(copy);
	snprintf(temporary, sizeof(temporary), "%s/.rehome-save-%d", folder, (int)getpid());
	remove_leftovers(folder);
	written = write_temporary(image, folder, temporary, old);
	if (written && (old || access(path, F_OK) != 0) && !remove_logs(path))
		result = sim_fail(err, SIM_USAGE,
				  "another program has %s open; close it, or choose another name",
				  path);
	else if (!written || (old ? rename(temporary, path) : sim_rename_new(temporary, path)) < 0)
		result = (written && errno == EEXIST ? refuse_existing : cannot_write)(path, err);
	unlink(temporary);
	if (!result && (fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)) >= 0) {
		fsync(fd);
		close(fd);
	}
	return result;
}

int sim_save_pages(struct sqlite3 *sq, const char *link, struct sim_error *err)
{
	char temporary[PATH_MAX];
	sqlite3_int64 size = 0;
	unsigned char *bytes = sqlite3_serialize(sq, "main", &size, 0);
	int result = 0;

	snprintf(temporary, sizeof(temporary), "%s.new", link);
	errno = ENOMEM;
	if (!bytes ||
	    !write_temporary(&(struct save_image){ .bytes = bytes, .size = (size_t)size }, "",
			     temporary, NULL) ||
	    rename(temporary, link) < 0)
		result = cannot_write(link, err);
	unlink(temporary);
	sqlite3_free(bytes);
	return result;
}

static int check_application(void *arg, const struct db_application *a)
{
	const struct sim_app_spec spec = {
		.name = a->name, .kind = a->kind, .config = a->config, .config_text = a->config_text
	};
	struct sim_error why;

	if (a->autostart && sim_app_spec_check(&spec, &why) < 0)
		fprintf(arg, "warning: application %s cannot start from there: %s\n", a->name,
			why.text);
	return 0;
}

/* The saved file can read only from its own folder. */
void save_check_applications(const struct save_image *image, const char *path, FILE *out)
{
	char folder[PATH_MAX];
	const struct sim_gate gate = { sim_gate_folder(folder, path), NULL };
	const struct sim_gate *before = sim_gate_set(&gate);

	db_each_application(image->db, check_application, out, NULL);
	sim_gate_set(before);
}

/* ---- rehome save --------------------------------------------------------------------------- */

static bool ends_in(const char *text, const char *end)
{
	return strlen(text) >= strlen(end) && !strcmp(text + strlen(text) - strlen(end), end);
}

/* Returns a descriptor that keeps clusters from starting on the old file, or -1. */
static int hold_old_file(const char *path, const struct stat *old, bool replace,
			 struct sim_error *err)
{
	int fd;

	if (!S_ISREG(old->st_mode))
		return sim_fail(err, SIM_USAGE,
				"%s is not a regular file; give a name such as lab.db", path);
	if (!replace)
		return refuse_existing(path, err);
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd < 0)
		return cannot_write(path, err);
	if (flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)
		return fd;
	close(fd);
	return sim_fail(err, SIM_USAGE,
			"a cluster is using %s; shut it down, or choose another name", path);
}

static void note_saved(const char *dir, const char *path)
{
	char link[PATH_MAX], real[PATH_MAX];

	snprintf(link, sizeof(link), "%s/" SAVED_LINK, dir);
	unlink(link);
	if (realpath(path, real) && symlink(real, link) < 0)
		return; /* the only consequence is a copy at shutdown */
}

static bool is_inside(const char *path, const char *dir)
{
	char copy[PATH_MAX], folder[PATH_MAX], real[PATH_MAX];

	snprintf(copy, sizeof(copy), "%s", path);
	return realpath(dirname(copy), folder) && realpath(dir, real) &&
	       !strncmp(folder, real, strlen(real)) && strchr("/", folder[strlen(real)]);
}

int sim_save(const char *dir, const char *path, bool replace, struct sim_error *err)
{
	char own[PATH_MAX], real[PATH_MAX];
	struct save_image image = { 0 };
	struct stat old, running;
	const bool exists = stat(path, &old) == 0;
	int held = -1, result;

	snprintf(own, sizeof(own), "%s/" SDL_DATABASE_FILE, dir);
	if (exists && stat(own, &running) == 0 && old.st_dev == running.st_dev &&
	    old.st_ino == running.st_ino)
		return replace ? 1
			       : sim_fail(err, SIM_USAGE,
					  "the cluster runs on %s, which already has every change; "
					  "give another name to make a copy",
					  path);
	if (ends_in(path, ".transcript"))
		return sim_fail(err, SIM_USAGE,
				"%s: the copy is a database, not a text file; give a name such as "
				"lab.db",
				path);
	if (exists ? (held = hold_old_file(path, &old, replace, err)) < 0
		   : sim_output_prepare(path, err) < 0)
		return -1;
	result = is_inside(path, dir) ? sim_fail(err, SIM_USAGE,
						 "%s is in the cluster's run directory, which "
						 "'rehome down' deletes; choose another place",
						 path)
				      : save_take_image(dir, &image, err);
	if (result == 0)
		result = save_write_image(&image, exists && realpath(path, real) ? real : path,
					  exists ? &old : NULL, err);
	if (result == 0) {
		note_saved(dir, path);
		save_check_applications(&image, path, stderr);
	}
	db_close(&image.db);
	if (held >= 0)
		close(held);
	return result;
}
