/* main.c - the program autoattendant on the real host. */
#include "sim/apps/framework/kind.h"

extern const struct sim_app_kind sim_autoattendant;

int main(int argc, char **argv)
{
	return sim_app_main(&sim_autoattendant, NULL, argc, argv);
}
