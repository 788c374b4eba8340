/*
 * desk.h - phones, and CallManagers that pretend, "ccm1" ...: for tests of phones without call
 * processing.
 *
 *	desk_up(2);
 *	cluster_start(desk.c, "ccm1");
 *	desk_plug("SEP00000000000A", 1, 2);
 *	desk_expect("SEP00000000000A", "registered", SECONDS(1));
 *	desk_down();
 */
#ifndef TESTS_LIB_DESK_H
#define TESTS_LIB_DESK_H

#include "common/base/cti_error.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/phone/phones.h"
#include "tests/lib/cluster.h"
#include "tests/lib/fake_cm.h"
#include "tests/lib/sip_station.h"

#define DESK_A "SEP00000000000A"
#define DESK_B "SEP00000000000B"

/* What the two kinds of phone say for the same. */
struct desk_words {
	uint8_t station;
	uint16_t enrol, keepalive, leave, left, token, no_token, rings;
};

#define DESK_KINDS 2
extern const struct desk_words desk_kinds[DESK_KINDS]; /* SCCP, SIP */

struct desk {
	struct cluster *c;
	struct fake_cm_context cm[4]; /* by node */
	struct sip_station station[4];
	const struct desk_words *say; /* of the phones that are plugged; at first SCCP */
	uint32_t model;		      /* of them */
};

extern struct desk desk;

/* The program of phones runs, the CallManagers are not started; each is a fake_cm, or a sip_station
 * for SIP phones. */
void desk_up(uint8_t nodes);
void desk_up_sip(uint8_t nodes);
void desk_down(void);
const char *desk_cm(uint8_t node);

/* second: 0 for a group of one. */
void desk_plug(const char *phone, uint32_t first, uint32_t second);
/* A command for a phone, or for the CallManager that pretends. */
void desk_command(const char *program, uint8_t type, const char *phone, const char *verb,
		  const char *number);
/* With that result, which is waited for. Looks go back to here. */
void desk_press(const char *phone, const char *verb, const char *number, uint32_t result);
void desk_result(uint32_t result);
/* What the phone shows when it is asked. */
void desk_shows(const char *phone, const char *text);

/* phone NULL: any of them. */
bool desk_gets(const char *phone, uint16_t signal, int64_t within_ns);
/* field NULL: whatever is in it. */
bool desk_cm_gets(uint8_t node, uint16_t signal, const char *field, const char *value,
		  int64_t within_ns);
unsigned desk_cm_got(uint8_t node, uint16_t signal);
/* Of the process of that phone. */
const char *desk_state(const char *phone);
void desk_expect(const char *phone, const char *state, int64_t within_ns);

#endif
