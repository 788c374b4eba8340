/* Output is collected in memory, so an interrupted command leaves no temporary file. */
#include "sim/base/output.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/error.h"

#define SYMLINKS_MAX 40

static int cannot_write(struct sim_error *err, const char *path, const char *why)
{
	return sim_fail(err, SIM_USAGE, "%s cannot be written: %s", path, why);
}

/* ---- protected files ----------------------------------------------------------------- */

static struct input {
	struct stat file;
	struct input *next;
	char path[];
} * inputs;

static bool same_file(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

static bool is_open_as(const struct stat *file, int fd)
{
	struct stat other;

	return fstat(fd, &other) == 0 && same_file(file, &other);
}

static bool is_input(const struct stat *file)
{
	struct stat now;

	/* The inode number of a deleted or rewritten input can have been reused. */
	for (const struct input *i = inputs; i; i = i->next)
		if (same_file(file, &i->file) && stat(i->path, &now) == 0 && same_file(file, &now))
			return true;
	return is_open_as(file, STDIN_FILENO);
}

void sim_output_protect(const char *path)
{
	struct stat file;
	struct input *input;

	if (stat(path, &file) < 0 || is_input(&file))
		return;
	input = checked_malloc(sizeof(*input) + strlen(path) + 1);
	input->file = file;
	input->next = inputs;
	memcpy(input->path, path, strlen(path) + 1);
	inputs = input;
}

void sim_output_each_input(void (*each)(void *arg, const char *path), void *arg)
{
	for (const struct input *i = inputs; i; i = i->next)
		each(arg, i->path);
}

bool sim_output_holds_input(const char *folder)
{
	char outer[PATH_MAX], inner[PATH_MAX];
	size_t n;

	if (!realpath(folder, outer))
		return false;
	n = strlen(outer);
	for (const struct input *i = inputs; i; i = i->next)
		if (realpath(i->path, inner) && strncmp(inner, outer, n) == 0 && inner[n] == '/')
			return true;
	return false;
}

void sim_output_unprotect_all(void)
{
	while (inputs) {
		struct input *next = inputs->next;

		free(inputs);
		inputs = next;
	}
}

size_t sim_file_head(const char *path, char *head, size_t size)
{
	struct stat file;
	ssize_t n;
	int fd;

	if (stat(path, &file) < 0 || !S_ISREG(file.st_mode))
		return 0;
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return 0;
	n = read(fd, head, size);
	close(fd);
	return n > 0 ? (size_t)n : 0;
}

bool sim_is_database(const char *path)
{
	static const char magic[] = "SQLite format 3";
	char head[sizeof(magic)];

	return sim_file_head(path, head, sizeof(head)) == sizeof(head) &&
	       memcmp(head, magic, sizeof(head)) == 0;
}

/* Decided by name: SQLite would use or delete such a file even if it does not exist yet. */
static bool belongs_to_database(const char *path)
{
	const char *suffix = strrchr(path, '-');
	char database[PATH_MAX];

	if (!suffix || (strcmp(suffix, "-wal") != 0 && strcmp(suffix, "-shm") != 0 &&
			strcmp(suffix, "-journal") != 0))
		return false;
	snprintf(database, sizeof(database), "%.*s", (int)(suffix - path), path);
	return sim_is_database(database);
}

/* ---- paths; these return 0 or an errno value ----------------------------------------- */

/* Includes the last slash. */
static size_t folder_length(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? (size_t)(slash - path) + 1 : 0;
}

/* Creates every component that a slash follows. */
static int make_parents(char *path, mode_t mode)
{
	for (char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		int error;

		*slash = '\0';
		error = access(path, F_OK) == 0 || mkdir(path, mode) == 0 ? 0 : errno;
		*slash = '/';
		if (error && error != EEXIST)
			return error;
	}
	return 0;
}

/* Unlike realpath, follows dangling links, and stops at the links in /proc that name descriptors. */
static int resolve(struct sim_output *out)
{
	char link[PATH_MAX];
	struct stat file, proc;

	for (int i = 0; i < SYMLINKS_MAX; i++) {
		int error = make_parents(out->target, 0777);
		size_t keep;
		ssize_t n;

		if (error)
			return error;
		if (lstat(out->target, &file) < 0)
			return errno == ENOENT ? 0 : errno;
		if (S_ISDIR(file.st_mode))
			return EISDIR;
		if (!S_ISLNK(file.st_mode) ||
		    (stat("/proc/self", &proc) == 0 && proc.st_dev == file.st_dev)) {
			out->direct = !S_ISREG(file.st_mode);
			return 0;
		}
		n = readlink(out->target, link, sizeof(link));
		if (n < 0)
			return errno;
		keep = link[0] == '/' ? 0 : folder_length(out->target);
		if (keep + (size_t)n >= sizeof(out->target))
			return ENAMETOOLONG;
		memcpy(out->target + keep, link, (size_t)n);
		out->target[keep + (size_t)n] = '\0';
	}
	return ELOOP;
}

static int check_access(const char *target)
{
	char folder[PATH_MAX + 1];

	if (access(target, W_OK) == 0)
		return 0;
	if (errno != ENOENT)
		return errno;
	snprintf(folder, sizeof(folder), "%.*s.", (int)folder_length(target), target);
	return access(folder, W_OK | X_OK) == 0 ? 0 : errno;
}

/* ---- opening ------------------------------------------------------------------------- */

static int make_folder(const char *path, mode_t mode, struct sim_error *err)
{
	char inside[PATH_MAX];
	int error = ENAMETOOLONG;

	if (!*path)
		return sim_fail(err, SIM_USAGE, "the name of the output folder is empty");
	if (snprintf(inside, sizeof(inside), "%s/", path) < (int)sizeof(inside))
		error = make_parents(inside, mode);
	if (!error && access(inside, W_OK | X_OK) < 0)
		error = errno;
	return error ? cannot_write(err, path, strerror(error)) : 0;
}

int sim_output_folder(const char *path, struct sim_error *err)
{
	return make_folder(path, 0777, err);
}

int sim_output_private_folder(const char *path, struct sim_error *err)
{
	return make_folder(path, 0700, err);
}

static int prepare(struct sim_output *out, const char *path, enum sim_output_mode mode,
		   struct sim_error *err)
{
	struct stat file;
	int error = ENAMETOOLONG;

	*out = (struct sim_output){ .path = path,
				    .create = mode == SIM_OUTPUT_CREATE,
				    .append_fd = -1 };
	if (!*path)
		return sim_fail(err, SIM_USAGE, "the name of the output file is empty");
	if (snprintf(out->target, sizeof(out->target), "%s", path) < (int)sizeof(out->target))
		error = path[folder_length(path)] ? resolve(out) : EISDIR;
	if (error)
		return cannot_write(err, path, strerror(error));
	if (sim_is_database(out->target))
		return cannot_write(err, path, "it is a database; name another file");
	if (belongs_to_database(out->target))
		return cannot_write(err, path, "it is part of a database; name another file");
	if (stat(path, &file) < 0)
		error = errno == ENOENT ? 0 : errno; /* the kernel may forbid following a link */
	else if (mode != SIM_OUTPUT_REWRITE && S_ISREG(file.st_mode) && is_input(&file))
		return cannot_write(err, path, "it is an input of this command; name another file");
	if (!error && !out->direct)
		error = check_access(out->target);
	return error ? cannot_write(err, path, strerror(error)) : 0;
}

int sim_output_prepare(const char *path, struct sim_error *err)
{
	struct sim_output out;

	return prepare(&out, path, SIM_OUTPUT_REPLACE, err);
}

bool sim_output_is_direct(const char *path)
{
	struct sim_output out;
	struct sim_error unread;

	return prepare(&out, path, SIM_OUTPUT_REPLACE, &unread) == 0 && out.direct;
}

/* Standard output and error are duplicated: reopened, they would have a second file offset. */
static FILE *open_special(const char *path)
{
	struct stat file;

	if (stat(path, &file) < 0)
		return NULL;
	for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd++)
		if (is_open_as(&file, fd)) {
			int copy = fcntl(fd, F_DUPFD_CLOEXEC, 0);

			fflush(stdout);
			return copy < 0 ? NULL : fdopen(copy, "w");
		}
	return fopen(path, "ae");
}

