/* What a drill says besides its rows: what it has learned, and what its verdicts do not cover. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/checked.h"
#include "common/db/db_phone_rights.h"
#include "sim/base/json_text.h"

#define LINES_SHOWN 5

static void print_steps(const json_t *work, FILE *f)
{
	const json_t *steps = json_object_get(work, "steps");
	size_t n = json_array_size(steps);

	for (size_t i = 0; i < n && i < LINES_SHOWN; i++)
		fprintf(f, "%s%s", i ? ", " : " (", json_string_value(json_array_get(steps, i)));
	if (n > LINES_SHOWN)
		fprintf(f, " and %zu more", n - LINES_SHOWN);
	fputs(n ? ")." : ".", f);
}

static void print_callers(const struct drill_row *healthy, FILE *f)
{
	const long long serves = drill_work(healthy, "serves");
	const long long queued = drill_number(healthy, "queued");
	const bool full = json_is_true(drill_finding(healthy, "queue_is_full"));

	if (json_is_true(json_object_get(drill_finding(healthy, "work"), "agents")))
		fprintf(f, " Callers end up with agents, %lld at once%s.", serves,
			json_is_true(json_object_get(drill_finding(healthy, "work"), "doubles"))
				? ", who may be busy"
				: "");
	else if (drill_work(healthy, "capacity"))
		fprintf(f, " It takes %lld call%s at once.", drill_work(healthy, "capacity"),
			drill_work(healthy, "capacity") > 1 ? "s" : "");
	if (queued)
		fprintf(f, " It queues %s%lld more.", full ? "" : "at least ", queued);
}

static void print_work(const struct drill_row *healthy, FILE *f)
{
	const json_t *work = drill_finding(healthy, "work");
	const char *actions = drill_text(healthy, "actions");

	fputs(*actions ? actions : "none (it only monitors)", f);
	print_steps(work, f);
	print_callers(healthy, f);
	fputc('\n', f);
}

static void print_profile(const struct drill *d, FILE *f)
{
	const struct drill_row *h = &d->healthy;
	const json_t *lines = drill_finding(h, "lines");
	size_t n = json_array_size(lines);

	fprintf(f, "The application logs in as %s at %s", drill_text(h, "user"), h->ctimanager);
	if (!d->app)
		fprintf(f, " and is in service after %.1f s",
			(double)drill_number(h, "service_ms") / 1000);
	fputs(".\nIt opens", f);
	for (size_t i = 0; i < n && i < LINES_SHOWN; i++)
		fprintf(f, "%s %s", i ? "," : "", json_string_value(json_array_get(lines, i)));
	if (n > LINES_SHOWN)
		fprintf(f, " and %zu more", n - LINES_SHOWN);
	fprintf(f,
		".\nA call to %s from %s reaches %s on %s.\nIts actions on the call: ", d->number,
		drill_text(h, "caller"), h->device->name, h->callmanager);
	print_work(h, f);
	for (const struct drill_row *o = d->others; o < d->others + d->others_n; o++)
		if (drill_checks(d, o)) {
			fprintf(f, "On a call to %s%s%s: ", o->number,
				o->keys ? " with the keys " : "", o->keys ? o->keys : "");
			print_work(o, f);
		}
}

static void print_unprotected(const struct drill *d, FILE *f)
{
	const json_t *lines = drill_finding(&d->healthy, "lines");
	const char *example = NULL;
	size_t n = 0;

	for (size_t i = 0; i < json_array_size(lines); i++) {
		const char *line = json_string_value(json_array_get(lines, i));

		if (drill_callmanagers(d, drill_device(d, line), "") < 2 && !n++)
			example = line;
	}
	if (n)
		fprintf(f,
			"The configuration has no backup CallManager for %zu of the application's "
			"lines, such as %s. Their outage is not counted against it.\n",
			n, example);
}

static void print_notes(const struct drill *d, FILE *f)
{
	if (d->exclusive)
		fputs("The application does not seem to run twice at once, so the rows ran one at "
		      "a time.\n",
		      f);
	if (d->added.n)
		fprintf(f, "The topology has too few phones to call from, so the drill added %u.\n",
			d->added.n);
	print_unprotected(d, f);
}

static char *printed(const struct drill *d, void (*print)(const struct drill *d, FILE *f))
{
	char *text;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	print(d, f);
	fclose(f);
	return text;
}

char *drill_profile(const struct drill *d)
{
	return printed(d, print_profile);
}

const char *drill_table_note(const struct drill *d)
{
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (*drill_text(row, "required_by"))
			return "A lost call with a requirement in parentheses is not counted "
			       "against the "
			       "application.\n";
	return "";
}

char *drill_notes(const struct drill *d)
{
	return printed(d, print_notes);
}

const char *drill_totals(const struct drill *d, char text[DRILL_TOTALS_SIZE])
{
	const int n =
		snprintf(text, DRILL_TOTALS_SIZE, "%u recovered, %u failed, %u unknown, %u skipped",
			 drill_count(d, "passed"), drill_count(d, "failed"),
			 drill_count(d, "unknown"), drill_count(d, "skipped"));

	if (drill_used_shortcut(d))
		snprintf(text + n, DRILL_TOTALS_SIZE - (size_t)n, " with --heartbeat %us",
			 d->heartbeat_s);
	return text;
}

/* Each sentence once. One that rows have found names the first of them. */
static void add_unchecked(const struct drill_row *row, json_t *seen, json_t *all)
{
	const json_t *list = drill_finding(row, "unchecked");

	for (size_t i = 0; i < json_array_size(list); i++) {
		const char *text = json_string_value(json_array_get(list, i));

		if (!text || json_object_get(seen, text))
			continue;
		json_object_set_new(seen, text, json_true());
		json_array_append_new(all,
				      row->kind == DRILL_HEALTHY
					      ? json_string(text)
					      : json_sprintf("%s (first in %s)", text, row->name));
	}
}

