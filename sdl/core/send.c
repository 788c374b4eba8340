/* What a handler may ask and do. */
#include "sdl/core/core.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/hash.h"
#include "common/base/quick_text.h"
#include "common/msg/codec.h"
#include "sdl/link/link.h"

/* ---- asks ---------------------------------------------------------------------------------- */
void *sdl_data(struct sdl_process *self)
{
	return self->data;
}

struct sdl_pid sdl_self(const struct sdl_process *self)
{
	return self->pid;
}

struct sdl_pid sdl_parent(const struct sdl_process *self)
{
	return self->parent;
}

int sdl_state(const struct sdl_process *self)
{
	return self->state;
}

int64_t sdl_now(const struct sdl_process *self)
{
	return self->type->program->now;
}

int64_t sdl_began(const struct sdl_process *self)
{
	return self->type->program->started;
}

static struct stream *stream_of(struct sdl_program *p, const char *purpose)
{
	for (uint8_t i = 0; i < p->streams_n; i++)
		if (!strcmp(p->streams[i].purpose, purpose))
			return &p->streams[i];
	if (p->streams_n == STREAMS_MAX)
		abort(); /* purposes are literals; a new one needs room in STREAMS_MAX */
	p->streams[p->streams_n].purpose = purpose;
	prng_key(&p->streams[p->streams_n].prng, p->config.seed, p->name, purpose);
	return &p->streams[p->streams_n++];
}

static uint64_t draw(struct sdl_process *self, struct prng *prng, uint64_t below)
{
	const struct sdl_config *config = &self->type->program->config;
	uint64_t drawn = prng_below(prng, below);

	if (config->world->draw)
		drawn = config->world->draw(config->world_data, drawn, below);
	program_note(self->type->program, SDL_REC_DRAW, self->pid, self->pid, 0, self->state,
		     &drawn, sizeof drawn);
	return drawn;
}

uint64_t sdl_random(struct sdl_process *self, const char *purpose, uint64_t below)
{
	return draw(self, &stream_of(self->type->program, purpose)->prng, below);
}

uint64_t sdl_random_for(struct sdl_process *self, const char *subject, uint64_t key, uint64_t below)
{
	const struct sdl_program *p = self->type->program;
	struct prng prng;

	prng_key(&prng, hash64_u64(p->config.seed, key), p->name, subject);
	return draw(self, &prng, below);
}

const struct param_set *sdl_params(const struct sdl_process *self)
{
	const struct sdl_type *type = self->type->def;
	const struct param_set *own = type->params ? type->params(self->data) : NULL;

	return own ? own : &self->type->program->params;
}

void *sdl_context(const struct sdl_process *self)
{
	return self->type->program->config.context;
}

bool sdl_may_combine(const struct sdl_process *self)
{
	return !self->type->program->uncombined;
}

struct sdl_pid sdl_local(const struct sdl_process *self, uint8_t type)
{
	return (struct sdl_pid){
		.node = self->pid.node, .type = type, .app = self->pid.app, .inst = 1
	};
}

bool sdl_link_up(const struct sdl_process *self, uint8_t node, uint16_t app)
{
	return (self->pid.node == node && self->pid.app == app) ||
	       links_up(self->type->program->links, node, app);
}

bool sdl_link_cut(const struct sdl_process *self, uint16_t app)
{
	return links_cut(self->type->program->links, app);
}

/* ---- sends --------------------------------------------------------------------------------- */
inline int64_t sdl_pack(uint16_t number, const void *msg, uint8_t *buffer, size_t size)
{
	const uint8_t *end;

	if (!msg || number == SIG_NONE || number >= SIGNAL_COUNT)
		return 0;
	end = msg_codecs[number].pack(msg, buffer, buffer + size);
	if (end)
		return end - buffer;
	if (protobuf_c_message_get_packed_size(msg) > size)
		return -1;
	return (int64_t)protobuf_c_message_pack(msg, buffer);
}

static inline void set_tag(struct sdl_tag *tag, const struct sdl_process *self)
{
	*tag = self->type->program->tag;
	if (!tag->device[0] && sdl_process_label(self)[0])
		text_copy(tag->device, sizeof tag->device, sdl_process_label(self));
}

