#include "tests/lib/db_admin.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "sim/admin/admin.h"
#include "tests/lib/rehome.h"

int db_admin(struct db *on, const char *line, struct db_error *e)
{
	struct sim_error problem = { 0 };

	return sim_admin_line(on, line, &problem) ? db_error_set(e, -1, "%s", problem.text) : 0;
}

void db_admin_assert_names(const char *command)
{
	char *line = strdup(command), *words[40], *help = NULL, term[100];
	const int n = rehome_split(line, words);
	int i = 1;
	size_t size;
	FILE *out = open_memstream(&help, &size);

	while (i < n && strcmp(words[i], "add") != 0 && strcmp(words[i], "change") != 0)
		i++;
	sim_admin_help((const char *const *)words + i, i + 1 < n ? 2 : 0, out);
	fclose(out);
	for (; i < n && strcmp(words[i], "--") != 0; i++) {
		snprintf(term, sizeof(term), "\n  %.*s ", (int)strcspn(words[i], "="), words[i]);
		ck_assert_msg(strncmp(words[i], "--", 2) != 0 || strstr(help, term),
			      "the help does not list %s: %s", words[i], command);
	}
	free(help);
	free(line);
}
