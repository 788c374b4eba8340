/* Programs of another build number their signals otherwise, and do not understand each other. Each says
 * by --version which table it has. */
#include "sim/host/builds.h"

#include <stdio.h>
#include <string.h>

#include "common/msg/signal.h"

static bool differs(const char *folder, const char *program)
{
	char command[4400], line[200] = "", own[40];
	FILE *f;

	if (strchr(folder, '\''))
		return false; /* nothing that a shell takes */
	snprintf(command, sizeof(command), "'%.4096s/%s' --version 2>/dev/null", folder, program);
	f = popen(command, "re");
	if (f && !fgets(line, sizeof(line), f))
		line[0] = '\0';
	if (f)
		pclose(f);
	snprintf(own, sizeof(own), "signals %08x\n", (unsigned)signal_fingerprint());
	return !strstr(line, own);
}

bool sim_builds_differ(const char *folder, char *names, size_t size)
{
	static const char *const programs[] = {
		"callmanager", "ctimanager", "phones", "ctiapp", "management",
#define APP_KIND(name) #name,
#include "sim/apps/framework/kind.def"
	};
	size_t n = 0;

	names[0] = '\0';
	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]) && n < size; i++)
		if (differs(folder, programs[i]))
			n += (size_t)snprintf(names + n, size - n, "%s%s", n ? ", " : "",
					      programs[i]);
	return n > 0;
}
