/* The MTP, transcoder and music source of a leg. It keeps the MTP that its device requires from setup to
 * release, and the others only while its media needs them. */
#include "callmanager/call/leg.h"
#include "callmanager/route/media_plan.h"
#include "common/msg/cti_relay.h"

static const MediaConfig *settings(struct sdl_process *self)
{
	return cm_media_device(self, ((const struct leg *)sdl_data(self))->is->device);
}

static bool mtp_is_vital(struct sdl_process *self)
{
	return param_value(sdl_params(self), PARAM_FAIL_CALL_WITHOUT_MTP);
}

/* A configuration without any MTP, such as a partial import, still gets hold and transfer. */
static bool requires_mtp(struct sdl_process *self)
{
	return settings(self)->mtp_required && (mtp_is_vital(self) || cm_media_has_mtps(self));
}

static uint32_t streams_of(MediaType type)
{
	return type == MEDIA_TYPE__MEDIA_MTP ? CM_MTP_STREAMS : 1;
}

static void tell_resource(struct sdl_process *self, MediaType type, bool ends, bool kept)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	const bool relayed = m->mtp_asked && m->at_mtp.app_port;
	MediaUse use = { .streams = streams_of(type), .kept = kept, .gci = leg->gci };

	if (!m->resources[type])
		return;
	if (type != MEDIA_TYPE__MEDIA_MUSIC && m->connected) {
		use.ip = m->ip;
		use.port = m->port;
		use.peer_ip = relayed ? m->at_mtp.app_ip : m->peer_ip;
		use.peer_port = relayed ? m->at_mtp.app_port : m->peer_port;
	}
	use.streams = ends && !kept ? 0 : use.streams;
	cm_media_use(self, m->resources[type], use);
	if (ends) {
		free(m->resources[type]);
		m->resources[type] = NULL;
		m->required = m->required == type ? 0 : m->required;
	}
}

/* Returns the type that it has taken, or 0. */
static MediaType take(struct sdl_process *self, MediaType type, const MediaConfig *owner,
		      CallNote *why_not)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;
	const MediaResource *r = cm_media_choose(self, type, owner, streams_of(type), why_not);

	if (!r)
		return 0;
	m->resources[r->type] = msg_clone(r);
	return r->type;
}

static bool has_mtp(const struct leg_media *m)
{
	return m->resources[MEDIA_TYPE__MEDIA_MTP] || m->resources[MEDIA_TYPE__MEDIA_TRANSCODER];
}

/* Whether this is the first attempt since the media last stopped. */
static bool may_try(struct leg_media *m, MediaType type)
{
	const bool first = !(m->tried >> type & 1);

	m->tried |= (uint8_t)(1 << type);
	return first;
}

/* A call's story has a resource only while audio passes through it. */
static void use(struct sdl_process *self, MediaType type)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;

	if (m->resources[type] && !(m->noted >> type & 1)) {
		m->noted |= (uint8_t)(1 << type);
		leg_note(self, CM_RESOURCE_NOTE(RESOURCE_USED, m->resources[type]));
	}
	tell_resource(self, type, false, false);
}

static void lack(struct sdl_process *self, CallNote *why_not)
{
	leg_note(self, why_not);
	cm_media_exhausted(self, why_not);
}

static void report(struct sdl_process *self, struct sdl_pid to, CcResource__Event event,
		   MediaType type)
{
	CcResource ind = CC_RESOURCE__INIT;

	ind.event = event;
	ind.type = type;
	sdl_send(self, to, SIG_CcResourceInd, &ind);
}

void leg_resources_reserve(struct sdl_process *self, bool reports)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;
	CallNote why_not;

	if (!requires_mtp(self) || has_mtp(m))
		return;
	m->required = take(self, MEDIA_TYPE__MEDIA_MTP, settings(self), &why_not);
	if (m->required) {
		tell_resource(self, m->required, false, false);
	} else if (reports && mtp_is_vital(self)) {
		lack(self, &why_not);
		report(self, sdl_self(self), CC_RESOURCE__EVENT__REQUIRED, MEDIA_TYPE__MEDIA_MTP);
	} else if (reports && !m->alarmed) {
		cm_media_exhausted(self, &why_not);
		m->alarmed = true;
	}
}

void leg_resources_offer(struct sdl_process *self, const CcMediaOpened *opened)
{
	struct leg *leg = sdl_data(self);
	const uint32_t *codecs = opened->n_codecs ? opened->codecs : &leg->media.codec;
	uint32_t set = leg->is->outside && !leg_is_trunk(leg) ? CM_ONLY_G711
		       : leg->is->codecs		      ? leg->is->codecs
							      : settings(self)->value;

	for (size_t i = 0; leg_is_cti(leg) && (i == 0 || i < opened->n_codecs); i++)
		set |= codecs[i] == CM_CODEC_MULAW || codecs[i] == CM_CODEC_ALAW ? CM_ONLY_G711
										 : CM_ONLY_G729;
	leg->media.codecs = cm_media_configured(self) ? (uint8_t)set : 0;
}

