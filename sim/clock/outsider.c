#include "sim/clock/outsider.h"

#include <arpa/inet.h>
#include <elf.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include "common/base/checked.h"
#include "sim/base/output.h"
#include "sim/base/proc.h"

/* A client that has lost its server gets this long to connect to another. */
static constexpr int64_t LINGER_NS = 2 * CLOCK_SECOND;
static constexpr int64_t LIST_AGE_MAX_NS = 100 * CLOCK_MS;

/* ---- processes ----------------------------------------------------------------------- */

static FILE *open_proc(pid_t pid, const char *name)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/%s", (int)pid, name);
	return fopen(path, "re");
}

/* The Go linker writes a header, even into a stripped file, that begins with 0xff and this text. */
static bool has_go_header(const char *file, off_t size, const Elf64_Phdr *segment)
{
	static const char magic[] = " Go buildinf:";
	const off_t end = (off_t)(segment->p_offset + segment->p_filesz);

	if (segment->p_type != PT_LOAD || !(segment->p_flags & PF_W) || end > size)
		return false;
	for (off_t at = (off_t)(segment->p_offset & ~15u);
	     at >= 0 && at + (off_t)sizeof(magic) <= end; at += 16)
		if (file[at] == '\xff' && !memcmp(file + at + 1, magic, sizeof(magic) - 1))
			return true;
	return false;
}

static bool is_go(pid_t pid)
{
	FILE *f = open_proc(pid, "exe");
	const char *file = MAP_FAILED;
	struct stat st;
	bool found = false;

	if (f && fstat(fileno(f), &st) == 0 && st.st_size > (off_t)sizeof(Elf64_Ehdr))
		file = mmap(nullptr, (size_t)st.st_size, PROT_READ, MAP_PRIVATE, fileno(f), 0);
	if (f)
		fclose(f);
	if (file == MAP_FAILED)
		return false;

	const Elf64_Ehdr *header = (const void *)file;
	const bool is_whole =
		header->e_ident[EI_CLASS] == ELFCLASS64 &&
		header->e_phoff + header->e_phnum * sizeof(Elf64_Phdr) <= (size_t)st.st_size;

	for (unsigned i = 0; is_whole && !found && i < header->e_phnum; i++)
		found = has_go_header(file, st.st_size,
				      (const Elf64_Phdr *)(const void *)(file + header->e_phoff) +
					      i);
	munmap((void *)file, (size_t)st.st_size);
	return found;
}

/* Null if the process follows. */
static const char *obstacle_of(pid_t pid, const char *page_path)
{
	static const char privileged[] = "is setuid or has capabilities, and ignores LD_PRELOAD";
	bool dynamic = false, secure = false;

	if (is_go(pid))
		return "is a Go program, which does not read the time through the C library";
	if (sim_proc_has(pid, "maps", '\n', page_path, ""))
		return nullptr;

	FILE *f = open_proc(pid, "auxv");

	if (!f)
		return privileged;
	for (unsigned long entry[2]; fread(entry, sizeof(entry), 1, f) == 1;) {
		dynamic = dynamic || (entry[0] == AT_BASE && entry[1]);
		secure = secure || (entry[0] == AT_SECURE && entry[1]);
	}
	fclose(f);
	if (sim_proc_has(pid, "maps", '\n', "wine", "ntdll"))
		return "runs under Wine";
	if (secure)
		return privileged;
	if (!dynamic)
		return "is statically linked";
	if (!sim_proc_has(pid, "maps", '\n', CLOCK_LIBRARY, "") ||
	    !sim_proc_has(pid, "environ", '\0', CLOCK_VARIABLE "=", ""))
		return "was started without LD_PRELOAD or " CLOCK_VARIABLE
		       ", which a wrapper must pass on";
	return "cannot open the file in " CLOCK_VARIABLE ", or has its own process namespace";
}

bool clock_is_outsider(pid_t pid, const char *page_path, char *why, size_t size)
{
	const char *obstacle = obstacle_of(pid, page_path);

	if (obstacle)
		clock_describe(pid, obstacle, why, size);
	return obstacle;
}

void clock_describe(pid_t pid, const char *predicate, char *text, size_t size)
{
	char path[32], name[32] = "";

	snprintf(path, sizeof(path), "/proc/%d/comm", (int)pid);
	sim_file_head(path, name, sizeof(name) - 1);
	snprintf(text, size, "%.*s %s", (int)strcspn(name, "\n"), name, predicate);
}

/* ---- the machine's sockets ----------------------------------------------------------- */

/* The lines of /proc/net/PROTOCOL and /proc/net/PROTOCOL6, as they were at that time or later. */
static const char *socket_list(struct clock_socket_list *list, const char *protocol,
			       int64_t since_real_ns, int64_t real_ns)
{
	if (list->text && list->read_real_ns >= since_real_ns)
		return list->text;
	free(list->text);

	size_t size;
	FILE *all = checked_memstream(&list->text, &size);

	for (int version = 0; version < 2; version++) {
		char path[32], line[256];

		snprintf(path, sizeof(path), "/proc/net/%s%s", protocol, version ? "6" : "");

		FILE *f = fopen(path, "re");

		while (f && fgets(line, sizeof(line), f))
			fputs(line, all);
		if (f)
			fclose(f);
	}
	fclose(all);
	list->read_real_ns = real_ns;
	return list->text;
}

/* As the lists write an IPv4 address, and the end of an IPv6 one. */
static const char *listed(clock_address address, char text[static 16])
{
	snprintf(text, 16, "%08X:%04X", htonl(clock_ip(address)), clock_port(address));
	return text;
}

