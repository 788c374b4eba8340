#include "sim/base/secret.h"

#include <ctype.h>
#include <jansson.h>
#include <pthread.h>
#include <sodium.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/sip/mask.h"
#include "sim/base/secret_escape.h"
#include "sim/base/secret_known.h"
#include "sim/base/secret_syntax.h"

#define VALUE_MAX     1024 /* bytes; of a longer secret, the beginning is known */
#define SHORT_MAX     3	   /* so short a value is also part of ordinary text */
#define DISTINCT_MIN  8	   /* so long a value is recognized inside a word */
#define ESCAPINGS_MAX 3	   /* as when a message quotes output that has JSON */

enum role {
	SECRET,
	ENCODED, /* another form of a secret */
	EXEMPT,
};

struct value {
	UT_hash_handle hh;
	enum role role;
	bool has_forms;
	bool is_in_text; /* for sim_secret_missing() */
	char text[];
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct value *values;
/* By the first byte of a secret: bit n is set if one has n bytes, and bit 63 if one is longer. */
static uint64_t short_lengths[256];
static bool long_lengths[VALUE_MAX + 1];

/* ---- the known values; these functions need the lock -------------------------------------------- */

static struct value *find(const char *text, size_t n)
{
	struct value *v;

	HASH_FIND(hh, values, text, n, v);
	return v;
}

static struct value *store(const char *text, size_t n, enum role role)
{
	struct value *v;

