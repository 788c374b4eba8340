/* db_record: writes and reads the kinds of objects whose fields db_field.def describes.
 *
 * A record is a struct db_line_group, db_hunt_list and so on, with a member for each field. The
 * first member is its name. The conventions are those of db.h. The same struct serves both
 * directions: a string that is not configured is NULL, and what a reader passes to its callback is
 * valid until the callback returns.
 */
#ifndef COMMON_DB_DB_RECORD_H
#define COMMON_DB_DB_RECORD_H

#include "common/db/db.h"

enum db_record {
	DB_RECORD_LINE_GROUP,
	DB_RECORD_HUNT_LIST,
	DB_RECORD_HUNT_PILOT,
	DB_RECORD_GATEWAY,
	DB_RECORD_ROUTE_GROUP,
	DB_RECORD_LOCAL_ROUTE_GROUP,
	DB_RECORD_POOL_ROUTE_GROUP,
	DB_RECORD_ROUTE_LIST,
	DB_RECORD_PARK_NUMBER,
	DB_RECORD_ROUTE_PATTERN,
	DB_RECORD_TRANSLATION,
	DB_RECORD_VOICE_MAIL_PILOT,
	DB_RECORD_SRST_REFERENCE,
	DB_RECORD_MEDIA_RESOURCE,
	DB_RECORD_MEDIA_GROUP,
	DB_RECORD_MEDIA_LIST,
	DB_RECORD_DEVICE_PROFILE,
	DB_RECORD_LOGIN_SERVICE,
	DB_RECORD_DIRECTORY_SERVER,
	DB_RECORD_USER_GROUP,
	DB_RECORD_UNCHECKED,
	DB_RECORD_PLACEHOLDER,
	DB_RECORDS, /* how many there are */
};

#define DB_MEDIA_RESOURCES_MAX 256
enum db_media_type { DB_MEDIA_BRIDGE = 1, DB_MEDIA_MTP, DB_MEDIA_TRANSCODER, DB_MEDIA_MUSIC };
enum db_codecs { DB_CODECS_ANY = 1, DB_CODECS_G711, DB_CODECS_G729 };

/* clang-format off */
#define DB_MEMBER_TEXT(member)	  const char *member;
#define DB_MEMBER_DIGITS(member)  const char *member;
#define DB_MEMBER_TIME(member)	  const char *member;
#define DB_MEMBER_REFERS(member)  const char *member;
#define DB_MEMBER_MAPPED(member)  const char *member;
#define DB_MEMBER_KEYWORD(member) unsigned member;
#define DB_MEMBER_WHOLE(member)	  int member;
#define DB_MEMBER_FLAG(member)	  bool member;
#define DB_MEMBER_LIST(member)	  const char **member; size_t member##_n;
#define DB_RECORD(record)		    struct db_##record {
#define DB_FIELD(record, type, member, ...) DB_MEMBER_##type(member)
#define DB_END				    };
/* clang-format on */
#include "common/db/db_field.def"
#undef DB_RECORD
#undef DB_FIELD
#undef DB_END

/* What the record refers to must exist. A number that is 0 and out of range is stored as NULL. */
int db_add_record(struct db *db, enum db_record type, const void *record, struct db_error *err);
/* The same without the rules that triggers enforce, for a record that an earlier release has stored.
 * The change is not logged, so the database must not be in use yet. */
int db_add_stored_record(struct db *db, enum db_record type, const void *record,
			 struct db_error *err);
/* Iterates by name or pattern; directory servers in the order in which they were added. */
int db_each_record(struct db *db, enum db_record type, int (*each)(void *arg, const void *record),
		   void *arg, struct db_error *err);

#endif
