#include "sim/admin/checklist.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/admin/checklist_private.h"
#include "sim/admin/work.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"

static const char *const steps[] = {
	"",
	"service parameters",
	"devices",
	"directory numbers",
	"device pool and group",
	"user and Controlled Devices",
	"user groups",
	"service activation",
	"application set-up",
	"application restart",
};
static const char *const states[] = { "ok", "missing", "note" };

const char *checklist_step_name(int step)
{
	return steps[step];
}

#pragma GCC diagnostic ignored "-Wformat-nonliteral" /* the start of a checked format */
void check_say(struct checklist *c, int step, enum check_state state, const char *format, ...)
{
	const struct check_line omitted = { .step = step,
					    .state = CHECK_NOTE,
					    .text = "further findings are omitted" };
	const char *command = strstr(format, "; rehome ");
	struct check_line *line = &c->lines[c->lines_n];
	va_list ap;

	c->latest = NULL;
	/* Room is kept for one line of each step, and for that note. */
	if (c->lines_n >= CHECK_LINES_MAX - 18 && check_said(c, step)) {
		if (strcmp(line[-1].text, omitted.text) != 0)
			c->lines[c->lines_n++] = omitted;
		return;
	}
	c->lines_n++;
	c->latest = line;
	*line = (struct check_line){ .step = step, .state = state };
	va_start(ap, format);
	vsnprintf(line->text, sizeof(line->text), format, ap);
	va_end(ap);
	if (command) { /* A name in the text could imitate that marker. */
		char *before = checked_strdup(format);

		before[command - format + 2] = '\0';
		va_start(ap, format);
		line->command_at = (size_t)vsnprintf(NULL, 0, before, ap);
		va_end(ap);
		free(before);
	}
}

void check_about(struct checklist *c, const char *kind, const char *key, int index)
{
	if (!c->latest)
		return;
	c->latest->kind = kind;
	c->latest->index = index;
	snprintf(c->latest->key, sizeof(c->latest->key), "%s", key);
}

bool check_said(const struct checklist *c, int step)
{
	for (size_t i = 0; i < c->lines_n; i++)
		if (c->lines[i].step == step)
			return true;
	return false;
}

/* ---- what it is about ---------------------------------------------------------------- */

static int read_parameter(void *arg, const struct db_parameter *p)
{
	struct checklist *c = arg;
	enum param_service service = p->service == DB_SERVICE_CTIMANAGER    ? PARAM_CTIMANAGER
				     : p->service == DB_SERVICE_CALLMANAGER ? PARAM_CALLMANAGER
									    : PARAM_ENTERPRISE;
	enum param_id id = param_by_name(param_service_name(service), p->name);
	char why[200];

	if (id != PARAM_IDS && p->node_id == 0)
		param_set_parse(&c->params, id, p->value ? p->value : "", why, sizeof(why));
	return 0;
}

struct names {
	char (*all)[DB_NAME];
	size_t n;
};

static int keep_name(void *arg, const char *device)
{
	struct names *names = arg;

	names->all = checked_realloc(names->all, (names->n + 1) * sizeof(*names->all));
	snprintf(names->all[names->n++], DB_NAME, "%s", device);
	return 0;
}

static int read_devices(struct checklist *c, struct db_error *e)
{
	struct names names = { 0 };
	int rc = db_each_controlled(c->request->db, c->user, keep_name, &names, e);

	c->devices = checked_calloc(names.n + 1, sizeof(*c->devices));
	for (size_t i = 0; i < names.n && !rc; i++) {
		rc = db_device_by_name(c->request->db, names.all[i], &c->devices[c->devices_n], e);
		if (!rc && c->devices[c->devices_n].device_class == DB_CLASS_DEVICE_PROFILE)
			db_device_free(&c->devices[c->devices_n]);
		else
			c->devices_n += !rc;
	}
	free(names.all);
	return rc;
}

