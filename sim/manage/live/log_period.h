/* log_period.h - the period for which a client of the log collection service selects files. */
#ifndef SIM_MANAGE_LIVE_LOG_PERIOD_H
#define SIM_MANAGE_LIVE_LOG_PERIOD_H

#include <stdint.h>

#include "sim/manage/live/soap.h"

/* Seconds since 1970, inclusive. */
struct log_period {
	int64_t from, to;
};

/* Reads FromDate, ToDate, TimeZone, RelText and RelTime. Returns 0, or -1 with r->err. */
int log_period_read(struct live_request *r, const xmlNode *criteria, int64_t now,
		    struct log_period *period);

#endif
