/* The fix of a finding as an edit of sim/tools/design. */
#include "sim/tools/audit/findings/finding.h"

#include <fnmatch.h>
#include <string.h>

#include "sim/base/json_text.h"

#define LABEL_MAX 40

/* The kinds whose commands are always a complete fix. These labels also replace longer ones. */
static const char *const labels[][2] = {
	{ "group-*", "Add a CallManager to the group" },
	{ "gateway-*", "Add a CallManager to its group" },
	{ "no-backup-ctimanager", "Add a backup CTIManager" },
	{ "overloaded-*", "Raise the limit" },
	{ "too-many-connections", "Raise the limit" },
	{ "application-cannot-log-in", "Enable CTI for the user" },
	{ "missing-cti-group", "Add the missing user groups" },
	{ "trunk-without-ping", "Enable OPTIONS ping" },
	{ "trunk-*", "Run the trunk on all servers" },
	{ "route-list-disabled", "Enable the route list" },
	{ "route-list-*", "Run the route list on all servers" },
	{ "emergency-call-waits", "Make the pattern urgent" },
	{ "*ternal-forward-*", "Forward outside calls too" },
};

void audit_offer_fix(struct audit *a, struct audit_finding *k)
{
	const size_t n = json_array_size(k->words);

	for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++)
		if ((!k->label || strlen(k->label) > LABEL_MAX) &&
		    fnmatch(labels[i][0], k->kind, 0) == 0)
			k->label = labels[i][1];
	if (k->label && n && n == json_array_size(k->commands))
		k->fix = audit_json_scratch(a, json_pack("{s:o, s:{s:s, s:O}}", "label",
							 sim_json_text(k->label), "edit", "op",
							 "admin", "commands", k->words));
}
