#include "sim/host/run_dir.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "common/base/hash.h"
#include "common/base/public_address.h"
#include "common/base/shell_text.h"
#include "common/db/db_file.h"

#include "sdl/database.h"
#include "sdl/real.h"
#include "sdl/view/text.h"
#include "sim/host/run_source.h"

#define CLUSTERS_MAX 254
#define ID_SIZE	     80
#define COPY_WAIT_MS 10000 /* for the supervisor to replace a lost database file */
#define BASE_MAX     50	   /* bytes; leaves room for a cluster's name and a socket's */

const char *sim_cluster_name(const char *option)
{
	const char *variable = getenv(SIM_CLUSTER_VARIABLE);

	return option ? option : variable && *variable ? variable : SIM_CLUSTER_DEFAULT;
}

/* The user may have forgotten that the variable is set. */
static const char *origin(const char *name)
{
	const char *variable = getenv(SIM_CLUSTER_VARIABLE);

	return variable && strcmp(name, variable) == 0 ? " (from " SIM_CLUSTER_VARIABLE ")" : "";
}

/* Stands in for a long directory. Each has its own, so jobs stay as separate as their TMPDIRs. */
static void short_base(char path[SIM_RUN_DIR_SIZE], const char *long_dir)
{
	char real[PATH_MAX];

	snprintf(path, SIM_RUN_DIR_SIZE, "%s/rehome-%u-%016llx",
		 access("/tmp", W_OK) == 0 ? "/tmp" : "/dev/shm", (unsigned)geteuid(),
		 (unsigned long long)hash64_text(0, realpath(long_dir, real) ? real : long_dir));
}

/* The place of all directories, there only while one is in it; `wanted` makes it. Somebody else's
 * directory there is refused. */
static int base(char path[SIM_RUN_DIR_SIZE], bool wanted, struct sim_error *err)
{
	const char *runtime = getenv("XDG_RUNTIME_DIR");
	const char *tmp = getenv("TMPDIR");
	bool theirs = runtime && *runtime == '/' && access(runtime, W_OK) == 0;
	struct stat st;
	int n;

	if (theirs)
		n = snprintf(path, SIM_RUN_DIR_SIZE, "%s/rehome", runtime);
	else
		n = snprintf(path, SIM_RUN_DIR_SIZE, "%s/rehome-%u",
			     tmp && *tmp == '/' ? tmp : "/tmp", (unsigned)geteuid());
	if (n > BASE_MAX)
		short_base(path, theirs ? runtime : tmp);
	if (wanted && mkdir(path, 0700) < 0 && errno != EEXIST)
		return sim_fail(err, SIM_USAGE, "cannot create %s: %s", path, strerror(errno));
	if (lstat(path, &st) < 0 && errno == ENOENT)
		return 0;
	if (lstat(path, &st) < 0 || !S_ISDIR(st.st_mode) || st.st_uid != geteuid() ||
	    (st.st_mode & 077) != 0)
		return sim_fail(err, SIM_USAGE,
				"%s is not a private directory (owned by you, mode 0700); remove "
				"it, or set TMPDIR",
				path);
	return 0;
}

