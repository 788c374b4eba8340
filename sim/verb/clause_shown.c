/* Which scenario shows a clause best. Files are searched for their words: asking each what it judges, as
 * `rehome clauses` does, would cost every run a second. */
#include <ctype.h>
#include <ftw.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/clauses.h"
#include "sim/base/places.h"

struct shown {
	char *path;
	size_t score;
};

static struct {
	bool read;
	struct shown *best; /* of each clause */
	size_t n;
} shown;

static size_t place_of(const char *id)
{
	size_t n;
	const struct sim_clause *list = sim_clauses(&n);

	for (size_t i = 0; i < n; i++)
		if (!strncmp(list[i].id, id, 6))
			return i;
	return SIZE_MAX;
}

/* Counts the ids in what follows the word `clause` in quotes; returns how many there are. */
static size_t count_asserted(const char *text, size_t *counts)
{
	size_t n = 0;

	while ((text = strstr(text, "clause"))) {
		text += 6;
		text += strspn(text, " (");
		if (*text != '"' && *text != '\'')
			continue;
		for (text++; isupper((unsigned char)*text); text += strspn(text, " ")) {
			size_t place = place_of(text);

			if (place != SIZE_MAX)
				counts[place]++;
			n++;
			text += strcspn(text, " \"'");
		}
	}
	return n;
}

/* What is asserted often, among little else, is shown well. */
static void take(const char *path, const char *text)
{
	size_t *counts = checked_calloc(shown.n, sizeof(*counts));
	size_t n;

	n = count_asserted(text, counts);
	for (size_t i = 0; i < shown.n; i++) {
		size_t score = counts[i] ? 1000 * counts[i] * counts[i] / n : 0;
		struct shown *s = &shown.best[i];

		if (score < s->score || !counts[i] ||
		    (score == s->score && s->path && strcmp(s->path, path) < 0))
			continue;
		free(s->path);
		s->path = strdup(path);
		s->score = score;
	}
	free(counts);
}

/* Regressions show a mistake that was made, not a clause. */
static int look(const char *path, const struct stat *st, int kind, struct FTW *ftw)
{
	const char *dot = strrchr(path, '.');
	size_t size = (size_t)st->st_size;
	char *text;
	FILE *f;

	(void)ftw;
	if (kind != FTW_F || !dot || strcmp(dot, ".lua") != 0 || strstr(path, "/regressions/"))
		return 0;
	f = fopen(path, "re");
	text = checked_calloc(size + 1, 1);
	if (f && fread(text, 1, size, f) == size)
		take(path, text);
	if (f)
		fclose(f);
	free(text);
	return 0;
}

const char *sim_clause_scenario(const char *id)
{
	char folder[PATH_MAX];
	size_t place = place_of(id);

	if (place == SIZE_MAX)
		return NULL;
	if (!shown.read) {
		sim_clauses(&shown.n);
		shown.best = checked_calloc(shown.n, sizeof(*shown.best));
		if (sim_place(folder, sizeof(folder), "sim/scenarios", "scenarios"))
			nftw(folder, look, 16, FTW_PHYS);
		shown.read = true;
	}
	return shown.best[place].path;
}
