/* The coverage of pairs of faults; see plan_pair.h. */
#include "sim/verify/explore/explore_private.h"

#include <stdio.h>

json_t *explore_count_cells(struct explore_shared *s, const struct trial *trial)
{
	json_t *names = json_array();
	bool first_done = false;

	for (size_t i = 0; i < trial->steps_done; i++) {
		const struct plan_cell *c = &trial->plan->steps[i].cell;

		if (c->first && !c->second)
			first_done = !trial->failed[i];
		if (!c->second || !first_done || trial->failed[i])
			continue;
		if (atomic_fetch_add(&s->cells[c->subject][c->first][c->second], 1) == 0)
			atomic_fetch_add(&s->cells_filled, 1);
		json_array_append_new(names, json_sprintf("%s %s %s", plan_subject_name(c->subject),
							  sim_fault_def(c->first)->name,
							  sim_fault_def(c->second)->name));
	}
	return names;
}

void explore_report_cells(const struct explore_shared *s)
{
	enum sim_fault_kind faults[FAULT_KINDS];
	unsigned cells = 0;

	for (enum plan_subject subject = 0; subject < PAIR_SUBJECTS; subject++) {
		const unsigned n = plan_subject_faults(subject, faults);

		cells += n * n;
	}
	printf("%u of %u pairs of faults injected\n", atomic_load(&s->cells_filled), cells);
}

/* The columns are numbered like the rows, because names would not fit. */
void explore_print_cells(const struct explore_shared *s)
{
	printf("\nrows are the first fault, and columns the second\n");
	for (enum plan_subject subject = 0; subject < PAIR_SUBJECTS; subject++) {
		enum sim_fault_kind faults[FAULT_KINDS];
		const unsigned n = plan_subject_faults(subject, faults);

		printf("\n%-22s", plan_subject_name(subject));
		for (unsigned k = 0; k < n; k++)
			printf(" %4u", k + 1);
		for (unsigned i = 0; i < n; i++) {
			printf("\n%3u %-18s", i + 1, sim_fault_def(faults[i])->name);
			for (unsigned k = 0; k < n; k++) {
				const unsigned times =
					atomic_load(&s->cells[subject][faults[i]][faults[k]]);

				printf(times ? " %4u" : "    .", times);
			}
		}
		printf("\n");
	}
}
