/* Secrets in signals, in SIP text and in free text. The lists come from the tables. */
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"
#include "common/msg/messages.h"
#include "common/msg/secret.h"
#include "sim/admin/field.h"
#include "sim/admin/kind.h"
#include "sim/admin/user.h"
#include "sim/base/secret_syntax.h"
#include "sim/cli/secret_line.h"
#include "sim/topology/topology_field.h"
#include "sim/verb/verb.h"

#define MARK	     "Zq7Marked"
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Deliberately wider than the product's own rule. */
static bool sounds_secret(const char *name)
{
	static const char *const parts[] = { "passw", "secret", "ha1", "digest_hash" };

	for (size_t i = 0; i < COUNT(parts); i++)
		if (strstr(name, parts[i]))
			return true;
	return !strcmp(name, "pin") || !strcmp(name, "token");
}

/* ---- signals ---- */

/* Wraps the bytes at *start, which end at `end`, in a field with a length. */
static void wrap(uint8_t **start, const uint8_t *end, uint32_t id)
{
	const uint32_t tag = id << 3 | 2;
	const size_t len = (size_t)(end - *start);

	ck_assert(len < 128 && tag < 1 << 14);
	*--*start = (uint8_t)len;
	if (tag >= 128)
		*--*start = (uint8_t)(tag >> 7);
	*--*start = (uint8_t)(tag >= 128 ? tag | 0x80 : tag);
}

static void assert_masked(uint16_t signal, const uint32_t *path, size_t depth)
{
	uint8_t bytes[128], *end = bytes + sizeof(bytes), *start = end - sizeof(MARK);
	size_t len;

	memcpy(start, MARK, sizeof(MARK));
	while (depth)
		wrap(&start, end, path[--depth]);
	len = msg_mask(signal, start, (size_t)(end - start), nullptr);
	ck_assert_msg(!memmem(start, len, MARK, 3), "%s", signal_def(signal)->name);
}

static size_t mask_each_field(uint16_t signal, const ProtobufCMessageDescriptor *type,
			      uint32_t *path, size_t depth)
{
	size_t found = 0;

	for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields;
	     f++) {
		path[depth] = f->id;
		if (f->type == PROTOBUF_C_TYPE_MESSAGE && depth < 10) {
			found += mask_each_field(signal, f->descriptor, path, depth + 1);
		} else if (f->type == PROTOBUF_C_TYPE_STRING &&
			   (sounds_secret(f->name) || msg_secret_of(type, f) == MSG_RESPONSE)) {
			assert_masked(signal, path, depth + 1);
			found++;
		}
	}
	return found;
}

START_TEST(each_secret_field_of_each_signal_is_masked)
{
	uint32_t path[12];
	size_t found = 0;

	for (int signal = SIG_NONE + 1; signal < SIGNAL_COUNT; signal++)
		found += mask_each_field((uint16_t)signal, signal_defs[signal].message, path, 0);
	ck_assert_uint_ge(found, 10);
}
END_TEST

static size_t masked_length(size_t length)
{
	CtiLoginCheckReq login = CTI_LOGIN_CHECK_REQ__INIT, *masked;
	char password[200] = "";
	uint8_t packed[300];
	size_t len;

	login.user = (char *)"ada";
	login.password = memset(password, 'x', length);
	len = msg_mask(SIG_CtiLoginCheckReq, packed, protobuf_c_message_pack(&login.base, packed),
		       nullptr);
	masked = cti_login_check_req__unpack(nullptr, len, packed);
	ck_assert_str_eq(masked->user, "ada");
	len = strlen(masked->password);
	ck_assert_uint_eq(strspn(masked->password, "*"), len);
	cti_login_check_req__free_unpacked(masked, nullptr);
	return len;
}

START_TEST(a_password_loses_its_length_unless_that_is_why_it_is_refused)
{
	ck_assert_uint_eq(masked_length(0), 0);
	ck_assert_uint_eq(masked_length(9), 1);
	ck_assert_uint_eq(masked_length(127), 1);
	ck_assert_uint_eq(masked_length(150), 150);
}
END_TEST

START_TEST(a_truncated_signal_keeps_no_part_of_its_password)
{
	uint8_t packed[] = "\x08\x01\x1a\x20" MARK;

	msg_mask(SIG_CtiLoginCheckReq, packed, sizeof(packed) - 1, nullptr);
	ck_assert_ptr_null(memmem(packed, sizeof(packed), MARK, 3));
}
END_TEST

/* ---- SIP ---- */

