/* registry.h - what digit analysis knows: the configured numbers and patterns, who may call them, and
 * which devices are registered at which node of the cluster with which lines.
 *
 * Plain data without signals: Da writes it, others read. A device may be registered at several
 * nodes for a while (CMF-17); the one that counts is the one at the node of highest priority in its
 * group, and one that nobody has open counts last. Entries of nodes that cannot be reached are not
 * here.
 *
 * The same number may stand in several partitions. A caller reaches those of its calling search
 * spaces, and what stands in none. The closest match wins, then the partition that comes first;
 * numbers without partition come last.
 *
 * Finding a number costs the same however many there are; patterns are few, and in a trie.
 *
 * Source: APF-04, CMF-17, CMF-18; number analysis of domain.md 11.1 (digit by digit, T302).
 */
#ifndef CALLMANAGER_REGISTRY_H
#define CALLMANAGER_REGISTRY_H

#include "callmanager/route/forwarding.h"
#include "callmanager/base/process.h"

struct cm_registry;

/* Borrowed until the registry changes. Every node has one of every device: kept small. */
struct cm_registration {
	const char *device;
	struct sdl_pid device_pid;
	uint32_t generation;
	uint16_t lines_n;
	uint8_t node;
	uint8_t kind; /* DeviceKind */
	uint8_t group[3];
	uint8_t group_n;
	bool orphan;
	bool dormant; /* no call is routed to it */
	bool asked;   /* its settings are on their way; */
	bool again;   /* and have changed since */
};

struct cm_query {
	const char *digits;
	const char
		*keys; /* what was dialed, if an urgent pattern has cut it to the digits; or NULL */
	bool complete; /* no more will come */
	bool external; /* the caller is on a trunk */
	struct cm_scope scope;
	const char *calling;	/* NULL: nobody asks what becomes of it */
	struct cm_notes *notes; /* gets each step of the analysis; may be NULL */
};

/* Where a number leads. Texts are borrowed until the registry changes. */
struct cm_route {
	DaResult result;
	uint32_t cause;		      /* NONE: Q.850 */
	uint8_t node;		      /* ROUTE */
	struct cm_forward forward;    /* FORWARD */
	FeatureReason reason;	      /* FORWARD */
	HuntPilotConfig *hunt;	      /* HUNT */
	const PatternConfig *pattern; /* TRUNK */
	/* All but MORE and NONE: the number found, and what the digits and the calling number have
	 * become on the way. An unallocated number has the last two. */
	const char *dn, *partition;
	char called[CM_DN_SIZE], calling[CM_DN_SIZE];
	struct cm_scope scope; /* of an unallocated number: where `called` was looked for */
};

struct cm_registry *cm_registry_new(uint8_t node);
void cm_registry_destroy(struct cm_registry **r);
void cm_registry_facts(const struct cm_registry *r, struct sdl_facts *f);

/* Configured numbers and calling search spaces: begin, any number of them, end; those not named in
 * between are configured no more. */
void cm_registry_load_begin(struct cm_registry *r);
void cm_registry_load(struct cm_registry *r, const NumberConfig *number);
void cm_registry_load_space(struct cm_registry *r, const SearchSpaceConfig *space);
void cm_registry_load_end(struct cm_registry *r);
size_t cm_registry_numbers(const struct cm_registry *r);

/* A device at a node; an older registration of it there is replaced. */
void cm_registry_add(struct cm_registry *r, uint8_t node, const DaRegistration *d);
/* Does nothing if the registration there is of another generation. */
void cm_registry_remove(struct cm_registry *r, uint8_t node, const char *device,
			uint32_t generation);
void cm_registry_node_lost(struct cm_registry *r, uint8_t node);

/* The registration that counts, leaving that node out (0: none). NULL if there is none. */
const struct cm_registration *cm_registry_device(const struct cm_registry *r, const char *device,
						 uint8_t without_node);
/* The registration at this node itself, or NULL. */
const struct cm_registration *cm_registry_here(const struct cm_registry *r, const char *device);
/* Its settings have changed: true when they are to be asked for, once however many changes come before the
 * answer. And when that has come: true when it is too old. */
