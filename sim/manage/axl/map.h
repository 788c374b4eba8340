/*
 * map.h - the mapping from AXL elements to the database. The table is map.def.
 *
 * A type lists its fields in the order of Cisco's schema. A field is stored in one of these ways:
 *
 * - If the type's admin kind has its column, it is written through sim/admin.
 * - Any other column is updated directly.
 * - A field with a store function is written by that function.
 * - A field with neither a column nor SQL is not modeled, and is kept in the table rehomeaxl.
 *
 * axl_map_new compiles the table into elements and SQL, which all threads then share read-only.
 */
#ifndef SIM_MANAGE_AXL_MAP_H
#define SIM_MANAGE_AXL_MAP_H

#include <libxml/tree.h>
#include <string.h>

#include "sim/admin/kind.h"

#define AXL_TYPES_MAX	   100
#define AXL_STANDARD_LOCAL "Standard Local Route Group"
/* Whether the login service t has an enterprise subscription. */
#define AXL_FOR_ALL_PHONES                                                                         \
	"NOT EXISTS (SELECT 1 FROM rehomeloginphone WHERE fkloginservice = t.pkid UNION ALL "      \
	"SELECT 1 FROM rehomeaxl WHERE owner = t.pkid AND element = 'enterpriseSubscription')"

struct axl_edit;
struct axl_element;

enum axl_form {
	AXL_TEXT,
	AXL_FLAG,
	AXL_NUMBER,
	AXL_ENUM,      /* omitted when empty, which the schema does not allow */
	AXL_REFERENCE, /* the name of another object, with its UUID as an attribute */
	AXL_SECRET,    /* never returned, and discarded unless it has a column or a function */
	AXL_GROUP,
	AXL_ANY, /* arbitrary XML */
};

enum axl_how {
	AXL_KEY = 1 << 0,	/* identifies the object; an update sets it as newName */
	AXL_OTHER_KEY = 1 << 1, /* a key of an alternative set */
	AXL_FIXED = 1 << 2,	/* ignored by add and update */
	AXL_NOT_NULL = 1 << 3,	/* a number for which an empty element changes nothing */
	AXL_MANY = 1 << 4,	/* may be repeated */
	AXL_CHOICE = 1 << 5,	/* excludes its siblings that have this flag */
	AXL_PLAIN = 1 << 6,	/* a reference without the uuid attribute */
	AXL_OPTIONAL = 1 << 7,	/* without a value it is omitted, or empty if it is a group */
	AXL_REQUIRED = 1 << 8,	/* an add must have it, although the database does not need it */
	AXL_SHARED = 1 << 9,	/* the store function of another field writes it */
};

struct axl_reference {
	const char *table;
	const char *name;  /* its column; NULL for a number, which has a pattern and a partition */
	const char *where; /* or NULL */
	enum admin_reference admin; /* for other spellings of the name */
	/* Inserts the row ?2 if ?1 is one of CUCM's stock names; or NULL. */
	const char *stock;
};

