#include "sim/host/inspection.h"

#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "sim/base/proc.h"

#define LOOK_US	    10000
#define CLIENT_US   2000000 /* that the client has for its reply */
#define BRIDGE_US   500000  /* that the bridge then has for its own */
#define BRIDGES_MAX 4

static void path_of(const char *run_dir, pid_t bridge, const char *suffix, char path[PATH_MAX])
{
	snprintf(path, PATH_MAX, "%s/inspection-%d.%s", run_dir, (int)bridge, suffix);
}

void sim_inspect_answer(const char *run_dir, const json_t *answer)
{
	char draft[PATH_MAX], path[PATH_MAX];

	path_of(run_dir, getpid(), "new", draft);
	path_of(run_dir, getpid(), "json", path);
	if (json_dump_file(answer, draft, 0) < 0 || rename(draft, path) < 0)
		unlink(draft);
}

/* NULL if there is no answer in time. */
static json_t *ask(const char *run_dir, pid_t bridge, int patience_us)
{
	char path[PATH_MAX];
	json_t *answer = nullptr;

	path_of(run_dir, bridge, "json", path);
	sigqueue(bridge, SIM_INSPECT_SIGNAL, (union sigval){});
	for (int waited_us = 0; !answer && waited_us < patience_us; waited_us += LOOK_US) {
		usleep(LOOK_US);
		answer = json_load_file(path, 0, nullptr);
	}
	unlink(path);
	return answer;
}

json_t *sim_inspect(const char *run_dir, pid_t application)
{
	struct sim_process tree[SIM_PROC_LIST_MAX];
	const size_t n = sim_proc_list(application, tree);
	json_t *answers = json_array();
	unsigned asked = 0;

	for (size_t i = 0; i < n && asked < BRIDGES_MAX; i++) {
		json_t *answer;

		if (tree[i].has_children ||
		    !sim_proc_has(tree[i].pid, "cmdline", '\0', "app-bridge", ""))
			continue;
		asked++;
		answer = ask(run_dir, tree[i].pid, CLIENT_US);
		if (!answer)
			answer = ask(run_dir, tree[i].pid, BRIDGE_US);
		if (answer)
			json_array_append_new(answers, answer);
	}
	return answers;
}
