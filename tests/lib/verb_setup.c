#include "tests/lib/verb_setup.h"

#include <string.h>

#include "sim/verb/outside.h"

/* What has to have happened before, in a scenario's words, one act after the other. */
struct before {
	enum sim_subject subject;
	const char *verb;
	const char *acts;
};

#define CALL	"a:call \"1002\";b:answer()"
#define PORT	"ivr:open \"CTIP_6001\""
#define OFFERED PORT ";b:call \"6001\""
#define TALKS	OFFERED ";ivr:answer \"CTIP_6001\""
#define PHONE	"ivr:open \"SEP000000000001\""
#define POINT	"ivr:open \"CTIRP_5000\""
#define HEARD	PORT ";a:call \"6001\";ivr:answer \"CTIP_6001\""
#define CALLED	PHONE ";b:call \"1001\";a:answer()"
#define SUPER	"c:join_group(\"ivr\", \"Standard CTI Allow Control of All Devices\")"
#define WEB                                                                                        \
	"c:administer \"add enduser ada --password secret\";c:associate(\"ada\", "                 \
	"\"SEP000000000001\");"                                                                    \
	"c:activate(\"ccm1\", \"webdialer\");web = c:app \"ccm1:webdialer\""
#define TWO CALL ";b:hold();" PORT ";ivr:call(\"CTIP_6001\", \"1002\");b:answer();b:select \"1001\""
/* Of who has a desk, and its number. */
#define RINGS(number)	  "a:call \"" number "\""
#define TALK(who, number) RINGS(number) ";" who ":answer()"
#define DESK(subject, who, number)                                                                 \
	{ subject, "dial", who ":call()" }, { subject, "answer", RINGS(number) },                  \
		{ subject, "hangup", RINGS(number) }, { subject, "hold", TALK(who, number) },      \
		{ subject, "retrieve", TALK(who, number) ";" who ":hold()" },                      \
		{ subject, "transfer", TALK(who, number) },                                        \
		{ subject, "conference", TALK(who, number) },                                      \
		{ subject, "redirect", RINGS(number) }, { subject, "park", TALK(who, number) },    \
		{ subject, "unpark", TALK(who, number) ";" who ":park()" },                        \
		{ subject, "pickup", "a:call \"1002\"" },                                          \
	{                                                                                          \
		subject, "note", TALK(who, number)                                                 \
	}

static const struct before befores[] = {
	{ SIM_ON_CLUSTER, "thaw", "c:freeze \"app:ivr\"" },
	{ SIM_ON_CLUSTER, "start", "c:kill \"ccm1\"" },
	{ SIM_ON_CLUSTER, "activate", "c:deactivate(\"ccm3\", \"ctimanager\")" },
	{ SIM_ON_CLUSTER, "heal", "c:cut(\"ccm1\", \"ccm2\")" },
	{ SIM_ON_CLUSTER, "restore_wan", "c:fail_wan \"branch\"" },
	{ SIM_ON_CLUSTER, "restore_directory", "c:fail_directory()" },
	{ SIM_ON_CLUSTER, "relieve", "c:overload \"ccm1\"" },
	{ SIM_ON_CLUSTER, "unlock_database", "c:lock_database()" },
	{ SIM_ON_CLUSTER, "repair_replication", "c:break_replication \"ccm2\"" },
	{ SIM_ON_CLUSTER, "plug", "c:unplug \"1001\"" },
	{ SIM_ON_CLUSTER, "free_disk", "c:fill_disk()" },
	{ SIM_ON_PHONE, "dial", "a:offhook()" },
	{ SIM_ON_PHONE, "logout", "a:login \"alice\"" },
	{ SIM_ON_PHONE, "reject", "a:call \"2001\"" },
	{ SIM_ON_PHONE, "blind_transfer", "a:call \"2001\";o:answer()" },
	{ SIM_ON_PHONE, "plug", "o:unplug()" },
	{ SIM_ON_PHONE, "answer", "a:call \"1002\"" },
	{ SIM_ON_PHONE, "hangup", CALL },
	{ SIM_ON_PHONE, "hold", CALL },
	{ SIM_ON_PHONE, "resume", CALL ";a:hold()" },
	{ SIM_ON_PHONE, "park", CALL },
	{ SIM_ON_PHONE, "transfer", CALL },
	{ SIM_ON_PHONE, "conference", CALL },
	{ SIM_ON_PHONE, "select", CALL },
	{ SIM_ON_PHONE, "dirtrfr", TWO },
	{ SIM_ON_PHONE, "join", TWO },
	{ SIM_ON_PHONE, "rmlstc", TWO ";b:join()" },
	{ SIM_ON_PHONE, "pickup", PORT ";ivr:call(\"CTIP_6001\", \"1001\")" },
	{ SIM_ON_PHONE, "qrt", PHONE ";" CALL },
	{ SIM_ON_APP, "filter",
	  "c:join_group(\"ivr\", \"Standard CTI Allow Call Park Monitoring\")" },
	{ SIM_ON_APP, "acquire", SUPER },
	{ SIM_ON_APP, "deacquire",
	  SUPER ";c:dissociate(\"ivr\", \"CTIP_6001\");ivr:acquire \"CTIP_6001\"" },
	{ SIM_ON_APP, "register", PORT },
	{ SIM_ON_APP, "unregister", PORT },
	{ SIM_ON_APP, "close", POINT },
	{ SIM_ON_APP, "lineopen", POINT ";ivr:lineclose(\"CTIRP_5000\", \"5000\")" },
	{ SIM_ON_APP, "lineclose", POINT },
	{ SIM_ON_APP, "accept", POINT ";a:call \"5000\"" },
	{ SIM_ON_APP, "answer", OFFERED },
	{ SIM_ON_APP, "redirect", PORT ";" POINT ";a:call \"5000\"" },
	{ SIM_ON_APP, "hold", TALKS },
	{ SIM_ON_APP, "retrieve", TALKS ";ivr:hold \"CTIP_6001\"" },
	{ SIM_ON_APP, "drop", TALKS },
	{ SIM_ON_APP, "call", PORT },
	{ SIM_ON_APP, "transfer", HEARD },
	{ SIM_ON_APP, "consult", HEARD },
	{ SIM_ON_APP, "conference", HEARD },
	{ SIM_ON_APP, "complete", HEARD ";ivr:consult(\"CTIP_6001\", \"1002\");b:answer()" },
	{ SIM_ON_APP, "direct_transfer",
	  HEARD ";ivr:hold \"CTIP_6001\";ivr:call(\"CTIP_6001\", \"1002\");b:answer()" },
	{ SIM_ON_APP, "join",
	  CALLED ";ivr:hold \"SEP000000000001\";" PORT
		 ";ivr:call(\"SEP000000000001\", \"6001\");ivr:answer \"CTIP_6001\"" },
	{ SIM_ON_APP, "park", CALLED },
	{ SIM_ON_APP, "unpark", CALLED ";ivr:park \"SEP000000000001\"" },
	{ SIM_ON_APP, "pickup", PHONE ";" PORT ";ivr:call(\"CTIP_6001\", \"1002\")" },
	{ SIM_ON_APP, "dial", PHONE ";ivr:call \"SEP000000000001\"" },
	{ SIM_ON_APP, "dtmf", TALKS },
	{ SIM_ON_APP, "detect_dtmf", TALKS },
	{ SIM_ON_APP, "mwi_on", PORT },
	{ SIM_ON_APP, "mwi_off", PORT },
	{ SIM_ON_APP, "forward", PORT },
	{ SIM_ON_APP, "forwarded", PORT },
	{ SIM_ON_APP, "autoaccept", PORT },
	{ SIM_ON_APP, "passthrough", PHONE },
	{ SIM_ON_APP, "auto", POINT },
	{ SIM_ON_APP, "setrtp",
	  "ivr:media \"hand\";" POINT ";a:call \"5000\";ivr:answer \"CTIRP_5000\"" },
	{ SIM_ON_APP, "provider_open",
	  "ivr:provider_close();c:administer \"change applicationuser ivr --password guess\"" },
	{ SIM_ON_WEBDIALER, "make_call", WEB },
	{ SIM_ON_WEBDIALER, "end_call", WEB ";web:make_call(\"ada\", \"secret\", \"1002\")" },
	{ SIM_ON_WEBDIALER, "profile", WEB },
	DESK(SIM_ON_SOFTPHONE, "desk", "1003"),
	DESK(SIM_ON_ATTENDANT, "reception", "1004"),
	{ SIM_ON_ATTENDANT, "take", "a:call \"5100\"" },
};

