/* What needs a real machine. Each function gives the user a message, unless only a refused one leads to it. */
#include <archive.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/base/crash.h"
#include "sdl/deferred_keys.h"
#include "sdl/real.h"
#include "sim/admin/key.h"
#include "sim/clock/clock.h"
#include "sim/host/host_child.h"
#include "sim/media/wav.h"

#define NEEDS(what, command)                                                                       \
	what " not available in the web page; install Rehome and use '" command "'"
#define NO_KEYS NEEDS("keys and certificates are", "rehome admin")

/* ---- real processes ---- */

int sim_host_real(struct sim_host **host, const struct sim_host_options *options,
		  struct sim_error *err)
{
	(void)host, (void)options;
	return sim_fail(err, SIM_USAGE, NEEDS("real processes are", "rehome run --host=real"));
}

struct host_real *host_real_of(const struct sim_host *host)
{
	(void)host;
	abort();
}

void sdl_real_record_path(const char *run_dir, const char *name, uint16_t app, uint64_t incarnation,
			  char *buffer, size_t size)
{
	(void)run_dir, (void)name, (void)app, (void)incarnation, (void)buffer, (void)size;
	abort();
}

void crash_out_of_memory(void)
{
	abort(); /* worker.js finds the cause */
}

/* ---- the clock of real processes ---- */

int64_t sim_clock_real_ns(void)
{
	abort();
}

int64_t sim_clock_skipped_in(const char *dir)
{
	(void)dir;
	return 0; /* no cluster runs there */
}

const char *sim_clock_obstacle(const struct sim_clock *clock)
{
	(void)clock;
	abort();
}

const char *sim_clock_notice(const char *obstacle, const char *takes, int64_t ns,
			     char text[static SIM_CLOCK_NOTICE_SIZE])
{
	(void)obstacle, (void)takes, (void)ns, (void)text;
	abort();
}

/* ---- sound files ---- */

int sim_wav_check(const char *path, struct sim_error *err)
{
	return sim_fail(err, SIM_USAGE, "%.200s: " NEEDS("sound files are", "rehome run"), path);
}

int sim_wav_create(const char *path, struct sim_error *err)
{
	return sim_wav_check(path, err);
}

int sim_wav_append(const char *path, const int16_t *samples, size_t n, struct sim_error *err)
{
	(void)samples, (void)n;
	return sim_wav_check(path, err);
}

int sim_wav_read(struct sim_wav *wav, const char *path, struct sim_error *err)
{
	*wav = (struct sim_wav){ 0 };
	return sim_wav_check(path, err);
}

int sim_wav_read_fd(struct sim_wav *wav, int fd, const char *name, struct sim_error *err)
{
	(void)fd;
	return sim_wav_read(wav, name, err);
}

/* ---- keys and certificates, of which there are none ---- */

int sdl_real_keys_create(const char *dir, const char *user, char *why, size_t why_size)
{
	(void)dir, (void)user;
	snprintf(why, why_size, NO_KEYS);
	return -1;
}

int sdl_real_key_remove(const char *dir, enum sdl_key_kind kind, const char *name, char *why,
			size_t why_size)
{
	(void)kind;
	return sdl_real_keys_create(dir, name, why, why_size);
}

int sdl_real_key_make(const char *dir, enum sdl_key_kind kind, const char *name, const char *file,
		      char *why, size_t why_size)
{
	(void)file;
	return sdl_real_key_remove(dir, kind, name, why, why_size);
}

bool sdl_real_key_look(const char *dir, enum sdl_key_kind kind, const char *name,
		       struct sdl_key *key)
{
	(void)dir, (void)kind, (void)name, (void)key;
	return false;
}

int sdl_real_key_each(const char *dir, enum sdl_key_kind kind, sdl_key_visit *visit, void *arg)
{
	(void)dir, (void)kind, (void)visit, (void)arg;
	return 0;
}

int admin_usercert_table(struct admin *a, struct db_error *err)
{
	(void)a, (void)err;
	return 0;
}

int admin_usercert_issue(struct admin *a, struct admin_object *o, struct db_error *err)
{
	(void)a, (void)o;
	return db_error_set(err, DB_EINPUT, NO_KEYS);
}

int admin_usercert_revoke(struct admin *a, struct admin_object *o, struct db_error *err)
{
	return admin_usercert_issue(a, o, err);
}

/* ---- compression other than gzip and zip, which bring.js refuses before the import ---- */

int archive_read_support_filter_bzip2(struct archive *archive)
{
	(void)archive;
	return ARCHIVE_WARN;
}

int archive_read_support_filter_xz(struct archive *archive)
{
	return archive_read_support_filter_bzip2(archive);
}

int archive_read_support_filter_zstd(struct archive *archive)
{
	return archive_read_support_filter_bzip2(archive);
}
