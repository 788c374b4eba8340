/* The list of findings, and the parts that their texts and commands share. */
#include "sim/tools/audit/findings/check.h"

#include <dirent.h>
#include <fnmatch.h>
#include <string.h>
#include <unistd.h>
#include <utlist.h>

#include "common/base/shell_text.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/tools/audit/simulate/guess.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/output/verdict.h"
#include "sim/topology/trunk_place.h"

enum { LABEL_MAX = 44, OWNER_MAX = 36 };

struct audit_finding *audit_finding_add(struct audit *a, enum audit_scope scope, const char *kind,
					const char *subject)
{
	struct audit_finding *finding = audit_alloc(a, 0, sizeof(*finding));

	*finding = (struct audit_finding){
		.severity = scope == AUDIT_PAIR	  ? AUDIT_NOTE
			    : scope == AUDIT_SITE ? AUDIT_WARNING
						  : AUDIT_CRITICAL,
		.check = a->check,
		.kind = kind,
		.subject = subject,
		.devices = json_array(),
		.objects = json_array(),
		.commands = json_array(),
		.words = audit_json_scratch(a, json_array()),
		.cucm = json_array(),
		.about = json_array(),
	};
	DL_APPEND(a->findings, finding);
	a->findings_n++;
	return finding;
}

void audit_findings_free(struct audit *a)
{
	for (struct audit_finding *k = a->findings; k; k = k->next) {
		json_decref(k->devices);
		json_decref(k->objects);
		json_decref(k->commands);
		json_decref(k->cucm);
		json_decref(k->about);
		free(k->scenario);
	}
	json_decref(a->checks);
	json_decref(a->not_checked);
}

void audit_finding_failure(struct audit *a, struct audit_finding *finding,
			   const struct audit_failure *f)
{
	if (f->scope != AUDIT_HEALTHY)
		audit_add_failure(a, &finding->failures, f);
}

void audit_finding_device(struct audit *a, struct audit_finding *finding, size_t device)
{
	const char *name = a->devices[device].is->name;

	if (!finding->listed)
		finding->listed = audit_json_scratch(a, json_object());
	if (!json_object_get(finding->listed, name))
		json_array_append(finding->devices, a->devices[device].name);
	json_object_set_nocheck(finding->listed, name, json_true());
}

bool audit_finding_shows(const struct audit_finding *finding, const struct audit_failure *f)
{
	AUDIT_EACH_FAILURE (g, finding->failures)
		if (g == f)
			return true;
	return f->scope == AUDIT_HEALTHY && !finding->failures.n;
}

struct audit_finding *audit_finding_of(const struct audit *a, const char *kind, const char *subject,
				       const struct audit_failure *f)
{
	for (struct audit_finding *k = a->findings; k; k = k->next)
		if ((!subject || !strcmp(k->subject, subject)) &&
		    !strncmp(k->kind, kind, strlen(kind)) && (!f || audit_finding_shows(k, f)))
			return k;
	return NULL;
}

struct audit_finding *audit_last_finding(const struct audit *a)
{
	return a->findings && a->findings->prev->check == a->check ? a->findings->prev : NULL;
}

void audit_finding_about(struct audit_finding *finding, const char *name)
{
	json_array_append_new(finding->about, sim_json_text(name));
}

void audit_add_name(json_t *list, const char *name)
{
	if (!audit_lists(list, name))
		json_array_append_new(list, sim_json_text(name));
}

bool audit_add_once(struct audit *a, json_t *list, json_t **set, json_t *text)
{
	/* The list may have been cleared or extended directly. */
	if (!*set || json_object_size(*set) != json_array_size(list)) {
		*set = audit_json_scratch(a, json_object());
		AUDIT_EACH_OF (item, list)
			json_object_set_nocheck(*set, json_string_value(item), json_true());
	}
	if (json_object_get(*set, json_string_value(text))) {
		json_decref(text);
		return false;
	}
	json_object_set_nocheck(*set, json_string_value(text), json_true());
	json_array_append_new(list, text);
	return true;
}

/* ---- texts --------------------------------------------------------------------------- */

const char *audit_quoted(struct audit *a, const char *word)
{
	size_t size = SHELL_TEXT_SIZE(word);

	return shell_text(word, audit_alloc(a, size, 1), size);
}

const char *audit_some_names(struct audit *a, const json_t *list)
{
	char *names = audit_join(list, 3);
	const char *kept = sim_memory_text(a->memory, names);

	free(names);
	return kept;
}

const char *audit_count(struct audit *a, size_t n, const char *noun)
{
	return audit_format(a, "%zu %s%s", n, noun, n == 1 ? "" : "s");
}

const char *audit_when(struct audit *a, const struct audit_failure *f)
{
	if (f->scope == AUDIT_HEALTHY)
		return "even without a failure";
	return audit_format(a, "when %s%s fail%s", f->wan ? "the " : "", f->name,
			    f->scope == AUDIT_PAIR ? "" : "s");
}