bool cm_registry_ask(struct cm_registry *r, const char *device);
bool cm_registry_ask_again(struct cm_registry *r, const char *device);
/* Is the registration at a the one that counts, and not that at b? */
bool cm_registration_prefers(const struct cm_registration *a, const struct cm_registration *b);
/* Do they stand at the same place of their groups, which differ: the group was changed between. */
bool cm_registration_ties(const struct cm_registration *a, const struct cm_registration *b);
/* Each registration of this node itself as a message to be packed; borrowed for the call. */
void cm_registry_each_own(struct cm_registry *r, void (*each)(void *arg, DaRegistration *d),
			  void *arg);

struct cm_route cm_registry_route(struct cm_registry *r, const struct cm_query *q);
/* The place of a partition in the scope, from 0, or CM_UNREACHABLE. No partition ("") comes last. */
#define CM_UNREACHABLE UINT16_MAX
unsigned cm_registry_rank(struct cm_registry *r, const struct cm_scope *scope,
			  const char *partition);
/* Whether the digits match a number or pattern in the scope, or the start of one. */
bool cm_registry_expects(struct cm_registry *r, const struct cm_scope *scope, const char *digits);
/* After how many of the keys an urgent pattern is the closest match, or 0 if not before the last. */
size_t cm_registry_urgent(struct cm_registry *r, const struct cm_scope *scope, const char *keys);
/* Whether a pattern in the scope matches before any digit is dialed. It is delayed until the first
 * digit timer expires if it is not urgent and the scope has other numbers. */
enum cm_hotline { CM_HOTLINE_NONE, CM_HOTLINE_DELAYED, CM_HOTLINE_IMMEDIATE };
enum cm_hotline cm_registry_hotline(struct cm_registry *r, const struct cm_scope *scope);
/* SHARED: each device that has the number, where it counts. */
void cm_registry_each_appearance(const struct cm_registry *r, const char *dn, const char *partition,
				 void (*each)(void *arg, const struct cm_registration *is),
				 void *arg);
/* Each registration that has the number, at any node, including duplicates of a device. */
void cm_registry_each_registration(const struct cm_registry *r, const char *dn,
				   const char *partition,
				   void (*each)(void *arg, const struct cm_registration *is),
				   void *arg);
/* The LineControl of the number at this node itself (NULL device: of any that has it), none if there
 * is none. */
struct sdl_pid cm_registry_line(const struct cm_registry *r, const char *dn, const char *partition,
				const char *device);
/* Each device of this node that has a number of these digits, in whatever partition. */
void cm_registry_each_here(const struct cm_registry *r, const char *dn,
			   void (*each)(void *arg, const char *device), void *arg);
/* Each number of these digits, in whatever partition (NULL: none). */
void cm_registry_each_partition(const struct cm_registry *r, const char *dn,
				void (*each)(void *arg, const char *dn, const char *partition),
				void *arg);
/* Call forward all of a number is that now (NULL: none), looked for in that space (NULL: the line's). */
void cm_registry_set_forward_all(struct cm_registry *r, const char *dn, const char *partition,
				 const char *to, const char *css);
/* Replaces the line's call forward all with the registry's, if that differs. The texts are borrowed. */
void cm_registry_update_forward_all(const struct cm_registry *r, LineConfig *line);
/* Its users have set it at this node; each that was set here since the start. */
void cm_registry_mark_forward(struct cm_registry *r, const char *dn, const char *partition);
void cm_registry_each_marked(const struct cm_registry *r,
			     void (*each)(void *arg, const char *dn, const char *partition),
			     void *arg);
/* Each device of this node that has just this number. */
void cm_registry_each_of(const struct cm_registry *r, const char *dn, const char *partition,
			 void (*each)(void *arg, const struct cm_registration *is), void *arg);
/* Where calls to a number go that cannot be offered to its device (APF-04); nowhere: to is NULL. */
struct cm_forward cm_registry_forward(const struct cm_registry *r, const char *dn,
				      const char *partition, bool external, FeatureReason *reason);

#endif
