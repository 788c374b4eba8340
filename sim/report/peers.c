#include "sim/report/peers.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sdl/view/sip_traffic.h"

/* Further peers share the last column. */
#define COLUMNS_MAX 12
#define NODE_FIRST  (SDL_NODES_MAX + 1)

/* The address belonged to the device, up to that item of the history. */
struct naming {
	size_t last_item;
	uint32_t device;
};

struct address {
	UT_hash_handle hh;
	uint64_t key;
	struct sdl_address address;
	uint8_t callmanager; /* the node that has it, or 0 */
	bool recorded;
	struct naming *namings;
	size_t n, size, current;
};

struct label {
	UT_hash_handle hh;
	uint64_t pid;
	uint32_t name;
};

struct report_peers {
	struct report_model *m;
	struct address *addresses;
	struct label *labels;
	uint32_t columns[COLUMNS_MAX]; /* their names */
	size_t columns_n;
};

/* A simulated peer is entered with port 0, and has all ports of its IP address. */
static struct address *address_of(struct report_peers *p, struct sdl_address address)
{
	const uint64_t whole = (uint64_t)address.ip << 16, key = whole | address.port;
	struct address *a;

	HASH_FIND(hh, p->addresses, &key, sizeof(key), a);
	if (!a)
		HASH_FIND(hh, p->addresses, &whole, sizeof(whole), a);
	if (a)
		return a;
	a = checked_calloc(1, sizeof(*a));
	a->key = key;
	a->address = address;
	HASH_ADD(hh, p->addresses, key, sizeof(a->key), a);
	return a;
}

/* ---- learning the names --------------------------------------------------------------------- */

static struct label *find_label(const struct report_peers *p, struct sdl_pid pid)
{
	const uint64_t key = sdl_pid_pack(pid);
	struct label *label;

	HASH_FIND(hh, p->labels, &key, sizeof(key), label);
	return label;
}

/* A restarted program uses the same process numbers again, so creation clears the label. */
static void set_label(struct report_peers *p, const struct sdl_record_entry *e)
{
	struct label *label = find_label(p, e->to);

	if (label)
		label->name = 0;
	if (e->kind != SDL_REC_LABEL)
		return;
	if (!label) {
		label = checked_calloc(1, sizeof(*label));
		label->pid = sdl_pid_pack(e->to);
		HASH_ADD(hh, p->labels, pid, sizeof(label->pid), label);
	}
	label->name = report_name_n(&p->m->names, (const char *)e->payload, e->payload_len);
}

static void name_after(struct report_peers *p, struct sdl_address address, struct sdl_pid process,
		       size_t item)
{
	const struct label *label = find_label(p, process);
	struct address *a = address_of(p, address);

	if (!label || !label->name)
		return;
	if (!a->n || a->namings[a->n - 1].device != label->name) {
		REPORT_GROW(a->namings, a->n, a->size);
		a->n++;
	}
	a->namings[a->n - 1] = (struct naming){ item, label->name };
}

/* Over TCP, a dialog or transaction does not send by itself, but through its SIPHandler. */
static SocketEvent *socket_event_of(const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_SIGNAL && e->number == SIG_SipWireSend)
		return socket_event__unpack(NULL, e->payload_len, e->payload);
	return sdl_socket_event_of(e);
}

static void learn_from_socket(struct report_peers *p, const struct sdl_record_entry *e, size_t item)
{
	SocketEvent *event = socket_event_of(e);
	struct sdl_flow flow;

	if (!event)
		return;
	flow = sdl_flow_of(event);
	if (e->app != SDL_APP_CALLMANAGER) {
		flow.local.port = 0;
		address_of(p, flow.local)->recorded = true;
	} else if (flow.local.port) {
		address_of(p, flow.local)->recorded = true;
		address_of(p, flow.local)->callmanager = e->node;
	}
	if (e->number == SIG_SocketSend || e->number == SIG_SipWireSend)
		name_after(p, e->app == SDL_APP_CALLMANAGER ? flow.remote : flow.local, e->from,
			   item);
	socket_event__free_unpacked(event, NULL);
}

