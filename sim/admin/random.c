/* Random changes for `rehome explore`, drawn from the table of kinds and the present objects. */
#include "sim/admin/admin.h"
#include "sim/admin/user.h"

#include "common/base/prng.h"
#include "sdl/view/text.h"
#include "sim/admin/object.h"
#include "sim/host/activation.h"
#include "sim/host/fault/fault.h"

#define TRIES	  12 /* many commands are refused, or name a kind without objects */
#define LINE_SIZE 400

struct drawing {
	struct admin admin;
	struct prng *dice;
	unsigned
		rows; /* seen so far; each replaces the chosen one with a chance of 1 in that many */
	char chosen[LINE_SIZE];
};

static unsigned roll(struct drawing *d, size_t below)
{
	return (unsigned)prng_below(d->dice, below);
}

static bool is_partition(const struct admin_column *c)
{
	return c->how & ADMIN_KEY && c->reference == ADMIN_REF_PARTITION;
}

static int choose_name(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct drawing *d = arg;

	(void)kind;
	if (!roll(d, ++d->rows))
		snprintf(d->chosen, sizeof(d->chosen), "%s", values[0]);
	return 0;
}

static int choose_object(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct drawing *d = arg;
	struct sdl_text key;

	if (roll(d, ++d->rows))
		return 0;
	key = sdl_text_in(d->chosen, sizeof(d->chosen));
	for (size_t i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].how & ADMIN_KEY && values[i])
			sdl_text_put(&key, "%s'%s'",
				     i && is_partition(&kind->columns[i]) ? "/" : " ", values[i]);
	return 0;
}

static const char *value(struct drawing *d, const struct admin_kind *kind, size_t column)
{
	const struct admin_column *c = &kind->columns[column];
	struct db_error ignored;

	d->rows = 0;
	*d->chosen = '\0';
	if (c->type == ADMIN_FLAG)
		return roll(d, 2) ? "t" : "f";
	if (c->type == ADMIN_WHOLE)
		snprintf(d->chosen, sizeof(d->chosen), "%u", (unsigned)c->min + roll(d, 5));
	else if (c->list || c->reference)
		admin_list_referred(&d->admin, kind, column, choose_name, d, &ignored);
	else
		snprintf(d->chosen, sizeof(d->chosen), "%u", 4700 + roll(d, 100));
	return d->chosen;
}

/* Returns false if the kind does not allow the operation that was drawn. */
static bool draw(struct drawing *d, const struct admin_kind *kind, struct sdl_text *line)
{
	const unsigned what = roll(d, 8), n = (unsigned)admin_columns(kind), column = roll(d, n);
	const struct admin_column *c = kind->columns;
	struct db_error ignored;

	if (kind->can != ADMIN_CAN_ALL)
		return false;
	/* Hashing a password would take as long as a whole seed, and no server keeps a copy of it. */
	if (what == 0 && admin_column(kind, "password", 8) >= 0)
		return false;
	if (what == 0) {
		sdl_text_put(line, "add %s", kind->name);
		for (size_t i = 0; i < n; i++)
			if (c[i].how & (ADMIN_KEY | ADMIN_WORD) && !(i && is_partition(&c[i])))
				sdl_text_put(line, " '%s'", value(d, kind, i));
			else if (c[i].how & ADMIN_NEEDED || c[i].list)
				sdl_text_put(line, " --%s '%s'", c[i].name, value(d, kind, i));
		return true;
	}
	if (what > 1 && (admin_is_password(&c[column]) || c[column].type == ADMIN_SHOWN ||
			 c[column].how & (ADMIN_FIXED | ADMIN_UNSIMULATED)))
		return false;
	d->rows = 0;
	if (admin_list_objects(&d->admin, kind, NULL, choose_object, d, &ignored) < 0 || !d->rows)
		return false;
	sdl_text_put(line, "%s %s%s", what == 1 ? "remove" : "change", kind->name, d->chosen);
	if (what > 1)
		sdl_text_put(line, " --%s '%s'", c[column].name,
			     roll(d, 8) ? value(d, kind, column) : "");
	return true;
}

void sim_admin_random_change(struct sim_host *host, struct prng *dice)
{
	struct drawing d = { .dice = dice };
	struct sim_error ignored;
	size_t kinds = 0;

	while (admin_kind_at(kinds))
		kinds++;
	sim_admin_quiet(true);
	admin_open(&d.admin, sim_host_options(host)->db);
	for (unsigned i = 0; i < TRIES; i++) {
		char line[LINE_SIZE];
		struct sdl_text text = sdl_text_in(line, sizeof(line));

		if (!draw(&d, admin_kind_at(roll(&d, kinds)), &text) ||
		    sim_admin_host_line(host, line, &ignored) < 0)
			continue;
		sim_host_note(host, FAULT_ADMINISTER, "%s", line);
		sim_host_poke(host);
		sim_host_follow(host, &ignored);
		break;
	}
	admin_close(&d.admin);
	sim_admin_quiet(false);
}
