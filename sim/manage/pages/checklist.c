/* The CTI checklist of one user, with a link to the page that fixes each finding. */
#include <stdlib.h>
#include <string.h>

#include "sim/admin/checklist.h"
#include "sim/manage/pages/change.h"
#include "sim/manage/pages/field.h"

struct subject {
	const char *user;
	const struct admin_kind *kind; /* NULL if the user does not exist */
};

static int ask(void *arg, const char *verb, bool json, FILE *out, struct sim_error *err)
{
	char *text = manage_command(arg, verb, json ? json_pack("{s:b}", "json", true) : NULL, err);

	if (!text)
		return SIM_FAILED;
	fputs(text, out);
	free(text);
	return 0;
}

/* Saving the linked form returns to the checklist. */
static void write_fix(struct page *p, const struct subject *s, const char *url, const char *text)
{
	if (p->writable || !strstr(url, "/new"))
		html(p, "<a class=\"button\" href=\"%s\">%s</a>\n",
		     page_url(p, url, "checklist", s->user), text);
}

static void write_object_fix(struct page *p, const struct subject *s, const struct check_line *l)
{
	const struct admin_kind *kind = admin_kind(l->kind);
	const char *keys[ADMIN_COLUMNS_MAX] = { l->key,
						page_text(p, "%d", l->index ? l->index : 1) };

	if (!strcmp(l->kind, "line") && !l->index)
		write_fix(p, s, page_object_url(p, kind, "new", keys), "Add a Line");
	else
		write_fix(p, s, page_object_url(p, kind, "edit", keys),
			  page_text(p, "Edit %s", label_of_kind(p, kind, false)));
}

static void write_fixes(struct page *p, const struct subject *s, const struct check_line *l)
{
	const char *keys[ADMIN_COLUMNS_MAX] = { s->user };

	if (l->kind) {
		write_object_fix(p, s, l);
	} else if (l->step == 1) {
		write_fix(
			p, s,
			page_url(p, PAGES "/service-parameters", "service",
				 param_service_name(l->state == CHECK_MISSING ||
								    strstr(l->text, "Per Provider")
							    ? PARAM_CTIMANAGER
							    : PARAM_CALLMANAGER)),
			"Service Parameters");
	} else if (l->step == 7 || l->step == 8) {
		if (l->step == 8)
			html(p,
			     "<a class=\"button\" href=\"#ctimanagers\">Enter CTIManagers</a>\n");
		write_fix(p, s, PAGES "/activation", "Service Activation");
	} else if (l->step == 9) {
		html(p, "<a class=\"button\" href=\"%s\">Check Again</a>\n", page_here(p, NULL));
	} else if (l->step == 6 && s->kind) {
		write_fix(p, s, page_object_url(p, s->kind, "edit", keys), "Edit User Groups");
	} else if (!s->kind) { /* devices and groups are assigned to a user */
		write_fix(p, s, page_url(p, PAGES "/applicationuser/new", "name", s->user),
			  l->step < 5 ? "Add the User First" : "Add the User");
	} else {
		if (l->step == 2) {
			write_fix(p, s, PAGES "/port/new", "Add a CTI Port");
			write_fix(p, s, PAGES "/routepoint/new", "Add a CTI Route Point");
		}
		write_fix(p, s, page_url(p, PAGES "/association", "user", s->user),
			  "Device Association");
	}
}

/* start-app knows only the passwords of the users in the topology. */
static void write_command(struct page *p, const char *command)
{
	const bool starts = !strncmp(command, "rehome start-app ", strlen("rehome start-app "));

	html(p, "<br><code>%s%s%s</code>", command, starts ? " --password PASSWORD" : "",
	     change_cluster_option(p));
	if (starts)
		html(p, "<br>Replace NAME with a name for the application, and PASSWORD with the "
			"user's password.");
}