static const char *const sip[][2] = {
	{ "Authorization: Digest username=\"z\", response=\"0a1b\", nc=1\r\nX: response=1\r\n",
	  "Authorization: Digest username=\"z\", response=\"****\", nc=1\r\nX: response=1\r\n" },
	{ "To: <sip:zz@z>\r\nPROXY-AUTHORIZATION : DIGEST a=b,\r\n\tRESPONSE = 0a1b,c=d\r\n\r\n",
	  "To: <sip:zz@z>\r\nPROXY-AUTHORIZATION : DIGEST a=b,\r\n\tRESPONSE = ****,c=d\r\n\r\n" },
	{ "Authorization: Basic YTpi\nauthorization:Bearer a.b\nVia: x\n",
	  "Authorization: Basic ****\nauthorization:Bearer ***\nVia: x\n" },
	{ "\r\n<a response=\"1\">authorization</a>", "\r\n<a response=\"1\">authorization</a>" },
};

START_TEST(credentials_are_masked_however_a_stream_is_cut)
{
	struct prng dice;

	prng_key(&dice, 1, "test", "cuts");
	for (int round = 0; round < 500; round++) {
		const size_t len = strlen(sip[_i][0]), piece_max = 1 + (size_t)round % len;
		char *text = strdup(sip[_i][0]);
		struct sip_mask mask = {};

		for (size_t at = 0, n; at < len; at += n) {
			n = round ? 1 + (size_t)prng_below(&dice, piece_max) : len;
			n = n < len - at ? n : len - at;
			sip_mask(&mask, (uint8_t *)text + at, n);
		}
		ck_assert_str_eq(text, sip[_i][1]);
		free(text);
	}
}
END_TEST

static const char *const uris[][2] = {
	{ "INVITE sip:7:a1,b@h:5060 SIP/2.0\r\nTo: <SIPS:7:x%40@h>\r\n",
	  "INVITE sip:7:****@h:5060 SIP/2.0\r\nTo: <SIPS:7:****@h>\r\n" },
	{ "Call-Info: <http://me:a:b@h/>, <ldap://:x@h>\r\n",
	  "Call-Info: <http://me:***@h/>, <ldap://:*@h>\r\n" },
	{ "<sip:h:5060;a=b@c> sip:[::1]:5 http://h:80/a@b gossip:a:b@c Call-ID: a:b@c\r\n",
	  "<sip:h:5060;a=b@c> sip:[::1]:5 http://h:80/a@b gossip:a:b@c Call-ID: a:b@c\r\n" },
};

START_TEST(a_password_in_a_uri_is_masked_however_a_stream_is_cut)
{
	const size_t len = strlen(uris[_i][0]);
	struct prng dice;

	prng_key(&dice, 1, "test", "cuts");
	for (size_t round = 0; round < 500; round++) {
		char *text = strdup(uris[_i][0]);
		struct uri_mask mask = {};

		for (size_t at = 0, n; at < len; at += n) {
			n = round ? 1 + (size_t)prng_below(&dice, 1 + round % len) : len;
			n = n < len - at ? n : len - at;
			uri_mask(&mask, (uint8_t *)text + at, n);
		}
		ck_assert_str_eq(text, uris[_i][1]);
		ck_assert(uri_mask_is_idle(&mask));
		free(text);
	}
}
END_TEST

/* ---- free text ---- */

static void assert_hides(const char *text, enum sim_text_kind kind, const char *expected)
{
	char *hidden = sim_secret_hide(text, kind);

	ck_assert_str_eq(hidden, expected);
	free(hidden);
}

static const char *new_mark(void)
{
	static char mark[40];
	static unsigned n;

	snprintf(mark, sizeof(mark), MARK "%03u", n++);
	return mark;
}

START_TEST(each_secret_argument_of_each_command_becomes_known)
{
	const struct sim_verb *verbs;
	const size_t n = sim_verbs(&verbs);
	size_t found = 0;

	for (const struct sim_verb *v = verbs; v < verbs + n; v++) {
		for (unsigned i = 0; i < sim_verb_args(v); i++) {
			const char *args[SIM_ARGS_MAX] = {};
			char line[200];

			if (v->args[i].type != SIM_ARG_TEXT || !sounds_secret(v->args[i].name))
				continue;
			args[i] = new_mark();
			sim_verb_check(v, args, nullptr, nullptr, nullptr, &(struct sim_error){});
			assert_hides(args[i], SIM_TEXT_PROSE, SIM_HIDDEN);
			snprintf(line, sizeof(line), "%s %s%s x", v->name,
				 v->args[i].use < SIM_OPTION ? "" : "--",
				 v->args[i].use < SIM_OPTION ? "ada" : v->args[i].name);
			ck_assert_msg(shell_line_has_secret(line), "%s", line);
			found++;
		}
	}
	ck_assert_uint_ge(found, 8);
}
END_TEST

