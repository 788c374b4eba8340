/* probe_view_call.h - the part of the view that follows the probe calls. Only probe_view.c uses it. */
#ifndef SIM_SCRIPT_PROBE_PROBE_VIEW_CALL_H
#define SIM_SCRIPT_PROBE_PROBE_VIEW_CALL_H

#include "common/msg/messages.h"
#include "sim/script/drill/probe_view.h"

/* An event or request of the application. */
struct probe_input {
	unsigned library;
	uint16_t signal;
	int64_t ns;
};

/* The application has done something that can end its calls; release says what, as a phrase. */
void probe_view_release(struct probe_view *v, const struct probe_input *in, const char *release);
/* Closing a line, or all lines of a provider (line = NULL), ends its legs without an event. */
void probe_view_close_legs(struct probe_view *v, const struct probe_input *in, uint64_t provider,
			   const struct probe_line *line);
void probe_view_call_event(struct probe_view *v, const struct probe_input *in, const CallEvent *m);
void probe_view_call_unobserved(struct probe_view *v, const struct probe_input *in,
				const CallObservationEnded *m);
void probe_view_call_channel(struct probe_view *v, const struct probe_input *in,
			     const MediaEvent *m);
bool probe_view_is_call_request(uint16_t signal);
/* Takes any signal. Returns the call whose last act it has become; NULL = none. */
struct probe_call *probe_view_call_request(struct probe_view *v, const struct probe_input *in,
					   const void *message);
void probe_view_call_phone(struct probe_view *v, const struct sim_event *e, const void *m);

#endif
