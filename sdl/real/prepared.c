/* The file has the ID of the database's last change, and then each page after its length. The ID is
 * written last; until then it is -1. */
#include "sdl/prepared.h"

#include <limits.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/db/db_bulk.h"
#include "common/db/db_replica.h"
#include "common/msg/messages.h"
#include "sdl/database.h"

#define NAME "numbers"

static const char *path_in(char path[PATH_MAX], const char *run_dir, const char *name)
{
	snprintf(path, PATH_MAX, "%s/%s", run_dir, name);
	return path;
}

static bool write_page(void *file, uint16_t number, const void *msg)
{
	uint8_t page[SDL_SIGNAL_MAX];
	const int32_t len = (int32_t)sdl_pack(number, msg, page, sizeof(page));

	return len >= 0 && fwrite(&len, sizeof(len), 1, file) && fwrite(page, (size_t)len, 1, file);
}

static void *write_pages(void *arg)
{
	const struct sdl_prepared *p = arg;
	const DbNumbersReq req = DB_NUMBERS_REQ__INIT;
	int64_t change = -1;
	char path[PATH_MAX];
	struct db *db;

	fwrite(&change, sizeof(change), 1, p->file);
	if (db_open(&db, path_in(path, p->run_dir, SDL_DATABASE_FILE), DB_READ_LIVE, NULL) == 0) {
		change = db_last_change(db);
		db_map(db, true);
		p->server->serve(db,
				 &(struct sdl_signal){ .number = SIG_DbNumbersReq, .msg = &req },
				 &(struct sdl_answer){ write_page, p->file });
		db_close(&db);
	}
	if (!ferror(p->file) && fseek(p->file, 0, SEEK_SET) == 0)
		fwrite(&change, sizeof(change), 1, p->file);
	fclose(p->file);
	return NULL;
}

void sdl_prepared_begin(struct sdl_prepared *p)
{
	char path[PATH_MAX];

	p->file = fopen(path_in(path, p->run_dir, NAME), "we");
	if (p->file && (flock(fileno(p->file), LOCK_EX) < 0 ||
			pthread_create(&p->thread, NULL, write_pages, p))) {
		fclose(p->file);
		p->file = NULL;
	}
}

void sdl_prepared_end(struct sdl_prepared *p)
{
	char path[PATH_MAX];

	if (!p->file)
		return;
	pthread_join(p->thread, NULL);
	unlink(path_in(path, p->run_dir, NAME));
}

bool sdl_prepared_read(const char *run_dir, void *db,
		       void (*each)(void *arg, const uint8_t *page, uint32_t len), void *arg)
{
	char path[PATH_MAX];
	uint8_t page[SDL_SIGNAL_MAX];
	FILE *file = fopen(path_in(path, run_dir, NAME), "re");
	int64_t change;
	uint32_t len;
	bool current;

	if (!file)
		return false;
	current = flock(fileno(file), LOCK_SH) == 0 && fread(&change, sizeof(change), 1, file) &&
		  change >= 0 && change == db_last_change(db) && db_replica_base(db) < 0;
	while (current && fread(&len, sizeof(len), 1, file) && len <= sizeof(page) &&
	       fread(page, len, 1, file))
		each(arg, page, len);
	fclose(file);
	return current;
}
