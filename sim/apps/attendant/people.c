#include "sim/apps/attendant/people.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define KNOWN_MAX 5000

void people_end(struct people *people)
{
	struct person *p, *next;

	HASH_ITER (hh, people->known, p, next) {
		HASH_DELETE(hh, people->known, p);
		free(p);
	}
}

static struct person *known(const struct people *people, const char *number)
{
	struct person *p;

	HASH_FIND_STR(people->known, number, p);
	return p;
}

const char *people_name(const struct people *people, const char *number)
{
	const struct person *p = known(people, number);

	return p ? p->name : "";
}

static struct person *add(struct people *people, const char *number)
{
	struct person *p = checked_calloc(1, sizeof(*p));

	snprintf(p->number, sizeof(p->number), "%s", number);
	HASH_ADD_STR(people->known, number, p);
	return p;
}

void people_meet(struct people *people, struct cti *cti, int provider, const char *number,
		 bool anew)
{
	struct person *p = known(people, number);
	int seq;

	if (!*number || (p ? p->seq || !anew : HASH_COUNT(people->known) == KNOWN_MAX))
		return;
	seq = cti_provider_get_directory(cti, provider, number);
	if (seq > 0)
		(p ? p : add(people, number))->seq = seq;
}

/* The name of exactly that number; after an error it may be asked for again. */
static void met(struct people *people, struct person *p, const struct cti_event *e)
{
	p->seq = 0;
	if (!e->result)
		*p->name = '\0';
	for (size_t i = 0; i < e->names_n; i++)
		if (!strcmp(e->numbers[i], p->number))
			snprintf(p->name, sizeof(p->name), "%s", e->names[i]);
	if (e->result && !*p->name) {
		HASH_DELETE(hh, people->known, p);
		free(p);
	}
	people->changes++;
}

void people_answered(struct people *people, const struct cti_event *e)
{
	struct person *p = people->known;

	while (p && p->seq != e->seq)
		p = p->hh.next;
	if (p && e->seq)
		met(people, p, e);
}
