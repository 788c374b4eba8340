/* rehome why CALL: both of its ends. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"

static bool is_leg(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "LineCdpc") && sim_door_fact(f->process, "call", 0);
}

static bool is_that_leg(const struct sim_why *w, const struct sim_why_found *f)
{
	const char *call = is_leg(w, f) ? sim_door_fact(f->process, "call", 0) : "";
	size_t len = strcspn(call, "\n");

	return len == strlen(w->name) && !strncmp(call, w->name, len);
}

static void show_leg(struct sim_table *table, const struct sim_why *w,
		     const struct sim_why_found *f)
{
	static const char *const columns[] = { "call", "device", "line", "far", "gci" };
	char row[SIM_WHY_TEXT_SIZE];
	struct sdl_text t = sdl_text_in(row, sizeof(row));

	for (size_t i = 0; i < sizeof(columns) / sizeof(columns[0]); i++) {
		sim_why_put_fact(&t, sim_door_fact(f->process, columns[i], 0));
		sdl_text_put(&t, "\t");
	}
	sdl_text_put(&t, "%s\t", f->process->state);
	sim_why_put_since(&t, w, f->process->since_ns);
	sim_table_row(table, "%s\t%s\t%s", row, f->process->waits ? f->process->waits : "",
		      f->process->timers);
}

static bool is_hunt(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "HuntListCdrc");
}

static bool has_peer(const struct sim_why_found *leg, const struct sim_why_found *other)
{
	const char *peer = sim_door_fact(leg->process, "peer", 0);

	return peer && sdl_pid_pack(other->process->pid) == strtoull(peer, NULL, 10);
}

/* Until a member answers, the peer of the caller and of each ringing member is the hunt. */
static void show_hunt(struct sim_table *table, struct sim_why *w, const struct sim_why_found *leg,
		      const struct sim_why_found *hunt)
{
	struct sim_why_found other;

	sim_why_say(w, "%s: hunting in hunt list %s; timers: %s", w->name, hunt->process->label,
		    hunt->process->timers);
	for (size_t i = 0, k = 0; sim_why_next(w, is_leg, &i, &k, &other);)
		if (other.process != leg->process && has_peer(&other, hunt))
			show_leg(table, w, &other);
}

int sim_why_call(struct sim_why *w)
{
	struct sim_table *table;
	size_t i = 0, k = 0;
	struct sim_why_found f, far;

	sim_why_ask_all(w, NULL);
	if (!sim_why_next(w, is_that_leg, &i, &k, &f))
		return sim_fail(
			w->call->err, SIM_USAGE,
			"why: there is no call %s now; rehome why DEVICE shows the calls of a "
			"device",
			w->name);
	table = sim_table_new();
	sim_table_row(table,
		      "CALL\tDEVICE\tLINE\tOTHER PARTY\tGCI\tSTATE\tSINCE\tWAITS FOR\tTIMERS");
	show_leg(table, w, &f);
	for (i = k = 0; sim_why_next(w, is_leg, &i, &k, &far);)
		if (has_peer(&f, &far))
			show_leg(table, w, &far);
	for (i = k = 0; sim_why_next(w, is_hunt, &i, &k, &far);)
		if (has_peer(&f, &far))
			show_hunt(table, w, &f, &far);
	sim_why_show(w, "calls", &table, "ttttttttt");
	return 0;
}
