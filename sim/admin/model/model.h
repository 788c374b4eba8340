/*
 * model.h - the part of a cluster's configuration that a topology can express, as plain values.
 *
 *	database --text_from_db-->       +-------+ --text_print--> topology file
 *	                                 | model |
 *	topology --text_from_topology--> +-------+ --text_apply--> changes to a database
 *
 * The fields come from db_field.def and topology_field.def. A value is a string as a topology would
 * have it, and NULL is the default, so two models are compared without knowing the fields. The value
 * of a list serves only for that; its members are in text_object.lists.
 */
#ifndef SIM_ADMIN_MODEL_MODEL_H
#define SIM_ADMIN_MODEL_MODEL_H

#include "sim/admin/object.h"
#include "sim/topology/topology.h"
#include "sim/topology/topology_field.h"

/* A type refers only to earlier ones, except in fields with TEXT_LATE. */
enum text_id {
	TEXT_SITE,
	TEXT_SRST,
	TEXT_NODE,
	TEXT_GROUP,
	TEXT_POOL,
	TEXT_MEDIA_RESOURCE,
	TEXT_MEDIA_GROUP,
	TEXT_MEDIA_LIST,
	TEXT_PARTITION,
	TEXT_SPACE,
	TEXT_DIAL_RULES,
	TEXT_TRUNK,
	TEXT_GATEWAY,
	TEXT_ROUTE_GROUP,
	TEXT_LOCAL_GROUP,
	TEXT_POOL_GROUP,
	TEXT_ROUTE_LIST,
	TEXT_TRANSLATION,
	TEXT_ROUTE_PATTERN,
	TEXT_PARK,
	TEXT_PICKUP,
	TEXT_PHONE,
	TEXT_ROUTE_POINT,
	TEXT_PORT,
	TEXT_VOICE_MAIL_PORT,
	TEXT_NUMBER,
	TEXT_LINE,
	TEXT_LINE_GROUP,
	TEXT_HUNT_LIST,
	TEXT_HUNT_PILOT,
	TEXT_VOICE_MAIL_PILOT,
	TEXT_DIRECTORY_SERVER,
	TEXT_USER_GROUP,
	TEXT_DEVICE_PROFILE,
	TEXT_LOGIN_SERVICE,
	TEXT_END_USER,
	TEXT_APP_USER,
	TEXT_APP,
	TEXT_PARAMETER,
	TEXT_UNCHECKED,
	TEXT_PLACEHOLDER,
	TEXT_TYPES,
};

enum {				/* struct text_field.how, besides ADMIN_KEY and ADMIN_NEEDED */
       TEXT_LATE = 1 << 8,	/* written after all objects exist */
       TEXT_SECRET = 1 << 9,	/* a change is reported without the values */
       TEXT_INVERTED = 1 << 10, /* the column says the opposite */
       TEXT_SET = 1 << 11,	/* a list without an order */
       TEXT_MEMBER = 1 << 12,	/* the entry's struct has it at `offset` */
       TEXT_CUSTOM = 1 << 13,	/* print.c writes it in a form of its own */
};

struct sentence;
struct text_object;
struct text_writing;
/* Returns 0, or a code with *w->e. */
typedef int text_writer(struct text_writing *w);

struct text_field {
	const char *table, *key; /* in a topology; the first field is an entry's first element */
	const char *column;
	enum topology_holds holds;
	unsigned how;
	int usual;	  /* the default of a number, keyword or flag */
	const char *like; /* the field whose value is its default */
	const char *sql;  /* reads it, if not as `rehome admin` does */
	const char *also; /* SQL to run after a change, with the pkid as ?1 */
	text_writer
		*write; /* instead of `rehome admin`; neighbors with the same one share a call */
	const char *const *words;
	const char *preset;		 /* a string that means the same as none */
	char separator;			 /* of a list that `rehome admin` takes as one text */
	const struct text_part *members; /* of a list that has a row for each */
	size_t offset;
	int min, max;
	const struct admin_column *admin; /* or NULL */
	enum admin_reference reference;
};

enum {		      /* struct text_part.how */
       TEXT_ADDS = 1, /* a change of its fields can add such a row */
       TEXT_REMOVES = 2,
       TEXT_OWNED = 4,	/* it comes and goes with the object, although it does not refer to it */
       TEXT_OTHERS = 8, /* the rows also have the settings of other objects */
};

