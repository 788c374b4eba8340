/* With LD_PRELOAD, the process named by LINGER never finishes exiting by itself. */
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

__attribute__((destructor)) static void linger(void)
{
	const char *wanted = getenv("LINGER");
	char name[16] = "";

	if (wanted && prctl(PR_GET_NAME, name) == 0 && !strcmp(name, wanted))
		pause();
}
