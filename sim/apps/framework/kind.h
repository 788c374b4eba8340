/*
 * kind.h - the applications that ship with the cluster: what all have, and what makes one of them.
 *
 * A kind is an application of libcti: callbacks of cti.h, written once. The frame runs it as a program of
 * its own on the real host, and in virtual time; keeps its provider and its devices open through every
 * fault; ends the media of its calls; tells its user what happened. docs/internals/adding-applications.md says how to add one.
 *
 * All that the kind does happens in its callbacks, where cti_data() is its own data. Before each of them the
 * frame has done its part: a device that is told to be in service can be used.
 */
#ifndef SIM_APP_KIND_H
#define SIM_APP_KIND_H

#include "common/msg/messages.h"
#include "ctimanager/client/program.h"
#include "sdl/real.h"
#include "sim/apps/framework/app.h"
#include "sim/base/data.h"

#define SIM_APP_AGAIN_MS 10000 /* from a refusal or a close to the next open */

#define SIM_APP_SUPPORTED_PHONES                                                                   \
	"SCCP phones or SIP models with CTI support (see 'rehome reference topologies')."

struct sim_app_kind {
	const char
		*name; /* "autoattendant": of its program, and `kind` in topologies and scenarios */
	const char *summary; /* for --help; the part after \v follows the options */
	const char *phones;  /* which phones it supports, one sentence (APP-09) */
	/* on_event, then the one of the event; data and name are not looked at. */
	const struct cti_app *callbacks;
	/* Its file: reads the table on top of the stack into settings, which are zeroed and then never
	 * change. NULL = it has none. */
	void (*read)(struct sim_data *d, void *settings);
	size_t settings_size;
	/* What an incarnation begins with, for cti_data(): zeroed bytes, with the settings at hand. */
	size_t data_size;
	/* Of what outlives its program, as a file does: sim_app_lasting(). Zeroed the first time. */
	size_t lasting_size;
	void (*begin)(struct cti *cti, const void *settings); /* before it asks for anything */
	void (*end)(void *data); /* frees what the data owns; may be NULL */
	/* What its user does, by a verb, a key or a click: 0, or a CTIERR, which he is shown. NULL = nobody
	 * uses it. */
	uint32_t (*command)(struct cti *cti, const AppCommand *m);
	/* The device at which its user talks, for whoever shows it. NULL = he has none. */
	const char *(*device)(const void *settings);
	/* Whom or what it is not done with, in a few words; NULL = nothing. Nothing is left when all have hung
	 * up: exploration looks. */
	const char *(*left)(const void *data);
	/* Further process types of its program: those that are served work with the resource. */
	const struct sdl_type *const *types; /* ends with NULL; may be NULL */
	/* What they answer; and MediaStreamStarted, MediaStreamStopped, MediaRead of its own streams. */
	cti_other_signal *other;
	/* Opened outside the program, by its settings: a database. NULL = it has none. */
	void (*resource)(struct sdl_resource *resource, const void *settings);
	/* A service of a node, activated like CTIManager: it is at the node's address, begins and ends with
	 * it, and its resource is the cluster's database. */
	bool of_node;
	const char *page; /* what stands behind https://ADDRESS there; NULL = it has none */
	bool own_page;	  /* at an address of its own, which its verb page says */
};

/* ---- in callbacks -------------------------------------------------------------------- */

struct sim_app_device {
	const char *name;
	enum cti_registration media; /* static and dynamic media are ended by the frame */
	bool one_of_many;	     /* told as "3 of 4 ports are in service", not each by name */
};
/* Opens the device with all its lines, and again whenever it is closed. It may be asked for at any time. */
void sim_app_open(struct cti *cti, const struct sim_app_device *device);
/* The user sees a sentence: the event Shown of the application. to: an agent's number, ...; NULL = who runs
 * it. */
