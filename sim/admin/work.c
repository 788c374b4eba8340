/* One use of `rehome admin`, from its words to its exit status. */
#include "sim/admin/work.h"

#include <errno.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db_sip.h"
#include "common/sip/message.h"
#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db_replica.h"
#include "sim/admin/admin.h"
#include "sim/admin/checklist.h"
#include "sim/admin/depend.h"
#include "sim/admin/field.h"
#include "sim/admin/key.h"
#include "sim/admin/node.h"
#include "sim/admin/sentence.h"
#include "sim/admin/transfer.h"
#include "sim/admin/unsimulated.h"
#include "sim/base/data.h"
#include "sim/base/secret.h"
#include "sim/host/change.h"
#include "sim/host/fault/replication.h"
#include "sim/host/run_dir.h"
#include "sim/topology/topology.h"
#include "sim/base/words.h"

const struct work_operation work_operations[] = {
	{ .name = "add",
	  .done = "added",
	  .can = ADMIN_CAN_ADD,
	  .writes = true,
	  .sets = true,
	  .usage = "TYPE KEY... [--COLUMN VALUE]...",
	  .help = "Add an object.",
	  .read = work_read_password,
	  .run = work_add },
	{ .name = "show",
	  .can = ADMIN_CAN_LIST,
	  .usage = "TYPE KEY...",
	  .help = "Show all columns of an object.",
	  .run = work_show },
	{ .name = "list",
	  .can = ADMIN_CAN_LIST,
	  .usage = "TYPE [PATTERN] [--columns A,B,...]",
	  .help = "List objects, optionally only those with a key that matches PATTERN, such as "
		  "'SEP*'.",
	  .run = work_list },
	{ .name = "change",
	  .done = "changed",
	  .can = ADMIN_CAN_CHANGE,
	  .writes = true,
	  .sets = true,
	  .usage = "TYPE KEY... --COLUMN VALUE...",
	  .help = "Change an object, or all that match a pattern such as 'SEP*'. An empty VALUE "
		  "clears the column.",
	  .read = work_read_password,
	  .run = work_change },
	{ .name = "remove",
	  .done = "removed",
	  .can = ADMIN_CAN_REMOVE,
	  .writes = true,
	  .usage = "TYPE KEY...",
	  .help = "Remove an object that is not in use.",
	  .run = work_remove },
	{ .name = "import",
	  .done = "imported",
	  .can = ADMIN_CAN_ADD | ADMIN_CAN_CHANGE,
	  .writes = true,
	  .usage = "TYPE [FILE] [--update]",
	  .help = "Import CSV from FILE or standard input, in one transaction.",
	  .read = work_import_open,
	  .run = work_import },
	{ .name = "export",
	  .can = ADMIN_CAN_LIST,
	  .usage = "TYPE [FILE]",
	  .help = "Export CSV to FILE or standard output.",
	  .run = work_export },
	{ .name = "depends",
	  .can = ADMIN_CAN_LIST,
	  .usage = "TYPE KEY... [--details]",
	  .help = "Show what uses an object (dependency records).",
	  .run = work_depends },
	{ .name = "checklist",
	  .usage = "USER [--ctimanagers A,B]",
	  .help = "Check the configuration that USER's application needs.",
	  .run = work_checklist },
	{ .name = "kinds",
	  .bare = true,
	  .usage = "",
	  .help = "List the object types.",
	  .run = work_kinds },
	{ .name = "create",
	  .bare = true,
	  .usage = "FILE [--topology NAME]",
	  .help = "Create a database file.",
	  .run = work_create },
	{ .name = NULL },
};

static int complain(struct work *w, const struct db_error *e)
{
	sim_fail_db(w->err, NULL, e);
	return w->err->status;
}

/* Appends the names that a query finds to the error message. */
static void suggest(struct work *w, const char *lead, const char *sql, const char *value)
{
	struct db_error unread;
	struct sentence s;
	char names[400];

	sentence_begin(&s, "SELECT group_concat(quote(name), ', ') FROM (%s ORDER BY 1 LIMIT 6)",
		       sql);
	if (admin_look(&w->admin, s.text, value ? 1 : 0, &value, names, sizeof(names), &unread) ||
	    !*names)
		return;
	sentence_begin(&s, " %s %s.", lead, names);
	sim_error_append(w->err, s.text);
}

