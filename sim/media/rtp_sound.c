/* What an end of the RTP engine plays and records. The worker SoundFiles does all file I/O, and handles
 * its jobs in order. */
#include "sim/media/rtp_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/address.h"

/* A program that is killed loses at most so much of a recording. */
enum { WRITE_SAMPLES = G711_RATE_HZ / 5 };

static void clear(struct rtp_sound *sound)
{
	free(sound->samples);
	*sound = (struct rtp_sound){ 0 };
}

static void append(struct rtp_sound *sound, const void *samples, size_t n)
{
	if (!n)
		return;
	sound->samples = checked_realloc(sound->samples, (sound->n + n) * sizeof(*sound->samples));
	memcpy(sound->samples + sound->n, samples, n * sizeof(*sound->samples));
	sound->n += n;
}

static SoundJob job_of(const struct rtp_end *end, const char *text, struct sdl_pid from)
{
	SoundJob job = SOUND_JOB__INIT;

	job.ip = end->own.ip;
	job.port = end->own.port;
	job.text = (char *)text;
	job.from = sdl_pid_pack(from);
	return job;
}

static void submit(struct sdl_process *self, uint16_t number, const SoundJob *job)
{
	sdl_send(self, sdl_local(self, ENDPOINT_SOUND_FILES), number, job);
}

/* ---- playing -------------------------------------------------------------------------------- */

static void start_prompt(struct sdl_process *self, struct rtp_end *end, const RtpRequest *m,
			 SoundJob job)
{
	clear(&end->prompt);
	end->prompt.job = job.job;
	end->prompt_parts = 0;
	if (m->text && *m->text) {
		job.text = m->text;
		submit(self, SIG_SoundSpeak, &job);
		end->prompt_parts++;
	}
	if (m->file) {
		job.text = m->file;
		submit(self, SIG_SoundRead, &job);
		end->prompt_parts++;
	}
}

int rtp_on_play(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct rtp_engine *engine = sdl_data(self);
	const RtpRequest *m = sig->msg;
	struct rtp_end *end = rtp_end_at(self, m->ip, m->port);
	SoundJob job = job_of(end, m->file, sig->from);

	rtp_wake(self);
	job.job = ++engine->jobs;
	job.has_asker = m->has_asker;
	job.asker = m->asker;
	if (m->finish || m->prompt) {
		if (end->session && m->finish)
			end->session->finishes = true;
		else if (end->session)
			start_prompt(self, end, m, job);
	} else if (m->file) {
		clear(&end->loading);
		end->loading.job = job.job;
		submit(self, SIG_SoundRead, &job);
	} else {
		clear(&end->loading);
		clear(&end->loop);
		end->chosen = true;
		end->tone_hz = m->tone_hz;
	}
	return sdl_state(self);
}

bool rtp_sound_prompting(const struct rtp_end *end)
{
	return end->prompt_parts || end->prompt.at < end->prompt.n;
}

void rtp_sound_next(struct rtp_end *end, int16_t samples[RTP_FRAME_SAMPLES])
{
	struct rtp_sound *prompt = &end->prompt, *loop = &end->loop;
	const struct rtp_session *s = end->session;

	if (rtp_sound_prompting(end)) {
		memset(samples, 0, RTP_FRAME_SAMPLES * sizeof(*samples));
		for (int i = 0; i < RTP_FRAME_SAMPLES && prompt->at < prompt->n; i++)
			samples[i] = prompt->samples[prompt->at++];
	} else if (loop->n) {
		for (int i = 0; i < RTP_FRAME_SAMPLES; i++, loop->at = (loop->at + 1) % loop->n)
			samples[i] = loop->samples[loop->at];
	} else {
		tone_fill(end->chosen ? end->tone_hz : s->config.tone_hz,
			  s->frames % G711_RATE_HZ * RTP_FRAME_SAMPLES, samples, RTP_FRAME_SAMPLES);
	}
}

void rtp_sound_skip(struct rtp_end *end, uint32_t frames)
{
	if (end->loop.n)
		end->loop.at = (end->loop.at + (size_t)frames * RTP_FRAME_SAMPLES) % end->loop.n;
}

/* ---- recording ------------------------------------------------------------------------------ */

