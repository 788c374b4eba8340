#include "callmanager/route/outside_phones.h"

#include <stdio.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/roster.h"
#include "sdl/secret.h"

struct tables {
	struct roster devices, users; /* of struct cm_outside_phone * */
	struct roster numbers;	      /* of struct cm_outside_line * */
};

/* How many contacts use a TCP connection or a UDP source. */
struct flow_use {
	uint64_t key;
	uint64_t contacts;
};

struct cm_outside_phones {
	struct tables now, next;
	struct roster flows;
};

static struct roster_key text_key(const char *text)
{
	return (struct roster_key){ text, strlen(text) };
}

static struct roster_key device_of(const void *row)
{
	return text_key((*(struct cm_outside_phone *const *)row)->device);
}

static struct roster_key user_of(const void *row)
{
	return text_key((*(struct cm_outside_phone *const *)row)->user);
}

static struct roster_key number_of(const void *row)
{
	return text_key((*(struct cm_outside_line *const *)row)->dn);
}

static struct roster_key flow_of(const void *row)
{
	return (struct roster_key){ row, sizeof(uint64_t) };
}

static const struct roster_kind by_device = { sizeof(void *), device_of };
static const struct roster_kind by_user = { sizeof(void *), user_of };
static const struct roster_kind by_number = { sizeof(void *), number_of };
static const struct roster_kind by_flow = { sizeof(struct flow_use), flow_of };

static struct cm_outside_phones *all(const struct sdl_process *self)
{
	return cm_context(self)->outside_phones;
}

static void *find(const struct roster_kind *kind, const struct roster *table, const char *key)
{
	void *const *row = key ? (void *const *)roster_find(kind, table, key, strlen(key)) : NULL;

	return row ? *row : NULL;
}

static struct cm_outside_phone *next_phone(const struct tables *t, uint32_t *at)
{
	struct cm_outside_phone **row =
		(struct cm_outside_phone **)roster_next(&by_device, &t->devices, at);

	return row ? *row : NULL;
}

/* ---- contacts ------------------------------------------------------------------------------- */

static uint64_t flow_key(const struct sdl_flow *flow, struct sdl_address remote)
{
	return flow->tcp ? UINT64_C(1) << 63 | flow->socket
			 : (uint64_t)remote.ip << 16 | remote.port;
}

static void count_use(struct roster *flows, uint64_t key, bool add)
{
	struct flow_use *use = roster_find(&by_flow, flows, &key, sizeof key);

	if (!use)
		roster_add(&by_flow, flows, &(struct flow_use){ key, 1 });
	else if (add)
		use->contacts++;
	else if (--use->contacts == 0)
		roster_remove(&by_flow, flows, use);
}

static void count_contact(struct roster *flows, const struct cm_contact *c, bool add)
{
	if (!c)
		return;
	count_use(flows, flow_key(&c->flow, c->source), add);
	count_use(flows, flow_key(&c->flow, c->flow.remote), add);
}

void cm_outside_set_contact(struct sdl_process *self, struct cm_outside_line *line,
			    struct cm_contact *contact)
{
	count_contact(&all(self)->flows, contact, true);
	count_contact(&all(self)->flows, line->contact, false);
	free(line->contact);
	line->contact = contact;
}

bool cm_contact_matches(const struct cm_contact *contact, const struct sdl_flow *flow)
{
	uint64_t key = flow_key(flow, flow->remote);

	return key == flow_key(&contact->flow, contact->source) ||
	       key == flow_key(&contact->flow, contact->flow.remote);
}

bool cm_outside_knows_flow(const struct sdl_process *self, const struct sdl_flow *flow)
{
	uint64_t key = flow_key(flow, flow->remote);

	return roster_find(&by_flow, &all(self)->flows, &key, sizeof key) != NULL;
}

const struct cm_contact *cm_outside_contact(const struct sdl_process *self, const char *device,
					    uint32_t line)
{
	const struct cm_outside_phone *phone = cm_outside_phone(self, device);
	const struct cm_contact *best = NULL;

	for (uint32_t i = 0; phone && i < phone->lines_n; i++)
		if (phone->lines[i].contact && (!best || phone->lines[i].index == line))
			best = phone->lines[i].contact;
	return best;
}

