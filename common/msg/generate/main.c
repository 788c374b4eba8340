/* Run by the build: prints the C source of the codecs in common/msg/codec.h.
 *
 * It reads protobuf-c's descriptors, so the .proto files remain the only definition of a message.
 * The output has no offsets or sizes as numbers, so it is valid for any target.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/msg/codec_value.h"

#define MESSAGES_MAX 1024
#define TAG_MAX	     (1 << 14) /* two bytes */
#define FIELD_MAX    (2 + CODEC_VARINT_MAX)

static const struct type {
	enum codec_wire wire;
	const char *c;	  /* the type of its value in a struct */
	const char *put;  /* codec_put_NAME */
	const char *cast; /* for the value that is put */
	const char *get;  /* codec_get_NAME */
} types[PROTOBUF_C_TYPE_MESSAGE + 1] = {
	[PROTOBUF_C_TYPE_UINT32] = { CODEC_VARINT, "uint32_t", "varint", "", "uint32" },
	[PROTOBUF_C_TYPE_INT32] = { CODEC_VARINT, "int32_t", "varint", "(uint64_t)", "uint32" },
	[PROTOBUF_C_TYPE_ENUM] = { CODEC_VARINT, "int32_t", "varint", "(uint64_t)", "uint32" },
	[PROTOBUF_C_TYPE_SINT32] = { CODEC_VARINT, "uint32_t", "sint32", "", "sint32" },
	[PROTOBUF_C_TYPE_BOOL] = { CODEC_VARINT, "protobuf_c_boolean", "varint", "!!", "bool" },
	[PROTOBUF_C_TYPE_UINT64] = { CODEC_VARINT, "uint64_t", "varint", "", "uint64" },
	[PROTOBUF_C_TYPE_INT64] = { CODEC_VARINT, "uint64_t", "varint", "", "uint64" },
	[PROTOBUF_C_TYPE_FIXED32] = { CODEC_32, "uint32_t", "fixed32", "", "fixed32" },
	[PROTOBUF_C_TYPE_FIXED64] = { CODEC_64, "uint64_t", "fixed64", "", "fixed64" },
	[PROTOBUF_C_TYPE_STRING] = { CODEC_LENGTH, "char *", "string", "", "string" },
	[PROTOBUF_C_TYPE_BYTES] = { CODEC_LENGTH, "ProtobufCBinaryData", "bytes", "", "bytes" },
	[PROTOBUF_C_TYPE_MESSAGE] = { CODEC_LENGTH, "void *", "message", "", "message" },
};

static const ProtobufCMessageDescriptor *printed[MESSAGES_MAX];
static size_t printed_n;

static uint32_t tag_of(const ProtobufCFieldDescriptor *f)
{
	return f->id << 3 | types[f->type].wire;
}

static int tag_width(const ProtobufCFieldDescriptor *f)
{
	return tag_of(f) < 0x80 ? 1 : 2;
}

/* Optional strings and messages are NULL instead. */
static bool has_flag(const ProtobufCFieldDescriptor *f)
{
	return f->label == PROTOBUF_C_LABEL_OPTIONAL && f->type != PROTOBUF_C_TYPE_STRING &&
	       f->type != PROTOBUF_C_TYPE_MESSAGE;
}

static const char *nested_name(const ProtobufCFieldDescriptor *f)
{
	return ((const ProtobufCMessageDescriptor *)f->descriptor)->c_name;
}

/* protoc-c turns CallEvent into call_event__descriptor and call_event__init. */
static const char *prefix_of(const ProtobufCMessageDescriptor *d)
{
	static char text[300];
	size_t n = 0;

	for (const char *c = d->c_name; *c && n < 256; c++) {
		if (isupper((unsigned char)*c) && c > d->c_name && c[-1] != '_' &&
		    !isupper((unsigned char)c[-1]))
			text[n++] = '_';
		text[n++] = (char)tolower((unsigned char)*c);
	}
	text[n] = '\0';
	return text;
}