/* Where fields are stored, besides their own column of the type's table. */
struct text_part {
	const char *rows;	/* a table */
	const char *of;		/* SQL: whether its row z belongs to the object t */
	const char *columns[6]; /* that a change of the fields can update */
	unsigned how;
	const char
		*member; /* SQL: the member that a row of a list names; columns[0] is its place */
	uint64_t fields; /* a bit for each */
};

struct text_type {
	const char *section; /* its key in a topology */
	const char *name;    /* its type in `rehome admin`, if it is not a record */
	const char *table;   /* of its fields, in topology_field.def and type.c */
	enum db_record record;
	uint64_t referred_as; /* a bit for each enum admin_reference that can name it */
	const char *unless;   /* SQL: why a topology cannot express the row, or NULL */
	text_writer *write;   /* adds, changes and removes an object, instead of `rehome admin` */
	const struct admin_kind *kind;
	struct text_field fields[ADMIN_COLUMNS_MAX];
	size_t n;
	struct text_part *parts;
	size_t parts_n;
};

struct text_list {
	struct db_names members;
	struct db_names stored; /* with those that a topology cannot name */
};

struct text_object {
	const struct text_type *type;
	const char *key;	 /* the key fields, joined by slashes */
	const char *omitted;	 /* why a topology cannot express it, or NULL */
	const char **hidden;	 /* NULL, or for each field what its value cannot express */
	struct text_list *lists; /* NULL, or one for each field */
	uint64_t listed;	 /* a bit for each field whose change has been reported */
	const void *entry;	 /* the struct that it was made of, if any */
	/* Of a device, its first line; of a line, the next one. */
	struct text_object *line;
	struct text_object *device, *number; /* of a line */
	bool printed;
	uint8_t marks;		  /* for the owner of the model */
	bool wanted;		  /* of a database: the topology has it too */
	struct text_object *next; /* of its type */
	const char *values[];
};

/* A hash table with open addressing. A chain would cost a cache miss for each link. */
struct text_index {
	struct text_slot {
		uint64_t hash;
		struct text_object *object;
	} * slots;
	size_t n, size;
	size_t wanted; /* how many of the objects are */
	struct text_object *last;
};

struct text_model {
	struct sim_memory *memory;
	const struct sim_topology
		*topology; /* from a database, it has only nodes, pools and sites */
	struct sim_topology *owned;
	struct text_object
		*objects[TEXT_TYPES]; /* the first of each type; nodes are in their order */
	struct text_index index[TEXT_TYPES];
	bool has_duplicates, has_hidden[TEXT_TYPES];
};

static inline bool text_is_device(enum text_id id)
{
	return id >= TEXT_PHONE && id <= TEXT_VOICE_MAIL_PORT;
}

#define TEXT_BIT(field) (UINT64_C(1) << (field))
#define TEXT_EACH(o, model, id)                                                                    \
	for (struct text_object * (o) = (model)->objects[id]; (o); (o) = (o)->next)

/* A SIP profile z that only the trunk t uses, and one that a topology would create for it. */
#define TEXT_SOLE_PROFILE                                                                          \
	"z.pkid = t.fksipprofile AND z.name NOT GLOB 'Standard SIP Profile*' AND NOT EXISTS "      \
	"(SELECT 1 FROM device WHERE fksipprofile = z.pkid AND pkid <> t.pkid)"
#define TEXT_PLAIN_PROFILE                                                                         \
	"z.name = t.name AND coalesce(z.description, '') = '' AND NOT EXISTS (SELECT 1 FROM "      \
	"rehomeaxl WHERE owner = z.pkid) AND " TEXT_SOLE_PROFILE

/* Whether a topology can express the user of the application t. */
#define TEXT_HAS_USER                                                                              \
	"coalesce(t.userid, t.name) IN (SELECT userid FROM enduser WHERE status = 1 UNION ALL "    \
	"SELECT name FROM applicationuser)"

/* ---- type.c, part.c, model.c ------------------------------------------------------------------------ */

const struct text_type *text_type(enum text_id id);
void text_add_parts(struct text_type *type);
enum text_id text_id(const struct text_type *type);
/* Whether what a reference names is an object of a model. */
bool text_is_modeled(enum admin_reference reference);
/* The position of a field, or -1. */
int text_field(const struct text_type *type, const char *key);
/* Whether the field is written to the column of its name in the type's table. */
bool text_has_own_column(const struct text_field *f);
/* SQL for the rows of a part of the object whose pkid is ?1: those columns of z, and then the member. */
void text_select_part(struct sentence *s, const char *columns, const struct text_type *type,
		      const struct text_part *part);
