/*
 * server.h - a node's SSH server. It offers the admin: prompt of terminal.h and nothing else.
 *
 * Each connection has a thread. Passwords, roles and the login throttle are the management service's.
 */
#ifndef SIM_MANAGE_SSH_SERVER_H
#define SIM_MANAGE_SSH_SERVER_H

#include "common/base/public_address.h"
#include "sim/manage/base/manage.h"

#define SSHD_CONNECTIONS_MAX 64
#define SSHD_STRANGERS_MAX   16 /* connections that have not logged in */
#define SSHD_LOGIN_BYTES     65536
#define SSHD_LOGIN_S	     60
#define SSHD_IDLE_S	     1800

struct sshd_options {
	struct manage *manage;
	const char *dir; /* the run directory */
	const char *name;
	uint8_t node;
	struct public_address address;
};

struct sshd;

/* Borrows the strings. Returns NULL with *err, whose status is SIM_USAGE if the port is not free. */
struct sshd *sshd_new(const struct sshd_options *options, struct sim_error *err);
/* Closes all connections, and waits for their threads. */
void sshd_destroy(struct sshd **server);

#endif
