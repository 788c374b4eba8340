/*
 * pulse.h - the default speaker and microphone of a PulseAudio or PipeWire server.
 *
 * No function waits for the server, and none starts one. A frame that the server has no room for is
 * dropped, and one that it has not delivered is silence. A frame is RTP_FRAME_SAMPLES at 8 kHz.
 */
#ifndef SIM_SOFTPHONE_PULSE_H
#define SIM_SOFTPHONE_PULSE_H

#include <stdbool.h>
#include <stdint.h>

struct pulse;
struct sdl_real;

/* Returns NULL if libpulse is not installed. The program's user is told of each failure once. */
struct pulse *pulse_new(struct sdl_real *program);
void pulse_destroy(struct pulse **pulse);

/* Call it about once a frame. It opens or closes the two streams, and reconnects to a lost server. */
void pulse_run(struct pulse *pulse, bool speaker, bool microphone);
void pulse_play(struct pulse *pulse, const int16_t *frame);
/* Leaves the frame unchanged if there is nothing to read. */
void pulse_record(struct pulse *pulse, int16_t *frame);

bool pulse_is_lost(const struct pulse *pulse);
bool pulse_is_recording(const struct pulse *pulse);

#endif