/* ---- lookup --------------------------------------------------------------------------------- */

size_t cm_outside_count(const struct sdl_process *self)
{
	return all(self)->now.devices.n;
}

struct cm_outside_phone *cm_outside_phone(const struct sdl_process *self, const char *device)
{
	return find(&by_device, &all(self)->now.devices, device);
}

struct cm_outside_phone *cm_outside_user(const struct sdl_process *self, const char *user)
{
	return find(&by_user, &all(self)->now.users, user);
}

struct cm_outside_phone *cm_outside_next(const struct sdl_process *self, uint32_t *at)
{
	return next_phone(&all(self)->now, at);
}

struct cm_outside_line *cm_outside_number(const struct sdl_process *self, const char *dn)
{
	return find(&by_number, &all(self)->now.numbers, dn);
}

struct cm_outside_line *cm_outside_line(struct cm_outside_phone *phone, const char *dn)
{
	for (uint32_t i = 0; dn && i < phone->lines_n; i++)
		if (strcmp(phone->lines[i].dn, dn) == 0)
			return &phone->lines[i];
	return NULL;
}

unsigned cm_outside_rank(const struct cm_outside_phone *phone, uint8_t node)
{
	unsigned rank = 0;

	while (rank < phone->group_n && phone->group[rank] != node)
		rank++;
	return rank;
}

void cm_outside_released(struct sdl_process *self, const char *device)
{
	const struct cm_outside_phone *phone = cm_outside_phone(self, device);

	if (phone && !sdl_pid_none(phone->binding))
		sdl_send(self, phone->binding, SIG_SipBindingCheck, NULL);
}

/* ---- loading -------------------------------------------------------------------------------- */

static void clear(struct tables *t)
{
	struct cm_outside_phone *phone;

	for (uint32_t at = 0; (phone = next_phone(t, &at));) {
		for (uint32_t i = 0; i < phone->lines_n; i++)
			free(phone->lines[i].contact);
		free(phone);
	}
	roster_free(&t->devices);
	roster_free(&t->users);
	roster_free(&t->numbers);
}

struct cm_outside_phones *cm_outside_phones_new(void)
{
	return checked_calloc(1, sizeof(struct cm_outside_phones));
}

void cm_outside_phones_destroy(struct cm_outside_phones **phones)
{
	clear(&(*phones)->now);
	roster_free(&(*phones)->flows);
	free(*phones);
	*phones = NULL;
}

static const char *append(char **end, const char *text)
{
	const char *copy = memcpy(*end, text, strlen(text) + 1);

	*end += strlen(text) + 1;
	return copy;
}

/* One allocation holds the phone, its lines and their strings. */
static struct cm_outside_phone *phone_new(const OutsidePhoneConfig *config)
{
	size_t size = strlen(config->device) + strlen(config->user) + 2;
	struct cm_outside_phone *phone;
	char *end;

	for (size_t i = 0; i < config->n_line; i++)
		size += sizeof phone->lines[0] + strlen(config->line[i]->dn) + 1;
	phone = checked_calloc(1, sizeof *phone + size);
	end = (char *)&phone->lines[config->n_line];
	phone->device = append(&end, config->device);
	phone->user = append(&end, config->user);
	snprintf(phone->ha1, sizeof phone->ha1, "%s", config->ha1);
	phone->model = config->model;
	for (; phone->group_n < config->n_group && phone->group_n < sizeof phone->group;
	     phone->group_n++)
		phone->group[phone->group_n] = (uint8_t)config->group[phone->group_n];
	phone->lines_n = (uint32_t)config->n_line;
	for (size_t i = 0; i < config->n_line; i++)
		phone->lines[i] = (struct cm_outside_line){ .phone = phone,
							    .dn = append(&end, config->line[i]->dn),
							    .index = config->line[i]->index };
	return phone;
}

