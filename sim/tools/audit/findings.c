/* The list of findings, and the parts that their texts and commands share. */
#include "sim/tools/audit/finding.h"

#include <dirent.h>
#include <fnmatch.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/tools/audit/maintenance.h"
#include "sim/tools/audit/service.h"
#include "sim/tools/audit/verdict.h"

struct audit_finding *audit_finding_add(struct audit *a, enum audit_scope scope, const char *kind,
					const char *subject)
{
	a->findings = checked_realloc(a->findings, (a->findings_n + 1) * sizeof(*a->findings));
	a->findings[a->findings_n] = (struct audit_finding){
		.severity = scope == AUDIT_PAIR	  ? AUDIT_NOTE
			    : scope == AUDIT_SITE ? AUDIT_WARNING
						  : AUDIT_CRITICAL,
		.order = a->findings_n,
		.kind = kind,
		.subject = subject,
		.devices = json_array(),
		.failures = json_array(),
		.commands = json_array(),
		.cucm = json_array(),
		.about = json_array(),
	};
	return &a->findings[a->findings_n++];
}

void audit_findings_free(struct audit *a)
{
	for (size_t i = 0; i < a->findings_n; i++) {
		json_decref(a->findings[i].devices);
		json_decref(a->findings[i].failures);
		json_decref(a->findings[i].commands);
		json_decref(a->findings[i].cucm);
		json_decref(a->findings[i].about);
		free(a->findings[i].scenario);
	}
	json_decref(a->not_checked);
	json_decref(a->not_checked_index);
	free(a->findings);
}

void audit_finding_failure(struct audit_finding *finding, const struct audit_failure *f)
{
	if (f->scope != AUDIT_HEALTHY)
		json_array_append_new(finding->failures, sim_json_text(f->name));
}

void audit_finding_about(struct audit_finding *finding, const char *name)
{
	json_array_append_new(finding->about, sim_json_text(name));
}

void audit_not_checked(struct audit *a, const char *what, const char *name, const char *reason)
{
	const char *key = audit_format(a, "%s\n%s", what, reason);
	json_t *names;

	if (!a->not_checked) {
		a->not_checked = json_array();
		a->not_checked_index = json_object();
	}
	if (!(names = json_object_get(a->not_checked_index, key))) {
		names = json_array();
		json_object_set_nocheck(a->not_checked_index, key, names);
		json_array_append_new(a->not_checked,
				      json_pack("{s:o, s:o, s:o}", "what", sim_json_text(what),
						"names", names, "reason", sim_json_text(reason)));
	}
	if (name &&
	    !json_object_get(a->not_checked_index, key = audit_format(a, "%s\n%s", key, name))) {
		json_object_set_new_nocheck(a->not_checked_index, key, json_true());
		json_array_append_new(names, sim_json_text(name));
	}
}

/* ---- texts --------------------------------------------------------------------------- */

const char *audit_quoted(struct audit *a, const char *word)
{
	size_t size = 4 * strlen(word) + 8;

	return shell_text(word, audit_alloc(a, size, 1), size);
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

void audit_fix(struct audit *a, struct audit_finding *finding, const char *const *words)
{
	const char *command = "rehome admin";

	audit_menu_of_command(a, finding, words);
	if (a->cluster || a->on_database)
		command =
			audit_format(a, "%s --%s %s", command, a->cluster ? "cluster" : "database",
				     audit_quoted(a, a->cluster ? a->cluster : a->source));
	for (; *words; words++)
		command = audit_format(a, "%s %s", command, audit_quoted(a, *words));
	json_array_append_new(finding->commands, sim_json_text(command));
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
				  "--paramvalue", audit_format(a, "%lld", (long long)needed[node]));
			return;
		}
	for (size_t i = 0; i < AUDIT_NODES; i++)
		most = needed[i] > most ? needed[i] : most;
	AUDIT_FIX(a, finding, "change", "parameter", service, def->name, "--paramvalue",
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
	AUDIT_FIX(a, finding, "change", "service", name, service, "--isactive", "t");
	return name;
}

/* ---- the list ------------------------------------------------------------------------ */