void sim_app_show(struct cti *cti, const char *to, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* In command: who gave it by a command line reads that, nobody else. What is shown meanwhile he reads, too. */
void sim_app_answer(struct cti *cti, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* In command, which returns `result`, a CTIERR: why, in place of its text. */
uint32_t sim_app_refuse(struct cti *cti, uint32_t result, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* In command, which returns 0: what comes of it is known later, and whoever gave it waits for that. Nobody
 * does when it is called elsewhere. */
struct sim_app_asker {
	struct sdl_pid pid;
	char verb[24]; /* "" = nobody */
};
struct sim_app_asker sim_app_later(struct cti *cti);
/* It is known: what is shown from here to the end is for him, too. result: 0, or a CTIERR with its text. */
void sim_app_late_begin(struct cti *cti, const struct sim_app_asker *asker);
void sim_app_late_end(struct cti *cti, const struct sim_app_asker *asker, uint32_t result,
		      const char *text);
/* What the kind has written there before it died, too; it may have been in the middle of it. */
void *sim_app_lasting(const struct cti *cti);
/* Milliseconds since Monday, 00:00, by the clock on the wall. */
int64_t sim_app_week_ms(const struct cti *cti);
/* The other side of a call hears these words, if it hears anything: CTI_START_TRANSMISSION has come. */
void sim_app_say(struct cti *cti, uint64_t call, const char *words);
/* The same with a recording for a real peer. The kind's `other` gets an RtpDone with the length. */
struct sim_prompt;
void sim_app_play(struct cti *cti, uint64_t call, const struct sim_prompt *prompt);
/* Sends RFC 4733 digits in the call's stream. False: use cti_call_play_dtmf() instead. */
bool sim_app_send_digits(struct cti *cti, uint64_t call, const char *digits);
/* The other side of a call reads it, beside the voice, as real-time text: 0. Where a phone has the voice it passes that
 * on (DEV-12), and this is the number of the request. Negative: there is no voice to write beside. It reads MediaRead of
 * its own streams, and of a phone that it controls data that sim_media_text_of_data() knows. */
int sim_app_write(struct cti *cti, uint64_t call, const char *text);
/* The call whose stream ends at that port; 0 = none. */
uint64_t sim_app_call_at(const struct cti *cti, uint32_t port);
/* Hangs up a call of which only the stream is left, because its CallManager died (CAL-04). */
void sim_app_hang_up(struct cti *cti, uint64_t call);
/* Does the stream of such a call go on? For a phone that is merely controlled nobody can tell, so false. */
bool sim_app_hears(const struct cti *cti, uint64_t call);

/* ---- for exploration ------------------------------------------------------------------- */
/* The devices that it keeps open, in order; NULL after the last. */
const char *sim_app_kept_at(const struct sim_app *app, size_t i);
/* What its kind has left. */
const char *sim_app_left(const struct sim_app *app);

/* ---- kinds.c: all of them ------------------------------------------------------------ */
/* NULL: there is none of that name. */
const struct sim_app_kind *sim_app_kind(const char *name);
/* In order; NULL after the last. */
const struct sim_app_kind *sim_app_kind_at(size_t i);

/* ---- settings.c ---------------------------------------------------------------------- */
/* Reads a text into settings that live as long as the memory; source and anchor as in struct sim_data. NULL
 * with the sentence. */
struct sim_app_file {
	const char *name;   /* in errors */
	const char *text;   /* "return { ... }" */
	const char *source; /* NULL = text */
	const char *anchor;
	const char *folder; /* of relative paths in it; NULL = that of name, if it is a file */
};
const void *sim_app_settings(const struct sim_app_kind *kind, struct sim_memory *memory,
			     const struct sim_app_file *file, struct sim_error *err);
/* For a kind's read: the absolute path of the sound file that the key names, or NULL if it is absent.
 * Stops unless the file can be played. */
const char *sim_app_read_sound(struct sim_data *d, const char *what, const char *key);
/* Likewise for a built-in name, which has no slash or dot, or a path. *gated: see sim/base/gate.h. */
const char *sim_app_read_source(struct sim_data *d, const char *what, const char *key, bool *gated);
/* The folder that relative paths in the settings were resolved against; "" if there are none. */
const char *sim_app_settings_folder(const struct sim_app_kind *kind, const void *settings);
/* The text that `config` means: itself ("return { ... }"), sim/applications/NAME.lua from the working
 * directory upwards or beside the programs, or the file of that path; and its name for errors. free(). */
#define SIM_APP_PATH 4096
char *sim_app_file_find(const char *config, char path[SIM_APP_PATH], struct sim_error *err);
bool sim_app_config_is_path(const char *config);
/* Finds a file of sim/applications by name. If there is none, *near holds the valid names. */
struct sim_nearest;
bool sim_app_bundled(const char *name, const char *extension, char path[SIM_APP_PATH],
		     struct sim_nearest *near);

/* ---- week.c -------------------------------------------------------------------------- */
/* Of texts that begin with "Mon" .. "Sun": 0 .. 6. Of "18:30": minutes. "Sun 03:00", "18:30" (a Monday): as
 * sim_app_week_ms. All: -1 = it is none. */
int sim_app_day_parse(const char *text);
int sim_app_minutes_parse(const char *text);
int64_t sim_app_clock_parse(const char *text);

/* ---- real.c: its program ------------------------------------------------------------- */
/* main() of a kind; what its user has before him may be hung into the loop. */
struct sim_app_desk {
	/* Called once when the program is up; returns a descriptor that is readable when there is something
	 * to do, or -1 = none. */
	int (*open)(struct sim_app *app, struct sdl_real *real);
	/* There is. sim_app_do() does what the user wants. */
	void (*ready)(struct sim_app *app, struct sdl_real *real);
	/* The application shows something. NULL = it is printed. */
	void (*shown)(struct sim_app *app, const Shown *m);
	const struct argp *options; /* further command-line options, or NULL */
};
/* For the desk: cti_data() of it is what the kind has. */
struct cti *sim_app_cti(const struct sim_app *app);
void *sim_app_kept_data(const struct sim_app *app); /* as sim_app_lasting() */
int sim_app_main(const struct sim_app_kind *kind, const struct sim_app_desk *desk, int argc,
		 char **argv);
/* What its user wants, from the desk; the same as a verb of a scenario. */
#define SIM_APP_COMMAND_MAX 4096 /* bytes; a longer one is left out */
void sim_app_do(struct sdl_real *real, const AppCommand *m);
/* Like sim_app_show(), for code outside the callbacks. */
void sim_app_notify(struct sdl_real *real, const char *text);

#endif