/* The program's served types run on its host; the record shows the request as handled here. */
static inline void route_within(struct sdl_program *p, const struct sdl_envelope *e)
{
	const struct type_index *t = p->types[e->to.type];

	if (!t || !t->def->serve) {
		program_enqueue(p, e, 0);
		return;
	}
	program_note_envelope(p, SDL_REC_SIGNAL, e, 0);
	program_count_handled(p, e->number);
	p->config.world->serve(p->config.world_data, t->def, e);
}

inline void program_route(struct sdl_program *p, const struct sdl_envelope *e)
{
	program_crash_check(p, e->number, 0);
	if (e->to.app == SDL_APP_HARNESS) {
		program_note_envelope(p, SDL_REC_OUT, e, 0);
		p->config.world->control(p->config.world_data, e);
	} else if (e->to.type == 0) {
		links_conn_send(p->links, e);
	} else if (e->to.node == p->config.node && e->to.app == p->config.app) {
		route_within(p, e);
	} else {
		links_send(p->links, e);
	}
	program_crash_check(p, e->number, 1);
}

static void send_packed(struct sdl_process *self, struct sdl_pid from, struct sdl_pid to,
			uint16_t number, const uint8_t *bytes, uint32_t len)
{
	struct sdl_program *p = self->type->program;
	struct sdl_envelope e = {
		.to = to, .from = from, .number = number, .len = len, .bytes = bytes
	};

	set_tag(&e.tag, self);
	if (sdl_pid_none(to))
		program_note_text(p, SDL_REC_MALFORMED, self->pid, "signal to nobody: not sent");
	else
		program_route(p, &e);
	if (self->type->def->sent && (to.node != self->pid.node || to.app != self->pid.app))
		self->type->def->sent(self, to, number);
}

void sdl_send(struct sdl_process *self, struct sdl_pid to, uint16_t number, const void *msg)
{
	struct sdl_program *p = self->type->program;
	int64_t len = sdl_pack(number, msg, p->scratch, SDL_SIGNAL_MAX);

	if (len < 0)
		program_note_text(p, SDL_REC_MALFORMED, self->pid,
				  "signal longer than a frame: not sent");
	else
		send_packed(self, self->pid, to, number, p->scratch, (uint32_t)len);
}

void sdl_forward(struct sdl_process *self, struct sdl_pid to, const struct sdl_signal *sig)
{
	send_packed(self, self->pid, to, sig->number, sig->packed, sig->packed_len);
}

void sdl_relay(struct sdl_process *self, struct sdl_pid to, const struct sdl_signal *sig)
{
	send_packed(self, sig->from, to, sig->number, sig->packed, sig->packed_len);
}

void sdl_datagram(struct sdl_process *self, struct sdl_pid to, uint16_t number, const void *msg)
{
	struct sdl_program *p = self->type->program;
	struct sdl_envelope e = { .to = to, .from = self->pid, .number = number };
	int64_t len = sdl_pack(number, msg, p->scratch, SDL_SIGNAL_MAX);

	if (len < 0) {
		program_note_text(p, SDL_REC_MALFORMED, self->pid,
				  "datagram longer than a frame: not sent");
		return;
	}
	set_tag(&e.tag, self);
	e.len = (uint32_t)len;
	e.bytes = p->scratch;
	program_note_envelope(p, SDL_REC_OUT, &e, 0);
	p->config.world->datagram(p->config.world_data, &e);
}

struct sdl_pid sdl_create(struct sdl_process *self, const struct sdl_type *type)
{
	struct sdl_program *p = self->type->program;
	struct sdl_process *process;
	struct sdl_pid pid;

	if (!p->types[type->number] || p->types[type->number]->def != type) {
		fprintf(stderr, "%s is not among the types of this program\n", type->name);
		abort();
	}
	process = process_new(p, p->types[type->number], self->pid);
	pid = process->pid;
	process_start(process);
	return pid;
}