static void assert_option_is_secret(const struct admin_kind *kind, const char *name)
{
	struct admin_object object = { .kind = kind };
	const char *mark = new_mark();

	ck_assert_msg(admin_take_option(&object, name, strlen(name), mark), "%s", name);
	assert_hides(mark, SIM_TEXT_PROSE, SIM_HIDDEN);
}

START_TEST(each_secret_option_of_admin_becomes_known)
{
	static const char *const extras[][2] = {
#define EXTRA(type, key, value, help) { type, key },
#include "sim/admin/field.def"
#undef EXTRA
	};
	size_t found = 0;

	for (size_t i = 0; admin_kind_at(i); i++)
		for (const struct admin_column *c = admin_kind_at(i)->columns; c->name; c++)
			if (c->type == ADMIN_SECRET && strcmp(c->name, "file") != 0) {
				assert_option_is_secret(admin_kind_at(i), c->name);
				found++;
			}
	ck_assert_uint_ge(found, 4);
	for (size_t i = 0; i < COUNT(extras); i++)
		if (sounds_secret(extras[i][1]))
			assert_option_is_secret(admin_kind(extras[i][0]), extras[i][1]);
	assert_option_is_secret(admin_kind("applicationuser"), "passw");
	ck_assert(shell_line_has_secret("admin change applicationuser ivr --pas x"));
	ck_assert(!shell_line_has_secret("admin change phone SEP1 --pool x"));
}
END_TEST

START_TEST(each_secret_field_of_a_topology_has_a_secret_name)
{
	size_t found = 0;

	for (const struct topology_field *f = topology_fields; f->name; f++) {
		if (!sounds_secret(f->name))
			continue;
		ck_assert_msg(sim_secret_is_name(f->name, strlen(f->name)), "%s", f->name);
		found++;
	}
	ck_assert_uint_ge(found, 5);
}
END_TEST

START_TEST(a_value_is_hidden_by_the_name_in_front_of_it)
{
	static const char *const cases[][2] = {
		{ "a --db-password x,y b", "a --db-password *** b" },
		{ "--token=x --password 'x y' --password -",
		  "--token=*** --password '***' --password -" },
		{ "ccm1;login=ivr;passwd=x;appinfo=a", "ccm1;login=ivr;passwd=***;appinfo=a" },
		{ "{\"apiToken\": \"x\\\"y\", \"n\": 1}", "{\"apiToken\": \"***\", \"n\": 1}" },
		{ "Password = x\nPIN: 12", "Password = ***\nPIN: ***" },
		{ "<axl:pin>12</axl:pin> <password>x</password> a",
		  "<axl:pin>***</axl:pin> <password>***</password> a" },
		{ "https://me:x@host:8443/ http://host:80/",
		  "https://me:***@host:8443/ http://host:80/" },
		{ "<sip:me:x@host:5060> SIPS:me:x@host ldap://me:x@host <sip:host:5060>,<sip:a@b>",
		  "<sip:me:***@host:5060> SIPS:me:***@host ldap://me:***@host "
		  "<sip:host:5060>,<sip:a@b>" },
		{ "curl -u me:x; sipp -ap x -p 5060 && a -p x",
		  "curl -u me:*** sipp -ap *** -p 5060 && a -p ***" },
		{ "Authorization: Basic bWU6eA==", "Authorization: Basic ********" },
		{ "PWD=/home bypass=1 PASSWORD_FILE=f", "PWD=/home bypass=1 PASSWORD_FILE=f" },
	};

	for (size_t i = 0; i < COUNT(cases); i++)
		assert_hides(cases[i][0], SIM_TEXT_OUTPUT, cases[i][1]);
}
END_TEST

START_TEST(a_program_cannot_print_a_password_in_another_form)
{
	sim_secret_add("p\"w/\u00e9 1234");
	assert_hides("p\\\"w/\\u00E9 1234 p%22w%2F%C3%A9%201234 7022772fc3a92031323334",
		     SIM_TEXT_OUTPUT, "*** *** ***");
	/* The base64 of the password after "", "a" and "a:". */
	assert_hides("cCJ3L8OpIDEyMzQ= YXAidy/DqSAxMjM0 YTpwIncvw6kgMTIzNA==", SIM_TEXT_OUTPUT,
		     "***Q= YX*** YTp***A==");
}
END_TEST

