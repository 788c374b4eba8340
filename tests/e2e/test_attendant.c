/* The attendant's console as whoever answers for a company has it before him: in a browser. */
#include "tests/lib/browser.h"
#include "tests/lib/http.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char address[200]; /* "http://127.0.0.1:PORT/#TOKEN" */

/* ada 1002, ben 1003, cleo 1004 ... and rita, whose page it is. */
#define PHONE(n, what) ck_assert_int_eq(rehome_run("phone SEP00000000000" n " " what), 0)

static void set_up(void)
{
	rehome_set_up();
	ck_assert_msg(rehome_run("up reception") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("status"), 0);
	ck_assert_msg(strstr(rehome_output, "rehome attendant rita page") != NULL, "%s",
		      rehome_output);
	ck_assert_int_eq(rehome_run("attendant rita page"), 0);
	ck_assert_int_eq(sscanf(rehome_output, "%199s", address), 1);
}

/* What somebody reads there, without line breaks. */
static void reads(const char *selector, const char *text)
{
	char script[500];

	snprintf(script, sizeof(script),
		 "[...document.querySelectorAll('%s')].some(e => "
		 "e.innerText.replace(/\\s+/g, ' ').includes('%s'))",
		 selector, text);
	browser_shows(script);
}

/* Its queue takes calls, and she can take them. */
static void serves(void)
{
	reads("#service .r0", "your phone at ccm");
	reads("#service .r0", "queue at ccm");
}

static void set_up_browser(void)
{
	set_up();
	browser_begin();
	browser_size(1280, 800);
	browser_open(address);
	browser_shows("document.querySelectorAll('#lines .idle').length === 6");
	serves();
}

static void tear_down_browser(void)
{
	browser_end();
	rehome_tear_down();
}

/* ---- callers ------------------------------------------------------------------------------- */

START_TEST(app_05_a_caller_waits_is_taken_with_a_key_and_put_through_by_name)
{
	ck_assert_int_eq(
		rehome_run("admin add enduser grace --lastname Hopper --devices SEP000000000008"),
		0);
	PHONE("2", "call 5000");
	reads("#waiting .call", "Ada Lovelace 1002");
	reads("#lines .busy", "Ada Lovelace 1002 busy, in your queue");
	ck_assert_str_eq(browser_ask("document.title"), "(1) Attendant console");
	browser_keep("attendant-waiting");
	browser_press("t");
	reads("#calls .connected", "Ada Lovelace 1002 connected");
	reads("#waiting", "Nobody is waiting.");
	browser_press("/");
	browser_type("okri");
	browser_shows("document.querySelectorAll('#lines .who').length === 1");
	browser_keep("attendant-found");
	browser_press("Enter");
	reads("#lines .rings", "Ben Okri 1003 ringing, from Ada Lovelace");
	rehome_press(3, "answer");
	reads("#lines .busy", "Ben Okri 1003 busy, with Ada Lovelace");
	reads("#calls", "No calls.");
	PHONE("4", "call 5000");
	reads("#waiting .call", "Cleo Laine 1004");
	browser_press("t"); /* no letter of the search any more */
	reads("#calls .connected", "Cleo Laine 1004 connected");
	/* Whose line is not watched is in the directory, which has yet to answer. */
	browser_press("/");
	browser_type("hopper");
	browser_press("Enter");
	reads("#said", "1004 is sent on");
	reads("#lines .busy", "Cleo Laine 1004 busy, with Hopper");
}
END_TEST

START_TEST(app_05_a_colleague_is_asked_first_and_a_caller_held_and_parked_by_clicks)
{
	PHONE("2", "call 5000");
	reads("#waiting .call", "Ada Lovelace 1002");
	browser_click("#waiting .good");
	reads("#calls .connected", "Ada Lovelace 1002 connected");
	browser_click("#calls [data-key^=hold]");
	reads("#calls .onhold", "Ada Lovelace 1002 on hold");
	browser_press("h");
	reads("#calls .connected", "Ada Lovelace 1002 connected");
	browser_click("[aria-label=\"Consult Eve Curie\"]");
	reads("#calls .call", "Eve Curie 1006 ringing");
	rehome_press(6, "answer");
	reads("#calls .connected", "Eve Curie 1006 connected");
	browser_keep("attendant-asked");
	browser_click("#calls [data-key^=connect]");
	reads("#lines .busy", "Eve Curie 1006 busy, with Ada Lovelace");
	reads("#calls", "No calls.");
	PHONE("4", "call 5000");
	reads("#waiting .call", "Cleo Laine 1004");
	browser_press("t");
	reads("#calls .connected", "Cleo Laine 1004 connected");
	browser_press("p");
	reads("#said", "parked at 7700");
}
END_TEST

