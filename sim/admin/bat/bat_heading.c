/* Recognizes the file names and headings of a BAT export. */
#include "sim/admin/bat/bat_private.h"

#include <ctype.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/nearest.h"

#define IN(file) (1ull << BAT_##file)
struct bat_column bat_columns[BAT_FIELDS] = {
#define BAT_COLUMN(id, files, part, type, target, headings)                                        \
	{ files, BAT_PART_##part, BAT_TYPE_##type, target, headings },
#include "sim/admin/bat/bat_column.def"
#undef BAT_COLUMN
};

static const struct {
	const char *kind, *names, *signatures;
} files[BAT_FILES] = {
#define BAT_FILE(id, kind, names, signatures) { kind, names, signatures },
#include "sim/admin/bat/bat_file.def"
#undef BAT_FILE
};

/* Files that resemble imported ones, or that a user may miss, by the start of their names. */
static const struct {
	const char *names, *why;
} unsupported[] = {
	{ "defaultdeviceprofile|extensionmobility|emcc",
	  "default device profiles and Extension Mobility Cross Cluster are not simulated" },
	{ "gatekeeper|routefilter|siproutepattern",
	  "gatekeepers, route filters and SIP route patterns are not simulated" },
	{ "voicemailprofile|messagewaiting", "voice mail boxes are not simulated" },
	{ "remotedestination|intercom|universal|directedcallpark|phonebutton|phoneservice|"
	  "phonentp|userprofile|usercapf|endusercapf|appusercapf|ccd|callingpartytrans|"
	  "calledpartytrans|applicationserver|dhcp",
	  "not modeled" },
};

static void replace(char *key, const char *from, const char *to)
{
	char *at = strstr(key, from);
	const size_t n = strlen(to);

	if (!at)
		return;
	memmove(at + n, at + strlen(from), strlen(at + strlen(from)) + 1);
	for (size_t i = 0; i < n; i++)
		at[i] = to[i];
}

void bat_key(const char *text, size_t n, char key[BAT_KEY_SIZE])
{
	size_t used = 0;

	for (size_t i = 0; i < n && used + 1 < BAT_KEY_SIZE; i++)
		if (isalnum((unsigned char)text[i]))
			key[used++] = (char)tolower((unsigned char)text[i]);
	key[used] = '\0';
	replace(key, "callingsearchspace", "css");
	replace(key, "communicationsmanager", "callmanager");
	replace(key, "unifiedcm", "callmanager");
	replace(key, "unifiedcallmanager", "callmanager");
	replace(key, "ciscocallmanager", "callmanager");
}

/* Calls `test` with the key of each part of a list until it returns true. */
static bool any(const char *list, char separator, bool (*test)(const char *key, const void *arg),
		const void *arg)
{
	while (*list) {
		size_t n = (size_t)(strchrnul(list, separator) - list);
		char key[BAT_KEY_SIZE];

		bat_key(list, n, key);
		if (test(key, arg))
			return true;
		list += n + (list[n] != '\0');
	}
	return false;
}

/* ---- headings ------------------------------------------------------------------------ */

/* The keys of each field's headings and target, as "|a|b|". */
static char heading_keys[BAT_FIELDS][256];
static pthread_once_t heading_keys_once = PTHREAD_ONCE_INIT;

static void add_heading_key(enum bat_field field, const char *text, size_t n)
{
	char *keys = heading_keys[field], key[BAT_KEY_SIZE];
	size_t used = strlen(keys);

	bat_key(text, n, key);
	snprintf(keys + used, sizeof(heading_keys[0]) - used, "%s%s|", used ? "" : "|", key);
}

static enum bat_type type_of(const struct admin_column *c)
{
	if (c->type == ADMIN_FLAG)
		return BAT_TYPE_FLAG;
	if (c->type == ADMIN_WHOLE)
		return BAT_TYPE_DIGITS;
	if (c->digits)
		return BAT_TYPE_DESTINATION;
	return c->reference && !c->words ? BAT_TYPE_NAME : BAT_TYPE_TEXT;
}

static void add_record_columns(void)
{
	enum bat_field f = BAT_F_RECORDS;

	for (enum bat_file file = 0; file < BAT_FILES; file++)
		for (const struct admin_column *c = bat_kind(file)->columns; c->name; c++) {
			if (f == BAT_FIELDS - 1)
				abort();
			if (c->heading)
				bat_columns[f++] =
					(struct bat_column){ 1ull << file, BAT_PART_ONE, type_of(c),
							     c->name, c->heading };
		}
}

static void make_heading_keys(void)
{
	add_record_columns();
	for (enum bat_field f = 0; bat_columns[f].files; f++) {
		const struct bat_column *c = &bat_columns[f];

		for (const char *h = c->headings; *h; h += strcspn(h, "|"), h += *h == '|')
			add_heading_key(f, h, strcspn(h, "|"));
		if (c->target && c->type != BAT_TYPE_MARK)
			add_heading_key(f, c->target, strlen(c->target));
	}
}

size_t bat_heading_split(const char *heading, uint32_t *index)
{
	size_t end = strlen(heading), n;

	while (end && strchr(" *", heading[end - 1]))
		end--;
	n = end;
	while (n && isdigit((unsigned char)heading[n - 1]))
		n--;
	*index = 0;
	if (!n || n == end || end - n > 6 || heading[n - 1] == '.')
		return end;
	*index = (uint32_t)strtoul(heading + n, NULL, 10);
	while (*index && n && heading[n - 1] == ' ')
		n--;
	return *index ? n : end;
}

enum bat_field bat_field_of(enum bat_file file, const char *heading, uint32_t *index)
{
	char key[BAT_KEY_SIZE], wanted[BAT_KEY_SIZE + 2];

