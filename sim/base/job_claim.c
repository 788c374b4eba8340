/*
 * A reservation is a lock on a byte range of the folder, at an offset derived from the name. It
 * leaves no file behind and ends with the job, however that ends. A folder can only be locked for
 * reading, so a job takes its lock first and then looks for those of others.
 */
#include "sim/base/job.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/hash.h"
#include "sim/base/error.h"
#include "sim/base/job_private.h"
#include "sim/base/output.h"

#define NUMBERS	   (UINT64_C(1) << 31) /* that a name has room for */
#define COPIES_MAX 10000

static struct folder {
	int fd;
	struct stat file;
	struct claim {
		uint64_t name;
		char suffix[SIM_JOB_SUFFIX_SIZE];
	} * claims;
	size_t claims_n;
	struct folder *next;
} * folders;

static int64_t began_ns = INT64_MAX;

static int64_t ns_of(struct timespec t)
{
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

static int64_t now_ns(void)
{
	struct timespec t;

	clock_gettime(CLOCK_REALTIME, &t);
	return ns_of(t);
}

void sim_job_claims_begin(void)
{
	began_ns = now_ns();
}

static struct folder *open_folder(const char *path)
{
	struct folder *f;
	struct stat file;

	if (stat(path, &file) < 0)
		return NULL;
	for (f = folders; f; f = f->next)
		if (f->file.st_dev == file.st_dev && f->file.st_ino == file.st_ino)
			return f;
	f = checked_malloc(sizeof(*f));
	*f = (struct folder){ .fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC),
			      .file = file,
			      .next = folders };
	folders = f;
	return f;
}

/* A short job can have come and gone while this one was reading its inputs. */
static bool is_new(const struct folder *f, const char *name, const char *suffix)
{
	char entry[PATH_MAX];
	struct stat file;

	snprintf(entry, sizeof(entry), "%s%s", name, suffix);
	return fstatat(f->fd, entry, &file, 0) == 0 && ns_of(file.st_mtim) > began_ns &&
	       ns_of(file.st_mtim) <= now_ns();
}

/* Also true on a file system without locks. */
static bool lock(const struct folder *f, const char *name, const char *suffix, uint64_t count)
{
	size_t stem = strlen(name);
	struct flock own = { .l_type = F_RDLCK }, other;
	uint64_t key;

	while (stem && isdigit((unsigned char)name[stem - 1]))
		stem--;
	key = hash64_text(hash64(0, name, stem), suffix) >> 34;
	own.l_start = (off_t)(key * 2 * NUMBERS + strtoull(name + stem, NULL, 10) % NUMBERS);
	own.l_len = (off_t)(count && count < NUMBERS ? count : NUMBERS);
	other = own;
	other.l_type = F_WRLCK;
	if (fcntl(f->fd, F_OFD_SETLK, &own) < 0 || fcntl(f->fd, F_OFD_GETLK, &other) < 0 ||
	    other.l_type == F_UNLCK)
		return true;
	own.l_type = F_UNLCK;
	fcntl(f->fd, F_OFD_SETLK, &own);
	return false;
}

void sim_job_claim(const char *folder, const char *name, uint64_t count,
		   char suffix[SIM_JOB_SUFFIX_SIZE])
{
	struct folder *f = open_folder(folder);
	struct claim claim = { .name = hash64_text(0, name) };

	suffix[0] = '\0';
	if (!f)
		return;
	for (size_t i = 0; i < f->claims_n; i++)
		if (f->claims[i].name == claim.name) {
			memcpy(suffix, f->claims[i].suffix, SIM_JOB_SUFFIX_SIZE);
			return;
		}
	for (unsigned copy = 2; copy < COPIES_MAX && (is_new(f, name, claim.suffix) ||
						      !lock(f, name, claim.suffix, count));
	     copy++)
		snprintf(claim.suffix, sizeof(claim.suffix), "-job%u", copy);
	f->claims = checked_realloc(f->claims, (f->claims_n + 1) * sizeof(*f->claims));
	f->claims[f->claims_n++] = claim;
	memcpy(suffix, claim.suffix, SIM_JOB_SUFFIX_SIZE);
}

int sim_job_folder(const char *parent, const char *name, char *path, size_t size,
		   struct sim_error *err)
{
	char suffix[SIM_JOB_SUFFIX_SIZE];

	if (sim_output_folder(parent, err) < 0)
		return -1;
	sim_job_claim(parent, name, 1, suffix);
	if ((size_t)snprintf(path, size, "%s/%s%s", parent, name, suffix) >= size)
		return sim_fail(err, SIM_USAGE,
				"%.200s...: the path is too long; choose a shorter one", parent);
	return 0;
}

void sim_job_release(void)
{
	while (folders) {
		struct folder *next = folders->next;

		if (folders->fd >= 0)
			close(folders->fd);
		free(folders->claims);
		free(folders);
		folders = next;
	}
}
