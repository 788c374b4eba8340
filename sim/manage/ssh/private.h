/* private.h - what the files of the SSH server share. */
#ifndef SIM_MANAGE_SSH_PRIVATE_H
#define SIM_MANAGE_SSH_PRIVATE_H

#include <pthread.h>
#include <stdatomic.h>

#include "common/library/ssh.h"
#include "sim/manage/ssh/server.h"

/* The listener owns it, and enforces the deadline by shutting the socket down. */
struct sshd_connection {
	struct sshd_connection *next;
	struct manage *manage;
	ssh_session session;
	int fd; /* the session has a duplicate */
	uint32_t ip;
	pthread_t thread;
	bool dropped;
	_Atomic int64_t deadline_ns;
	atomic_bool logged_in, finished;
};

/* connection.c: the thread of a connection. Frees the session. */
void *sshd_serve(void *connection);
/* host_key.c. The first call for a node creates its ECDSA or RSA key, and adds it to the files that OpenSSH
 * clients use. Returns NULL with *err. */
ssh_key sshd_host_key(const struct sshd_options *options, bool rsa, struct sim_error *err);

#endif