/* A finding can end with the command that fixes it. Only the last step has no page for that. */
static void write_line(struct page *p, const struct subject *s, const struct check_line *l)
{
	char *text = page_text(p, "%s", l->text);
	char *command =
		l->command_at && l->command_at < strlen(text) ? text + l->command_at - 2 : NULL;
	char *option = l->step == 8 ? strstr(text, "pass --ctimanagers") : NULL;

	if (command)
		*command = '\0';
	if (option)
		snprintf(option, strlen(option) + 1, "enter it above");
	html(p, "<div class=\"finding\"><p>%s", text);
	if (command && l->step == CHECK_STEPS)
		write_command(p, command + 2);
	html(p, "</p><div class=\"actions\">");
	if (l->state != CHECK_OK)
		write_fixes(p, s, l);
	html(p, "</div></div>\n");
}

static enum check_state state_of(const struct check_line *lines, int n, int step)
{
	enum check_state state = CHECK_OK;

	for (int i = 0; i < n; i++)
		if (lines[i].step == step && state != CHECK_MISSING && lines[i].state != CHECK_OK)
			state = lines[i].state;
	return state;
}

static void write_steps(struct page *p, const struct subject *s, const struct check_line *lines,
			int n)
{
	static const struct status states[] = {
		[CHECK_OK] = { "good", "OK" },
		[CHECK_MISSING] = { "bad", "Missing" },
		[CHECK_NOTE] = { "doubt", "Note" },
	};
	int complete = 0;

	for (int step = 1; step <= CHECK_STEPS; step++)
		complete += state_of(lines, n, step) != CHECK_MISSING;
	html(p,
	     "<p id=\"progress\"><progress max=\"%d\" value=\"%d\"></progress> %d of %d steps are "
	     "complete.</p>\n<ol class=\"steps\">\n",
	     CHECK_STEPS, complete, complete, CHECK_STEPS);
	for (int step = 1; step <= CHECK_STEPS; step++) {
		const struct status *state = &states[state_of(lines, n, step)];

		html(p,
		     "<li id=\"step%d\"><h2>%d. %s</h2><span class=\"status %s\">%s</span><div>\n",
		     step, step, page_capital(p, checklist_step_name(step)), state->class,
		     state->text);
		for (int i = 0; i < n; i++)
			if (lines[i].step == step)
				write_line(p, s, &lines[i]);
		html(p, "</div></li>\n");
	}
	html(p, "</ol>\n");
}

static void write_form(struct page *p, const char *user)
{
	html(p, "<div class=\"bar\"><form class=\"find\" action=\"" PAGES
		"/checklist\"><label>User ID ");
	field_picker(p, admin_kind("membership"), 0, user, NULL);
	html(p,
	     "</label>\n<label>CTIManagers <input id=\"ctimanagers\" name=\"ctimanagers\""
	     " value=\"%s\" placeholder=\"optional, as in ccm1,ccm2\" size=\"24\"></label>\n"
	     "<button>Check</button></form></div>\n",
	     page_query(p, "ctimanagers"));
}

void page_checklist(struct page *p)
{
	const char *list = page_query(p, "ctimanagers");
	struct subject s = { .user = page_query(p, "user") };
	const struct check_request request = { p->call->db, s.user, *list ? list : NULL, ask,
					       p->call };
	struct check_line *lines = sim_memory_alloc(p->memory, CHECK_LINES_MAX * sizeof(*lines));
	struct db_error e = { 0 };
	struct db_user u;
	const int n = *s.user ? checklist_run(&request, lines, &e) : 0;

	if (n < 0) {
		page_fail_db(p, &e);
		return;
	}
	if (n && !db_user_by_id(p->call->db, s.user, &u, &e))
		s.kind = admin_kind(u.application ? "applicationuser" : "enduser");
	page_begin(p, "CTI Checklist", n ? s.user : NULL,
		   "enter the user that the application logs in as; it does not have to exist yet");
	write_form(p, s.user);
	if (n)
		write_steps(p, &s, lines, n);
	page_end(p);
}
