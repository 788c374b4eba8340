/* main.c - the program attendant on the real host. */
#include "sim/apps/attendant/attendant.h"

int main(int argc, char **argv)
{
	return sim_app_main(&sim_attendant, &attendant_page, argc, argv);
}
