/* The devices of a topology: phones, ports, route points. */
#include "sim/topology/topology_reader.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "sim/base/counted.h"
#include "sim/base/data_check.h"
#include "sim/topology/nearest.h"
#include "sim/topology/topology_field.h"
#include "sim/topology/topology_list.h"
#include "sim/topology/topology_sip.h"

#define THIRD_PARTY_ADVANCED 374 /* typemodel */
#define ALL_LINES_MAX	     500000

static int read_auto_answer(struct loader *l, const char *what)
{
	const char *how = topology_string(l, what, "auto_answer");

	if (!how)
		return 0;
	if (!strcmp(how, "headset"))
		return 1;
	if (strcmp(how, "speaker"))
		data_mistake(&l->d, "auto_answer",
			     "%s: auto_answer must be \"speaker\" or \"headset\"", what);
	return 2;
}

static void read_line(struct loader *l, const char *what, struct sim_line *line)
{
	topology_read_members(l, what, "line", line);
	if (!line->dn || !*line->dn)
		data_stop(&l->d, NULL, "%s: a line needs a number (dn)", what);
	line->escaped = line->dn != e164_plain(line->dn);
	line->dn = e164_plain(line->dn);
	line->auto_answer = read_auto_answer(l, what);
}

/* It would count for none of them. */
static void refuse_beside_lines(struct loader *l, const char *what)
{
	for (const struct topology_field *f = topology_fields; f->name; f++) {
		bool there = lua_getfield(l->d.L, -1, f->name) != LUA_TNIL;

		lua_pop(l->d.L, 1);
		if (there && !topology_field("device", f->name))
			data_mistake(&l->d, f->name,
				     "%s: %s is a line field; move it into an entry of lines", what,
				     f->name);
	}
}

static void read_lines(struct loader *l, const char *what, struct sim_device *d)
{
	if (topology_is_false(l, "lines")) {
		refuse_beside_lines(l, what);
		d->without_lines = true;
		sim_reading_line(&(struct sim_reading){ .t = l->t }, "-", d);
		return;
	}
	lua_getfield(l->d.L, -1, "lines");
	if (lua_isnil(l->d.L, -1)) {
		lua_pop(l->d.L, 1);
		d->lines_n = 1;
		d->lines = sim_topology_alloc(l->t, sizeof(*d->lines));
		read_line(l, what, d->lines);
		d->lines->cti_restricted = false; /* said of the device */
		return;
	}
	lua_pushvalue(l->d.L, -2);
	refuse_beside_lines(l, what);
	lua_pop(l->d.L, 1);
	if (!lua_istable(l->d.L, -1))
		data_stop(&l->d, "lines", "%s: lines must be a list of tables", what);
	d->lines_n = data_list_length(&l->d, "lines");
	if (d->lines_n < 1 || d->lines_n > SIM_TOPOLOGY_LINES)
		data_stop(&l->d, "lines", "%s has %zu lines; it must have 1 to %d", what,
			  d->lines_n, SIM_TOPOLOGY_LINES);
	d->lines = sim_topology_alloc(l->t, d->lines_n * sizeof(*d->lines));
	for (size_t i = 0; i < d->lines_n; i++) {
		lua_rawgeti(l->d.L, -1, (lua_Integer)i + 1);
		if (!lua_istable(l->d.L, -1))
			data_stop(&l->d, "lines", "%s: line %zu is a %s, not a table", what, i + 1,
				  luaL_typename(l->d.L, -1));
		topology_only(l, what, "line", 0);
		read_line(l, what, &d->lines[i]);
		lua_pop(l->d.L, 1);
	}
	lua_pop(l->d.L, 1);
}

