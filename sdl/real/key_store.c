/*
 * key_store.c - a directory of keys: reading its files, making, renewing and removing keys.
 *
 *	nodes/N.key, nodes/N.pub	the pair of a node, and the public half of it alone
 *	users/NAME.pub			the public key of a user
 *	users/NAME.key			his pair, if it was not made into a file of its own
 *	relay/NAME.key, relay/NAME.pub	a user's relay key (sdl/remote.h)
 *	deferred			the users whose keys are created on demand (key_deferred.c)
 *	known/HEX			whose public key that is: NAME, or /node/N
 *
 * In a file with a pair the public key is the first line and the secret one the second, as Z85. Files
 * are written as a whole or not at all, and known/ last but for the pair: what is there is complete.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zmq.h>

#include "sdl/deferred_keys.h"
#include "sdl/real/host.h"
#include "sdl/remote.h"

#define PATH_SIZE      512
#define KEY_BLANKS_MAX 1024
#define KEY_LINE       (KEY_TEXT + 2) /* with what ends a line */
#define DIR_MAX	       200

#define KEY_RELAY ((enum sdl_key_kind)(SDL_KEY_NODE + 1))
static const char *const folders[] = {
	[SDL_KEY_USER] = "users", [SDL_KEY_NODE] = "nodes", [KEY_RELAY] = "relay"
};

static int refuse(char *why, size_t why_size, const char *what, const char *path)
{
	snprintf(why, why_size, "%s %.300s: %s", what, path, strerror(errno));
	return -1;
}

/* Names of users may hold anything; those of files not. */
bool key_name_is_sound(const char *name)
{
	return *name && *name != '.' && !strpbrk(name, "/\r\n") && strlen(name) <= SDL_IDENTITY_MAX;
}

static void path_of(char path[PATH_SIZE], const char *dir, enum sdl_key_kind kind, const char *name,
		    const char *end)
{
	snprintf(path, PATH_SIZE, "%.200s/%s/%.64s.%s", dir, folders[kind], name, end);
}

/* ---- reading --------------------------------------------------------------------------------- */
/* A key is printable ASCII. Blanks, blank lines and a byte order mark around it are skipped. */
static bool read_line(FILE *f, char *line, int size)
{
	int n = 0, c;

	for (int i = 0; i < KEY_BLANKS_MAX + size && n < size - 1 && (c = getc(f)) != EOF; i++) {
		if (c > ' ' && c <= '~')
			line[n++] = (char)c;
		else if (n)
			break;
	}
	line[n] = '\0';
	return n > 0;
}

int key_read_pair(const char *path, struct key_pair *pair)
{
	char text[2][KEY_LINE];
	FILE *f = fopen(path, "re");
	bool read = f && read_line(f, text[0], KEY_LINE) && read_line(f, text[1], KEY_LINE) &&
		    strlen(text[0]) == KEY_TEXT - 1 && strlen(text[1]) == KEY_TEXT - 1 &&
		    zmq_z85_decode(pair->public_key, text[0]) &&
		    zmq_z85_decode(pair->secret_key, text[1]);

	if (f)
		fclose(f);
	explicit_bzero(text, sizeof(text));
	return read ? 0 : -1;
}

int key_read_public(const char *path, uint8_t key[KEY_SIZE])
{
	char text[KEY_LINE];
	FILE *f = fopen(path, "re");
	bool read = f && read_line(f, text, sizeof(text)) && strlen(text) == KEY_TEXT - 1 &&
		    zmq_z85_decode(key, text);

	if (f)
		fclose(f);
	return read ? 0 : -1;
}

static void known_path(const char *dir, const uint8_t key[KEY_SIZE], char path[PATH_SIZE])
{
	char hex[KEY_HEX];

	key_hex(key, hex);
	snprintf(path, PATH_SIZE, "%.200s/known/%s", dir, hex);
}

static int look(const char *dir, enum sdl_key_kind kind, const char *name, struct sdl_key *key)
{
	char path[PATH_SIZE];
	uint8_t raw[KEY_SIZE];
	struct stat st;

	path_of(path, dir, kind, name, "pub");
	if (key_read_public(path, raw) || stat(path, &st))
		return -1;
	snprintf(key->name, sizeof(key->name), "%s", name);
	zmq_z85_encode(key->public_key, raw, KEY_SIZE);
	key->made = st.st_mtime;
	return 0;
}

bool sdl_real_key_look(const char *dir, enum sdl_key_kind kind, const char *name,
		       struct sdl_key *key)
{
	char why[PATH_SIZE];

