/* transcript_time.h - the times in a transcript's text, which are compared to the second. */
#ifndef SIM_SCRIPT_TRANSCRIPT_TIME_H
#define SIM_SCRIPT_TRANSCRIPT_TIME_H

#include <stddef.h>
#include <stdint.h>

struct transcript_time {
	int64_t ms;
	int64_t resolution_ms; /* of its last digit */
	size_t length;	       /* of its text; 0 = there is no time */
};

/* Reads the time that begins a text: "4 ms", "1.5 s", "3 min 4 s", or the time of day "12:00:07". */
struct transcript_time transcript_time_read(const char *text);
/* Whether both can stand for times that are less than a second apart. */
bool transcript_time_equal(struct transcript_time a, struct transcript_time b);

/* Whether two texts are equal apart from times below a second. If they are not, *a and *b move to the
 * first difference. A time's width changes columns and line breaks, so in a text that has a time,
 * all runs of white space are equal. */
bool transcript_text_equal(const char **a, const char **b);

#endif
