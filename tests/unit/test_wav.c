/* Sound files as people save them, recordings, and speech. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/prng.h"
#include "common/rtp/g711.h"
#include "common/rtp/tone.h"
#include "sim/media/speech.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

enum { PCM = 1, FLOAT = 3, ALAW = 6, ULAW = 7, HZ = 700 };
enum quirk { PLAIN, EXTENSIBLE, CHUNKS, STREAMED, CUT_SHORT, ALIASED };

static const struct format {
	unsigned code, bits, channels, rate;
	enum quirk quirk;
} formats[] = {
	{ PCM, 16, 1, 8000, PLAIN },	   { PCM, 8, 1, 11025, PLAIN },
	{ PCM, 16, 2, 44100, CHUNKS },	   { PCM, 24, 2, 48000, EXTENSIBLE },
	{ PCM, 32, 6, 96000, EXTENSIBLE }, { FLOAT, 32, 2, 48000, CHUNKS },
	{ ULAW, 8, 1, 8000, PLAIN },	   { ALAW, 8, 1, 8000, CHUNKS },
	{ PCM, 16, 1, 22050, STREAMED },   { PCM, 16, 1, 16000, CUT_SHORT },
	{ PCM, 16, 1, 6000, PLAIN },	   { PCM, 16, 1, 48000, ALIASED },
};

static char path[PATH_MAX];
static struct sim_wav wav;
static struct sim_error err;

static void up(void)
{
	rehome_set_up();
	snprintf(path, sizeof(path),
		 "%s/Gr\xc3\xbc\xc3\x9f"
		 "e 1.WAV",
		 rehome_place);
}

static void down(void)
{
	free(wav.samples);
	wav.samples = NULL;
	rehome_tear_down();
}

static void put(FILE *f, uint32_t value, unsigned bytes)
{
	for (; bytes; bytes--, value >>= 8)
		putc((int)(value & 255), f);
}

static void put_sample(FILE *f, const struct format *format, float value)
{
	uint32_t bits = (uint32_t)(int32_t)(value * 0x7fffff00) >> (32 - format->bits);
	uint8_t byte;

	if (format->code == FLOAT) {
		memcpy(&bits, &value, sizeof(bits));
	} else if (format->code != PCM) {
		g711_encode(format->code == ULAW ? G711_ULAW : G711_ALAW,
			    &(int16_t){ (int16_t)(value * INT16_MAX) }, &byte, 1);
		bits = byte;
	} else if (format->bits == 8) {
		bits ^= 0x80;
	}
	put(f, bits, format->bits / 8);
}

/* Half a second of the tone, at half of full scale. */
static void write_tone(const struct format *format)
{
	const unsigned frame = format->channels * format->bits / 8, frames = format->rate / 2;
	const bool extensible = format->quirk == EXTENSIBLE;
	FILE *f = fopen(path, "wb");
	long size;

	ck_assert_ptr_nonnull(f);
	fputs("RIFF\xff\xff\xff\xffWAVE", f);
	if (format->quirk == CHUNKS)
		fwrite("JUNK\3\0\0\0abc", 1, 12, f);
	fputs("fmt ", f);
	put(f, extensible ? 40 : 16, 4);
	put(f, (extensible ? 0xfffe : format->code) | format->channels << 16, 4);
	put(f, format->rate, 4);
	put(f, format->rate * frame, 4);
	put(f, frame | format->bits << 16, 4);
	if (extensible) {
		put(f, 22 | format->bits << 16, 4);
		fwrite("\0\0\0\0\1\0\0\0\0\0\x10\0\x80\0\0\xaa\0\x38\x9b\x71", 1, 20, f);
	}
	fputs("data", f);
	put(f,
	    format->quirk == STREAMED ? ~0U : frame * frames * (format->quirk == CUT_SHORT ? 3 : 1),
	    4);
	for (unsigned i = 0; i < frames * format->channels; i++) {
		const unsigned number = i / format->channels;
		const double angle = 2 * M_PI * number / format->rate;

		put_sample(f, format,
			   (float)(sin(angle * (int)HZ) / 2 +
				   (format->quirk == ALIASED ? sin(angle * 7000) / 3 : 0)));
	}
	if (format->quirk == CHUNKS)
		fwrite("LIST\x10\0\0\0INFOINAM\4\0\0\0abc", 1, 24, f);
	size = ftell(f);
	if (format->quirk != STREAMED && fseek(f, 4, SEEK_SET) == 0)
		put(f, (uint32_t)size - 8, 4);
	fclose(f);
}

static void refused(const char *name, const char *why)
{
	ck_assert_int_eq(sim_wav_read(&wav, name, &err), -1);
	ck_assert_msg(strstr(err.text, name) && strstr(err.text, why), "%s", err.text);
	ck_assert_int_eq(sim_wav_check(name, &err), -1);
}

START_TEST(every_format_gives_the_same_sound)
{
	struct tone_analysis found;

	write_tone(&formats[_i]);
	ck_assert_msg(sim_wav_check(path, &err) == 0 && sim_wav_read(&wav, path, &err) == 0, "%s",
		      err.text);
	ck_assert_msg(wav.n >= 3998 && wav.n <= 4001, "%zu samples", wav.n);
	found = tone_analyze(wav.samples + 2000);
	ck_assert_uint_eq(found.n, 1);
	ck_assert_uint_eq(found.loudest_hz, HZ);
	ck_assert_msg(found.level == 35 || found.level == 36, "level %u", found.level);
}
END_TEST

