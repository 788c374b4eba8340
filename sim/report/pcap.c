#include "sim/report/pcap.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sdl/view/sip_traffic.h"
#include "sim/report/report_private.h"

#define LINKTYPE_RAW 101 /* packets begin with the IP header */
#define PACKET_MAX   65535

enum { IP_HEADER = 20, UDP_HEADER = 8, TCP_HEADER = 20 };
enum { FIN = 1, SYN = 2, RST = 4, PSH = 8, ACK = 16 };
enum side { LOCAL, REMOTE };

struct connection {
	UT_hash_handle hh;
	uint64_t key; /* node and socket */
	struct sdl_flow flow;
	bool established;
	uint32_t next[2]; /* the sequence number of each side */
	uint8_t *early;	  /* what was sent while it was connecting */
	size_t early_n;
};

struct capture {
	FILE *out;
	int64_t now_ns; /* since 1970 */
	struct connection *connections;
	uint32_t connections_made;
	uint16_t packet_id;
	struct pcap_summary summary;
};

/* ---- packets -------------------------------------------------------------------------------- */

static void put16(uint8_t *at, size_t value)
{
	at[0] = (uint8_t)(value >> 8);
	at[1] = (uint8_t)value;
}

static void put32(uint8_t *at, uint32_t value)
{
	put16(at, value >> 16);
	put16(at + 2, value);
}

static uint32_t add_words(uint32_t sum, const uint8_t *bytes, size_t len)
{
	for (size_t i = 0; i < len; i++)
		sum += i % 2 ? bytes[i] : (uint32_t)bytes[i] << 8;
	return sum;
}

static uint16_t checksum(uint32_t sum)
{
	while (sum >> 16)
		sum = (sum & 0xffff) + (sum >> 16);
	return (uint16_t)~sum;
}

/* Fills in the ports and the checksum of the transport header. */
static void write_packet(struct capture *c, const struct sdl_flow *flow, enum side sender,
			 uint8_t *header, const uint8_t *bytes, size_t len)
{
	const struct sdl_address from = sender == LOCAL ? flow->local : flow->remote;
	const struct sdl_address to = sender == LOCAL ? flow->remote : flow->local;
	const uint8_t protocol = flow->tcp ? IPPROTO_TCP : IPPROTO_UDP;
	const uint32_t header_len = flow->tcp ? TCP_HEADER : UDP_HEADER;
	const uint32_t total = IP_HEADER + header_len + (uint32_t)len;
	const uint32_t record[] = { (uint32_t)(c->now_ns / 1000000000),
				    (uint32_t)(c->now_ns % 1000000000 / 1000), total, total };
	uint8_t ip[IP_HEADER] = { [0] = 0x45, [6] = 0x40, [8] = 64, [9] = protocol };
	uint16_t sum;

	put16(ip + 2, total);
	put16(ip + 4, ++c->packet_id);
	put32(ip + 12, from.ip);
	put32(ip + 16, to.ip);
	put16(ip + 10, checksum(add_words(0, ip, IP_HEADER)));
	put16(header, from.port);
	put16(header + 2, to.port);
	sum = checksum(add_words(protocol + total - IP_HEADER, ip + 12, 8) +
		       add_words(0, header, header_len) + add_words(0, bytes, len));
	put16(header + (flow->tcp ? 16 : 6), sum || flow->tcp ? sum : 0xffff);
	fwrite(record, sizeof(record), 1, c->out);
	fwrite(ip, sizeof(ip), 1, c->out);
	fwrite(header, header_len, 1, c->out);
	if (len)
		fwrite(bytes, len, 1, c->out);
	c->summary.payloads += len > 0;
}

static void write_datagram(struct capture *c, const SocketEvent *event, enum side sender)
{
	const struct sdl_flow flow = sdl_flow_of(event);
	uint8_t udp[UDP_HEADER] = { 0 };

	put16(udp + 4, UDP_HEADER + event->bytes.len);
	write_packet(c, &flow, sender, udp, event->bytes.data, event->bytes.len);
}

static void write_segment(struct capture *c, struct connection *k, enum side sender, uint8_t flags,
			  const uint8_t *bytes, size_t len)
{
	uint8_t tcp[TCP_HEADER] = { [12] = TCP_HEADER / 4 << 4, [13] = flags };

	put32(tcp + 4, k->next[sender]);
	put32(tcp + 8, flags & ACK ? k->next[!sender] : 0);
	put16(tcp + 14, UINT16_MAX); /* the window */
	k->next[sender] += (uint32_t)len + ((flags & (SYN | FIN)) != 0);
	write_packet(c, &k->flow, sender, tcp, bytes, len);
}

/* ---- connections ---------------------------------------------------------------------------- */

