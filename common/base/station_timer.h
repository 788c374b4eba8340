/* station_timer.h - timing that simulated phones and their CallManagers agree on. */
#ifndef COMMON_BASE_STATION_TIMER_H
#define COMMON_BASE_STATION_TIMER_H

/* Timer F of a simulated SIP phone: how long it waits for an answer. --speed divides it. */
#define STATION_SIP_TRANSACTION_S 32
/* How long after a registration has expired its CallManager gives the phone up. Likewise divided. */
#define STATION_SIP_GRACE_S 10

/* Nodes undo each other's moves of a device if they disagree on its group, or on who can be reached.
 * After this many, each further one waits for the Station Registration Retry Interval (CMF-07). */
#define STATION_PROMPT_MOVES 3

#endif
