#include "sim/manage/pages/change.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "sim/admin/field.h"
#include "sim/admin/impact.h"
#include "sim/host/run_dir.h"

struct change_step *change_add(struct page *p, struct change *change, unsigned operation,
			       const struct admin_kind *kind, const char *const *keys)
{
	struct change_step *step = sim_memory_alloc(p->memory, sizeof(*step));

	step->operation = operation;
	step->kind = kind;
	for (size_t i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].how & ADMIN_KEY)
			step->key[i] = keys[i];
	*(change->last ? &change->last->next : &change->first) = step;
	change->last = step;
	change->n++;
	return step;
}

void change_ties(struct page *p, struct change *change, const char *kind, const char *user,
		 const struct names *was, const struct names *now)
{
	for (size_t i = 0; i < now->n; i++)
		if (!names_have(was, now->at[i]))
			change_add(p, change, ADMIN_CAN_ADD, admin_kind(kind),
				   (const char *[ADMIN_COLUMNS_MAX]){ user, now->at[i] });
	for (size_t i = 0; i < was->n; i++)
		if (!names_have(now, was->at[i]))
			change_add(p, change, ADMIN_CAN_REMOVE, admin_kind(kind),
				   (const char *[ADMIN_COLUMNS_MAX]){ user, was->at[i] });
}

/* ---- as commands --------------------------------------------------------------------- */

const char *change_quoted(struct page *p, const char *word)
{
	const size_t size = SHELL_TEXT_SIZE(word);

	return shell_text(word, sim_memory_alloc(p->memory, size), size);
}

/* A cluster's database is in a directory that has the cluster's name. */
const char *change_cluster_option(struct page *p)
{
	const char *database = p->call->options->database;
	char *path = page_text(p, "%s", database ? database : "");
	char *file = strrchr(path, '/'), *name = NULL;

	if (file) {
		*file = '\0';
		name = strrchr(path, '/');
	}
	if (!name || !strcmp(name + 1, SIM_CLUSTER_DEFAULT))
		return "";
	return page_text(p, " --cluster %s", SHELL_WORD(name + 1));
}

const char *change_program(struct page *p, const char *verb)
{
	return page_text(p, "rehome %s%s", verb, change_cluster_option(p));
}

/* Whether the option sets that column, and none that the step leaves alone. --cfna-css sets two
 * columns, and --ring sets another one if its value is small. */
static bool is_exact(const struct change_step *step, size_t column, const char *option)
{
	struct admin_object o = { .kind = step->kind };

	admin_take_option(&o, option, strlen(option), step->value[column]);
	for (size_t i = 0; step->kind->columns[i].name; i++)
		if (o.text[i] && !step->value[i])
			return false;
	return o.text[column];
}

static void add_options(struct page *p, const struct change_step *step, struct names *words)
{
	for (size_t i = 0; step->kind->columns[i].name; i++) {
		const struct admin_option option = admin_hyphenated(admin_option(step->kind, i));
		const char *value = step->value[i], *name = option.name;

		if (!value)
			continue;
		if (!is_exact(step, i, name))
			name = step->kind->columns[i].name;
		else if (option.inverted)
			value = admin_flag(value) ? "f" : "t";
		if (step->kind->columns[i].type == ADMIN_SECRET)
			names_add(words, page_text(p, "--%s -", name));
		else
			names_add(words, page_text(p, "--%s%c%s", name, *value == '-' ? '=' : ' ',
						   change_quoted(p, value)));
	}
}

/* A service is an option of its node. NULL for other steps, and for Cisco Tftp, which has none. */
static const char *activation_of(struct page *p, const struct change_step *step)
{
	const char *node = step->key[0];
	struct admin_option o;

	for (size_t i = 0;
	     step->kind == admin_kind("service") && admin_other_option(admin_kind("node"), i, &o);
	     i++)
		if (strcasestr(step->key[1], strcmp(o.name, "management") ? o.name : "AXL"))
			return page_text(p, "%s change node --%s %s %s%s",
					 change_program(p, "admin"), o.name,
					 step->value[page_column(step->kind, "isactive")],
					 *node == '-' ? "-- " : "", change_quoted(p, node));
	return NULL;
}

