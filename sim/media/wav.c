#include "sim/media/wav.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/library/sound.h"
#include "common/rtp/g711.h"

enum { RATE_MIN_HZ = 1000, RATE_MAX_HZ = 384000, BLOCK = 16384 };
/* A WAV file cannot be larger than 4 GiB. */
#define RECORDING_SAMPLES_MAX ((sf_count_t)G711_RATE_HZ * 3600 * 72)

/* Returns a descriptor, or -1. A FIFO or device would block the worker. */
static int open_regular(const char *path, int flags, struct sim_error *err)
{
	const int fd = open(path, flags | O_CLOEXEC | O_NONBLOCK | O_NOCTTY, 0666);
	struct stat status;

	if (fd < 0)
		return sim_fail(err, SIM_USAGE, "cannot open %s: %s", path, strerror(errno));
	if (fstat(fd, &status) == 0 && S_ISREG(status.st_mode))
		return fd;
	close(fd);
	return sim_fail(err, SIM_USAGE, "%s is not a regular file; give the path of a WAV file",
			path);
}

/* libsndfile closes a descriptor that it cannot read even if told not to, so it gets its own. */
static SNDFILE *open_sound(int fd, int mode, SF_INFO *info)
{
	return sf_open_fd(fcntl(fd, F_DUPFD_CLOEXEC, 0), mode, info, SF_TRUE);
}

/* ---- reading -------------------------------------------------------------------------------- */

static int no_audio(const char *name, struct sim_error *err)
{
	return sim_fail(err, SIM_USAGE, "%s contains no audio", name);
}

static int too_long(const char *name, struct sim_error *err)
{
	return sim_fail(err, SIM_USAGE, "%s is longer than %d minutes; shorten it", name,
			SIM_WAV_SECONDS_MAX / 60);
}

static SNDFILE *open_to_read(int fd, const char *name, SF_INFO *info, struct sim_error *err)
{
	SNDFILE *file = open_sound(fd, SFM_READ, info);

	if (!file)
		sim_fail(err, SIM_USAGE,
			 "%s is not a readable sound file (%.*s); save it as PCM WAV", name,
			 (int)strcspn(sf_strerror(NULL), "\n") - 1, sf_strerror(NULL));
	else if (info->samplerate < RATE_MIN_HZ || info->samplerate > RATE_MAX_HZ)
		sim_fail(err, SIM_USAGE, "%s has a sample rate of %d Hz; use %d to %d Hz", name,
			 info->samplerate, RATE_MIN_HZ, RATE_MAX_HZ);
	else if (info->frames <= 0)
		no_audio(name, err);
	else if (info->frames > (sf_count_t)SIM_WAV_SECONDS_MAX * info->samplerate)
		too_long(name, err);
	else
		return file;
	if (file)
		sf_close(file);
	return NULL;
}

struct source {
	SNDFILE *file;
	int channels;
	float block[BLOCK];
};

/* The callback of libsamplerate. */
static long read_mono(void *arg, float **samples)
{
	struct source *s = arg;
	const sf_count_t n = sf_readf_float(s->file, s->block, BLOCK / s->channels);

	for (sf_count_t i = 0; i < n; i++) {
		float sum = 0;

		for (int c = 0; c < s->channels; c++)
			sum += s->block[i * s->channels + c];
		s->block[i] = isfinite(sum) ? fmaxf(-1, fminf(1, sum / (float)s->channels)) : 0;
	}
	*samples = s->block;
	return (long)n;
}

