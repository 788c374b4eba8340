/*
 * key.c - CURVE keys, as sockets need them, and who may connect with them.
 *
 * A server asks known/ of the directory of keys (key_store.c) for each connection, so a key that is made
 * or taken away counts from the next connection on, and the number of keys costs nothing.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zmq.h>

#include "sdl/deferred_keys.h"
#include "sdl/real/host.h"

#define PATH_SIZE 512

/* ---- reading --------------------------------------------------------------------------------- */
int key_of_node(const struct sdl_real *r, uint8_t node, struct key_pair *pair)
{
	char path[PATH_SIZE];

	snprintf(path, sizeof(path), "%s/nodes/%u.key", r->keys, (unsigned)node);
	return key_read_pair(path, pair);
}

/* A secret that others can read is none. */
static int check_file(const char *path, char *why, size_t why_size)
{
	struct stat st;

	if (stat(path, &st) || access(path, R_OK)) {
		snprintf(why, why_size, "the key file %.255s cannot be read: %s", path,
			 strerror(errno));
		return -1;
	}
	if (!S_ISREG(st.st_mode)) {
		snprintf(why, why_size, "the key file %.255s is no file", path);
		return -1;
	}
	if (st.st_mode & 077) {
		snprintf(why, why_size,
			 "the key file %.255s can be read by others (mode %04o); 'chmod 600' makes "
			 "it its "
			 "owner's alone, and a key that others may have seen is better renewed",
			 path, (unsigned)st.st_mode & 07777);
		return -1;
	}
	return 0;
}

/* The path may be KEYS/users/NAME.key. If the key cannot be created, reading it reports that. */
static void create_if_deferred(const char *path)
{
	char dir[PATH_SIZE + 4], user[PATH_SIZE], why[PATH_SIZE];
	const char *file = strrchr(path, '/');
	const char *suffix = file ? strrchr(file, '.') : NULL;

	if (!suffix || strcmp(suffix, ".key") != 0 || access(path, F_OK) == 0)
		return;
	snprintf(dir, sizeof(dir), "%.*s/..", (int)(file - path), path);
	snprintf(user, sizeof(user), "%.*s", (int)(suffix - file - 1), file + 1);
	sdl_real_keys_create(dir, user, why, sizeof(why));
}

int key_of_user(const struct sdl_real *r, const char *name, struct key_pair *pair, char *why,
		size_t why_size)
{
	char path[PATH_SIZE];

	if (strchr(name, '/')) {
		snprintf(path, sizeof(path), "%s", name);
		create_if_deferred(path);
		if (check_file(path, why, why_size))
			return -1;
		if (!key_read_pair(path, pair))
			return 0;
		snprintf(why, why_size,
			 "%.255s is no key file: that has two lines of 40 characters each, the "
			 "public and "
			 "the secret key",
			 path);
		return -1;
	}
	if (*r->keys && sdl_real_keys_create(r->keys, name, why, why_size))
		return -1;
	snprintf(path, sizeof(path), "%s/users/%s.key", r->keys, name);
	if (*r->keys && key_name_is_sound(name) && !key_read_pair(path, pair))
		return 0;
	snprintf(why, why_size,
		 "there is no key '%.63s'; it is not in %.255s, and a key file is named by its "
		 "path, with a '/'",
		 name, *r->keys ? r->keys : "any directory of keys");
	return -1;
}

static int public_of_node(const struct sdl_real *r, uint8_t node, uint8_t key[KEY_SIZE], char *why,
			  size_t why_size)
{
	char path[PATH_SIZE];

	snprintf(path, sizeof(path), "%s/nodes/%u.pub", r->keys, (unsigned)node);
	if (*r->keys && !key_read_public(path, key))
		return 0;
	snprintf(why, why_size,
		 "the public key of node %u is not among the keys in %.255s: nodes/%u.pub is what "
		 "its "
		 "CTIManager is known by",
		 (unsigned)node, *r->keys ? r->keys : "any directory of keys", (unsigned)node);
	return -1;
}

void key_hex(const uint8_t key[KEY_SIZE], char hex[KEY_HEX])
{
	for (int i = 0; i < KEY_SIZE; i++)
		snprintf(hex + 2 * i, 3, "%02x", key[i]);
}

/* Who is known by it; false: nobody. */
static bool known_as(const struct sdl_real *r, const char *hex, char name[KEY_OWNER])
{
	char path[PATH_SIZE];
	FILE *f;
	bool known;

	snprintf(path, sizeof(path), "%s/known/%s", r->keys, hex);
	f = fopen(path, "re");
	known = f && fgets(name, KEY_OWNER, f);
	if (known)
		name[strcspn(name, "\r\n")] = '\0';
	if (f)
		fclose(f);
	return known && *name;
}

bool key_owner(const struct sdl_real *r, const uint8_t key[KEY_SIZE], char name[KEY_OWNER])
{
	char hex[KEY_HEX];

	key_hex(key, hex);
	return known_as(r, hex, name);
}

bool key_is_of(const struct sdl_real *r, const char *hex, const char *name)
{
	char known[KEY_OWNER];

	return known_as(r, hex, known) && !strcmp(known, name);
}

/* ---- sockets --------------------------------------------------------------------------------- */
int key_serve(struct sdl_real *r, void *socket, const char *domain, char *why, size_t why_size)
{
	struct key_pair pair;
	int yes = 1;
	bool set = key_of_node(r, r->config.node, &pair) == 0;

	set = set && !zmq_setsockopt(socket, ZMQ_CURVE_SERVER, &yes, sizeof(yes)) &&
	      !zmq_setsockopt(socket, ZMQ_CURVE_SECRETKEY, pair.secret_key, KEY_SIZE) &&
	      !zmq_setsockopt(socket, ZMQ_ZAP_DOMAIN, domain, strlen(domain));
	explicit_bzero(&pair, sizeof(pair));
	if (!set)
		snprintf(why, why_size,
			 "no key for node %u in %.300s; `rehome up` creates the keys",
			 (unsigned)r->config.node, *r->keys ? r->keys : "any directory of keys");
	return set ? 0 : -1;
}

int key_connect(struct sdl_real *r, void *socket, uint8_t node, const struct key_pair *own,
		char *why, size_t why_size)
{
	uint8_t server[KEY_SIZE];

	if (public_of_node(r, node, server, why, why_size))
		return -1;
	if (!zmq_setsockopt(socket, ZMQ_CURVE_SERVERKEY, server, KEY_SIZE) &&
	    !zmq_setsockopt(socket, ZMQ_CURVE_PUBLICKEY, own->public_key, KEY_SIZE) &&
	    !zmq_setsockopt(socket, ZMQ_CURVE_SECRETKEY, own->secret_key, KEY_SIZE))
		return 0;
	snprintf(why, why_size, "this libzmq does not support encryption: %s",
		 zmq_strerror(zmq_errno()));
	return -1;
}

const char *key_identity(void *frame)
{
	const char *name = zmq_msg_gets(frame, "User-Id");

	return name && *name ? name : NULL;
}