/* ---- commands ------------------------------------------------------------------------ */

json_t *audit_admin_command(struct audit *a, const char *const *words)
{
	const char *command = "rehome admin";
	size_t size = 0;

	if (a->cluster || a->on_database)
		command =
			audit_format(a, "%s --%s %s", command, a->cluster ? "cluster" : "database",
				     audit_quoted(a, a->cluster ? a->cluster : a->source));
	for (const char *const *word = words; *word; word++)
		size += SHELL_TEXT_SIZE(*word);
	return sim_json_text(
		audit_format(a, "%s %s %s %s", command, words[0], words[1],
			     shell_arguments(words + 2, audit_alloc(a, size, 1), size)));
}

bool audit_add_command(struct audit *a, struct audit_finding *finding, const char *const *words)
{
	json_t *command = audit_admin_command(a, words), *list;

	if (!audit_add_once(a, finding->commands, &finding->command_set, command))
		return false;
	json_array_append_new(finding->words, list = json_array());
	for (; *words; words++)
		json_array_append_new(list, sim_json_text(*words));
	return true;
}

void audit_fix(struct audit *a, struct audit_finding *finding, const char *const *words)
{
	if (audit_add_command(a, finding, words))
		audit_menu_of_command(a, finding, words);
}

void audit_fix_limit(struct audit *a, struct audit_finding *finding, enum param_id limit,
		     unsigned node, const int64_t needed[AUDIT_NODES])
{
	const struct param_def *def = param_def(limit);
	const char *service = def->service == PARAM_CALLMANAGER ? "callmanager" : "ctimanager";
	size_t n;
	const char **own = audit_query(a,
				       "SELECT n.name FROM processconfig c JOIN processnode n "
				       "ON n.pkid = c.fkprocessnode WHERE c.paramname = ?1",
				       def->name, &n);
	int64_t most = 0;

	for (size_t i = 0; i < n; i++)
		if (!strcmp(own[i], audit_node(a, node))) {
			AUDIT_FIX(a, finding, "change", "parameter", service, def->name, own[i],
				  "--value", audit_format(a, "%lld", (long long)needed[node]));
			return;
		}
	for (size_t i = 0; i < AUDIT_NODES; i++)
		most = needed[i] > most ? needed[i] : most;
	AUDIT_FIX(a, finding, "change", "parameter", service, def->name, "--value",
		  audit_format(a, "%lld", (long long)most));
}

const char *audit_fix_service(struct audit *a, struct audit_finding *finding, const char *service,
			      uint32_t avoid)
{
	const char *name = NULL;
	size_t nodes = 0;

	for (unsigned node = 1; node <= a->topology->nodes_n; node++) {
		nodes += *audit_node(a, node) != '\0';
		if (!name && *audit_node(a, node) && !audit_has(avoid, node))
			name = audit_node(a, node);
	}
	if (!name && nodes == SIM_TOPOLOGY_NODES)
		return NULL;
	if (!name) {
		do
			name = audit_format(a, "ccm%zu", ++nodes);
		while (sim_topology_node(a->topology, name));
		AUDIT_FIX(a, finding, "add", "node", name);
	}
	AUDIT_FIX(a, finding, "change", "node", name, audit_format(a, "--%s", service), "t");
	return name;
}

const char *audit_new_name(struct audit *a, const char *owner, size_t index, const char *role)
{
	const char *name = NULL; /* %.0zu prints nothing for 0 */

	if (strlen(owner) > OWNER_MAX || fnmatch("*[!A-Za-z0-9_.-]*", owner, 0) == 0)
		owner = audit_format(a, "new%zu", index);
	for (size_t n = 0, taken = 1; taken || sim_topology_route_group(a->topology, name); n++)
		audit_query(a, "SELECT 1 FROM device WHERE name = ?1 COLLATE NOCASE",
			    name = audit_format(a, "%s-%s%.0zu", owner, role, n), &taken);
	return name;
}

/* Puts the commands of the findings in k->first before its own. False if one of them has no fix. */
static bool include_first_fixes(struct audit *a, struct audit_finding *k)
{
	json_t *seen = audit_json_scratch(a, json_object());
	size_t at = 0;

	for (size_t i = 0; i < k->first_n; i++)
		if (!k->first[i]->fix)
			return false;
	for (size_t i = 0; i < k->first_n; i++)
		AUDIT_EACH_OF (command, k->first[i]->commands) {
			if (json_object_get(seen, json_string_value(command)))
				continue;
			json_object_set_new(seen, json_string_value(command), json_true());
			json_array_insert(k->words, at,
					  json_array_get(k->first[i]->words, command_index));
			json_array_insert(k->commands, at++,
					  json_array_get(k->first[i]->commands, command_index));
		}
	for (size_t i = 0; i < k->first_n; i++)
		AUDIT_EACH_OF (place, k->first[i]->cucm)
			audit_add_name(k->cucm, json_string_value(place));
	return true;
}

