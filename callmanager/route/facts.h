/* facts.h - the facts (sdl/facts.h) that several of Da, the stations, the lines and the database have. */
#ifndef CALLMANAGER_FACTS_H
#define CALLMANAGER_FACTS_H

#include "callmanager/base/process.h"

#define CM_FACT_DEVICE	    "%s at node %u: generation %u, orphan %u, dormant %u, group %u %u %u"
#define CM_FACT_PROCESS	    "%s at node %u is process %u" /* CTIManager has it too */
#define CM_FACT_SIPD	    "SIPD of %s at node %u: %u destinations, UDP %u, ping %u"
#define CM_FACT_DESTINATION "destination %u of %s: %u port %u"
#define CM_FACT_LINE	    "%s/%s of %s at node %u: process %u"
#define CM_FACT_FORWARD	    "forward of %s/%s: %s"
#define CM_FACT_LINES	    "lines of %s: %u"
#define CM_FACT_BUTTON	    "line %u of %s: %s/%s"
#define CM_FACT_LAMP	    "lamp of %s/%s: %u"
#define CM_FACT_OPTIONS	    "options of %s/%s on %s: CTI %u, auto answer %u %u, pickup %s, CSS %s %s"

static inline void cm_line_facts(const char *device, const LineConfig *config, struct sdl_facts *f)
{
	LineConfig line = *config;

	/* These two are the station's to keep current. */
	line.index = 0;
	line.has_message_waiting = false;
	SDL_FACT(f, SETTING, &line, "settings of %s/%s on %s", line.dn, line.partition, device);
}

#endif