static const char *command_of(struct page *p, const struct change_step *step)
{
	const struct admin_column *c = step->kind->columns;
	struct names words = { .memory = p->memory }, keys = words;
	const char *activation = activation_of(p, step);
	bool like_option = false;

	if (activation)
		return activation;
	for (size_t i = 0; c[i].name; i++) {
		const char *key = step->key[i] ? step->key[i] : "";

		if (!(c[i].how & ADMIN_KEY) || c[i].reference == ADMIN_REF_PARTITION ||
		    (c[i].preset && (!*key || !strcmp(key, c[i].preset))))
			continue;
		if (c[i + 1].reference == ADMIN_REF_PARTITION && step->key[i + 1] &&
		    *step->key[i + 1])
			key = page_text(p, "%s/%s", key, step->key[i + 1]);
		like_option = like_option || *key == '-';
		names_add(&keys, change_quoted(p, key));
	}
	names_add(&words, change_program(p, "admin"));
	names_add(&words, step->operation == ADMIN_CAN_ADD	? "add"
			  : step->operation == ADMIN_CAN_CHANGE ? "change"
								: "remove");
	names_add(&words, step->kind->name);
	if (like_option) {
		add_options(p, step, &words);
		names_add(&words, "--");
	}
	names_add(&words, names_join(&keys, ' '));
	if (!like_option)
		add_options(p, step, &words);
	return names_join(&words, ' ');
}

/* ---- in the database ----------------------------------------------------------------- */

static int apply_step(struct admin *a, const struct change_step *step, struct db_error *err)
{
	struct admin_object which = { .kind = step->kind }, to = which;

	for (size_t i = 0; step->kind->columns[i].name; i++) {
		which.text[i] = step->key[i];
		to.text[i] = step->value[i];
		if (step->operation == ADMIN_CAN_ADD && step->key[i])
			to.text[i] = step->key[i];
	}
	if (step->operation == ADMIN_CAN_ADD)
		return admin_add(a, &to, err);
	return step->operation == ADMIN_CAN_CHANGE ? admin_change(a, &which, &to, err)
						   : admin_remove(a, &which, err);
}

static bool serves_pages(const struct manage_call *call)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error ignored; /* the next statement fails in the same way */
	const int n = db_nodes(call->db, nodes, &ignored);

	for (int i = 0; i < n; i++)
		if (nodes[i].node_id == call->options->node)
			return nodes[i].services & (1u << DB_SERVICE_MANAGEMENT);
	return false;
}

static int check_own_rights(struct manage_call *call, struct db_error *err)
{
	unsigned rights = 0;
	const int rc = manage_read_rights(call, &rights, err);

	if (rc || (rights & MANAGE_PAGES_WRITE))
		return rc;
	return db_error_set(
		err, DB_EINPUT,
		"This change would remove your own right to make changes in these pages. "
		"Make it as another administrator or from the command line.");
}

static int apply_steps(struct manage_call *call, void *arg, struct db_error *err)
{
	const bool served = serves_pages(call);
	int rc = 0;

	for (const struct change_step *step = arg; step && !rc; step = step->next)
		rc = apply_step(call->admin, step, err);
	if (!rc && served && !serves_pages(call))
		return db_error_set(
			err, DB_EINPUT,
			"This change would shut down the service that provides these pages. "
			"Make it on another node or from the command line.");
	return rc ? rc : check_own_rights(call, err);
}

struct attempt {
	struct page *page;
	struct change_step *first;
};

/* Applies the steps, and notes what they do to the CallManagers of devices. */
static int apply_with_impact(struct manage_call *call, void *arg, struct db_error *err)
{
	const struct attempt *attempt = arg;
	struct page *p = attempt->page;
	struct admin_placement *before = admin_placement_read(call->db);
	const int rc = apply_steps(call, attempt->first, err);
	struct admin_impact impact;

	if (rc) {
		admin_placement_destroy(&before);
		return rc;
	}
	admin_impact_find(&impact, &before, call->db, change_cluster_option(p), true);
	for (size_t i = 0; i < impact.warnings.n; i++)
		admin_warn(call->admin, "%s", impact.warnings.name[i]);
	if (impact.note)
		p->reset_note = sim_memory_text(p->memory, impact.note);
	admin_impact_free(&impact);
	return 0;
}

bool change_apply(struct page *p, const struct change *change, const char *message, const char *url)
{
	const char *checklist = form_get(&p->query, "checklist");
	struct names commands = { .memory = p->memory };

	if (change->n && manage_write(p->call, apply_with_impact,
				      &(struct attempt){ p, change->first }, &p->error)) {
		p->call->reply->status = page_status_of(&p->error);
		return false;
	}
	for (const struct change_step *step = change->first; step; step = step->next)
		names_add(&commands, command_of(p, step));
	notice_redirect(p, checklist ? page_url(p, PAGES "/checklist", "user", checklist) : url,
			change->n ? message : "There were no changes to save.",
			names_join(&commands, '\n'));
	return true;
}