/* The member of the struct that holds a field's count or its flag. */
static const char *quantifier_of(const ProtobufCFieldDescriptor *f)
{
	static char text[300];

	snprintf(text, sizeof text, "%s_%s", has_flag(f) ? "has" : "n", f->name);
	return text;
}

/* ---- packing ---- */
static void print_put_field(const ProtobufCFieldDescriptor *f)
{
	const struct type *t = &types[f->type];
	const bool repeated = f->label == PROTOBUF_C_LABEL_REPEATED;

	if (repeated)
		printf("\tfor (size_t i = 0; i < AT(size_t, %s); i++) {\n"
		       "\t\tif (end - out < %d) return NULL;\n",
		       quantifier_of(f), FIELD_MAX);
	else if (has_flag(f))
		printf("\tif (AT(protobuf_c_boolean, %s)) {\n", quantifier_of(f));
	else if (f->label == PROTOBUF_C_LABEL_OPTIONAL)
		printf("\tif (AT(%s, %s)) {\n", t->c, f->name);
	else
		printf("\t{\n");
	if (tag_width(f) == 2)
		printf("\t\t*out++ = %u;\n", (tag_of(f) & 0x7f) | 0x80);
	printf("\t\t*out++ = %u;\n", tag_width(f) == 2 ? tag_of(f) >> 7 : tag_of(f));
	printf("\t\tout = codec_put_%s(out, %s%sAT(%s%s, %s)%s", t->put,
	       t->wire == CODEC_LENGTH ? "end, " : "", t->cast, t->c, repeated ? " *" : "", f->name,
	       repeated ? "[i]" : "");
	if (f->type == PROTOBUF_C_TYPE_MESSAGE)
		printf(", pack_%s", nested_name(f));
	printf("); /* %s */\n%s\t}\n", f->name,
	       t->wire == CODEC_LENGTH ? "\t\tif (!out) return NULL;\n" : "");
}

static void print_pack(const ProtobufCMessageDescriptor *d)
{
	const unsigned reserved = d->n_fields * FIELD_MAX;

	printf("static uint8_t *pack_%s(const ProtobufCMessage *m, uint8_t *out, const uint8_t "
	       "*end)\n"
	       "{\n\tif (m->descriptor != &%s__descriptor || m->n_unknown_fields || end - out < "
	       "%u) return "
	       "NULL;\n"
	       "\tend -= %u;\n",
	       d->c_name, prefix_of(d), reserved, reserved);
	for (unsigned i = 0; i < d->n_fields; i++)
		print_put_field(&d->fields[i]);
	printf("\treturn out;\n}\n");
}

/* ---- unpacking ---- */
static void print_get_value(const ProtobufCFieldDescriptor *f)
{
	const struct type *t = &types[f->type];

	printf("\t\tin = codec_get_%s(in + %d, end, ", t->get, tag_width(f));
	if (f->label == PROTOBUF_C_LABEL_REPEATED)
		printf("AT(%s *, %s) + i", t->c, f->name);
	else
		printf("&AT(char, %s)", f->name);
	if (t->wire == CODEC_LENGTH)
		printf(", space");
	if (f->type == PROTOBUF_C_TYPE_MESSAGE)
		printf(", unpack_%s", nested_name(f));
	printf("); /* %s */\n\t\tif (!in) return NULL;\n", f->name);
}

static void print_get_field(const ProtobufCFieldDescriptor *f)
{
	if (tag_width(f) == 1)
		printf("\tif (in < end && in[0] == %u) {\n", tag_of(f));
	else
		printf("\tif (end - in > 1 && in[0] == %u && in[1] == %u) {\n",
		       (tag_of(f) & 0x7f) | 0x80, tag_of(f) >> 7);
	if (f->label == PROTOBUF_C_LABEL_REPEATED)
		printf("\t\tconst size_t n = AT(size_t, %s) = codec_count(in, end, %u);\n"
		       "\t\tif (!(AT(%s *, %s) = codec_take(space, n * sizeof(%s)))) return NULL;\n"
		       "\t\tfor (size_t i = 0; i < n; i++) {\n",
		       quantifier_of(f), tag_of(f), types[f->type].c, f->name, types[f->type].c);
	else if (has_flag(f))
		printf("\t\tAT(protobuf_c_boolean, %s) = 1;\n", quantifier_of(f));
	print_get_value(f);
	printf("%s\t}%s\n", f->label == PROTOBUF_C_LABEL_REPEATED ? "\t\t}\n" : "",
	       f->label == PROTOBUF_C_LABEL_REQUIRED ? " else return NULL;" : "");
}

