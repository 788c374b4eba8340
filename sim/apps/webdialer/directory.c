/* WebdialerDirectory - looks users up, with their phones. Served outside the program: a password's hash is
 * slow on purpose. */
#include "sim/apps/webdialer/directory.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/phone_model.h"
#include "common/db/db.h"
#include "common/db/db_cluster.h"
#include "common/msg/messages.h"
#include "sim/apps/webdialer/webdialer.h"

/* An answer has room for so many. */
#define PHONES_MAX 100
#define LINES_MAX  400

#define PROXY_ROLE "Standard EM Authentication Proxy Rights"

/* One answer, with what it owns. */
struct finding {
	struct db *db;
	WebdialerRecord record;
	WebdialerPhone phones[PHONES_MAX + 1]; /* the last one is examined, but never listed */
	WebdialerPhone *list[PHONES_MAX];
	struct db_device devices[PHONES_MAX + 1];
	char *lines[LINES_MAX];
	char *partitions[LINES_MAX];
	size_t lines_n;
	bool omitted;
	char primary[DB_DN];
};

/* A line that no application may have is left out, and so is a phone without another. */
static int add_phone(void *arg, const char *name)
{
	struct finding *f = arg;
	size_t at = f->record.n_phones;
	struct db_device *d = &f->devices[at];
	WebdialerPhone *p = &f->phones[at];
	const struct phone_model *model;
	struct db_error err;

	if (f->omitted || db_device_by_name(f->db, name, d, &err))
		return 0;
	webdialer_phone__init(p);
	p->lines = f->lines + f->lines_n;
	p->partitions = f->partitions + f->lines_n;
	for (size_t i = 0; i < d->n_lines; i++) {
		if (d->device_class != DB_CLASS_PHONE || d->model == DB_MODEL_CTI_PORT ||
		    !d->allow_cti || !d->lines[i].allow_cti)
			continue;
		f->omitted = at == PHONES_MAX || f->lines_n + p->n_lines == LINES_MAX;
		if (f->omitted)
			break;
		p->partitions[p->n_lines] = d->lines[i].partition;
		p->lines[p->n_lines++] = d->lines[i].dn;
		if (*d->lines[i].partition)
			p->n_partitions = p->n_lines;
	}
	if (!p->n_lines) {
		db_device_free(d);
		return 0;
	}
	model = phone_model((uint32_t)d->model);
	p->name = d->name;
	p->description = d->description;
	p->model = (char *)(uintptr_t)(model ? model->name : "");
	f->lines_n += p->n_lines;
	f->list[f->record.n_phones++] = p;
	return 0;
}

static bool is_password(const struct db_user *user, const char *password)
{
	return strlen(password) <= WD_PASSWORD_MAX && db_password_matches(user, password);
}

static enum wd_result may_act_for(struct db *db, const struct db_user *proxy, const char *party)
{
	struct db_error err;
	struct db_user user;
	const int allowed = db_user_has_role(db, proxy, PROXY_ROLE, &err);
	const int rc = db_user_by_id(db, party, &user, &err);

	if (allowed < 0 || (rc < 0 && rc != DB_ENOTFOUND))
		return WD_DIRECTORY;
	if (rc == 0 && !strcmp(user.pkid, proxy->pkid)) /* in another spelling */
		return WD_SUCCESS;
	if (!allowed)
		return WD_NO_PROXY_RIGHTS;
	return rc == 0 ? WD_SUCCESS : WD_NO_DEVICE;
}

/* Who is unknown and who has another password get the same answer (USR-05). */
static enum wd_result find(struct finding *f, const WebdialerQuery *q)
{
	struct db_error err;
	struct db_user user;
	const char *owner = q->party ? q->party : q->user;
	enum wd_result refusal;
	int rc = f->db ? db_user_by_id(f->db, q->user, &user, &err) : DB_EMISSING;

	if (rc == DB_ENOTFOUND)
		return WD_AUTHENTICATION;
	if (rc < 0 || (q->password && db_directory_unreachable(f->db, &user)))
		return WD_DIRECTORY;
	if (q->password && !is_password(&user, q->password))
		return WD_AUTHENTICATION;
	refusal = q->party ? may_act_for(f->db, &user, q->party) : WD_SUCCESS;
	if (refusal)
		return refusal;
	if (db_each_controlled_after(f->db, owner, NULL, add_phone, f, &err) < 0 ||
	    db_primary_line(f->db, owner, f->primary, &err) < 0)
		return WD_DIRECTORY;
	return WD_SUCCESS;
}

bool wd_directory_answer(void *resource, const WebdialerQuery *q, struct sdl_answer *a)
{
	struct finding *f = calloc(1, sizeof(*f));
	bool complete;

	if (!f)
		abort();
	f->db = resource;
	webdialer_record__init(&f->record);
	f->record.request = q->request;
	f->record.phones = f->list;
	f->record.code = find(f, q);
	if (!*f->primary && f->record.n_phones)
		f->record.primary_line = f->phones[0].lines[0];
	else
		f->record.primary_line = f->primary;
	sdl_answer(a, SIG_WebdialerRecord, &f->record);
	for (size_t i = 0; i < f->record.n_phones; i++)
		db_device_free(&f->devices[i]);
	complete = !f->omitted;
	free(f);
	return complete;
}

static void serve(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	wd_directory_answer(resource, request->msg, a);
}

const struct sdl_type wd_directory = {
	.name = "WebdialerDirectory",
	.number = WD_USERS,
	.serve = serve,
};