static int name_check(const char *name, struct sim_error *err)
{
	size_t n = strlen(name);

	if (n < 1 || n > 30 || name[0] == '.' ||
	    strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.") != n)
		return sim_fail(
			err, SIM_USAGE,
			"'%s'%s is not a valid cluster name: use at most 30 letters, digits, "
			"'-', '_' and '.'",
			name, origin(name));
	return 0;
}

static int remove_one(const char *path, const struct stat *st, int kind, struct FTW *ftw)
{
	(void)st;
	(void)kind;
	(void)ftw;
	remove(path);
	return 0;
}

void sim_remove_tree(const char *path)
{
	nftw(path, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

/* Opens and locks the lock file; -1 with EWOULDBLOCK when somebody holds it. */
static int lock_dir(const char *path, int flags)
{
	char file[SIM_RUN_DIR_SIZE + 8];
	int fd;

	snprintf(file, sizeof(file), "%s/lock", path);
	fd = open(file, O_RDWR | O_CLOEXEC | O_NOFOLLOW | flags, 0600);
	if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) < 0) {
		int error = errno;

		close(fd);
		errno = error;
		return -1;
	}
	return fd;
}

static bool runs(const char *path)
{
	int fd = lock_dir(path, 0);

	if (fd >= 0)
		close(fd);
	return fd < 0 && errno == EWOULDBLOCK;
}

/* One process at a time looks for what was left over, makes new directories and removes the place
 * of all when it is empty. -1 if it is not there. */
static int lock_base(const char *base_path)
{
	int fd = open(base_path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd >= 0)
		flock(fd, LOCK_EX);
	return fd;
}

/* Makes and locks the place of all; not one that was removed while we waited for the lock. */
static int take_base(char path[SIM_RUN_DIR_SIZE], struct sim_error *err)
{
	for (;;) {
		struct stat own, now;
		int fd;

		if (base(path, true, err) < 0)
			return -1;
		fd = lock_base(path);
		if (fd < 0 && errno != ENOENT)
			return sim_fail(err, SIM_USAGE, "%s: %s", path, strerror(errno));
		if (fd >= 0 && fstat(fd, &own) == 0 && stat(path, &now) == 0 &&
		    own.st_ino == now.st_ino && own.st_dev == now.st_dev)
			return fd;
		if (fd >= 0)
			close(fd);
	}
}

static void drop_base(const char *path)
{
	char base_path[SIM_RUN_DIR_SIZE];
	char *slash;
	int fd;

	snprintf(base_path, sizeof(base_path), "%s", path);
	slash = strrchr(base_path, '/');
	if (!slash)
		return;
	*slash = '\0';
	fd = lock_base(base_path);
	rmdir(base_path); /* refused while another cluster has a directory in it */
	if (fd >= 0)
		close(fd);
}

static int stat_in(const char *dir, const char *name, struct stat *st)
{
	char path[SIM_RUN_DIR_SIZE + 16];

	snprintf(path, sizeof(path), "%.89s/%s", dir, name);
	return lstat(path, st);
}

/* See sim_run_dir_guard_changes. */
static bool has_changes(const char *path)
{
	struct stat st;

	if (!sim_run_dir_has(path, "keep") || stat_in(path, SDL_DATABASE_FILE, &st) < 0 ||
	    !S_ISREG(st.st_mode))
		return false;
	if (st.st_mtime || sim_run_source_is_lost(path))
		return true;
	return !stat_in(path, SDL_DATABASE_FILE "-wal", &st) && st.st_size;
}

static void sweep(const char *base_path, sim_run_dir_rescue *rescue, void *arg)
{
	DIR *dir = opendir(base_path);
	struct dirent *e;

	while (dir && (e = readdir(dir))) {
		char path[SIM_RUN_DIR_SIZE + 300];

		if (e->d_name[0] == '.')
			continue;
		snprintf(path, sizeof(path), "%s/%s", base_path, e->d_name);
		if (strlen(path) < SIM_RUN_DIR_SIZE && !runs(path) &&
		    (!has_changes(path) || (rescue && rescue(arg, path))))
			sim_remove_tree(path);
	}
	if (dir)
		closedir(dir);
}

void sim_run_dir_sweep(sim_run_dir_rescue *rescue, void *arg)
{
	char path[SIM_RUN_DIR_SIZE];
	struct sim_error unread;
	const int lock = base(path, false, &unread) < 0 ? -1 : lock_base(path);

	if (lock < 0)
		return;
	sweep(path, rescue, arg);
	rmdir(path); /* refused while a cluster has a directory in it */
	close(lock);
}

/* By an application that outlived its cluster: it goes on looking for one of that number. */
static bool awaited(int cluster)
{
	for (int node = SDL_NODE_OTHERS_MIN; node <= SDL_NODE_OTHERS_MAX; node++)
		if (sdl_real_taken((uint8_t)cluster, (uint8_t)node, SDL_APP_CTI))
			return true;
	return false;
}

/* alone: nobody else's application is to find this cluster. */
static int take_number(struct sim_run_dir *dir, bool alone, struct sim_error *err)
{
	for (int c = 1; c <= CLUSTERS_MAX; c++) {
		struct sockaddr_un a = { .sun_family = AF_UNIX };
		int n = snprintf(a.sun_path + 1, sizeof(a.sun_path) - 1, "rehome-%d", c);
		int made = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
		/* Above those that programs are given. */
		int fd = made >= 0 ? fcntl(made, F_DUPFD_CLOEXEC, 10) : -1;

		if (made >= 0)
			close(made);
		if (fd >= 0 &&
		    bind(fd, (struct sockaddr *)&a,
			 (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 + (size_t)n)) ==
			    0 &&
		    !(alone && awaited(c))) {
			dir->number = fd;
			dir->cluster = c;
			return 0;
		}
		if (fd >= 0)
			close(fd);
	}
	return sim_fail(err, SIM_USAGE, "all %d cluster numbers are in use on this machine",
			CLUSTERS_MAX);
}

static int write_token(struct sim_run_dir *dir, struct sim_error *err)
{
	unsigned char bytes[16];
	char path[SIM_RUN_DIR_SIZE + 8];
	ssize_t written;
	int fd;

	if (getrandom(bytes, sizeof(bytes), 0) != (ssize_t)sizeof(bytes))
		return sim_fail(err, SIM_UNKNOWN, "cannot get random bytes: %s", strerror(errno));
	for (size_t i = 0; i < sizeof(bytes); i++)
		snprintf(dir->token + 2 * i, 3, "%02x", bytes[i]);
	snprintf(path, sizeof(path), "%s/token", dir->path);
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	written = fd < 0 ? -1 : write(fd, dir->token, 32);
	if (fd >= 0)
		close(fd);
	return written == 32 ? 0 : sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(errno));
}

