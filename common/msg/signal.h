/*
 * signal.h - every signal, listed once in signal.def: number, name, priority class, message.
 *
 * Classes are those of the field's queues: High timers and internal keepalives, Normal call
 * processing, Low registration but the initial one, Lowest initial registration.
 */
#ifndef COMMON_MSG_SIGNAL_H
#define COMMON_MSG_SIGNAL_H

#include <stddef.h>
#include <stdint.h>
#include <protobuf-c/protobuf-c.h>

enum signal_class {
	SIGNAL_HIGH = 0,
	SIGNAL_NORMAL = 1,
	SIGNAL_LOW = 2,
	SIGNAL_LOWEST = 3,
	SIGNAL_CLASSES
};

/* Which frames may carry it in from outside. */
enum signal_reach {
	REACH_LOCAL,	 /* never leaves its program */
	REACH_LINK,	 /* between programs of the cluster */
	REACH_CTI_REQ,	 /* an application may send it to a CTIManager */
	REACH_CTI_EVENT, /* a CTIManager may send it to an application */
	REACH_MEDIA,	 /* datagram between endpoints */
	REACH_CONTROL,	 /* between harness and program */
};

/* SIG_<Name>; the numbers are those of signal.def: the same in every release, and without gaps. */
enum signal {
	SIG_NONE,
#define SIGNAL(number, name, klass, reach, message) SIG_##name = (number),
#include "common/msg/signal.def"
#undef SIGNAL
#define SIGNAL(...) +1
	SIGNAL_COUNT = 1
#include "common/msg/signal.def"
#undef SIGNAL
};

struct signal_def {
	const char *name;
	uint8_t klass; /* enum signal_class */
	uint8_t reach; /* enum signal_reach */
	const ProtobufCMessageDescriptor *message;
};

extern const struct signal_def signal_defs[SIGNAL_COUNT];

/* NULL for a number that is none. */
static inline const struct signal_def *signal_def(uint16_t number)
{
	return number > SIG_NONE && number < SIGNAL_COUNT ? &signal_defs[number] : NULL;
}

/* SIG_NONE when there is no such name. */
uint16_t signal_by_name(const char *name);
/* Of the whole table with the fields of its messages: programs with another one do not understand each
 * other. */
uint32_t signal_fingerprint(void);

#endif
