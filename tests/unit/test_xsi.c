/* A phone's replies to XSI objects. */
#include "sim/phone/xsi.h"

#include <libxml/parser.h>
#include <string.h>

#include "common/base/prng.h"
#include "tests/lib/suite.h"

#define EXECUTE(items) "<CiscoIPPhoneExecute>" items "</CiscoIPPhoneExecute>"
#define ITEM(url)      "<ExecuteItem Priority='0' URL='" url "'/>"
#define SHOWN	       "<ResponseItem URL=\"\" Data=\"Success\" Status=\"0\"/>"
#define REFUSED	       "<CiscoIPPhoneError Number=\"1\"/>"

static const char *const examples[][2] = {
	{ "<CiscoIPPhoneText><Text>Hello</Text></CiscoIPPhoneText>", SHOWN },
	{ "\xEF\xBB\xBF<?xml version='1.0'?>\r\n<CiscoIPPhoneMenu/>\r\n", SHOWN },
	{ "<?xml version='1.0' encoding='ISO-8859-1'?><CiscoIPPhoneText a='\xE9'/>", SHOWN },
	{ EXECUTE(ITEM("Play:\xE9.raw")), "URL=\"Play:&#xE9;.raw\"" },
	{ EXECUTE(ITEM("Play:\xC3\xA9.raw")), "URL=\"Play:&#xE9;.raw\"" },
	{ EXECUTE(ITEM("Key:&amp;\"&lt;")), "URL=\"Key:&amp;&quot;&lt;\"" },
	{ EXECUTE(ITEM("Key:Line1") "\n" ITEM("Fly:Away") ITEM("Key")),
	  "<ResponseItem URL=\"Key:Line1\" Data=\"Success\" Status=\"0\"/>"
	  "<ResponseItem URL=\"Fly:Away\" Data=\"URI not found\" Status=\"6\"/>"
	  "<ResponseItem URL=\"Key\" Data=\"Invalid URI\" Status=\"1\"/>" },
	{ EXECUTE(ITEM("Key:1") ITEM("Key:2") ITEM("Key:3") ITEM("Key:4")), REFUSED },
	{ EXECUTE(ITEM("Dial:")), "Data=\"Failure\" Status=\"6\"" },
	{ EXECUTE("<ExecuteItem/>"), REFUSED },
	{ EXECUTE(""), REFUSED },
	{ "<!DOCTYPE a [<!ENTITY b 'c'>]><CiscoIPPhoneText>&b;</CiscoIPPhoneText>", REFUSED },
	{ "<CiscoIPPhoneText>A & B</CiscoIPPhoneText>", REFUSED },
	{ "<CiscoIPPhoneToast/>", REFUSED },
	{ "hello", REFUSED },
	{ "XML=" EXECUTE(ITEM("Dial:+1%41&amp;")), "URL=\"Dial:+1%41&amp;\" Data=\"Success\"" },
	{ "XML=<?xml version='1.0'?><CiscoIPPhoneText/>\n", SHOWN },
	{ "XML=%3CCiscoIPPhoneExecute%3e%3CExecuteItem+URL%3D%22Dial:%2B1%22/%3E%3C/"
	  "CiscoIPPhoneExecute%3E",
	  "URL=\"Dial:+1\" Data=\"Success\"" },
	{ "XML=%3CCiscoIPPhoneText/%3", REFUSED },
	{ "%3CCiscoIPPhoneText/%3E", REFUSED },
	{ "xml=<CiscoIPPhoneText/>", REFUSED },
	{ "XML=", REFUSED },
};

#define EXAMPLES (sizeof(examples) / sizeof(examples[0]))

static char reply[SIM_XSI_MAX + 1];

static bool count(void *executed, const char *uri)
{
	++*(int *)executed;
	return strcmp(uri, "Dial:") != 0;
}

static void check_reply(const char *object, size_t n, const char *part)
{
	int executed = 0;
	size_t length = sim_xsi_reply((const uint8_t *)object, n, reply, count, &executed);
	xmlDoc *doc = xmlReadMemory(reply, (int)length, NULL, NULL, XML_PARSE_NONET);

	ck_assert_msg(doc && strstr(reply, part), "%s gave %s", object, reply);
	ck_assert(!executed || !strstr(reply, "<CiscoIPPhoneError"));
	xmlFreeDoc(doc);
}

START_TEST(dev_12_objects_are_answered_with_or_without_a_terminator)
{
	for (size_t i = 0; i < EXAMPLES; i++) {
		check_reply(examples[i][0], strlen(examples[i][0]), examples[i][1]);
		check_reply(examples[i][0], strlen(examples[i][0]) + 1, examples[i][1]);
	}
}
END_TEST

START_TEST(a_reply_that_is_too_long_is_a_framing_error)
{
	char object[SIM_XSI_MAX];

	snprintf(object, sizeof(object), EXECUTE(ITEM("Dial:%01900d")), 1);
	check_reply(object, strlen(object), "<CiscoIPPhoneError Number=\"2\"/>");
}
END_TEST

START_TEST(damaged_objects_get_well_formed_replies)
{
	struct prng dice;

	prng_key(&dice, 1, "test", "xsi");
	for (size_t i = 0; i < 2000; i++) {
		char object[SIM_XSI_MAX];
		size_t n =
			(size_t)snprintf(object, sizeof(object), "%s", examples[i % EXAMPLES][0]);
		size_t at = prng_below(&dice, n);

		object[at] = (char)prng_below(&dice, 256);
		check_reply(object, n, "<CiscoIPPhone");
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(dev_12_objects_are_answered_with_or_without_a_terminator),
		SUITE_CASE(a_reply_that_is_too_long_is_a_framing_error),
		SUITE_CASE(damaged_objects_get_well_formed_replies),
	};

	return suite_main(argc, argv, "unit/test_xsi", cases, sizeof(cases) / sizeof(cases[0]));
}
