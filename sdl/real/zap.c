/*
 * zap.c - tells libzmq whose key a CURVE client has (ZeroMQ RFC 27). One responder for all sockets of
 * the program; in the program's own loop, so a frozen program lets nobody in.
 */
#include <stdio.h>
#include <string.h>
#include <zmq.h>

#include "sdl/real/host.h"

enum { VERSION, REQUEST_ID, DOMAIN, ADDRESS, IDENTITY, MECHANISM, CREDENTIALS, PARTS };

int zap_open(struct sdl_real *r, char *why, size_t why_size)
{
	r->zap.socket = socket_new(r, ZMQ_REP);
	if (r->zap.socket && !zmq_bind(r->zap.socket, "inproc://zeromq.zap.01") &&
	    !real_watch(r, &r->zap.source, socket_fd(r->zap.socket))) {
		r->zap.source.ready = true;
		return 0;
	}
	snprintf(why, why_size, "cannot create the authentication socket: %s",
		 zmq_strerror(zmq_errno()));
	return -1;
}

/* The parts of one request, as far as they are wanted. How many there were; 0 = no request. */
static int read_request(void *socket, char request_id[64], uint8_t key[KEY_SIZE + 1], int *key_len)
{
	int more = 1;
	size_t size = sizeof(more);
	int parts = 0;

	*key_len = 0;
	request_id[0] = '\0';
	while (more) {
		uint8_t part[64];
		int n = zmq_recv(socket, part, sizeof(part) - 1, ZMQ_DONTWAIT);

		if (n < 0)
			return 0;
		n = n < (int)sizeof(part) - 1 ? n : (int)sizeof(part) - 1;
		part[n] = '\0';
		if (parts == REQUEST_ID)
			snprintf(request_id, 64, "%s", (const char *)part);
		if (parts == CREDENTIALS && n == KEY_SIZE) {
			memcpy(key, part, KEY_SIZE);
			*key_len = n;
		}
		parts++;
		if (zmq_getsockopt(socket, ZMQ_RCVMORE, &more, &size))
			return 0;
	}
	return parts;
}

/* A name and a value, as ZMTP has metadata: which key it is goes with each message. */
static size_t property(const uint8_t key[KEY_SIZE], uint8_t *out)
{
	const uint8_t name_len = sizeof(KEY_PROPERTY) - 1;
	char hex[KEY_HEX];

	key_hex(key, hex);
	out[0] = name_len;
	memcpy(out + 1, KEY_PROPERTY, name_len);
	memset(out + 1 + name_len, 0, 3);
	out[4 + name_len] = KEY_HEX - 1;
	memcpy(out + 5 + name_len, hex, KEY_HEX - 1);
	return 5u + name_len + KEY_HEX - 1;
}

static void answer(void *socket, const char *request_id, const char *owner,
		   const uint8_t key[KEY_SIZE])
{
	const char *const parts[] = { "1.0", request_id, owner ? "200" : "400",
				      owner ? "OK" : "this key is not known here",
				      owner ? owner : "" };
	const int n = sizeof(parts) / sizeof(parts[0]);
	uint8_t metadata[16 + KEY_HEX];

	for (int i = 0; i < n; i++)
		zmq_send(socket, parts[i], strlen(parts[i]), ZMQ_DONTWAIT | ZMQ_SNDMORE);
	zmq_send(socket, metadata, owner ? property(key, metadata) : 0, ZMQ_DONTWAIT);
}

void zap_requests(struct sdl_real *r)
{
	char request_id[64], owner[KEY_OWNER];
	uint8_t key[KEY_SIZE + 1];
	int key_len;

	while (r->zap.source.ready && socket_readable(r->zap.socket)) {
		int parts = read_request(r->zap.socket, request_id, key, &key_len);
		bool known = parts == PARTS && key_len == KEY_SIZE && key_owner(r, key, owner);

		answer(r->zap.socket, request_id, known ? owner : NULL, key);
	}
	r->zap.source.ready = false;
}

void zap_close(struct sdl_real *r)
{
	if (!r->zap.socket)
		return;
	real_unwatch(r, &r->zap.source);
	zmq_close(r->zap.socket);
	r->zap.socket = NULL;
}