	pthread_once(&heading_keys_once, make_heading_keys);
	bat_key(heading, bat_heading_split(heading, index), key);
	snprintf(wanted, sizeof(wanted), "|%s|", key);
	for (enum bat_field f = 0; *key && bat_columns[f].files; f++) {
		const bool single = bat_columns[f].part <= BAT_PART_ONE;

		if (!(bat_columns[f].files & 1ull << file) || (single && *index) ||
		    !strstr(heading_keys[f], wanted))
			continue;
		if (!single && !*index)
			*index = 1;
		return f;
	}
	return BAT_FIELDS;
}

static bool is_key(enum bat_file file, enum bat_field field)
{
	return field != BAT_FIELDS &&
	       (file == BAT_NUMBER ? field == BAT_F_DN : bat_columns[field].part == BAT_PART_KEY);
}

bool bat_has_key(enum bat_file file, char *const *cells, size_t n)
{
	uint32_t index;

	for (size_t i = 0; i < n; i++)
		if (is_key(file, bat_field_of(file, cells[i], &index)))
			return true;
	return false;
}

bool bat_is_optional(enum bat_file file)
{
	return 1ull << file &
	       (IN(PICKUP) | IN(PARK) | IN(LINE_GROUP) | IN(HUNT_LIST) | IN(HUNT_PILOT) |
		IN(END_USER) | IN(APP_USER) | IN(USER_GROUP) | IN(PARAMETER) | IN(SIP_PROFILE) |
		IN(TRUNK) | IN(TRUNK_SECURITY) | IN(ROUTE_GROUP) | IN(ROUTE_LIST) | IN(LOCATION) |
		IN(SRST) | IN(DIRECTORY) | IN(LOCAL_GROUP) | IN(VOICE_MAIL_PORT) |
		IN(VOICE_MAIL_PILOT) | IN(PROFILE) | IN(DEVICE_PROFILE) | IN(SERVICE) | IN(BRIDGE) |
		IN(MTP) | IN(TRANSCODER) | IN(MEDIA_GROUP) | IN(MEDIA_LIST));
}

void bat_print_headings(FILE *out)
{
	pthread_once(&heading_keys_once, make_heading_keys);
	fputs("Each line is a column: | separates alternatives, and N is a number from 1.\n"
	      "A file needs a column that is marked with *.\n",
	      out);
	for (enum bat_file file = 0; file < BAT_FILES; file++) {
		fprintf(out, "\n%.*s.csv\n", (int)strcspn(files[file].names, "|"),
			files[file].names);
		for (enum bat_field f = 0; f < BAT_FIELDS; f++) {
			const struct bat_column *c = &bat_columns[f];
			const bool numbered = c->part > BAT_PART_ONE && file != BAT_NUMBER;

			if (!(c->files & 1ull << file))
				continue;
			fputs(is_key(file, f) ? "  *" : "   ", out);
			for (const char *h = c->headings; *h; h += strcspn(h, "|"), h += *h == '|')
				fprintf(out, "%s %.*s%s", h == c->headings ? "" : " |",
					(int)strcspn(h, "|"), h, numbered ? " N" : "");
			fputc('\n', out);
		}
	}
}

void bat_key_heading(enum bat_file file, char heading[BAT_KEY_SIZE])
{
	enum bat_field f = 0;

	while (!(bat_columns[f].files & 1ull << file) || !is_key(file, f))
		f++;
	snprintf(heading, BAT_KEY_SIZE, "%.*s", (int)strcspn(bat_columns[f].headings, "|"),
		 bat_columns[f].headings);
}

bool bat_is_heading(const struct admin_kind *kind, char *const *cells, size_t n, bool *known)
{
	const enum bat_file file = bat_file_of_kind(kind);
	uint32_t index;

	if (file == BAT_FILES || !bat_has_key(file, cells, n))
		return false;
	for (size_t i = 0; known && i < n; i++)
		known[i] = bat_field_of(file, cells[i], &index) != BAT_FIELDS;
	return true;
}

void bat_try_headings(const struct admin_kind *kind, struct sim_nearest *near)
{
	const enum bat_file file = bat_file_of_kind(kind);

	pthread_once(&heading_keys_once, make_heading_keys);
	for (const struct bat_column *c = bat_columns; c->files; c++)
		for (const char *h = c->headings; (c->files & 1ull << file) && *h; h += *h == '|') {
			char heading[BAT_KEY_SIZE];

			snprintf(heading, sizeof(heading), "%.*s", (int)strcspn(h, "|"), h);
			sim_nearest_try(near, heading);
			h += strcspn(h, "|");
		}
}

/* ---- files --------------------------------------------------------------------------- */

const struct admin_kind *bat_kind(enum bat_file file)
{
	static const struct admin_kind *kinds[BAT_FILES];

	if (!kinds[file])
		kinds[file] = admin_kind(files[file].kind);
	return kinds[file];
}

enum bat_file bat_file_of_kind(const struct admin_kind *kind)
{
	enum bat_file file = 0;

