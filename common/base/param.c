#include "common/base/param.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/alarm_level.h"
#include "common/base/param_retired.h"

enum { FIXED, SCALED };
/* PARAM_STRING is the unit of every text; the column of the table is about numbers only. */
static const struct param_def defs[PARAM_IDS] = {
#define PARAM(id, service_, name_, unit_, def_, min_, max_, speed_, help_)                         \
	[PARAM_##id] = { .name = name_,                                                            \
			 .help = help_,                                                            \
			 .value = def_,                                                            \
			 .min = min_,                                                              \
			 .max = max_,                                                              \
			 .service = PARAM_##service_,                                              \
			 .unit = PARAM_##unit_,                                                    \
			 .scaled = (speed_) == SCALED },
#define PARAM_TEXT(id, service_, name_, def_, help_)                                               \
	[PARAM_##id] = { .name = name_,                                                            \
			 .help = help_,                                                            \
			 .text = def_,                                                             \
			 .max = PARAM_TEXT_MAX,                                                    \
			 .service = PARAM_##service_,                                              \
			 .unit = PARAM_STRING },
#include "common/base/param.def"
#undef PARAM
#undef PARAM_TEXT
};

const struct param_def *param_def(enum param_id id)
{
	if (id < 0 || id >= PARAM_IDS)
		abort();
	return &defs[id];
}

const char *param_service_name(enum param_service service)
{
	switch (service) {
	case PARAM_CALLMANAGER:
		return "Cisco CallManager";
	case PARAM_CTIMANAGER:
		return "Cisco CTIManager";
	case PARAM_WEBDIALER:
		return "Cisco WebDialer Web Service";
	case PARAM_MOBILITY:
		return "Cisco Extension Mobility";
	case PARAM_ENTERPRISE:
		return "Enterprise Wide";
	case PARAM_JTAPI_INI:
		return "jtapi.ini";
	}
	return "unknown service";
}

const char *param_unit_name(enum param_unit unit)
{
	switch (unit) {
	case PARAM_COUNT:
		return "count";
	case PARAM_BOOL:
		return "bool";
	case PARAM_MS:
		return "ms";
	case PARAM_SECONDS:
		return "seconds";
	case PARAM_MINUTES:
		return "minutes";
	case PARAM_STRING:
		return "text";
	}
	return "unknown unit";
}

enum param_id param_by_name(const char *service, const char *name)
{
	for (int i = 0; i < PARAM_IDS; i++) {
		if ((*name | 0x20) != (*defs[i].name | 0x20) || strcasecmp(name, defs[i].name) != 0)
			continue;
		if (!service || strcasecmp(service, param_service_name(defs[i].service)) == 0)
			return (enum param_id)i;
	}
	return PARAM_IDS;
}

enum param_id param_stored(const char *service, const char *name)
{
	const enum param_id id = param_by_name(service, name);

	if (id != PARAM_IDS || strcasecmp(service, param_service_name(PARAM_ENTERPRISE)) != 0)
		return id;
	return param_by_name(param_service_name(PARAM_JTAPI_INI), name);
}

void param_set_defaults(struct param_set *set)
{
	memset(set, 0, sizeof(*set));
	for (int i = 0; i < PARAM_TEXTS_FIRST; i++)
		set->value[i] = defs[i].value;
	for (int i = 0; i < PARAM_TEXTS; i++)
		snprintf(set->text[i], sizeof(set->text[i]), "%s",
			 defs[PARAM_TEXTS_FIRST + i].text);
	set->speed = 1;
}

const struct param_source *param_sources(size_t *n)
{
	enum { ASSUMED, DOCUMENTED };
	static const struct param_source table[] = {
#define SOURCE(id, basis, source) { PARAM_##id, (basis) == DOCUMENTED, source },
#include "common/base/param_source.def"
#undef SOURCE
	};

	*n = sizeof(table) / sizeof(table[0]);
	return table;
}

#define CAUSE_MAX 127

/* Returns the first word of a list that is not a cause, or NULL. */
static const char *wrong_cause(const char *list)
{
	for (list += strspn(list, " "); *list; list += strspn(list, " ")) {
		const size_t digits = strspn(list, "0123456789");
		const unsigned long cause = strtoul(list, NULL, 10);

		if (digits != strcspn(list, " ") || !cause || cause > CAUSE_MAX)
			return list;
		list += digits;
	}
	return NULL;
}

