/* The PerfMon counters of MGCP endpoints. A CallManager counts calls by endpoint; the type of circuit
 * and the number of channels come from the configuration. */
#include "sim/verb/show/live.h"

#include <string.h>

#include "common/db/db_record.h"
#include "common/db/db_sip.h"
#include "common/log/counter.h"

#define NAME_SIZE    300
#define T1_CHANNELS  24
#define E1_CHANNELS  31
#define E1_D_CHANNEL 16
#define GATEWAYS     "Cisco MGCP Gateways"

enum { CIRCUIT_CAS = 3, CIRCUIT_ANALOG = 4 };
enum channel_status { UNKNOWN, OUT_OF_SERVICE, IDLE, BUSY, RESERVED };
enum span { FXO, BRI, CAS, PRI };

static const struct {
	const char *in_service, *active;
} counters[] = {
	[FXO] = { "FXOPortsInService", "FXOPortsActive" },
	[BRI] = { "BRISpansInService", "BRIChannelsActive" },
	[CAS] = { "T1SpansInService", "T1ChannelsActive" },
	[PRI] = { "PRISpansInService", "PRIChannelsActive" },
};

struct endpoint {
	struct live_query *q;
	struct live_query_node *node;
	const json_t *tallies;
	const struct db_gateway *gateway;
	const char *domain;
	enum span span;
};

static enum span span_of(const struct db_gateway *g)
{
	if (strcasestr(g->name, "AALN/") || g->circuit == CIRCUIT_ANALOG)
		return FXO;
	if (strcasestr(g->name, "BRI/"))
		return BRI;
	return g->circuit == CIRCUIT_CAS ? CAS : PRI;
}

/* NULL if the CallManager has never counted it. */
static const json_t *tally(const struct endpoint *e, const char *name)
{
	char key[NAME_SIZE];

	snprintf(key, sizeof(key), COUNTER_OF_MGCP_ENDPOINT "\\%s\\%s", name, e->gateway->name);
	return json_object_get(e->tallies, key);
}

/* The CallManager knows only how many channels are in use, so the lowest ones are shown as busy. */
static void put_channels(const struct endpoint *e, const char *object, const char *instance)
{
	const json_int_t busy = json_integer_value(tally(e, "CallsActive"));
	const int limit = e->gateway->channels;
	const bool e1 = e->span == PRI && limit >= T1_CHANNELS;
	const int d_channel = e->span == CAS ? 0 : e1 ? E1_D_CHANNEL : T1_CHANNELS;
	char name[32];

	for (int i = 1, voice = 0; i <= (e->span == CAS ? T1_CHANNELS : E1_CHANNELS); i++) {
		enum channel_status status = IDLE;

		if (i == d_channel)
			status = RESERVED;
		else if (i > T1_CHANNELS && !e1)
			status = UNKNOWN;
		else if (++voice <= busy)
			status = BUSY;
		else if (limit && voice > limit)
			status = OUT_OF_SERVICE;
		snprintf(name, sizeof(name), "Channel %d Status", i);
		live_query_put(e->q, e->node, object, instance, name, status);
	}
}

/* The instance of S0/SU0/DS1-0@hq is hq::S0_SU0_DS1-0. */
static void put_device(const struct endpoint *e, const char *object)
{
	static const char *const names[] = { "CallsActive", "CallsCompleted",
					     "OutboundBusyAttempts" };
	const char *name = e->gateway->name;
	char instance[NAME_SIZE];

	if (!live_query_wants(e->q, "object", object))
		return;
	snprintf(instance, sizeof(instance), "%s::%.*s", e->domain, (int)strcspn(name, "@"), name);
	for (char *c = instance; (c = strchr(c, '/'));)
		*c = '_';
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		live_query_put(e->q, e->node, object, instance, names[i],
			       json_integer_value(tally(e, names[i])));
	if (e->span == PRI)
		live_query_put(e->q, e->node, object, instance, "DatalinkInService", 1);
	put_channels(e, object, instance);
}

static void put_totals(const struct endpoint *e, const char *name, json_int_t value)
{
	live_query_put(e->q, e->node, GATEWAYS, e->domain, name, value);
	live_query_put(e->q, e->node, COUNTER_OF_CALLMANAGER, "", name, value);
}

void live_query_mgcp(struct live_query *q, struct live_query_node *n, const json_t *tallies)
{
	const struct sim_topology *t = sim_host_options(q->call->host)->topology;
	json_t *domains = json_object();

	for (size_t i = 0; i < t->gateways_n; i++) {
		const struct db_gateway *g = &t->gateways[i];
		const char *at = strchr(g->name, '@');
		const struct endpoint e = { q, n, tallies, g, at ? at + 1 : g->name, span_of(g) };
		const json_t *active = tally(&e, "CallsActive");
		const struct sim_registration *r;

		if (active) /* a gateway that has left keeps its instance */
			put_totals(&e, counters[e.span].active, json_integer_value(active));
		HASH_FIND_STR(sim_collected(q->collector, n->number)->trunks, g->name, r);
		if (!db_gateway_is_mgcp(g) || !r || r->status != SIM_REGISTERED)
			continue;
		put_totals(&e, counters[e.span].in_service, 1);
		json_object_set_new(domains, e.domain, json_true());
		if (e.span == PRI || e.span == CAS)
			put_device(&e, e.span == PRI ? "Cisco MGCP PRI Device"
						     : "Cisco MGCP T1CAS Device");
	}
	live_query_put(q, n, COUNTER_OF_CALLMANAGER, "", "RegisteredMGCPGateway",
		       (json_int_t)json_object_size(domains));
	json_decref(domains);
}