	n = n < VALUE_MAX ? n : VALUE_MAX;
	v = find(text, n);
	if (v)
		return v;
	v = checked_calloc(1, sizeof(*v) + n + 1);
	v->role = role;
	memcpy(v->text, text, n);
	HASH_ADD(hh, values, text, n, v);
	if (role != EXEMPT) {
		short_lengths[(uint8_t)*text] |= UINT64_C(1) << (n < 63 ? n : 63);
		long_lengths[n] = true;
	}
	return v;
}

static void store_form(const char *text, size_t n)
{
	if (n >= DISTINCT_MIN)
		store(text, n, ENCODED);
}

/* In USER:PASSWORD, the password can begin at any of three positions in a group of base64. The
 * characters at both ends also depend on its neighbors. */
static void store_base64(const char *text, size_t n)
{
	uint8_t shifted[VALUE_MAX + 2] = {};
	char encoded[2 * VALUE_MAX];

	for (size_t shift = 0; shift < 3; shift++) {
		const size_t from = (shift * 8 + 5) / 6, to = (shift + n) * 8 / 6;

		memcpy(shifted + shift, text, n);
		sodium_bin2base64(encoded, sizeof(encoded), shifted, shift + n,
				  sodium_base64_VARIANT_ORIGINAL);
		if (to > from)
			store_form(encoded + from, to - from);
	}
}

/* Each byte that is not in `plain` is written as the prefix and two hexadecimal digits. */
static void store_escaped(const char *text, const char *plain, const char *prefix, bool upper)
{
	char escaped[3 * VALUE_MAX + 1];
	size_t n = 0;

	for (const char *p = text; *p; p++)
		if (strchr(plain, *p))
			escaped[n++] = *p;
		else
			n += (size_t)snprintf(escaped + n, sizeof(escaped) - n,
					      upper ? "%s%02X" : "%s%02x", prefix, (uint8_t)*p);
	store_form(escaped, n);
}

/* Most runs show no program's output, so the forms are made when they are first needed. */
static void store_forms(void)
{
	static const char unreserved[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~";
	static const char in_path[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~/";

	for (struct value *v = values; v; v = v->hh.next) {
		if (v->role != SECRET || v->has_forms)
			continue;
		v->has_forms = true;
		store_base64(v->text, strlen(v->text));
		for (int upper = 0; upper < 2; upper++) {
			store_escaped(v->text, "", "", upper);
			store_escaped(v->text, unreserved, "%", upper);
			store_escaped(v->text, in_path, "%", upper);
		}
	}
}

/* ---- adding ------------------------------------------------------------------------------------- */

static void add(const char *text, size_t n, enum role role)
{
	struct value *v;

	if (!n)
		return;
	pthread_mutex_lock(&lock);
	v = store(text, n, role);
	if (v->role != EXEMPT)
		v->role = role;
	pthread_mutex_unlock(&lock);
}

void sim_secret_add(const char *value)
{
	if (value && strcmp(value, "-") != 0) /* which stands for standard input */
		add(value, strlen(value), SECRET);
}

void sim_secret_exempt(const char *name)
{
	if (name)
		add(name, strlen(name), EXEMPT);
}

void sim_secret_add_field(const char *name, const char *value)
{
	if (name && value && sim_secret_is_name(name, strlen(name)))
		sim_secret_add(value);
}

void sim_secret_add_from(const char *text)
{
	struct sim_span s;

	for (; text && (s = sim_secret_find_named(text, SIM_TEXT_COMMAND)).at; text = s.at + s.n)
		add(s.at, s.n, SECRET);
}

void sim_secret_add_from_words(const char *const *words)
{
	for (; words && *words; words++) {
		const char *word = *words, *next = words[1];
		const size_t name_n = strcspn(word, "= ");
		char *pair;

		sim_secret_add_from(word);
		if (word[name_n] == '=' && sim_secret_is_name(word, name_n))
			sim_secret_add(word + name_n + 1);
		if (*word != '-' || word[name_n] || !next || *next == '-')
			continue;
		sim_secret_add_field(word, next);
		if (asprintf(&pair, "%s %s", word, next) < 0)
			abort();
		sim_secret_add_from(pair);
		free(pair);
	}
}

/* ---- hiding ------------------------------------------------------------------------------------- */

static bool is_in_name(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

static bool joins(char a, char b)
{
	return is_in_name(a) && is_in_name(b);
}

/* Whether these bytes, which equal a secret, are meant as one. `before` precedes them. */
static bool is_meant(char before, const char *at, size_t n, enum sim_text_kind kind)
{
	const bool has_sentences = kind == SIM_TEXT_PROSE || kind == SIM_TEXT_SOURCE;
	const bool is_word = strspn(at, "abcdefghijklmnopqrstuvwxyz") >= n && n <= DISTINCT_MIN;
	const bool is_number = strspn(at, "0123456789") >= n;

	if (n >= DISTINCT_MIN && !is_word && !is_number)
		return true;
	if (joins(before, at[0]) || joins(at[n - 1], at[n]))
		return false;
	if (n <= SHORT_MAX || (is_word && has_sentences))
		return before && strchr("\"'", before) && at[n] == before;
	return true;
}

/* The length of the longest secret at the start of `at`, or 0. */
static size_t secret_at(char before, const char *at, enum sim_text_kind kind)
{
	const uint64_t lengths = short_lengths[(uint8_t)*at];

	if (!lengths)
		return 0;
	for (size_t n = strnlen(at, lengths >> 63 ? VALUE_MAX : 62); n; n--) {
		const bool possible = n < 63 ? lengths >> n & 1 : long_lengths[n];
		const struct value *v = possible ? find(at, n) : nullptr;

		if (v && v->role != EXEMPT && is_meant(before, at, n, kind))
			return n;
	}
	return 0;
}

static void mark_secrets(const struct sim_unescaped *u, enum sim_text_kind kind, bool *marks)
{
	char before = '\0';

	for (size_t i = 0; u->text[i]; before = u->text[i - 1]) {
		const size_t n = secret_at(before, u->text + i, kind);

		for (size_t k = u->origin[i]; k < u->origin[i + n]; k++)
			marks[k] = true;
		i += n ? n : 1;
	}
}

char *sim_secret_hide_known(const char *text, enum sim_text_kind kind)
{
	struct sim_unescaped u = sim_unescaped_new(text);
	bool *marks = checked_calloc(strlen(text) + 1, sizeof(*marks));
	char *hidden;
	size_t size;
	FILE *out = checked_memstream(&hidden, &size);

	pthread_mutex_lock(&lock);
	if (kind == SIM_TEXT_OUTPUT)
		store_forms();
	mark_secrets(&u, kind, marks);
	for (int level = 0; level < ESCAPINGS_MAX && sim_unescape(&u); level++)
		mark_secrets(&u, kind, marks);
	pthread_mutex_unlock(&lock);
	for (size_t i = 0; text[i]; i++) {
		if (!marks[i])
			fputc(text[i], out);
		else if (!marks[i + 1])
			fputs(SIM_HIDDEN, out);
	}
	fclose(out);
	free(marks);
	sim_unescaped_destroy(&u);
	return hidden;
}

/* HTTP has the same Authorization header as SIP. An indented line does not continue it here. */
static void mask_headers(char *text)
{
	for (char *line = text; *line; line += strspn(line, "\n")) {
		const size_t n = strcspn(line, "\n");

		sip_mask(&(struct sip_mask){}, (uint8_t *)line, n);
		line += n;
	}
}

char *sim_secret_hide(const char *text, enum sim_text_kind kind)
{
	char *known, *hidden;
	const char *rest;
	struct sim_span s;
	size_t size;
	FILE *out;

	if (!text)
		return nullptr;
	known = sim_secret_hide_known(text, kind);
	out = checked_memstream(&hidden, &size);
	for (rest = known; (s = sim_secret_find_named(rest, kind)).at; rest = s.at + s.n)
		fprintf(out, "%.*s" SIM_HIDDEN, (int)(s.at - rest), rest);
	fputs(rest, out);
	fclose(out);
	free(known);
	if (kind != SIM_TEXT_PROSE)
		mask_headers(hidden);
	return hidden;
}

void sim_secret_hide_in(char *text, size_t size, enum sim_text_kind kind)
{
	char *hidden = sim_secret_hide(text, kind);

	if (hidden)
		snprintf(text, size, "%s", hidden);
	free(hidden);
}

void sim_secret_hide_json(json_t *value)
{
	char *hidden = sim_secret_hide(json_string_value(value), SIM_TEXT_PROSE);

	if (hidden)
		json_string_set(value, hidden);
	free(hidden);
	for (size_t i = 0; i < json_array_size(value); i++)
		sim_secret_hide_json(json_array_get(value, i));
	for (void *at = json_object_iter(value); at; at = json_object_iter_next(value, at))
		sim_secret_hide_json(json_object_iter_value(at));
}

const char **sim_secret_missing(const char *text, size_t *n)
{
	const char **missing;
	char before = '\0';

	pthread_mutex_lock(&lock);
	for (const char *p = text; *p; before = *p++) {
		const size_t length = secret_at(before, p, SIM_TEXT_COMMAND);

		if (length)
			find(p, length)->is_in_text = true;
	}
	missing = checked_calloc(HASH_COUNT(values) + 1, sizeof(*missing));
	*n = 0;
	for (struct value *v = values; v; v = v->hh.next) {
		if (v->role == SECRET && !v->is_in_text)
			missing[(*n)++] = v->text;
		v->is_in_text = false;
	}
	pthread_mutex_unlock(&lock);
	return missing;
}

bool sim_secret_is_exempt(const char *text)
{
	const struct value *v;
	bool exempt;

	pthread_mutex_lock(&lock);
	v = find(text, strlen(text));
	exempt = v && v->role == EXEMPT;
	pthread_mutex_unlock(&lock);
	return exempt;
}
