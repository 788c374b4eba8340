#include "sim/manage/axl/axl.h"

#include <errno.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"
#include "common/db/db_object_change.h"
#include "sim/manage/axl/map.h"
#include "sim/manage/axl/throttle.h"

#define PAGE_CHANGES_MAX 10000
#define QUEUE_ID_BYTES	 6
#define FRAME_BYTES	 1000 /* allowance for the envelope and queueInfo */

struct page {
	FILE *out;
	long bytes_max, bytes; /* bytes: of the changes that fit */
	const struct axl_map *map;
	bool *wanted; /* for each type of the map */
	size_t n;
	int64_t first, next;
	char previous[DB_PKID]; /* the object of the previous change */
};

/* The type's number, or -1. */
static int type_of(const struct axl_map *map, const struct db_object_change *change)
{
	for (size_t i = 0; i < map->objects_n; i++) {
		const char *table = map->objects[i].root.source->table;

		if (axl_types[i].subtype == change->subtype && table &&
		    !strcmp(table, change->table))
			return (int)i;
	}
	return -1;
}

static void put_tag(FILE *out, const char *name, const char *value)
{
	if (!value)
		return;
	fprintf(out, "<changedTag name=\"%s\">", name);
	xml_text(out, value);
	fputs("</changedTag>", out);
}

/* The log does not say whether other fields have changed too, so an update always asks for a get. */
static void put_change(FILE *out, const struct axl_type *type,
		       const struct db_object_change *change)
{
	const struct axl_field *key = type->fields;
	char uuid[AXL_UUID_SIZE];

	while (key->name && (key->how & (AXL_KEY | AXL_OTHER_KEY)) != AXL_KEY)
		key++;
	fprintf(out, "<change type=\"%s\" uuid=\"", type->name);
	xml_text(out, axl_uuid(change->pkid, uuid));
	fputs("\">", out);
	envelope_put_number(out, "id", change->id);
	envelope_put(out, "action", (char[]){ change->action, '\0' });
	envelope_put(out, "doGet", change->action == 'r' ? "false" : "true");
	fputs("<changedTags>", out);
	put_tag(out, key->name, change->name);
	put_tag(out, "description", change->description);
	fputs("</changedTags></change>", out);
}

static int add_change(void *arg, const struct db_object_change *change)
{
	struct page *page = arg;
	const int type = type_of(page->map, change);

	if (type < 0 || !page->wanted[type])
		return 0;
	/* One request may write many members. The previous change has already asked for a get. */
	if (change->of_member && !strcmp(page->previous, change->pkid))
		return 0;
	put_change(page->out, &axl_types[type], change);
	if (page->n == PAGE_CHANGES_MAX || (page->n && ftell(page->out) > page->bytes_max)) {
		page->next = change->id;
		return 1;
	}
	page->n++;
	page->bytes = ftell(page->out);
	snprintf(page->previous, sizeof(page->previous), "%s",
		 change->action == 'r' ? "" : change->pkid);
	return 0;
}

/* Types that Rehome does not have are valid, and never change. */
static void choose_types(const struct axl_request *request, bool *wanted)
{
	const xmlNode *first =
		envelope_child(envelope_child(request->operation, "objectList"), "object");

	for (size_t i = 0; axl_types[i].name; i++) {
		wanted[i] = !first;
		for (const xmlNode *object = first; object;
		     object = envelope_next(object, "object"))
			wanted[i] |= !strcasecmp(envelope_token(object), axl_types[i].name);
	}
}

/* Returns the first id to report, or -1 after a fault. */
static int64_t start_of(struct axl_request *request, int64_t first, int64_t last)
{
	const xmlNode *element = envelope_child(request->operation, "startChangeId");
	const char *text = envelope_token(element), *queue = envelope_attribute(element, "queueId");
	long long start;
	char *end;

	if (!text || !*text)
		return 1;
	if (!queue || strcmp(queue, request->state) != 0)
		return axl_fault(
			request, AXL_NOT_FOUND,
			"The queueId value does not match the server. This indicates that "
			"it is either incorrect or the server restarted and a full sync is "
			"needed.");
	errno = 0;
	start = strtoll(text, &end, 10);
	if (errno || *end || start < (first > 1 ? first : 0) || start > last + 1)
		return axl_fault(request, AXL_NOT_FOUND,
				 "The startChangeId value %.40s is not in the queue. Send the "
				 "nextStartChangeId of the previous response; if that has expired, "
				 "a full sync is needed.",
				 text);
	return start;
}

static void put_page(struct axl_request *request, const struct page *page, const char *changes,
		     int64_t last)
{
	FILE *out = request->out;
	struct axl_rows rows;

	fputs("<queueInfo>", out);
	envelope_put_number(out, "firstChangeId", page->first);
	envelope_put_number(out, "lastChangeId", last);
	envelope_put_number(out, "nextStartChangeId", page->next);
	envelope_put(out, "queueId", request->state);
	fputs("</queueInfo><changes>", out);
	axl_rows_begin(&rows, request);
	fwrite(changes, 1, (size_t)page->bytes, out);
	axl_rows_add(&rows);
	if (axl_rows_end(&rows) == 0)
		fputs("</changes>", out);
}

static void list_change(struct axl_request *request)
{
	struct db *db = request->call->db;
	struct db_error err;
	int64_t first = 0;
	const int64_t last = db_last_object_change(db, &first, &err);
	const int64_t start =
		last < 0 ? axl_database_fault(request, &err) : start_of(request, first, last);
	bool wanted[AXL_TYPES_MAX];
	struct page page = {
		.map = request->map,
		.wanted = wanted,
		.bytes_max = param_value(request->call->params, PARAM_AXL_RESULT_KIB) * 1024 -
			     FRAME_BYTES,
		.first = first,
		.next = last + 1,
	};
	char *changes;
	size_t n;

	if (start < 0)
		return;
	choose_types(request, page.wanted);
	page.out = checked_memstream(&changes, &n);
	if (db_each_object_change(db, start, last, add_change, &page, &err) < 0)
		axl_database_fault(request, &err);
	fclose(page.out);
	if (!request->failed)
		put_page(request, &page, changes, last);
	free(changes);
}

static const struct axl_operation *find(struct axl_request *request)
{
	static const struct axl_operation operation = { .bare = true, .run = list_change };

	return strcmp(request->name, "listChange") == 0 ? &operation : NULL;
}

/* As in CUCM, each start of the service has a new queueId. */
static void *new_queue_id(void)
{
	unsigned char bytes[QUEUE_ID_BYTES];
	char *id = checked_malloc(2 * sizeof(bytes) + 1);

	randombytes_buf(bytes, sizeof(bytes));
	sodium_bin2hex(id, 2 * sizeof(bytes) + 1, bytes, sizeof(bytes));
	return id;
}

const struct axl_family axl_change_family = { .find = find, .open = new_queue_id, .close = free };
