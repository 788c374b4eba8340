/* checklist_private.h - what the files of the checklist share. */
#ifndef SIM_ADMIN_CHECKLIST_PRIVATE_H
#define SIM_ADMIN_CHECKLIST_PRIVATE_H

#include "common/base/param.h"
#include "common/db/db_phone_rights.h"
#include "sim/admin/checklist.h"

struct checklist {
	const struct check_request *request;
	const char *user;
	bool known; /* there is such a user */
	struct db_user u;
	struct db_device *devices; /* Controlled Devices */
	size_t devices_n;
	struct db_missing_group missing[DB_PHONE_GROUPS_N];
	int missing_n;
	struct db_node nodes[DB_NODES_MAX];
	int nodes_n;
	struct param_set params; /* clusterwide */
	struct check_line *lines;
	struct check_line *latest; /* NULL if it was left out */
	size_t lines_n;
};

/* What is to be said about a step; CHECK_OK when nothing else was said about it. */
__attribute__((format(printf, 4, 5))) void
check_say(struct checklist *c, int step, enum check_state state, const char *format, ...);
/* Names the object of the latest line. */
void check_about(struct checklist *c, const char *kind, const char *key, int index);
bool check_said(const struct checklist *c, int step);

void check_parameters(struct checklist *c); /* checklist_steps.c: CHK-01 .. */
void check_devices(struct checklist *c);
void check_numbers(struct checklist *c);
void check_groups(struct checklist *c);
void check_user(struct checklist *c);
void check_user_groups(struct checklist *c);
void check_services(struct checklist *c);
/* checklist_application.c: CHK-08, CHK-09; 0 or a negative code. */
int check_application(struct checklist *c, struct db_error *e);

#endif
