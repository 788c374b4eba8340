#include "sim/base/nearest.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "common/msg/signal.h"

#define LENGTH_MAX 60

static size_t least(size_t a, size_t b)
{
	return a < b ? a : b;
}

/* Letters to change, add, leave out, or swap with their neighbour; capitals are as good. */
static size_t distance(const char *a, const char *b)
{
	size_t rows[3][LENGTH_MAX + 1];
	size_t na = strlen(a), nb = strlen(b);
	size_t *before = rows[0], *above = rows[1], *now = rows[2];

	if (na > LENGTH_MAX || nb > LENGTH_MAX)
		return LENGTH_MAX;
	for (size_t j = 0; j <= nb; j++)
		above[j] = before[j] = j;
	for (size_t i = 1; i <= na; i++) {
		size_t *oldest = before;

		now[0] = i;
		for (size_t j = 1; j <= nb; j++) {
			bool same = tolower((unsigned char)a[i - 1]) ==
				    tolower((unsigned char)b[j - 1]);

			now[j] = least(least(above[j], now[j - 1]) + 1, above[j - 1] + !same);
			if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
				now[j] = least(now[j], before[j - 2] + 1);
		}
		before = above;
		above = now;
		now = oldest;
	}
	return above[nb];
}

void sim_nearest_begin(struct sim_nearest *n, const char *word)
{
	size_t most;

	*n = (struct sim_nearest){ .distance = 0 };
	snprintf(n->word, sizeof(n->word), "%s", word);
	/* A third of the letters may be wrong. */
	most = strlen(n->word) / 3;
	n->distance = (most < 1 ? 1 : most) + 1;
}

void sim_nearest_try(struct sim_nearest *n, const char *name)
{
	size_t d = name ? distance(n->word, name) : LENGTH_MAX;
	size_t k = strlen(n->word);

	/* Its beginning alone is near enough, if nothing else is. */
	if (name && k > 3 && !strncasecmp(name, n->word, k) && !*n->best)
		d = least(d, n->distance - 1);
	/* Of two that are as near, the first of the alphabet, in whichever order they are tried. */
	if (d > n->distance || (d == n->distance && (!*n->best || strcmp(name, n->best) >= 0)))
		return;
	n->distance = d;
	snprintf(n->best, sizeof(n->best), "%s", name);
}

const char *sim_nearest_says(struct sim_nearest *n)
{
	n->says[0] = '\0';
	if (*n->best)
		snprintf(n->says, sizeof(n->says), "; did you mean '%s'?", n->best);
	return n->says;
}

const char *sim_nearest_signal(struct sim_nearest *n, const char *word)
{
	sim_nearest_begin(n, word);
	for (uint16_t i = 1; i < SIGNAL_COUNT; i++)
		if (signal_def(i))
			sim_nearest_try(n, signal_def(i)->name);
	return sim_nearest_says(n);
}

const char *sim_nearest_of(struct sim_nearest *n, const char *words, const char *word)
{
	sim_nearest_begin(n, word);
	for (const char *w = words; w && *w;) {
		char one[64];
		size_t k = strcspn(w, " ");

		snprintf(one, sizeof(one), "%.*s", (int)k, w);
		sim_nearest_try(n, one);
		w += k + (w[k] == ' ');
	}
	return sim_nearest_says(n);
}
