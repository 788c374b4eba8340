/* media_type.h - what CUCM calls each type of media resource. The types are those of MediaType. */
#ifndef COMMON_BASE_MEDIA_TYPE_H
#define COMMON_BASE_MEDIA_TYPE_H

#include <stdbool.h>

#define MEDIA_TYPES 5 /* they count from 1 */

struct media_type {
	const char *noun;
	const char *counters; /* how the names of its PerfMon counters begin */
	unsigned model;	      /* typemodel.enum */
};

static inline const struct media_type *media_type(unsigned type, bool software)
{
	static const struct media_type types[MEDIA_TYPES][2] = {
		{ { "media resource", "", 0 }, { "media resource", "", 0 } },
		{ { "conference bridge", "HWConference", 52 },
		  { "conference bridge", "SWConference", 50 } },
		{ { "MTP", "MTP", 83 }, { "MTP", "MTP", 110 } },
		{ { "transcoder", "Transcoder", 112 }, { "transcoder", "Transcoder", 112 } },
		{ { "music source", "MOH", 70 }, { "music source", "MOH", 70 } },
	};

	return &types[type < MEDIA_TYPES ? type : 0][software];
}

/* The type whose hardware or software has that model, or 0. */
static inline unsigned media_type_of_model(int model)
{
	unsigned type = MEDIA_TYPES - 1;

	while (type && (int)media_type(type, false)->model != model &&
	       (int)media_type(type, true)->model != model)
		type--;
	return type;
}

#endif
