/* path.h - the streams that pass through a media resource; private to sim/media.
 *
 * They keep their direct route, and are dropped while the resource could not carry them.
 * Media decides that, and passes its decisions on to the RTP engine. */
#ifndef SIM_MEDIA_PATH_H
#define SIM_MEDIA_PATH_H

#include "sim/media/network.h"
#include "sim/media/stream.h"

struct media_path {
	MediaUse *is; /* own copy */
	struct sdl_pid resource;
	bool changed; /* since the last review */
	struct media_path *next;
};

/* Applies a MediaUseInd. */
void media_paths_set(struct media_path **paths, const struct sdl_signal *sig);
/* Applies one without a resource, which is from a relay. */
void media_paths_idle(struct media_path *paths, const MediaUse *relay);
/* For Media, after a path, a stream or the network has changed. */
void media_paths_review(struct sdl_process *self, struct media_path **paths,
			const struct stream *streams, const struct sim_isolation *network);
/* Whether audio between that port of this program and the other end is dropped. */
bool media_paths_block(const struct media_path *paths, uint32_t port, uint32_t to_ip,
		       uint32_t to_port);
void media_paths_free(struct media_path *paths);

#endif
