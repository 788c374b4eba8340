/* matcher.h - rejects matchers that can never match. Each function raises an input error or returns. */
#ifndef SIM_SCRIPT_MATCHER_H
#define SIM_SCRIPT_MATCHER_H

#include "common/log/alarm.h"
#include "sim/base/nearest.h"
#include "sim/script/wanted.h"

/* The commands that errors name when there are too many choices to list. */
#define MATCHER_LIST_EVENTS "rehome reference events"
#define MATCHER_LIST_CODES  "rehome reference codes"

/* matcher_event.c: events of phones and applications. */
void matcher_check_event(lua_State *L, const struct wanted *w, const struct wanted_step *step);
/* The Lua value is on top of the stack; value is its text. */
void matcher_check_field(lua_State *L, const struct wanted *w, const struct wanted_step *step,
			 const char *field, const char *value);

/* matcher_alarm.c: events of the cluster. */
void matcher_check_alarm(lua_State *L, const char *name);
void matcher_check_parameter(lua_State *L, const char *alarm, const char *name, const char *value);
bool matcher_alarm_is_raised(enum alarm_id id);

/* matcher_value.c: values that both have. */
/* A node number; a name that is left over was not found in the topology. */
void matcher_check_node(lua_State *L, const char *value);
/* Is value `parts` decimal numbers, each at most max, with separator between them? */
bool matcher_is_tuple(const char *value, char separator, int parts, uint64_t max);
/* Is word in a list that is separated by ", "? If not, *near (optional) has the closest one. */
bool matcher_in_list(const char *list, const char *word, struct sim_nearest *near);
/* Suggestions, as in nearest.h. */
const char *matcher_nearest_event(struct sim_nearest *near, const char *word);
const char *matcher_nearest_error(struct sim_nearest *near, const char *word);
const char *matcher_nearest_cause(struct sim_nearest *near, int set, const char *word);

/* Whether some application (protocol 0), or a PHONE_SCCP or PHONE_SIP phone, receives the event. */
bool matcher_receives(unsigned protocol, uint16_t signal);
/* Whether any application, phone or gateway receives it. */
bool matcher_is_received(uint16_t signal);
/* Whether it is a request, command or timer that passes through a phone or application. */
bool matcher_is_internal(uint16_t signal);
/* Whether the field holds the number of a party. */
bool matcher_is_party(const char *field);
/* False for a field of the event's message that this event never sets. */
bool matcher_event_sets(uint16_t signal, const char *field);
/* The parameters that Rehome sets, separated by ", "; NULL if it never raises the alarm. */
const char *matcher_alarm_parameters(enum alarm_id id);

#endif
