/* Validates and resolves the arguments of a check, and describes it. */
#include "sim/verb/expectation_private.h"

#include "callmanager/trunk/trunk_call.h"
#include "common/base/e164.h"
#include "sim/state/state.h"
#include "sim/topology/nearest.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"
#include "sim/traffic/traffic.h"
#include "sim/verb/device_number.h"
#include "sim/verb/outside.h"

const char *const sim_route_facts[ROUTE_FACTS] = { "gateway", "sent", "sent_calling" };

const char *sim_expected_name(enum sim_expected kind)
{
	static const char *const names[EXPECTED_KINDS] = { "wait_for_state", "wait_for_node",
							   "talk",	     "expect_preserved",
							   "expect_dropped", "expect_failover",
							   "wait_for_apps",  "expect_served" };

	return names[kind];
}

static int check_wanted(const struct sim_expectation *x, const struct sim_topology *t,
			struct sim_error *err)
{
	const char *name = sim_expected_name(x->kind);
	struct sim_nearest near;

	if (x->kind == EXPECT_STATE && state_named(x->wanted) == DISPLAY_CHANGING)
		return sim_blame(err, x->wanted,
				 "%s: there is no phone state '%s'; use IDLE, DIALING, RINGBACK, "
				 "RINGING, CONNECTED, ONHOLD, BUSY, REORDER or REMOTE",
				 name, x->wanted);
	if ((x->kind == EXPECT_NODE || x->kind == EXPECT_FAILOVER) &&
	    !sim_server_number(t, x->wanted))
		return sim_blame(err, x->wanted, "%s: there is no node '%s'%s", name, x->wanted,
				 sim_nearest_node(&near, t, x->wanted));
	return 0;
}

const char *sim_inbound_number(const struct sim_topology *t, const char *caller, const char *dialed,
			       char number[SIM_NAME_SIZE])
{
	const struct db_gateway *g = sim_topology_gateway(t, caller);
	const struct db_trunk *trunk = sim_topology_trunk(t, caller);
	TrunkConfig config = TRUNK_CONFIG__INIT;

	static_assert(SIM_NAME_SIZE >= CM_DN_SIZE, "a number fits");
	if (!g && !trunk)
		return dialed;
	config.has_significant_digits = true;
	config.significant_digits =
		(uint32_t)(g ? g->significant_digits : trunk->significant_digits);
	config.prefix = (char *)(g ? g->prefix : trunk->prefix);
	return cm_trunk_inbound_number(&config, dialed, number) ? number : dialed;
}

static int prepare_gateway(char *name, const struct sim_topology *t, struct sim_error *err)
{
	const char *gateway = sim_gateway_named(t, name);
	const char *known = gateway ? gateway : sim_outside_trunk(t, name);
	struct sim_nearest near;

	if (known)
		snprintf(name, SIM_NAME_SIZE, "%s", known);
	if (known || !*name || !strcmp(name, SIM_VALUE_ANY))
		return 0;
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < t->gateways_n; i++)
		sim_nearest_try(&near, t->gateways[i].name);
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		sim_nearest_try(&near, t->sip_trunks[i].name);
	return sim_blame(err, name, "talk: there is no gateway or trunk '%s'%s", name,
			 sim_nearest_hint(&near));
}

static int resolve_answerers(struct sim_expectation *x, const struct sim_topology *t, struct db *db,
			     struct sim_error *err)
{
	char names[2 * sizeof(x->answerers)] = "";
	struct sdl_text text = sdl_text_in(names, sizeof(names));

	for (char *rest = x->answerers, *word; (word = strtok_r(rest, ", ", &rest));) {
		const char *name = e164_plain(word);
		const struct sim_device *d;

		if (sim_phone_resolve(t, db, &name, err) < 0)
			return -1;
		d = sim_topology_device(t, name);
		if (!d || d->kind != SIM_PHONE)
			return sim_phone_unknown(t, name, err);
		sdl_text_put(&text, "%s%s", *names ? "," : "", d->name);
	}
	if (strlen(names) >= sizeof(x->answerers))
		return sim_blame(err, "answered_by", "talk: answered_by has too many phones");
	memcpy(x->answerers, names, strlen(names) + 1);
	return 0;
}

static int prepare_answerers(struct sim_expectation *x, const struct sim_topology *t, struct db *db,
			     struct sim_error *err)
{
	if (x->keys[strspn(x->keys, "0123456789*#")] && strcmp(x->keys, SIM_VALUE_ANY) != 0)
		return sim_blame(err, x->keys, "talk: keys '%s' must be of the characters 0-9 * #",
				 x->keys);
	if (*x->keys && !*x->answerers)
		return sim_blame(err, "keys", "talk: with keys, name who answers in answered_by");
	if (strstr(x->answerers, SIM_VALUE_ANY))
		return 0;
	return resolve_answerers(x, t, db, err);
}

