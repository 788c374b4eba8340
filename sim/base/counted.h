/* counted.h - consecutive names and numbers, for the count of a topology and of `rehome admin`. */
#ifndef SIM_BASE_COUNTED_H
#define SIM_BASE_COUNTED_H

#include <stdbool.h>

#define SIM_COUNTED_SIZE 200

/* Adds `by` to the decimal number at the end of the text, of which the last nine digits count. The
 * number keeps its leading zeros, and grows if necessary: SEP09 and 1 give SEP10, and P9 gives P10.
 * Returns false if the text does not end in a digit. */
bool sim_counted(char out[SIM_COUNTED_SIZE], const char *text, int by);

#endif
