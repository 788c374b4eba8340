/* The subjects that checks run on. */
#include "sim/tools/audit/findings/check.h"

#include "common/db/db_sip.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

size_t audit_subjects_end(const struct audit *a, enum audit_subjects kind)
{
	const size_t dialed = a->plan->callers_n * a->plan->dials_n;
	const size_t ends[] = {
		[AUDIT_OF_CLUSTER] = 1,
		[AUDIT_OF_NODES] = a->topology->nodes_n + 1,
		[AUDIT_OF_GROUPS] = a->topology->groups_n,
		[AUDIT_OF_PLACES] = a->places_n,
		[AUDIT_OF_SITES] = a->sites_n,
		[AUDIT_OF_DEVICES] = a->devices_n,
		[AUDIT_OF_APPS] = a->apps_n,
		[AUDIT_OF_ROUTE_POINTS] = a->numbers_n,
		[AUDIT_OF_NUMBERS] = a->numbers_n + a->pilots_n,
		[AUDIT_OF_DIALS] = a->plan->dials_n,
		[AUDIT_OF_PILOTS] = a->numbers_n + a->pilots_n,
		[AUDIT_OF_TRUNKS] = a->ways_n,
		[AUDIT_OF_GATEWAYS] = a->ways_n,
		[AUDIT_OF_WAYS] = a->ways_n,
		[AUDIT_OF_ROUTE_GROUPS] = a->topology->route_groups_n,
		[AUDIT_OF_ROUTE_LISTS] = a->topology->route_lists_n,
		[AUDIT_OF_EMERGENCY_CALLS] = dialed,
		[AUDIT_OF_WORKING_EMERGENCY_CALLS] = dialed,
		[AUDIT_OF_DIALED_CALLS] = dialed,
		[AUDIT_OF_PATTERNS] = a->plan->services_n - a->plan->forwards_n,
		[AUDIT_OF_REMOTE_PHONES] = a->plan->services_n,
		[AUDIT_OF_FORWARDS] = a->plan->services_n,
		[AUDIT_OF_STEPS] = a->steps_n,
		[AUDIT_OF_MEDIA_NEEDS] = json_array_size(a->media_needs),
	};

	return ends[kind];
}

/* By devices or hunt lists. Gateways, trunks and route lists have checks of their own. */
static bool is_used(const struct audit *a, const struct sim_group *g)
{
	for (size_t i = 0; i < a->pools_n; i++)
		if (a->pools[i].group == g)
			return true;
	for (size_t i = a->numbers_n; i < a->numbers_n + a->pilots_n; i++)
		if (a->numbers[i].group == g)
			return true;
	return false;
}

static const char *call_name(struct audit *a, enum audit_subjects kind, size_t i)
{
	const struct audit_dial *d = &a->plan->dials[i % a->plan->dials_n];
	const struct audit_call *call =
		audit_call_in(a, audit_healthy(a), audit_first_dialed(a) + i);

	if (d->emergency == (kind == AUDIT_OF_DIALED_CALLS) ||
	    a->plan->needs[i] == AUDIT_REPLACED ||
	    (kind == AUDIT_OF_WORKING_EMERGENCY_CALLS &&
	     (call->diverted || call->lacks || call->unchecked || !(call->way || call->ringing_n))))
		return NULL;
	return audit_format(a, "%s from %s", d->number,
			    a->plan->callers[i / a->plan->dials_n].site->name);
}

static const char *service_name(struct audit *a, enum audit_subjects kind,
				const struct audit_service *s)
{
	if (kind != (s->kind == AUDIT_FORWARD	     ? AUDIT_OF_FORWARDS
		     : s->kind == AUDIT_REMOTE_PHONE ? AUDIT_OF_REMOTE_PHONES
						     : AUDIT_OF_PATTERNS))
		return NULL;
	return s->pattern ? audit_key(a, s->pattern->pattern, s->pattern->partition) : s->dial;
}

const char *audit_subject_name(struct audit *a, enum audit_subjects kind, size_t i)
{
	switch (kind) {
	case AUDIT_OF_CLUSTER:
	case AUDIT_OF_QUERY:
		break;
	case AUDIT_OF_NODES:
		return i && *audit_node(a, (unsigned)i) ? audit_node(a, (unsigned)i) : NULL;
	case AUDIT_OF_GROUPS:
		return is_used(a, &a->topology->groups[i]) ? a->topology->groups[i].name : NULL;
	case AUDIT_OF_PLACES:
		return a->places[i].pool;
	case AUDIT_OF_SITES:
		return !i && audit_main_is_guessed(a) ? a->sites->alias : a->sites[i].name;
	case AUDIT_OF_DEVICES:
		return a->devices[i].is->name;
	case AUDIT_OF_APPS:
		return a->apps[i].name;
	case AUDIT_OF_DIALS:
		return a->plan->dials[i].number;
	case AUDIT_OF_NUMBERS:
		return a->numbers[i].dial;
	case AUDIT_OF_ROUTE_POINTS:
	case AUDIT_OF_PILOTS:
		return (i < a->numbers_n) == (kind == AUDIT_OF_ROUTE_POINTS) ? a->numbers[i].dial
									     : NULL;
	case AUDIT_OF_TRUNKS:
	case AUDIT_OF_GATEWAYS:
		return !a->ways[i].trunk == (kind == AUDIT_OF_GATEWAYS) ? a->ways[i].name : NULL;
	case AUDIT_OF_WAYS:
		return a->ways[i].name;
	case AUDIT_OF_ROUTE_GROUPS:
		return a->topology->route_groups[i].name;
	case AUDIT_OF_ROUTE_LISTS:
		return a->topology->route_lists[i].name;
	case AUDIT_OF_EMERGENCY_CALLS:
	case AUDIT_OF_WORKING_EMERGENCY_CALLS:
	case AUDIT_OF_DIALED_CALLS:
		return call_name(a, kind, i);
	case AUDIT_OF_PATTERNS:
	case AUDIT_OF_REMOTE_PHONES:
	case AUDIT_OF_FORWARDS:
		return service_name(a, kind, &a->plan->services[i]);
	case AUDIT_OF_STEPS:
		return a->steps[i].name;
	case AUDIT_OF_MEDIA_NEEDS:
		return json_string_value(json_array_get(a->media_needs, i));
	}
	return "";
}