struct axl_field {
	const char *name;
	enum axl_form form;
	unsigned how;
	const char *column; /* "name" is t.name; another table has its alias, as in "n.name" */
	/* Reads the value, or the pkid for a reference. The column is then only that of the kind.
	 * For a group of rows it is NULL if there are none, which saves their query. */
	const char *sql;
	const char *preset; /* returned if there is no value */
	const char *const *values;
	const struct axl_reference *refers;
	const char *(*alias)(const char *name); /* translates other names for a key */
	const char *forbidden;			/* characters that a new name must not have */
	unsigned max;				/* characters */
	int since;				/* the first version that has it */
	int listed_until; /* the last version whose list operation returns it; 0 means all */
	/* Groups */
	const struct axl_field *fields;
	const char *uuid, *ctiid;    /* SQL for these attributes */
	const struct axl_type *rows; /* its only field is repeated for each of these rows */
	/* Gets the element that contains the field, after the object itself has been written. */
	int (*store)(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
};

enum axl_can {
	AXL_CAN_GET = 1 << 0,
	AXL_CAN_LIST = 1 << 1,
	AXL_CAN_ADD = 1 << 2,
	AXL_CAN_UPDATE = 1 << 3,
	AXL_CAN_REMOVE = 1 << 4,
	AXL_CAN_READ = AXL_CAN_GET | AXL_CAN_LIST,
	AXL_CAN_ALL = 31,
};

/* An object type, or the rows of a group. What is NULL is taken from the kind, or from the table. */
struct axl_type {
	const char *name; /* as in the names of operations */
	unsigned can;
	const char *kind;
	const char *port_kind; /* replaces the kind for a CTI port */
	const char *table;     /* its alias is t */
	const char *from, *where, *order;
	const char *id;	   /* by default t.pkid */
	const char *ctiid; /* SQL for that attribute */
	const struct axl_field *fields;
	/* Updates a column with another alias: %s is the column, ?1 the id and ?2 the value. */
	const char *update_other;
	const char *release[3]; /* statements that run before ?1 is removed */
	const char
		*standard; /* the object that new ones use by default, and whose name must stay */
	bool update_adds;  /* admin_add updates it, because it need not have a row */
	int subtype;	   /* of its rows in the log of db_object_change.h */
	bool wrapped;	   /* an update has the object's element, as an add does */
	const char *constant[2]; /* a column of the kind, and its value for a new object */
	bool missing_by_name;	 /* a fault for a missing object gives its name, not its type */
	const char
		*rivals; /* a query for the pkids and names of others that share its name space */
	const char *add; /* for a type without a kind: inserts the pkid ?1 and the name ?2 */
	/* Rows */
	const char *owner;  /* the column that has the owner's id */
	const char *insert; /* ?1 is the owner, ?2 the new pkid, and ?3 the position or target */
	unsigned max;
};

/* ---- the compiled table ---- */

enum axl_lookup { /* the parameters are the UUID, or the keys in the order of their fields */
		  AXL_BY_ID,
		  AXL_BY_KEY,
		  AXL_BY_LOOSE_KEY, /* in either case, and either spelling of a plus sign */
		  AXL_BY_OTHER_KEY,
		  AXL_BY_LOOSE_OTHER_KEY,
		  AXL_LOOKUPS,
};

struct axl_source {
	const struct axl_type *type;
	const struct admin_kind *kind;
	const char *table, *where, *order, *id;
	char *from;
	char **columns; /* the SQL of each result column; the first is the id */
	int columns_n;
	char *select[AXL_LOOKUPS]; /* rows have only the first, which takes the owner's id */
};

struct axl_element {
	const struct axl_field *field;
	struct axl_element *children;
	size_t children_n;
	size_t number;		   /* unique within the object type */
	struct axl_source *source; /* of an object, or of one of a group's rows; else NULL */
	int column, uuid, ctiid;   /* of the result; -1 if there is none */
	bool kept;		   /* in rehomeaxl, as text or, with `whole`, as XML */
	bool whole;
	char *path;  /* its key there */
	char *blank; /* its XML when it has no value */
	size_t name_n, blank_n;
};

struct axl_object {
	struct axl_field field;
	char name[40]; /* of its element */
	struct axl_element root;
	size_t elements_n;
};

struct axl_map {
	struct axl_object *objects;
	size_t objects_n;
};

extern const struct axl_reference axl_local_groups;
/* Ends with an entry whose name is NULL. */
extern const struct axl_type axl_types[AXL_TYPES_MAX];

struct axl_map *axl_map_new(void);
void axl_map_destroy(struct axl_map **map);
/* By the name of its type; NULL if there is none. */
const struct axl_object *axl_map_object(const struct axl_map *map, const char *type);
/* The field's column without its alias; "" if it has none. */
static inline const char *axl_column_name(const struct axl_field *field)
{
	const char *dot = field->column ? strchr(field->column, '.') : NULL;

	return dot ? dot + 1 : field->column ? field->column : "";
}

/* The store functions, in member.c. */
int axl_store_lines(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_rows(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_users(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_link(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_line_users(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_ipcc(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_pin(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_dial_parameters(struct axl_edit *edit, const struct axl_element *e,
			      const xmlNode *parent);
/* In login.c. */
int axl_store_profiles(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_default_profile(struct axl_edit *edit, const struct axl_element *e,
			      const xmlNode *parent);
int axl_store_service_url(struct axl_edit *edit, const struct axl_element *e,
			  const xmlNode *parent);
int axl_store_services(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
/* In trunk.c. */
int axl_store_destinations(struct axl_edit *edit, const struct axl_element *e,
			   const xmlNode *parent);
int axl_store_route(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent);
int axl_store_local_groups(struct axl_edit *edit, const struct axl_element *e,
			   const xmlNode *parent);
int axl_store_port_number(struct axl_edit *edit, const struct axl_element *e,
			  const xmlNode *parent);

#endif
