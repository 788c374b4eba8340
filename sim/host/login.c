#include "sim/host/login.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/log/alarm_stamp.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/text.h"
#include "sim/host/barrier.h"
#include "sim/host/change.h"
#include "sim/host/fault/replication.h"
#include "sim/host/fault/wiring.h"
#include "sim/host/host_private.h"
#include "sim/host/process_types.h"

#define SECOND_NS INT64_C(1000000000)
#define RETRY_NS  (10 * SECOND_NS) /* for a login whose time is up, but that no node can end */

enum { MULTIPLE_ALLOWED, MULTIPLE_REFUSED, MULTIPLE_AUTO_LOGOUT };

const char *sim_login_text(enum sim_login_code code)
{
	switch (code) {
#define X(code, id, text)                                                                          \
	case SIM_LOGIN_##id:                                                                       \
		return text;
		SIM_LOGIN_CODES(X)
#undef X
	}
	return "unknown error";
}

void sim_login_describe(const struct sim_host *host, const struct sim_login_result *r, char *text,
			size_t size)
{
	static const char *const words[][2] = {
		[SIM_LOG_IN] = { "logged in at", "cannot log in at" },
		[SIM_LOG_OUT] = { "logged out of", "cannot log out of" },
		[SIM_HUNT_LOG_IN] = { "logged in to hunt groups at",
				      "cannot log in to hunt groups at" },
		[SIM_HUNT_LOG_OUT] = { "logged out of hunt groups at",
				       "cannot log out of hunt groups at" },
		[SIM_LOGIN_EXPIRE] = { "reached the time limit at", "cannot be logged out of" },
	};
	const struct sim_topology *t = host->options.topology;

	snprintf(text, size, "%s %s %s%s%s%s%s", *r->user ? r->user : "the user",
		 words[r->action][r->code != 0], r->phone, r->node ? " on " : "",
		 r->node && r->node <= t->nodes_n ? t->nodes[r->node - 1].name : "",
		 r->code ? ": " : "", r->code ? sim_login_text(r->code) : "");
}

static int64_t unix_ns(const struct sim_host *host)
{
	return sim_host_now(host) + (sim_host_is_virtual(host) ? ALARM_VIRTUAL_START_MS * 1000000
							       : sim_record_epoch_ns());
}

static void due(struct sim_host *host, int64_t in_ns)
{
	if (!host->login_due_ns || sim_host_now(host) + in_ns < host->login_due_ns)
		host->login_due_ns = sim_host_now(host) + in_ns;
}

static bool is_hunt(const struct sim_login_request *r)
{
	return r->action == SIM_HUNT_LOG_IN || r->action == SIM_HUNT_LOG_OUT;
}

bool sim_login_reaches(struct sim_host *host, const char *phone, uint8_t node)
{
	const struct sim_program *phones =
		sim_host_program_at(host, SIM_NODE_PHONES, SDL_APP_PHONES);
	const struct sim_program *server = sim_host_program_at(host, node, SDL_APP_CALLMANAGER);
	const struct sim_device *d =
		host->wan.used ? sim_topology_device(host->options.topology, phone) : NULL;
	const struct sim_site_pool *pool;

	if (d && sim_wan_between(host, sim_wan_site_of_device(host, d, &pool),
				 sim_wan_site_of(host, node)))
		return false;
	if (phones && server &&
	    (sim_host_is_blocked(host, phones, server) ||
	     sim_host_is_blocked(host, server, phones)))
		return false;
	return !sim_host_is_unplugged(host, phone) && sim_host_nodes_connected(host, node, node);
}

/* Where the management service is activated, its program stands for the web server. */
static bool takes_logins(struct sim_host *host, uint8_t node)
{
	const struct sim_program *p = sim_host_program_at(host, node, SDL_APP_MANAGEMENT);

	return sim_host_nodes_connected(host, node, node) &&
	       (!p || p->deactivated || (p->state != SIM_DOWN && p->state != SIM_FROZEN));
}

static enum sim_login_code find_node(struct sim_host *host, const struct sim_login_request *r,
				     uint8_t *node)
{
	const bool hunt = is_hunt(r);
	uint8_t nodes[DB_NODES_MAX] = { r->node ? r->node : r->registered };
	int n = 1;

	if (!r->node && r->registered > SDL_NODES_MAX)
		return SIM_LOGIN_SRST;
	if (!r->node && !hunt)
		n = db_login_nodes(host->options.db, r->phone, nodes, NULL);
	for (int i = 0; i < n && nodes[i] && !*node; i++)
		if ((hunt || takes_logins(host, nodes[i])) &&
		    (r->node || sim_login_reaches(host, r->phone, nodes[i])))
			*node = nodes[i];
	return *node   ? SIM_LOGIN_OK
	       : hunt  ? SIM_LOGIN_UNREGISTERED
	       : n < 0 ? SIM_LOGIN_DATABASE
	       : n     ? SIM_LOGIN_NO_HOST
		       : SIM_LOGIN_NO_SERVICE;
}

