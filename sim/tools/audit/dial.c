/* The numbers that every kind of phone dials, and the phones that stand for each kind. */
#include "sim/tools/audit/service.h"

#include <string.h>

#include "callmanager/route/dial_pattern.h"
#include "sim/tools/audit/sites.h"

/* The first two are emergency numbers wherever they appear. The others can also be extensions. */
static const char *const emergency_numbers[] = { "911", "112", "999", "000", "110", "111", "119" };
static const char *const access_codes[] = { "", "9", "0", "8" };
#define UNAMBIGUOUS 2
#define COUNT(list) (sizeof(list) / sizeof((list)[0]))

static void add(struct audit *a, const char *number, bool emergency, bool required)
{
	struct audit_plan *plan = a->plan;

	for (size_t i = 0; i < plan->dials_n; i++)
		if (!strcmp(plan->dials[i].number, number))
			return;
	if (plan->dials_n < AUDIT_DIALS_MAX)
		plan->dials[plan->dials_n++] = (struct audit_dial){ number, emergency, required };
	else
		audit_not_checked(a, "emergency numbers", number, "there are too many; use --dial");
}

/* ---- emergency numbers --------------------------------------------------------------- */

static bool says_emergency(const char *text)
{
	static const char *const words[] = { "emergen", "notruf", "urgence", "e911" };

	for (size_t i = 0; i < COUNT(words); i++)
		if (strcasestr(text, words[i]) && !strcasestr(text, "non-") &&
		    !strcasestr(text, "non "))
			return true;
	return false;
}

/* Whether the pattern is made for the number: it has at most one wildcard, for a single digit. */
static bool is_made_for(const struct cm_pattern *p, const char *number)
{
	size_t wildcards = 0;

	if (p->n != strlen(number))
		return false;
	for (size_t i = 0; i < p->n; i++) {
		const uint32_t key = 1u << (number[i] - '0'), set = p->element[i].set;

		if (!(set & key) || p->element[i].many || p->element[i].optional)
			return false;
		wildcards += set != key;
	}
	return wildcards <= 1;
}

typedef void number_visit(struct audit *a, const char *number, void *arg);

static void each_in_pattern(struct audit *a, const struct audit_pattern *p, number_visit *visit,
			    void *arg)
{
	const bool named =
		p->emergency || says_emergency(p->description) || says_emergency(p->partition);
	const char *macro = strchr(p->pattern, '@'), *plain = audit_instance(a, p->pattern, 0);
	struct cm_pattern parsed;

	if (macro) { /* the North American plan, which is the default, has 911 */
		plain = audit_format(a, "%.*s911", (int)(macro - p->pattern), p->pattern);
		visit(a, audit_instance(a, plain, 0), arg);
	}
	if (macro || !cm_pattern_parse(&parsed, p->pattern))
		return;
	if (!p->blocked && *plain &&
	    (p->emergency || (named && !strpbrk(p->pattern, "X![?") && strlen(plain) <= 5)))
		visit(a, plain, arg);
	for (size_t i = 0; i < COUNT(emergency_numbers); i++)
		for (size_t k = 0; k < COUNT(access_codes); k++) {
			char number[8];

			snprintf(number, sizeof(number), "%s%s", access_codes[k],
				 emergency_numbers[i]);
			/* 9112 and 8XXX are likely to be extensions, but 9.112 is not. */
			if (is_made_for(&parsed, number) &&
			    (!k || parsed.dot == 1 || !strcmp(plain, "9911")) &&
			    ((!p->blocked && (named || !p->translation)) ||
			     (i < UNAMBIGUOUS && !strpbrk(p->pattern, "X["))))
				visit(a, sim_memory_text(a->memory, number), arg);
		}
}

/* Emergency Responder takes the calls at a route point. */
static void each_emergency_number(struct audit *a, number_visit *visit, void *arg)
{
	for (size_t i = 0; i < a->numbers_n; i++)
		if (!strcmp(a->numbers[i].pattern, "911"))
			visit(a, a->numbers[i].pattern, arg);
	for (size_t i = 0; i < a->plan->patterns_n; i++)
		each_in_pattern(a, &a->plan->patterns[i], visit, arg);
}

static void add_emergency_number(struct audit *a, const char *number, void *arg)
{
	(void)arg;
	add(a, number, true, false);
}

static void mark_emergency_number(struct audit *a, const char *number, void *dial)
{
	struct audit_dial *d = dial;

	(void)a;
	d->emergency = d->emergency || !strcmp(d->number, number);
}

int audit_add_dial(struct audit *a, const char *option, struct sim_error *err)
{
	struct audit_dial dial = { 0 };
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
	dial.number = number;
	each_emergency_number(a, mark_emergency_number, &dial);
	for (size_t i = 0; i < UNAMBIGUOUS; i++)
		dial.emergency = dial.emergency || !strcmp(number, emergency_numbers[i]);
	add(a, number, dial.emergency || !strcmp(number, "9911"), true);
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
	bool emergency = false;

	read_callers(a);
	each_emergency_number(a, add_emergency_number, NULL);
	for (size_t i = 0; i < a->plan->dials_n; i++)
		emergency = emergency || a->plan->dials[i].emergency;
	if (!emergency || !a->plan->callers_n)
		audit_not_checked(a, AUDIT_EMERGENCY_CALLS, NULL,
				  !a->plan->callers_n ? "there is no phone to call from"
						      : "the dial plan has no well-known emergency "
							"number; name yours with --dial");
}

/* ---- results ------------------------------------------------------------------------- */

static bool is_barred(const struct audit_call *call)
{
	return !call->forwards_n && (call->blocked || (call->unmatched && !call->pattern)) &&
	       !call->unchecked;
}

/* A dial plan for several countries has numbers that only some phones need. But 9911, which needs an
 * access code, is no substitute for 911. */
static bool has_other_number(const struct audit *a, const struct audit_caller *c, size_t dial)
{
	const struct audit_dial *dials = a->plan->dials;

	for (size_t i = 0; i < a->plan->dials_n; i++)
		if (dials[i].emergency && strcmp(dials[i].number + 1, dials[dial].number) != 0 &&
		    !is_barred(audit_dial_call(a, audit_healthy(a), c, i)))
			return true;
	return false;
}

enum audit_reach audit_reach(const struct audit *a, const struct audit_state *s,
			     const struct audit_caller *c, size_t device, size_t dial)
{
	const struct audit_call *call = audit_dial_call(a, s, c, dial);

	if (!a->plan->dials[dial].required &&
	    is_barred(audit_dial_call(a, audit_healthy(a), c, dial)) &&
	    has_other_number(a, c, dial))
		return AUDIT_NOT_DIALABLE;
	if (!s->at[device])
		return s->srst[device] ? AUDIT_IN_SRST : AUDIT_NO_SERVICE;
	if (call->unchecked)
		return AUDIT_UNKNOWN;
	return call->ringing_n || call->trunk ? AUDIT_WORKS : AUDIT_FAILS;
}
