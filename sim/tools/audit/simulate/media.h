/*
 * media.h - which bridges, MTPs and transcoders a call can get after a failure (MRS).
 *
 * A resource is chosen when a call is answered, and nobody answers a test call. These functions derive
 * the result, and e2e/test_audit_calls compares it with answered calls.
 */
#ifndef SIM_AUDIT_MEDIA_H
#define SIM_AUDIT_MEDIA_H

#include "common/db/db_record.h"
#include "sim/tools/audit/simulate/service.h"

struct audit_resource {
	const struct db_media_resource *is;
	const struct audit_site *site;
	const struct audit_end *end;
	unsigned host;		       /* its server, or 0 for hardware */
	uint32_t nodes;		       /* the CallManagers with which it can register */
	struct audit_failure *failure; /* of the hardware, or NULL */
};

/* The media settings of a device, gateway or trunk. Equal settings share one object. */
struct audit_end {
	const char *list; /* the media resource group list that is searched first, or "" */
	bool mtp;
	enum db_codecs codecs;
	struct audit_indexes usable; /* in audit.resources */
};

/* Sets the `end` of each device and way, and adds the failure of each hardware resource. */
void audit_read_media(struct audit *a);
/* Whether it has power and is registered after the failure. */
bool audit_resource_is_up(const struct audit_resource *r, const struct audit_failure *f);
/* Whether it has that type, or can stand in for it, and is large enough for one use. */
bool audit_resource_serves(const struct audit_resource *resource, enum db_media_type type);
/* A resource of that list that is registered and reachable after the failure, or NULL. `isolated`
 * tells whether its user is at the site that the failure cuts off. */
const struct audit_resource *audit_find_resource(const struct audit *a,
						 const struct audit_failure *f, bool isolated,
						 const struct audit_end *end,
						 enum db_media_type type);
/* Whether a call at that node fails if it gets no MTP. Otherwise it only loses its features. */
bool audit_mtp_is_vital(const struct audit *a, unsigned node);
/* Whether the way refuses a call at that node for that reason, so that the route goes on. */
bool audit_way_lacks_mtp(const struct audit *a, const struct audit_failure *f, unsigned node,
			 const struct audit_way *way);
/* Sets `needs_media`, `lacks` and `needy` for a call at that node. The caller may be NULL. */
void audit_judge_media(const struct audit *a, const struct audit_failure *f, unsigned node,
		       const struct audit_caller *caller, struct audit_call *call);
/* "an MTP", "a transcoder" or "a conference bridge" */
const char *audit_media_noun(enum db_media_type type);

#endif