const char *verb_setup_acts(const struct sim_verb *verb)
{
	for (size_t i = 0; i < sizeof(befores) / sizeof(befores[0]); i++)
		if (befores[i].subject == verb->subject && !strcmp(befores[i].verb, verb->name))
			return befores[i].acts;
	return "";
}

bool verb_setup_needs_sip_lab(const struct sim_verb *verb)
{
	return verb->run == sim_do_outside || verb->run == sim_do_start_outside ||
	       (verb->run == sim_do_unplug && verb->subject == SIM_ON_PHONE);
}

/* Appends an act such as "a:call \"1002\"" as a command line. */
static void add_line(json_t *lines, const char *act, size_t n)
{
	char example[200], line[300], name[40];
	const char *colon;
	struct sim_verb verb;

	snprintf(example, sizeof(example), "%.*s", (int)n, act);
	colon = strchr(example, ':');
	snprintf(name, sizeof(name), "%.*s", (int)strspn(colon + 1, "abcdefghijklmnopqrstuvwxyz_"),
		 colon + 1);
	if (!strcmp(name, "administer")) {
		const char *words = strchr(example, '"') + 1;

		json_array_append_new(lines,
				      json_sprintf("admin %.*s", (int)strcspn(words, "\""), words));
		return;
	}
	verb = *sim_verb(*example == 'c'   ? SIM_ON_CLUSTER
			 : *example == 'i' ? SIM_ON_APP
			 : *example == 'd' ? SIM_ON_SOFTPHONE
			 : *example == 'r' ? SIM_ON_ATTENDANT
					   : SIM_ON_PHONE,
			 name);
	verb.example = example;
	sim_verb_example(&verb, line, sizeof(line));
	json_array_append_new(lines, json_string(line));
}

json_t *verb_setup_lines(const struct sim_verb *verb)
{
	json_t *lines = json_array();

	if (verb_setup_needs_sip_lab(verb))
		json_array_append_new(lines, json_string("start-outside 2001"));
	else if (strcmp(verb->name, "start-app") != 0)
		json_array_append_new(lines, json_string("start-app ivr --ctimanagers ccm1,ccm2"));
	for (const char *acts = verb_setup_acts(verb); *acts;) {
		const size_t n = strcspn(acts, ";");

		add_line(lines, acts, n);
		acts += n + (acts[n] == ';');
	}
	return lines;
}