	if (kind == SDL_KEY_USER)
		sdl_real_keys_create(dir, name, why, sizeof(why));
	return key_name_is_sound(name) && !look(dir, kind, name, key);
}

int sdl_real_key_each(const char *dir, enum sdl_key_kind kind, sdl_key_visit *visit, void *arg)
{
	char path[PATH_SIZE];
	struct dirent *entry;
	int result = 0;
	DIR *d;

	snprintf(path, sizeof(path), "%.200s/%s", dir, folders[kind]);
	d = opendir(path);
	while (d && !result && (entry = readdir(d))) {
		size_t n = strlen(entry->d_name);
		char name[SDL_IDENTITY_MAX + 1];
		struct sdl_key key;

		if (n < 5 || n - 4 > SDL_IDENTITY_MAX || strcmp(entry->d_name + n - 4, ".pub") != 0)
			continue;
		snprintf(name, sizeof(name), "%.*s", (int)(n - 4), entry->d_name);
		if (!look(dir, kind, name, &key))
			result = visit(arg, &key);
	}
	if (d)
		closedir(d);
	return result;
}

/* ---- writing --------------------------------------------------------------------------------- */
static int make_dir(const char *path, char *why, size_t why_size)
{
	return mkdir(path, 0700) && errno != EEXIST
		       ? refuse(why, why_size, "cannot create the directory", path)
		       : 0;
}

static int make_dirs(const char *dir, enum sdl_key_kind kind, char *why, size_t why_size)
{
	char path[PATH_SIZE];

	if (strlen(dir) > DIR_MAX) {
		snprintf(why, why_size, "the path of the key directory is longer than %d bytes",
			 DIR_MAX);
		return -1;
	}
	if (make_dir(dir, why, why_size))
		return -1;
	snprintf(path, sizeof(path), "%.200s/known", dir);
	if (make_dir(path, why, why_size))
		return -1;
	snprintf(path, sizeof(path), "%.200s/%s", dir, folders[kind]);
	return make_dir(path, why, why_size);
}

static bool write_all(int fd, const char *text, bool durable)
{
	size_t len = strlen(text);
	bool written = write(fd, text, len) == (ssize_t)len && !(durable && fsync(fd));

	return !close(fd) && written;
}

/* As a whole or not at all: a name of its own first. */
static int write_file(const char *path, const char *text, bool durable, char *why, size_t why_size)
{
	char temporary[PATH_SIZE + 8];
	int fd;

	snprintf(temporary, sizeof(temporary), "%s.new", path);
	fd = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	if (fd < 0)
		return refuse(why, why_size, "cannot write", path);
	if (write_all(fd, text, durable) && !rename(temporary, path))
		return 0;
	refuse(why, why_size, "cannot write", path);
	unlink(temporary);
	return -1;
}

/* Where somebody else's file is nothing is written. */
static int write_new(const char *path, const char *text, char *why, size_t why_size)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);

	if (fd < 0 && errno == EEXIST) {
		snprintf(why, why_size,
			 "%.300s already exists and will not be overwritten; choose another file",
			 path);
		return -1;
	}
	if (fd < 0)
		return refuse(why, why_size, "cannot write", path);
	if (write_all(fd, text, true))
		return 0;
	refuse(why, why_size, "cannot write", path);
	unlink(path);
	return -1;
}

/* ---- keys ------------------------------------------------------------------------------------ */
struct made {
	char public_key[KEY_TEXT];
	char pair[2 * KEY_TEXT + 2];
	bool durable; /* its files are flushed to the disk */
};

static int make(struct made *m, char *why, size_t why_size)
{
	char secret_key[KEY_TEXT];

	if (zmq_curve_keypair(m->public_key, secret_key)) {
		snprintf(why, why_size, "cannot generate keys: libzmq was built without CURVE");
		return -1;
	}
	snprintf(m->pair, sizeof(m->pair), "%s\n%s\n", m->public_key, secret_key);
	explicit_bzero(secret_key, sizeof(secret_key));
	return 0;
}

/* The public half, and whose it is. */
static int publish(const char *dir, enum sdl_key_kind kind, const char *name, const struct made *m,
		   char *why, size_t why_size)
{
	char path[PATH_SIZE], owner[KEY_OWNER + 8];
	uint8_t raw[KEY_SIZE];

	snprintf(owner, sizeof(owner), "%s%.63s", kind == SDL_KEY_NODE ? "/node/" : "", name);
	zmq_z85_decode(raw, m->public_key);
	path_of(path, dir, kind, name, "pub");
	if (write_file(path, m->public_key, m->durable, why, why_size))
		return -1;
	known_path(dir, raw, path);
	return write_file(path, owner, m->durable, why, why_size);
}

