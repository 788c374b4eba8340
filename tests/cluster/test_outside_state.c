/* Outside phones in status, why and the live tables that RisPort uses. */
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <stdio.h>
#include <string.h>

#define CLUSTER(verb, first, second)                                                               \
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", first, second) == 0, "%s", verbs.err.text)

static void up(void)
{
	verbs_up_as("return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } },"
		    " pools = { p = 'g' }, phones = { { 'SEP000000002001', dn = '2001',"
		    " digest_user = 'alice', digest_password = 'sesame' } } }");
}

/* password NULL: the right one. */
static void start_phone(const char *password)
{
	struct sim_call call = { .verb = sim_verb(SIM_ON_CLUSTER, "start-outside"),
				 .host = verbs.host,
				 .subject = "",
				 .args = { "2001" },
				 .out = tmpfile(),
				 .err = &verbs.err };

	for (size_t i = 0; call.verb->args[i].name; i++)
		if (!strcmp(call.verb->args[i].name, "password"))
			call.args[i] = password;
	ck_assert_msg(sim_verb_run(&call) == 0, "%s", verbs.err.text);
	fclose(call.out);
	verbs_advance(2);
}

START_TEST(a_phone_that_nobody_has_started_is_not_awaited)
{
	CLUSTER("status", NULL, NULL);
	verb_says("SEP000000002001  alice  -     not seen");
	verb_says("127.1.0.2:5060  ccm2  listening");
	CLUSTER("why", "2001", NULL);
	verb_explains("is not registered. It is an outside phone");
	verb_explains("with ccm1 and ccm2 as number 2001 and user alice");
}
END_TEST

START_TEST(why_names_the_nodes_that_are_down)
{
	CLUSTER("kill", "ccm1", NULL);
	verbs_advance(2);
	CLUSTER("why", "2001", NULL);
	verb_explains("The CallManager on ccm1 was killed 2");
	verb_says("with ccm2 as number 2001");
	CLUSTER("freeze", "ccm2", NULL);
	CLUSTER("why", "2001", NULL);
	verb_explains("The CallManager on ccm2 was frozen ");
	verb_says_not("Register a SIP phone");
}
END_TEST

START_TEST(a_refusal_is_explained_without_the_password)
{
	start_phone("guess");
	CLUSTER("status", NULL, NULL);
	verb_says("refused: wrong password");
	CLUSTER("why", "2001", NULL);
	verb_explains("as user 'alice', number '2001', got 403, wrong password");
	verb_says_not("guess");
	CLUSTER("live", "devices", NULL);
	verb_says("\"status\":\"Rejected\",\"reason\":10");
}
END_TEST

START_TEST(the_serving_node_and_the_standby_are_shown)
{
	start_phone(NULL);
	CLUSTER("status", NULL, NULL);
	verb_says("alice  ccm1  registered");
	verb_says("alice  ccm2  standby");
	CLUSTER("status", "true", NULL);
	verb_says("\"bindings\":[{\"node\":\"ccm1\",\"state\":\"registered\",\"contacts\":[{"
		  "\"number\"");
	CLUSTER("why", "2001", NULL);
	verb_explains("ccm2 is on standby for it, because a preferred CallManager serves it. ccm2 "
		      "reaches 2001 at 127.1.0.");
	CLUSTER("live", "devices", NULL);
	verb_says("\"protocol\":\"SIP\",\"status\":\"Registered\"");
	verb_says_not("127.1.0.101");
}
END_TEST

START_TEST(why_tells_how_the_registration_ended)
{
	start_phone(NULL);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "unplug", "2001", NULL, NULL), 0);
	verbs_advance(140);
	CLUSTER("why", "2001", NULL);
	verb_explains("Its registration on ccm1 ended ");
	verb_says(" ago (keepAliveTimeout)");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_phone_that_nobody_has_started_is_not_awaited, up, verbs_down),
		SUITE_CASE_WITH(why_names_the_nodes_that_are_down, up, verbs_down),
		SUITE_CASE_WITH(a_refusal_is_explained_without_the_password, up, verbs_down),
		SUITE_CASE_WITH(the_serving_node_and_the_standby_are_shown, up, verbs_down),
		SUITE_CASE_WITH(why_tells_how_the_registration_ended, up, verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_outside_state", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
