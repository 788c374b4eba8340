/* Plays scenes of probe_opening.def, in which opens and closes of a port meet races and refusals. */
#include <stdlib.h>
#include <string.h>

#include "sim/tools/explore/model/probe.h"

enum { STEPS = 100 }; /* after which no scene begins */

static void run(struct probe *p, char *command)
{
	if (*command == '+' || *command == '=') {
		if (*command++ == '+')
			probe_expect(p, "maybe *|watch nothing");
		while (command && *command)
			probe_expect(p, "%s", strsep(&command, "|"));
		probe_check(p, WATCH_DEVICE_MOVES, 0);
	} else if (*command > '9') {
		const char *who = command[1] == ' ' || *command == 'S' ? strsep(&command, " ") : "";
		const char *verb = strsep(&command, " ");

		probe_do(p, who, verb, "%s", command ? command : "");
		p->wait_ms = 20;
	} else {
		p->wait_ms += (unsigned)strtoul(command, NULL, 10);
	}
}

void probe_opening(struct probe *p, bool crowded, bool extended)
{
	const char *const scenes[] = {
#define ANY(script)	 (script),
#define CROWDED(script)	 crowded ? (script) : "",
#define EXTENDED(script) extended ? (script) : "",
#include "sim/tools/explore/model/probe_opening.def"
	};
	const unsigned n = sizeof(scenes) / sizeof(scenes[0]);
	char script[1000] =
		"+watch only;activate ccm2|ctimanager;200;d provider_close;d provider_open";

	for (unsigned i = probe_roll(p, n); p->steps.d->plan->steps_n < STEPS; i++) {
		for (char *rest = script; rest;)
			run(p, strsep(&rest, ";"));
		snprintf(script, sizeof(script), "%s", scenes[i % n]);
	}
}
