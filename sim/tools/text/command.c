/* The options, transaction and output of `rehome save FILE.lua` and `rehome apply`. */
#include "sim/tools/text/save.h"

#include <malloc.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"

#include "common/db/db_snapshot.h"
#include "sdl/database.h"
#include "sim/admin/impact.h"
#include "sim/base/output.h"
#include "sim/base/wrap.h"
#include "sim/host/fault/replication.h"
#include "sim/host/run_dir.h"
#include "sim/tools/audit/audit.h"
#include "sim/verb/control.h"
#include "sim/verb/listen.h"
#include "sim/verb/save.h"

#define PATH_SIZE (SIM_RUN_DIR_SIZE + 32)

/* The database of --database, or of the running cluster. */
struct target {
	const char *name; /* for people */
	const char *path;
	char dir[SIM_RUN_DIR_SIZE]; /* "" unless the cluster runs */
	char file[PATH_SIZE], title[120];
};

static int find_target(const struct sim_command *c, struct target *t, struct sim_error *err)
{
	*t = (struct target){ .path = sim_command_value(c, "database") };
	t->name = t->path;
	if (t->path && c->cluster)
		return sim_fail(err, SIM_USAGE, "%s: give only one of --database and --cluster",
				c->verb->name);
	if (t->path)
		return 0;
	if (sim_run_dir_find(t->dir, sim_cluster_name(c->cluster), err) < 0) {
		sim_error_append(err, "; use --database FILE for a stopped cluster");
		return -1;
	}
	snprintf(t->file, sizeof(t->file), "%s/" SDL_DATABASE_FILE, t->dir);
	snprintf(t->title, sizeof(t->title), "cluster %s", sim_cluster_name(c->cluster));
	t->path = t->file;
	t->name = t->title;
	return 0;
}

/* A copy in memory that can be changed. */
static int open_copy(const struct target *t, struct db **db, struct sim_error *err)
{
	struct db_error e = { 0 };

	return db_open_scratch(db, t->path, &e) ? sim_fail_db(err, NULL, &e) : 0;
}

/* ---- save ----------------------------------------------------------------------------------- */

int text_save_model(struct text_model *m, const struct text_model *fresh, struct admin *a,
		    FILE *out, FILE *unsaved, struct sim_error *err)
{
	struct db_error e = { 0 };

	if (text_from_db(m, a, &e) || (unsaved && text_unsaved(m, fresh, a, unsaved, &e)))
		return sim_fail_db(err, NULL, &e);
	if (!m->objects[TEXT_NODE])
		return sim_fail(err, SIM_USAGE,
				"the database has no node, and a topology needs one; add it with "
				"'rehome admin add node NAME'");
	return text_print(m, fresh, out);
}

int text_save(struct db *db, FILE *out, FILE *unsaved, struct sim_error *err)
{
	struct text_model m = { 0 }, fresh = { 0 };
	struct db_error e = { 0 };
	struct admin a;
	int rc;

	admin_open(&a, db);
	rc = text_from_new_db(&fresh, &e) ? sim_fail_db(err, NULL, &e)
					  : text_save_model(&m, &fresh, &a, out, unsaved, err);
	text_free(&m);
	text_free(&fresh);
	admin_close(&a);
	return rc;
}

static int refuse_existing(const char *file, struct sim_error *err)
{
	return sim_fail(err, SIM_USAGE, "%s already exists; add --force to replace it", file);
}

static int save(const struct target *t, const char *file, bool force, FILE *unsaved,
		struct sim_error *err)
{
	struct sim_output out = { .file = stdout };
	struct db *db = NULL;
	int rc = open_copy(t, &db, err);

	if (!rc && file)
		rc = sim_output_open(&out, file, force ? SIM_OUTPUT_REPLACE : SIM_OUTPUT_CREATE,
				     err);
	if (!rc && (rc = text_save(db, out.file, unsaved, err)) < 0 && file)
		sim_output_discard(&out);
	db_close(&db);
	out.secret = rc > 0;
	if (rc < 0)
		return rc;
	if (!file || sim_output_commit(&out, err) == 0)
		return 0;
	/* Another command may have created it meanwhile. */
	return !force && !access(file, F_OK) ? refuse_existing(file, err) : -1;
}

