/* Reads a client's hello and commands, and decides which commands the token allows. */
#include "sim/tools/relay/relay.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/spelling.h"
#include "sim/tools/bridge/hosts.h"

#define NAME_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-"
#define NAME_LENGTH	32

/* Trims strings, and removes members that are null, and strings that are empty except the token. */
static int check_types(json_t *hello, struct sim_error *err)
{
	static const char *const keys[] = { "keepalive", "exclusive", "token",
					    "name",	 "hosts",     "join" };

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		const bool flag = i < 2;
		const json_t *value;

		sim_json_token(hello, keys[i]);
		value = json_object_get(hello, keys[i]);
		if (json_is_null(value) ||
		    (i > 2 && json_is_string(value) && !json_string_length(value)))
			json_object_del(hello, keys[i]);
		else if (value && !(flag ? json_is_boolean(value) : json_is_string(value)))
			return sim_fail(err, SIM_USAGE, "hello: %s must be %s", keys[i],
					flag ? "true or false" : "a string");
	}
	return 0;
}

static const char *with_default(json_t *object, const char *key, const char *text)
{
	if (!json_object_get(object, key))
		json_object_set_new(object, key, json_string(text));
	return json_string_value(json_object_get(object, key));
}

static int check_hello(json_t *hello, struct sim_error *err)
{
	char target[BRIDGE_HOST_SIZE];
	json_int_t version;
	const char *name;

	if (!sim_json_integer(json_object_get(hello, "hello"), &version))
		return sim_fail(err, SIM_USAGE,
				"this is the relay of a Rehome cluster; the first line must be a "
				"hello such as {\"hello\":1}");
	if (version != 1)
		return sim_fail(
			err, SIM_USAGE,
			"hello: this relay has protocol version 1, not %lld; use a client of "
			"the same release",
			(long long)version);
	if (check_types(hello, err) < 0)
		return -1;
	name = with_default(hello, "name", "remote");
	/* A program that the cluster has started may have any name, and keeps it. */
	if (strlen(name) > NAME_LENGTH || name[strspn(name, NAME_CHARACTERS)] || *name == '-' ||
	    *name == '.') {
		if (!json_object_get(hello, "join"))
			return sim_fail(err, SIM_USAGE,
					"hello: the name (REHOME_APP) must be 1 to %d letters, "
					"digits, '_', '.' or '-', and not start with the last two",
					NAME_LENGTH);
		json_object_set_new(hello, "name", json_string("remote"));
	}
	return bridge_unalias(with_default(hello, "hosts", ""), "", target, err);
}

json_t *relay_read_hello(const char *line, size_t n, struct sim_error *err)
{
	json_error_t why;
	json_t *hello = sim_json_parse(line, n, JSON_REJECT_DUPLICATES, &why);

	if (check_hello(hello, err) == 0)
		return hello;
	json_decref(hello);
	return NULL;
}

static bool is_allowed(const struct sim_verb *verb)
{
	static const char *const queries[] = { "status",       "why",	  "alarms", "events",
					       "applications", "reaches", "report" };

	if (verb->subject != SIM_ON_CLUSTER)
		return verb->subject == SIM_ON_PHONE;
	for (size_t i = 0; i < sizeof(queries) / sizeof(queries[0]); i++)
		if (!strcmp(verb->name, queries[i]))
			return true;
	return verb->task == SIM_TASK_FAULTS || !strcmp(verb->name, "traffic");
}

static bool reveals_passwords(const struct sim_verb *verb, const struct sim_arg *arg)
{
	if (strcmp(verb->name, "status") != 0)
		return false;
	return !strcmp(arg->name, "passwords") || !strcmp(arg->name, "hide");
}

/* `own_file` is the one path that is not the client's. */
static int check_command(const struct sim_verb *verb, const char *const *args, const char *own_file,
			 struct sim_error *err)
{
	if (!is_allowed(verb))
		return sim_fail(
			err, SIM_USAGE,
			"%s is not available through the relay, which only operates phones, "
			"injects faults and shows the state; run it on the cluster's machine",
			sim_hyphenated(verb->name).text);
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		const enum sim_arg_type type = verb->args[i].type;
		struct sim_words fault;

		if (!args[i] || args[i] == own_file)
			continue;
		if (reveals_passwords(verb, &verb->args[i]))
			return sim_fail(err, SIM_USAGE,
					"%s: --%s is not available through the relay", verb->name,
					verb->args[i].name);
		if (sim_arg_is_path(&verb->args[i], args[i]))
			return sim_fail(err, SIM_USAGE, "%s: the relay does not accept file names",
					verb->name);
		if (type == SIM_ARG_FAULT && (sim_words_parse(&fault, args[i], err) < 0 ||
					      check_command(fault.verb, fault.args, NULL, err) < 0))
			return -1;
	}
	return 0;
}

int relay_read_command(struct relay_command *command, const char *line, size_t n,
		       const char *report_file, struct sim_error *err)
{
	json_error_t why;
	json_t *request = sim_json_parse(line, n, 0, &why);
	const json_t *list = json_object_get(request, "command");
	bool valid = json_array_size(list) > 0 && json_array_size(list) <= RELAY_COMMAND_WORDS;
	const char *own_file = NULL;
	char **words = command->words;
	int count = 0;

	memset(command, 0, sizeof(*command));
	for (size_t i = 0; valid && i < json_array_size(list); i++) {
		const char *word = json_string_value(json_array_get(list, i));

		valid = word && (words[count++] = strdup(word));
		if (valid && i == 0 && !strcmp(word, "report"))
			valid = (own_file = words[count++] = strdup(report_file));
	}
	json_decref(request);
	if (!valid)
		return sim_fail(err, SIM_USAGE,
				"expected 1 to %d strings, as in {\"command\":[\"kill\",\"ccm1\"]}",
				RELAY_COMMAND_WORDS);
	valid = sim_command_parse(&command->parsed, count, words, err) == 0;
	/* The refusal of a command matters more than its usage. */
	if (!command->parsed.verb ||
	    check_command(command->parsed.verb, command->parsed.args, own_file, err) < 0 || !valid)
		return -1;
	if (command->parsed.cluster)
		return sim_fail(err, SIM_USAGE, "--cluster is not available through the relay");
	return 0;
}

void relay_command_free(struct relay_command *command)
{
	for (char **word = command->words; *word; word++)
		free(*word);
	free(command->parsed.rest);
}
