/* The numbers and names of new devices, and the devices in an application's configuration. */
#include "sim/tools/design/edit.h"

#include <stdlib.h>

#include "sim/apps/framework/kind.h"
#include "sim/base/counted.h"
#include "sim/base/lua_token.h"

#define REACH	   2000 /* how far new numbers can be from those of their pool */
#define PLAIN_MAX  16
#define SERIES	   ", [\"count\"] = "
#define SERIES_MAX 2000
#define DEVICE_FIELDS                                                                              \
	"\"route_point\" \"ports\" \"agents\" \"device\" \"phone\" \"queue\" \"watch\""

static const char *plus(struct edit *e, const char *name, int n)
{
	char counted[SIM_COUNTED_SIZE];

	return sim_counted(counted, name, n) ? edit_format(e, "%s", counted) : name;
}

static const char *device_name(struct edit *e, enum text_id id, const char *number)
{
	const char *padded = edit_format(e, "000000000000%s", number + (*number == '+'));

	if (id == TEXT_PHONE)
		return edit_format(e, "SEP%s", padded + strlen(padded) - 12);
	return edit_format(e, "%s_%s", id == TEXT_PORT ? "CTIP" : "CTIRP",
			   number + (strlen(number) > 7 ? strlen(number) - 7 : 0));
}

/* The first line of the device if it has a plain number, and is in the pool unless that is NULL. */
static const struct text_object *plain_line(const struct text_object *device, const char *pool)
{
	const char *dn = text_get(device->line, "dn");

	if (!dn || strlen(dn) > PLAIN_MAX || (pool && !text_same(text_get(device, "pool"), pool)))
		return NULL;
	return dn[strspn(dn, "+0123456789")] ? NULL : device->line;
}

const struct text_object *edit_model_line(struct edit *e, const char *pool, enum text_id id)
{
	for (int step = 0; step < 3; step++) /* the pool's own, its phones, and any phone */
		TEXT_EACH (o, e->m, step ? TEXT_PHONE : id)
			if (plain_line(o, step < 2 ? pool : NULL))
				return o->line;
	return NULL;
}

/* Whether a number or pattern takes the number. X stands for any digit. */
static bool is_in_plan(struct edit *e, const char *number)
{
	static const enum text_id types[] = { TEXT_NUMBER,	TEXT_HUNT_PILOT,    TEXT_PARK,
					      TEXT_TRANSLATION, TEXT_ROUTE_PATTERN, TEXT_PICKUP };

	for (size_t i = 0; i < sizeof(types) / sizeof(*types); i++)
		TEXT_EACH (o, e->m, types[i]) {
			const char *own = text_get(o, "number"), *at = own ? own : o->key;
			size_t n = 0;

			while (number[n] && (at[n] == number[n] || (n && at[n] == 'X')))
				n++;
			if (!number[n] && (!at[n] || at[n] == '/'))
				return true;
		}
	return false;
}

/* The first of `count` free numbers in a row, at most `reach` after the start; or NULL. */
static const char *free_run(struct edit *e, enum text_id id, const char *start, int count,
			    int reach)
{
	for (int first = 0, n = 0; first <= reach; n++) {
		const char *number = plus(e, start, n);

		if (is_in_plan(e, number) || edit_is_taken(e, id, device_name(e, id, number)))
			first = n + 1;
		else if (n + 1 - first == count)
			return plus(e, start, first);
	}
	return NULL;
}

/* A free hundred with the prefix of the pool's numbers: 1000 to 8000, then 1100 to 8100, and so on. */
const char *edit_free_block(struct edit *e, const char *pool, enum text_id id, int count)
{
	const char *other = text_get(edit_model_line(e, pool, id), "dn");
	const int prefix = other && strlen(other) > 4 ? (int)strlen(other) - 4 : 0;

	for (int n = 0; n < 80; n++) {
		const char *first =
			edit_format(e, "%.*s%d%d00", prefix, other ? other : "", n % 8 + 1, n / 8);

		if (free_run(e, id, first, count + 99, 0))
			return first;
	}
	edit_refuse(e, "there is no free block of numbers; add the devices in the text");
	return "";
}

