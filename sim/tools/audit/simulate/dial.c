/* The numbers that every kind of phone dials, and the phones that stand for each kind. */
#include "sim/tools/audit/simulate/service.h"

#include <string.h>

#include "callmanager/route/dial_pattern.h"
#include "common/base/e164.h"
#include "sim/tools/audit/simulate/media.h"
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

/* Each pair of a line search space and a kind of phone makes calls in every failure. */
#define PROFILE_CALLERS_MAX 1000

struct callers {
	struct audit_caller *list;
	size_t n;
	json_t *index;
};

static struct audit_caller *join(struct audit *a, struct callers *all, const struct audit_device *d,
				 const char *line_css, const char *device_css)
{
	const bool needy = d->end->mtp || d->end->codecs != DB_CODECS_ANY;
	const size_t device = (size_t)(d - a->devices);
	struct audit_caller *c;
	char key[4 * DB_NAME];

	snprintf(key, sizeof(key), "%s\n%s\n%s\n%p", d->pool->name, line_css, device_css,
		 needy ? (const void *)d->end : NULL);
	if (!all->list || !json_object_get(all->index, key)) {
		json_object_set_new_nocheck(all->index, key, json_integer((json_int_t)all->n));
		all->list = audit_grow(a, all->list, all->n, sizeof(*all->list));
		all->list[all->n++] = (struct audit_caller){ .pool = d->pool->name,
							     .site = d->phone_site,
							     .css = { line_css, device_css } };
	}
	c = &all->list[json_integer_value(json_object_get(all->index, key))];
	if (!c->devices_n || c->devices[c->devices_n - 1] != device) {
		c->devices = audit_grow(a, c->devices, c->devices_n, sizeof(*c->devices));
		c->devices[c->devices_n++] = device;
	}
	return c;
}

/* Reads the lines of all devices. `desks` gets the phones at which users can log in. */
static void read_lines(struct audit *a, struct callers *all, struct callers *desks)
{
	enum { DEVICE, LINE_CSS, DEVICE_CSS, DN, PARTITION, IS_DESK, IS_FIRST, FORWARDED, COLUMNS };
	static const char sql[] =
		"SELECT d.name, l.name, s.name, n.dnorpattern, r.name, "
		"d.allowhotelingflag = 't' AND " AUDIT_HAS_LOGIN_NODE ", m.numplanindex = "
		"(SELECT min(numplanindex) FROM devicenumplanmap WHERE fkdevice = d.pkid), "
		"(SELECT 1 FROM callforwarddynamic WHERE fknumplan = n.pkid AND "
		"(cfadestination <> '' OR cfavoicemailenabled = 't')) FROM device d "
		"JOIN devicepool p ON p.pkid = d.fkdevicepool "
		"JOIN devicenumplanmap m ON m.fkdevice = d.pkid "
		"JOIN numplan n ON n.pkid = m.fknumplan "
		"LEFT JOIN routepartition r ON r.pkid = n.fkroutepartition "
		"LEFT JOIN callingsearchspace l "
		"ON l.pkid = n.fkcallingsearchspace_sharedlineappear "
		"LEFT JOIN callingsearchspace s ON s.pkid = d.fkcallingsearchspace "
		"ORDER BY p.name, 2, 3, 1, m.numplanindex";
	size_t rows;

	for (const char **row = audit_query(a, sql, NULL, &rows); rows--; row += COLUMNS) {
		struct audit_device *d = audit_device(a, row[DEVICE]);
		struct audit_caller *c;

		if (!d || d->excluded)
			continue;
		d->lines = audit_grow(a, d->lines, d->lines_n, sizeof(*d->lines));
		d->lines[d->lines_n++] = (struct audit_line){ e164_plain(row[DN]), row[PARTITION] };
		if (!d->phone_site || sim_device_is_voice_mail(d->is))
			continue;
		c = join(a, all, d, row[LINE_CSS], row[DEVICE_CSS]);
		if (*row[IS_FIRST] == '1') {
			d->first = d->lines[d->lines_n - 1];
			d->forwarded = *row[FORWARDED];
			audit_add_index(a, &c->phones, (size_t)(d - a->devices));
		}
		if (*row[IS_DESK] == '1' && d->lines_n == 1)
			join(a, desks, d, "", row[DEVICE_CSS]);
	}
}

/* A login replaces the line's search space, and keeps that of the device. If there are too many pairs,
 * every search space and every kind of phone is still in some. */
static void add_profiles(struct audit *a, struct callers *all, const struct callers *desks)
{
	size_t n, stride;
	const char **row = audit_query(
		a,
		"SELECT l.name, min(d.name) FROM device d JOIN devicenumplanmap m ON m.fkdevice = "
		"d.pkid JOIN numplan n ON n.pkid = m.fknumplan LEFT JOIN callingsearchspace l "
		"ON l.pkid = n.fkcallingsearchspace_sharedlineappear WHERE d.tkclass = 254 AND "
		"d.pkid IN (SELECT fkdevice FROM enduserdevicemap WHERE tkuserassociation = 2) "
		"GROUP BY 1 ORDER BY 1",
		NULL, &n);

	stride = n * desks->n / PROFILE_CALLERS_MAX + 1;
	stride = stride < n ? stride : n;
	stride = stride < desks->n ? stride : desks->n;
	a->plan->profiles_sampled = stride > 1;
	for (size_t k = 0; k < desks->n; k++)
		for (size_t i = stride ? k % stride : 0; i < n; i += stride) {
			struct audit_caller *c;

			all->list = audit_grow(a, all->list, all->n, sizeof(*all->list));
			*(c = &all->list[all->n++]) = desks->list[k];
			c->css[0] = row[2 * i];
			c->profile = row[2 * i + 1];
		}
}

const char *audit_login_text(struct audit *a, const struct audit_caller *c)
{
	return c->profile ? audit_format(a, " after a login with device profile %s", c->profile)
			  : "";
}

void audit_list_callers(struct audit *a)
{
	struct callers all = { .index = audit_json_scratch(a, json_object()) };
	struct callers desks = { .index = audit_json_scratch(a, json_object()) };

	read_lines(a, &all, &desks);
	add_profiles(a, &all, &desks);
	a->plan->callers = all.list ? all.list : audit_alloc(a, 0, sizeof(*all.list));
	a->plan->callers_n = all.n;
	for (const struct audit_caller *c = all.list; c && c < all.list + all.n && !c->profile; c++)
		for (size_t i = 0; i < c->devices_n; i++)
			a->devices[c->devices[i]].caller = c;
	for (size_t i = 0, sites = 0; i < a->plan->callers_n; i++) {
		struct audit_site *site = &a->sites[a->plan->callers[i].site - a->sites];

		if (!site->callers.n)
			site->rank = sites++;
		audit_add_index(a, &site->callers, i);
	}
	audit_add_emergency_numbers(a);
}
