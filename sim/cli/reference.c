#include "sim/cli/reference.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/nearest.h"
#include "sim/base/wrap.h"

static const struct {
	const char *name, *summary, *page;
} topics[] = {
	{
		"topologies",
		"fields of a topology file, phone models, built-in topologies",
#include "page/docs/reference/topologies.md.inc"
	},
	{
		"events",
		"events of applications and phones with their fields, and alarms",
#include "page/docs/reference/events.md.inc"
	},
	{
		"codes",
		"causes, reasons, states and errors",
#include "page/docs/reference/codes.md.inc"
	},
	{
		"parameters",
		"service, enterprise and jtapi.ini parameters",
#include "page/docs/reference/parameters.md.inc"
	},
};

static const char *next_line(const char *line)
{
	line += strcspn(line, "\n");
	return line + (*line == '\n');
}

char *reference_refresh(const char *page)
{
	char *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	while (*page) {
		char name[32], arguments[200] = "";
		const char *line = page;
		char *rows;

		page = next_line(line);
		fwrite(line, 1, (size_t)(page - line), out);
		if (sscanf(line, "<!-- table: %31s %199[^-]", name, arguments) < 1)
			continue;
		if (*arguments)
			arguments[strlen(arguments) - 1] = '\0'; /* the space before --> */
		line = page;
		while (*page == '|')
			page = next_line(page);
		rows = checked_pointer(strndup(line, (size_t)(page - line)));
		reference_table(&(struct reference_table){ out, arguments, rows }, name);
		free(rows);
	}
	fclose(out);
	return text;
}

/* Prints the first cell as a title, and each other cell on a line with its column heading. */
static void show_row(const char *heading, const char *row)
{
	for (bool first = true; *row == '|' && row[1] == ' '; first = false) {
		int h = (int)strcspn(heading + 2, "|\n") - 1, n = (int)strcspn(row + 2, "|\n") - 1;

		if (first)
			sim_wrap("  %.*s\n", n, row + 2);
		else if (n > 0)
			sim_wrap("      %-10.*s  %.*s\n", h, heading + 2, n, row + 2);
		heading += h + 3;
		row += n + 3;
	}
}

/* Markdown tables are too wide for a terminal. */
static void show(const char *page)
{
	const char *heading = NULL;

	for (const char *line = page; *line; line = next_line(line)) {
		if (*line == '|' && heading) {
			show_row(heading, line);
			continue;
		}
		heading = *line == '|' ? line : NULL;
		if (!heading && strncmp(line, "<!--", 4) != 0)
			sim_wrap("%.*s\n", (int)strcspn(line, "\n"), line);
	}
}

int sim_cmd_reference(struct sim_command *command, struct sim_error *err)
{
	const char *topic = sim_command_value(command, "topic");
	struct sim_nearest near;

	sim_nearest_begin(&near, topic ? topic : "");
	for (size_t i = 0; i < sizeof(topics) / sizeof(topics[0]); i++) {
		sim_nearest_try(&near, topics[i].name);
		if (!topic) {
			sim_wrap("%-10s  %s\n", topics[i].name, topics[i].summary);
		} else if (!strcmp(topic, topics[i].name)) {
			char *page = reference_refresh(topics[i].page);

			if (isatty(STDOUT_FILENO))
				show(page);
			else
				fputs(page, stdout);
			free(page);
			return 0;
		}
	}
	return topic ? sim_blame(err, topic, "there is no topic '%.60s'%s", topic,
				 sim_nearest_says(&near))
		     : 0;
}