static void flush(struct sdl_process *self, struct rtp_end *end, const RtpRequest *last)
{
	SoundJob job = job_of(end, end->recording ? end->recording : "", end->recorder);

	job.recording = true;
	job.has_samples = true;
	job.samples = (ProtobufCBinaryData){ end->unwritten.n * sizeof(int16_t),
					     (uint8_t *)end->unwritten.samples };
	job.has_asker = last && last->has_asker;
	job.asker = last ? last->asker : 0;
	if (end->unwritten.n || job.has_asker)
		submit(self, SIG_SoundAppend, &job);
	clear(&end->unwritten);
}

static void stop_recording(struct rtp_end *end)
{
	clear(&end->unwritten);
	free(end->recording);
	end->recording = NULL;
}

int rtp_on_record(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct rtp_engine *engine = sdl_data(self);
	const RtpRequest *m = sig->msg;
	struct rtp_end *end = rtp_end_at(self, m->ip, m->port);
	SoundJob job = job_of(end, m->text, sig->from);

	end->recorder = sig->from;
	flush(self, end, m->text ? NULL : m);
	stop_recording(end);
	end->creation = job.job = ++engine->jobs;
	if (!m->text)
		return sdl_state(self);
	job.recording = true;
	job.has_asker = m->has_asker;
	job.asker = m->asker;
	submit(self, SIG_SoundCreate, &job);
	return sdl_state(self);
}

/* Only now, so that nothing is ever appended to a file that the worker has refused. */
static void start_recording(struct rtp_end *end, const char *path)
{
	stop_recording(end);
	end->recording = checked_strdup(path);
	if (end->session && !end->session->config.room)
		rtp_receiver_flush(&end->session->receiver);
}

void rtp_sound_record(struct sdl_process *self, struct rtp_end *end)
{
	append(&end->unwritten, end->session->heard, RTP_FRAME_SAMPLES);
	if (end->unwritten.n >= WRITE_SAMPLES)
		flush(self, end, NULL);
}

/* ---- the worker's answers ------------------------------------------------------------------- */

int rtp_on_samples(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SoundJob *job = sig->msg;
	struct rtp_end *end = rtp_end_at(self, job->ip, job->port);
	struct rtp_sound *sound = job->job == end->prompt.job ? &end->prompt : &end->loading;

	if (job->job == sound->job)
		append(sound, job->samples.data, job->samples.len / sizeof(int16_t));
	return sdl_state(self);
}

static void finish_loading(struct rtp_end *end, bool failed)
{
	if (!failed) {
		const struct rtp_sound old = end->loop;

		end->loop = end->loading;
		end->loading = old;
	}
	clear(&end->loading);
}

int rtp_on_job_done(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SoundJob *job = sig->msg;
	struct rtp_end *end = rtp_end_at(self, job->ip, job->port);
	RtpDone done = RTP_DONE__INIT;

	rtp_wake(self);
	done.verb = (char *)(job->recording ? "record" : "play");
	if (job->recording && job->error) {
		if (end->recording && strcmp(end->recording, job->text) == 0)
			stop_recording(end);
	} else if (job->recording) {
		if (job->job && job->job == end->creation)
			start_recording(end, job->text);
	} else if (job->job == end->loading.job) {
		finish_loading(end, job->error != NULL);
	} else if (job->job == end->prompt.job && --end->prompt_parts == 0) {
		done.has_length_ms = true;
		done.length_ms = (uint32_t)(end->prompt.n / (G711_RATE_HZ / 1000));
	}
	done.ip = job->ip;
	done.port = job->port;
	done.error = job->error;
	done.has_asker = job->has_asker;
	done.asker = job->asker;
	if (done.error || done.has_asker || done.has_length_ms)
		sdl_send(self, sdl_pid_unpack(job->from), SIG_RtpDone, &done);
	return sdl_state(self);
}

void rtp_sound_stop(struct sdl_process *self, struct rtp_end *end)
{
	flush(self, end, NULL);
	clear(&end->prompt);
	end->prompt_parts = 0;
	end->loop.at = 0;
}

void rtp_sound_free(struct rtp_end *end)
{
	clear(&end->loop);
	clear(&end->loading);
	clear(&end->prompt);
	stop_recording(end);
}
