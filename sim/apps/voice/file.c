/* Reads the file of autoattendant and ivr. */
#include "sim/apps/voice/file.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/e164.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/nearest.h"

#define PORTS_MAX 2000
#define DAY_MIN	  (24 * 60)

/* ---- devices ------------------------------------------------------------------------- */

static const char *device(struct sim_data *d, const char *what, const char *name)
{
	if (!name || !*name)
		data_stop(d, NULL, "%s has to name a device", what);
	if (strlen(name) > CTI_DEVICE_MAX)
		data_stop(d, name, "%s: a device name has at most %d characters", what,
			  CTI_DEVICE_MAX);
	return name;
}

/* { "CTIP_6001", count = 4 }: the last digits are counted up. */
static void read_counted(struct sim_data *d, struct voice_file *f, int count)
{
	const char *first;
	size_t digits = 0, n;

	lua_rawgeti(d->L, -1, 1);
	first = device(d, "ports", lua_tostring(d->L, -1));
	n = strlen(first);
	while (digits < n && digits < 9 && isdigit((unsigned char)first[n - digits - 1]))
		digits++;
	if (!digits)
		data_stop(d, first, "ports: '%s' must end in a number to be used with count",
			  first);
	f->ports_n = (size_t)count;
	f->ports = sim_memory_alloc(d->memory, f->ports_n * sizeof(*f->ports));
	for (int i = 0; i < count; i++) {
		char name[80];

		snprintf(name, sizeof(name), "%.*s%0*ld", (int)(n - digits), first, (int)digits,
			 strtol(first + n - digits, NULL, 10) + i);
		f->ports[i] = sim_memory_text(d->memory, device(d, "ports", name));
	}
	lua_pop(d->L, 1);
}

static void read_ports(struct sim_data *d, struct voice_file *f)
{
	int count;

	lua_getfield(d->L, -1, "ports");
	if (!lua_istable(d->L, -1) || !lua_rawlen(d->L, -1))
		data_stop(d, "ports",
			  "ports must list the CTI ports that serve callers: { \"CTIP_6001\", ... "
			  "} or { \"CTIP_6001\", count = 4 }");
	count = data_number(d, "ports", "count", 0, 1, PORTS_MAX);
	if (count) {
		data_only(d, "ports", (const char *const[]){ "count", NULL }, 1);
		read_counted(d, f, count);
	} else {
		f->ports = data_texts_here(d, "ports", &f->ports_n);
	}
	for (size_t i = 0; i < f->ports_n; i++)
		device(d, "ports", f->ports[i]);
	lua_pop(d->L, 1);
}

/* ---- hours --------------------------------------------------------------------------- */

/* "Mon-Fri 08:00-18:00", "Sat 09:00-12:00". */
static bool parse_hours(const char *text, struct voice_hours *h)
{
	char days[8], from[6], to[6];
	int len = 0;

	if (sscanf(text, "%7s %5[0-9:]-%5[0-9:]%n", days, from, to, &len) != 3 || text[len])
		return false;
	h->from_day = h->to_day = sim_app_day_parse(days);
	if (days[3] == '-')
		h->to_day = sim_app_day_parse(days + 4);
	else if (days[3])
		return false;
	h->from = sim_app_minutes_parse(from);
	h->to = sim_app_minutes_parse(to);
	return h->from_day >= 0 && h->to_day >= 0 && h->from >= 0 && h->to >= 0;
}

static void read_hours(struct sim_data *d, struct voice_file *f)
{
	const char **texts = data_texts(d, "the file", "hours", &f->hours_n);

	f->hours = sim_memory_alloc(d->memory, (f->hours_n + 1) * sizeof(*f->hours));
	for (size_t i = 0; i < f->hours_n; i++)
		if (!parse_hours(texts[i], &f->hours[i]))
			data_stop(
				d, texts[i],
				"hours: write \"Mon-Fri 08:00-18:00\" or \"Sat 09:00-12:00\", not "
				"\"%s\"",
				texts[i]);
}

static bool on_day(const struct voice_hours *h, int day)
{
	return h->from_day <= h->to_day ? day >= h->from_day && day <= h->to_day
					: day >= h->from_day || day <= h->to_day;
}

bool voice_file_open(const struct voice_file *file, int64_t week_ms)
{
	int minute = (int)(week_ms / 60000 % DAY_MIN);
	int day = (int)(week_ms / 60000 / DAY_MIN % 7);

	for (size_t i = 0; i < file->hours_n; i++) {
		const struct voice_hours *h = &file->hours[i];
		bool over_midnight = h->to <= h->from;

		if (on_day(h, day) && minute >= h->from && (over_midnight || minute < h->to))
			return true;
		if (over_midnight && on_day(h, (day + 6) % 7) && minute < h->to)
			return true;
	}
	return !file->hours_n;
}

/* ---- actions ------------------------------------------------------------------------- */