static bool lost_in_single(const struct audit *a, size_t device, const struct audit_failure **f)
{
	for (*f = a->failures; *f < a->failures + a->failures_n && (*f)->scope <= AUDIT_SINGLE;
	     ++*f)
		if (audit_lost(a, *f, device))
			return true;
	return false;
}

bool audit_failed(const struct audit *a)
{
	const struct audit_failure *f;

	for (size_t i = 0; i < a->devices_n; i++)
		if (lost_in_single(a, i, &f))
			return true;
	return audit_bad_steps(a) > 0;
}

/* Every device that fails the audit must be in a critical finding, even if the cause is not known. */
static void find_unexplained(struct audit *a)
{
	struct audit_finding *finding = NULL;
	bool *explained = audit_alloc(a, a->devices_n, sizeof(bool));

	for (const struct audit_finding *k = a->findings; k < a->findings + a->findings_n; k++)
		for (size_t i = 0; k->severity == AUDIT_CRITICAL && i < json_array_size(k->devices);
		     i++)
			explained[audit_device(a,
					       json_string_value(json_array_get(k->devices, i))) -
				  a->devices] = true;
	for (size_t i = 0; i < a->devices_n; i++) {
		const struct audit_failure *f;

		if (explained[i] || !lost_in_single(a, i, &f))
			continue;
		if (!finding) {
			finding = audit_finding_add(a, f->scope, "no-service",
						    a->devices[i].is->name);
			finding->summary = audit_format(
				a, "Devices have no service %s, although their group has room.",
				audit_when(a, f));
			finding->advice = "Start the cluster, cause the failure, and run 'rehome "
					  "why DEVICE'.";
			audit_fix_menu(a, finding, "group", a->devices[i].pool->group->name,
				       "members");
			audit_finding_about(finding, "devices");
			audit_finding_failure(finding, f);
			audit_scenario_device(a, finding, f, &a->devices[i]);
		}
		json_array_append(finding->devices, a->devices[i].name);
	}
}

static int worst_first(const void *left, const void *right)
{
	const struct audit_finding *l = left, *r = right;
	size_t l_devices = json_array_size(l->devices), r_devices = json_array_size(r->devices);

	if (l->severity != r->severity)
		return l->severity < r->severity ? -1 : 1;
	if (l->emergency != r->emergency)
		return l->emergency ? -1 : 1;
	if (l_devices != r_devices)
		return l_devices > r_devices ? -1 : 1;
	return l->order < r->order ? -1 : 1;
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

void audit_find(struct audit *a)
{
	size_t worded;

	audit_find_in_groups(a);
	audit_find_in_sites(a);
	audit_find_in_maintenance(a);
	audit_mention_placeholders(a);
	worded = a->findings_n;
	audit_find_in_applications(a);
	audit_find_in_route_points(a);
	audit_find_in_trunks(a);
	find_unexplained(a);
	audit_find_in_dialed(a);
	audit_find_in_services(a);
	audit_mention_wan_places(a, worded);
	audit_list_unchecked(a);
	if (a->findings_n)
		qsort(a->findings, a->findings_n, sizeof(*a->findings), worst_first);
}

/* ---- scenario files ------------------------------------------------------------------ */

static void remove_scenarios(const char *directory)
{
	DIR *dir = opendir(directory);

	for (const struct dirent *e; dir && (e = readdir(dir));)
		if (fnmatch("finding-[1-9]*.lua", e->d_name, 0) == 0)
			unlinkat(dirfd(dir), e->d_name, 0);
	if (dir)
		closedir(dir);
}

int audit_write_scenarios(struct audit *a, const char *directory, struct sim_error *err)
{
	if (!sim_output_holds_input(directory))
		remove_scenarios(directory);
	for (size_t i = 0; i < a->findings_n; i++) {
		struct audit_finding *finding = &a->findings[i];
		struct sim_output out;

		if (!finding->scenario)
			continue;
		finding->path = audit_format(a, "%s/finding-%zu.lua", directory, i + 1);
		if (sim_output_open(&out, finding->path, SIM_OUTPUT_REPLACE, err) < 0)
			return -1;
		fputs(finding->scenario, out.file);
		if (sim_output_commit(&out, err) < 0)
			return -1;
	}
	return 0;
}