static int parse_text(struct param_set *set, enum param_id id, const char *text, char *why,
		      size_t why_size)
{
	const char *wrong = id == PARAM_STOP_ROUTING_ON_CAUSES ? wrong_cause(text) : NULL;

	if (strlen(text) > PARAM_TEXT_MAX) {
		snprintf(why, why_size, "%s is longer than %d characters", defs[id].name,
			 PARAM_TEXT_MAX);
		return -1;
	}
	if (id == PARAM_TLS_MIN_VERSION &&
	    (strlen(text) != 3 || !strstr("1.0 1.1 1.2 1.3", text) || text[1] != '.')) {
		snprintf(why, why_size, "%s must be 1.0, 1.1, 1.2 or 1.3", defs[id].name);
		return -1;
	}
	if (id == PARAM_ALARM_EVENT_LEVEL && alarm_level_by_name(text) == ALARM_LEVELS) {
		snprintf(why, why_size,
			 "%s must be Emergency, Alert, Critical, Error, Warning, Notice, "
			 "Informational, Debug or All",
			 defs[id].name);
		return -1;
	}
	for (const char *s = text; *s; s++) {
		if ((unsigned char)*s < ' ' || *s == 0x7f) {
			snprintf(why, why_size, "%s contains a control character", defs[id].name);
			return -1;
		}
	}
	if (wrong) {
		snprintf(why, why_size,
			 "%s must be causes from 1 to %d, separated by spaces, not '%.*s'",
			 defs[id].name, CAUSE_MAX, (int)strcspn(wrong, " "), wrong);
		return -1;
	}
	memset(set->text[id - PARAM_TEXTS_FIRST], 0, PARAM_TEXT_MAX + 1);
	memcpy(set->text[id - PARAM_TEXTS_FIRST], text, strlen(text));
	return 0;
}

int param_bool(const char *text)
{
	static const char *const words[][4] = { { "False", "F", "0", "no" },
						{ "True", "T", "1", "yes" } };

	for (int v = 0; v < 2; v++)
		for (int i = 0; i < 4; i++)
			if (strcasecmp(text, words[v][i]) == 0)
				return v;
	return -1;
}

static int parse_bool(struct param_set *set, enum param_id id, const char *text, char *why,
		      size_t why_size)
{
	const int value = param_bool(text);

	if (value < 0) {
		snprintf(why, why_size, "%s must be True or False, not '%.40s'", defs[id].name,
			 text);
		return -1;
	}
	set->value[id] = value;
	return 0;
}

static int parse_number(struct param_set *set, enum param_id id, const char *text, char *why,
			size_t why_size)
{
	const struct param_def *def = &defs[id];
	const char *unit = def->unit == PARAM_COUNT ? "" : param_unit_name(def->unit);
	const char *space = *unit ? " " : "";
	char *end;
	long long v;

	errno = 0;
	v = strtoll(text, &end, 10);
	/* strtoll skips spaces and takes '+': a value is digits only, perhaps negative. */
	if (end == text || *end || strspn(text, "-0123456789") != strlen(text)) {
		snprintf(why, why_size,
			 "%s must be a whole number from %" PRId64 " to %" PRId64
			 "%s%s, not '%.40s'",
			 def->name, def->min, def->max, space, unit, text);
		return -1;
	}
	if (errno == ERANGE || v < def->min || v > def->max) {
		snprintf(why, why_size,
			 "%s must be from %" PRId64 " to %" PRId64 "%s%s (default %" PRId64
			 "); %.40s is out of range",
			 def->name, def->min, def->max, space, unit, def->value, text);
		return -1;
	}
	set->value[id] = v;
	return 0;
}

int param_set_parse(struct param_set *set, enum param_id id, const char *text, char *why,
		    size_t why_size)
{
	switch (param_def(id)->unit) {
	case PARAM_STRING:
		return parse_text(set, id, text, why, why_size);
	case PARAM_BOOL:
		return parse_bool(set, id, text, why, why_size);
	default:
		return parse_number(set, id, text, why, why_size);
	}
}

void param_print(const struct param_set *set, enum param_id id, char *buf, size_t size)
{
	switch (param_def(id)->unit) {
	case PARAM_STRING:
		snprintf(buf, size, "%s", param_text(set, id));
		break;
	case PARAM_BOOL:
		snprintf(buf, size, "%s", set->value[id] ? "True" : "False");
		break;
	default:
		snprintf(buf, size, "%" PRId64, set->value[id]);
		break;
	}
}

static bool is_default(const struct param_set *set, enum param_id id)
{
	if (defs[id].unit == PARAM_STRING)
		return !strcmp(param_text(set, id), defs[id].text);
	return set->value[id] == defs[id].value;
}

