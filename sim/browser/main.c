/* The commands of `rehome` that the web page uses. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/admin/admin.h"
#include "sim/base/json_text.h"
#include "sim/browser/browser.h"
#include "sim/script/script.h"
#include "sim/tools/audit/audit.h"
#include "sim/tools/design/design.h"
#include "sim/tools/import/import.h"
#include "sim/tools/text/text.h"

/* Runs the scenarios in this process, and prints a line of JSON for each. */
static int run_scenarios(struct sim_command *command, struct sim_error *err)
{
	const struct sim_run_options options = { .seed = 1,
						 .quiet = true,
						 .explain = true,
						 .bundle = sim_command_value(command, "report") };
	struct sim_run *run = checked_calloc(1, sizeof(*run));

	(void)err;
	for (size_t i = 0; i < command->rest_n; i++) {
		json_t *result;

		sim_scenario_run(run, command->rest[i], &options);
		result = json_pack("{s:o, s:i, s:o, s:o}", "scenario", sim_json_text(run->path),
				   "status", run->verdict, "why", sim_json_text(run->err.text),
				   "hash", json_sprintf("%016" PRIx64, run->trace_hash));
		json_dumpf(result, stdout, JSON_COMPACT);
		putchar('\n');
		json_decref(result);
		sim_run_free(run);
	}
	free(run);
	return 0;
}

static int administer(struct sim_command *command, struct sim_error *err)
{
	return sim_admin_run(command->cluster, command->rest, command->rest_n, NULL, err);
}

static int dispatch(struct sim_command *command, struct sim_error *err)
{
	static const struct {
		const char *name;
		int (*run)(struct sim_command *command, struct sim_error *err);
	} commands[] = { { "console", browser_console }, { "run", run_scenarios },
			 { "import", import_command },	 { "audit", audit_command },
			 { "admin", administer },	 { "new", sim_new_command },
			 { "apply", text_apply_command } };

	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++)
		if (!strcmp(commands[i].name, command->verb->name))
			return commands[i].run(command, err);
	return sim_fail(err, SIM_USAGE, "this command needs an installation of Rehome");
}

/* Clang would name it __main_argc_argv, which Debian's Emscripten does not know. */
int main(int argc, char **argv) __asm__("main");

int main(int argc, char **argv)
{
	struct sim_command command;
	struct sim_error err = { 0 };
	int status;

	if (argc == 2 && !strcmp(argv[1], "--design")) {
		sim_json_print_line(stdout,
				    design_step(sim_json_file("request.json", &err), "design.db"));
		return fflush(stdout);
	}
	if (argc == 3 && !strcmp(argv[1], "--map"))
		status = browser_map(argv[2], &err);
	else if ((status = sim_command_parse(&command, argc - 1, argv + 1, &err)) >= 0)
		status = dispatch(&command, &err);
	if (status && *err.text)
		browser_event("error", err.text);
	fflush(stdout);
	return status < 0 ? err.status : status;
}