/* Reports a failed operation, with hints that apply only to the command line. */
static int complain_with_hints(struct work *w, const struct db_error *e)
{
	const int status = complain(w, e);

	if (w->operation->sets && !strcmp(e->key, "RH_DEVICE_WITHOUT_POOL")) {
		sim_error_append(w->err, " Use --pool NAME.");
		suggest(w, "Pools with a CallManager include",
			"SELECT name FROM devicepool WHERE fkcallmanagergroup IN "
			"(SELECT fkcallmanagergroup FROM callmanagergroupmember)",
			NULL);
	}
	if (e->code == DB_ENOTFOUND && w->kind && w->words_n && w->operation->run != work_add &&
	    admin_column(w->kind, "lines", strlen("lines")) >= 0)
		suggest(w, "That number is on",
			"SELECT DISTINCT d.name FROM device d "
			"JOIN devicenumplanmap m ON m.fkdevice = d.pkid "
			"JOIN numplan n ON n.pkid = m.fknumplan "
			"WHERE n.dnorpattern IN (?1, '\\' || ?1)",
			w->words[0]);
	return status;
}

/* ---- the database -------------------------------------------------------------------- */

static int open_database(struct work *w, struct db_error *e)
{
	const char *cluster = sim_cluster_name(w->cluster);
	struct public_addresses listen = { 0 };
	int rc;

	if (w->database) {
		snprintf(w->path, sizeof(w->path), "%s", w->database);
	} else {
		struct sim_error err = { 0 };

		if (sim_run_dir_find(w->dir, cluster, &err) < 0)
			return db_error_set(e, DB_EMISSING,
					    "%.400s; use --database FILE for a stopped cluster.",
					    err.text);
		if (w->operation->writes && sim_run_dir_may_configure(w->dir, 0, &err) < 0)
			return db_error_set(e, DB_EREADONLY, "%.400s.", err.text);
		snprintf(w->path, sizeof(w->path), "%s/cluster.db", w->dir);
	}
	if (w->keys && !w->operation->sets && access(w->keys, F_OK))
		return db_error_set(e, DB_EMISSING, "--keys %.400s: %s.", w->keys, strerror(errno));
	rc = db_open(&w->db, w->path, w->operation->writes ? DB_READ_WRITE : DB_READ_ONLY, e);
	if (rc)
		return rc;
	admin_open(&w->admin, w->db);
	w->memory = sim_memory_new();
	w->admin.reads_files = true;
	w->admin.names_fields = w->operation->run != work_import;
	if (*w->dir)
		sim_run_dir_listen(w->dir, &listen);
	w->admin.exposed = listen.n > 0;
	if (w->keys)
		snprintf(w->admin.keys, sizeof(w->admin.keys), "%s", w->keys);
	else if (*w->dir)
		snprintf(w->admin.keys, sizeof(w->admin.keys), "%s/keys", w->dir);
	rc = admin_parameter_table(w->db, e);
	if (!rc && w->kind &&
	    (w->kind->add == admin_userkey_add || w->kind->add == admin_nodekey_add))
		rc = admin_key_directory(&w->admin, e);
	if (!rc && w->kind && w->kind->add == admin_userkey_add) {
		const bool one = w->operation->writes || w->operation->run == work_show;

		rc = admin_userkey_create(&w->admin, one && w->words_n ? w->words[0] : NULL, e);
	}
	return rc ? rc : admin_key_table(&w->admin, e);
}

static void close_database(struct work *w)
{
	if (w->in && w->in != stdin)
		fclose(w->in);
	admin_impact_free(&w->impact);
	admin_close(&w->admin);
	sim_memory_free(&w->memory);
	db_close(&w->db);
}

/* A trunk destination that the user types for a running cluster needs no `rehome allow`. One from
 * a file does, and is not in w->object. */