int text_save_command(struct sim_command *command, struct sim_error *err)
{
	const char *file = sim_command_value(command, "file");
	const bool piped = !strcmp(file, "-"), force = sim_command_value(command, "force");
	struct target t;
	char *unsaved;
	size_t size;
	FILE *notes = checked_memstream(&unsaved, &size);
	int rc = find_target(command, &t, err);

	if (!rc && !piped && !force && !access(file, F_OK))
		rc = refuse_existing(file, err);
	if (!rc)
		rc = save(&t, piped ? NULL : file, force, notes, err);
	fclose(notes);
	if (!rc && !piped)
		printf("%s: saved; after editing it, run: rehome apply %s\n", file,
		       SHELL_PATH(file));
	if (!rc && size)
		fprintf(piped ? stderr : stdout,
			"Not saved, because a topology cannot express it ('rehome apply' leaves it "
			"alone):\n%s",
			unsaved);
	free(unsaved);
	return rc ? (int)err->status : 0;
}

/* ---- apply ---------------------------------------------------------------------------------- */

struct applying {
	const struct sim_command *command;
	const char *file;
	struct target target;
	bool dry_run;
	bool was_empty; /* it had no node, so there was nothing to audit */
	struct db *db;
	struct admin admin;
	struct text_changes changes;
	struct admin_impact impact;
	struct sim_run_dir audit; /* has the database before and after, for --audit */
	char copies[2][PATH_SIZE];
	char *lines;
	size_t size;
};

static bool has(const struct applying *a, const char *option)
{
	return sim_command_value(a->command, option);
}

static size_t changes_of(const struct applying *a)
{
	return a->changes.added + a->changes.changed + a->changes.removed;
}

static int open_target(struct applying *a, struct sim_error *err)
{
	const struct target *t = &a->target;
	struct db_error e = { 0 };

	if (has(a, "reset") && !*t->dir)
		return sim_fail(err, SIM_USAGE,
				"apply: --reset is for a running cluster; the devices of a "
				"database need none");
	if (sim_is_database(a->file))
		return sim_fail(err, SIM_USAGE,
				"apply: %s is a database; write it as a topology with 'rehome save "
				"FILE.lua --database %s'",
				a->file, SHELL_WORD(a->file));
	if (a->dry_run)
		return open_copy(t, &a->db, err);
	if (*t->dir && sim_run_dir_may_configure(t->dir, 0, err) < 0)
		return -1;
	if (db_open(&a->db, t->path, DB_READ_WRITE, &e))
		return sim_fail_db(err, NULL, &e);
	/* All rows are read, many of them more than once. */
	sqlite3_exec(db_sqlite(a->db), "PRAGMA cache_size = -262144", NULL, NULL, NULL);
	return 0;
}

static int keep_for_audit(struct applying *a, int which, struct sim_error *err)
{
	if (!has(a, "audit") || a->was_empty)
		return 0;
	if (!which && sim_run_dir_new(&a->audit, NULL, err) < 0)
		return -1;
	snprintf(a->copies[which], PATH_SIZE, "%s/%s.db", a->audit.path,
		 which ? "after" : "before");
	return sim_save_pages(db_sqlite(a->db), a->copies[which], err);
}

