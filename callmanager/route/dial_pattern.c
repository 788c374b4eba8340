#include "callmanager/route/dial_pattern.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define DIGITS 0x3ffu /* 0 to 9 in CM_PATTERN_KEYS */

static uint32_t bit_of(char key)
{
	const char *at = key ? strchr(CM_PATTERN_KEYS, key) : NULL;

	return at ? 1u << (at - CM_PATTERN_KEYS) : 0;
}

/* ---- the language --------------------------------------------------------------------------- */

/* From behind the bracket; *end is set behind its end. 0: it is none. */
static uint32_t set_of(const char *text, const char **end)
{
	bool not = *text == '^';
	uint32_t set = 0;

	text += not ;
	for (; *text && *text != ']'; text++) {
		uint32_t from = bit_of(*text), to;

		if (!(from & (DIGITS | bit_of('*') | bit_of('#'))))
			return 0;
		if (text[1] != '-') {
			set |= from;
			continue;
		}
		to = bit_of(text[2]);
		if (to <= from || !(from & DIGITS) || !(to & DIGITS))
			return 0;
		set |= (to | (to - 1)) & ~(from - 1);
		text += 2;
	}
	if (*text != ']' || !set)
		return 0;
	*end = text + 1;
	return not ? DIGITS & ~set : set;
}

/* One element from *text on, which moves behind it. False: it is none. */
static bool element(struct cm_pattern_element *e, const char **text)
{
	const char *at = *text;

	*e = (struct cm_pattern_element){ 0 };
	*text = at + 1;
	switch (*at) {
	case 'X':
		e->set = DIGITS;
		break;
	case '!':
		e->set = DIGITS;
		e->many = true;
		break;
	case '[':
		e->set = set_of(at + 1, text);
		break;
	case '\\':
		e->set = at[1] == '+' ? bit_of('+') : 0;
		*text = at + 2;
		break;
	default:
		e->set = bit_of(*at);
		break;
	}
	return e->set != 0;
}

bool cm_pattern_parse(struct cm_pattern *p, const char *text)
{
	bool dotted = false;

	memset(p, 0, sizeof *p);
	while (*text) {
		if ((*text == '+' || *text == '?') && p->n > p->dot) {
			p->element[p->n - 1].many = true;
			p->element[p->n - 1].optional |= *text++ == '?';
			continue;
		}
		if (*text == '.') {
			if (dotted)
				return false;
			dotted = true;
			p->dot = p->n;
			text++;
			continue;
		}
		if (p->n == CM_PATTERN_MAX || !element(&p->element[p->n++], &text))
			return false;
	}
	return p->n > 0;
}

bool cm_pattern_is_one(const char *text)
{
	return text[strspn(text, CM_PATTERN_KEYS)] != '\0' || (*text && strchr(text + 1, '+'));
}

/* ---- matching ------------------------------------------------------------------------------- */

#define NO_MATCH UINT_MAX

/* The digits, each as a set of one key. */
struct dialed {
	uint32_t key[CM_PATTERN_MAX];
	size_t n;
};

/* For first <= i <= last: how loosely the elements so far match the first i digits, or NO_MATCH. */
struct progress {
	unsigned looseness[CM_PATTERN_MAX + 1];
	size_t first, last;
};

static bool dialed_set(struct dialed *d, const char *digits)
{
	for (d->n = 0; digits[d->n]; d->n++) {
		if (d->n == CM_PATTERN_MAX)
			return false;
		d->key[d->n] = bit_of(digits[d->n]);
	}
	return true;
}

static void progress_start(struct progress *p, size_t at)
{
	p->first = p->last = at;
	p->looseness[at] = 0;
}

static unsigned looseness_at(const struct progress *p, size_t i)
{
	return i >= p->first && i <= p->last ? p->looseness[i] : NO_MATCH;
}

/* The logarithm of how many keys an element could have been, as a whole number. */
static unsigned looseness(uint32_t set)
{
	static const unsigned ln[] = { 0,    0,	   693,	 1099, 1386, 1609,
				       1792, 1946, 2079, 2197, 2303, 2398 };
	unsigned n = 0;

	for (; set; set &= set - 1)
		n++;
	return ln[n < 12 ? n : 11];
}

static unsigned least(unsigned a, unsigned b)
{
	return a < b ? a : b;
}

static unsigned add(unsigned so_far, unsigned more)
{
	return so_far == NO_MATCH ? NO_MATCH : so_far + more;
}

/* Matches one more element; false if it matches nowhere. A repetition costs 1 for each digit and
 * for being skipped, so that a pattern of fixed length wins a tie. */
static bool advance(struct progress *to, const struct progress *from,
		    const struct cm_pattern_element *e, const struct dialed *d)
{
	const size_t end = e->many || from->last == d->n ? d->n : from->last + 1;
	unsigned taken = NO_MATCH; /* with the preceding digit matched by this element */
	bool any = false;

	for (size_t i = from->first; i <= end; i++) {
		const unsigned before = looseness_at(from, i);

		to->looseness[i] = e->optional ? least(taken, add(before, 1)) : taken;
		if (to->looseness[i] != NO_MATCH) {
			to->first = any ? to->first : i;
			to->last = i;
			any = true;
		}
		if (i < end && (d->key[i] & e->set))
			taken = add(e->many ? least(taken, before) : before,
				    looseness(e->set) + e->many);
		else
			taken = NO_MATCH;
	}
	return any;
}

