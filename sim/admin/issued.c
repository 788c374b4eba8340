#include "sim/admin/issued.h"

#include <dirent.h>
#include <fcntl.h>
#include <jansson.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

bool issued_read(const char *keys, const char *fingerprint, struct issued *c)
{
	char path[PATH_MAX];
	json_int_t from, until;
	const char *user, *pkid;
	json_t *json;
	int state;
	bool found;

	snprintf(path, sizeof(path), "%s/issued/%s", keys, fingerprint);
	json = json_load_file(path, 0, NULL);
	found = json_unpack(json, "{s:s, s:s, s:i, s:I, s:I}", "user", &user, "pkid", &pkid,
			    "state", &state, "from", &from, "until", &until) == 0 &&
		strlen(user) < sizeof(c->user) && state >= 0 && state <= ISSUED_RENEWED;
	if (found) {
		*c = (struct issued){ .state = (enum issued_state)state,
				      .from = from,
				      .until = until };
		snprintf(c->fingerprint, sizeof(c->fingerprint), "%.64s", fingerprint);
		snprintf(c->user, sizeof(c->user), "%s", user);
		snprintf(c->pkid, sizeof(c->pkid), "%s", pkid);
	}
	json_decref(json);
	return found;
}

int issued_write(const char *keys, const struct issued *c)
{
	json_t *json = json_pack("{s:s, s:s, s:i, s:I, s:I}", "user", c->user, "pkid", c->pkid,
				 "state", (int)c->state, "from", (json_int_t)c->from, "until",
				 (json_int_t)c->until);
	char path[PATH_MAX], temporary[PATH_MAX];
	bool written;
	int fd;

	snprintf(path, sizeof(path), "%s/issued", keys);
	mkdir(path, 0700);
	snprintf(path, sizeof(path), "%s/issued/%s", keys, c->fingerprint);
	snprintf(temporary, sizeof(temporary), "%s/issued/%s.new", keys, c->fingerprint);
	fd = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	written = fd >= 0 && json_dumpfd(json, fd, 0) == 0 && fsync(fd) == 0 &&
		  rename(temporary, path) == 0;
	if (fd >= 0)
		close(fd);
	json_decref(json);
	return written ? 0 : -1;
}

int issued_each(const char *keys, int (*visit)(void *arg, struct issued *c), void *arg)
{
	char path[PATH_MAX];
	struct dirent *entry;
	struct issued c;
	int result = 0;
	DIR *dir;

	snprintf(path, sizeof(path), "%s/issued", keys);
	dir = opendir(path);
	while (dir && !result && (entry = readdir(dir)))
		if (strlen(entry->d_name) == CERTIFICATE_FINGERPRINT_SIZE - 1 &&
		    issued_read(keys, entry->d_name, &c) && c.state == ISSUED_CURRENT)
			result = visit(arg, &c);
	if (dir)
		closedir(dir);
	return result;
}
