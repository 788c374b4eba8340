/* The user's best score in each built-in lesson. The file is {"points": {"01-callmanager-dies": 300}}. */
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/tools/lesson/lesson.h"
#include "sim/verb/save.h"

struct place {
	char folder[PATH_MAX], path[PATH_MAX + 16];
};

static bool find_place(struct place *p)
{
	sim_keep_folder(p->folder);
	snprintf(p->path, sizeof(p->path), "%s/lessons.json", p->folder);
	return *p->folder;
}

static bool is_valid(const json_t *all)
{
	json_t *scores = json_object_get(all, "points"), *score;
	const char *name;
	json_int_t points;

	json_object_foreach(scores, name,
			    score) if (!sim_json_integer(score, &points) || points < 0 ||
				       points > 100L * LESSON_QUESTIONS_MAX) return false;
	return json_is_object(scores);
}

/* Returns NULL with *err if the file exists but cannot be used. */
static json_t *load(const char *path, struct sim_error *err)
{
	struct stat file;
	json_t *all = NULL;

	if (stat(path, &file) < 0) {
		if (errno == ENOENT || errno == ENOTDIR)
			return json_pack("{s:{}}", "points");
	} else if (!S_ISREG(file.st_mode)) {
		sim_fail(err, SIM_USAGE, "%s is not a regular file", path);
		return NULL;
	}
	all = sim_json_file(path, err);
	if (!all || is_valid(all))
		return all;
	json_decref(all);
	sim_fail(err, SIM_USAGE, "%s is not a list of scores", path);
	return NULL;
}

json_t *lesson_progress(void)
{
	struct sim_error err;
	struct place p;
	json_t *all;

	if (!find_place(&p))
		return NULL;
	all = load(p.path, &err);
	if (!all)
		fprintf(stderr, "warning: your scores are not shown: %s; fix or delete the file\n",
			err.text);
	return all;
}

long lesson_score(const json_t *progress, const char *name)
{
	json_int_t points;

	return sim_json_integer(json_object_get(json_object_get(progress, "points"), name), &points)
		       ? (long)points
		       : -1;
}

static int update(const char *path, const char *name, unsigned points, struct sim_error *err)
{
	json_t *all = load(path, err);
	struct sim_output out;
	int result = all ? 0 : -1;

	if (all && lesson_score(all, name) < (long)points) {
		json_object_set_new(json_object_get(all, "points"), name, json_integer(points));
		result = sim_output_open(&out, path, SIM_OUTPUT_REWRITE, err);
		if (result == 0) {
			sim_json_print(out.file, json_incref(all));
			result = sim_output_commit(&out, err);
		}
	}
	json_decref(all);
	return result;
}

void lesson_record(const char *name, unsigned points)
{
	struct sim_error err;
	struct place p;
	int result = find_place(&p)
			     ? sim_output_private_folder(p.folder, &err)
			     : sim_fail(&err, SIM_USAGE, "neither XDG_STATE_HOME nor HOME is set");
	/* The file is replaced, so the lock against other consoles and terminals is on its folder. */
	const int lock = open(p.folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (lock >= 0)
		flock(lock, LOCK_EX);
	if (result < 0 || update(p.path, name, points, &err) < 0)
		fprintf(stderr, "warning: your score is not saved: %s\n", err.text);
	if (lock >= 0)
		close(lock);
}