void leg_resources_describe(struct sdl_process *self, CcMedia *media)
{
	const struct leg *leg = sdl_data(self);

	media->codecs = leg->media.codecs;
	media->has_codecs = media->codecs != 0;
	media->has_mtp = media->mtp = leg->is->outside && leg->media.required;
	if (media->codecs == CM_ONLY_G711 || (leg->is->outside && cm_media_has_mtps(self)))
		media->media_device = leg->is->device;
}

static const MediaConfig *peer_settings(struct sdl_process *self)
{
	const char *peer = ((const struct leg *)sdl_data(self))->media.peer_device;

	return cm_media_device(self, peer ? peer : "");
}

/* A transcoder also does the work of an MTP. Returns false if the call cannot go on. */
static bool transcode(struct sdl_process *self)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;
	const MediaType type = MEDIA_TYPE__MEDIA_TRANSCODER;
	CallNote why_not;

	if (m->codecs != CM_ONLY_G729 || m->peer_codecs != CM_ONLY_G711 || m->resources[type] ||
	    !may_try(m, type))
		return true;
	if (!take(self, type, peer_settings(self), &why_not)) {
		why_not.calling = m->peer_device;
		lack(self, &why_not);
		report(self, sdl_self(self), CC_RESOURCE__EVENT__REQUIRED, type);
		return false;
	}
	tell_resource(self, MEDIA_TYPE__MEDIA_MTP, true, false);
	m->required = requires_mtp(self) ? type : 0;
	return true;
}

static void require_mtp(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	CallNote why_not;

	if (!requires_mtp(self) || has_mtp(m) || !may_try(m, MEDIA_TYPE__MEDIA_MTP))
		return;
	m->required = take(self, MEDIA_TYPE__MEDIA_MTP, settings(self), &why_not);
	if (m->required)
		return;
	leg_note(self, &why_not);
	if (!m->alarmed)
		cm_media_exhausted(self, &why_not);
	if (mtp_is_vital(self)) {
		report(self, sdl_self(self), CC_RESOURCE__EVENT__REQUIRED, MEDIA_TYPE__MEDIA_MTP);
		return;
	}
	report(self, sdl_self(self), CC_RESOURCE__EVENT__MISSED, MEDIA_TYPE__MEDIA_MTP);
	report(self, leg->peer, CC_RESOURCE__EVENT__MISSED, MEDIA_TYPE__MEDIA_MTP);
	leg_note(self, CM_NOTE_OF(NO_FEATURES, .value = MEDIA_TYPE__MEDIA_MTP));
}

void leg_resources_connect(struct sdl_process *self)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;

	m->connected = true;
	if (!transcode(self))
		return;
	require_mtp(self);
	m->alarmed = false;
	use(self, MEDIA_TYPE__MEDIA_MTP);
	use(self, MEDIA_TYPE__MEDIA_TRANSCODER);
}

bool leg_resources_for_digits(struct sdl_process *self)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;
	const MediaType type = MEDIA_TYPE__MEDIA_MTP;
	CallNote why_not;
	MediaType taken;

	if (has_mtp(m) || m->peer_mtp ||
	    (m->peer_codecs == CM_ONLY_G729 && m->codecs == CM_ONLY_G711))
		return true;
	if (!may_try(m, type))
		return false;
	taken = take(self, type, peer_settings(self), &why_not);
	taken = taken ? taken : take(self, type, settings(self), &why_not);
	if (taken) {
		use(self, taken);
		return true;
	}
	lack(self, &why_not);
	if (mtp_is_vital(self))
		report(self, sdl_self(self), CC_RESOURCE__EVENT__REQUIRED, type);
	else
		leg_note(self, CM_NOTE_OF(NO_DIGITS, .value = type));
	return false;
}

void leg_resources_held(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	const MediaType type = MEDIA_TYPE__MEDIA_MUSIC;
	CallNote why_not;

	if (!cm_media_declared(self, type) || sdl_state(self) != LEG_ACTIVE10 ||
	    leg->is->kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE || !may_try(&leg->media, type))
		return;
	if (take(self, type, settings(self), &why_not))
		use(self, type);
	else
		lack(self, &why_not);
}

void leg_resources_disconnect(struct sdl_process *self)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;
	const bool was_connected = m->connected;

	m->connected = false;
	for (unsigned type = 1; (m->tried || m->required) && type < MEDIA_TYPES; type++)
		if (type != m->required || was_connected)
			tell_resource(self, (MediaType)type, type != m->required, false);
	m->tried = m->noted = 0;
}

void leg_resources_release(struct sdl_process *self, bool kept)
{
	const struct leg_media *m = &((struct leg *)sdl_data(self))->media;

	for (unsigned type = 1; (m->tried || m->required) && type < MEDIA_TYPES; type++)
		tell_resource(self, (MediaType)type, true, kept);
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
	/* Without audio, the call can still take another one. */
	if (leg->media.connected)
		leg_note(self, CM_RESOURCE_NOTE(RESOURCE_LOST, r));
	tell_resource(self, ind->type, true, true);
	if (!leg->media.connected || sdl_state(self) != LEG_ACTIVE10)
		return sdl_state(self);
	leg->media.mtp = MTP_NONE; /* it cannot report digits */
	sdl_send(self, leg->peer, SIG_CcPeerLostInd, NULL);
	return leg_lose_peer(self, CAUSE_CALL_DESTINATIONOUTOFORDER);
}