static enum sim_login_code code_of(int rc, enum sim_login_code not_found)
{
	return rc == DB_ENOTFOUND ? not_found : rc < 0 ? SIM_LOGIN_DATABASE : SIM_LOGIN_OK;
}

/* With a host, it logs the end of each login. Otherwise, it only reports that there is one. */
static int found(void *host, const struct db_login *login)
{
	if (host)
		sim_fault_log(host, FAULT_USER, .a = login->phone);
	return !host;
}

static enum sim_login_code log_in(struct sim_host *host, struct db *db,
				  const struct sim_login_request *r, struct db_login *l)
{
	const bool occupied = *l->user;
	struct param_set params;
	struct db_user user;
	int64_t multiple, limit_s;
	int rc = db_user_by_id(db, r->user, &user, NULL);

	if (rc || user.application)
		return code_of(rc ? rc : DB_ENOTFOUND, SIM_LOGIN_NO_USER);
	if (!l->enabled || occupied)
		return occupied ? SIM_LOGIN_OCCUPIED : SIM_LOGIN_DISABLED;
	if ((rc = db_login_profile(db, r->user, r->profile, l->profile, NULL)))
		return code_of(rc, SIM_LOGIN_NO_PROFILE);
	sim_host_params(host, (uint8_t)l->node, &params);
	multiple = param_value(&params, PARAM_MULTIPLE_LOGINS);
	limit_s = param_value(&params, PARAM_ENFORCE_LOGIN_TIME) * 60 *
		  param_value(&params, PARAM_MAXIMUM_LOGIN_TIME);
	if (multiple != MULTIPLE_ALLOWED &&
	    (rc = db_each_login(db, r->user, NULL, found,
				multiple == MULTIPLE_REFUSED ? NULL : host, NULL)))
		return rc > 0 ? SIM_LOGIN_ELSEWHERE : SIM_LOGIN_DATABASE;
	if (multiple == MULTIPLE_AUTO_LOGOUT && db_end_logins(db, l->pkid, r->user, NULL))
		return SIM_LOGIN_DATABASE;
	snprintf(l->user, sizeof(l->user), "%s", r->user);
	l->since_s = unix_ns(host) / SECOND_NS;
	l->duration_s =
		r->duration_s && (!limit_s || r->duration_s < limit_s) ? r->duration_s : limit_s;
	if (l->duration_s)
		due(host, (l->since_s + l->duration_s) * SECOND_NS - unix_ns(host));
	return code_of(db_set_login(db, l, NULL), SIM_LOGIN_DATABASE);
}

static enum sim_login_code serve(struct sim_host *host, const struct sim_login_request *r,
				 struct sim_login_result *result)
{
	struct db *db = sim_host_database(host, result->node);
	struct db_login l;
	enum sim_login_code code;

	if (db_begin(db, NULL) < 0)
		return SIM_LOGIN_DATABASE;
	code = code_of(db_login_of(db, r->phone, &l, NULL), SIM_LOGIN_NO_DEVICE);
	l.node = result->node;
	if (!code && r->action == SIM_LOG_IN)
		code = log_in(host, db, r, &l);
	else if (!code && is_hunt(r))
		code = code_of(db_set_hunt_logout(db, l.pkid, r->action == SIM_HUNT_LOG_OUT, NULL),
			       SIM_LOGIN_DATABASE);
	else if (!code)
		code = *l.user ? code_of(db_end_logins(db, l.pkid, NULL, NULL), SIM_LOGIN_DATABASE)
			       : SIM_LOGIN_VACANT;
	if (code || db_commit(db, NULL) < 0) {
		db_rollback(db);
		return code ? code : SIM_LOGIN_DATABASE;
	}
	memcpy(result->user, l.user, sizeof(l.user));
	memcpy(result->profile, l.profile, sizeof(l.profile));
	if (!is_hunt(r)) {
		sim_fault_log(host, FAULT_USER, .a = l.phone, .b = r->user);
		sim_change_add(host, SIM_CHANGE(CHANGE_LINES, .name = l.phone, .on = true));
	}
	return SIM_LOGIN_OK;
}

