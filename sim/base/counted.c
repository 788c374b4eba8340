#include "sim/base/counted.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool sim_counted(char out[SIM_COUNTED_SIZE], const char *text, int by)
{
	const size_t n = strlen(text);
	size_t digits = 0;

	while (digits < n && digits < 9 && isdigit((unsigned char)text[n - digits - 1]))
		digits++;
	if (digits == 0)
		return false;
	snprintf(out, SIM_COUNTED_SIZE, "%.*s%0*ld", (int)(n - digits), text, (int)digits,
		 strtol(text + n - digits, NULL, 10) + by);
	return true;
}
