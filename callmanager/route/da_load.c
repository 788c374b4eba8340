/* Da: loads the dial plan. Pages are kept until the last one arrives and are then applied in one
 * transition, so that a call never sees part of a change. */
#include "callmanager/route/da.h"
#include "callmanager/route/hunt_plan.h"
#include "callmanager/route/media_plan.h"
#include "callmanager/route/outside_phones.h"
#include "callmanager/route/trunk_plan.h"

#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/msg/codec.h"

/* Pages are kept packed, which takes a fraction of the memory of the message structures. */
struct da_page {
	struct da_page *prev, *next;
	size_t size;
	uint8_t packed[];
};

void da_load_keep(struct da *da, const struct sdl_signal *page)
{
	struct da_page *kept = checked_calloc(1, sizeof *kept + page->packed_len);

	kept->size = page->packed_len;
	memcpy(kept->packed, page->packed, kept->size);
	DL_APPEND(da->pages, kept);
}

static void apply_page(struct sdl_process *self, const DbNumbersRes *page)
{
	const struct da *da = sdl_data(self);

	for (size_t i = 0; i < page->n_search_space; i++)
		cm_registry_load_space(da->registry, page->search_space[i]);
	for (size_t i = 0; i < page->n_number; i++)
		cm_registry_load(da->registry, page->number[i]);
	cm_hunt_plan_load(cm_context(self)->hunt_plan, page);
	cm_media_plan_load(cm_context(self)->media_plan, page);
	cm_outside_load(self, page);
	cm_trunk_plan_load(cm_context(self)->trunk_plan, self, page);
}

/* Not sdl_unpack(), which would keep all pages unpacked until the handler returns. */
static void apply_kept(struct sdl_process *self, const struct da_page *kept)
{
	alignas(8) uint8_t memory[SDL_FRAME_MAX];
	struct msg_space space = { memory, memory + sizeof memory };
	DbNumbersRes *page = msg_codecs[SIG_DbNumbersRes].unpack(kept->packed,
								 kept->packed + kept->size, &space);

	if (page) {
		apply_page(self, page);
		return;
	}
	page = db_numbers_res__unpack(NULL, kept->size, kept->packed);
	if (!page)
		abort();
	apply_page(self, page);
	db_numbers_res__free_unpacked(page, NULL);
}

/* A phone's settings name its user only while some node writes records. */
static void apply_cdr_flags(struct sdl_process *self, const CdrConfig *config)
{
	struct cm_context *context = cm_context(self);
	const uint32_t own = 1u << (sdl_self(self).node & 31);

	if (context->cdr.anywhere != (config != NULL) &&
	    context->initialization_state == CM_INITIALIZED)
		da_read_all_devices(self);
	context->cdr = (struct cm_cdr){ .enabled = config && config->enabled & own,
					.zero_duration = config && config->zero_duration & own,
					.anywhere = config != NULL };
}

void da_load_apply(struct sdl_process *self, const DbNumbersRes *last)
{
	const struct da *da = sdl_data(self);

	cm_registry_load_begin(da->registry);
	cm_hunt_plan_clear(cm_context(self)->hunt_plan);
	cm_media_plan_clear(cm_context(self)->media_plan);
	for (const struct da_page *kept = da->pages; kept; kept = kept->next)
		apply_kept(self, kept);
	apply_page(self, last);
	cm_registry_load_end(da->registry);
	cm_outside_load_end(self);
	da_trunks_loaded(self);
	apply_cdr_flags(self, last->cdr);
}

void da_load_discard(struct da *da)
{
	struct da_page *page, *next;

	DL_FOREACH_SAFE (da->pages, page, next)
		free(page);
	da->pages = NULL;
}