static void learn_from_registration(struct report_peers *p, const struct sdl_record_entry *e,
				    size_t item)
{
	SipBindingRequest *request = sip_binding_request__unpack(NULL, e->payload_len, e->payload);

	if (request)
		name_after(p, sdl_flow_of(request->flow).remote, e->to, item);
	sip_binding_request__free_unpacked(request, NULL);
}

/* ---- columns -------------------------------------------------------------------------------- */

/* A column is called "NAME:outside", because a fault finds the programs of NAME by that form. */
static struct sdl_pid column_of(struct report_peers *p, const struct address *a, uint32_t device)
{
	struct report_model *m = p->m;
	char text[200];
	uint32_t name;
	size_t i = 0;

	if (device)
		snprintf(text, sizeof(text), "%.160s:outside", report_text(&m->names, device));
	else
		sdl_address_text(a->address, text);
	name = report_name(&m->names, text);
	while (i < p->columns_n && p->columns[i] != name)
		i++;
	if (i == COLUMNS_MAX) {
		i--;
	} else if (i == p->columns_n) {
		const size_t program =
			report_program(m, (uint8_t)(NODE_FIRST + i), SDL_APP_OUTSIDE);

		p->columns[p->columns_n++] = name;
		m->programs[program].name = p->columns_n < COLUMNS_MAX
						    ? name
						    : report_name(&m->names, "others:outside");
	}
	return (struct sdl_pid){ .node = (uint8_t)(NODE_FIRST + i), .app = SDL_APP_OUTSIDE };
}

struct report_peers *report_peers_new(struct report_model *m)
{
	struct report_peers *p;
	size_t i = 0;

	while (i < m->history.n && !(m->history.items[i].entry &&
				     m->history.items[i].entry->from.app == SDL_APP_OUTSIDE))
		i++;
	if (i == m->history.n)
		return NULL;
	p = checked_calloc(1, sizeof(*p));
	p->m = m;
	for (i = 0; i < m->history.n; i++) {
		const struct sdl_record_entry *e = m->history.items[i].entry;

		if (!e)
			continue;
		if (e->kind == SDL_REC_LABEL || e->kind == SDL_REC_CREATED)
			set_label(p, e);
		else if (e->kind == SDL_REC_SIGNAL && e->number == SIG_SipBindingRegister)
			learn_from_registration(p, e, i);
		else
			learn_from_socket(p, e, i);
	}
	/* Devices get their columns before strangers do. */
	for (const struct address *a = p->addresses; a; a = a->hh.next)
		for (i = 0; i < a->n && !a->callmanager; i++)
			column_of(p, a, a->namings[i].device);
	return p;
}

/* A request arrives before the cluster knows who sent it, so the next naming counts. */
struct report_peer report_peer_at(struct report_peers *p, struct sdl_address address, size_t item)
{
	struct address *a = address_of(p, address);
	struct report_peer peer = { .recorded = a->recorded };

	while (a->current + 1 < a->n && a->namings[a->current].last_item < item)
		a->current++;
	if (a->callmanager) {
		peer.program =
			(struct sdl_pid){ .node = a->callmanager, .app = SDL_APP_CALLMANAGER };
	} else {
		peer.device = a->n ? a->namings[a->current].device : 0;
		peer.program = column_of(p, a, peer.device);
	}
	return peer;
}

void report_peers_free(struct report_peers *p)
{
	struct address *a = p ? p->addresses : NULL, *next_address;
	struct label *label = p ? p->labels : NULL, *next_label;

	if (!p)
		return;
	HASH_CLEAR(hh, p->addresses);
	HASH_CLEAR(hh, p->labels);
	for (; a; a = next_address) {
		next_address = a->hh.next;
		free(a->namings);
		free(a);
	}
	for (; label; label = next_label) {
		next_label = label->hh.next;
		free(label);
	}
	free(p);
}
