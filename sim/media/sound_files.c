/* SoundFiles - the worker that reads, speaks and writes sounds for the RTP engine. */
#include "sim/media/rtp.h"

#include <stdlib.h>

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/media/speech.h"

enum { PART_SAMPLES = 16000 };

static bool muted;

void sim_sound_files_mute(void)
{
	muted = true;
}

static void answer_samples(struct sdl_answer *a, SoundJob part, const struct sim_wav *wav)
{
	part.text = "";
	part.has_samples = true;
	for (size_t at = 0; at < wav->n; at += PART_SAMPLES) {
		const size_t n = wav->n - at < PART_SAMPLES ? wav->n - at : PART_SAMPLES;

		part.samples = (ProtobufCBinaryData){ n * sizeof(*wav->samples),
						      (uint8_t *)(wav->samples + at) };
		sdl_answer(a, SIG_SoundSamples, &part);
	}
}

static void serve(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	SoundJob job = *(const SoundJob *)request->msg;
	struct sim_wav wav = { 0 };
	struct sim_error err;
	int result = 0;

	(void)resource;
	if (request->number == SIG_SoundSpeak)
		wav = sim_speech(job.text);
	else if (request->number == SIG_SoundRead)
		result = sim_wav_read(&wav, job.text, &err);
	else if (request->number == SIG_SoundCreate && !muted)
		result = sim_wav_create(job.text, &err);
	else if (job.samples.len && !muted)
		result = sim_wav_append(job.text, (const int16_t *)(const void *)job.samples.data,
					job.samples.len / sizeof(int16_t), &err);
	answer_samples(a, job, &wav);
	free(wav.samples);
	job.has_samples = false;
	job.error = result < 0 ? err.text : NULL;
	sdl_answer(a, SIG_SoundDone, &job);
}

const struct sdl_type sim_sound_files = {
	.name = "SoundFiles",
	.number = ENDPOINT_SOUND_FILES,
	.serve = serve,
};