static void add(struct tables *t, struct cm_outside_phone *phone)
{
	struct cm_outside_phone *sibling = find(&by_user, &t->users, phone->user);

	roster_add(&by_device, &t->devices, (const void *)&phone);
	if (sibling) {
		phone->next = sibling->next;
		sibling->next = phone;
	} else {
		roster_add(&by_user, &t->users, (const void *)&phone);
	}
	for (struct cm_outside_line *l = phone->lines; l < phone->lines + phone->lines_n; l++) {
		struct cm_outside_line *first = find(&by_number, &t->numbers, l->dn);

		if (first) {
			l->next = first->next;
			first->next = l;
		} else {
			roster_add(&by_number, &t->numbers, (const void *)&l);
		}
	}
}

void cm_outside_load(struct sdl_process *self, const DbNumbersRes *page)
{
	struct tables *t = &all(self)->next;

	for (size_t i = 0; i < page->n_outside_phone; i++)
		if (!find(&by_device, &t->devices, page->outside_phone[i]->device))
			add(t, phone_new(page->outside_phone[i]));
}

/* Only a phone that has registered has anything to lose, so the others add nothing to the event log. */
static bool keeps_password(struct sdl_process *self, const struct cm_outside_phone *old,
			   const struct cm_outside_phone *phone)
{
	const bool same = strcmp(old->ha1, phone->ha1) == 0;

	return sdl_pid_none(old->binding) ? same : sdl_secret_outcome(self, same);
}

/* Moves the state of a phone to its new configuration, which is NULL if it has been removed. */
static void carry_over(struct sdl_process *self, struct cm_outside_phone *old,
		       struct cm_outside_phone *phone)
{
	bool valid = phone && keeps_password(self, old, phone) &&
		     cm_outside_rank(phone, sdl_self(self).node) < phone->group_n;
	bool changed = !valid || memcmp(old->group, phone->group, sizeof old->group) != 0;
	struct cm_outside_phone *first = find(&by_user, &all(self)->next.users, old->user);
	SipBindingEvent event = SIP_BINDING_EVENT__INIT;

	for (struct cm_outside_line *l = old->lines; l < old->lines + old->lines_n; l++) {
		struct cm_outside_line *same = valid ? cm_outside_line(phone, l->dn) : NULL;

		if (same && !same->contact) {
			same->contact = l->contact;
			l->contact = NULL;
		} else if (l->contact) {
			cm_outside_set_contact(self, l, NULL);
			changed = true;
		}
	}
	if (phone) {
		phone->binding = old->binding;
		phone->claimed_ip = old->claimed_ip;
	}
	if (first && cm_outside_user(self, old->user) == old)
		first->nonces = old->nonces;
	event.has_code = true;
	event.code = phone ? CAUSE_UNREG_CONFIGURATION_MISMATCH : CAUSE_UNREG_NO_ENTRY_IN_DATABASE;
	if (changed && !sdl_pid_none(old->binding))
		sdl_send(self, old->binding, SIG_SipBindingChanged, &event);
}

void cm_outside_load_end(struct sdl_process *self)
{
	struct cm_outside_phones *phones = all(self);
	struct cm_outside_phone *old;

	for (uint32_t at = 0; (old = next_phone(&phones->now, &at));)
		carry_over(self, old, find(&by_device, &phones->next.devices, old->device));
	clear(&phones->now);
	phones->now = phones->next;
	memset(&phones->next, 0, sizeof phones->next);
}

void cm_outside_facts(const struct sdl_process *self, struct sdl_facts *f)
{
	const struct cm_outside_phone *p;

	for (uint32_t at = 0; (p = cm_outside_next(self, &at));) {
		SDL_FACT(f, LOADED, NULL,
			 "outside phone %s: user %s ha1=%s, model %u, group %u %u %u", p->device,
			 p->user, p->ha1, p->model, p->group[0], p->group[1], p->group[2]);
		for (const struct cm_outside_line *l = p->lines; l < p->lines + p->lines_n; l++)
			SDL_FACT(f, LOADED, NULL, "outside line %u of %s: %s", l->index, p->device,
				 l->dn);
	}
}
