/*
 * web.h - pages for the browsers of this machine, over HTTP or HTTPS.
 *
 * A server has a table of routes and lives in its owner's loop: it has no threads, and blocks on
 * nothing.
 *
 *	static const struct web_route routes[] = {
 *		{ "GET", "/", .text = page, .type = "text/html; charset=utf-8" },
 *		{ "POST", "/dial", .handler = on_dial },
 *		{ "GET", "/events", .handler = on_events, .access = WEB_TOKEN },
 *		{ 0 }
 *	};
 *	web_new(&web, &(struct web_options){ .routes = routes, .arg = my }, &err)
 *	poll for web_fd(web), then web_dispatch(web)	or web_serve(web), which does both till SIGTERM
 *	web_destroy(&web)
 *
 * A handler answers with web_answer, at once or later; by its id, for whoever asked may be gone: then
 * nothing happens. Or it makes the request a stream of server-sent events (web_follow), which gets what
 * web_tell tells its channel.
 *
 * With the option `threads`, each connection has its own thread instead. Handlers then run
 * concurrently, may block, and must answer before they return. There is nothing to dispatch, and there
 * are no server-sent events.
 *
 * What protects it, without anything for a route to do:
 *  - It binds only to 127/8 or to an address that the user gave with --listen, and uses HTTPS there.
 *  - A request whose Host is not this server's address or localhost is refused: a name that somebody
 *    has resolve to 127.0.0.1 makes his page no page of ours.
 *  - What changes something (all methods but GET and HEAD) needs the token of the run, in the header
 *    X-Rehome-Token, and an Origin, if there is one, that is this server. Routes with a login of their
 *    own say WEB_OPEN; the Origin is looked at all the same.
 *  - A `published` server is reached by names and ports that it cannot know, so it accepts any Host.
 *    The Origin must then match the Host, and every handler needs the token, for GET too. A WEB_OPEN
 *    handler must check a secret of its own.
 *  - Pages are served with a policy that runs no script and no style but the server's own files: no
 *    inline script, nothing from elsewhere, in nobody's frame.
 *  - Size and time: 16 KiB of headers, body_max of body, 10 s for a client that does not go on, 30 s
 *    for an answer, 200 connections; a follower who is 8 MiB behind is let go (and connects anew).
 *
 * Pages are files beside the code that serves them, sim/FOLDER/page.html, .css, .js; the build makes a C
 * string of each: #include "page/FOLDER/page.html.inc".
 */
#ifndef SIM_WEB_WEB_H
#define SIM_WEB_WEB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "common/base/public_address.h"
#include "sim/base/error.h"

struct web;

/* Valid while its handler runs; the id beyond that. */
struct web_request {
	struct web *web;
	uint64_t id;
	const char *method;
	const char *path;
	const char *query; /* after the ?, not decoded; NULL if there is no ? */
	const char *body;  /* ends in a zero that does not count */
	size_t body_n;
};

typedef void web_handler(void *arg, const struct web_request *request);

enum web_access {
	WEB_BY_METHOD, /* GET is free, the others need the token */
	WEB_TOKEN, /* needs it in any case: in the header, or ?token= where a page can set none */
	WEB_OPEN,  /* needs none */
	/* Needs none, and pages of other sites may post to it. The handler must not act on a cookie. */
	WEB_ANY_ORIGIN,
};

/* A table of them ends with an empty one. */
struct web_route {
	const char *method; /* "GET" serves HEAD too; "*" serves all methods */
	const char *path;   /* "/a/b", or "/a/" and a star: all that begins so */
	web_handler *handler;
	enum web_access access;
	const char *type; /* without a handler: this text, as it is */
	const char *text;
	enum web_body { WEB_RAW, WEB_XML, WEB_FORM } body; /* see web_content */
};

#define WEB_TOKEN_SIZE 33
/* The certificate of a directory's authority. The first server that needs it creates it. */
#define WEB_AUTHORITY_FILE "ca.pem"