/* For who is not started by the supervisor. */
static int write_line(const char *dir, const char *name, const char *line, struct sim_error *err)
{
	char path[SIM_RUN_DIR_SIZE + 8];
	FILE *f;
	int written;

	snprintf(path, sizeof(path), "%s/%s", dir, name);
	f = fopen(path, "we");
	written = f ? fprintf(f, "%s\n", line) : -1;
	if (f && fclose(f) != 0)
		written = -1;
	return written > 0 ? 0 : sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(errno));
}

/* "" if it cannot be read. */
static char *read_line(const char *dir, const char *name, char *line, int size)
{
	char path[SIM_RUN_DIR_SIZE + 8];
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", dir, name);
	f = fopen(path, "re");
	if (!f || !fgets(line, size, f))
		line[0] = '\0';
	if (f)
		fclose(f);
	line[strcspn(line, "\n")] = '\0';
	return line;
}

static int write_number(const char *dir, const char *name, int number, struct sim_error *err)
{
	char line[16];

	snprintf(line, sizeof(line), "%d", number);
	return write_line(dir, name, line, err);
}

/* 0 if it cannot be read. */
static int read_number(const char *dir, const char *name)
{
	char line[16];

	return (int)strtol(read_line(dir, name, line, sizeof(line)), NULL, 10);
}

int sim_run_dir_set_listen(const char *path, const struct public_addresses *listen,
			   struct sim_error *err)
{
	char line[PUBLIC_ADDRESSES_SIZE];

	return listen->n ? write_line(path, "listen", public_addresses_text(listen, line), err) : 0;
}

void sim_run_dir_listen(const char *path, struct public_addresses *listen)
{
	char line[PUBLIC_ADDRESSES_SIZE + 1], why[200];

	if (public_addresses_parse(listen, read_line(path, "listen", line, sizeof(line)), why,
				   sizeof(why)))
		listen->n = 0;
}

int sim_run_dir_cluster(const char *path, struct sim_error *err)
{
	int cluster = read_number(path, "number");

	return cluster > 0 ? cluster
			   : sim_fail(err, SIM_UNKNOWN,
				      "%s/number does not contain a cluster number", path);
}

int sim_run_dir_set_speed(const char *path, int speed, struct sim_error *err)
{
	return speed > 1 ? write_number(path, "speed", speed, err) : 0;
}

void sim_run_dir_token(const char *path, char token[33])
{
	read_line(path, "token", token, 33);
}