size_t param_set_write(const struct param_set *set, char *buf, size_t size)
{
	char value[PARAM_TEXT_MAX + 1], addresses[PUBLIC_ADDRESSES_SIZE];
	size_t n = 0;

	buf[0] = '\0';
	if (set->speed > 1)
		n = (size_t)snprintf(buf, size, "speed=%d\n", set->speed);
	if (set->listen.n && n < size)
		n += (size_t)snprintf(buf + n, size - n, "listen=%s\n",
				      public_addresses_text(&set->listen, addresses));
	for (uint32_t i = 0; i < set->allowed.n && n < size; i++)
		n += (size_t)snprintf(buf + n, size - n, "allow=%s\n",
				      allow_entry_text(set->allowed.entry[i], value));
	for (int i = 0; i < PARAM_IDS && n < size; i++) {
		if (is_default(set, (enum param_id)i))
			continue;
		param_print(set, (enum param_id)i, value, sizeof(value));
		n += (size_t)snprintf(buf + n, size - n, "%s/%s=%s\n",
				      param_service_name(defs[i].service), defs[i].name, value);
	}
	return n < size ? n : size - 1;
}

static int unknown(const char *name, char *why, size_t why_size)
{
	snprintf(why, why_size,
		 "there is no parameter '%.80s'; 'rehome reference parameters' lists them", name);
	return -1;
}

static int read_parameter(struct param_set *set, const char *service, const char *name,
			  const char *value, char *why, size_t why_size)
{
	const enum param_id id = param_by_name(service, name);

	if (id != PARAM_IDS)
		return param_set_parse(set, id, value, why, why_size);
	if (!param_is_retired(name))
		return unknown(name, why, why_size);
	if (!param_retired_is_off(name, value))
		return 0;
	snprintf(why, why_size, "%s can no longer be False: " PARAM_RETIRED_REASON, name);
	return -1;
}

static int read_line(struct param_set *set, char *line, char *why, size_t why_size)
{
	char *value = strchr(line, '=');
	char *name = strchr(line, '/');

	if (value)
		*value++ = '\0';
	if (value && !strcmp(line, "listen"))
		return public_addresses_parse(&set->listen, value, why, why_size);
	if (value && !strcmp(line, "allow"))
		return allow_list_parse(&set->allowed, value, why, why_size);
	if (value && !strcmp(line, "realistic") && !strcmp(value, "1"))
		return 0; /* in the event logs of earlier releases */
	if (value && !strcmp(line, "speed")) {
		set->speed = atoi(value);
		if (set->speed >= 1)
			return 0;
	} else if (value && name && name < value) {
		*name++ = '\0';
		return read_parameter(set, line, name, value, why, why_size);
	}
	return unknown(name ? name : line, why, why_size);
}

int param_set_read(struct param_set *set, const char *text, size_t len, char *why, size_t why_size)
{
	char line[PARAM_TEXT_MAX + 200];

	while (len) {
		const char *end = memchr(text, '\n', len);
		size_t n = end ? (size_t)(end - text) : len;

		snprintf(line, sizeof(line), "%.*s", (int)(n < sizeof(line) ? n : sizeof(line) - 1),
			 text);
		if (read_line(set, line, why, why_size))
			return -1;
		n += end != NULL;
		text += n;
		len -= n;
	}
	return 0;
}

int64_t param_value(const struct param_set *set, enum param_id id)
{
	if (param_def(id)->unit == PARAM_STRING)
		abort();
	return set->value[id];
}

int64_t param_ns(const struct param_set *set, enum param_id id)
{
	const struct param_def *def = param_def(id);
	int64_t unit_ns;

	switch (def->unit) {
	case PARAM_MS:
		unit_ns = 1000000;
		break;
	case PARAM_SECONDS:
		unit_ns = 1000000000;
		break;
	case PARAM_MINUTES:
		unit_ns = 60 * INT64_C(1000000000);
		break;
	default:
		abort();
	}
	if (def->scaled && set->speed > 1)
		return set->value[id] * unit_ns / set->speed;
	return set->value[id] * unit_ns;
}

const char *param_text(const struct param_set *set, enum param_id id)
{
	if (param_def(id)->unit != PARAM_STRING)
		abort();
	return set->text[id - PARAM_TEXTS_FIRST];
}

bool param_stops_routing(const struct param_set *set, uint32_t cause)
{
	char *rest = (char *)param_text(set, PARAM_STOP_ROUTING_ON_CAUSES);
	unsigned long listed;

	while ((listed = strtoul(rest, &rest, 10)))
		if (listed == cause)
			return true;
	return false;
}
