/* db_field: how a kind of object and its columns are described, and how its rows are inserted.
 *
 * `rehome admin`, the pages, AXL and the import work from these descriptions (sim/admin/kind.h).
 * For the kinds that are records (db_record.h), so do topologies, the reference and the messages
 * to the CallManagers.
 */
#ifndef COMMON_DB_DB_FIELD_H
#define COMMON_DB_DB_FIELD_H

#include "common/db/db_record.h"

/* What a column refers to. REFERENCE(id, what it is called, SQL that finds its key from the text %s,
 * SQL that names the key %s, SQL that names all) */
enum admin_reference {
	ADMIN_REF_NONE,
#define REFERENCE(id, what, find, name, all) ADMIN_REF_##id,
#include "common/db/db_reference.def"
#undef REFERENCE
};
struct admin_reference_def {
	const char *what;
	const char *find;
	const char *name;
	const char *all;
};
const struct admin_reference_def *admin_reference(enum admin_reference reference);

enum admin_type {
	ADMIN_TEXT,
	ADMIN_WHOLE,  /* a whole number */
	ADMIN_FLAG,   /* 't' or 'f'; typed also yes, no, true, false, on, off */
	ADMIN_REFERS, /* to something by its name */
	ADMIN_LIST,   /* names, separated by commas, in order */
	ADMIN_SECRET, /* a password; never shown */
	ADMIN_SHOWN,  /* made from other tables: shown, never set */
};

enum {			 /* struct admin_column.how */
       ADMIN_KEY = 1,	 /* with the other keys it says which object; a word of the command line */
       ADMIN_WORD = 2,	 /* a word behind the keys when something is added */
       ADMIN_NEEDED = 4, /* nothing is added without it */
       ADMIN_BRIEF = 8,	 /* in lists */
       ADMIN_FIXED = 16, /* set when added, not changed */
       ADMIN_MAY_BE_EMPTY = 32, /* a needed column for which "" is a value */
       ADMIN_LATER = 64,	/* absent from older exports; it makes no abbreviation ambiguous */
       ADMIN_UNSIMULATED = 128, /* it has no effect on the cluster; setting it gives a warning */
};

/* A list's rows: each refers to the object by `link` and to the listed by `column`. */
struct admin_list {
	const char *table;
	const char *link;
	const char *column;
	enum admin_reference reference;
	const char *order; /* column that counts them, or NULL */
	int first;	   /* its first value */
	const char *fact;  /* what sentences of the database call a member */
	const char *where; /* selects its rows among others of the table, or NULL */
};

struct admin_column {
	const char *name;
	enum admin_type type;
	unsigned how;
	char place; /* alias of its table in kind.from: 't' the kind's own */
	enum admin_reference reference;
	const struct admin_list *list;
	const char
		*expression; /* SQL that shows it, when that is not its name or its reference's */
	const char *match;   /* SQL that is compared when it is a key, when that is not its name */
	const char *preset;  /* text that it has when added without, or NULL */
	const char *fact;    /* what sentences of the database call it, or NULL */
	const char *help;

	/* The rest describes a field of a record. NULL and 0 mean "none". */
	const char *member; /* its name in the struct */
	size_t offset;
	int initial, min, max;	    /* its default and range; max also limits a list */
	const char *const *words;   /* a keyword's spellings in a topology, for the enums from 1 */
	bool digits;		    /* to dial; a leading \+ is stored as + */
	bool time;		    /* of day, as HH:MM */
	bool identifier;	    /* any text, but often digits, such as a user ID */
	bool several;		    /* a list in a topology, and stored with commas */
	bool mapped;		    /* the device of a number, in devicenumplanmap */
	const char *rule, *refusal; /* its CHECK constraint, and the message as in db_rule.def */
	const char *read;     /* SQL for the value that programs use, if not the stored one; for
				     * a list, the condition on its row m and the name `member` */
	const char *constant; /* what the rows of a record's list always have */
	const char *key;      /* in a topology */
	const char *limits;   /* for the reference, if the range or keywords do not say it */
	const char *heading;  /* in BAT files, with | between alternatives */
	const char *label, *section, *hint; /* on a page; the hint replaces the help */
	const char *message; /* its name in config.proto, if not that of the member */
};

#define LOCATION_HELP "location; it decides the site of a pool that has none"

/* Columns that several kinds have. Each starts with the column's name. */
#define MEDIA_LIST_COLUMN                                                                          \
	"fkmediaresourcelist",                                                                     \
		.how = ADMIN_LATER, .reference = ADMIN_REF_MEDIALIST,                              \
		.label = "Media Resource Group List",                                              \
		.help = "media resource group list; a device's overrides its pool's"