static struct sim_device *add_device(struct loader *l, size_t lines_n)
{
	if (l->t->devices_n == SIM_TOPOLOGY_DEVICES)
		topology_exceeds(l, "count", SIM_TOPOLOGY_DEVICES, "devices");
	l->lines_n += lines_n;
	if (l->lines_n > ALL_LINES_MAX)
		topology_exceeds(l, "count", ALL_LINES_MAX, "lines on all devices");
	if (l->t->devices_n == l->devices_size) {
		l->devices_size = l->devices_size ? l->devices_size * 2 : 32;
		l->t->devices =
			checked_realloc(l->t->devices, l->devices_size * sizeof(*l->t->devices));
	}
	return &l->t->devices[l->t->devices_n++];
}

static const char *counted(struct loader *l, const char *text, int by)
{
	char out[SIM_COUNTED_SIZE];

	if (!sim_counted(out, text, by))
		data_stop(&l->d, text,
			  "'%s' does not end in a number, so count cannot increment it", text);
	return sim_topology_text(l->t, out);
}

static void repeat(struct loader *l, size_t first, int count)
{
	for (int i = 1; i < count; i++) {
		struct sim_device *copy = add_device(l, l->t->devices[first].lines_n);
		struct sim_line *lines = NULL;

		*copy = l->t->devices[first];
		copy->name = counted(l, copy->name, i);
		if (copy->outside) {
			const bool same = copy->digest_password &&
					  !strcmp(copy->digest_password, copy->digest_user);

			copy->digest_user = counted(l, copy->digest_user, i);
			copy->digest_password = same ? copy->digest_user : copy->digest_password;
		}
		lines = sim_topology_alloc(l->t, copy->lines_n * sizeof(*lines));
		memcpy(lines, copy->lines, copy->lines_n * sizeof(*lines));
		for (size_t n = 0; n < copy->lines_n && !copy->without_lines; n++)
			lines[n].dn = counted(l, lines[n].dn, i);
		copy->lines = lines;
	}
}

bool topology_udp(struct loader *l, const char *what)
{
	const char *transport = topology_string(l, what, "transport");

	if (!transport || !strcmp(transport, "tcp"))
		return false;
	if (strcmp(transport, "udp"))
		data_mistake(&l->d, "transport", "%s: transport must be \"tcp\" or \"udp\"", what);
	return !strcmp(transport, "udp");
}

static void read_model(struct loader *l, struct sim_device *d)
{
	const int usual = topology_string(l, d->name, "digest_user") ? THIRD_PARTY_ADVANCED : 7960;
	const int type = lua_getfield(l->d.L, -1, "model");
	const struct phone_model *model = NULL;
	struct sim_nearest near;
	char number[32];
	const char *text = number;

	if (type == LUA_TSTRING)
		text = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
	else if (type == LUA_TNUMBER || type == LUA_TNIL)
		snprintf(number, sizeof(number), "%.15g",
			 type == LUA_TNIL ? usual : lua_tonumber(l->d.L, -1));
	else
		data_stop(&l->d, "model", "%s: model must be a number or a name, not a %s", d->name,
			  lua_typename(l->d.L, type));
	lua_pop(l->d.L, 1);
	data_check_number(&l->d, "model");
	if (d->kind == SIM_PHONE) {
		model = phone_model_named(text);
		if (model)
			d->model = model->box ? model->box : model->number;
		else
			data_mistake(&l->d, "model", "%s: there is no phone of model %.100s%s",
				     d->name, text, sim_nearest_model(&near, text));
	} else if (type != LUA_TNIL) {
		d->model = -1; /* only for the warning about it */
	}
	d->sip = data_flag(&l->d, d->name, "sip", model && phone_model_sip_only(model));
}

static void read_voice_mail(struct loader *l, struct sim_device *d)
{
	if (lua_getfield(l->d.L, -1, "model") != LUA_TNIL ||
	    lua_getfield(l->d.L, -2, "sip") != LUA_TNIL)
		data_stop(&l->d, d->name, "%s: a voice mail port has no model and does not use SIP",
			  d->name);
	lua_pop(l->d.L, 2);
	d->model = PHONE_MODEL_VOICE_MAIL;
}

