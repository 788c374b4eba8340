/* Deep copies of messages, and the parties that are remembered of a call. */
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/msg/call_details.h"
#include "common/msg/clone.h"

/* The original is freed before the clone is read, so the sanitizers catch any shared pointer. */
static void check_clone(const ProtobufCMessage *msg)
{
	uint8_t before[512], after[512];
	size_t len = protobuf_c_message_pack(msg, before);
	ProtobufCMessage *original = protobuf_c_message_unpack(msg->descriptor, NULL, len, before);
	ProtobufCMessage *clone = msg_clone(original);

	protobuf_c_message_free_unpacked(original, NULL);
	ck_assert_uint_eq(protobuf_c_message_pack(clone, after), len);
	ck_assert_mem_eq(after, before, len);
	free(clone);
}

START_TEST(a_clone_outlives_its_original)
{
	CtiParty ann = CTI_PARTY__INIT, bob = CTI_PARTY__INIT;
	CtiCallNotify call = CTI_CALL_NOTIFY__INIT;
	Response response = RESPONSE__INIT;
	CallWithOthers others = CALL_WITH_OTHERS__INIT;

	ann.dn = call.dn = (char *)"1001";
	ann.name = (char *)"12345678";
	bob.dn = call.device = (char *)"";
	call.calling_party = &ann;
	call.members = (CtiParty *[]){ &ann, &bob };
	call.n_members = 2;
	check_clone(&call.base);

	response.dn = (char *[]){ (char *)"1", (char *)"", (char *)"333" };
	response.n_dn = 3;
	response.has_data = true;
	check_clone(&response.base);
	response.data = (ProtobufCBinaryData){ 3, (uint8_t *)"a\0b" };
	check_clone(&response.base);

	others.other_call_handle = (uint64_t[]){ 1, UINT64_MAX, 3 };
	others.n_other_call_handle = 3;
	check_clone(&others.base);
	ck_assert_ptr_null(msg_clone(NULL));
}
END_TEST

START_TEST(a_clone_drops_unknown_fields)
{
	static const uint8_t packed[] = { 0x0a, 1, '7', 0x78, 1 }; /* dn, and field 15 */
	CtiParty *original = cti_party__unpack(NULL, sizeof packed, packed);
	CtiParty *clone = msg_clone(original);

	ck_assert_uint_eq(original->base.n_unknown_fields, 1);
	cti_party__free_unpacked(original, NULL);
	ck_assert_str_eq(clone->dn, "7");
	ck_assert_uint_eq(cti_party__get_packed_size(clone), 3);
	free(clone);
}
END_TEST

START_TEST(a_notify_replaces_the_details_and_the_numbers_that_it_contains)
{
	struct msg_parties kept = { 0 };
	CtiCallNotify first = CTI_CALL_NOTIFY__INIT, second = CTI_CALL_NOTIFY__INIT;
	CtiParty party = CTI_PARTY__INIT;

	party.dn = first.calling = (char *)"1001";
	first.called = (char *)"";
	first.calling_party = &party;
	msg_keep_parties(&kept, &first);
	ck_assert_str_eq(kept.called, "");
	ck_assert_str_eq(kept.details->calling_party->dn, "1001");

	second.called = (char *)"2002";
	second.last_redirecting = (char *)"3003";
	msg_keep_parties(&kept, &second);
	ck_assert_str_eq(kept.calling, "1001");
	ck_assert_str_eq(kept.called, "2002");
	ck_assert_ptr_null(kept.original_called);
	ck_assert_str_eq(kept.last_redirecting, "3003");
	ck_assert_ptr_null(kept.details);
	msg_free_parties(&kept);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_clone_outlives_its_original),
		SUITE_CASE(a_clone_drops_unknown_fields),
		SUITE_CASE(a_notify_replaces_the_details_and_the_numbers_that_it_contains),
	};

	return suite_main(argc, argv, "unit/test_clone", cases, sizeof cases / sizeof cases[0]);
}