START_TEST(app_05_on_a_phone_who_waits_is_sent_on_without_being_taken)
{
	browser_size(360, 740);
	browser_dark(true);
	PHONE("2", "call 5000");
	reads("#waiting .call", "Ada Lovelace 1002");
	browser_click("#waiting [data-key^=send]");
	reads("#moving", "Choose a destination for Ada Lovelace 1002.");
	browser_keep("attendant-narrow");
	ck_assert_str_eq(browser_ask("document.documentElement.scrollWidth <= innerWidth"), "true");
	browser_press("Escape");
	browser_shows("document.getElementById('moving').hidden");
	browser_click("#waiting [data-key^=send]");
	browser_type("1006");
	browser_press("Enter");
	reads("#lines .rings", "Eve Curie 1006 ringing, from Ada Lovelace");
	reads("#said", "1002 is sent on");
	ck_assert_str_eq(
		browser_ask("document.getElementById('said').innerText.includes('nobody')"),
		"false");
}
END_TEST

/* ---- what may go wrong ------------------------------------------------------------------------ */

START_TEST(app_08_the_page_says_that_its_program_is_gone_and_goes_on_with_the_next_one)
{
	ck_assert_int_eq(rehome_run("kill app:rita"), 0);
	reads("#notice", "The console is not responding; reconnecting.");
	ck_assert_str_eq(browser_ask("document.querySelectorAll('#service .r0').length"), "0");
	browser_keep("attendant-gone");
	ck_assert_int_eq(rehome_run("start app:rita"), 0);
	browser_shows("document.getElementById('notice').hidden");
	serves();
	PHONE("2", "call 5000");
	reads("#waiting .call", "Ada Lovelace 1002");
	browser_press("t");
	reads("#calls .connected", "Ada Lovelace 1002 connected");
	rehome_talk(1);
	rehome_talk(2);
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 0);
	reads("#service .r1", "your phone is out of service");
	reads("#calls .call", "You can keep talking. Hang up on the phone.");
	browser_keep("attendant-voice-only");
}
END_TEST

START_TEST(app_08_without_a_ctimanager_the_page_says_what_can_be_done_at_the_phone)
{
	PHONE("2", "call 1001");
	reads("#calls .call", "Ada Lovelace 1002 incoming");
	browser_press("a");
	reads("#calls .connected", "Ada Lovelace 1002 connected");
	browser_press("h");
	reads("#calls .onhold", "Ada Lovelace 1002 on hold");
	PHONE("3", "call 1001");
	reads("#calls .accepted", "Ben Okri 1003 incoming");
	ck_assert_int_eq(rehome_run("kill ccm1:ctimanager"), 0);
	ck_assert_int_eq(rehome_run("kill ccm2:ctimanager"), 0);
	reads("#service .r1", "no CTIManager: reconnecting");
	reads("#lines .unknown", "Eve Curie 1006 unknown");
	reads("#calls .onhold", "Resume the call on the phone.");
	reads("#calls .accepted", "Answer on the phone.");
}
END_TEST

START_TEST(app_05_a_caller_who_was_given_a_name_meanwhile_is_called_by_it)
{
	PHONE("8", "call 5000");
	reads("#waiting .call", "1008");
	PHONE("8", "hangup");
	reads("#waiting", "Nobody is waiting.");
	browser_press("/");
	browser_type("özg");
	browser_press("Enter");
	reads("#notice", "No matches for \"özg\".");
	browser_press("Escape");
	ck_assert_int_eq(
		rehome_run("admin add enduser ozge --lastname Özgün --devices SEP000000000008"), 0);
	PHONE("8", "call 5000");
	reads("#waiting .call", "Özgün 1008");
	browser_press("/");
	browser_type("özg");
	reads("#found .who", "Özgün 1008");
}
END_TEST

START_TEST(app_05_a_double_click_takes_one_caller)
{
	PHONE("2", "call 5000");
	PHONE("3", "call 5000");
	reads("#waiting .call", "Ben Okri 1003");
	browser_click("#waiting .good");
	reads("#calls .connected", "Ada Lovelace 1002 connected");
	browser_shows("state.waiting.length === 1");
	browser_ask("(window.acted = 0, window.act = () => window.acted++)");
	browser_click_again(); /* where the button for the next one is now */
	ck_assert_str_eq(browser_ask("acted"), "0");
	browser_click("#waiting .good");
	ck_assert_str_eq(browser_ask("acted"), "1");
}
END_TEST