/* The node's CallManager raises it, if that is running. */
static void raise_alarm(struct sim_host *host, struct sim_login_result *r)
{
	struct sim_program *p = sim_host_program_at(host, r->node, SDL_APP_CALLMANAGER);
	CdrAlarm ind = CDR_ALARM__INIT;
	struct sim_error ignored;

	ind.alarm = ALARM_EMRequestRefused;
	ind.reason = (char *)(uintptr_t)sim_login_text(r->code);
	ind.device = r->phone;
	ind.user = r->user;
	if (p && p->state == SIM_READY)
		sim_host_post(host, p, CM_CC, SIG_CdrAlarmInd, &ind, &ignored);
}

const struct sim_login_result *sim_login(struct sim_host *host, const struct sim_login_request *r)
{
	struct sim_login_result *result = checked_calloc(1, sizeof(*result)), *old;
	char text[SIM_NOTE_SIZE];
	struct sim_error ignored;

	sim_host_replicate(host, &ignored);
	result->action = r->action;
	result->at_ns = sim_host_now(host);
	snprintf(result->phone, sizeof(result->phone), "%s", r->phone);
	snprintf(result->user, sizeof(result->user), "%s", r->user ? r->user : "");
	result->code = find_node(host, r, &result->node);
	if (!result->code)
		result->code = serve(host, r, result);
	if (result->node && result->node <= DB_NODES_MAX && r->action <= SIM_LOG_OUT) {
		struct sim_login_counts *counts = &host->login_counts[result->node];

		counts->attempts++;
		*(r->action == SIM_LOG_IN ? &counts->logins : &counts->logouts) += !result->code;
	}
	HASH_REPLACE_STR(host->logins, phone, result, old);
	free(old);
	if (result->code)
		sim_fault_log(host, FAULT_LOGIN_FAILED, .a = result->phone, .b = result->user);
	sim_login_describe(host, result, text, sizeof(text));
	sim_host_note(host, FAULT_LOGIN, "%s", text);
	if (!result->code)
		sim_host_poke(host);
	else if (result->node)
		raise_alarm(host, result);
	return result;
}

struct sim_login_counts sim_login_counts(const struct sim_host *host, uint8_t node)
{
	return host->login_counts[node];
}

const struct sim_login_result *sim_login_last(const struct sim_host *host, const char *phone)
{
	const struct sim_login_result *result;

	HASH_FIND_STR(host->logins, phone, result);
	return result;
}

bool sim_login_state(const struct sim_host *host, const char *phone, char *text, size_t size)
{
	const struct sim_login_result *last = sim_login_last(host, phone);
	struct db *db = sim_host_database(host, last ? last->node : 0);
	struct sdl_text t = sdl_text_in(text, size);
	struct db_login l = { .node = 0 };

	if (db && db_login_of(db, phone, &l, NULL) == 0 && *l.user)
		sdl_text_put(&t, "%s is logged in with the device profile %s.", l.user, l.profile);
	if (l.hunt_logout)
		sdl_text_put(&t, "%sThe phone is logged out of hunt groups.", *l.user ? " " : "");
	return *l.user || l.hunt_logout;
}

/* Each node that is up ends the logins that it knows of. */
void sim_login_advance(struct sim_host *host)
{
	const struct sim_topology *t = host->options.topology;

	host->login_due_ns = 0;
	for (uint8_t node = 1; host->options.db && node <= t->nodes_n; node++) {
		struct db_login l;
		const struct sim_login_request r = { .action = SIM_LOGIN_EXPIRE,
						     .phone = l.phone,
						     .node = node };
		int rc;

		while (*t->nodes[node - 1].name &&
		       (rc = db_login_ending(sim_host_database(host, node), &l, NULL)) !=
			       DB_ENOTFOUND) {
			const int64_t left_ns =
				rc ? 0 : (l.since_s + l.duration_s) * SECOND_NS - unix_ns(host);

			if (rc || left_ns > 0 || !takes_logins(host, node) ||
			    sim_login(host, &r)->code) {
				due(host, left_ns > 0 ? left_ns : RETRY_NS);
				break;
			}
		}
	}
}

void sim_login_free(struct sim_host *host)
{
	struct sim_login_result *r = host->logins;

	HASH_CLEAR(hh, host->logins);
	for (struct sim_login_result *next; r; r = next) {
		next = r->hh.next;
		free(r);
	}
}
