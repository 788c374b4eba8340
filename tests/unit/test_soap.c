/* What webdialer reads from programs and browsers: SOAP requests, cookies. */
#include "sim/apps/webdialer/soap.h"

#include <libxml/parser.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/web/session.h"
#include "tests/lib/suite.h"

#define BODY(operation)                                                                            \
	"<soapenv:Envelope xmlns:soapenv='http://schemas.xmlsoap.org/soap/envelope/'>"             \
	"<soapenv:Header/><soapenv:Body>" operation "</soapenv:Body></soapenv:Envelope>"
#define ADA "<in0><userID>ada</userID><password>a&lt;b</password></in0>"

static struct soap_call call;

static const char *reads(const char *body)
{
	return soap_read(body, strlen(body), &call);
}

static void is_no_request(const char *why)
{
	ck_assert_ptr_nonnull(why);
	ck_assert_msg(strstr(why, "This is not a SOAP request") == why, "%s", why);
}

START_TEST(app_06_a_request_is_read_whatever_its_style)
{
	/* As clients of the encoded style write it. */
	ck_assert_ptr_null(reads(
		BODY("<urn:makeCallSoap xmlns:urn='urn:WD70' soapenv:encodingStyle='x'>" ADA
		     "<in1 xsi:type='soapenc:string'>1002</in1><in2 xsi:type='urn:UserProfile'>"
		     "<user>ada</user><deviceName>SEP1</deviceName><lineNumber>1001</lineNumber>"
		     "<supportEM>false</supportEM></in2></urn:makeCallSoap>")));
	ck_assert_int_eq(call.operation, SOAP_MAKE_CALL);
	ck_assert_str_eq(call.user, "ada");
	ck_assert_str_eq(call.password, "a<b");
	ck_assert_str_eq(call.of, "ada");
	ck_assert_str_eq(call.destination, "1002");
	ck_assert_str_eq(call.device, "SEP1");
	ck_assert_str_eq(call.line, "1001");
	ck_assert_ptr_null(reads(BODY("<isClusterUserSoap><in0>bob</in0></isClusterUserSoap>")));
	ck_assert_int_eq(call.operation, SOAP_IS_USER);
	ck_assert_str_eq(call.of, "bob");
	ck_assert_str_eq(call.user, "");
}
END_TEST

START_TEST(a_line_is_read_in_every_form_that_clients_send)
{
	static const char *const forms[][3] = {
		{ "?", "", "" },
		{ "0", "", "" },
		{ " \n", "", "" },
		{ "1", "1", "" },
		{ "\n\t1001\xC2\xA0", "1001", "" },
		{ "1001 ; no partition", "1001", "" },
		{ "1001;No Partition", "1001", "" },
		{ "1001 ;", "1001", "" },
		{ "\\+1408 ; Global Learned E164 Numbers ", "\\+1408",
		  "Global Learned E164 Numbers" },
	};
	char text[600];

	for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
		snprintf(text, sizeof(text),
			 BODY("<endCallSoap>" ADA "<in1><user>?</user><deviceName> ? </deviceName>"
			      "<lineNumber>%s</lineNumber></in1></endCallSoap>"),
			 forms[i][0]);
		ck_assert_ptr_null(reads(text));
		ck_assert_str_eq(call.line, forms[i][1]);
		ck_assert_str_eq(call.partition, forms[i][2]);
		ck_assert(!*call.of && !*call.device);
	}
}
END_TEST

START_TEST(references_are_followed_and_named_parameters_may_come_in_any_order)
{
	ck_assert_ptr_null(
		reads(BODY("<multiRef id='c'><userID href='#u'/><password> p </password></multiRef>"
			   "<n:makeCallSoap xmlns:n='urn:WD70'><in2 href='#p'/><in1 "
			   "href='#d'/><in0 href='#c'/>"
			   "</n:makeCallSoap><multiRef id='d'>1002</multiRef><multiRef id='p'>"
			   "<user id='u'>ada</user><lineNumber xsi:nil='true'/></multiRef>")));
	ck_assert_int_eq(call.dialect, SOAP_WD70);
	ck_assert_str_eq(call.user, "ada");
	ck_assert_str_eq(call.password, " p ");
	ck_assert_str_eq(call.destination, "1002");
	ck_assert_str_eq(call.of, "ada");
	ck_assert_str_eq(call.line, "");
	ck_assert_str_eq(reads(BODY("<getPrimaryLine><in0 href='#x'/></getPrimaryLine>")),
			 "The reference #x matches no id in the Body.");
	ck_assert_ptr_nonnull(strstr(
		reads(BODY(
			"<getPrimaryLine><in0><userID id='a' href='#a'/></in0></getPrimaryLine>")),
		"circle"));
}
END_TEST

START_TEST(what_is_no_request_is_refused_with_a_sentence)
{
	is_no_request(reads(""));
	is_no_request(reads("{\"user\":\"ada\"}"));
	is_no_request(reads("<Envelope><Body>"));
	is_no_request(reads("<Envelope><Body/></Envelope>"));
	ck_assert_ptr_nonnull(strstr(reads(BODY("<dropTables/>")), "no such operation"));
	ck_assert_ptr_nonnull(strstr(reads(BODY("<makeCallSoap>" ADA "</makeCallSoap>")),
				     "The destination is missing"));
	ck_assert_ptr_nonnull(strstr(reads(BODY("<getProfileSoap/>")),
				     "The Credential (userID, password) is missing"));
}
END_TEST

