/*
 * control.h - the control socket of a running cluster.
 *
 * In the run directory, mode 0700. A client sends one line of JSON and gets one back:
 *	{"verb":"kill","subject":"cluster"|"phone"|"app","name":"ivr","args":{"target":"ccm1"}}
 *	{"status":0,"output":"...","error":"..."}
 * With "patient":true a verb of an application is answered when the cluster has answered that.
 * With "progress":true a command that waits first sends lines such as {"waiting":"ccm1 to start"}.
 * Closing the connection ends the wait.
 * A management program adds "from" with its node number, so that a cut applies to its requests.
 * A request has at most 64 KiB. Only the owner of the cluster is served.
 */
#ifndef SIM_HARNESS_CONTROL_H
#define SIM_HARNESS_CONTROL_H

#include "sim/verb/verb.h"

#define SIM_CONTROL_MAX 65536

/* Server: a listening socket in the directory; -1 with *err. */
int sim_control_listen(const char *dir, struct sim_error *err);
/* Takes one waiting client, and starts a task (sim/host/task.h) that runs its command and answers.
 * *down is set by the verb down. */
void sim_control_serve(int listening, struct sim_host *host, bool *down);

/* A client that sends this line gets that function. The relay and management send only commands. */
#define SIM_CONTROL_DRILL "drill"
extern void (*sim_control_drill)(int fd, struct sim_host *host);

/* If set, it runs the commands of all clients. The supervisor calls `follow` at least once a second, and
 * `end` before it destroys the host. */
struct sim_control_observer {
	int (*run)(struct sim_call *call);
	void (*follow)(void);
	void (*end)(void);
};
extern const struct sim_control_observer *sim_control_observer;

/* Does one request line; the answer is allocated. Apart for tests and fuzzing. */
char *sim_control_answer(const char *line, size_t len, struct sim_host *host, bool *down);

/* Client: sends a verb with its arguments, prints its output. Returns the exit status; *err has a
 * text when it is not 0. */
int sim_control_ask(const char *dir, const struct sim_verb *verb, const char *subject,
		    const char *const *args, FILE *out, struct sim_error *err);

/* For clients that cannot wait: a connection, to write a request line to; the answer is what can be read up
 * to its end. -1 with *err. */
int sim_control_connect(const char *dir, struct sim_error *err);

/* Sends a request line on such a connection. Returns the allocated answer, or NULL if there is none or
 * if the descriptor `cancel` (-1 = none) becomes readable first. */
char *sim_control_exchange(int fd, const char *line, int cancel);

/* A pidfd of the supervisor, for waiting for its end. */
int sim_control_supervisor(const char *dir, struct sim_error *err);

/* Reads the "args" object of a request. Its values are converted to strings, which args borrows; null
 * means absent. */
struct json_t;
int sim_control_args(struct json_t *object, const struct sim_verb *verb, const char **args,
		     struct sim_error *err);
/* Removes a complete progress line from the start of an answer, and returns it; NULL if there is none. */
struct json_t *sim_control_take_progress(char *text, size_t *n);
/* Whether blanks around the value of an argument are ignored. */
bool sim_control_is_token(const struct sim_arg *arg);

/* If set, it is called before `down` is answered. The cluster keeps running if it fails. */
extern int (*sim_control_before_down)(struct sim_call *call);

#endif
