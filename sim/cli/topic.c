#include "sim/cli/topic.h"

#include <ctype.h>
#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"
#include "sim/base/places.h"

#define LANDMARK       "/reference/verbs.md"
#define PUNCTUATION    " \t-_.,:;/?!'\"()"
#define WORDS_MAX      16
#define PAGES_SHOWN    5
#define PAGES_NAMED    10
#define HEADINGS_SHOWN 3

/* Scores for having all words in one place. A line of text scores 1. */
#define SCORE_TITLE   200
#define SCORE_SECTION 50 /* a heading that starts with the topic */
#define SCORE_HEADING 20

struct page {
	char name[NAME_MAX + 16]; /* reference/outages */
	char title[100], headings[300];
	unsigned score;
};

struct search {
	char root[PATH_MAX];
	const char *words[WORDS_MAX];
	unsigned words_n, all; /* a bit for each word */
	bool exact, heading;   /* see enum sim_topic_match */
	struct page *pages;
	size_t pages_n;
};

static bool has_word(const char *text, const char *word, bool whole)
{
	size_t n = strlen(word);

	if (!whole && n > 4 && tolower((unsigned char)word[n - 1]) == 's')
		n--;	/* "trunks" finds "trunk" */
	whole |= n < 3; /* "ci" does not find "Cisco" */
	for (const char *at = text; *at; at++)
		if ((at == text || !isalnum((unsigned char)at[-1])) && !strncasecmp(at, word, n) &&
		    !(whole && isalnum((unsigned char)at[n])))
			return true;
	return false;
}

static unsigned words_in(const struct search *s, const char *text, bool whole)
{
	unsigned found = 0;

	for (unsigned i = 0; i < s->words_n; i++)
		found |= has_word(text, s->words[i], whole) ? 1u << i : 0;
	return found;
}

/* Returns whether the page has all the words. */
static bool read_page(struct search *s, struct page *page, FILE *file)
{
	struct sdl_text headings = sdl_text_in(page->headings, sizeof(page->headings));
	const unsigned named = words_in(s, basename(page->name), false);
	unsigned found = named, exact = 0, headings_n = 0;
	bool code = false, titled;
	char *line = NULL;
	size_t size = 0;

	while (getline(&line, &size, file) > 0) {
		const unsigned here = words_in(s, line, false);
		const char *text = line + strspn(line, "# ");

		line[strcspn(line, "\r\n")] = '\0';
		code ^= !strncmp(line, "```", 3);
		found |= here;
		exact |= here ? words_in(s, line, true) : 0;
		page->score += here == s->all;
		if (code || *line != '#')
			continue;
		if (!*page->title) {
			snprintf(page->title, sizeof(page->title), "%s", text);
		} else if (here == s->all && headings_n < HEADINGS_SHOWN) {
			sdl_text_put(&headings, "%s%s", headings_n++ ? "; " : "", text);
			page->score += strncasecmp(text, s->words[0], strlen(s->words[0]))
					       ? SCORE_HEADING
					       : SCORE_SECTION;
		}
	}
	free(line);
	titled = (named | words_in(s, page->title, false)) == s->all;
	page->score += titled ? SCORE_TITLE : 0;
	s->exact |= exact == s->all;
	s->heading |= titled || headings_n;
	return found == s->all;
}

static void search_folder(struct search *s, const char *folder, unsigned weight)
{
	char path[2 * PATH_MAX];
	DIR *dir;

	snprintf(path, sizeof(path), "%s/%s", s->root, folder);
	if (!(dir = opendir(path)))
		return;
	for (const struct dirent *entry; (entry = readdir(dir));) {
		struct page page = { 0 };
		FILE *file;

		snprintf(path, sizeof(path), "%s/%s/%s", s->root, folder, entry->d_name);
		if (fnmatch("*.md", entry->d_name, FNM_PERIOD) || !(file = fopen(path, "re")))
			continue;
		snprintf(page.name, sizeof(page.name), "%s/%.*s", folder,
			 (int)(strlen(entry->d_name) - strlen(".md")), entry->d_name);
		if (read_page(s, &page, file)) {
			page.score *= weight;
			s->pages = checked_realloc(s->pages, (s->pages_n + 1) * sizeof(page));
			s->pages[s->pages_n++] = page;
		}
		fclose(file);
	}
	closedir(dir);
}

static int best_first(const void *left, const void *right)
{
	const struct page *a = left, *b = right;

	return a->score == b->score ? strcmp(a->name, b->name) : a->score > b->score ? -1 : 1;
}

static void print_html(const struct search *s, FILE *out)
{
	char programs[PATH_MAX], path[2 * PATH_MAX];

	sim_place_programs(programs, sizeof(programs));
	snprintf(path, sizeof(path), "%s/html/%s.html", s->root, s->pages->name);
	if (access(path, R_OK) < 0)
		snprintf(path, sizeof(path), "%s/manual/%s.html", programs, s->pages->name);
	if (access(path, R_OK) == 0)
		fprintf(out, "\nIn a browser: %s\n", path);
}

static void print_pages(const struct search *s, FILE *out)
{
	for (size_t i = 0; i < s->pages_n && i < PAGES_NAMED; i++) {
		const struct page *page = &s->pages[i];

		if (i >= PAGES_SHOWN) {
			fprintf(out, "%s %s.md%s", i == PAGES_SHOWN ? "\nAlso in:" : "", page->name,
				i + 1 < s->pages_n ? "," : "\n");
			continue;
		}
		fprintf(out, "%s\n", page->title);
		if (*page->headings)
			fprintf(out, "  Sections: %s\n", page->headings);
		fprintf(out, "  %s/%s.md\n", s->root, page->name);
	}
	if (s->pages_n > PAGES_NAMED)
		fprintf(out, " and %zu more\n", s->pages_n - PAGES_NAMED);
	print_html(s, out);
}

int sim_topic_list(const char *topic, enum sim_topic_match match, FILE *out)
{
	struct search s = { 0 };
	char path[PATH_MAX], *words;

	if (!sim_place(path, sizeof(path), "docs" LANDMARK, "../doc/rehome" LANDMARK))
		return -1;
	path[strlen(path) - strlen(LANDMARK)] = '\0';
	if (!realpath(path, s.root))
		return -1;
	words = checked_strdup(topic);
	for (char *rest = words, *word;
	     s.words_n < WORDS_MAX && (word = strtok_r(rest, PUNCTUATION, &rest));)
		s.words[s.words_n++] = word;
	s.all = (1u << s.words_n) - 1;
	if (s.words_n) {
		search_folder(&s, "tutorials", 3);
		search_folder(&s, "guides", 3);
		search_folder(&s, "reference", 3);
		search_folder(&s, "internals", 1);
	}
	if ((match == SIM_TOPIC_EXACT && !s.exact) || (match == SIM_TOPIC_HEADING && !s.heading))
		s.pages_n = 0;
	if (s.pages_n) {
		qsort(s.pages, s.pages_n, sizeof(*s.pages), best_first);
		print_pages(&s, out);
	}
	free(s.pages);
	free(words);
	return (int)s.pages_n;
}