static void allow_typed(struct work *w)
{
	if (!w->admin.exposed || w->kind != admin_kind("siptrunk") ||
	    w->operation->run == work_import)
		return;

	const char *typed = admin_text(&w->object, "destinations");
	char *list = checked_strdup(typed ? typed : "");
	char *rest = list;

	for (const char *one; (one = strtok_r(rest, ", ", &rest));) {
		char address[DB_ADDRESS_SIZE];
		char entry[ALLOW_ENTRY_SIZE];
		struct public_address to = { 0 };
		struct sim_error err = { 0 };
		struct db_destination d;
		struct db_error unread;

		if (db_parse_destination(one, address, &d, &unread) ||
		    !sip_ipv4_parse(address, &to.ip) || ip_is_loopback(to.ip))
			continue;
		to.port = (uint16_t)d.port;
		if (w->ask(w->dir, "allow", allow_entry_text(to, entry), false,
			   w->json ? stderr : w->out, &err))
			admin_warn(&w->admin, "%s", err.text);
	}
	free(list);
}

/* What runs is told; one that cannot be told looks by itself within a second. */
static int tell(struct work *w)
{
	if (sim_run_dir_file_state(w->dir) == SIM_FILE_COPIED)
		admin_warn(&w->admin, "the cluster has lost its database file and runs on a copy; "
				      "'rehome save FILE' saves it");
	return w->ask(w->dir, "poke", NULL, false, w->out, w->err);
}

/* Runs the operation, and finds what it does to the CallManagers of devices. */
static int run_with_impact(struct work *w, struct db_error *e)
{
	struct admin_placement *before = admin_placement_read(w->db);
	const char *selected = w->database ? w->database : w->cluster;
	const int rc = w->operation->run(w, e);
	char options[1300] = "";

	if (rc) {
		admin_placement_destroy(&before);
		return rc;
	}
	if (selected)
		snprintf(options, sizeof(options), " --%s %s", w->database ? "database" : "cluster",
			 SHELL_WORD(selected));
	admin_impact_find(&w->impact, &before, w->db, options, *w->dir != '\0');
	return 0;
}

static int do_writing(struct work *w, int (*run)(struct work *w, struct db_error *e),
		      struct db_error *e)
{
	int rc;

	if (!sqlite3_get_autocommit(db_sqlite(w->db)))
		return run(w, e);
	if ((rc = db_begin(w->db, e)))
		return rc;
	rc = run(w, e);
	if (!rc)
		rc = db_commit(w->db, e);
	else
		db_rollback(w->db);
	return rc;
}

int work_run(struct work *w, const char *const *words, size_t n)
{
	struct db_error e = { 0 };
	int64_t before;
	int status = 0;

	if (asks_for_help(words, n)) {
		sim_admin_help(words, n, w->out);
		return 0;
	}
	if (take_words(w, words, n, &e))
		return complain(w, &e);
	if (w->operation->bare) {
		status = w->operation->run(w, &e);
		return status < 0 ? complain(w, &e) : status;
	}
	if (open_database(w, &e) || (w->operation->read && w->operation->read(w, &e))) {
		close_database(w);
		return complain(w, &e);
	}
	before = db_last_change(w->db);
	if (!w->operation->writes) {
		status = w->operation->run(w, &e);
		if (status < 0)
			status = complain_with_hints(w, &e);
	} else if (do_writing(w, run_with_impact, &e)) {
		if (e.code == DB_EINUSE)
			work_in_use(w, &e);
		status = complain_with_hints(w, &e);
	} else {
		allow_typed(w);
		if (*w->dir && (w->admin.keys_changed || db_last_change(w->db) != before))
			status = tell(w);
		(w->operation->run == work_import ? work_imported : work_done)(w);
	}
	close_database(w);
	return status;
}

/* ---- lines of scenarios -------------------------------------------------------------- */

/* The words of a line into a work of their own; they live as long as `words`. */
static int take_line(struct work *w, const char *line, struct shell_words *words,
		     struct db_error *e)
{
	const char *why = NULL;
	int rc;

	if (shell_words_read(words, line, &why) < 0)
		return db_error_set(e, DB_EINPUT, "%s", why);
	rc = take_words(w, (const char *const *)words->word, words->n, e);
	if (!rc && !(w->operation->writes && w->kind && w->operation->run != work_import))
		rc = db_error_set(e, DB_EINPUT,
				  "In a scenario, the operation must be add, change or remove.");
	return rc;
}

static bool quiet;

void sim_admin_quiet(bool on)
{
	quiet = on;
}

static bool sets_only(const struct admin_object *o, const char *column)
{
	for (size_t i = 0; o->kind->columns[i].name; i++)
		if (o->text[i] && strcmp(o->kind->columns[i].name, column) != 0)
			return false;
	return true;
}