static bool find_menu(const struct voice_file *f, const char *name, size_t *index)
{
	for (*index = 0; *index < f->menus_n; (*index)++)
		if (!strcmp(f->menus[*index].name, name))
			return true;
	return false;
}

static bool find_group(const struct voice_file *f, const char *name, size_t *index)
{
	for (*index = 0; *index < f->groups_n; (*index)++)
		if (!strcmp(f->groups[*index].name, name))
			return true;
	return false;
}

static void try_menus(struct sim_nearest *near, const struct voice_file *f, const char *name)
{
	sim_nearest_begin(near, name);
	for (size_t i = 0; i < f->menus_n; i++)
		sim_nearest_try(near, f->menus[i].name);
}

static _Noreturn void unknown_action(struct sim_data *d, const struct voice_file *f,
				     const char *what, const char *text)
{
	struct sim_nearest near;

	try_menus(&near, f, text);
	for (size_t i = 0; i < f->groups_n; i++)
		sim_nearest_try(&near, f->groups[i].name);
	sim_nearest_try(&near, "again");
	sim_nearest_try(&near, "hang up");
	sim_nearest_try(&near, "operator");
	data_stop(d, text, "%s: \"%s\" is not a number or a known action%s", what, text,
		  sim_nearest_says(&near));
}

/* "again", "hang up", "operator", a number, the name of a menu or of a group of agents. */
static struct voice_action action_of(struct sim_data *d, const struct voice_file *f,
				     const char *what, const char *text)
{
	struct voice_action a = { .act = VOICE_AGAIN };

	if (!strcmp(text, "again"))
		return a;
	a.act = VOICE_HANG_UP;
	if (!strcmp(text, "hang up"))
		return a;
	a.act = VOICE_NUMBER;
	a.number = text;
	if (!strcmp(text, "operator")) {
		a.number = e164_plain(f->operator);
		if (!a.number)
			data_stop(d, "operator",
				  "%s: there is no operator; set operator = \"1001\"", what);
		return a;
	}
	a.number = e164_plain(text);
	if (*text && !a.number[strspn(a.number, "0123456789*#+")] && strlen(a.number) <= CTI_DN_MAX)
		return a;
	a.act = VOICE_MENU;
	if (find_menu(f, text, &a.index))
		return a;
	a.act = VOICE_AGENTS;
	if (find_group(f, text, &a.index))
		return a;
	unknown_action(d, f, what, text);
}

static struct voice_action read_action(struct sim_data *d, const struct voice_file *f,
				       const char *what, const char *key, const char *none)
{
	const char *text = data_text(d, what, key);
	char both[400];

	snprintf(both, sizeof(both), "%.190s: %.190s", what, key);
	return action_of(d, f, both, text ? text : none);
}

/* ---- menus --------------------------------------------------------------------------- */

static void read_keys(struct sim_data *d, const struct voice_file *f, const char *what,
		      struct voice_menu *m)
{
	const char **names = data_names(d, "keys", &m->keys_n);

	m->keys = sim_memory_alloc(d->memory, (m->keys_n + 1) * sizeof(*m->keys));
	for (size_t i = 0; i < m->keys_n; i++) {
		const char *digits = names[i];

		if (!*digits || digits[strspn(digits, "0123456789*#")] ||
		    strlen(digits) > VOICE_TYPED_MAX)
			data_stop(d, digits,
				  "%s: keys are written [\"1\"] = ..., with 0-9 * #, not '%s'",
				  what, digits);
		m->keys[i].digits = digits;
		m->keys[i].action = read_action(d, f, what, digits, "again");
	}
	lua_pop(d->L, 1);
}

static void read_dial(struct sim_data *d, const char *what, struct voice_menu *m)
{
	m->dial = data_texts(d, what, "dial", &m->dial_n);
	for (size_t i = 0; i < m->dial_n; i++)
		if (!*m->dial[i] || m->dial[i][strspn(m->dial[i], "0123456789X")] ||
		    strlen(m->dial[i]) > VOICE_TYPED_MAX)
			data_stop(d, m->dial[i],
				  "%s: dial takes patterns such as \"1XXX\" (X for any digit), not "
				  "\"%s\"",
				  what, m->dial[i]);
}

static void read_collect(struct sim_data *d, const struct voice_file *f, const char *what,
			 struct voice_menu *m)
{
	m->collect = data_text(d, what, "collect");
	if (!m->collect)
		return;
	if (m->keys_n || m->dial_n)
		data_stop(d, "collect",
			  "%s: a menu either collects digits or has keys and numbers to dial",
			  what);
	m->digits = data_number(d, what, "digits", VOICE_TYPED_MAX, 1, VOICE_TYPED_MAX);
	if (!data_text(d, what, "next"))
		data_stop(d, "collect", "%s: collect requires next, the action after the digits",
			  what);
	m->next = read_action(d, f, what, "next", "");
}

