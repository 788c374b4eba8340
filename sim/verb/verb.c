#include "sim/verb/verb.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/verb/advance.h"
#include "sim/base/spelling.h"
#include "sim/verb/outside.h"
#include "sim/verb/predicted.h"
#include "sim/verb/traffic.h"
#include "sim/verb/wan.h"
#include "sim/verb/power.h"

/* clang-format off */
#define RELAY \
	{ "relay", SIM_ARG_FLAG, SIM_OPTION, 0, \
	  "Open a TCP port for remote applications (default: 2750 on the first node's address)." }, \
	{ "relay-at", SIM_ARG_TEXT, SIM_OPTION, 0, \
	  "Open the relay at [ADDRESS:]PORT. The default address is 127.0.0.1 or that of --listen." }
#define RELAY_LISTEN \
	{ "listen", SIM_ARG_TEXT, SIM_OPTION, 0, \
	  "Open the relay on this IP address, for TLS only. Default passwords are refused." }
/* clang-format on */
#define EVERYWHERE (SIM_BOTH | SIM_COMMAND | SIM_SCENARIO)

#include "sim/verb/replication.h"
#include "sim/verb/verb_argument.def"

/* " autoattendant ivr": the kinds of applications that ship with the cluster. */
#define APP_KIND(name) " " #name
static const struct sim_verb verbs[] = {
#include "sim/verb/verb_command.def"
#include "sim/verb/verb_cluster.def"
#include "sim/verb/verb_fault.def"
#include "sim/verb/verb_wan.def"
#include "sim/verb/verb_phone.def"
#include "sim/verb/verb_outside.def"
#include "sim/verb/verb_app.def"
#include "sim/verb/verb_webdialer.def"
#define SUBJECT SIM_ON_SOFTPHONE
#define WHO	"desk"
#include "sim/verb/verb_desk.def"
#undef SUBJECT
#undef WHO
#define SUBJECT SIM_ON_ATTENDANT
#define WHO	"reception"
#include "sim/verb/verb_desk.def"
#undef SUBJECT
#undef WHO
#include "sim/verb/verb_attendant.def"
};

size_t sim_verbs(const struct sim_verb **table)
{
	*table = verbs;
	return sizeof(verbs) / sizeof(verbs[0]);
}

const struct sim_verb *sim_verb(enum sim_subject subject, const char *name)
{
	for (size_t i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (verbs[i].subject == subject && sim_spelling_equal(verbs[i].name, name))
			return &verbs[i];
	return NULL;
}

unsigned sim_verb_args(const struct sim_verb *verb)
{
	unsigned n = 0;

	while (n < SIM_ARGS_MAX && verb->args[n].name)
		n++;
	return n;
}

int sim_verb_option(const struct sim_verb *verb, const char *text, size_t n)
{
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		if (verb->args[i].use >= SIM_OPTION &&
		    sim_spelling_equal_n(verb->args[i].name, text, n))
			return (int)i;
	return -1;
}

const char *sim_call_value(const struct sim_call *call, const char *name)
{
	for (unsigned i = 0; i < sim_verb_args(call->verb); i++)
		if (!strcmp(call->verb->args[i].name, name))
			return call->args[i];
	return NULL;
}

int64_t sim_time_parse(const char *text)
{
	static const struct {
		const char *unit;
		int64_t ns;
	} units[] = { { "us", 1000 },
		      { "ms", 1000000 },
		      { "s", 1000000000 },
		      { "m", 60000000000LL },
		      { "h", 3600000000000LL } };
	int64_t whole = 0;
	int64_t part = 0;
	int64_t scale = 1;

	if (!isdigit((unsigned char)*text))
		return -1;
	for (; isdigit((unsigned char)*text) && whole < 1000000000; text++)
		whole = whole * 10 + (*text - '0');
	if (*text == '.')
		for (text++; isdigit((unsigned char)*text) && scale < 1000000; text++) {
			part = part * 10 + (*text - '0');
			scale *= 10;
		}
	if (!*text)
		return whole || part ? -1 : 0;
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		if (!strcmp(text, units[i].unit) && whole <= INT64_MAX / units[i].ns / 2)
			return whole * units[i].ns + part * units[i].ns / scale;
	return -1;
}

int32_t sim_rate_parse(const char *text)
{
	const char *digits = text + (*text == '-' || *text == '+');
	char *end;
	double value = strtod(digits, &end);

	if (!isdigit((unsigned char)*digits) ||
	    strspn(digits, "0123456789.") != (size_t)(end - digits))
		return INT32_MIN;
	if (!strcmp(end, "%"))
		value *= 10000;
	else if (strcmp(end, "ppm") != 0 && (*end || value > 0))
		return INT32_MIN;
	if (*text == '-')
		value = -value;
	return value < -500000 || value > 1000000 ? INT32_MIN : (int32_t)value;
}
