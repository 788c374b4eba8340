/* The MTP, transcoder and music source of a leg. It holds each only while its media needs it. */
#include "callmanager/call/leg.h"
#include "callmanager/route/media_plan.h"

enum { MTP_STREAMS = 2 };

static const MediaConfig *settings(struct sdl_process *self)
{
	return cm_media_device(self, ((const struct leg *)sdl_data(self))->is->device);
}

static void tell_resource(struct sdl_process *self, MediaType type, bool ends, bool kept)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	MediaUse use = { .streams = type == MEDIA_TYPE__MEDIA_MTP ? MTP_STREAMS : 1,
			 .kept = kept,
			 .gci = leg->gci };

	if (!m->resources[type])
		return;
	if (type != MEDIA_TYPE__MEDIA_MUSIC) {
		use.ip = m->ip;
		use.port = m->port;
		use.peer_ip = m->peer_ip;
		use.peer_port = m->peer_port;
	}
	use.streams = ends && !kept ? 0 : use.streams;
	cm_media_use(self, m->resources[type], use);
	if (ends) {
		free(m->resources[type]);
		m->resources[type] = NULL;
	}
}

/* Tries only once until the media stops. Returns false if that attempt fails. */
static bool allocate(struct sdl_process *self, MediaType type, char *list)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;
	const MediaResource *r;
	CallNote why_not;

	if (m->tried >> type & 1)
		return true;
	m->tried |= (uint8_t)(1 << type);
	r = cm_media_choose(self, type, list, type == MEDIA_TYPE__MEDIA_MTP ? MTP_STREAMS : 1,
			    &why_not);
	why_not.calling = type == MEDIA_TYPE__MEDIA_TRANSCODER ? m->peer_device : NULL;
	leg_note(self, r ? CM_RESOURCE_NOTE(RESOURCE_USED, r) : &why_not);
	if (!r)
		return false;
	m->tried |= (uint8_t)(1 << r->type);
	m->resources[r->type] = msg_clone(r);
	tell_resource(self, r->type, false, false);
	return true;
}

static void report(struct sdl_process *self, struct sdl_pid to, CcResource__Event event,
		   MediaType type)
{
	CcResource ind = CC_RESOURCE__INIT;

	ind.event = event;
	ind.type = type;
	sdl_send(self, to, SIG_CcResourceInd, &ind);
}

void leg_resources_offer(struct sdl_process *self, const CcMediaOpened *opened)
{
	struct leg *leg = sdl_data(self);
	const uint32_t *codecs = opened->n_codecs ? opened->codecs : &leg->media.codec;
	const bool cti = leg->is->kind == DEVICE_KIND__DEVICE_CTI_PORT ||
			 leg->is->kind == DEVICE_KIND__DEVICE_ROUTE_POINT;
	uint32_t set = leg->is->outside && !leg_is_trunk(leg) ? CM_ONLY_G711
		       : leg->is->codecs		      ? leg->is->codecs
							      : settings(self)->value;

	for (size_t i = 0; cti && (i == 0 || i < opened->n_codecs); i++)
		set |= codecs[i] == CM_CODEC_MULAW || codecs[i] == CM_CODEC_ALAW ? CM_ONLY_G711
										 : CM_ONLY_G729;
	leg->media.codecs = cm_media_configured(self) ? (uint8_t)set : 0;
}

void leg_resources_describe(struct sdl_process *self, CcMedia *media)
{
	const struct leg *leg = sdl_data(self);

	media->codecs = leg->media.codecs;
	media->has_codecs = media->codecs != 0;
	media->media_list = media->codecs == CM_ONLY_G711 ? settings(self)->list : NULL;
	media->media_device = media->codecs == CM_ONLY_G711 ? leg->is->device : NULL;
}

void leg_resources_connect(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	const struct leg_media *m = &leg->media;
	const MediaConfig *own = settings(self);
	const bool must = param_value(sdl_params(self), PARAM_FAIL_CALL_WITHOUT_MTP);

	tell_resource(self, MEDIA_TYPE__MEDIA_MTP, false, false);
	tell_resource(self, MEDIA_TYPE__MEDIA_TRANSCODER, false, false);
	if (m->codecs == CM_ONLY_G729 && m->peer_codecs == CM_ONLY_G711 &&
	    !allocate(self, MEDIA_TYPE__MEDIA_TRANSCODER, m->peer_list)) {
		report(self, sdl_self(self), CC_RESOURCE__EVENT__REQUIRED,
		       MEDIA_TYPE__MEDIA_TRANSCODER);
		return;
	}
	/* Earlier releases stored MTP Required, and ignored it. */
	if (!own->mtp_required || m->resources[MEDIA_TYPE__MEDIA_TRANSCODER] ||
	    !(must || cm_media_declared(self, MEDIA_TYPE__MEDIA_MTP) ||
	      cm_media_declared(self, MEDIA_TYPE__MEDIA_TRANSCODER)) ||
	    allocate(self, MEDIA_TYPE__MEDIA_MTP, own->list))
		return;
	if (must) {
		report(self, sdl_self(self), CC_RESOURCE__EVENT__REQUIRED, MEDIA_TYPE__MEDIA_MTP);
		return;
	}
	report(self, sdl_self(self), CC_RESOURCE__EVENT__MISSED, MEDIA_TYPE__MEDIA_MTP);
	report(self, leg->peer, CC_RESOURCE__EVENT__MISSED, MEDIA_TYPE__MEDIA_MTP);
	leg_note(self, CM_NOTE_OF(NO_FEATURES, .value = MEDIA_TYPE__MEDIA_MTP));
}

void leg_resources_held(struct sdl_process *self)
{
	const struct leg *leg = sdl_data(self);

	if (cm_media_declared(self, MEDIA_TYPE__MEDIA_MUSIC) && sdl_state(self) == LEG_ACTIVE10 &&
	    leg->is->kind != DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE)
		allocate(self, MEDIA_TYPE__MEDIA_MUSIC, settings(self)->list);
}

void leg_resources_release(struct sdl_process *self, bool kept)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;

	for (unsigned type = 1; m->tried && type < MEDIA_TYPES; type++)
		tell_resource(self, (MediaType)type, true, kept);
	m->tried = 0;
}

int leg_on_resource(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcResource *ind = sig->msg;
	const MediaResource *r = leg->media.resources[ind->type % MEDIA_TYPES];

	if (ind->event == CC_RESOURCE__EVENT__REQUIRED)
		return leg_end(self, NOTED(RESOURCE_REQUIRED), CAUSE_CALL_RESOURCESNAVAIL);
	if (ind->event == CC_RESOURCE__EVENT__MISSED)
		leg->media.plain |=
			leg_from_peer(leg, sig) || sdl_pid_equal(sig->from, sdl_self(self));
	if (ind->event != CC_RESOURCE__EVENT__UNREGISTERED || !r)
		return sdl_state(self);
	if (ind->type != MEDIA_TYPE__MEDIA_MUSIC)
		leg_note(self, CM_RESOURCE_NOTE(RESOURCE_LOST, r));
	tell_resource(self, ind->type, true, true);
	if (ind->type == MEDIA_TYPE__MEDIA_MUSIC || sdl_state(self) != LEG_ACTIVE10)
		return sdl_state(self);
	sdl_send(self, leg->peer, SIG_CcPeerLostInd, NULL);
	return leg_lose_peer(self, CAUSE_CALL_DESTINATIONOUTOFORDER);
}