START_TEST(a_document_declares_no_entities_and_reads_no_files)
{
	static const char *const declarations[] = {
		"<!DOCTYPE a [<!ENTITY b 'x'><!ENTITY c '&b;&b;&b;&b;'>]>",
		"<!DOCTYPE a [<!ENTITY c SYSTEM 'file:///etc/passwd'>]>",
		"<!DOCTYPE a SYSTEM 'http://127.0.0.1/a.dtd'>",
	};
	char text[1000];

	for (size_t i = 0; i < 3; i++) {
		snprintf(text, sizeof(text), "%s%s", declarations[i],
			 BODY("<getPrimaryLine><in0><userID>&c;</userID></in0></getPrimaryLine>"));
		is_no_request(reads(text));
		ck_assert_str_eq(call.user, "");
	}
}
END_TEST

START_TEST(soap_1_2_is_refused)
{
	ck_assert_pstr_eq(reads("<e:Envelope "
				"xmlns:e='http://www.w3.org/2003/05/"
				"soap-envelope'><e:Body><getPrimaryLine>" ADA
				"</getPrimaryLine></e:Body></e:Envelope>"),
			  "SOAP 1.2 is not supported; send the request as SOAP 1.1.");
}
END_TEST

START_TEST(a_document_that_is_too_deep_or_too_long_does_no_harm)
{
	size_t n = 2000;
	char *text = calloc(1, n * 8 + 200);

	ck_assert_ptr_nonnull(text);
	for (size_t i = 0; i < n; i++)
		strcpy(text + i * 3, "<a>");
	ck_assert_ptr_nonnull(strstr(reads(text), "levels of elements"));
	sprintf(text, BODY("<isClusterUserSoap><in0>%01000d</in0></isClusterUserSoap>"), 7);
	ck_assert_ptr_null(reads(text));
	ck_assert_uint_eq(strlen(call.of), SOAP_TEXT - 1);
	free(text);
}
END_TEST

START_TEST(an_answer_is_well_formed_whatever_is_in_it)
{
	WebdialerAnswer m = WEBDIALER_ANSWER__INIT;
	WebdialerPhone phone = WEBDIALER_PHONE__INIT, *phones = &phone;
	char *lines[] = { (char *)"1001", (char *)"1002" };

	m.text = (char *)"</x> & \x02 \"ä\"";
	phone.name = (char *)"<b>";
	phone.description = (char *)"]]>";
	phone.model = (char *)"Cisco 7960";
	phone.lines = lines;
	phone.n_lines = 2;
	m.phones = &phones;
	m.n_phones = 1;
	for (int o = 0; o < (int)SOAP_OPERATIONS * SOAP_DIALECTS; o++)
		for (m.code = 0; m.code < 10; m.code++) {
			bool fault;
			char *text =
				soap_answer((enum soap_dialect)(o / SOAP_OPERATIONS),
					    (enum soap_operation)(o % SOAP_OPERATIONS), &m, &fault);
			xmlDoc *doc = xmlReadMemory(text, (int)strlen(text), NULL, NULL, 0);

			ck_assert_msg(doc != NULL, "%s", text);
			ck_assert(fault == (strstr(text, "soapenv:Fault") != NULL));
			xmlFreeDoc(doc);
			free(text);
		}
}
END_TEST

START_TEST(a_session_ends_when_it_is_not_used_or_too_old)
{
	struct sessions *s = web_sessions_new("rehome-webdialer", "/webdialer");
	char cookie[SESSION_COOKIE], other[SESSION_COOKIE];
	int64_t now = 1;

	web_session_begin(s, "ada", now, cookie);
	web_session_begin(s, "bob", now, other);
	ck_assert_ptr_nonnull(strstr(cookie, "; Secure; HttpOnly; SameSite=Strict"));
	ck_assert_ptr_null(web_session_user(s, NULL, now));
	ck_assert_ptr_null(
		web_session_user(s, "rehome-webdialer=00000000000000000000000000000000", now));
	for (int64_t end = now + SESSION_LIFE_NS; now < end; now += SESSION_IDLE_NS)
		ck_assert_str_eq(web_session_user(s, cookie, now), "ada");
	ck_assert_ptr_null(web_session_user(s, other, now));
	ck_assert_ptr_null(web_session_user(s, cookie, now + 1));
	web_session_begin(s, "ada", now, cookie);
	web_session_end(s, cookie, other);
	ck_assert_ptr_nonnull(strstr(other, "Max-Age=0"));
	ck_assert_ptr_null(web_session_user(s, cookie, now));
	for (int i = 0; i <= SESSIONS_MAX; i++)
		web_session_begin(s, "eve", now, i ? other : cookie);
	ck_assert_ptr_null(web_session_user(s, cookie, now));
	ck_assert_str_eq(web_session_user(s, other, now), "eve");
	web_sessions_free(&s);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(app_06_a_request_is_read_whatever_its_style),
		SUITE_CASE(a_line_is_read_in_every_form_that_clients_send),
		SUITE_CASE(references_are_followed_and_named_parameters_may_come_in_any_order),
		SUITE_CASE(what_is_no_request_is_refused_with_a_sentence),
		SUITE_CASE(a_document_declares_no_entities_and_reads_no_files),
		SUITE_CASE(soap_1_2_is_refused),
		SUITE_CASE(a_document_that_is_too_deep_or_too_long_does_no_harm),
		SUITE_CASE(an_answer_is_well_formed_whatever_is_in_it),
		SUITE_CASE(a_session_ends_when_it_is_not_used_or_too_old),
	};

	return suite_main(argc, argv, "unit/test_soap", cases, sizeof(cases) / sizeof(cases[0]));
}