int sim_output_open(struct sim_output *out, const char *path, enum sim_output_mode mode,
		    struct sim_error *err)
{
	if (prepare(out, path, mode, err) < 0)
		return -1;
	if (out->direct || mode == SIM_OUTPUT_STREAM) {
		out->file = out->direct ? open_special(path) : fopen(path, "we");
		out->direct = true;
		return out->file ? 0 : cannot_write(err, path, strerror(errno));
	}
	if (mode == SIM_OUTPUT_APPEND) {
		out->append_fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
		if (out->append_fd < 0)
			return cannot_write(err, path, strerror(errno));
		flock(out->append_fd, LOCK_EX); /* a file system without locks is still usable */
	}
	out->file = checked_memstream(&out->bytes, &out->size);
	return 0;
}

int sim_rename_new(const char *from, const char *to)
{
	int fd;

	if (renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE) == 0)
		return 0;
	if (errno != EINVAL)
		return -1;
	/* Network and shared folders lack that flag, so an empty file claims the name. */
	fd = open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return -1;
	close(fd);
	return rename(from, to);
}

/* ---- committing; the static functions return 0 or an errno value --------------------- */

static int write_bytes(const struct sim_output *out, int fd)
{
	for (size_t done = 0; done < out->size;) {
		ssize_t n = write(fd, out->bytes + done, out->size - done);

		if (n < 0)
			return errno;
		done += (size_t)n;
	}
	return 0;
}

