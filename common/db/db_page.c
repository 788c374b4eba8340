#include "common/db/db_page.h"

#include "common/db/db_field.h"

static void set_field(ProtobufCMessage *message, const ProtobufCFieldDescriptor *f,
		      const struct admin_column *c, const void *record)
{
	void *value = (char *)message + f->offset;
	void *quantifier = (char *)message + f->quantifier_offset;

	if (c->list) {
		*(const char ***)value = DB_GET(struct db_names, record, c)->names;
		*(size_t *)quantifier = DB_GET(struct db_names, record, c)->n;
	} else if (c->type == ADMIN_FLAG || db_holds_int(c)) {
		const int number =
			c->type == ADMIN_FLAG ? *DB_GET(bool, record, c) : *DB_GET(int, record, c);

		*(int *)value = number;
		if (f->label == PROTOBUF_C_LABEL_OPTIONAL)
			*(protobuf_c_boolean *)quantifier = number || c->initial;
	} else {
		*(const char **)value = *DB_GET(const char *, record, c);
	}
}

void db_page_copy(ProtobufCMessage *message, enum db_record type, const void *record)
{
	for (const struct admin_column *c = db_record_kind(type)->columns; c->name; c++) {
		const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field_by_name(
			message->descriptor, c->message ? c->message : c->member);

		if (f)
			set_field(message, f, c, record);
	}
}
