/* The application users that the harness creates for the services of nodes. */
#include "sim/host/host_private.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#include "common/db/db_phone_rights.h"

static int store(struct db *db, const char *name, const char *password, const char *const *groups,
		 struct db_error *e)
{
	const struct db_user_spec spec = { .userid = name,
					   .application = true,
					   .password = password };
	struct db_user user;
	int rc = db_user_by_id(db, name, &user, e);

	/* An existing user keeps the groups that an administrator gave it. */
	if (rc == 0)
		return db_set_password(db, name, password, DB_COST_MINIMAL, e);
	if (rc == DB_ENOTFOUND)
		rc = db_add_user(db, &spec, e);
	for (; !rc && *groups; groups++)
		rc = db_join_group(db, name, *groups, e);
	return rc;
}

/* In a simulation the password is all zeros, so that runs are repeatable. Otherwise it is the user's
 * session password, which is new at each start and needs no change to a saved database. */
static int make_user(struct sim_host *host, const char *name, const char *const *groups,
		     char password[SIM_PASSWORD_SIZE], struct sim_error *err)
{
	struct db_error e = { 0 };
	const bool real = !sim_host_is_virtual(host);
	struct db *db = host->options.db;
	uint64_t random[2] = { 0 };
	struct db_user user;
	int rc = 0;

	if (real && getrandom(random, sizeof(random), 0) != sizeof(random))
		return sim_fail(err, SIM_UNKNOWN, "cannot get random bytes: %s", strerror(errno));
	snprintf(password, SIM_PASSWORD_SIZE, "%016llx%016llx", (unsigned long long)random[0],
		 (unsigned long long)random[1]);
	if (!real || db_user_by_id(db, name, &user, NULL) || !*user.secret)
		rc = store(db, name, password, groups, &e);
	if (!rc && real && !(rc = db_user_by_id(db, name, &user, &e)))
		db_session_password(db, &user, password);
	if (!rc)
		return 0;
	*password = '\0';
	return sim_fail(err, SIM_FAILED, "user %s: %s", name, e.text);
}

int sim_host_make_service_user(struct sim_host *host, struct sim_error *err)
{
	const char *const groups[] = { db_group_name(DB_GROUP_CTI_ENABLED),
				       db_group_name(DB_GROUP_CONTROL_ALL), NULL };
	struct db_error e;

	if (*host->service_password)
		return 0;
	if (make_user(host, SIM_SERVICE_USER, groups, host->service_password, err) < 0)
		return -1;
	/* An older database has the user without these groups. */
	if (db_join_phone_groups(host->options.db, SIM_SERVICE_USER, &e) == 0)
		return 0;
	*host->service_password = '\0';
	return sim_fail(err, SIM_FAILED, "user " SIM_SERVICE_USER ": %s", e.text);
}

int sim_host_make_administrator(struct sim_host *host, struct sim_error *err)
{
	static const char *const groups[] = { "Standard CCM Super Users", NULL };
	char *password = host->administrator_password;
	char path[256];
	int fd, result = 0;

	if (*password)
		return 0;
	if (make_user(host, SIM_ADMINISTRATOR, groups, password, err) < 0)
		return -1;
	if (sim_host_is_virtual(host))
		return 0;
	snprintf(path, sizeof(path), "%s/" SIM_ADMINISTRATOR_FILE, host->options.dir);
	fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	if (fd < 0 || dprintf(fd, "%s\n", password) < 0) {
		*password = '\0';
		result = sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(errno));
	}
	if (fd >= 0)
		close(fd);
	return result;
}

const char *sim_host_administrator_password(const struct sim_host *host)
{
	return host->administrator_password;
}
