#include "sim/verb/document.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db_bulk.h"
#include "common/db/db_file.h"
#include "sdl/database.h"
#include "sim/host/run_dir.h"
#include "sim/verb/save.h"

#define UPDATE_MS 200

struct sim_document {
	const char *dir, *file;
	char link[SIM_RUN_DIR_SIZE + 16];
	int held;    /* the file, locked */
	sqlite3 *sq; /* the thread's own, so that neither a fault nor a long command delays it */
	bool lost;
	pthread_mutex_t lock; /* of sq and lost */
	pthread_t thread;
	int stop; /* an eventfd while the thread runs, or -1 */
};

/* The log is also emptied, because SQLite would apply a leftover or committed one to whatever file
 * has that name later. */
static void checkpoint(struct sim_document *d, int wait_ms)
{
	db_checkpoint(d->sq, SQLITE_CHECKPOINT_TRUNCATE, wait_ms);
}

/* The write lock is never released, so a program that has yet to notice the copy cannot commit a
 * change to the old file. */
static int continue_on_copy(struct sim_document *d, struct sim_error *err)
{
	char log[PATH_MAX + 8];

	if (sqlite3_get_autocommit(d->sq) &&
	    sqlite3_exec(d->sq, "BEGIN IMMEDIATE", NULL, NULL, NULL))
		return sim_fail(err, SIM_FAILED, "%s: %s", d->file, sqlite3_errmsg(d->sq));
	if (sim_save_pages(d->sq, d->link, err) < 0)
		return -1;
	/* The next file of that name must not share the log and its lock. */
	for (int i = 0; i < 2; i++) {
		snprintf(log, sizeof(log), "%s%s", d->file, i ? "-shm" : "-wal");
		unlink(log);
	}
	flock(d->held, LOCK_UN);
	return 1;
}

int sim_document_update(struct sim_document *d, struct sim_error *err)
{
	int result = 1;

	pthread_mutex_lock(&d->lock);
	if (!d->lost) {
		const bool lost = sim_run_dir_file_state(d->dir) == SIM_FILE_LOST;

		checkpoint(d, DB_CHECKPOINT_MS);
		result = lost || !sqlite3_get_autocommit(d->sq) ? continue_on_copy(d, err) : 0;
		d->lost = result > 0;
	}
	pthread_mutex_unlock(&d->lock);
	return result;
}

static void *run(void *arg)
{
	struct sim_document *d = arg;
	struct pollfd stop = { .fd = d->stop, .events = POLLIN };
	struct sim_error unread;
	sigset_t all;

	sigfillset(&all);
	pthread_sigmask(SIG_BLOCK, &all, NULL);
	while (poll(&stop, 1, UPDATE_MS) <= 0 && sim_document_update(d, &unread) <= 0)
		;
	return NULL;
}

int sim_document_open(struct sim_document **document, const char *dir, const char *file,
		      struct db **db, struct sim_error *err)
{
	struct sim_document *d = *document = checked_malloc(sizeof(*d));
	struct db_error e = { 0 };

	*d = (struct sim_document){ .dir = dir,
				    .file = file,
				    .held = open(file, O_RDONLY | O_CLOEXEC),
				    .lock = PTHREAD_MUTEX_INITIALIZER,
				    .stop = -1 };
	if (d->held < 0 || flock(d->held, LOCK_EX | LOCK_NB) < 0)
		return sim_fail(err, SIM_USAGE, "%s: %s", file,
				errno == EWOULDBLOCK ? "another cluster is using it"
						     : strerror(errno));
	snprintf(d->link, sizeof(d->link), "%s/" SDL_DATABASE_FILE, dir);
	if (symlink(file, d->link) < 0)
		return sim_fail(err, SIM_UNKNOWN, "%s: %s", d->link, strerror(errno));
	if (db_open(db, d->link, DB_READ_WRITE, &e) < 0)
		return sim_fail_db(err, file, &e);
	/* The first read opens the log, which must happen while the file has its name. */
	if (sqlite3_open_v2(file, &d->sq, SQLITE_OPEN_READWRITE, NULL) ||
	    sqlite3_busy_timeout(d->sq, UPDATE_MS) ||
	    sqlite3_exec(d->sq, "PRAGMA user_version", NULL, NULL, NULL))
		return sim_fail(err, SIM_USAGE, "%s: %s", file, sqlite3_errmsg(d->sq));
	if (sim_run_dir_note_file(dir, err) < 0)
		return -1;
	d->stop = eventfd(0, EFD_CLOEXEC);
	if (d->stop < 0 || pthread_create(&d->thread, NULL, run, d))
		abort();
	return 0;
}

void sim_document_close(struct sim_document **document, struct db **db)
{
	struct sim_document *d = *document;

	if (d && d->stop >= 0) {
		eventfd_write(d->stop, 1);
		pthread_join(d->thread, NULL);
		close(d->stop);
		/* Closing does it only if no other program has the file open. */
		checkpoint(d, UPDATE_MS);
	}
	if (d)
		sqlite3_close(d->sq);
	db_close(db);
	/* Last, because closing any descriptor of the file releases SQLite's locks. */
	if (d && d->held >= 0)
		close(d->held);
	free(d);
	*document = NULL;
}