int sim_run_dir_speed(const char *path)
{
	int speed = read_number(path, "speed");

	return speed > 1 ? speed : 1;
}

void sim_run_dir_guard_changes(const char *path, struct db *db)
{
	char file[SIM_RUN_DIR_SIZE + 16];
	struct sim_error unread;

	write_line(path, "keep", "", &unread);
	if (!db)
		return;
	/* The log is emptied and the time is set to 0, so that any later write shows in one of them. */
	sqlite3_exec(db_sqlite(db), "PRAGMA synchronous = 0", NULL, NULL, NULL);
	db_checkpoint(db_sqlite(db), SQLITE_CHECKPOINT_TRUNCATE, DB_BUSY_MS);
	sqlite3_exec(db_sqlite(db), "PRAGMA synchronous = 1", NULL, NULL, NULL);
	snprintf(file, sizeof(file), "%s/" SDL_DATABASE_FILE, path);
	utimensat(AT_FDCWD, file, (struct timespec[]){ { 0, UTIME_OMIT }, { 0, 0 } }, 0);
}

/* The inodes of the file that cluster.db links to, and of its logs. False if it is not a link. */
static bool identify_file(const char *dir, char id[ID_SIZE])
{
	static const char *const suffixes[] = { "", "-wal", "-shm" };
	struct sdl_text text = sdl_text_in(id, ID_SIZE);
	char link[SIM_RUN_DIR_SIZE + 16], file[PATH_MAX + 8];
	ssize_t n;

	snprintf(link, sizeof(link), "%s/" SDL_DATABASE_FILE, dir);
	n = readlink(link, file, PATH_MAX);
	for (size_t i = 0; n > 0 && i < sizeof(suffixes) / sizeof(suffixes[0]); i++) {
		struct stat st = { 0 };

		snprintf(file + n, 8, "%s", suffixes[i]);
		stat(file, &st);
		sdl_text_put(&text, "%ju ", (uintmax_t)st.st_ino);
	}
	return n > 0;
}

int sim_run_dir_note_file(const char *dir, struct sim_error *err)
{
	char id[ID_SIZE];

	identify_file(dir, id);
	return write_line(dir, "inodes", id, err);
}

enum sim_file_state sim_run_dir_file_state(const char *dir)
{
	char then[ID_SIZE], now[ID_SIZE];

	if (!*read_line(dir, "inodes", then, sizeof(then)))
		return SIM_FILE_IN_PLACE;
	if (!identify_file(dir, now))
		return SIM_FILE_COPIED;
	return strcmp(then, now) != 0 ? SIM_FILE_LOST : SIM_FILE_IN_PLACE;
}

static int make(struct sim_run_dir *dir, const char *base_path, const char *name,
		struct sim_error *err)
{
	if (name)
		snprintf(dir->name, sizeof(dir->name), "%s", name);
	else
		snprintf(dir->name, sizeof(dir->name), "run-%d", (int)getpid());
	snprintf(dir->path, sizeof(dir->path), "%.50s/%.31s", base_path, dir->name);
	if (mkdir(dir->path, 0700) < 0) {
		if (errno != EEXIST)
			return sim_fail(err, SIM_USAGE, "%s: %s", dir->path, strerror(errno));
		if (!runs(dir->path) && has_changes(dir->path))
			return sim_fail(err, SIM_USAGE,
					"%s has the unsaved changes of a killed cluster; move "
					"that folder away, or choose another name with --cluster",
					dir->path);
		return sim_fail(
			err, SIM_USAGE,
			"cluster %s is already running; stop it with 'rehome down --cluster "
			"%s', or choose another name with --cluster NAME",
			dir->name, SHELL_WORD(dir->name));
	}
	dir->lock = lock_dir(dir->path, O_CREAT);
	if (dir->lock < 0)
		return sim_fail(err, SIM_USAGE, "%s/lock: %s", dir->path, strerror(errno));
	return write_token(dir, err);
}