static int change(struct applying *a, struct sim_error *err)
{
	const struct target *t = &a->target;

	struct public_addresses listen = { 0 };
	FILE *out = checked_memstream(&a->lines, &a->size);
	char options[1300] = "";
	int rc;

	a->was_empty = db_nodes(a->db, (struct db_node[DB_NODES_MAX]){ 0 }, NULL) == 0;
	rc = keep_for_audit(a, 0, err);
	if (*t->dir)
		sim_run_dir_listen(t->dir, &listen);
	if (!*t->dir || a->command->cluster)
		snprintf(options, sizeof(options), " --%s %s", *t->dir ? "cluster" : "database",
			 SHELL_WORD(*t->dir ? a->command->cluster : t->path));
	if (!rc)
		rc = text_apply(&a->admin, a->file, NULL, has(a, "prune"), out, &a->changes, err);
	fclose(out);
	if (!rc && listen.n)
		rc = sim_listen_check_passwords(a->db, "apply", true, err);
	if (!rc && changes_of(a))
		admin_impact_find(&a->impact, &a->changes.before, a->db, options, *t->dir != '\0');
	admin_placement_destroy(&a->changes.before);
	return rc;
}

static int transact(struct applying *a, struct sim_error *err)
{
	struct db_error e = { 0 };

	admin_open(&a->admin, a->db);
	a->admin.reads_files = a->admin.names_fields = true;
	if (db_begin(a->db, &e))
		return sim_fail_db(err, NULL, &e);
	if (change(a, err) == 0)
		return db_commit(a->db, &e) ? sim_fail_db(err, NULL, &e) : 0;
	db_rollback(a->db);
	return -1;
}

static void print_headline(const struct applying *a)
{
	const struct text_changes *c = &a->changes;

	if (!changes_of(a) && c->unmade)
		printf("%s differs from %s, and cannot be made to match.\n", a->target.name,
		       a->file);
	else if (!changes_of(a))
		printf("%s already matches %s.\n", a->target.name, a->file);
	else if (a->dry_run)
		printf("%s differs from %s: %zu to add, %zu to change, %zu to remove.\n",
		       a->target.name, a->file, c->added, c->changed, c->removed);
	else
		printf("%s: applied %s; %zu added, %zu changed, %zu removed.\n", a->target.name,
		       a->file, c->added, c->changed, c->removed);
}

static void print_remainder(const struct text_changes *c)
{
	if (c->unmade)
		puts("Nodes keep their numbers. List the new ones last, or start a new cluster "
		     "from "
		     "the file.");
	if (c->kept)
		printf("%zu %s not in the file, and only --prune removes %s: %s%s.\n", c->kept,
		       c->kept == 1 ? "object is" : "objects are", c->kept == 1 ? "it" : "them",
		       c->examples, c->kept > 3 ? " and others" : "");
	if (c->skipped)
		printf("%zu %s not compared, because a topology cannot express %s; 'rehome save -' "
		       "says why.\n",
		       c->skipped, c->skipped == 1 ? "object was" : "objects were",
		       c->skipped == 1 ? "it" : "them");
}

static void print_result(const struct applying *a)
{
	const struct text_changes *c = &a->changes;

	print_headline(a);
	fputs(a->lines, stdout);
	print_remainder(c);
	for (size_t i = 0; i < a->admin.warnings_n; i++)
		printf("warning: %s\n", a->admin.warnings[i]);
	for (size_t i = 0; i < a->impact.warnings.n; i++)
		printf("warning: %s\n", a->impact.warnings.name[i]);
	if (c->parameters && *a->target.dir)
		puts("Most parameters take effect only when a program next starts ('rehome restart "
		     "NODE').");
	if (has(a, "reset") && !a->impact.note)
		puts("Nothing was reset, because --reset covers only the changes that this command "
		     "makes. "
		     "For earlier ones, run 'rehome reset --group GROUP'.");
	if (a->impact.note && a->dry_run)
		printf("%zu %s a reset.\n", a->impact.waiting,
		       a->impact.waiting == 1 ? "device would need" : "devices would need");
	else if (a->impact.note && !has(a, "reset"))
		printf("%s\n", a->impact.note);
}

/* Runs a command in the cluster. */
static int ask(const struct applying *a, const char *name, const char *argument, const char *value,
	       struct sim_error *err)
{
	const struct sim_verb *verb = sim_verb(SIM_ON_CLUSTER, name);
	const char *args[SIM_ARGS_MAX] = { 0 };

	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		args[i] = strcmp(verb->args[i].name, argument) ? NULL : value;
	return sim_control_ask(a->target.dir, verb, "", args, stdout, err) ? -1 : 0;
}