	while (file < BAT_FILES && bat_kind(file) != kind)
		file++;
	return file == BAT_USER_GROUP ? BAT_FILES : file;
}

static void stem_of(const char *path, char stem[BAT_KEY_SIZE])
{
	const char *name = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;

	bat_key(name, strcspn(name, "."), stem);
}

static bool is_stem(const char *key, const void *stem)
{
	const size_t n = strlen(key);
	const char *text = stem;

	return strncmp(text, key, n) == 0 && (!text[n] || strcmp(text + n, "s") == 0);
}

static bool starts(const char *key, const void *stem)
{
	return strncmp(stem, key, strlen(key)) == 0;
}

enum bat_file bat_file_named(const char *path, const char **why)
{
	char stem[BAT_KEY_SIZE];

	stem_of(path, stem);
	*why = NULL;
	for (enum bat_file file = 0; file < BAT_FILES; file++)
		if (any(files[file].names, '|', is_stem, stem))
			return file;
	for (size_t i = 0; !*why && i < sizeof(unsupported) / sizeof(unsupported[0]); i++)
		if (any(unsupported[i].names, '|', starts, stem))
			*why = unsupported[i].why;
	return BAT_FILES;
}

/* A user's own file tends to be called Book1.csv or site_2.csv. */
bool bat_is_cucm_name(const char *name)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

	return strcmp(name + strspn(name, letters), ".csv") == 0;
}

static bool is_same_key(const char *key, const void *other)
{
	return strcmp(key, other) == 0;
}