static void read_device(struct loader *l, size_t i, void *kind)
{
	struct sim_device d = { .kind = *(enum sim_kind *)kind, .position = i + 1 };
	const char *key = l->d.section;
	const char *name;
	size_t first = l->t->devices_n;
	int count;

	if (lua_rawgeti(l->d.L, -1, (lua_Integer)i + 1) != LUA_TTABLE)
		data_stop(&l->d, key,
			  "%s: each entry must be a table such as { \"NAME\", dn = \"1001\" }",
			  key);
	topology_only(l, key, "device", 1);
	lua_rawgeti(l->d.L, -1, 1);
	name = lua_type(l->d.L, -1) == LUA_TSTRING
		       ? sim_topology_text(l->t, lua_tostring(l->d.L, -1))
		       : NULL;
	lua_pop(l->d.L, 1);
	d.name = name ? name : topology_string(l, key, "name");
	if (!d.name || !*d.name)
		data_stop(&l->d, key, "%s: a device needs a name", key);
	l->d.anchor = d.entry = d.name;
	if (lua_getfield(l->d.L, -1, "name") == LUA_TSTRING &&
	    strcasecmp(d.name, lua_tostring(l->d.L, -1)) != 0)
		data_stop(&l->d, "name", "%s has a second name, %s; remove one of them", d.name,
			  lua_tostring(l->d.L, -1));
	lua_pop(l->d.L, 1);
	if (!strcmp(key, "voice_mail_ports"))
		read_voice_mail(l, &d);
	else
		read_model(l, &d);
	d.udp = topology_udp(l, d.name);
	topology_read_members(l, d.name, "device", &d);
	if (d.encrypted && d.udp)
		data_stop(&l->d, d.name, "%s: an encrypted device uses TLS and cannot use UDP",
			  d.name);
	topology_check_digest(l, &d);
	if ((d.udp || d.dial_rules) && !d.sip)
		data_stop(&l->d, d.name, "%s: transport and dial_rules are for SIP phones", d.name);
	d.cti_restricted |= sim_device_is_voice_mail(&d);
	if (!d.pool && l->t->pools_n == 1)
		d.pool = l->t->pools[0].name;
	if (!d.pool)
		data_stop(&l->d, l->t->pools_n ? NULL : "pools",
			  "%s: a device needs a pool (USR-03); set pool to a name from pools",
			  d.name);
	count = topology_number(l, d.name, "device", "count");
	if (count > 1 && d.digest_hash)
		data_stop(&l->d, "digest_hash",
			  "%s: a digest_hash is for one user, so it cannot be combined with count",
			  d.name);
	read_lines(l, d.name, &d);
	*add_device(l, d.lines_n) = d;
	repeat(l, first, count);
}

void topology_read_devices(struct loader *l, enum sim_kind kind, const char *key)
{
	topology_each_entry(l, key, NULL, topology_push_list(l, key), read_device, &kind);
	lua_pop(l->d.L, 1);
}

bool topology_enter_device(struct topology_mistakes *m, const struct sim_device *d)
{
	static const char *const keys[] = {
		[SIM_PHONE] = "phones", [SIM_PORT] = "ports", [SIM_ROUTE_POINT] = "route_points"
	};

	return topology_enter(m, sim_device_is_voice_mail(d) ? "voice_mail_ports" : keys[d->kind],
			      d->entry ? d->entry : d->name, d->position);
}

static void read_number(struct loader *l, const char *dn, void *element, const void *arg)
{
	struct sim_line *number = element;
	bool named;

	(void)arg;
	topology_read_members(l, dn, "line", number);
	named = number->dn;
	number->dn = e164_plain(dn);
	if (named || number->display || number->label || number->max_calls ||
	    number->busy_trigger || number->index)
		data_stop(&l->d, NULL,
			  "%s: dn, index, display, label, max_calls and busy_trigger are for the "
			  "lines of a device",
			  dn);
	number->escaped = number->dn != dn;
	number->auto_answer = read_auto_answer(l, dn);
}

void topology_read_numbers(struct loader *l)
{
	l->t->numbers = topology_read_list(l, "numbers", "line", sizeof(*l->t->numbers),
					   &l->t->numbers_n, read_number, NULL);
}