static bool advance_over(struct progress *p, const struct cm_pattern_element *e, size_t n,
			 const struct dialed *d)
{
	for (size_t i = 0; i < n; i++) {
		const struct progress before = *p;

		if (!advance(p, &before, &e[i], d))
			return false;
	}
	return true;
}

size_t cm_pattern_predot(const char *text, const char *digits)
{
	struct progress head, tail;
	struct cm_pattern p;
	struct dialed d;

	progress_start(&head, 0);
	if (!cm_pattern_parse(&p, text) || !dialed_set(&d, digits) ||
	    !advance_over(&head, p.element, p.dot, &d))
		return 0;
	for (size_t at = head.last + 1; at-- > head.first;) {
		progress_start(&tail, at);
		if (head.looseness[at] != NO_MATCH &&
		    advance_over(&tail, p.element + p.dot, p.n - p.dot, &d) && tail.last == d.n)
			return at;
	}
	return 0;
}

bool cm_pattern_mask(char *out, size_t size, const char *mask, const char *digits)
{
	size_t m = strlen(mask), d = strlen(digits);

	if (m >= size)
		return false;
	out[m] = '\0';
	while (m-- > 0) {
		char digit = d ? digits[--d] : '\0';

		out[m] = mask[m] == 'X' ? digit : mask[m];
		if (!out[m]) { /* fewer digits than X: the mask has no more to say */
			memmove(out, out + m + 1, strlen(out + m + 1) + 1);
			return true;
		}
	}
	return true;
}

/* ---- the trie ------------------------------------------------------------------------------- */

struct thing {
	struct thing *next;
	void *what;
};

struct cm_trie_node {
	struct cm_trie_node *sibling;
	struct cm_trie_node *child;
	struct thing *things; /* whose pattern ends here */
	struct cm_pattern_element element;
};

static struct cm_trie_node *child_of(struct cm_trie_node **children, struct cm_pattern_element e)
{
	struct cm_trie_node *node;

	for (node = *children; node; node = node->sibling)
		if (node->element.set == e.set && node->element.many == e.many &&
		    node->element.optional == e.optional)
			return node;
	node = checked_calloc(1, sizeof *node);
	node->element = e;
	node->sibling = *children;
	*children = node;
	return node;
}

bool cm_trie_add(struct cm_trie *t, const char *text, void *what)
{
	struct cm_trie_node **children = &t->root, *node = NULL;
	struct cm_pattern p;
	struct thing *thing;

	if (!cm_pattern_parse(&p, text))
		return false;
	for (size_t i = 0; i < p.n; i++) {
		node = child_of(children, p.element[i]);
		children = &node->child;
	}
	thing = checked_calloc(1, sizeof *thing);
	thing->what = what;
	thing->next = node->things;
	node->things = thing;
	return true;
}

static void node_free(struct cm_trie_node *node)
{
	while (node) {
		struct cm_trie_node *next = node->sibling;

		while (node->things) {
			struct thing *thing = node->things;

			node->things = thing->next;
			free(thing);
		}
		node_free(node->child);
		free(node);
		node = next;
	}
}

void cm_trie_free(struct cm_trie *t)
{
	node_free(t->root);
	t->root = NULL;
}

static bool ends_well(const struct cm_trie_node *node, const struct cm_trie_walk *walk)
{
	for (const struct thing *thing = node->things; thing; thing = thing->next)
		if (walk->counts(walk->arg, thing->what))
			return true;
	return false;
}

static bool any_below(const struct cm_trie_node *node, const struct cm_trie_walk *walk)
{
	for (; node; node = node->sibling)
		if (ends_well(node, walk) || any_below(node->child, walk))
			return true;
	return false;
}

/* `before`: the progress up to the parent of these nodes. Sets *more as cm_trie_find returns it. */
static void find(const struct cm_trie_node *node, const struct progress *before,
		 const struct dialed *d, const struct cm_trie_walk *walk, bool *more)
{
	if (before->last == d->n && !*more)
		*more = any_below(node, walk);
	for (; node; node = node->sibling) {
		struct progress after;

		if (!advance(&after, before, &node->element, d))
			continue;
		if (after.last == d->n) {
			for (const struct thing *thing = node->things; thing; thing = thing->next)
				walk->match(walk->arg, thing->what, after.looseness[d->n]);
			*more = *more || (node->element.many && ends_well(node, walk));
		}
		find(node->child, &after, d, walk, more);
	}
}

bool cm_trie_find(const struct cm_trie *t, const char *digits, const struct cm_trie_walk *walk)
{
	struct progress start;
	struct dialed d;
	bool more = false;

	progress_start(&start, 0);
	if (dialed_set(&d, digits))
		find(t->root, &start, &d, walk, &more);
	return more;
}
