/* outsider.h - finds the processes that cannot follow the clock, and so forbid a skip. */
#ifndef SIM_CLOCK_OUTSIDER_H
#define SIM_CLOCK_OUTSIDER_H

#include "sim/clock/page.h"

/* Whether a process that has finished loading does not follow the page. The text then says why. */
bool clock_is_outsider(pid_t pid, const char *page_path, char *why, size_t size);

/* Writes the name of the process, followed by the predicate. */
void clock_describe(pid_t pid, const char *predicate, char *text, size_t size);

/* What is remembered of the machine's sockets between two calls. It begins zeroed. */
struct clock_connections {
	struct clock_socket_list {
		char *text;
		int64_t read_real_ns;
	} streams, datagrams;
	int64_t lingers_real_ns;
};
void clock_connections_clear(struct clock_connections *connections);

/* Finds an outside client that is connected, or an outside server that owes an answer, and describes
 * it in the text. CLOCK_PEER_FOLLOWS if there is neither. */
enum clock_peer_kind clock_outside_peer(struct clock_connections *connections,
					struct clock_page *page, int64_t real_ns, char *why,
					size_t size);

#endif
