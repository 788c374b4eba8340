/* web_private.h - a request with its answer, for the files of this folder. */
#ifndef SIM_WEB_WEB_PRIVATE_H
#define SIM_WEB_WEB_PRIVATE_H

#include <stdatomic.h>
#include <uthash.h>

#include "common/library/http.h"
#include "sim/web/web.h"

#define WEB_CLIENTS_MAX 200
#define WEB_THREADS_MAX 500 /* instead of that, with threads */
#define WEB_ANSWER_NS	30000000000LL

/* One event, for all who are told it. */
struct told {
	unsigned refs;
	size_t n;
	char bytes[];
};

struct told_link {
	struct told *told;
	struct told_link *next;
};

struct follower {
	char channel[64]; /* "" = it follows nothing */
	struct told_link *first, *last;
	size_t offset; /* sent of the first */
	size_t behind; /* bytes that wait */
	bool gone;
};

struct visit {
	struct web_request request;
	char *target;  /* the path and query as they were sent */
	char *cookies; /* all Cookie headers, joined on first use */
	const struct web_route *route;
	struct MHD_Connection *connection;
	struct MHD_Response *response; /* what it gets when its turn comes */
	unsigned status;
	unsigned refused; /* a status: the handler is not asked */
	bool foreign;	  /* it is refused because of its Origin */
	bool asked;	  /* the handler has been */
	bool answered;
	bool suspended;
	char *body;
	size_t body_n;
	int64_t since_ns;
	struct follower follower;
	UT_hash_handle hh; /* by id */
};

struct web {
	const struct web_route *routes;
	void *arg;
	size_t body_max, clients_max;
	struct MHD_Daemon *daemon;
	struct visit *visits;
	_Atomic uint64_t last_id;
	int epoll, timer;
	int64_t swept_ns;
	atomic_bool ending;
	bool threads, published;
	struct web_peer *peers; /* with threads: the connections */
	atomic_uint busy;	/* with threads: requests whose response has not been sent yet */
	char name[256], socket[108];
	char ip[16];
	char address[272];
	char token[WEB_TOKEN_SIZE];
	char *certificate, *key;
};

int64_t web_now_ns(void);
void web_suspend(struct visit *visit);
void web_resume(struct visit *visit);
struct visit *web_visit(const struct web *web, uint64_t id);

/* guard.c: 0, or the status with which the request is refused before anything is done. */
unsigned web_guard(struct visit *visit);
/* The headers that all answers have. */
void web_guard_answer(const struct web *web, struct MHD_Response *response);

/* crowd.c */
void web_on_connection(void *arg, struct MHD_Connection *connection, void **context,
		       enum MHD_ConnectionNotificationCode code);
void web_in_handler(const struct visit *visit, bool inside);

/* stream.c */
void web_follower_free(struct follower *follower);
/* A line that says nothing, so that a follower who is gone is noticed. */
void web_follower_nudge(struct visit *visit);

/* certificate.c: the server's key and certificate, for its address, its name and localhost. */
int web_certificate_make(struct web *web, const char *authority, struct sim_error *err);

/* listen.c: sets web->daemon and web->address. */
int web_listen(struct web *web, const struct web_options *options, struct sim_error *err);
/* web.c: the callbacks of libmicrohttpd. */
void *web_on_target(void *arg, const char *target, struct MHD_Connection *connection);
enum MHD_Result web_on_request(void *arg, struct MHD_Connection *connection, const char *url,
			       const char *method, const char *version, const char *upload,
			       size_t *upload_size, void **visit);
void web_on_completed(void *arg, struct MHD_Connection *connection, void **visit,
		      enum MHD_RequestTerminationCode how);

#endif
