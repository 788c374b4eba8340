/* main.c - the program webdialer on the real host. */
#include "sim/apps/webdialer/server.h"

extern const struct sim_app_kind sim_webdialer;

int main(int argc, char **argv)
{
	return sim_app_main(&sim_webdialer, &wd_server, argc, argv);
}
