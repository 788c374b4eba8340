/* main.c - the program ivr on the real host. */
#include "sim/apps/framework/kind.h"

extern const struct sim_app_kind sim_ivr;

int main(int argc, char **argv)
{
	return sim_app_main(&sim_ivr, NULL, argc, argv);
}
