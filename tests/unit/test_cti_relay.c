/* What CTIManager passes on: every pair of signals fits, and nothing is lost between them. */
#include "tests/lib/suite.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "common/msg/cti_relay.h"
#include "ctimanager/client/client.h"

static const char *const requests[] = {
#define CTI_REQUEST(request, callmanager, subject) #request,
#include "common/msg/cti_relay.def"
};

static const char *const notifies[] = {
#define CTI_CALL_EVENT(signal, kind, callback, notify, ...) #notify,
#define CTI_RELAYED_EVENT				    CTI_CALL_EVENT
#include "common/msg/cti_event.def"
};

#define N(array) (sizeof(array) / sizeof((array)[0]))

static const ProtobufCMessageDescriptor *of(uint16_t signal)
{
	return signal_def(signal)->message;
}

static const ProtobufCFieldDescriptor *field(uint16_t signal, const char *name)
{
	return protobuf_c_message_descriptor_get_field_by_name(of(signal), name);
}

static void check_field(uint16_t signal, const char *name, size_t offset, ProtobufCType type)
{
	const ProtobufCFieldDescriptor *f = field(signal, name);

	ck_assert_msg(f != NULL, "%s has no %s", of(signal)->name, name);
	ck_assert_msg(f->offset == offset && f->type == type, "%s has %s elsewhere",
		      of(signal)->name, name);
}

static void check_line(uint16_t signal, size_t dn, size_t partition)
{
	check_field(signal, "dn", dn, PROTOBUF_C_TYPE_STRING);
	check_field(signal, "partition", partition, PROTOBUF_C_TYPE_STRING);
}

START_TEST(requests_begin_as_those_who_pass_them_on_take_for_granted)
{
	static const char *const handle[] = { [CTI_SUBJECT_CALL] = "call_handle",
					      [CTI_SUBJECT_LINE] = "line_handle",
					      [CTI_SUBJECT_DEVICE] = "device_handle" };

	for (size_t i = 0; i < N(requests); i++) {
		const struct cti_relay *r = msg_cti_request(signal_by_name(requests[i]));

		ck_assert_ptr_nonnull(r);
		check_field(r->application, "seq", offsetof(struct cti_request_head, seq),
			    PROTOBUF_C_TYPE_UINT32);
		check_field(r->application, handle[r->subject],
			    offsetof(struct cti_request_head, handle), PROTOBUF_C_TYPE_UINT64);
		check_field(r->callmanager, "async_response",
			    offsetof(CtiLineCallReq, async_response), PROTOBUF_C_TYPE_UINT32);
		if (r->subject == CTI_SUBJECT_CALL)
			check_field(r->callmanager, "ci", offsetof(CtiLineCallReq, ci),
				    PROTOBUF_C_TYPE_UINT32);
		else if (r->subject == CTI_SUBJECT_LINE)
			check_line(r->callmanager, offsetof(CtiLineNumberReq, dn),
				   offsetof(CtiLineNumberReq, partition));
		ck_assert_uint_le(of(r->application)->sizeof_message,
				  sizeof(union cti_request_body));
		ck_assert_uint_le(of(r->callmanager)->sizeof_message,
				  sizeof(union cti_cm_request_body));
		/* The answer is the signal after it. */
		ck_assert_ptr_eq(of((uint16_t)(r->callmanager + 1)),
				 &cti_line_call_res__descriptor);
	}
}
END_TEST

/* What a notify has and its event does not: identities, and keys, which not everybody may have
 * (GRP-05). */
START_TEST(events_begin_with_a_handle_and_carry_all_that_was_notified)
{
	for (size_t i = 0; i < N(notifies); i++) {
		const struct cti_relay *r = msg_cti_event(signal_by_name(notifies[i]));

		ck_assert_ptr_nonnull(r);
		ck_assert_ptr_eq(msg_cti_event_told(r->application), r);
		ck_assert_uint_eq(of(r->application)->fields[0].offset,
				  offsetof(struct cti_event_head, handle));
		ck_assert_uint_le(of(r->application)->sizeof_message, sizeof(union cti_event_body));
		if (r->subject != CTI_SUBJECT_DEVICE)
			check_line(r->callmanager, offsetof(CtiMediaNotify, dn),
				   offsetof(CtiMediaNotify, partition));
		for (unsigned k = 0; k < of(r->callmanager)->n_fields; k++) {
			const char *name = of(r->callmanager)->fields[k].name;
			const char *party = strstr(name, "_party");
			char flat[64];

			if (party) { /* an event has its parts as separate fields */
				snprintf(flat, sizeof(flat), "%.*s_name", (int)(party - name),
					 name);
				name = flat;
			}
			if (strcmp(name, "ci") != 0 && strcmp(name, "other_ci") != 0 &&
			    strcmp(name, "gci") != 0 && strcmp(name, "partition") != 0 &&
			    strcmp(name, "key") != 0 && strcmp(name, "salt") != 0)
				ck_assert_msg(field(r->application, name) != NULL, "%s: %s",
					      notifies[i], name);
		}
	}
}
END_TEST

