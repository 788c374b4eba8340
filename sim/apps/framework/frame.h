/* frame.h - inside the applications that ship with the cluster: what the frame's files share. */
#ifndef SIM_APP_FRAME_H
#define SIM_APP_FRAME_H

#include "sim/apps/framework/commands.h"
#include "sim/apps/framework/kind.h"

/* A device that its kind wants open. */
struct app_kept {
	char name[CTI_DEVICE_MAX + 1];
	enum cti_registration media;
	bool one_of_many;
	bool in_service;
	char (*lines)[CTI_DN_MAX + 1]; /* that it had when it was opened, or after a login */
	size_t lines_n;
	uint32_t refused; /* the last CTIERR at opening; it is told once */
	struct app_kept *prev, *next;
};

/* Timers of the frame; a kind's own have smaller numbers. */
enum { APP_TIMER_AGAIN = 0xffffff01, APP_TIMER_TELL, APP_TIMER_STREAMS, APP_TIMER_UNHEARD };

/* app.c: books and media, the same for the application that the harness drives. */
extern const struct cti_app sim_app_callbacks;

/* In callbacks. */
struct sim_app *sim_app_of(const struct cti *cti);
struct app_kept *sim_app_kept(const struct sim_app *app, const char *device);

/* notice.c: what every user is told about providers and devices (APP-08). device: whose opening was
 * answered; "" = none. */
void sim_app_tell(struct sim_app *app, const struct cti_event *e, const char *device);
void sim_app_tell_many(struct sim_app *app);

/* frame.c: the part of sim_app_new and sim_app_destroy that is about its kind. */
void sim_app_begin(struct sim_app *app, const struct sim_app_options *options);
void sim_app_end(struct sim_app *app);
/* Passes an RFC 4733 digit to the kind as a CTI_DTMF event. */
void sim_app_hear_digit(struct sim_app *app, const RtpDigit *digit);
/* AppCommand for it; answers with CommandResult. */
void sim_app_user(struct sim_app *app, const struct sdl_signal *sig);

#endif
