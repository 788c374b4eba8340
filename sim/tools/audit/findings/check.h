/*
 * check.h - the checks of an audit. checks.c has the table of all of them.
 *
 * A check runs once for each of its subjects, and returns one of three outcomes. The verdict, the list of
 * what was not checked, JSON and JUnit are made from these outcomes and from nothing else.
 */
#ifndef SIM_AUDIT_CHECK_H
#define SIM_AUDIT_CHECK_H

#include "sim/tools/audit/findings/finding.h"

struct audit_subject {
	const char *name;
	size_t i;	  /* its index in the array of that kind */
	const char **row; /* of the check's query */
	void *prepared;	  /* what the check's `prepare` returned */
};

struct audit_outcome {
	enum { AUDIT_PASSED, AUDIT_FAILED, AUDIT_NOT_CHECKED } is;
	struct audit_finding
		*finding;   /* that explains the failure; several subjects can share one */
	const char *reason; /* why it is not checked */
	const char *what;   /* the topic of that reason, if not that of the check */
};

static inline struct audit_outcome audit_passed(void)
{
	return (struct audit_outcome){ .is = AUDIT_PASSED };
}

static inline struct audit_outcome audit_failed(struct audit_finding *finding)
{
	return (struct audit_outcome){ .is = AUDIT_FAILED, .finding = finding };
}

static inline struct audit_outcome audit_not_checked(const char *reason)
{
	return (struct audit_outcome){ .is = AUDIT_NOT_CHECKED, .reason = reason };
}

/* Failed if there is a finding, or else not checked if there is a doubt. A doubt never hides a finding. */
static inline struct audit_outcome audit_outcome(struct audit_finding *finding, const char *doubt)
{
	return finding ? audit_failed(finding) : doubt ? audit_not_checked(doubt) : audit_passed();
}

typedef struct audit_outcome audit_check_run(struct audit *a, const struct audit_subject *s);
/* Reads what the subjects of a check share. It makes no finding. */
typedef void *audit_check_prepare(struct audit *a);

/* ---- subjects.c ---------------------------------------------------------------------- */

enum audit_subjects {
	AUDIT_OF_CLUSTER,
	AUDIT_OF_QUERY,
	AUDIT_OF_NODES, /* i is the node number */
	AUDIT_OF_GROUPS,
	AUDIT_OF_PLACES,
	AUDIT_OF_SITES,
	AUDIT_OF_DEVICES,
	AUDIT_OF_APPS,
	AUDIT_OF_NUMBERS, /* this and the next two are in audit.numbers */
	AUDIT_OF_ROUTE_POINTS,
	AUDIT_OF_PILOTS,
	AUDIT_OF_TRUNKS, /* this and the next two are in audit.ways */
	AUDIT_OF_GATEWAYS,
	AUDIT_OF_WAYS,
	AUDIT_OF_ROUTE_GROUPS,
	AUDIT_OF_ROUTE_LISTS,
	AUDIT_OF_DIALS,
	AUDIT_OF_EMERGENCY_CALLS, /* for this and the next two, i counts each dial of each caller */
	AUDIT_OF_WORKING_EMERGENCY_CALLS,
	AUDIT_OF_DIALED_CALLS,
	AUDIT_OF_PATTERNS, /* this and the next two are in plan.services */
	AUDIT_OF_REMOTE_PHONES,
	AUDIT_OF_FORWARDS,
	AUDIT_OF_STEPS,
	AUDIT_OF_MEDIA_NEEDS,
};

/* The end of the indexes of that kind. */
size_t audit_subjects_end(const struct audit *a, enum audit_subjects kind);
/* NULL if the index is not that of a subject. */
const char *audit_subject_name(struct audit *a, enum audit_subjects kind, size_t i);

/* ---- checks.c ------------------------------------------------------------------------ */