static void convert(struct sim_wav *wav, SNDFILE *file, const SF_INFO *info)
{
	const double ratio = (double)G711_RATE_HZ / info->samplerate;
	const size_t room = (size_t)((double)info->frames * ratio) + 1;
	struct source source = { .file = file, .channels = info->channels };
	int error = 0;
	SRC_STATE *converter = src_callback_new(read_mono, SRC_SINC_FASTEST, 1, &error, &source);
	float converted[BLOCK];

	*wav = (struct sim_wav){ .samples = calloc(room, sizeof(*wav->samples)) };
	if (!converter || !wav->samples)
		abort();
	while (wav->n < room) {
		float *samples = converted;
		const long got = info->samplerate == G711_RATE_HZ
					 ? read_mono(&source, &samples)
					 : src_callback_read(converter, ratio, BLOCK, converted);
		const size_t n = got <= 0		       ? 0
				 : (size_t)got < room - wav->n ? (size_t)got
							       : room - wav->n;

		if (!n)
			break;
		src_float_to_short_array(samples, wav->samples + wav->n, (int)n);
		wav->n += n;
	}
	src_delete(converter);
}

int sim_wav_read_fd(struct sim_wav *wav, int fd, const char *name, struct sim_error *err)
{
	SF_INFO info = { 0 };
	SNDFILE *file = open_to_read(fd, name, &info, err);

	if (!file)
		return -1;
	convert(wav, file, &info);
	sf_close(file);
	if (wav->n)
		return 0;
	free(wav->samples);
	wav->samples = NULL;
	return no_audio(name, err);
}

int sim_wav_read(struct sim_wav *wav, const char *path, struct sim_error *err)
{
	const int fd = open_regular(path, O_RDONLY, err);
	int result;

	if (fd < 0)
		return -1;
	result = sim_wav_read_fd(wav, fd, path, err);
	close(fd);
	return result;
}

int sim_wav_check(const char *path, struct sim_error *err)
{
	const int fd = open_regular(path, O_RDONLY, err);
	SF_INFO info = { 0 };
	SNDFILE *file;

	if (fd < 0)
		return -1;
	file = open_to_read(fd, path, &info, err);
	close(fd);
	if (!file)
		return -1;
	sf_close(file);
	return 0;
}

/* ---- writing -------------------------------------------------------------------------------- */

static int cannot_write(const char *path, SNDFILE *file, struct sim_error *err)
{
	return sim_fail(err, SIM_FAILED, "cannot write %s: %s", path, sf_strerror(file));
}

static bool may_replace(int fd)
{
	char start[12];
	const ssize_t n = pread(fd, start, sizeof(start), 0);

	return n == 0 || (n == sizeof(start) && memcmp(start, "RIFF", 4) == 0 &&
			  memcmp(start + 8, "WAVE", 4) == 0);
}

int sim_wav_create(const char *path, struct sim_error *err)
{
	SF_INFO info = { .samplerate = G711_RATE_HZ,
			 .channels = 1,
			 .format = SF_FORMAT_WAV | SF_FORMAT_PCM_16 };
	const int fd = open_regular(path, O_RDWR | O_CREAT, err);
	SNDFILE *file;

	if (fd < 0)
		return -1;
	if (!may_replace(fd)) {
		close(fd);
		return sim_fail(err, SIM_USAGE,
				"%s exists and is not a WAV file; choose another name", path);
	}
	file = ftruncate(fd, 0) == 0 ? open_sound(fd, SFM_WRITE, &info) : NULL;
	close(fd);
	if (!file)
		return cannot_write(path, NULL, err);
	sf_close(file);
	return 0;
}

int sim_wav_append(const char *path, const int16_t *samples, size_t n, struct sim_error *err)
{
	const int fd = open_regular(path, O_RDWR, err);
	SF_INFO info = { 0 };
	SNDFILE *file;
	int result = 0;

	if (fd < 0)
		return -1;
	file = open_sound(fd, SFM_RDWR, &info);
	close(fd);
	if (!file)
		return cannot_write(path, NULL, err);
	if (info.samplerate != G711_RATE_HZ || info.channels != 1)
		result = sim_fail(err, SIM_FAILED, "%s was replaced during the recording", path);
	else if (info.frames > RECORDING_SAMPLES_MAX)
		result = sim_fail(err, SIM_FAILED, "%s is full; record to another file", path);
	else if (sf_seek(file, 0, SEEK_END) < 0 ||
		 sf_write_short(file, samples, (sf_count_t)n) != (sf_count_t)n)
		result = cannot_write(path, file, err);
	sf_close(file);
	return result;
}
