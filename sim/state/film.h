/*
 * film.h - the state of a cluster over time, which is all that the map (sim/map) reads.
 *
 * A film has things, each with a fixed description and a value that changes. It follows the event
 * logs. Only the countdowns, and the state after a log has overflowed, come from asking the programs:
 * in a simulation whenever something has changed, and in real time when sim_film_json() is called.
 * It never changes a simulation.
 *
 *	{ "since": N, "next": N, "now": ms, "lost": ms, "merged": ms,
 *	  "things": [[kind, name, ...]], "values": [null, ...],
 *	  "changes": [microseconds, thing, value, ...], "causes": [change, cause, ...] }
 *
 * The time and the thing of a change are differences from those of the change before. Things are
 * numbered over all results, and values within one. Value 0 means that the thing does not exist. Up
 * to "lost", events are missing; up to "merged", some were dropped to bound the film's size.
 *
 * A cause is the "effect" of the marks of the fault or repair that explains a change, or 0. It holds
 * from the change with that index until the next entry. 
 *
 *	thing                                 value
 *	["site", name]                        {id}
 *	["node", name, number]                {site}
 *	["pool", name]                        {site, group, router}
 *	["program", name, node, role]         {title, site, state, fault, booting, yellow, kind, device,
 *	                                       stop, api}
 *	["link", program, peer]               {up}
 *	["provider", program]                 {at, listed, group}
 *	[kind of device, name, number, pool]  {phase, at, listed, seen, group, move, away, twice,
 *	                                       controller, media, timeout, drops}
 *	["user", name]                        {groups, devices, limit}, in a small cluster
 *	["login", phone]                      {nodes} of its login URLs, in a small cluster
 *	["calls", device]                     [[gci, state, line, party]]
 *	["story", device]                     {legs: [{gci, caller, line, path, parked, deaf, alone,
 *	                                       peer}],
 *	                                       failure: {outcome, why}}
 *	["event", application]                {event, request, device, dn, node, cause, error, ...}
 *	["event", ""]                         a step of a call: {gci, device, number, text, obstacle,
 *	                                      calling, dialed}; dialed is "" after the answer
 *	["wait", name of a thing]             {awaits, brief, until, actor}
 *	["fault", name, a, b]                 {on, wording, detail, end, label, properties}
 *	["mark", "story" or "line"]           what sim_film_mark() got, or a fault with "role",
 *	                                      "command" and "effect"
 *	["scoreboard", ""]                    {known, on_request, abilities: {ability: number}}
 *	["score", "ABILITY SITE"]             [{from, phones, number, works, story}]
 *	["score", "sites SITE"]               the same for calls to other sites, with "to"
 *
 * "at" is the node where a device or application itself believes to be, and "listed" has the nodes
 * that believe to serve it. "seen" has [node of an application, node where it sees the device].
 * "move" is "failover", "return", or "per call" for a device that never registers. "away" means
 * that it is not at its primary, for which each call of such a gateway waits up to "timeout" ms.
 * "drops" means that it does not preserve calls. "twice" has the nodes of registrations that are in
 * use at once, and "controller" is the node of the CTIManager that has the device open.
 *
 * A story has only the legs that differ from a direct call with audio. "path" has {number, how, rule}
 * for each number that has passed the call on. No audio reaches a "deaf" leg. A leg without a
 * CallManager is "alone", or has the device "peer" at its other end.
 *
 * "actor" is the program that has the timer, if that is not the thing itself. "stop" describes a
 * program's "fault" like the value of a fault. "properties" has FAULT_ bits. The marks of one command
 * have the same "command", unless that is 0.
 *
 * Only a film with a scoreboard (sim/verb/scoreboard.h) has the last three. A score counts only while that
 * is "known". Both are added late, with the time of the state that they describe.
 */
#ifndef SIM_STATE_FILM_H
#define SIM_STATE_FILM_H

#include <jansson.h>

#include "sim/host/host.h"

struct sim_film;

/* How a simulation is scored after each burst of changes. */
enum sim_scoring {
	SIM_SCORE_NONE,
	SIM_SCORE_LIVE,	  /* it does not wait, and leaves states out if the copies fall behind */
	SIM_SCORE_PLAYED, /* likewise, but they may fall far behind, as a scenario runs ahead */
	SIM_SCORE_ALL,	  /* it waits for every value, at any size */
};

/* The host's film, which begins as far back as the logs reach. If `continuously`, it follows them from
 * now on whenever time passes; otherwise only in the calls below. */
struct sim_film *sim_film(struct sim_host *host, bool continuously);

/* These do nothing if the host, which may be NULL, has no film. Takes the object. */
void sim_film_mark(struct sim_host *host, json_t *value);
void sim_film_line(struct sim_host *host, int line);

/* Grows when something other than a countdown or a mark changes. */
uint64_t sim_film_events(struct sim_film *film);

/* What has been added since an earlier result's "next", or everything for 0. Free the result. */
char *sim_film_json(struct sim_film *film, uint64_t since);

#endif