static void write_data(struct capture *c, struct connection *k, enum side sender,
		       const uint8_t *bytes, size_t len)
{
	for (size_t at = 0, n; at < len; at += n) {
		n = len - at < SDL_SOCKET_DATA_MAX ? len - at : SDL_SOCKET_DATA_MAX;
		write_segment(c, k, sender, PSH | ACK, bytes + at, n);
		write_segment(c, k, !sender, ACK, NULL, 0);
	}
}

static void establish(struct capture *c, struct connection *k, const SocketEvent *event)
{
	const enum side client = event->socket & SDL_SOCKET_ACCEPTED ? REMOTE : LOCAL;

	k->established = true;
	k->flow = sdl_flow_of(event);
	/* A new connection between the same ports must not look like a retransmission. */
	k->next[LOCAL] = k->next[REMOTE] = ++c->connections_made * 0x01000193u;
	write_segment(c, k, client, SYN, NULL, 0);
	write_segment(c, k, !client, SYN | ACK, NULL, 0);
	write_segment(c, k, client, ACK, NULL, 0);
	write_data(c, k, LOCAL, k->early, k->early_n);
}

static void write_end(struct capture *c, struct connection *k, bool failed)
{
	write_segment(c, k, REMOTE, (failed ? RST : FIN) | ACK, NULL, 0);
	if (failed)
		return;
	write_segment(c, k, LOCAL, FIN | ACK, NULL, 0);
	write_segment(c, k, REMOTE, ACK, NULL, 0);
}

static void keep_early(struct connection *k, const ProtobufCBinaryData *bytes)
{
	k->early = checked_realloc(k->early, k->early_n + bytes->len);
	memcpy(k->early + k->early_n, bytes->data, bytes->len);
	k->early_n += bytes->len;
}

static struct connection *connection_of(struct capture *c, uint8_t node, uint32_t socket)
{
	const uint64_t key = (uint64_t)node << 32 | socket;
	struct connection *k;

	HASH_FIND(hh, c->connections, &key, sizeof(key), k);
	if (k)
		return k;
	k = checked_calloc(1, sizeof(*k));
	k->key = key;
	HASH_ADD(hh, c->connections, key, sizeof(k->key), k);
	return k;
}

static void forget(struct capture *c, struct connection *k)
{
	HASH_DEL(c->connections, k);
	free(k->early);
	free(k);
}

/* Node 0 means all nodes. */
static void forget_node(struct capture *c, uint8_t node)
{
	struct connection *k, *next;

	HASH_ITER (hh, c->connections, k, next)
		if (!node || k->key >> 32 == node)
			forget(c, k);
}

static void on_tcp(struct capture *c, const struct sdl_record_entry *e, const SocketEvent *event)
{
	const enum side sender = e->number == SIG_SocketSend ? LOCAL : REMOTE;
	struct connection *k = connection_of(c, e->node, event->socket);

	if (e->number == SIG_SocketDown) {
		if (k->established)
			write_end(c, k, event->text != NULL);
		forget(c, k);
		return;
	}
	/* A connection has no local port until it is up. */
	if (!k->established && event->local_port)
		establish(c, k, event);
	if (k->established)
		write_data(c, k, sender, event->bytes.data, event->bytes.len);
	else if (event->bytes.len)
		keep_early(k, &event->bytes);
}

/* ---- entries -------------------------------------------------------------------------------- */

static void on_entry(struct capture *c, const struct sdl_record_entry *e)
{
	SocketEvent *event = e->kind == SDL_REC_LOST ? NULL : sdl_socket_event_of(e);

	if (e->kind == SDL_REC_START)
		forget_node(c, e->node);
	if (!event)
		return;
	if (event->tcp && event->remote_port)
		on_tcp(c, e, event);
	else if (event->bytes.len && event->bytes.len <= SDL_SOCKET_DATA_MAX)
		write_datagram(c, event, e->number == SIG_SocketSend ? LOCAL : REMOTE);
	socket_event__free_unpacked(event, NULL);
}

struct pcap_summary pcap_write(FILE *out, const struct sdl_record *const *records, size_t n,
			       int64_t epoch_ns)
{
	const struct {
		uint32_t magic;
		uint16_t major, minor;
		uint32_t zone, accuracy, packet_max, link_type;
	} head = { 0xa1b2c3d4, 2, 4, 0, 0, PACKET_MAX, LINKTYPE_RAW };
	struct report_history history = { 0 };
	struct capture c = { .out = out };

	fwrite(&head, sizeof(head), 1, out);
	report_history_read(&history, &(struct sim_report){ .records = records, .records_n = n });
	for (size_t i = 0; i < history.n; i++) {
		c.now_ns = epoch_ns + history.items[i].at_ns;
		/* Simulated peers record the same packets a second time. */
		if (history.items[i].entry->app == SDL_APP_CALLMANAGER)
			on_entry(&c, history.items[i].entry);
	}
	c.summary.wrapped = history.lost > 0;
	forget_node(&c, 0);
	report_history_free(&history);
	return c.summary;
}