struct audit_check {
	const char *name;
	const char *rule; /* what must hold */
	const char *source;
	enum audit_subjects subjects;
	audit_check_run *run;
	/* The decision that its findings call for, and what their objects are. NULL: it never fails. */
	const char *action, *noun;
	const char *what; /* the topic of the subjects that are not checked */
	audit_check_prepare *prepare;
	bool maintenance;  /* it runs only with --maintenance */
	bool registration; /* its findings list devices that lose their CallManager */
	const char *sql;   /* for AUDIT_OF_QUERY; the first column is the name */
	size_t columns;
};

/* NULL if there is none. */
const struct audit_check *audit_check_named(const char *name);

/* ---- the checks, by file ------------------------------------------------------------- */

/* finding_group.c */
audit_check_run audit_check_capacity, audit_check_group, audit_check_service;
audit_check_prepare audit_prepare_capacity, audit_prepare_service;
/* finding_site.c */
audit_check_run audit_check_srst, audit_check_assumed_server, audit_check_site_server,
	audit_check_site_primary, audit_check_router, audit_check_application_wan;
audit_check_prepare audit_prepare_routers;
/* finding_maintenance.c */
audit_check_run audit_check_order, audit_check_step, audit_check_restarted_application;
/* finding_application.c */
audit_check_run audit_check_login, audit_check_role, audit_check_phone_rights,
	audit_check_cti_control, audit_check_ctimanagers, audit_check_ctimanager_limit,
	audit_check_provider_limit;
audit_check_prepare audit_prepare_ctimanagers;
extern const char audit_role_sql[], audit_phone_rights_sql[], audit_cti_control_sql[];
/* finding_route_point.c */
audit_check_run audit_check_route_point;
/* finding_trunk.c */
audit_check_run audit_check_trunk_nodes, audit_check_gateway_nodes, audit_check_destinations,
	audit_check_ping, audit_check_route_group, audit_check_route_list, audit_check_list_nodes;
/* finding_dial.c */
audit_check_run audit_check_dialing, audit_check_dialing_failover;
audit_check_prepare audit_prepare_dialing;
/* finding_emergency.c */
audit_check_run audit_check_emergency_numbers, audit_check_hindrances, audit_check_emergency_site,
	audit_check_access_code;
audit_check_prepare audit_prepare_emergency_site;
/* srst_call.c */
audit_check_run audit_check_srst_calls;
/* finding_srst.c */
audit_check_run audit_check_srst_phones;
/* finding_inbound.c */
audit_check_run audit_check_inbound_failover;
audit_check_prepare audit_prepare_entrances;
/* finding_hidden.c */
audit_check_run audit_check_hidden;
/* finding_service.c */
audit_check_run audit_check_route, audit_check_pattern, audit_check_forward,
	audit_check_remote_phone, audit_check_pilot, audit_check_cti_member;
extern const char audit_cti_member_sql[];
audit_check_prepare audit_prepare_routes;
/* finding_reach.c */
audit_check_run audit_check_park, audit_check_inbound, audit_check_inbound_number,
	audit_check_partition;
audit_check_prepare audit_prepare_park, audit_prepare_inbound;
extern const char audit_partition_sql[];
/* finding_design.c */
audit_check_run audit_check_publisher, audit_check_subscribers, audit_check_shared_backup,
	audit_check_srst_capacity, audit_check_monitor, audit_check_unregistered,
	audit_check_directory, audit_check_login_service, audit_check_login_nodes;
extern const char audit_unregistered_sql[], audit_directory_sql[], audit_login_nodes_sql[];
extern const char audit_login_service_sql[];
/* finding_media.c */
audit_check_run audit_check_media, audit_check_media_failover;
audit_check_prepare audit_prepare_media;
/* unchecked.c */
audit_check_run audit_check_simulated, audit_check_server_site, audit_check_taken_calls,
	audit_check_phone_sites, audit_check_webdialer, audit_check_profiles,
	audit_check_forward_failover, audit_check_export;
extern const char audit_export_sql[];

#endif
