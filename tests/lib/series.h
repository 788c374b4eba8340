/* series.h - runs many scenarios with `rehome run`, after rehome_set_up(). The case fails unless all pass,
 * and its log gets the details of each run that did not. */
#ifndef TESTS_LIB_SERIES_H
#define TESTS_LIB_SERIES_H

#include <stddef.h>

/* The arguments are shell words. Returns the number of scenarios that were run. */
size_t series_passes(const char *arguments);
/* Runs one in `share` of the shipped scenarios and lessons; `first` is from 0 to share - 1. */
void series_shipped_pass(const char *options, int share, int first);
/* The same with --parity. Those that cannot be compared because of a race run on real processes. */
void series_shipped_agree(const char *options, int share, int first);
/* The share and the first item of the scenarios that are repeated under other conditions. */
int series_repeat_share(void);
int series_repeat_first(void);

#endif