/* CHANGE_UNKNOWN turns some invariants off, so it is left out where they are not affected. */
static void add_changes(const struct work *w, struct sim_host *host)
{
	const bool changed = w->operation->run == work_change;
	bool known = w->kind == admin_kind("linegroup") || w->kind == admin_kind("huntlist");

	if (w->kind == admin_kind("line")) {
		sim_change_add(host,
			       SIM_CHANGE(CHANGE_LINES, .name = admin_text(&w->object, "fkdevice"),
					  .on = true));
		known = !changed || sets_only(&w->object, "allowcticontrolflag");
	} else if (!changed && admin_series_applies(w->kind) &&
		   w->kind != admin_kind("voicemailport")) {
		sim_change_add(host, SIM_CHANGE(CHANGE_DEVICE_EXISTS,
						.name = admin_text(&w->object, "name"),
						.on = w->operation->run == work_add));
		known = w->series.n <= 1;
	}
	if (!known || w->object.fields_n)
		sim_change_add(host, SIM_CHANGE(CHANGE_UNKNOWN));
}

static int do_line(const char *line, struct db *db, struct sim_host *host,
		   struct sim_topology *topology, struct sim_error *err)
{
	struct work *w = checked_calloc(1, sizeof(*w));
	struct shell_words words = { 0 };
	struct db_error e = { 0 };
	char *listed = NULL;
	size_t size;
	int rc;

	w->err = err;
	w->db = db;
	w->out = checked_memstream(&listed, &size);
	rc = take_line(w, line, &words, &e);
	if (!rc && topology) {
		struct admin_object said = w->object;
		const char *name = admin_text(&said, "name");

		/* The options of change say what is to be different, keys too. */
		if (w->operation->run == work_change)
			w->object = (struct admin_object){ .kind = w->kind };
		rc = work_key(w, &w->object, w->operation->run == work_add, &e);
		if (w->operation->run == work_add)
			name = admin_text(&w->object, "name");
		sim_secret_exempt(admin_text(&w->object, "userid"));
		if (!rc && w->operation->run == work_add && admin_series_applies(w->kind))
			rc = admin_series_expect(&w->series, &w->object, topology, &e);
		else if (!rc && w->operation->run != work_remove)
			sim_topology_expect(topology, w->kind->name, name);
	} else if (!rc) {
		admin_open(&w->admin, db);
		w->memory = sim_memory_new();
		w->admin.reads_files = w->admin.names_fields = true;
		/* Only parameters need the table, but its error is what reports a lock. */
		if (db_broken(db) || !strcmp(w->kind->name, "parameter"))
			rc = admin_parameter_table(db, &e);
		if (!rc)
			rc = do_writing(w, w->operation->run, &e);
		if (rc == DB_EINUSE)
			work_in_use(w, &e);
		if (!rc && host)
			add_changes(w, host);
		for (size_t i = 0; !rc && !quiet && i < w->admin.warnings_n; i++)
			if (strstr(w->admin.warnings[i], NOT_SIMULATED))
				fprintf(stderr, "warning: %s\n", w->admin.warnings[i]);
		admin_close(&w->admin);
		sim_memory_free(&w->memory);
	}
	fclose(w->out);
	if (rc) /* what depends on it stands before the sentence */
		sim_fail(err, SIM_USAGE, "%.1500s%.1400s", listed, e.text);
	free(listed);
	shell_words_free(&words);
	free(w);
	return rc ? -1 : 0;
}

int sim_admin_line(struct db *db, const char *line, struct sim_error *err)
{
	return do_line(line, db, NULL, NULL, err);
}

int sim_admin_host_line(struct sim_host *host, const char *line, struct sim_error *err)
{
	return do_line(line, sim_host_options(host)->db, host, NULL, err);
}

int sim_admin_expect(const char *line, struct sim_topology *topology, struct sim_error *err)
{
	return do_line(line, NULL, NULL, topology, err);
}

int sim_admin_run(const char *cluster, const char *const *words, size_t n, sim_admin_ask *ask,
		  struct sim_error *err)
{
	struct work *w = checked_calloc(1, sizeof(*w));
	int status;

	w->cluster = cluster;
	w->ask = ask;
	w->out = stdout;
	w->err = err;
	status = work_run(w, words, n);
	free(w);
	return status;
}