static void offer_fix(struct audit *a, struct audit_finding *k)
{
	const char *also = k->first_n ? " and extend groups" : "";

	if (k->shares_fix) {
		json_array_extend(k->commands, k->cause->commands);
		k->words = k->cause->words;
		k->label = k->cause->label;
	}
	if (k->doubtful || !json_array_size(k->words) ||
	    json_array_size(k->words) != json_array_size(k->commands) ||
	    (k->unless && audit_finding_of(a, k->unless, NULL, NULL)) || !include_first_fixes(a, k))
		return;
	if (!k->label || strlen(k->label) + strlen(also) > LABEL_MAX)
		k->label = audit_format(a, "%s the %s", k->check->action, k->check->noun);
	k->label = audit_format(a, "%s%s", k->label, also);
	k->fix = audit_json_scratch(a, json_pack("{s:o, s:{s:s, s:O}}", "label",
						 sim_json_text(k->label), "edit", "op", "admin",
						 "commands", k->words));
}

/* ---- the list ------------------------------------------------------------------------ */

static bool shows_lost_service(const struct audit *a, const struct audit_finding *k)
{
	if (!k->check->registration && k->check->run != audit_check_ctimanagers)
		return false;
	for (size_t i = 0; i < json_array_size(k->devices); i++) {
		const size_t device = (size_t)(audit_nth_device(a, k, i) - a->devices);

		AUDIT_EACH_FAILURE (f, k->failures)
			if (f->scope != AUDIT_PAIR && audit_surely_lost(a, f, device))
				return true;
	}
	return false;
}

/* Whatever fails the audit is critical. A call that leaves at another site does not fail. */
static void raise_severity(const struct audit *a, struct audit_finding *k)
{
	const bool blocks_emergency = k->emergency && k->check->run != audit_check_emergency_site;

	if (k->severity == AUDIT_WARNING && (blocks_emergency || shows_lost_service(a, k)))
		k->severity = AUDIT_CRITICAL;
}

static int worst_first(const struct audit_finding *l, const struct audit_finding *r)
{
	size_t l_devices = json_array_size(l->devices), r_devices = json_array_size(r->devices);

	if (l->severity != r->severity)
		return l->severity < r->severity ? -1 : 1;
	if (l->emergency != r->emergency)
		return l->emergency ? -1 : 1;
	return (l_devices < r_devices) - (l_devices > r_devices);
}

/* An object can be added only once, so only the first finding that needs it keeps the command. */
void audit_drop_repeated_additions(const json_t *result)
{
	json_t *seen = json_object();

	AUDIT_EACH (k, result, "findings")
		for (size_t i = 0; i < audit_size(k, "commands");) {
			json_t *commands = json_object_get(k, "commands");
			const char *command = json_string_value(json_array_get(commands, i));

			if (json_object_get(seen, command) && strstr(command, " add ")) {
				json_array_remove(commands, i);
			} else {
				json_object_set_new(seen, command, json_true());
				i++;
			}
		}
	json_decref(seen);
}

void audit_complete_findings(struct audit *a)
{
	size_t number = 0;

	for (struct audit_finding *k = a->findings; k; k = k->next)
		if (k->raise.needed)
			audit_fix_limit(a, k, PARAM_MAX_REGISTERED_DEVICES, k->raise.node,
					k->raise.needed);
	audit_add_reservations(a);
	for (struct audit_finding *k = a->findings; k; k = k->next) {
		raise_severity(a, k);
		offer_fix(a, k);
	}
	DL_SORT(a->findings, worst_first); /* keeps the order of equal ones */
	for (struct audit_finding *k = a->findings; k; k = k->next)
		k->number = ++number;
}

/* ---- scenario files ------------------------------------------------------------------ */

static void remove_scenarios(const char *directory)
{
	DIR *dir = opendir(directory);

	for (const struct dirent *e; dir && (e = readdir(dir));)
		if (fnmatch("finding-[1-9]*.lua", e->d_name, 0) == 0 ||
		    fnmatch("survival-[1-9]*.lua", e->d_name, 0) == 0)
			unlinkat(dirfd(dir), e->d_name, 0);
	if (dir)
		closedir(dir);
}

int audit_write_scenario(const char *path, const char *text, struct sim_error *err)
{
	struct sim_output out;

	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	fputs(text, out.file);
	return sim_output_commit(&out, err);
}

int audit_write_scenarios(struct audit *a, const char *directory, struct sim_error *err)
{
	if (!sim_output_holds_input(directory))
		remove_scenarios(directory);
	for (struct audit_finding *finding = a->findings; finding; finding = finding->next) {
		if (!finding->scenario)
			continue;
		finding->path = audit_format(a, "%s/finding-%zu.lua", directory, finding->number);
		if (audit_write_scenario(finding->path, finding->scenario, err) < 0)
			return -1;
	}
	return 0;
}
