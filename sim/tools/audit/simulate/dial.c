/* The numbers that every kind of phone dials, and the phones that stand for each kind. */
#include "sim/tools/audit/simulate/service.h"

#include <string.h>

#include "callmanager/route/dial_pattern.h"
#include "sim/tools/audit/simulate/sites.h"

int audit_add_dial(struct audit *a, const char *option, struct sim_error *err)
{
	char *number = audit_alloc(a, strlen(option), 1);
	size_t n = 0;

	for (const char *c = option + (*option == '\\'); *c; c++)
		if (!strchr("-.() ", *c))
			number[n++] = *c;
	if (!n || n >= DB_DN || number[strspn(number, CM_PATTERN_KEYS)])
		return sim_fail(err, SIM_USAGE,
				"audit: --dial: '%.100s' is not a number; give 1 to %d of the keys "
				"0-9, *, # and +, and repeat the option for each number",
				option, DB_DN - 1);
	if (a->plan->dials_n == AUDIT_DIALS_MAX / 2)
		return sim_fail(err, SIM_USAGE, "audit: --dial: give at most %d numbers",
				AUDIT_DIALS_MAX / 2);
	for (size_t i = 0; i < a->plan->dials_n; i++)
		if (!strcmp(a->plan->dials[i].number, number))
			return 0;
	a->plan->dials[a->plan->dials_n++] = (struct audit_dial){
		.number = number,
		.emergency = n == 3 ? audit_is_unambiguous(number) : !strcmp(number, "9911"),
		.required = true,
	};
	return 0;
}

/* ---- callers ------------------------------------------------------------------------- */

static void read_callers(struct audit *a)
{
	enum { POOL, LINE_CSS, DEVICE_CSS, DEVICE, COLUMNS };
	static const char sql[] =
		"SELECT DISTINCT p.name, l.name, s.name, d.name FROM device d "
		"JOIN devicepool p ON p.pkid = d.fkdevicepool "
		"JOIN devicenumplanmap m ON m.fkdevice = d.pkid JOIN numplan n ON n.pkid = "
		"m.fknumplan "
		"LEFT JOIN callingsearchspace l ON l.pkid = "
		"n.fkcallingsearchspace_sharedlineappear "
		"LEFT JOIN callingsearchspace s ON s.pkid = d.fkcallingsearchspace "
		"WHERE d.tkclass = 1 AND d.tkmodel <> 72 ORDER BY 1, 2, 3, 4";
	struct audit_plan *plan = a->plan;
	struct audit_caller *c = NULL;
	size_t rows;
	const char **row = audit_query(a, sql, NULL, &rows);
	size_t *devices = audit_alloc(a, rows, sizeof(*devices));

	plan->callers = audit_alloc(a, rows, sizeof(*plan->callers));
	for (size_t i = 0; i < rows; i++, row += COLUMNS) {
		const struct audit_device *d = audit_device(a, row[DEVICE]);

		if (!d || d->excluded || d->is->kind != SIM_PHONE)
			continue;
		if (!c || strcmp(c->pool, row[POOL]) != 0 ||
		    strcmp(c->css[0], row[LINE_CSS]) != 0 ||
		    strcmp(c->css[1], row[DEVICE_CSS]) != 0) {
			c = &plan->callers[plan->callers_n++];
			*c = (struct audit_caller){ .pool = row[POOL],
						    .site = audit_pool_site(a, row[POOL]),
						    .css = { row[LINE_CSS], row[DEVICE_CSS] },
						    .devices = devices };
		}
		*devices++ = (size_t)(d - a->devices);
		c->devices_n++;
	}
}

void audit_list_callers(struct audit *a)
{
	read_callers(a);
	for (size_t i = 0, sites = 0; i < a->plan->callers_n; i++) {
		struct audit_site *site = &a->sites[a->plan->callers[i].site - a->sites];

		if (!site->callers.n)
			site->rank = sites++;
		audit_add_index(a, &site->callers, i);
	}
	audit_add_emergency_numbers(a);
}