struct db_names edit_add_devices(struct edit *e, const char *pool, enum text_id id, int count,
				 const char *block)
{
	const struct text_object *like = edit_model_line(e, pool, id);
	const char *highest = "", *first;
	const struct text_object *forwards;
	struct db_names names = EDIT_NONE;

	TEXT_EACH (o, e->m, id)
		if (plain_line(o, pool) && strcmp(text_get(o->line, "dn"), highest) > 0)
			highest = text_get(o->line, "dn");
	forwards = *highest ? like->number : NULL;
	first = *highest && !block ? free_run(e, id, highest, count, REACH) : NULL;
	if (!first)
		first = plus(e, block ? block : edit_free_block(e, pool, id, count),
			     id != TEXT_ROUTE_POINT);
	for (int n = 0; n < count; n++)
		names = edit_with(e, names, device_name(e, id, plus(e, first, n)));
	ADMIN(e, "add", text_type(id)->name, device_name(e, id, first), "--pool", pool, "--dn",
	      first, "--count", edit_format(e, "%d", count), "--partition",
	      text_get(like, "partition"), "--css", text_get(like ? like->number : NULL, "css"),
	      "--device-css", text_get(like ? like->device : NULL, "device_css"), "--cfur",
	      text_get(forwards, "cfur"), "--cfur-css", text_get(forwards, "cfur_css"));
	return names;
}

/* The devices of an item of a configuration, which can begin a series. Moves *rest to its comma. */
static struct db_names read_item(struct edit *e, struct sim_lua_token t, char **rest)
{
	const char *first = edit_format(e, "%.*s", (int)t.n - 2, t.at + 1);
	const bool series = !strncmp(*rest, SERIES, strlen(SERIES));
	const long count = series ? strtol(*rest + strlen(SERIES), rest, 10) : 1;
	struct db_names names = edit_with(e, EDIT_NONE, first);

	for (int n = 1; n < count && n < SERIES_MAX; n++)
		names = edit_with(e, names, plus(e, first, n));
	return names;
}

/* A stored configuration has one spelling: return { ["ports"] = { "A", ["count"] = 2, }, } */
const char *edit_config(struct edit *e, const struct text_object *app, struct db_names old,
			struct db_names new)
{
	const char *config = text_get(app, "config"), *result = NULL;
	struct sim_lua_token field = { .at = "" };
	int depth = 0;

	if (!config || sim_app_config_is_path(config) || !(config = text_config_of(e->m, config)))
		return NULL;
	for (struct sim_lua_token t = sim_lua_token(config); t.n; t = sim_lua_token(t.at + t.n)) {
		char *rest = (char *)t.at + t.n;
		struct db_names item, kept;

		depth += (*t.at == '{') - (*t.at == '}');
		if (*rest == ']' && depth == 1)
			field = t;
		if (*t.at != '"' || *rest != ',' || !sim_lua_token_in(&field, DEVICE_FIELDS))
			continue;
		item = read_item(e, t, &rest);
		kept = edit_replaced(e, item, old, new);
		if (kept.names == item.names)
			continue;
		result =
			edit_format(e, kept.n ? "%s%.*s\"%s\", " : "%s%.*s%s", result ? result : "",
				    (int)(t.at - config), config, edit_join(e, kept, "\", \""));
		config = rest + strlen(", ");
		if (!kept.n &&
		    (t.at[-2] == '=' || (*config == '}' && result[strlen(result) - 2] == '{')))
			return "";
	}
	return result ? edit_format(e, "%s%s", result, config) : NULL;
}

void edit_replace_device(struct edit *e, const char *device, struct db_names new)
{
	TEXT_EACH (app, e->m, TEXT_APP) {
		const char *config = edit_config(e, app, (struct db_names){ &device, 1 }, new);

		if (config)
			CHANGE(e, app, "--config", config);
	}
}
