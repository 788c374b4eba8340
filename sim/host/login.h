/*
 * login.h - the Extension Mobility service, and hunt group logins (EXM).
 *
 * The service belongs to a node's web server, not to its CallManager, so the harness plays it. A request
 * is one transaction on the database of the node that takes it; replication.h carries it to the others.
 * Commands, scenarios, the login API and AXL all end in sim_login().
 */
#ifndef SIM_HOST_LOGIN_H
#define SIM_HOST_LOGIN_H

#include <uthash.h>

#include "common/db/db_login.h"
#include "sim/host/host.h"

/* X(code, ID, text). Codes below 100 are those of CUCM's login API. With the others, no node answers. */
#define SIM_LOGIN_CODES(X)                                                                         \
	X(0, OK, "done")                                                                           \
	X(6, DATABASE, "the database is locked or full")                                           \
	X(11, NO_DEVICE, "there is no such phone")                                                 \
	X(12, NO_PROFILE, "the user has no such device profile")                                   \
	X(18, OCCUPIED, "a user is already logged in at the phone")                                \
	X(19, VACANT, "nobody is logged in at the phone")                                          \
	X(22, DISABLED, "Extension Mobility is not enabled on the phone")                          \
	X(23, NO_USER, "there is no such end user")                                                \
	X(25, ELSEWHERE, "the user is logged in at another phone")                                 \
	X(100, NO_HOST, "host not found: no node in the phone's login URLs answers")               \
	X(101, NO_SERVICE, "the phone is not subscribed to a login service")                       \
	X(102, SRST, "the phone is in SRST")                                                       \
	X(103, UNREGISTERED, "the phone is not registered")
enum sim_login_code {
#define X(code, id, text) SIM_LOGIN_##id = (code),
	SIM_LOGIN_CODES(X)
#undef X
};
const char *sim_login_text(enum sim_login_code code);

enum sim_login_action {
	SIM_LOG_IN,
	SIM_LOG_OUT,
	SIM_HUNT_LOG_IN,
	SIM_HUNT_LOG_OUT,
	SIM_LOGIN_EXPIRE
};

struct sim_login_request {
	enum sim_login_action action;
	const char *phone;
	const char *user, *profile; /* of SIM_LOG_IN; without a profile, the user's default one */
	int64_t duration_s;	    /* 0 = only the service parameters limit it */
	uint8_t node;		    /* that an application asks; 0 = the phone itself asks */
	uint8_t registered; /* if the phone asks: its CallManager or SRST router; 0 = none */
};

struct sim_login_result {
	enum sim_login_action action;
	enum sim_login_code code;
	char phone[DB_NAME], user[DB_NAME], profile[DB_NAME];
	uint8_t node; /* that answered, or 0 */
	int64_t at_ns;
	UT_hash_handle hh;
};

#define SIM_LOGIN_CLASS "Cisco Extension Mobility" /* in PerfMon */
struct sim_login_counts {
	int64_t attempts, logins, logouts;
};
/* Of the requests that have reached a node since the cluster started. */
struct sim_login_counts sim_login_counts(const struct sim_host *host, uint8_t node);

/* Takes no time. The result is valid until the next request for that phone. */
const struct sim_login_result *sim_login(struct sim_host *host, const struct sim_login_request *r);
/* The latest result of a phone, or NULL. */
const struct sim_login_result *sim_login_last(const struct sim_host *host, const char *phone);
/* "alice logged in at SEP000000000001 on ccm2", or why not. */
void sim_login_describe(const struct sim_host *host, const struct sim_login_result *result,
			char *text, size_t size);
/* Says who is logged in, and whether the phone has left its hunt groups. False if neither. */
bool sim_login_state(const struct sim_host *host, const char *phone, char *text, size_t size);
/* Whether the phone would get an answer from that node's web server. */
bool sim_login_reaches(struct sim_host *host, const char *phone, uint8_t node);

/* ---- for sim/host ---- */
/* Ends the logins whose time is up, and sets host->login_due_ns. */
void sim_login_advance(struct sim_host *host);
void sim_login_free(struct sim_host *host);

#endif