static void read_menu(struct sim_data *d, struct voice_file *f, struct voice_menu *m, bool ivr)
{
	static const char *const fields[] = { "say",  "seconds", "wait",    "tries",   "keys",
					      "dial", "silence", "give_up", "collect", "digits",
					      "next", "audio",	 NULL };
	static const char *const plain[] = { "say",  "seconds", "wait",	   "tries", "keys",
					     "dial", "silence", "give_up", "audio", NULL };
	char what[200];

	snprintf(what, sizeof(what), "menu %s", m->name);
	if (!lua_istable(d->L, -1))
		data_stop(d, m->name, "%s: write %s = { say = \"...\" }", what, m->name);
	data_only(d, what, ivr ? fields : plain, 0);
	lua_getfield(d->L, -1, "say");
	if (lua_type(d->L, -1) != LUA_TSTRING || lua_rawlen(d->L, -1) > 500)
		data_stop(d, m->name, "%s: say must be the prompt, a string of at most 500 bytes",
			  what);
	m->say = sim_memory_text(d->memory, lua_tostring(d->L, -1));
	lua_pop(d->L, 1);
	m->audio = sim_app_read_sound(d, what, "audio");
	m->say_s = data_number(d, what, "seconds", 5, 0, 600);
	m->wait_s = data_number(d, what, "wait", 5, 1, 600);
	m->tries = data_number(d, what, "tries", 3, 1, 100);
	read_keys(d, f, what, m);
	read_dial(d, what, m);
	if (ivr)
		read_collect(d, f, what, m);
	m->silence = read_action(d, f, what, "silence", "again");
	m->give_up = read_action(d, f, what, "give_up", f->operator? "operator" : "hang up");
}

/* Their names first, for they refer to each other. */
static void read_menus(struct sim_data *d, struct voice_file *f, bool ivr)
{
	const char **names = data_names(d, "menus", &f->menus_n);

	if (!f->menus_n)
		data_stop(d, "menus",
			  "at least one menu is required: menus = { welcome = { say = \"...\", "
			  "keys = { [\"1\"] = \"1003\" } } }");
	f->menus = sim_memory_alloc(d->memory, f->menus_n * sizeof(*f->menus));
	for (size_t i = 0; i < f->menus_n; i++)
		f->menus[i].name = names[i];
	for (size_t i = 0; i < f->menus_n; i++) {
		d->anchor = names[i];
		lua_getfield(d->L, -1, names[i]);
		read_menu(d, f, &f->menus[i], ivr);
		lua_pop(d->L, 1);
	}
	d->anchor = NULL;
	lua_pop(d->L, 1);
}

static size_t menu_named(struct sim_data *d, const struct voice_file *f, const char *key,
			 const char *none)
{
	const char *name = data_text(d, "the file", key);
	size_t index = 0;

	name = name ? name : none;
	if (!find_menu(f, name, &index)) {
		struct sim_nearest near;

		try_menus(&near, f, name);
		data_stop(d, key, "%s = \"%s\": there is no such menu%s", key, name,
			  sim_nearest_says(&near));
	}
	return index;
}

/* ---- agents -------------------------------------------------------------------------- */

static void read_groups(struct sim_data *d, struct voice_file *f)
{
	const char **names = data_names(d, "agents", &f->groups_n);

	f->groups = sim_memory_alloc(d->memory, (f->groups_n + 1) * sizeof(*f->groups));
	for (size_t i = 0; i < f->groups_n; i++) {
		struct voice_group *g = &f->groups[i];

		g->name = names[i];
		g->phones = data_texts(d, "agents", names[i], &g->phones_n);
		if (!g->phones_n)
			data_stop(d, names[i], "agents: group %s is empty", names[i]);
		for (size_t k = 0; k < g->phones_n; k++)
			device(d, "agents", g->phones[k]);
	}
	lua_pop(d->L, 1);
}

void voice_file_read(struct sim_data *d, struct voice_file *f, bool ivr)
{
	static const char *const fields[] = { "route_point", "ports",  "operator", "hours",
					      "open",	     "closed", "menus",	   "agents",
					      "customers",   NULL };
	static const char *const plain[] = { "route_point", "ports",  "operator", "hours",
					     "open",	    "closed", "menus",	  NULL };

	data_only(d, "the file", ivr ? fields : plain, 0);
	f->route_point = device(d, "route_point", data_text(d, "the file", "route_point"));
	read_ports(d, f);
	f->operator= data_text(d, "the file", "operator");
	read_hours(d, f);
	if (ivr) {
		read_groups(d, f);
		f->customers = sim_app_read_source(d, "the file", "customers", &f->gated);
	}
	read_menus(d, f, ivr);
	f->open = menu_named(d, f, "open", f->menus_n == 1 ? f->menus[0].name : "welcome");
	f->closed = f->hours_n ? menu_named(d, f, "closed", "closed") : f->open;
}
