/* sweep.h - samples of a loop inside one case, under REHOME_TEST_SWEEP_SHARE. */
#ifndef TESTS_LIB_SWEEP_H
#define TESTS_LIB_SWEEP_H

#include "tests/lib/suite.h"

static inline int sweep_share(void)
{
	return suite_share("REHOME_TEST_SWEEP_SHARE");
}

/* The first iteration. The low digits of the offset have selected the case, so others are used. */
static inline int sweep_first(void)
{
	return suite_offset(1000 * sweep_share()) / 1000;
}

static inline bool sweep_takes(size_t i)
{
	return (int)i % sweep_share() == sweep_first();
}

#endif
