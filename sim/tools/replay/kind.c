#include "sim/tools/replay/kind.h"

#include <stdlib.h>
#include <string.h>

#include "callmanager/base/callmanager.h"
#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "ctimanager/ctimanager.h"
#include "sim/apps/framework/app.h"
#include "sim/media/media.h"
#include "sim/host/management.h"
#include "sim/phone/phones.h"

static void *zeroed(size_t size)
{
	return checked_calloc(1, size);
}

/* The provider that it opened first is that of its command line. */
static ClientProviderOpen *first_opened(const struct sdl_record *recorded)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;

	while ((e = sdl_record_next(recorded, &cursor)))
		if (e->kind == SDL_REC_SIGNAL && e->number == SIG_ClientProviderOpen)
			return client_provider_open__unpack(NULL, e->payload_len, e->payload);
	return NULL;
}

/* Applications of somebody's own have the library's processes, and no others. */
static bool is_ours(const struct sdl_record *recorded)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;

	while ((e = sdl_record_next(recorded, &cursor)))
		if (e->kind == SDL_REC_CREATED && e->to.type == sim_media.number)
			return true;
	return false;
}

/* Only a built-in application shows its status. */
static bool is_built_in(const struct sdl_record *recorded)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;

	while ((e = sdl_record_next(recorded, &cursor)))
		if (e->kind == SDL_REC_SIGNAL && e->number == SIG_Shown)
			return true;
	return false;
}

static void make_app(struct kind *kind, struct sdl_config *config, uint8_t cluster,
		     const struct sdl_record *recorded)
{
	ClientProviderOpen *m = first_opened(recorded);
	struct sim_app_options o = { .cluster = cluster };

	for (size_t i = 0; m && i < m->n_node && i < CTI_CTIMANAGERS_MAX; i++)
		o.provider.ctimanagers[i] = (uint8_t)m->node[i];
	o.provider.user = m ? m->user : "";
	o.provider.password = m ? m->password : "";
	o.provider.instance = m ? m->app_instance : "";
	o.provider.kind = m ? (enum cti_kind)m->kind : CTI_JTAPI;
	o.provider.heartbeat_s = m ? m->heartbeat_s : 0;
	o.provider.extended = m && (m->filter & CTI_FILTER_EXTENDED);
	o.no_remote_calls = m && !(m->filter & CTI_FILTER_REMOTE);
	o.provider.key = m ? m->key : NULL;
	kind->app = sim_app_new(&o);
	sim_app_program(config, kind->app);
	client_provider_open__free_unpacked(m, NULL);
}

const char *kind_make(struct kind *kind, struct sdl_config *config, uint8_t cluster,
		      const struct sdl_record *recorded)
{
	struct phones_context *phones;

	*kind = (struct kind){ 0 };
	config->cluster = cluster;
	switch (config->app) {
	case SDL_APP_CALLMANAGER:
		kind->context = zeroed(sizeof(struct cm_context));
		cm_program(config, kind->context);
		return NULL;
	case SDL_APP_CTIMANAGER:
		ctim_program(config);
		return NULL;
	case SDL_APP_MANAGEMENT:
		management_program(config);
		return NULL;
	case SDL_APP_PHONES:
		phones = kind->context = zeroed(sizeof(*phones));
		phones->cluster = cluster;
		phones_program(config, phones);
		return NULL;
	case SDL_APP_CTI:
		if (!is_ours(recorded))
			return "external program (c:spawn)";
		if (is_built_in(recorded))
			return "built-in application";
		make_app(kind, config, cluster, recorded);
		return NULL;
	default:
		return "external program (c:spawn)";
	}
}

void kind_free(struct kind *kind)
{
	if (kind->app)
		sim_app_destroy(&kind->app);
	free(kind->context);
	*kind = (struct kind){ 0 };
}
