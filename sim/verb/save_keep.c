/* The copies that are kept when a cluster with unsaved changes ends. */
#include "sim/verb/save_private.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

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

static void stamp_of(time_t when, char stamp[STAMP_SIZE])
{
	struct tm local;

	strftime(stamp, STAMP_SIZE, STAMP ".db", localtime_r(&when, &local));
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
	fprintf(out,
		"%s. To start it again:\n    rehome up %s\n"
		"Copies stay in that folder until you delete them.\n",
		reason, SHELL_PATH(path));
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
	if (save_take_image(dir, &image, err) < 0)
		return -1;
	if (!is_saved(dir, &image) && keep_in(folder, cluster, &image, reason, out, err) < 0) {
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
