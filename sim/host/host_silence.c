/* The addresses of a node without power, on the real-time backend. The supervisor keeps the sockets
 * of the dead programs, and opens the ports of those that were already down. It never reads them. */
#include "sim/host/host_child.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

static void keep(struct host_kept *kept, int fd)
{
	if (kept->n < sizeof(kept->fds) / sizeof(kept->fds[0]))
		kept->fds[kept->n++] = fd;
	else
		close(fd);
}

void host_keep_control(struct sim_host *host, uint8_t node, int control)
{
	const int fd = fcntl(control, F_DUPFD_CLOEXEC, 0);

	if (fd >= 0)
		keep(&host_real_of(host)->kept[node], fd);
}

/* Has no effect on a port that is already taken, usually by a kept socket. */
static void occupy(struct host_kept *kept, int type, struct sdl_address address)
{
	const struct sockaddr_in local = { .sin_family = AF_INET,
					   .sin_port = htons(address.port),
					   .sin_addr.s_addr = htonl(address.ip) };
	const int fd = socket(AF_INET, type | SOCK_CLOEXEC, 0), reuse = type == SOCK_STREAM;

	if (fd < 0)
		return;
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof(reuse));
	if (bind(fd, (const struct sockaddr *)&local, sizeof(local)) ||
	    (type == SOCK_STREAM && listen(fd, SOMAXCONN)))
		close(fd);
	else
		keep(kept, fd);
}

void host_silence(struct sim_host *host, uint8_t node, bool silent)
{
	struct host_kept *kept = &host_real_of(host)->kept[node];
	const uint32_t ip = 127u << 24 | (uint32_t)host->options.cluster << 16 | node;

	if (!silent) {
		while (kept->n)
			close(kept->fds[--kept->n]);
		return;
	}
	occupy(kept, SOCK_STREAM, (struct sdl_address){ ip, SDL_PORT_CTI });
	occupy(kept, SOCK_STREAM, (struct sdl_address){ ip, SDL_PORT_CTI_SECURE });
	occupy(kept, SOCK_STREAM, sim_host_public_address(host, node, PUBLIC_PORT_HTTPS));
	if (sim_host_program_at(host, node, SDL_APP_MANAGEMENT))
		occupy(kept, SOCK_STREAM, sim_host_public_address(host, node, PUBLIC_PORT_SSH));
	occupy(kept, SOCK_STREAM, sim_host_public_address(host, node, PUBLIC_PORT_SIP));
	occupy(kept, SOCK_DGRAM, sim_host_public_address(host, node, PUBLIC_PORT_SIP));
}
