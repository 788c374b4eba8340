/* main.c - the program softphone on the real host: full-screen at a terminal, else it prints what it shows. */
#include <unistd.h>

#include "sim/apps/softphone/terminal.h"

int main(int argc, char **argv)
{
	bool person = isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
	int status = sim_app_main(&sim_softphone, person ? &softphone_terminal : NULL, argc, argv);

	softphone_terminal_end();
	return status;
}