/* By another click, at another page. */
START_TEST(app_05_who_takes_a_caller_that_is_taken_already_is_told_so)
{
	PHONE("2", "call 5000");
	PHONE("3", "call 5000");
	reads("#waiting .call", "Ben Okri 1003");
	browser_ask("(() => { const c = state.waiting[0].id; act('take', c); act('take', c); })()");
	reads("#calls .connected", "Ada Lovelace 1002 connected");
	reads("#said", "take: that caller waits no longer");
	reads("#waiting .call", "Ben Okri 1003");
}
END_TEST

START_TEST(names_with_markup_are_shown_and_not_run)
{
	static const char name[] = "<img src=x onerror=alert(1)>";

	ck_assert_msg(rehome_run("admin add enduser mallory --lastname '%s' --devices "
				 "SEP000000000007",
				 name) == 0,
		      "%s", rehome_output);
	PHONE("7", "call 5000");
	reads("#waiting .call", name);
	browser_press("t");
	reads("#calls .call", name);
	reads("#said", name);
	browser_press("/");
	browser_type("<img");
	reads("#found .who", name);
	ck_assert_str_eq(browser_ask("document.querySelectorAll('img').length"), "0");
}
END_TEST

/* What a program that is no page of ours sends. */
static void asks(const char *token, const char *body)
{
	char words[600];
	unsigned port;

	ck_assert_int_eq(sscanf(address, "http://127.0.0.1:%u", &port), 1);
	snprintf(words, sizeof(words),
		 "POST /do HTTP/1.1\r\nHost: 127.0.0.1:%u\r\nConnection: close\r\n"
		 "X-Rehome-Token: %s\r\nContent-Length: %zu\r\n\r\n%s",
		 port, token, strlen(body), body);
	http_ask((uint16_t)port, words, NULL);
}

START_TEST(app_05_who_takes_a_caller_when_nobody_waits_is_told_so)
{
	while (rehome_run("attendant rita take") == 1 && !rehome_said("nobody waits"))
		ck_assert(rehome_said("out of service")); /* her phone, not yet there */
	rehome_says("nobody waits");
}
END_TEST

START_TEST(who_has_not_the_token_does_nothing_and_bad_requests_are_told_why)
{
	static const struct {
		const char *body, *answer;
	} bad[] = {
		{ "take", "a request is a JSON object" },
		{ "{\"verb\":\"forward\"}",
		  "the console has no command 'forward'; valid choices: answer, call, find, "
		  "hangup, hold, park, redirect, retrieve, take, transfer" },
		{ "{\"verb\":\"take\",\"call\":\"x\"}", "take: there is no call 'x'" },
		{ "{\"verb\":\"call\",\"to\":\"ada\"}",
		  "call: a number has at most 50 characters: digits, *, # and +" },
		{ "{\"verb\":\"call\",\"to\":\"\"}",
		  "call: a number has at most 50 characters: digits, *, # and +" },
	};
	const char *token = strchr(address, '#') + 1;

	PHONE("2", "call 5000");
	asks("0123456789abcdef0123456789abcdef", "{\"verb\":\"take\"}");
	rehome_says("HTTP/1.1 403 ");
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
		asks(token, bad[i].body);
		rehome_says("HTTP/1.1 400 ");
		rehome_says(bad[i].answer);
	}
	ck_assert_int_eq(rehome_run("attendant rita history"), 0);
	rehome_says("no calls yet");
	asks(token, "{\"verb\":\"take\"}");
	rehome_says("HTTP/1.1 202 ");
}
END_TEST

#define PAGE(t) SUITE_CASE_WITH(t, set_up_browser, tear_down_browser)
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		PAGE(app_05_a_caller_waits_is_taken_with_a_key_and_put_through_by_name),
		PAGE(app_05_a_colleague_is_asked_first_and_a_caller_held_and_parked_by_clicks),
		PAGE(app_05_on_a_phone_who_waits_is_sent_on_without_being_taken),
		PAGE(app_08_the_page_says_that_its_program_is_gone_and_goes_on_with_the_next_one),
		PAGE(app_08_without_a_ctimanager_the_page_says_what_can_be_done_at_the_phone),
		PAGE(app_05_a_caller_who_was_given_a_name_meanwhile_is_called_by_it),
		PAGE(app_05_a_double_click_takes_one_caller),
		PAGE(app_05_who_takes_a_caller_that_is_taken_already_is_told_so),
		PAGE(names_with_markup_are_shown_and_not_run),
		CASE(app_05_who_takes_a_caller_when_nobody_waits_is_told_so),
		CASE(who_has_not_the_token_does_nothing_and_bad_requests_are_told_why),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_attendant", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
