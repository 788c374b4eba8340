/* The hello of a relay's client, and the commands that its token allows. */
#include "sim/tools/relay/relay.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define COUNT(array) (int)(sizeof(array) / sizeof((array)[0]))

static struct sim_error err;

static const struct {
	const char *line, *name, *error;
} hellos[] = {
	{ "{\"hello\":1}\n", "remote", NULL },
	{ "\xef\xbb\xbf {\"hello\": 1.0, \"name\": \" ivr \", \"later\": []}\r\n", "ivr", NULL },
	{ "{\"hello\":1,\"name\":\"\",\"hosts\":null,\"keepalive\":null}", "remote", NULL },
	{ "{\"hello\":1,\"name\":7}", "7", NULL },
	{ "{\"hello\":1,\"name\":\"my app+\",\"join\":\"1\"}", "remote", NULL },
	{ "GET / HTTP/1.1\r\n", NULL, "the first line must be a hello" },
	{ "{\"request\":\"ProviderOpen\"}", NULL, "the first line must be a hello" },
	{ "{\"hello\":2}", NULL, "protocol version 1, not 2" },
	{ "{\"hello\":1,\"name\":\"../x\"}", NULL, "REHOME_APP" },
	{ "{\"hello\":1,\"name\":\"--help\"}", NULL, "REHOME_APP" },
	{ "{\"hello\":1,\"name\":\"123456789012345678901234567890123\"}", NULL, "1 to 32" },
	{ "{\"hello\":1,\"keepalive\":\"yes\"}", NULL, "keepalive must be true or false" },
	{ "{\"hello\":1,\"token\":{}}", NULL, "token must be a string" },
	{ "{\"hello\":1,\"hosts\":\"cucm1\"}", NULL, "HOST=NODE" },
};

START_TEST(a_hello_is_read_or_refused_with_the_reason)
{
	json_t *hello = relay_read_hello(hellos[_i].line, strlen(hellos[_i].line), &err);

	if (hellos[_i].name)
		ck_assert_pstr_eq(json_string_value(json_object_get(hello, "name")),
				  hellos[_i].name);
	else
		ck_assert_msg(!hello && strstr(err.text, hellos[_i].error), "%s", err.text);
	json_decref(hello);
}
END_TEST

static bool allowed(const char *words)
{
	struct relay_command command;
	char line[1000];
	int result;

	snprintf(line, sizeof(line), "{\"command\":[%s]}", words);
	for (char *quote; (quote = strchr(line, '\''));)
		*quote = '"';
	result = relay_read_command(&command, line, strlen(line), "/own", &err);
	for (unsigned i = 0; result == 0 && i < sim_verb_args(command.parsed.verb); i++)
		if (command.parsed.verb->args[i].type == SIM_ARG_FILE && command.parsed.args[i])
			ck_assert_str_eq(command.parsed.args[i], "/own");
	ck_assert(result < 0 || !command.parsed.cluster);
	relay_command_free(&command);
	return result == 0;
}

static const struct {
	const char *words, *error;
} commands[] = {
	{ "'kill','ccm1:callmanager'", NULL },
	{ "'power-off','ccm1'", NULL },
	{ "'clear-faults'", NULL },
	{ "'phone','1001','call','1002'", NULL },
	{ "'at','ccm1','CcSetupReq','cut ccm1 ccm2'", NULL },
	{ "'report','--title=x'", NULL },
	{ "'spawn','x','id'", "spawn is not available through the relay" },
	{ "'spawn'", "spawn is not available through the relay" },
	{ "'start_app','x'", "start-app is not available" },
	{ "'down'", "not available" },
	{ "'env'", "not available" },
	{ "'status','--passwords'", "--passwords is not available" },
	{ "'status','--hide=guess'", "--hide is not available" },
	{ "'admin','list','userkey'", "not available" },
	{ "'trace','x.rec'", "not available" },
	{ "'phone','1001','record','x.wav'", "does not accept file names" },
	{ "'phone','1001','play','x.wav'", "does not accept file names" },
	{ "'report','x.html'", "unexpected argument 'x.html'" },
	{ "'at','ccm1','CcSetupReq','spawn x id'", "spawn" },
	{ "'status','--cluster','other'", "--cluster is not available" },
	{ "'--cluster','other','status'", "there is no option '--cluster'" },
	{ "'kill'", "target" },
	{ "'kill',1", "expected 1 to 64 strings" },
	{ "", "expected 1 to 64 strings" },
};

START_TEST(the_token_allows_only_phones_faults_and_queries)
{
	const bool result = allowed(commands[_i].words);

	ck_assert_msg(commands[_i].error ? !result && strcasestr(err.text, commands[_i].error)
					 : result,
		      "%s: %s", commands[_i].words, err.text);
}
END_TEST

/* Free text could be a path or a command, so each new argument of that type needs a decision. */
START_TEST(allowed_commands_take_no_unreviewed_text)
{
	const struct sim_verb *verbs;
	const size_t n = sim_verbs(&verbs);
	char found[500] = "", words[100];
	size_t used = 0;

	for (const struct sim_verb *v = verbs; v < verbs + n; v++) {
		if (v->subject)
			snprintf(words, sizeof(words), "'%s','x','%s'",
				 sim_subject_def(v->subject)->word, v->name);
		else
			snprintf(words, sizeof(words), "'%s'", v->name);
		if (!allowed(words) &&
		    (strstr(err.text, "not available") || strstr(err.text, "scenarios only")))
			continue;
		for (const struct sim_arg *a = v->args; a < v->args + sim_verb_args(v); a++)
			if (a->type == SIM_ARG_TEXT || a->type == SIM_ARG_REST ||
			    a->type == SIM_ARG_PROGRAM || a->type == SIM_ARG_TOPOLOGY ||
			    a->type == SIM_ARG_LESSON)
				used += (size_t)snprintf(found + used, sizeof(found) - used,
							 " %s.%s", v->name, a->name);
	}
	ck_assert_str_eq(found, " report.title report.failure status.review status.hide why.check "
				"traffic.from traffic.agents traffic.per-minute traffic.keys "
				"login.profile respond.how");
}
END_TEST

START_TEST(no_sequence_of_words_names_a_file_or_another_cluster)
{
	static const char *const words[] = { "report",	    "phone",   "1001",	    "play",
					     "record",	    "--",      "/x",	    "--file=/x",
					     "status",	    "--title", "--cluster", "other",
					     "--cluster=x", "events" };
	unsigned seed = 1, accepted = 0;

	for (int round = 0; round < 5000; round++) {
		char line[200];
		size_t used = 0;

		for (int n = 1 + rand_r(&seed) % 5; n > 0; n--)
			used += (size_t)snprintf(line + used, sizeof(line) - used, "%s'%s'",
						 used ? "," : "",
						 words[rand_r(&seed) % COUNT(words)]);
		accepted += allowed(line);
	}
	ck_assert_uint_gt(accepted, 100);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(a_hello_is_read_or_refused_with_the_reason, 0, COUNT(hellos)),
		SUITE_LOOP(the_token_allows_only_phones_faults_and_queries, 0, COUNT(commands)),
		SUITE_CASE(allowed_commands_take_no_unreviewed_text),
		SUITE_CASE(no_sequence_of_words_names_a_file_or_another_cluster),
	};

	return suite_main(argc, argv, "unit/test_relay_request", cases, COUNT(cases));
}