int sim_run_dir_new(struct sim_run_dir *dir, const char *name, struct sim_error *err)
{
	char base_path[SIM_RUN_DIR_SIZE];
	int base_lock;
	int result;

	*dir = (struct sim_run_dir){ .lock = -1, .number = -1 };
	if (name && name_check(name, err) < 0)
		return -1;
	base_lock = take_base(base_path, err);
	if (base_lock < 0)
		return -1;
	sweep(base_path, NULL, NULL);
	result = make(dir, base_path, name, err);
	close(base_lock);
	if (result == 0)
		result = take_number(dir, !name, err);
	if (result == 0)
		result = write_number(dir->path, "number", dir->cluster, err);
	if (result < 0 && dir->lock >= 0)
		sim_run_dir_remove(dir);
	return result;
}

void sim_run_dir_remove(struct sim_run_dir *dir)
{
	if (dir->path[0]) {
		sim_remove_tree(dir->path);
		drop_base(dir->path);
	}
	if (dir->lock >= 0)
		close(dir->lock);
	if (dir->number >= 0)
		close(dir->number);
	dir->lock = dir->number = -1;
	dir->path[0] = '\0';
}

/* Steps to the next running cluster. Returns its number, or 0 after the last. dir may be NULL. */
static int next_running(DIR *dir, const char *base_path, char path[SIM_RUN_DIR_SIZE])
{
	struct dirent *e;

	while (dir && (e = readdir(dir))) {
		int cluster;

		snprintf(path, SIM_RUN_DIR_SIZE, "%.50s/%.31s", base_path, e->d_name);
		/* The number is read first: probing the lock of a cluster that is still starting
		 * could keep it from taking the lock. */
		cluster = e->d_name[0] == '.' ? 0 : read_number(path, "number");
		if (cluster > 0 && runs(path))
			return cluster;
	}
	return 0;
}

/* Reports a missing cluster and lists those that are running. */
static int not_running(const char *base_path, const char *which, bool addresses,
		       struct sim_error *err)
{
	char names[400], path[SIM_RUN_DIR_SIZE];
	struct sdl_text text = sdl_text_in(names, sizeof(names));
	DIR *dir = opendir(base_path);
	int cluster, n = 0;

	while ((cluster = next_running(dir, base_path, path))) {
		sdl_text_put(&text, "%s%s", n++ ? ", " : "running: ", strrchr(path, '/') + 1);
		if (addresses)
			sdl_text_put(&text, " at 127.%d.0.x", cluster);
	}
	if (dir)
		closedir(dir);
	return sim_fail(err, SIM_USAGE, "there is no cluster %s; %s", which,
			n ? names : "none is running; 'rehome up' starts one");
}

int sim_run_dir_find(char path[SIM_RUN_DIR_SIZE], const char *name, struct sim_error *err)
{
	char base_path[SIM_RUN_DIR_SIZE], which[64];

	if (name_check(name, err) < 0 || base(base_path, false, err) < 0)
		return -1;
	snprintf(path, SIM_RUN_DIR_SIZE, "%.50s/%.31s", base_path, name);
	snprintf(which, sizeof(which), "'%s'%s", name, origin(name));
	if (!runs(path))
		return not_running(base_path, which, false, err);
	for (int ms = 0; ms < COPY_WAIT_MS && sim_run_dir_file_state(path) == SIM_FILE_LOST;
	     ms += 10)
		usleep(10000);
	return 0;
}

int sim_run_dir_find_number(char path[SIM_RUN_DIR_SIZE], int cluster, struct sim_error *err)
{
	char base_path[SIM_RUN_DIR_SIZE], which[40];
	DIR *dir;
	int found;

	if (base(base_path, false, err) < 0)
		return -1;
	dir = opendir(base_path);
	do
		found = next_running(dir, base_path, path);
	while (found && found != cluster);
	if (dir)
		closedir(dir);
	snprintf(which, sizeof(which), "at 127.%d.0.x", cluster);
	return found ? 0 : not_running(base_path, which, true, err);
}

bool sim_run_dir_has(const char *path, const char *name)
{
	char file[SIM_RUN_DIR_SIZE + 300];

	snprintf(file, sizeof(file), "%s/%s", path, name);
	return access(file, F_OK) == 0;
}
