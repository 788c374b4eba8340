/* topology_text.h - creates, saves and applies topologies in memory. A failure names the `label`. */
#ifndef TESTS_LIB_TOPOLOGY_TEXT_H
#define TESTS_LIB_TOPOLOGY_TEXT_H

#include <stdlib.h>

#include "common/base/checked.h"
#include "sim/admin/impact.h"
#include "sim/admin/object.h"
#include "sim/base/data.h"
#include "sim/tools/text/text.h"
#include "sim/topology/topology.h"
#include "tests/lib/suite.h"

static struct sim_error problem;
static struct text_changes changes;
static char *printed, *unsaved, label[200];

static inline char *source_of(const char *file, const char *prefix)
{
	char *body = sim_data_file(file, "topology", &problem), *text;

	ck_assert_int_gt(asprintf(&text, "%s %s", prefix, body), 0);
	free(body);
	return text;
}

static inline struct db *create(const char *text)
{
	struct sim_topology *t;
	struct db *db;

	ck_assert_msg(sim_topology_parse(&t, "t.lua", text, &problem) == 0 &&
			      sim_topology_scratch(t, 1, &db, &problem) == 0,
		      "%s: %s", label, problem.text);
	sim_topology_destroy(&t);
	return db;
}

static inline char *save(struct db *db)
{
	char *text;
	size_t size, unused;
	FILE *out = checked_memstream(&text, &size), *notes;

	free(unsaved);
	notes = checked_memstream(&unsaved, &unused);
	ck_assert_msg(text_save(db, out, notes, &problem) >= 0, "%s: %s", label, problem.text);
	fclose(out);
	fclose(notes);
	return text;
}

static inline int try_apply(struct db *db, const char *text, bool prune)
{
	struct admin a;
	size_t size;
	FILE *out;
	int rc;

	free(printed);
	out = checked_memstream(&printed, &size);
	admin_open(&a, db);
	ck_assert_int_eq(db_begin(db, NULL), 0);
	rc = text_apply(&a, "t.lua", text, prune, out, &changes, &problem);
	admin_placement_destroy(&changes.before);
	fclose(out);
	if (rc)
		db_rollback(db);
	else
		ck_assert_int_eq(db_commit(db, NULL), 0);
	admin_close(&a);
	return rc;
}

static inline void apply(struct db *db, const char *text, bool prune)
{
	ck_assert_msg(try_apply(db, text, prune) == 0, "%s: %s", label, problem.text);
}

#endif
