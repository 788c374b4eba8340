/* station_timer.h - timing that simulated phones and their CallManagers agree on. */
#ifndef COMMON_BASE_STATION_TIMER_H
#define COMMON_BASE_STATION_TIMER_H

/* Timer F of a simulated SIP phone: how long it waits for an answer. --speed divides it. */
#define STATION_SIP_TRANSACTION_S 32

/* Nodes undo each other's moves of a device if they disagree on its group, or on who can be reached.
 * After this many, each further one waits for the Station Registration Retry Interval (CMF-07). */
#define STATION_PROMPT_MOVES 3

#endif