const void *sdl_unpack(struct sdl_process *self, const ProtobufCMessageDescriptor *descriptor,
		       const uint8_t *bytes, size_t len)
{
	const void *msg = arena_unpack(&self->type->program->arena, descriptor, bytes, len);

	if (!msg)
		abort(); /* it was packed by the process itself */
	return msg;
}

const char *sdl_label(struct sdl_process *self, const char *text)
{
	size_t size = strlen(text) + 1;
	char *longer = NULL;
	char shown[64];

	if (size > sizeof self->label.shorter) {
		longer = strdup(text);
		if (!longer)
			abort();
	}
	if (self->label_longer)
		free(self->label.longer);
	self->label_longer = longer != NULL;
	if (longer)
		self->label.longer = longer;
	else
		memmove(self->label.shorter, text, size);
	text_copy(shown, sizeof shown, sdl_process_label(self));
	program_note_text(self->type->program, SDL_REC_LABEL, self->pid, shown);
	return sdl_process_label(self);
}

void sdl_info(struct sdl_process *self, const char *format, ...)
{
	char text[512];
	va_list args;
	size_t n;

	va_start(args, format);
	n = (size_t)vsnprintf(text, sizeof text, format, args);
	va_end(args);
	program_note(self->type->program, SDL_REC_INFO, self->pid, self->pid, 0, 0, text,
		     n < sizeof text ? n : sizeof text - 1);
}

void sdl_note_call(struct sdl_process *self, const void *note)
{
	uint8_t packed[2048]; /* its names and numbers are bounded */
	const int64_t len = sdl_pack(SIG_CallNote, note, packed, sizeof packed);

	if (len >= 0)
		program_note(self->type->program, SDL_REC_CALL, self->pid, self->pid, SIG_CallNote,
			     self->state, packed, (size_t)len);
}

void sdl_note_offer(struct sdl_process *self, uint16_t row, const char *text)
{
	program_note(self->type->program, SDL_REC_OFFER, self->pid, self->pid, row, self->state,
		     text, strlen(text));
}

void sdl_alarm(struct sdl_process *self, enum alarm_id id, const struct alarm_param *params,
	       size_t n)
{
	program_alarm(self->type->program, id, params, n);
}

bool sdl_answer(struct sdl_answer *a, uint16_t number, const void *msg)
{
	return a->emit(a->arg, number, msg);
}

void sdl_count(struct sdl_process *self, enum counter_id counter, int64_t delta)
{
	self->type->program->counters[counter] += delta;
}

int64_t *sdl_tally(struct sdl_process *self, const char *object, const char *instance,
		   const char *name)
{
	char key[400];
	const int n = snprintf(key, sizeof(key), "%.60s\\%.60s\\%.255s", object, name, instance);
	struct tally *t;

	HASH_FIND_STR(self->type->program->tallies, key, t);
	if (!t) {
		t = calloc(1, sizeof(*t) + (size_t)n + 1);
		if (!t)
			abort();
		memcpy(t->key, key, (size_t)n);
		HASH_ADD_STR(self->type->program->tallies, key, t);
	}
	return &t->value;
}

void sdl_halt(struct sdl_process *self, int status)
{
	struct sdl_program *p = self->type->program;

	if (p->halting)
		return;
	links_goodbye(p->links);
	program_note(p, SDL_REC_END, self->pid, self->pid, (uint16_t)status, 0, NULL, 0);
	p->halting = true;
	p->config.world->halt(p->config.world_data, status);
}

void sdl_watch(struct sdl_process *self, uint8_t node, uint16_t app)
{
	links_watch(self->type->program->links, self, node, app);
}

void sdl_unwatch(struct sdl_process *self, uint8_t node, uint16_t app)
{
	links_unwatch(self->type->program->links, self, node, app);
}

struct sdl_pid sdl_conn_open(struct sdl_process *self, uint8_t node, const char *identity)
{
	return links_conn_open(self->type->program->links, self->pid, node, identity);
}

void sdl_conn_own(struct sdl_process *self, struct sdl_pid far, struct sdl_pid owner)
{
	links_conn_own(self->type->program->links, far.inst, owner);
}

void sdl_conn_close(struct sdl_process *self, struct sdl_pid far)
{
	links_conn_close(self->type->program->links, far.inst);
}
