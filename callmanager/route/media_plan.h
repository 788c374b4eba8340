/* media_plan.h - what a node knows of the media resources, and its choice among them (MRS).
 *
 * Da loads the configuration, and MediaResourceManager enters the registrations of all nodes. A leg
 * or conference chooses at once and then tells the resource, so no call waits for an allocation. The
 * node counts its own streams, and takes those of other nodes from the resource's last report.
 */
#ifndef CALLMANAGER_MEDIA_PLAN_H
#define CALLMANAGER_MEDIA_PLAN_H

#include "callmanager/base/note.h"

/* Sets of codecs. 0 stands for both. */
enum { CM_ONLY_G711 = 1, CM_ONLY_G729 = 2 };
/* What a call takes of an MTP. */
enum { CM_MTP_STREAMS = 2 };

struct cm_media_plan *cm_media_plan_new(void);
void cm_media_plan_destroy(struct cm_media_plan **plan);
void cm_media_plan_facts(const struct cm_media_plan *plan, struct sdl_facts *f);
/* Forgets the configuration, but not the registrations and uses. */
void cm_media_plan_clear(struct cm_media_plan *plan);
void cm_media_plan_load(struct cm_media_plan *plan, const DbNumbersRes *page);

/* Whether the cluster has any media configuration, and whether it has a resource of that type. */
bool cm_media_configured(const struct sdl_process *self);
bool cm_media_declared(const struct sdl_process *self, MediaType type);
/* Whether it has an MTP or a transcoder. */
bool cm_media_has_mtps(const struct sdl_process *self);
/* The settings of a device; never NULL. */
const MediaConfig *cm_media_device(const struct sdl_process *self, const char *name);

/* Enters a report from the node at which the resource is, or has been, registered. */
void cm_media_report(struct sdl_process *self, uint8_t node, const MediaResource *resource);
void cm_media_forget_node(struct sdl_process *self, uint8_t node);
/* How many are registered with that node. */
size_t cm_media_registered(const struct cm_media_plan *plan, uint8_t node);
/* Sends this node's registrations to the MediaResourceManager of another. */
void cm_media_announce(struct sdl_process *self, uint8_t node);

/* The best resource for that device with that many free streams; a transcoder can stand in for an MTP.
 * If there is none, it returns NULL, and why_not is a note for the caller to log. */
const MediaResource *cm_media_choose(struct sdl_process *self, MediaType type,
				     const MediaConfig *owner, uint32_t streams, CallNote *why_not);
/* Counts a failed choice, and raises its alarm. */
void cm_media_exhausted(struct sdl_process *self, const CallNote *why_not);
uint32_t cm_media_free_streams(const struct sdl_process *self, const MediaResource *resource);
/* Begins, changes or ends the calling process's use. While that lasts, the process gets a
 * CcResourceInd if the resource is unregistered. */
void cm_media_use(struct sdl_process *self, const MediaResource *resource, MediaUse use);

/* A note about a resource. */
#define CM_RESOURCE_NOTE(what, resource)                                                           \
	CM_NOTE_OF(what, .group = (resource)->name, .value = (resource)->type,                     \
		   .node = (resource)->host, .nodes = cm_node_bit((resource)->at))

#endif