#define MTP_REQUIRED_COLUMN                                                                        \
	"mtprequired", .how = ADMIN_LATER, .label = "Media Termination Point Required",            \
		       .help = "whether its calls need a media termination point"
#define CODECS_COLUMN                                                                              \
	"codecs", .how = ADMIN_LATER, .reference = ADMIN_REF_CODECS, .label = "Codecs",            \
		  .help = "codecs that its far end supports: any (default), g711 or g729"
#define ADMIN_MTP_REQUIRED                                                                         \
	{                                                                                          \
		.name = MTP_REQUIRED_COLUMN, .type = ADMIN_FLAG, .place = 't'                      \
	}
#define ADMIN_MEDIA_LIST                                                                           \
	{                                                                                          \
		.name = MEDIA_LIST_COLUMN, .type = ADMIN_REFERS, .place = 't'                      \
	}

#define ADMIN_COLUMNS_MAX 48

enum {			   /* struct admin_kind.can */
       ADMIN_CAN_LIST = 1, /* and show */
       ADMIN_CAN_ADD = 2,
       ADMIN_CAN_CHANGE = 4,
       ADMIN_CAN_REMOVE = 8,
       ADMIN_CAN_ALL = 15,
};

struct admin;
struct admin_object;

struct admin_kind {
	const char *name;   /* on the command line: "phone" */
	const char *title;  /* in sentences: "phone", "device pool" */
	const char *plural; /* in headings */
	const char *help;
	unsigned can;
	const char *instead;  /* what to do where it cannot: a sentence, or NULL */
	const char *table;    /* its own */
	const char *constant; /* what its rows always have: "tkclass = 1, tkmodel = 72", or NULL */
	const char *link;     /* its column that refers to admin_object.link, or NULL */
	const char *from;     /* as behind FROM; its own table is t */
	const char *where;    /* or NULL */
	const char *order;
	const struct admin_column *columns; /* up to one without name */
	int depends;			    /* enum db_kind; -1: nothing can depend on it */
	size_t size;			    /* of its record, or 0 */
	bool without_pkid;  /* its table has no such column, so only db_add_record can write it */
	const char *usable; /* the condition for programs to see a record, or NULL */
	/* Around (check, before, after) or in place of (add, change, remove) what is done to its own
	 * table; NULL = nothing. All within one transaction; 0 or a code with *err. */
	int (*check)(struct admin *a, struct admin_object *o, struct db_error *err); /* of texts */
	int (*before)(struct admin *a, struct admin_object *o, struct db_error *err);
	int (*add)(struct admin *a, struct admin_object *o, struct db_error *err);
	int (*change)(struct admin *a, struct admin_object *o, struct db_error *err);
	int (*remove)(struct admin *a, struct admin_object *o, struct db_error *err);
	int (*after)(struct admin *a, struct admin_object *o, struct db_error *err);
};

/* ---- records -------------------------------------------------------------------------------- */

/* Each ends with a kind whose name is NULL. */
extern const struct admin_kind admin_hunt_kinds[], admin_route_kinds[], admin_pattern_kinds[],
	admin_system_kinds[], admin_media_kinds[], admin_login_kinds[];

const struct admin_kind *db_record_kind(enum db_record type);
/* The field that has the CHECK constraint of that name, or NULL. */
const struct admin_column *db_column_of_rule(const char *rule);

/* The two members of a list. */
struct db_names {
	const char **names;
	size_t n;
};

/* The address of a column's member: a struct db_names, bool, int or const char *. */
#define DB_GET(type, record, column)                                                               \
	((type const *)(const void *)((const char *)(record) + (column)->offset))
#define DB_SET(type, record, column) ((type *)(void *)((char *)(record) + (column)->offset))

static inline bool db_holds_int(const struct admin_column *c)
{
	return c->type == ADMIN_WHOLE || c->words;
}

/* ---- inserting: these return 0 or an SQLite code, for db_last_error ------------------------- */

/* Binds the empty string; any other "" binds NULL. */
extern const char admin_empty[];

struct db_value {
	const char *column, *text;
};
/* Adds a row with a new pkid, or without one if pkid is NULL. `constant` is as in struct admin_kind. */
int db_insert(struct db *db, const char *table, const char *constant, const struct db_value *values,
	      size_t n, char pkid[DB_PKID]);
/* These take pkids. `position` counts from 0. */
int db_insert_member(struct db *db, const struct admin_list *list, const char *constant,
		     const char *owner, const char *member, int position);
int db_insert_map(struct db *db, const char *device, const char *number);

#endif
