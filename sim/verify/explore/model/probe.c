/* What the seeds that are checked against a model have in common; see probe.h. */
#include "sim/verify/explore/model/probe.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

static const struct model {
	const char *name;
	probe_model *draw;
	unsigned share;
	bool ctimanagers;
} models[] = {
#define MODEL(id, name, share, ctimanagers)                                                        \
	[PLAN_##id] = { #name, probe_##name, share, ctimanagers },
#include "sim/verify/explore/model/model.def"
#undef MODEL
};

int plan_model_named(const char *name, enum plan_model *model, struct sim_error *err)
{
	char names[200];
	struct sdl_text text = sdl_text_in(names, sizeof(names));

	for (*model = PLAN_NO_MODEL + 1; *model < PLAN_MODELS; ++*model) {
		if (!strcmp(models[*model].name, name))
			return 0;
		sdl_text_put(&text, "%s%s", *names ? ", " : "", models[*model].name);
	}
	return sim_fail(err, SIM_USAGE, "--model %.40s: expected one of %s", name, names);
}

enum plan_model plan_seed_model(uint64_t seed)
{
	enum plan_model model = PLAN_MODELS - 1;
	struct prng dice;

	if (plan_seed_has_outside(seed) || plan_seed_has_default_timers(seed))
		return PLAN_NO_MODEL;
	prng_key(&dice, seed, "explore", "model");
	for (unsigned roll = plan_roll(&dice, 1000); model && roll >= models[model].share; model--)
		roll -= models[model].share;
	return model;
}

struct probe_order probe_order(struct probe *p, unsigned least, unsigned of)
{
	struct probe_order o = { .n = least + probe_roll(p, of - least + 1) };

	for (unsigned i = 0; i < of; i++) {
		const unsigned k = probe_roll(p, i + 1);

		o.at[i] = o.at[k];
		o.at[k] = i;
	}
	return o;
}

const char *probe_list(struct probe *p, const struct probe_order *o, const char *before,
		       const char *after)
{
	struct sdl_text text = sdl_text_in(p->list, sizeof(p->list));

	for (unsigned i = 0; i < o->n; i++)
		sdl_text_put(&text, "%s%s%u%s", i ? "," : "", before, o->at[i] + 1, after);
	return p->list;
}

unsigned probe_first(const struct probe_order *group, unsigned nodes)
{
	for (unsigned i = 0; i < group->n; i++)
		if (nodes >> group->at[i] & 1)
			return group->at[i];
	return PROBE_NONE;
}

unsigned probe_running_node(struct probe *p)
{
	const struct probe_order any = probe_order(p, PROBE_NODES, PROBE_NODES);

	return probe_first(&any, p->up);
}

/* ---- steps ---------------------------------------------------------------------------------- */

static struct plan_step *add_step(struct probe *p, const char *who, const char *verb)
{
	struct plan *plan = p->steps.d->plan;
	enum sim_subject subject = *who ? SIM_ON_PHONE : SIM_ON_CLUSTER;

	for (size_t i = 0; i < plan->apps_n; i++)
		if (!strcmp(plan->apps[i].name, who))
			subject = SIM_ON_APP;
	plan_add(&p->steps, subject, who, verb, NULL);
	plan_wait(&p->steps, p->wait_ms * INT64_C(1000000));
	p->wait_ms = 0;
	return &plan->steps[plan->steps_n - 1];
}

void probe_do(struct probe *p, const char *who, const char *verb, const char *format, ...)
{
	struct plan_step *step = add_step(p, who, verb);
	char text[PLAN_ARG_SIZE], *rest = text;
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	for (size_t i = 0; rest; i++)
		snprintf(step->args[i], PLAN_ARG_SIZE, "%s", strsep(&rest, "|"));
}

void probe_press(struct probe *p, unsigned dn, const char *verb, unsigned digits)
{
	char phone[20];

	snprintf(phone, sizeof(phone), "SEP%012u", dn);
	probe_do(p, phone, verb, "%.0u", digits);
	p->wait_ms = digits ? 0 : 30;
}

void probe_toggle(struct probe *p, unsigned node)
{
	if (p->up == 1u << node)
		return;
	p->up ^= 1u << node;
	probe_do(p, "", p->up >> node & 1 ? "start" : "kill", "ccm%u:callmanager", node + 1);
}

void probe_regroup(struct probe *p, unsigned group)
{
	p->groups[group] = probe_order(p, 2 - group, PROBE_NODES);
	probe_do(p, "", "set_group", "g%u|%s", group + 1,
		 probe_list(p, &p->groups[group], "ccm", ""));
}

void probe_check(struct probe *p, enum watch_rule rule, unsigned ms)
{
	p->wait_ms += ms;
	probe_expect(p, "nothing else");
	for (const char *from = p->items, *to; *from; from = to + 1) {
		struct plan_step *step = add_step(p, "", "predicted");

		to = memrchr(from, '|', strnlen(from, PLAN_ARG_SIZE));
		snprintf(step->args[0], PLAN_ARG_SIZE, "%s", watch_rule_def(rule)->name);
		snprintf(step->args[1], PLAN_ARG_SIZE, "%.*s", (int)(to - from), from);
	}
	p->expected = sdl_text_in(p->items, sizeof(p->items));
}

int plan_modeled(struct plan_drawn *d, struct sim_error *err)
{
	const struct model *model = &models[plan_seed_model(d->plan->seed)];
	const char *ctimanager = model->ctimanagers ? "true" : "false";
	struct probe p = { .steps.d = d, .up = 7, .groups[2] = { PROBE_NODES, { 0, 1, 2 } } };
	size_t size;
	FILE *f = checked_memstream(&d->plan->source, &size);

	d->plan->speed = PROBE_SPEED;
	p.expected = sdl_text_in(p.items, sizeof(p.items));
	prng_key(&p.steps.dice, d->plan->seed, "explore", "probes");
	fprintf(f,
		"return {\n\tnodes = { 'ccm1', { 'ccm2', ctimanager = %s }, "
		"{ 'ccm3', ctimanager = %s } },\n"
		"\tpools = { n1 = 'n1', n2 = 'n2', n3 = 'n3', g1 = 'g1', g2 = 'g2', g3 = 'g3' },\n"
		"\tgroups = { n1 = { 'ccm1' }, n2 = { 'ccm2' }, n3 = { 'ccm3' },",
		ctimanager, ctimanager);
	for (unsigned i = 0; i < 3; i++) {
		if (i < 2)
			p.groups[i] = probe_order(&p, 2 - i, PROBE_NODES);
		fprintf(f, " g%u = { %s },", i + 1, probe_list(&p, &p.groups[i], "'ccm", "'"));
	}
	fputs(" },\n\tphones = {\n", f);
	for (unsigned n = 1; n <= PROBE_NODES; n++)
		fprintf(f, "\t\t{ 'SEP%012u', dn = '%u', pool = 'n%u', enbloc = true },\n",
			1000 + n, 1000 + n, n);
	if (!model->draw)
		abort(); /* only seeds with a model come here */
	model->draw(&p, f);
	fputs("}\n", f);
	fclose(f);
	return plan_parse(d->plan, err);
}