/* A number that several devices share, or none has, is only dialed. */
static int prepare_talk(struct sim_expectation *x, const struct sim_topology *t, struct db *db,
			struct sim_error *err)
{
	const char *dialed = e164_plain(x->wanted);
	const bool is_number = *dialed && !dialed[strspn(dialed, "0123456789*#+")];
	char number[SIM_NAME_SIZE];
	const char *callee = is_number ? sim_inbound_number(t, x->subject, dialed, number) : dialed;
	struct sim_error shared;
	const struct sim_device *d = sim_device_resolve(t, db, &callee, &shared) == 0
					     ? sim_topology_device(t, callee)
					     : NULL;
	struct sim_nearest near;

	if (!is_number && (!d || !d->lines_n))
		return sim_blame(err, x->wanted,
				 "talk: '%s' is neither a number nor a device with a line%s",
				 x->wanted, sim_nearest_device(&near, t, x->wanted));
	if (d && !strcmp(d->name, x->subject))
		return sim_blame(err, x->wanted, "talk: %s cannot call itself", label(t, d->name));
	if (prepare_answerers(x, t, db, err) < 0)
		return -1;
	if (!*x->answerers || !x->step)
		COPY(x->other, d ? d->name : "");
	if (!is_number)
		COPY(x->wanted, d->lines[0].dn);
	return prepare_gateway(x->route[ROUTE_GATEWAY], t, err);
}

static int prepare_device(struct sim_expectation *x, const struct sim_topology *t, struct db *db,
			  struct sim_error *err)
{
	const bool of_phone = x->kind != EXPECT_NODE && x->kind != EXPECT_FAILOVER;
	const char *name = e164_plain(x->subject);
	const char *gateway = x->kind == EXPECT_FAILOVER ? NULL : sim_gateway_named(t, name);
	const char *trunk = gateway ? gateway : sim_outside_trunk(t, name);
	const struct sim_device *d;
	struct sim_nearest near;
	struct db_device has;
	char copy[SIM_NAME_SIZE];
	size_t i = 0;

	if ((of_phone ? sim_phone_resolve : sim_device_resolve)(t, db, &name, err) < 0)
		return -1;
	d = sim_topology_device(t, name);
	if (of_phone && !trunk && (!d || d->kind != SIM_PHONE))
		return sim_phone_unknown(t, name, err);
	if (!of_phone && gateway && !db_gateway_is_mgcp(sim_topology_gateway(t, name)))
		return sim_blame(err, name,
				 "wait_for_node: %s is an H.323 gateway, which does not register",
				 name);
	if (!of_phone && !d && !gateway)
		return sim_blame(err, name, "%s: there is no device '%s'%s",
				 sim_expected_name(x->kind), name,
				 sim_nearest_device(&near, t, name));
	if (d && x->kind == EXPECT_TALK && state_configured(db, d->name, &has)) {
		while (i < has.n_lines && !e164_same(has.lines[i].dn, x->subject))
			i++;
		if (i > 0 && i < has.n_lines)
			snprintf(x->line, sizeof(x->line), "%d", has.lines[i].index);
		db_device_free(&has);
	}
	COPY(copy, d ? d->name : trunk);
	COPY(x->subject, copy);
	return x->kind == EXPECT_TALK ? prepare_talk(x, t, db, err) : check_wanted(x, t, err);
}

int sim_expectation_prepare(struct sim_expectation *x, const struct sim_topology *t, struct db *db,
			    struct sim_error *err)
{
	unsigned accepted;

	if (x->kind == EXPECT_READY)
		return 0;
	if (x->kind == EXPECT_SERVED)
		return traffic_read_outcomes(x->wanted, &accepted, err);
	return prepare_device(x, t, db, err);
}

void sim_expectation_print(const struct sim_expectation *x, const struct sim_topology *t,
			   char *text, size_t size)
{
	const char *who = label(t, x->subject);

	if (x->kind == EXPECT_STATE)
		snprintf(text, size, "%s is %s", who, x->wanted);
	else if (x->kind == EXPECT_NODE)
		snprintf(text, size, "%s is registered with %s", who, x->wanted);
	else if (x->kind == EXPECT_READY)
		snprintf(text, size, "application %s is ready", x->subject);
	else if (x->kind == EXPECT_SERVED)
		snprintf(text, size, "every caller is served%s%s", *x->wanted ? " or " : "",
			 x->wanted);
	else if (x->kind == EXPECT_TALK && *x->answerers)
		snprintf(text, size, "%s calls %s and talks with %s", who, x->wanted,
			 strchr(x->answerers, ',') ? "one of the given phones"
						   : label(t, x->answerers));
	else if (x->kind == EXPECT_TALK)
		snprintf(text, size, "%s talks with %s%s", who, x->wanted,
			 route_words(x->route[ROUTE_GATEWAY], x->route[ROUTE_SENT],
				     x->route[ROUTE_SENT_CALLING])
				 .text);
	else if (x->kind == EXPECT_FAILOVER)
		snprintf(text, size, "%s of %s fails over to %s", x->subject, short_name(x->other),
			 x->wanted);
	else
		snprintf(text, size, "the call from %s to %s is %s", who, x->wanted,
			 x->kind == EXPECT_PRESERVED ? "preserved" : "dropped");
}
