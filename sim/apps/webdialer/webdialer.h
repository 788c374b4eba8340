/*
 * webdialer.h - inside webdialer: what a user wants, and what he is told.
 *
 * Each wish is a request: it comes from the page or the SOAP service (desk.h), or from a verb, as an
 * AppCommand; is held against the directory of users; may need the user's phone; and gets one answer,
 * WebdialerAnswer, with a result of result.def.
 */
#ifndef SIM_WEBDIALER_WEBDIALER_H
#define SIM_WEBDIALER_WEBDIALER_H

#include <uthash.h>

#include "sdl/login_throttle.h"
#include "sim/apps/framework/kind.h"

enum wd_result {
#define RESULT(number, name, text) WD_##name = number,
#include "sim/apps/webdialer/result.def"
#undef RESULT
};

#define WD_USER_MAX  128
#define WD_ANSWER_MS 5000 /* that directory, CTIManager and CallManager may each take */

struct wd_request {
	uint32_t number;
	uint32_t desk; /* its number there; 0 = of a verb */
	enum wd_wish { WD_MAKE_CALL, WD_END_CALL, WD_PROFILE } wish;
	char user[WD_USER_MAX + 1];
	char party[WD_USER_MAX + 1]; /* whose phone is used: the user, or one it is a proxy for */
	char *password;		     /* until it is looked at; NULL = he is logged in */
	char destination[CTI_DN_MAX + 1];
	char device[CTI_DEVICE_MAX + 1]; /* "" = his first one */
	char dn[CTI_DN_MAX + 1];	 /* "" = its first line */
	char partition[CTI_DN_MAX + 1];	 /* of that line; "" = any, until the line is chosen */
	bool dn_or_position;
	/* What it needs the phone for: phone.c. */
	struct wd_phone *phone;
	int seq;       /* of what was asked of the CTIManager */
	uint64_t call; /* that it has made */
	bool lost; /* so is the CTIManager that was to make it: the next one knows whether it has */
	bool out_of_order; /* the call has ended because one of its two devices is out of order */
	UT_hash_handle hh;
};

struct webdialer {
	struct wd_request *requests; /* by number, in order */
	uint32_t last_number;
	struct wd_phone *phones; /* by name */
	struct login_throttle throttle;
	int provider; /* 0 = out of service */
	/* The real host's desk hears answers here. */
	void (*answered)(void *desk, const WebdialerAnswer *answer);
	void (*close)(void *desk);
	void *desk;
};

static inline struct webdialer *wd_of(const struct cti *cti)
{
	return cti_data(cti);
}

/* The partition of a phone's i-th line; "" = none. */
static inline const char *wd_partition(const WebdialerPhone *phone, size_t i)
{
	return i < phone->n_partitions ? phone->partitions[i] : "";
}

/* The request ends: its user is told. text NULL: the result's own sentence. */
void wd_answer(struct cti *cti, struct wd_request *request, enum wd_result result,
	       const char *format, ...) __attribute__((format(printf, 4, 5)));

/* ---- phone.c: the phones of users, opened when they are needed and let go after the call ------- */
/* The request is carried out at its device and line. */
void wd_phone_ask(struct cti *cti, struct wd_request *request);
/* Answers that the destination is busy, or else unreachable. */
void wd_answer_unreachable(struct cti *cti, struct wd_request *request, bool busy);
/* The request is over; its phone may not be needed any more. */
void wd_phone_leave(struct cti *cti, struct wd_request *request);
void wd_phone_event(struct cti *cti, const struct cti_event *e);
/* Is a call of that phone up that was made here? */
bool wd_phone_calls(const struct webdialer *wd, const char *device);
void wd_phones_free(struct webdialer *wd);

#endif