START_TEST(what_cannot_be_played_is_refused_with_its_name)
{
	refused(path, "No such file");
	refused(rehome_place, "not a regular file");
	ck_assert_int_eq(mkfifo(path, 0600), 0);
	refused(path, "not a regular file");
	unlink(path);
	rehome_write(strrchr(path, '/') + 1, "");
	refused(path, "save it as PCM WAV");
	rehome_write(strrchr(path, '/') + 1, "This is only text.\n");
	refused(path, "save it as PCM WAV");
	write_tone(&(struct format){ PCM, 16, 1, 10, PLAIN });
	refused(path, "sample rate of 10 Hz");
	write_tone(&(struct format){ PCM, 16, 1, 8000, STREAMED });
	ck_assert_int_eq(truncate(path, 16000 * (SIM_WAV_SECONDS_MAX + 1)), 0);
	refused(path, "longer than 10 minutes");
	ck_assert_int_eq(truncate(path, 44), 0);
	refused(path, "no audio");
}
END_TEST

START_TEST(a_damaged_header_gives_a_sound_or_an_error)
{
	struct prng prng;

	prng_key(&prng, 1, "test", "damage");
	for (int round = 0; round < 150; round++) {
		FILE *f;

		write_tone(&(struct format){ PCM, 16, 2, 2000, round % 2 ? CHUNKS : EXTENSIBLE });
		f = fopen(path, "r+b");
		ck_assert_ptr_nonnull(f);
		for (int i = 0; i < 2 && fseek(f, prng_between(&prng, 0, 67), SEEK_SET) == 0; i++)
			putc((int)prng_below(&prng, 256), f);
		fclose(f);
		if (sim_wav_read(&wav, path, &err) < 0)
			ck_assert_ptr_nonnull(strstr(err.text, path));
		else
			ck_assert(wav.n > 0 && wav.n < 100000);
		free(wav.samples);
		wav.samples = NULL;
	}
}
END_TEST

START_TEST(a_recording_is_complete_after_each_part_and_replaces_only_a_wav_file)
{
	int16_t sound[3000];

	tone_fill(HZ, 0, sound, 3000);
	write_tone(&formats[2]);
	ck_assert_int_eq(sim_wav_create(path, &err), 0);
	for (size_t n = 0; n < 3000; n += 1000) {
		ck_assert_msg(sim_wav_append(path, sound + n, 1000, &err) == 0, "%s", err.text);
		free(wav.samples);
		ck_assert_int_eq(sim_wav_read(&wav, path, &err), 0);
		ck_assert_uint_eq(wav.n, n + 1000);
		ck_assert_mem_eq(wav.samples, sound, 2 * wav.n);
	}
	rehome_write(strrchr(path, '/') + 1, "my notes");
	ck_assert_int_eq(sim_wav_create(path, &err), -1);
	ck_assert_ptr_nonnull(strstr(err.text, "is not a WAV file"));
	ck_assert_int_eq(sim_wav_append(path, sound, 10, &err), -1);
	ck_assert(rehome_wrote(strrchr(path, '/') + 1, "my notes"));
}
END_TEST

START_TEST(words_reach_the_speech_program_as_text)
{
	static const char words[] = "-w x; $(id) \"quoted\"";
	char program[PATH_MAX], script[2 * PATH_MAX];

	write_tone(&formats[8]);
	snprintf(script, sizeof(script), "#!/bin/sh\ncat >\"$0.words\"\ncat '%s'\n", path);
	rehome_write("speak", script);
	snprintf(program, sizeof(program), "%s/speak", rehome_place);
	ck_assert_int_eq(chmod(program, 0700), 0);
	setenv("REHOME_SPEECH", program, 1);
	wav = sim_speech(words);
	ck_assert_uint_eq(tone_analyze(wav.samples + 2000).loudest_hz, HZ);
	ck_assert(rehome_wrote("speak.words", words));
}
END_TEST

START_TEST(without_a_working_speech_program_a_prompt_is_a_tone)
{
	static const char *const programs[] = { "", "/nonexistent/espeak-ng", "false", "echo" };

	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++) {
		setenv("REHOME_SPEECH", programs[i], 1);
		free(wav.samples);
		wav = sim_speech("Welcome.");
		ck_assert_uint_eq(wav.n, G711_RATE_HZ);
		ck_assert_uint_eq(tone_analyze(wav.samples).loudest_hz, SIM_SPEECH_TONE_HZ);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "every_format_gives_the_same_sound",
		  .test = every_format_gives_the_same_sound,
		  .setup = up,
		  .teardown = down,
		  .loop_to = sizeof(formats) / sizeof(formats[0]) },
		SUITE_CASE_WITH(what_cannot_be_played_is_refused_with_its_name, up, down),
		SUITE_CASE_WITH(a_damaged_header_gives_a_sound_or_an_error, up, down),
		SUITE_CASE_WITH(
			a_recording_is_complete_after_each_part_and_replaces_only_a_wav_file, up,
			down),
		SUITE_CASE_WITH(words_reach_the_speech_program_as_text, up, down),
		SUITE_CASE_WITH(without_a_working_speech_program_a_prompt_is_a_tone, up, down),
	};

	return suite_main(argc, argv, "unit/test_wav", cases, sizeof(cases) / sizeof(cases[0]));
}
