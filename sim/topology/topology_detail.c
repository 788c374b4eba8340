/* The parts of a database's topology that only the invariants need. They take too long to read for
 * every start of a large cluster. */
#include "sim/topology/topology_list.h"

#include "common/db/db_login.h"
#include "common/db/db.h"

static const char *text_or_null(struct sim_topology *t, const char *text)
{
	return *text ? sim_topology_text(t, text) : NULL;
}

/* A simulated caller is internal. */
static const char *forward(struct sim_topology *t, const char *internal, const char *external)
{
	return text_or_null(t, *internal ? internal : external);
}

static int read_lines(struct sim_topology *t, struct db *db, struct sim_device *to,
		      struct db_error *e)
{
	struct db_device d;
	const int rc = db_own_device(db, to->name, &d, e);

	if (rc)
		return rc;
	if (d.n_lines) {
		to->lines = sim_topology_alloc(t, d.n_lines * sizeof(*to->lines));
		to->lines_n = d.n_lines;
	}
	for (size_t i = 0; i < d.n_lines; i++) {
		const struct db_line *line = &d.lines[i];
		const struct db_forwards *f = &line->forwards;

		to->lines[i] = (struct sim_line){
			.dn = sim_topology_text(t, line->dn),
			.index = line->index,
			.partition = text_or_null(t, line->partition),
			.cfa = text_or_null(t, f->cfa),
			.cfb = text_or_null(t, f->cfb),
			.cfna = forward(t, f->cfna_int, f->cfna),
			.cfof = text_or_null(t, f->cfof),
			.auto_answer = line->auto_answer,
			.cti_restricted = !line->allow_cti,
		};
	}
	db_device_free(&d);
	return 0;
}

struct names {
	struct sim_topology *t;
	const char ***names;
	size_t *n;
};

static int add_name(void *arg, const char *name)
{
	const struct names *list = arg;

	*list->names = (const char **)topology_grown(list->t, (void *)*list->names, *list->n,
						     sizeof(**list->names));
	(*list->names)[(*list->n)++] = sim_topology_text(list->t, name);
	return 0;
}

static int read_user(struct sim_topology *t, struct db *db, struct sim_user *to, struct db_error *e)
{
	struct db_user user;
	const int rc = db_user_by_id(db, to->name, &user, e);

	if (rc)
		return rc == DB_ENOTFOUND ? 0 : rc; /* an inactive user has no rights */
	to->application = user.application;
	to->password_hash = text_or_null(t, user.secret);
	for (unsigned bit = 1; db_group_name(bit); bit <<= 1)
		if (user.groups & bit)
			add_name(&(struct names){ t, &to->groups, &to->groups_n },
				 db_group_name(bit));
	return db_each_controlled(db, to->name, add_name,
				  &(struct names){ t, &to->devices, &to->devices_n }, e);
}

int sim_topology_read_details(struct sim_topology *t, struct db *db, struct sim_error *err)
{
	struct db_error e = { 0 };
	int rc = db_each_name(db, DB_KIND_PARTITION, add_name,
			      &(struct names){ t, &t->partitions, &t->partitions_n }, &e);

	for (size_t i = 0; i < t->devices_n && !rc; i++)
		rc = read_lines(t, db, &t->devices[i], &e);
	for (size_t i = 0; i < t->users_n && !rc; i++)
		rc = read_user(t, db, &t->users[i], &e);
	return rc ? sim_fail_db(err, t->path, &e) : 0;
}