/* NULL for the default, and if there is no such object or field. */
const char *text_get(const struct text_object *o, const char *key);
/* The same for a list, including the members that a topology cannot name. */
struct db_names text_get_list(const struct text_object *o, const char *key);
/* The first object whose field has the value, or NULL. */
struct text_object *text_having(const struct text_model *m, enum text_id id, const char *key,
				const char *value);
/* A value with its default spelled out; "" if there is none. */
const char *text_spelled(const struct text_field *f, const char *value, char buffer[16]);
bool text_same(const char *a, const char *b);

/* Makes an object, for text_put and then text_enter. */
struct text_object *text_new(struct text_model *m, enum text_id id, const void *entry);
/* The one spelling of a value that is no list. It can point into `raw`. */
const char *text_value(const struct text_field *f, const char *raw);
/* Sets a value from the way that a database or struct has it. A list is split at its commas. */
void text_put(struct text_model *m, struct text_object *o, int field, const char *raw);
void text_set(struct text_model *m, struct text_object *o, const char *key, const char *raw);
/* Copies the names. */
void text_put_list(struct text_model *m, struct text_object *o, int field, const char *const *names,
		   size_t n);
/* The members of a list; none if the object is NULL. */
struct db_names text_members(const struct text_object *o, size_t field);
/* Returns the object that has the same key already, or else enters this one and returns it. */
struct text_object *text_enter(struct text_model *m, struct text_object *o);
struct text_object *text_find(const struct text_model *m, enum text_id id, const char *key);
/* The object that a reference names, unless it is omitted. */
struct text_object *text_referred(const struct text_model *m, enum admin_reference reference,
				  const char *name);
/* Links the lines with their devices and numbers. */
void text_link_lines(struct text_model *m);
void text_free(struct text_model *m);

/* ---- stored.c, wanted.c --------------------------------------------------------------------- */

/* Call text_free afterward in any case. */
int text_from_db(struct text_model *m, struct admin *a, struct db_error *e);
/* Reads one object into an empty model, without hiding what a topology cannot express. */
int text_read_object(struct text_model *m, struct admin *a, enum text_id id, const char *pkid,
		     struct db_error *e);
/* The model of a new database, whose objects every cluster has. */
int text_from_new_db(struct text_model *m, struct db_error *e);
/* Borrows t. A password in clear gets a value that is no hash. The lines are not linked. */
void text_from_topology(struct text_model *m, const struct sim_topology *t);
/* The built-in group or pool, which cannot be removed, as a cluster has it if the topology does not
 * define it. It is not entered. */
#define TEXT_DEFAULT "Default"
struct text_object *text_default(struct text_model *m, enum text_id id);
/* Only the sites and pools of m->topology. */
void text_add_sites(struct text_model *m);
/* A phone model as a topology names it. */
const char *text_phone_model(const struct phone_model *model, char buffer[16]);
/* An application's configuration in one spelling. NULL if it is not a table of data. */
const char *text_config(struct text_model *m, const char *source);
/* The same for a text, a file or a built-in name. For a file that has no such table, its full path. */
const char *text_config_of(struct text_model *m, const char *config);

/* ---- write.c -------------------------------------------------------------------------------- */

struct text_writing {
	struct admin *a;
	const struct text_model *wanted;
	const struct text_object *have, *want; /* NULL for an addition, and for a removal */
	struct db_error *e;
	bool recheck; /* set by a write that can affect other objects */
	/* What else the write had to change, for the report. A trunk can leave two profiles. */
	char also[3][400];
	size_t also_n;
};
/* The key of an object as `rehome admin` takes it. */
struct admin_object text_key(const struct text_object *o);
/* The fields that differ, a bit for each. For an addition, those that have a value. */
uint64_t text_differences(const struct text_object *have, const struct text_object *want);
/* Makes one change, which the caller undoes if it fails. */
int text_write(struct text_writing *w, bool late);
/* After a refused change, gives up what another object may be waiting for. Returns whether it has. */
bool text_step_aside(struct text_writing *w);
text_writer text_write_site, text_write_pool_site, text_write_parameter, text_write_note;
text_writer text_write_services, text_write_ping, text_write_pickup_partition, text_write_protocol;
text_writer text_write_digest, text_write_pickup, text_write_password, text_write_display;

#endif
