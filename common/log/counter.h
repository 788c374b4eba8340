/* counter.h - counters with the field's names, from counter.def. */
#ifndef COMMON_LOG_COUNTER_H
#define COMMON_LOG_COUNTER_H

enum counter_id {
#define COUNTER(number, id, object, name, kind, help) COUNTER_##id = (number),
#include "common/log/counter.def"
#undef COUNTER
#define COUNTER(...) +1
	COUNTER_COUNT = 0
#include "common/log/counter.def"
#undef COUNTER
};

enum counter_kind {
	COUNTER_IS_COUNT, /* only grows while the program runs */
	COUNTER_IS_LEVEL,
};

/* Whose they are; a program keeps those of its own objects, others stay 0. */
#define COUNTER_OF_CALLMANAGER "Cisco CallManager"
#define COUNTER_OF_SYSTEM      "Cisco CallManager System Performance"
#define COUNTER_OF_CTIMANAGER  "Cisco CTI Manager"
#define COUNTER_OF_SIP	       "Cisco SIP Stack"
/* Not a class of CUCM: tallies by endpoint name, from which the MGCP classes are derived. */
#define COUNTER_OF_MGCP_ENDPOINT "Rehome MGCP"

struct counter_def {
	const char *object; /* perfmon object: "Cisco CTI Manager" */
	const char *name;
	enum counter_kind kind;
	const char *help;
};

const struct counter_def *counter_def(enum counter_id id);

#endif