enum bat_file bat_file_updated(char *const *cells, size_t n)
{
	static const char *const keys[BAT_FILES] = {
		[BAT_GROUP] = "CALLMANAGER GROUP NAME",
		[BAT_POOL] = "DEVICE POOL NAME",
		[BAT_SIP_PROFILE] = "SIP PROFILE NAME",
		[BAT_TRUNK] = "TRUNK NAME",
		[BAT_GATEWAY] = "ENDPOINT NAME",
		[BAT_VOICE_MAIL_PILOT] = "VOICE MAIL PILOT NUMBER",
		[BAT_PHONE] = "MAC ADDRESS|DEVICE NAME|MAC ADDRESS/DEVICE NAME",
		[BAT_NUMBER] = "DIRECTORY NUMBER",
		[BAT_DEVICE_PROFILE] = "DEVICE PROFILE NAME",
		[BAT_PICKUP] = "CPG NAME|CALL PICKUP GROUP NAME|PICKUP GROUP NAME",
		[BAT_ROUTE_GROUP] = "ROUTE GROUP NAME",
		[BAT_HUNT_PILOT] = "HUNT PILOT",
		[BAT_END_USER] = "USER ID",
	};
	char first[BAT_KEY_SIZE];
	enum bat_file file = 0;
	size_t known = 0;
	uint32_t index;

	bat_key(cells[0], strlen(cells[0]), first);
	while (file < BAT_FILES && !(keys[file] && any(keys[file], '|', is_same_key, first)))
		file++;
	for (size_t i = 1; file < BAT_FILES && i < n; i++)
		known += bat_field_of(file, cells[i], &index) != BAT_FIELDS;
	/* A table that only mentions such objects has mostly other columns. */
	return known && 2 * known >= n - 1 ? file : BAT_FILES;
}

static bool fits(enum bat_file file, char *const *cells, size_t n)
{
	uint32_t index;

	for (size_t i = 0; i < n; i++)
		if (bat_field_of(file, cells[i], &index) == BAT_FIELDS)
			return false;
	return true;
}

uint64_t bat_files_fitting(char *const *cells, size_t n)
{
	uint64_t fitting = 0;

	for (enum bat_file file = 0; n > 1 && file < BAT_FILES; file++)
		if (fits(file, cells, n) && bat_has_key(file, cells, n))
			fitting |= 1ull << file;
	return fitting;
}

void bat_file_names(uint64_t which, char *text, size_t size)
{
	size_t used = 0;

	for (enum bat_file file = 0; file < BAT_FILES && used < size; file++)
		if (which & 1ull << file)
			used += (size_t)snprintf(
				text + used, size - used, "%s%.*s.csv", used ? ", " : "",
				(int)strcspn(files[file].names, "|"), files[file].names);
}

static bool is_missing(const char *key, const void *present)
{
	return !json_object_get(present, key);
}

static bool has_signature(enum bat_file file, const json_t *present)
{
	for (const char *s = files[file].signatures; *s; s += strcspn(s, "|"), s += *s == '|') {
		char signature[BAT_KEY_SIZE];

		snprintf(signature, sizeof(signature), "%.*s", (int)strcspn(s, "|"), s);
		if (!any(signature, '+', is_missing, present))
			return true;
	}
	return false;
}

enum bat_file bat_file_guessed(const char *path, char *const *cells, size_t n)
{
	json_t *present = json_object();
	enum bat_file file = 0;
	char key[BAT_KEY_SIZE];
	uint32_t index;

	for (size_t i = 0; i < n; i++) {
		bat_key(cells[i], bat_heading_split(cells[i], &index), key);
		json_object_set_new(present, key, json_true());
	}
	while (file < BAT_FILES && !(has_signature(file, present) && bat_has_key(file, cells, n)))
		file++;
	json_decref(present);
	/* The files of devices can have the same headings. */
	stem_of(path, key);
	if (file == BAT_PHONE && strstr(key, "routepoint"))
		return BAT_ROUTE_POINT;
	return file == BAT_PHONE && strstr(key, "ctiport") ? BAT_PORT : file;
}