static int read_all(struct checklist *c, struct db_error *e)
{
	int rc;

	param_set_defaults(&c->params);
	rc = db_each_parameter(c->request->db, read_parameter, c, e);
	if (!rc) {
		c->nodes_n = db_nodes(c->request->db, c->nodes, e);
		rc = c->nodes_n < 0 ? c->nodes_n : 0;
	}
	if (!rc)
		rc = db_user_by_id(c->request->db, c->user, &c->u, e);
	c->known = !rc;
	if (rc)
		return rc == DB_ENOTFOUND ? 0 : rc;
	c->missing_n = db_missing_groups(c->request->db, c->user, NULL, c->missing, e);
	return c->missing_n < 0 ? c->missing_n : read_devices(c, e);
}

int checklist_run(const struct check_request *request, struct check_line lines[CHECK_LINES_MAX],
		  struct db_error *e)
{
	struct checklist *c = checked_calloc(1, sizeof(*c));
	int rc;

	c->request = request;
	c->user = request->user;
	c->lines = lines;
	rc = read_all(c, e);
	if (!rc) {
		check_parameters(c);
		check_devices(c);
		check_numbers(c);
		check_groups(c);
		check_user(c);
		check_user_groups(c);
		check_services(c);
		rc = check_application(c, e);
	}
	if (!rc)
		rc = (int)c->lines_n;
	for (size_t i = 0; i < c->devices_n; i++)
		db_device_free(&c->devices[i]);
	free(c->devices);
	free(c);
	return rc;
}

/* ---- what is shown ------------------------------------------------------------------- */

static bool show(const struct check_line *lines, size_t n, FILE *out)
{
	struct sim_table *t = sim_table_new();
	size_t missing = 0, notes = 0;

	sim_table_row(t, "REQUIREMENT\tSTEP\tSTATE\tDETAILS");
	for (int step = 1; step <= 9; step++)
		for (size_t i = 0; i < n; i++) {
			const struct check_line *l = &lines[i];

			if (l->step != step)
				continue;
			missing += l->state == CHECK_MISSING;
			notes += l->state == CHECK_NOTE;
			sim_table_row(t, "CHK-%02d\t%s\t%s\t%s", step, steps[step],
				      states[l->state], l->text);
		}
	if (missing)
		fprintf(out, "Not ready: %zu problem%s to fix", missing, missing == 1 ? "" : "s");
	else
		fputs("Ready: nothing to fix", out);
	if (notes)
		fprintf(out, ", %zu note%s", notes, notes == 1 ? "" : "s");
	fputs(".\n", out);
	sim_table_print(&t, out);
	return missing > 0;
}

static bool show_json(const struct check_line *lines, size_t n, FILE *out)
{
	json_t *array = json_array();
	bool missing = false;

	for (int step = 1; step <= 9; step++)
		for (size_t i = 0; i < n; i++) {
			const struct check_line *l = &lines[i];
			char clause[16];

			if (l->step != step)
				continue;
			missing = missing || l->state == CHECK_MISSING;
			snprintf(clause, sizeof(clause), "CHK-0%u", (unsigned)step);
			json_array_append_new(array, json_pack("{s:s, s:s, s:s, s:s}", "clause",
							       clause, "step", steps[step], "state",
							       states[l->state], "text", l->text));
		}
	sim_json_print(out, array);
	return missing;
}

static int ask_cluster(void *arg, const char *verb, bool json, FILE *out, struct sim_error *err)
{
	const struct work *w = arg;

	return w->ask(w->dir, verb, NULL, json, out, err);
}

int work_checklist(struct work *w, struct db_error *e)
{
	const struct check_request request = { w->db, w->words[0], w->ctimanagers,
					       *w->dir ? ask_cluster : NULL, w };
	struct check_line lines[CHECK_LINES_MAX];
	int n;

	if (w->words_n != 1)
		return db_error_set(
			e, DB_EINPUT,
			"checklist needs the application's user: rehome admin checklist USER.");
	n = checklist_run(&request, lines, e);
	if (n < 0)
		return n;
	return (w->json ? show_json : show)(lines, (size_t)n, w->out) ? SIM_FAILED : 0;
}