/* The ports are enough to tell it, whichever version of IP it uses. */
static bool is_listed_as_established(const char *list, const struct clock_socket *s)
{
	char local[8], peer[16];

	snprintf(local, sizeof(local), ":%04X ", clock_port(s->local));
	snprintf(peer, sizeof(peer), ":%04X 01 ", clock_port(s->peer));
	for (const char *at = list; (at = strstr(at, peer)); at++) {
		const char *line = memrchr(list, '\n', (size_t)(at - list));

		if (line && memmem(line, (size_t)(at - line), local, strlen(local)))
			return true;
	}
	return false;
}

/* A recent list may lack a new connection, so only a fresh one can show its end. */
static bool is_established(struct clock_connections *c, const struct clock_socket *s,
			   int64_t real_ns)
{
	const int64_t recent_ns = real_ns - LIST_AGE_MAX_NS;

	return is_listed_as_established(socket_list(&c->streams, "tcp", recent_ns, real_ns), s) ||
	       is_listed_as_established(socket_list(&c->streams, "tcp", real_ns, real_ns), s);
}

static bool is_bound(const char *list, clock_address address)
{
	char text[16];

	return strstr(list, listed(address, text)) ||
	       strstr(list, listed(clock_port(address), text));
}

void clock_connections_clear(struct clock_connections *c)
{
	free(c->streams.text);
	free(c->datagrams.text);
	*c = (struct clock_connections){};
}

/* ---- peers --------------------------------------------------------------------------- */

static const char *address_text(clock_address address, char text[static 32])
{
	const uint32_t ip = clock_ip(address);

	if (!address)
		return "a Unix socket";
	if (ip == CLOCK_OTHER_IPV6)
		return "an IPv6 address";
	snprintf(text, 32, "%u.%u.%u.%u:%u", ip >> 24, ip >> 16 & 255, ip >> 8 & 255, ip & 255,
		 clock_port(address));
	return text;
}

/* The kernel decides: a connection outlives its socket in a node without power and in a relay's
 * bridge, and a program can close a socket without the library's knowledge. */
static bool is_connected_client(struct clock_connections *c, struct clock_socket *s,
				int64_t real_ns)
{
	if (!s->pid || s->peer_kind != CLOCK_PEER_CLIENT)
		return false;
	if (s->peer ? is_established(c, s, real_ns) : s->pid != CLOCK_ORPHAN)
		return true;
	s->peer_kind = CLOCK_PEER_FOLLOWS;
	if (s->pid == CLOCK_ORPHAN)
		clock_socket_free(s);
	c->lingers_real_ns = real_ns + LINGER_NS;
	return false;
}

/* On this machine, a peer is there while it has its socket. */
static bool is_present(struct clock_connections *c, const struct clock_page *page,
		       const struct clock_peer *peer, int64_t real_ns)
{
	if (clock_follower_at(page, false, peer->address))
		return false;
	if (!clock_is_loopback(peer->address))
		return real_ns < peer->held_real_ns;
	if (is_bound(socket_list(&c->datagrams, "udp", real_ns - LIST_AGE_MAX_NS, real_ns),
		     peer->address))
		return true;
	/* Media can go to a closed port all the time, but a sender may be newer than that list. */
	return peer->has_sent &&
	       is_bound(socket_list(&c->datagrams, "udp", real_ns, real_ns), peer->address);
}

/* One that has sent something comes before one that may still answer. */
static const struct clock_peer *datagram_peer(struct clock_connections *c, struct clock_page *page,
					      int64_t real_ns)
{
	const struct clock_peer *found = nullptr;

	if (!page->has_peers)
		return nullptr;
	page->has_peers = false;
	for (struct clock_peer *p = page->peers; p < page->peers + CLOCK_PEERS_MAX; p++) {
		/* The entry of a silent peer stays, so that it is not waited for again. */
		if (!p->address || (!p->has_sent && real_ns >= p->held_real_ns))
			continue;
		if (!is_present(c, page, p, real_ns))
			p->address = 0;
		else if (!found || p->has_sent)
			found = p;
	}
	if (found)
		page->has_peers = true;
	return found;
}

enum clock_peer_kind clock_outside_peer(struct clock_connections *c, struct clock_page *page,
					int64_t real_ns, char *why, size_t size)
{
	const struct clock_socket *awaited = nullptr;
	char peer[32], local[32];

	for (struct clock_socket *s = page->sockets; s < page->sockets + page->sockets_n; s++) {
		if (is_connected_client(c, s, real_ns)) {
			snprintf(why, size,
				 "a program that Rehome did not start is connected to %s",
				 address_text(s->local, local));
			return CLOCK_PEER_CLIENT;
		}
		if (clock_awaits_server(s, real_ns))
			awaited = s;
	}

	const struct clock_peer *datagrams = datagram_peer(c, page, real_ns);

	if (datagrams && datagrams->has_sent) {
		snprintf(why, size, "a phone or program that Rehome did not start is at %s",
			 address_text(datagrams->address, peer));
		return CLOCK_PEER_CLIENT;
	}
	if (awaited || datagrams) {
		snprintf(why, size, "a program may be waiting for an answer from %s",
			 address_text(awaited ? awaited->peer : datagrams->address, peer));
		return CLOCK_PEER_SERVER;
	}
	if (real_ns < page->locked_real_ns) {
		snprintf(why, size, "a program that Rehome did not start holds a lock on a file");
		return CLOCK_PEER_SERVER;
	}
	if (real_ns < c->lingers_real_ns) {
		snprintf(why, size, "a program that Rehome did not start may connect again");
		return CLOCK_PEER_SERVER;
	}
	return CLOCK_PEER_FOLLOWS;
}
