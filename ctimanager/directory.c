/* Directory - checks a user's password, and finds persons by name or number. Served outside the program: the
 * hash is slow on purpose. */
#include "ctimanager/process.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/db/db_cluster.h"
#include "common/db/db_message.h"
#include "common/msg/messages.h"

/* USR-05: who is unknown and who has another password get the same answer. */
static uint32_t check_login(struct db *db, const char *userid, const char *password,
			    uint32_t *skipped)
{
	struct db_error err;
	struct db_user user;
	int rc = db ? db_user_by_id(db, userid, &user, &err) : DB_EMISSING;

	if (rc == DB_ENOTFOUND)
		return CTIERR_DIRECTORY_LOGIN_FAILED;
	if (rc < 0)
		return CTIERR_DIRECTORY_TEMPORARY_UNAVAILABLE;
	if (db_directory_unreachable(db, &user))
		return CTIERR_DIRECTORY_LOGIN_TIMEOUT;
	*skipped = user.application ? 0 : db_cluster(db)->directory_skipped;
	if (db_session_password_matches(db, &user, password))
		return CTIERR_SUCCESS;
	return db_password_matches(&user, password) ? CTIERR_SUCCESS
						    : CTIERR_DIRECTORY_LOGIN_FAILED;
}

#define ENTRIES 50 /* of one answer; who looks for more types more */

struct entries {
	size_t n;
	char *name[ENTRIES + 1], *number[ENTRIES + 1];
};

static char *copy(const char *text)
{
	char *own = strdup(text);

	if (!own)
		abort();
	return own;
}

static int add_entry(void *arg, const char *name, const char *number)
{
	struct entries *e = arg;

	e->name[e->n] = copy(name);
	e->number[e->n++] = copy(number);
	return 0;
}

static void serve_directory(struct db *db, const CtiDirectoryReq *req, struct sdl_answer *a)
{
	CtiDirectoryRes res = CTI_DIRECTORY_RES__INIT;
	struct entries e = { 0 };
	struct db_error err;

	res.seq = req->seq;
	res.result = db_result(db ? db_each_person(db, req->text, ENTRIES + 1, add_entry, &e, &err)
				  : DB_EMISSING);
	res.more = e.n > ENTRIES;
	res.name = e.name;
	res.number = e.number;
	res.n_name = res.n_number = res.more ? ENTRIES : e.n;
	sdl_answer(a, SIG_CtiDirectoryRes, &res);
	while (e.n--) {
		free(e.name[e.n]);
		free(e.number[e.n]);
	}
}

static void serve_login(struct db *db, const CtiLoginCheckReq *req, struct sdl_answer *a)
{
	CtiLoginCheckRes res = CTI_LOGIN_CHECK_RES__INIT;

	res.async_response = req->async_response;
	res.result = check_login(db, req->user, req->password, &res.skipped);
	res.has_skipped = res.skipped != 0;
	sdl_answer(a, SIG_CtiLoginCheckRes, &res);
}

/* CTIHandler asks nothing else. */
static void serve(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	if (request->number == SIG_CtiLoginCheckReq)
		serve_login(resource, request->msg, a);
	else
		serve_directory(resource, request->msg, a);
}

const struct sdl_type ctim_directory = {
	.name = "Directory",
	.number = CTIM_DIRECTORY,
	.serve = serve,
};