static void print_unpack(const ProtobufCMessageDescriptor *d)
{
	printf("static void *unpack_%s(const uint8_t *in, const uint8_t *end, struct msg_space "
	       "*space)\n"
	       "{\n\tchar *m = codec_take(space, sizeof(MESSAGE));\n\n\tif (!m) return NULL;\n"
	       "\t%s__init((void *)m);\n",
	       d->c_name, prefix_of(d));
	for (unsigned i = 0; i < d->n_fields; i++)
		print_get_field(&d->fields[i]);
	printf("\treturn in == end ? m : NULL;\n}\n");
}

/* ---- the file ---- */
static void print_message(const ProtobufCMessageDescriptor *d)
{
	for (size_t i = 0; i < printed_n; i++)
		if (printed[i] == d)
			return;
	if (printed_n == MESSAGES_MAX)
		abort();
	printed[printed_n++] = d;
	for (unsigned i = 0; i < d->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &d->fields[i];

		/* Flags mark packed arrays and members of a oneof. */
		if (!types[f->type].c || f->flags || f->default_value || tag_of(f) >= TAG_MAX) {
			fprintf(stderr, "%s.%s: add support for this kind of field to %s\n",
				d->name, f->name, __FILE__);
			exit(1);
		}
		if (f->type == PROTOBUF_C_TYPE_MESSAGE)
			print_message(f->descriptor);
	}
	printf("#define MESSAGE %s\n", d->c_name);
	print_pack(d);
	print_unpack(d);
	printf("#undef MESSAGE\n");
}

/* Few messages have the same key, so the search is short. */
#define KEY(d) ((d)->n_fields << 7 | (unsigned char)(d)->c_name[0])

static void print_lookup(void)
{
	bool done[MESSAGES_MAX] = { false };

	printf("const struct msg_codec *msg_codec_of(const ProtobufCMessageDescriptor *d)\n{\n"
	       "\tswitch (d->n_fields << 7 | (unsigned char)d->c_name[0]) {\n");
	for (size_t first = 0; first < printed_n; first++) {
		if (done[first])
			continue;
		printf("\tcase %u:\n", KEY(printed[first]));
		for (size_t i = first; i < printed_n; i++) {
			if (KEY(printed[i]) != KEY(printed[first]))
				continue;
			done[i] = true;
			printf("\t\tif (d == &%s__descriptor) return &codecs[%zu];\n",
			       prefix_of(printed[i]), i);
		}
		printf("\t\tbreak;\n");
	}
	printf("\t}\n\treturn NULL;\n}\n");
}

static void print_row(const ProtobufCMessageDescriptor *d)
{
	printf("\t{ pack_%s, unpack_%s },\n", d->c_name, d->c_name);
}

int main(void)
{
	printf("/* Generated by %s. */\n"
	       "#include \"common/msg/codec_value.h\"\n#include \"common/msg/messages.h\"\n"
	       "#define AT(type, member) (*(type *)(void *)((char *)m + offsetof(MESSAGE, "
	       "member)))\n",
	       __FILE__);
	for (int i = SIG_NONE + 1; i < SIGNAL_COUNT; i++)
		print_message(signal_def((uint16_t)i)->message);
	printf("const struct msg_codec msg_codecs[SIGNAL_COUNT] = {\n\t{ NULL, NULL },\n");
	for (int i = SIG_NONE + 1; i < SIGNAL_COUNT; i++)
		print_row(signal_def((uint16_t)i)->message);
	printf("};\nstatic const struct msg_codec codecs[] = {\n");
	for (size_t i = 0; i < printed_n; i++)
		print_row(printed[i]);
	printf("};\n");
	print_lookup();
	return fflush(stdout) != 0;
}
