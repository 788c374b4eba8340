/* The run-time switch for mutants. It has its own file so that only `rehome` links it. */
#include "sdl/core/core.h"

bool program_mutant(const struct sdl_program *p, enum mutant_id id)
{
	if (p->config.asked)
		mutants_add(p->config.asked, id);
	return mutants_has(&p->config.mutants, id);
}

bool sdl_mutant(const struct sdl_process *self, enum mutant_id id)
{
	return program_mutant(self->type->program, id);
}