bool drill_used_shortcut(const struct drill *d)
{
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (row->result.told && drill_shortens_heartbeat(d, row))
			return true;
	return false;
}

static void add_shortcut(const struct drill *d, json_t *all)
{
	const long long usual_s = drill_number(&d->healthy, "heartbeat_s");

	if (!drill_used_shortcut(d) || usual_s <= d->heartbeat_s)
		return;
	json_array_append_new(
		all, json_sprintf("With --heartbeat %us, the outages of silent CTIManagers were "
				  "shorter than on CUCM. With the application's usual heartbeat of "
				  "%lld s, detection takes up to %lld s.",
				  d->heartbeat_s, usual_s, 2 * usual_s));
}

json_t *drill_unchecked(const struct drill *d)
{
	json_t *all = json_array(), *seen;

	if (!d->healthy.device)
		return all;
	seen = json_object();
	add_shortcut(d, all);
	add_unchecked(&d->healthy, seen, all);
	for (size_t i = 0; i < d->others_n; i++)
		if (drill_checks(d, &d->others[i]))
			add_unchecked(&d->others[i], seen, all);
	drill_unchecked_numbers(d, all);
	json_array_extend(all, json_object_get(d->found, "others"));
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++) {
		add_unchecked(row, seen, all);
		if (!strcmp(row->skipped, DRILL_NOT_ATTACHED))
			json_array_append_new(all, json_sprintf("%s was skipped.", row->name));
		if (json_is_false(drill_finding(row, "throttled")))
			json_array_append_new(
				all,
				json_string("The application made no call of its own during the "
					    "overload, so it never had to handle a refusal."));
		if (row->spare_callmanager != row->spare_ctimanager)
			json_array_append_new(
				all, json_sprintf("%s fails no %s, because there is no backup.",
						  row->name,
						  row->spare_callmanager ? "CTIManager"
									 : "CallManager"));
	}
	json_decref(seen);
	return all;
}

static int add_missing_groups(struct drill *d, struct db *db, const char *user,
			      struct sim_error *err)
{
	struct db_missing_group missing[DB_PHONE_GROUPS_N];
	struct db_error why;
	const int n = db_missing_groups(db, user, NULL, missing, &why);

	for (int i = 0; i < n; i++)
		json_array_append_new(d->missing_groups, sim_json_text(missing[i].text));
	return n < 0 ? sim_fail(err, SIM_UNKNOWN, "drill: %s", why.text) : 0;
}

int drill_find_missing_groups(struct drill *d, struct sim_error *err)
{
	json_t *users = json_object_get(d->found, "users");
	struct db *db = NULL;
	int rc = sim_topology_scratch(d->topology, 1, &db, err);

	d->missing_groups = json_array();
	if (!rc && d->user)
		rc = add_missing_groups(d, db, d->user, err);
	for (void *at = json_object_iter(users); at && !rc; at = json_object_iter_next(users, at))
		rc = add_missing_groups(d, db, json_object_iter_key(at), err);
	db_close(&db);
	return rc;
}