static void set_field(char *msg, const ProtobufCFieldDescriptor *f)
{
	static uint64_t list[1];
	void *value = msg + f->offset, *quantifier = msg + f->quantifier_offset;

	if (f->label == PROTOBUF_C_LABEL_REPEATED) {
		*(void **)value = list;
		*(size_t *)quantifier = 1;
		return;
	}
	if (f->type == PROTOBUF_C_TYPE_STRING)
		*(const char **)value = "text";
	else if (f->type == PROTOBUF_C_TYPE_BYTES)
		*(ProtobufCBinaryData *)value = (ProtobufCBinaryData){ 1, (uint8_t *)list };
	else
		*(uint32_t *)value = 1;
	if (f->quantifier_offset)
		*(protobuf_c_boolean *)quantifier = true;
}

START_TEST(each_field_of_an_event_reaches_the_application)
{
	uint16_t signal = msg_cti_event(signal_by_name(notifies[_i]))->application;

	for (unsigned k = 0; k < of(signal)->n_fields; k++) {
		const ProtobufCFieldDescriptor *f = &of(signal)->fields[k];
		union {
			struct cti_event event;
			char bytes[sizeof(struct cti_event)];
		} without = { .bytes = "" }, with = { .bytes = "" };
		union cti_event_body msg;

		/* cti_event_members() adds the first; only the built-in application reads the other. */
		if (!strcmp(f->name, "members") || !strcmp(f->name, "taken"))
			continue;
		msg_cti_init(signal, &msg);
		cti_event_fill(&without.event, signal, &msg);
		set_field((char *)&msg, f);
		cti_event_fill(&with.event, signal, &msg);
		ck_assert_msg(memcmp(with.bytes, without.bytes, sizeof(with.bytes)) != 0,
			      "cti_event.def has no field of that name and type: %s.%s",
			      of(signal)->name, f->name);
	}
}
END_TEST

/* One cache serves all kinds of event, in the first round while it is being filled. */
START_TEST(the_field_cache_does_not_change_events)
{
	struct cti_field_cache cache = { 0 };

	for (size_t i = 0; i < 2 * N(notifies); i++) {
		uint16_t signal =
			msg_cti_event(signal_by_name(notifies[i % N(notifies)]))->application;
		union {
			struct cti_event event;
			char bytes[sizeof(struct cti_event)];
		} plain = { .bytes = "" }, cached = { .bytes = "" };
		union cti_event_body msg;

		msg_cti_init(signal, &msg);
		for (unsigned k = 0; k < of(signal)->n_fields; k++)
			set_field((char *)&msg, &of(signal)->fields[k]);
		cti_event_fill(&plain.event, signal, &msg);
		cti_event_fill_cached(&cached.event, signal, &msg, &cache);
		ck_assert_mem_eq(cached.bytes, plain.bytes, sizeof(plain.bytes));
	}
}
END_TEST

START_TEST(what_both_sides_name_alike_is_carried_over)
{
	CallRedirect redirect = CALL_REDIRECT__INIT;
	DeviceDataPassThrough data = DEVICE_DATA_PASS_THROUGH__INIT;
	CtiMediaNotify media = CTI_MEDIA_NOTIFY__INIT;
	union cti_cm_request_body cm;
	union cti_event_body event;

	redirect.destination = (char *)"5000";
	redirect.calling = (char *)"9999";
	msg_cti_init(SIG_CtiLineCallRedirectReq, &cm);
	msg_carry(&redirect, &cm);
	ck_assert_str_eq(cm.redirect.destination, "5000");
	ck_assert_str_eq(cm.redirect.calling, "9999");
	ck_assert_ptr_null(cm.redirect.original_called);

	data.data.len = 3;
	data.data.data = (uint8_t *)"abc";
	msg_cti_init(SIG_CtiDeviceDataPassThroughReq, &cm);
	msg_carry(&data, &cm);
	ck_assert_uint_eq(cm.data.data.len, 3);
	ck_assert_ptr_eq(cm.data.data.data, data.data.data);

	media.device = (char *)"CTIP_1";
	media.dn = (char *)"4001";
	media.has_port = true;
	media.port = 20000;
	msg_cti_init(SIG_StartReception, &event);
	msg_carry(&media, &event);
	ck_assert_str_eq(event.media.dn, "4001");
	ck_assert(event.media.has_port && !event.media.has_ip);
	ck_assert_uint_eq(event.media.port, 20000);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(requests_begin_as_those_who_pass_them_on_take_for_granted),
		SUITE_CASE(events_begin_with_a_handle_and_carry_all_that_was_notified),
		SUITE_LOOP(each_field_of_an_event_reaches_the_application, 0, N(notifies)),
		SUITE_CASE(the_field_cache_does_not_change_events),
		SUITE_CASE(what_both_sides_name_alike_is_carried_over),
	};

	return suite_main(argc, argv, "unit/test_cti_relay", cases, N(cases));
}