static int tell_cluster(const struct applying *a, struct sim_error *err)
{
	const struct name_list *lists[] = { &a->impact.devices, &a->impact.pools,
					    &a->impact.groups };
	static const char *const arguments[] = { "device", "pool", "group" };
	int rc = ask(a, "poke", "passwords", "true", err);

	if (!has(a, "reset") || !a->impact.waiting)
		return rc;
	for (size_t k = 0; k < 3; k++)
		for (size_t i = 0; i < lists[k]->n && !rc; i++)
			rc = ask(a, "reset", arguments[k], lists[k]->name[i], err);
	if (!rc)
		printf("%zu %s reset; one that has a call waits for it to end.\n",
		       a->impact.waiting,
		       a->impact.waiting == 1 ? "device is being" : "devices are being");
	return rc;
}

static int audit(struct applying *a, struct sim_error *err)
{
	if (!has(a, "audit") || !changes_of(a))
		return 0;
	if (a->was_empty) {
		puts("The database had no node, so there is no earlier audit to compare with.");
		return 0;
	}
	if (keep_for_audit(a, 1, err) < 0)
		return -1;
	admin_close(&a->admin); /* the audit needs the memory */
	db_close(&a->db);
	return audit_changes(a->copies[0], a->copies[1], err);
}

/* Status 1 is only for differences. */
static int status_of_error(struct sim_error *err)
{
	if (err->status == SIM_FAILED)
		err->status = SIM_UNKNOWN;
	return err->status;
}

static int finish_dry_run(struct applying *a, struct sim_error *err)
{
	print_result(a);
	if (audit(a, err) < 0)
		return status_of_error(err);
	return a->changes.unmade || (has(a, "check") && changes_of(a)) ? SIM_FAILED : SIM_PASSED;
}

static void warn_of(const char *what, const char *why)
{
	fflush(stdout);
	fprintf(stderr, "warning: the changes are stored, but %s: %s\n", what, why);
}

/* The changes have been committed, so nothing here is an error, and a closed pipe must not keep the
 * cluster from being told. */
static int finish(struct applying *a)
{
	void (*const on_broken_pipe)(int) = signal(SIGPIPE, SIG_IGN);
	int status = a->changes.unmade ? SIM_FAILED : SIM_PASSED;
	struct sim_error why;

	print_result(a);
	if (changes_of(a) && *a->target.dir && tell_cluster(a, &why) < 0) {
		warn_of("the running cluster may still differ", why.text);
		status = SIM_FAILED;
	}
	if (audit(a, &why) < 0)
		warn_of("cannot be audited", why.text);
	sim_wrap_stdout(false); /* the error must be cleared in the stream itself */
	if (fflush(stdout) || ferror(stdout)) {
		warn_of("were not listed", "the output cannot be written");
		clearerr(stdout);
	}
	signal(SIGPIPE, on_broken_pipe);
	return status;
}

int text_apply_command(struct sim_command *command, struct sim_error *err)
{
	struct applying a = { .command = command, .file = sim_command_value(command, "topology") };
	int status;

#ifdef M_TOP_PAD
	/* A heap that grows in small steps makes the two reading threads wait for each other. */
	mallopt(M_TOP_PAD, 16 << 20);
#endif
	a.dry_run = has(&a, "dry-run") || has(&a, "check");
	if (find_target(command, &a.target, err) < 0 || open_target(&a, err) < 0 ||
	    transact(&a, err) < 0)
		status = status_of_error(err);
	else
		status = a.dry_run ? finish_dry_run(&a, err) : finish(&a);
	admin_close(&a.admin);
	db_close(&a.db);
	if (*a.copies[0])
		sim_run_dir_remove(&a.audit);
	free(a.lines);
	admin_impact_free(&a.impact);
	return status;
}
