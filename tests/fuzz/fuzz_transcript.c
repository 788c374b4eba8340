/* Any output equals itself, and whether two outputs differ does not depend on which is expected,
 * unless one has more JSON keys. A form feed separates the two. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/script/transcript_compare.h"
#include "tests/fuzz/input.h"

static struct transcript_comparison compare(char *expected, char *actual)
{
	return transcript_compare(
		&(struct transcript_output){ .line = 1, .expected = expected, .actual = actual },
		1);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *first = checked_calloc(size + 1, 1), *second;
	struct transcript_comparison there, back;

	memcpy(first, data, size);
	second = strchrnul(first, '\f');
	if (*second)
		*second++ = '\0';
	if (compare(first, first).line)
		abort();
	there = compare(first, second);
	back = compare(second, first);
	if (!*there.new_key && !*back.new_key && there.line != back.line)
		abort();
	free(first);
	return 0;
}