START_TEST(a_password_is_hidden_however_it_is_escaped)
{
	static const char *const forms[] = {
		"Zq/<\\u00fc\\ud83d\\ude00'",		    /* Python's JSON */
		"Zq\\/\\u003C\\u00FC\\uD83D\\uDE00\\u0027", /* that of other languages */
		"Zq/<\\xc3\\xbc\\xf0\\x9f\\x98\\x80\\'",    /* bytes */
		"Zq/<\\xfc\\U0001f600'",		    /* ascii() */
		"Zq/<\\\\u00fc\\\\ud83d\\\\ude00\\'",	    /* JSON in a string */
	};
	static const char invalid[] = "\\u0000 \\ud83d \\xc3\\x \\Uffffffff \\u12 \\";
	char text[100];

	sim_secret_add("Zq/<\u00fc\U0001f600'");
	for (size_t i = 0; i < COUNT(forms); i++) {
		snprintf(text, sizeof(text), "\\u00e9\\n%s\\t.", forms[i]);
		assert_hides(text, SIM_TEXT_OUTPUT, "\\u00e9\\n***\\t.");
		assert_hides(text, SIM_TEXT_PROSE, "\\u00e9\\n***\\t.");
	}
	assert_hides(invalid, SIM_TEXT_OUTPUT, invalid);
}
END_TEST

START_TEST(a_weak_password_does_not_spoil_other_text)
{
	sim_secret_add("wrong");
	sim_secret_add("4711");
	sim_secret_add("ivr");
	sim_secret_exempt("ivr");
	assert_hides("ivr has a wrong password, 'wrong'; 4711 of 147110", SIM_TEXT_PROSE,
		     "ivr has a wrong password, '***'; *** of 147110");
	assert_hides("login ivr wrong, wrongly", SIM_TEXT_OUTPUT, "login ivr ***, wrongly");
}
END_TEST

START_TEST(a_scenario_shows_no_piece_or_escaped_form_of_a_password)
{
	char *hidden;

	sim_secret_add("first-second");
	sim_secret_add("third\"fourth");
	hidden = sim_secret_hide_lua(
		"a = 'first' .. [[-second]] b = \"\\116hird\\\"fourth\" c = 'kept'\n"
		"d = { password = 'x', '--password ' .. a }");
	ck_assert_str_eq(hidden, "a = \"***\" .. \"***\" b = \"***\" c = 'kept'\n"
				 "d = { password = '***', '--password ' .. a }");
	free(hidden);
}
END_TEST

START_TEST(a_scenario_shows_no_value_of_a_table_of_passwords)
{
	char *hidden = sim_secret_hide_lua(
		"local PINS <const> = { prod = 'Tab1', ['qa'] = { 'Tab2', [[Tab3]] } }\n"
		"secrets = { user = 'ada', db = env('NAME') or 'Tab4' } passwords.a = 'Tab5'\n"
		"phones = { '1001' }");

	ck_assert_str_eq(
		hidden,
		"local PINS <const> = { prod = '***', ['qa'] = { '***', [[***]] } }\n"
		"secrets = { user = 'ada', db = env('NAME') or '***' } passwords.a = '***'\n"
		"phones = { '1001' }");
	free(hidden);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(each_secret_field_of_each_signal_is_masked),
		SUITE_CASE(a_password_loses_its_length_unless_that_is_why_it_is_refused),
		SUITE_CASE(a_truncated_signal_keeps_no_part_of_its_password),
		SUITE_LOOP(credentials_are_masked_however_a_stream_is_cut, 0, COUNT(sip)),
		SUITE_LOOP(a_password_in_a_uri_is_masked_however_a_stream_is_cut, 0, COUNT(uris)),
		SUITE_CASE(each_secret_argument_of_each_command_becomes_known),
		SUITE_CASE(each_secret_option_of_admin_becomes_known),
		SUITE_CASE(each_secret_field_of_a_topology_has_a_secret_name),
		SUITE_CASE(a_value_is_hidden_by_the_name_in_front_of_it),
		SUITE_CASE(a_program_cannot_print_a_password_in_another_form),
		SUITE_CASE(a_password_is_hidden_however_it_is_escaped),
		SUITE_CASE(a_weak_password_does_not_spoil_other_text),
		SUITE_CASE(a_scenario_shows_no_piece_or_escaped_form_of_a_password),
		SUITE_CASE(a_scenario_shows_no_value_of_a_table_of_passwords),
	};

	return suite_main(argc, argv, "unit/test_secret", cases, COUNT(cases));
}
