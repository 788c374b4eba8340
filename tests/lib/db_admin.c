#include "tests/lib/db_admin.h"

#include "sim/admin/admin.h"

int db_admin(struct db *on, const char *line, struct db_error *e)
{
	struct sim_error problem = { 0 };

	return sim_admin_line(on, line, &problem) ? db_error_set(e, -1, "%s", problem.text) : 0;
}