/* What is not there is not missed. */
static int discard(const char *path, char *why, size_t why_size)
{
	return unlink(path) && errno != ENOENT ? refuse(why, why_size, "cannot remove", path) : 0;
}

static int forget_public(const char *dir, const struct sdl_key *old, char *why, size_t why_size)
{
	char path[PATH_SIZE];
	uint8_t raw[KEY_SIZE];

	zmq_z85_decode(raw, old->public_key);
	known_path(dir, raw, path);
	return discard(path, why, why_size);
}

static int store(const char *dir, enum sdl_key_kind kind, const char *name, const char *file,
		 bool durable, char *why, size_t why_size)
{
	char path[PATH_SIZE];
	struct sdl_key old;
	struct made m = { .durable = durable };
	bool renewed;
	int result;

	if (!key_name_is_sound(name)) {
		snprintf(
			why, why_size,
			"no key for user '%.70s': a key's name has 1 to %d characters, no '/', and "
			"does not begin with '.'",
			name, SDL_IDENTITY_MAX);
		return -1;
	}
	renewed = !look(dir, kind, name, &old);
	path_of(path, dir, kind, name, "key");
	if (make_dirs(dir, kind, why, why_size) || make(&m, why, why_size))
		return -1;
	/* First the pair: what is known has somebody who has it. */
	result = file ? write_new(file, m.pair, why, why_size)
		      : write_file(path, m.pair, durable, why, why_size);
	result = result ? result : publish(dir, kind, name, &m, why, why_size);
	if (!result && renewed)
		result = forget_public(dir, &old, why, why_size);
	if (!result && file)
		result = discard(path, why, why_size);
	explicit_bzero(&m, sizeof(m));
	return result;
}

int sdl_real_key_make(const char *dir, enum sdl_key_kind kind, const char *name, const char *file,
		      char *why, size_t why_size)
{
	if (kind == SDL_KEY_USER && sdl_real_keys_create(dir, name, why, why_size))
		return -1;
	return store(dir, kind, name, file, true, why, why_size);
}

int sdl_real_key_remove(const char *dir, enum sdl_key_kind kind, const char *name, char *why,
			size_t why_size)
{
	char path[PATH_SIZE];
	struct sdl_key old;

	if (!sdl_real_key_look(dir, kind, name, &old)) {
		snprintf(why, why_size, "there is no key for %.64s", name);
		return -1;
	}
	if (forget_public(dir, &old, why, why_size))
		return -1;
	path_of(path, dir, kind, name, "key");
	if (discard(path, why, why_size))
		return -1;
	path_of(path, dir, kind, name, "pub");
	return discard(path, why, why_size);
}

/* Unless there is one. These keys live only as long as their run directory, and flushing them would
 * take most of the time to start and remove a cluster with many users. */
static int ensure(const char *dir, enum sdl_key_kind kind, const char *name, char *why,
		  size_t why_size)
{
	struct sdl_key key;

	return key_name_is_sound(name) && !look(dir, kind, name, &key)
		       ? 0
		       : store(dir, kind, name, NULL, false, why, why_size);
}

int sdl_real_key_for_user(const char *dir, const char *name, char *why, size_t why_size)
{
	return ensure(dir, SDL_KEY_USER, name, why, why_size);
}

int sdl_real_key_for_node(const char *dir, uint8_t node, char *why, size_t why_size)
{
	char name[8];

	snprintf(name, sizeof(name), "%u", (unsigned)node);
	return ensure(dir, SDL_KEY_NODE, name, why, why_size);
}

/* Several bridges of one user may start at once. */
int sdl_real_relay_key(const char *dir, const char *user, bool wanted, char *why, size_t why_size)
{
	int lock = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC), result = 0;
	struct sdl_key key;

	if (lock < 0 || flock(lock, LOCK_EX) < 0)
		result = refuse(why, why_size, "cannot lock", dir);
	else if (wanted)
		result = ensure(dir, KEY_RELAY, user, why, why_size);
	else if (sdl_real_key_look(dir, KEY_RELAY, user, &key))
		result = sdl_real_key_remove(dir, KEY_RELAY, user, why, why_size);
	if (lock >= 0)
		close(lock);
	return result;
}