struct web_options {
	const char *address;		       /* "127.1.0.2"; NULL = 127.0.0.1 */
	uint16_t port;			       /* 0 = one that is free */
	const struct public_addresses *listen; /* what is allowed besides 127/8; may be NULL */
	/* For other machines and forwarded ports: the address may be any of this machine, or 0.0.0.0
	 * for all. For 0.0.0.0, web_address has `name`, by default the machine's host name. */
	bool published;
	const struct web_route *routes;
	void *arg;	      /* of the handlers */
	size_t body_max;      /* 0 = 64 KiB */
	unsigned clients_max; /* connections, without threads; 0 = 200 */
	/* Of an earlier server, whose pages are to work with this one; NULL = a new one, by chance. */
	const char *token;
	/* HTTPS, with a certificate made now for that address and localhost; web_certificate has it. */
	bool https;
	/* Any address but loopback implies https, unless the protocol is plain in CUCM too. */
	bool plain;
	/* Of an earlier server at that address, so that browsers need not accept a new certificate. */
	const char *certificate, *key;
	const char *tls_min; /* "1.0" to "1.3"; NULL = "1.0" */
	/* A directory whose certificate authority signs that certificate; see WEB_AUTHORITY_FILE. By
	 * default it is self-signed. */
	const char *authority;
	const char *name; /* a further host name of this server, or NULL */
	bool threads;
	/* Serve plain HTTP on this Unix socket, for web_relay in the server that has the address. */
	const char *socket;
};

/* 0, or -1 with *err. */
int web_new(struct web **web, const struct web_options *options, struct sim_error *err);
/* Whoever still waits or follows is let go. */
void web_destroy(struct web **web);

/* "https://127.1.0.2:8443" */
const char *web_address(const struct web *web);
/* The token of this server, made by chance. A page learns it from its address, as
 * http://127.0.0.1:PORT/#TOKEN: what stands behind # is sent to nobody. */
const char *web_token(const struct web *web);
/* PEM, for clients that want to know whom they talk to; NULL without https. */
const char *web_certificate(const struct web *web);
const char *web_key(const struct web *web);

/* The authority's certificate, allocated; NULL with *err. */
char *web_authority(const char *dir, struct sim_error *err);

/* Becomes readable when there is something to do. */
int web_fd(const struct web *web);
void web_dispatch(struct web *web);
/* Dispatches until SIGINT or SIGTERM, which the caller has blocked (web_hold_signals, before any
 * thread starts). */
void web_hold_signals(void);
void web_serve(struct web *web);

/* ---- what handlers ask ---------------------------------------------------------------- */
/* NULL if there is no such header. Valid while the handler runs. */
const char *web_header(const struct web_request *request, const char *name);

/* Checks a Content-Type, which may be NULL, and converts the allocated body from its charset to UTF-8.
 * Converted XML begins with a byte order mark, which overrides its declaration. A body that is not
 * valid in the charset is left to its parser. Returns NULL, or the message for status 415. */
const char *web_content(enum web_body kind, const char *type, char **body, size_t *n);
/* Returns the prefix and the converted text, allocated and terminated, and changes *n. Returns NULL with
 * errno EILSEQ if the text is invalid, or with another value if the encoding is unknown. */
char *web_to_utf8(const char *encoding, const char *prefix, const char *text, size_t *n);

/* The client's IPv4 address, in host byte order. */
uint32_t web_client(const struct web_request *request);

/* ---- what they answer ----------------------------------------------------------------- */
struct web_answer {
	unsigned status;  /* 0 = 200 */
	const char *type; /* NULL = "text/plain; charset=utf-8" */
	const char *text; /* copied; NULL = nothing */
	size_t size;	  /* 0 = up to its end */
	struct {
		const char *name, *value;
	} headers[4]; /* further ones: Location, WWW-Authenticate ... */
};
void web_answer(struct web *web, uint64_t id, const struct web_answer *answer);
/* A sentence with its status. */
void web_say(const struct web_request *request, unsigned status, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* With threads: passes the request to the server at that Unix socket, and answers as that does.
 * Returns 0, or an errno value if nothing has been answered. */
int web_relay(const struct web_request *request, const char *path);

/* A listening socket that does not block, or -1 with errno. */
int web_open_socket(const void *address, unsigned size);

/* ---- server-sent events ---------------------------------------------------------------- */
/* Only in a handler: the answer is a stream that follows the channel from now on. */
void web_follow(const struct web_request *request, const char *channel);
/* An event of that name for all who follow the channel; it is kept once, however many they are. */
void web_tell(struct web *web, const char *channel, const char *event, const char *data);
/* For one follower alone: what it has to know first. */
void web_tell_one(struct web *web, uint64_t id, const char *event, const char *data);
size_t web_followers(const struct web *web, const char *channel);

#endif
