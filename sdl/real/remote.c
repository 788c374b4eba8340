/* remote.ADDRESS in the key directory holds the true address of the application at ADDRESS. It is valid
 * only while that application locks it, since another one may get the address after a crash. */
#include "sdl/remote.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sdl/real/host.h"

#define REMOTE_FILE "%s/remote.%08x"

int sdl_real_act_for(struct sdl_real *r, uint32_t ip, char *why, size_t why_size)
{
	struct flock lock = { .l_type = F_WRLCK };
	char path[sizeof(r->keys) + 32];
	int fd;

	snprintf(path, sizeof(path), REMOTE_FILE, r->keys,
		 127u << 24 | (unsigned)r->options->cluster << 16 | r->config.node);
	fd = open(*r->keys ? path : "", O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd >= 0 && write(fd, &ip, sizeof(ip)) == sizeof(ip) && !fcntl(fd, F_OFD_SETLKW, &lock))
		return 0;
	snprintf(why, why_size, "cannot register the client's address: %s", strerror(errno));
	if (fd >= 0)
		close(fd);
	return -1;
}

uint32_t sdl_real_true_address(const struct sdl_real *r, uint32_t ip)
{
	struct flock lock = { .l_type = F_RDLCK };
	char path[sizeof(r->keys) + 32];
	uint32_t remote;
	int fd;

	snprintf(path, sizeof(path), REMOTE_FILE, r->keys, ip);
	fd = *r->keys ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	if (fd < 0)
		return ip;
	if (!fcntl(fd, F_OFD_GETLK, &lock) && lock.l_type != F_UNLCK &&
	    read(fd, &remote, sizeof(remote)) == sizeof(remote))
		ip = remote;
	close(fd);
	return ip;
}
