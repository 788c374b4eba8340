/* A node's host key, and the client configuration that trusts it; see SIM_SSH_CONFIG. */
#include "sim/manage/ssh/private.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sdl/sdl.h"
#include "sim/host/host.h"
#include "sim/host/run_dir.h"

#define NAME_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-"

/* Nodes start at the same time, so each adds its lines in one write. */
static bool append(const char *dir, const char *name, const char *text)
{
	char path[PATH_MAX];
	bool written;
	int fd;

	snprintf(path, sizeof(path), "%s/%s", dir, name);
	fd = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
	written = fd >= 0 && write(fd, text, strlen(text)) == (ssize_t)strlen(text);
	if (fd >= 0)
		close(fd);
	return written;
}

static bool publish(const struct sshd_options *o, ssh_key key, bool rsa)
{
	char ip[SDL_ADDRESS_SIZE], text[2 * PATH_MAX], *public = NULL;
	FILE *config;

	if (ssh_pki_export_pubkey_base64(key, &public) != SSH_OK)
		return false;
	sdl_address_text((struct sdl_address){ o->address.ip, 0 }, ip);
	snprintf(text, sizeof(text), "[%s]:%u %s %s\n", ip, o->address.port,
		 rsa ? "ssh-rsa" : "ecdsa-sha2-nistp256", public);
	ssh_string_free_char(public);
	if (!append(o->dir, SIM_SSH_KNOWN_HOSTS, text))
		return false;
	if (rsa)
		return true;
	if (!(config = fmemopen(text, sizeof(text), "w")))
		return false;
	/* A name from somebody else's database must not add an option. */
	fprintf(config,
		"Host %s %s\n\tHostName %s\n\tPort %u\n\tUser " SIM_ADMINISTRATOR
		"\n\tUserKnownHostsFile \"",
		o->name[strspn(o->name, NAME_CHARACTERS)] ? "" : o->name, ip, ip, o->address.port);
	for (const char *c = o->dir; *c; c++)
		fprintf(config, "%s%c", *c == '%' ? "%" : strchr("\"\\", *c) ? "\\" : "", *c);
	fputs("/" SIM_SSH_KNOWN_HOSTS "\"\n", config);
	fclose(config);
	return append(o->dir, SIM_SSH_CONFIG, text);
}

static int generate(bool rsa, ssh_key *key)
{
	const enum ssh_keytypes_e type = rsa ? SSH_KEYTYPE_RSA : SSH_KEYTYPE_ECDSA_P256;

#if LIBSSH_VERSION_INT >= SSH_VERSION_INT(0, 12, 0)
	return ssh_pki_generate_key(type, NULL, key);
#else
	return ssh_pki_generate(type, rsa ? 2048 : 0, key);
#endif
}

ssh_key sshd_host_key(const struct sshd_options *o, bool rsa, struct sim_error *err)
{
	char path[PATH_MAX];
	ssh_key key = NULL;
	int fd;

	snprintf(path, sizeof(path), "%s/" SIM_SSH_FOLDER, o->dir);
	mkdir(path, 0700);
	snprintf(path, sizeof(path), "%s/" SIM_SSH_FOLDER "/%s.%u.%s", o->dir, o->name, o->node,
		 rsa ? "rsa" : "ecdsa");
	if (ssh_pki_import_privkey_file(path, NULL, NULL, NULL, &key) == SSH_OK)
		return key;
	fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd >= 0 && close(fd) == 0 && generate(rsa, &key) == SSH_OK && publish(o, key, rsa) &&
	    ssh_pki_export_privkey_file(key, NULL, NULL, NULL, path) == SSH_OK)
		return key;
	sim_fail(err, SIM_FAILED, "cannot create the SSH host key %s: %s", path, strerror(errno));
	ssh_key_free(key);
	return NULL;
}
