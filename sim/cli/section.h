/* section.h - the outline that --help, the command reference and the man page share. */
#ifndef SIM_CLI_SECTION_H
#define SIM_CLI_SECTION_H

#include "sim/verb/verb.h"

struct sim_section {
	const char *title;
	enum sim_subject subject;
	enum sim_task task;
	const char *intro; /* NULL for commands on the cluster */
};

struct sim_global_option {
	const char *label, *help;
};

/* Each array ends with a zeroed entry. */
extern const struct sim_section sim_sections[];
extern const struct sim_global_option sim_global_options[];
extern const char *const sim_conventions[];

/* The section's next command, or NULL after the last. Pass NULL to get the first. */
const struct sim_verb *sim_section_next(const struct sim_section *section,
					const struct sim_verb *verb);
/* False for commands that only scenarios can use. */
bool sim_on_command_line(const struct sim_verb *verb);
/* The command's example as a complete shell command; "" if it is only for scenarios. */
void sim_shell_example(const struct sim_verb *verb, char *buf, size_t size);

#endif