static int append(const struct sim_output *out)
{
	off_t end = lseek(out->append_fd, 0, SEEK_END);
	int error = write_bytes(out, out->append_fd);

	return error && ftruncate(out->append_fd, end) < 0 ? errno : error;
}

static int replace_by_rename(const struct sim_output *out)
{
	char temporary[PATH_MAX + 40];
	struct stat old;
	bool exists = stat(out->target, &old) == 0;
	int fd, error, attempt = 0;

	do {
		snprintf(temporary, sizeof(temporary), "%.*s.rehome-%d-%d.tmp",
			 (int)folder_length(out->target), out->target, (int)getpid(), attempt++);
		fd = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
			  exists || out->secret ? 0600 : 0666);
	} while (fd < 0 && errno == EEXIST);
	if (fd < 0)
		return errno;
	error = write_bytes(out, fd);
	if (exists && !error) {
		/* Only root can keep another user's ownership. */
		if (fchown(fd, old.st_uid, old.st_gid) < 0)
			(void)!fchown(fd, (uid_t)-1, old.st_gid);
		if (fchmod(fd, old.st_mode & (out->secret ? 0700 : 0777)) < 0 || fsync(fd) < 0)
			error = errno;
	}
	if (close(fd) < 0 && !error)
		error = errno;
	if (!error && (out->create ? sim_rename_new : rename)(temporary, out->target) < 0)
		error = errno;
	if (error)
		unlink(temporary);
	return error;
}

/* Finds a lack of space before the old contents are overwritten, if the file system can. */
static int reserve(int fd, size_t size)
{
	if (!size || fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, (off_t)size) == 0)
		return 0;
	return errno == ENOSPC || errno == EDQUOT ? errno : 0;
}

static int replace(const struct sim_output *out)
{
	int fd, error = replace_by_rename(out);

	if (out->create)
		return error;
	if (error != EACCES && error != EPERM && error != EBUSY && error != EROFS)
		return error;
	fd = open(out->target, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return error;
	error = out->secret && fchmod(fd, 0600) < 0 ? errno : reserve(fd, out->size);
	if (!error)
		error = write_bytes(out, fd);
	if (!error && ftruncate(fd, (off_t)out->size) < 0)
		error = errno;
	return close(fd) < 0 && !error ? errno : error;
}

int sim_output_commit(struct sim_output *out, struct sim_error *err)
{
	int error = 0;

	if (ferror(out->file))
		error = errno ? errno : EIO;
	if (fclose(out->file) != 0)
		error = errno;
	out->file = NULL;
	if (!error && !out->direct) {
		sigset_t all, before;

		sigfillset(&all);
		pthread_sigmask(SIG_BLOCK, &all, &before);
		error = out->append_fd >= 0 ? append(out) : replace(out);
		pthread_sigmask(SIG_SETMASK, &before, NULL);
	}
	sim_output_discard(out);
	return error ? cannot_write(err, out->path, strerror(error)) : 0;
}

void sim_output_discard(struct sim_output *out)
{
	if (out->file)
		fclose(out->file);
	if (out->append_fd >= 0)
		close(out->append_fd);
	free(out->bytes);
	out->file = NULL;
	out->append_fd = -1;
	out->bytes = NULL;
}
