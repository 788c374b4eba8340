#include "sim/report/failure.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/program.h"
#include "sim/phone/registration.h"
#include "sim/report/json.h"
#include "sim/report/report_private.h"
#include "tests/lib/suite.h"

#define N(a)  (sizeof(a) / sizeof((a)[0]))
#define MS(n) ((int64_t)(n)*1000000)

static const struct sdl_pid cm = { .node = 1, .app = 100, .type = CM_DA, .inst = 1 };
static const struct sdl_pid cm2 = { .node = 2, .app = 100, .type = CM_DA, .inst = 1 };
static const struct sdl_pid phone = { .node = 101, .app = 300, .type = 10, .inst = 3 };
static const struct sdl_pid app = { .node = 102, .app = 400, .type = 4, .inst = 1 };

static struct sdl_record *record;
static uint64_t seq;
static char path[64];
static char why[300];
static char *page;

static void setup(void)
{
	int fd;

	strcpy(path, "/tmp/rehome-test-report-XXXXXX");
	fd = mkstemp(path);
	ck_assert_int_ge(fd, 0);
	close(fd);
	record = sdl_record_new(1 << 20);
	seq = 0;
}

static void teardown(void)
{
	sdl_record_destroy(&record);
	unlink(path);
	free(page);
	page = NULL;
}

/* ---- a record by hand ---------------------------------------------------------------------- */
static struct sdl_record_entry entry(enum sdl_record_kind kind, int64_t at_ns, struct sdl_pid self)
{
	return (struct sdl_record_entry){ .kind = (uint8_t)kind,
					  .node = self.node,
					  .app = self.app,
					  .time_ns = at_ns,
					  .seq = ++seq,
					  .to = self,
					  .from = self };
}

static void text(enum sdl_record_kind kind, int64_t at_ns, struct sdl_pid self, const char *words)
{
	struct sdl_record_entry e = entry(kind, at_ns, self);

	sdl_record_append(record, &e, words, strlen(words));
}

static void message(enum sdl_record_kind kind, int64_t at_ns, struct sdl_pid from,
		    struct sdl_pid to, uint16_t number, const void *msg)
{
	struct sdl_record_entry e = entry(kind, at_ns, kind == SDL_REC_OUT ? from : to);
	uint8_t bytes[1000];
	int64_t len = sdl_pack(number, msg, bytes, sizeof(bytes));

	ck_assert_int_ge(len, 0);
	e.from = from;
	e.to = to;
	e.number = number;
	e.tag.origin = from;
	e.tag.seq = 7;
	sdl_record_append(record, &e, bytes, (size_t)len);
}

/* Sent, and handled 2 ms later. */
static void across(int64_t at_ns, struct sdl_pid from, struct sdl_pid to, uint16_t number,
		   const void *msg)
{
	message(SDL_REC_OUT, at_ns, from, to, number, msg);
	message(SDL_REC_IN, at_ns + MS(2), from, to, number, msg);
}

static void registered(int64_t at_ns, struct sdl_pid where)
{
	uint32_t group[] = { 1, 2 };
	DaRegistration r = DA_REGISTRATION__INIT;

	r.device = (char *)"SEP000000000001";
	r.kind = DEVICE_KIND__DEVICE_SCCP_PHONE;
	r.group = group;
	r.n_group = N(group);
	message(SDL_REC_SIGNAL, at_ns, where, where, SIG_DaRegisterReq, &r);
}

static void unregistered(int64_t at_ns, struct sdl_pid where)
{
	DaUnregister u = DA_UNREGISTER__INIT;

	u.device = (char *)"SEP000000000001";
	message(SDL_REC_SIGNAL, at_ns, where, where, SIG_DaUnregisterReq, &u);
}

static void device_event(int64_t at_ns, uint16_t number, uint32_t node, uint32_t cause)
{
	DeviceEvent e = DEVICE_EVENT__INIT;

	e.device_handle = UINT64_C(1) << 32 | 9;
	e.device = (char *)"SEP000000000001";
	e.has_node = node > 0;
	e.node = node;
	e.has_cause = cause > 0;
	e.cause = (OutOfServiceCause)cause;
	across(at_ns, (struct sdl_pid){ .node = 1, .app = 200, .type = 11, .inst = 1 }, app, number,
	       &e);
}

/* ---- the page ------------------------------------------------------------------------------ */
static const struct sim_report_program programs[] = {
	{ 1, 100, "ccm1:callmanager" }, { 2, 100, "ccm2:callmanager" },
	{ 1, 200, "ccm1:ctimanager" },	{ 101, 300, "phones" },
	{ 102, 400, "app:ivr" },
};

static struct sim_report plain_report(void)
{
	static const char *const nodes[] = { "ccm1", "ccm2" };

	return (struct sim_report){ .title = "story",
				    .host = "virtual",
				    .seed = 18446744073709551615u,
				    .nodes = nodes,
				    .nodes_n = N(nodes),
				    .repeat = "rehome run story.lua --seed 1",
				    .programs = programs,
				    .programs_n = N(programs),
				    .records = (const struct sdl_record *const *)&record,
				    .records_n = 1 };
}

static void write_report(const struct sim_report *report)
{
	FILE *f;
	size_t size;

	ck_assert_msg(sim_report_write(report, path, why, sizeof(why)) == 0, "%s", why);
	f = fopen(path, "r");
	ck_assert_ptr_nonnull(f);
	fseek(f, 0, SEEK_END);
	size = (size_t)ftell(f);
	rewind(f);
	free(page);
	page = calloc(1, size + 1);
	ck_assert_uint_eq(fread(page, 1, size, f), size);
	fclose(f);
}

/* From `from` on to the first `to`, in the page's data. */
static const char *part(const char *from, const char *to)
{
	static char found[20000];
	const char *data = strstr(page, "id=\"data\">");
	const char *a = data ? strstr(data, from) : NULL;
	const char *b = a ? strstr(a + strlen(from), to) : NULL;

	ck_assert_msg(b && b - a < (long)sizeof(found), "no %s..%s", from, to);
	memcpy(found, a, (size_t)(b - a));
	found[b - a] = '\0';
	return found;
}

/* How many of these kinds there are among the rows. */
static int rows_of(int kind)
{
	char all[20000];
	int n = 0;

	snprintf(all, sizeof(all), "%s", part("\"k\":[", "]") + strlen("\"k\":["));
	for (char *k = strtok(all, ","); k; k = strtok(NULL, ","))
		n += atoi(k) == kind;
	return n;
}

START_TEST(an_empty_run_makes_a_page_that_loads_nothing)
{
	struct sim_report report = plain_report();

	write_report(&report);
	ck_assert_int_eq(strncmp(page, "<!DOCTYPE html>", 15), 0);
	ck_assert_ptr_nonnull(strstr(page, "default-src 'none'"));
	ck_assert_ptr_null(strstr(page, " src="));
	ck_assert_ptr_null(strstr(page, "url("));
	ck_assert_ptr_null(strstr(page, "@import"));
	ck_assert_ptr_null(strstr(page, "@@"));
	ck_assert_ptr_nonnull(strstr(page, "rehome run story.lua --seed 1"));
	ck_assert_ptr_nonnull(strstr(page, "\"seed\":\"18446744073709551615\""));
}
END_TEST

START_TEST(names_with_markup_in_them_are_shown_and_never_run)
{
	struct sim_report report = plain_report();
	struct sim_report_line told = { MS(1), "</script><script>alert(1)</script>" };
	struct sim_report_verdict v = { .clause = "<b>CMF-01</b>",
					.file = "<img src=x onerror=alert(1)>",
					.text = "a\"b\\c\n\xff\xe2\x80\xa8",
					.took_ns = -1 };

	report.title = "<i>&'\"";
	report.narration = &told;
	report.narration_n = 1;
	report.verdicts = &v;
	report.verdicts_n = 1;
	text(SDL_REC_LABEL, MS(1), phone, "<svg onload=alert(1)>");
	across(MS(2), phone, cm, SIG_StationKeepAlive, NULL);
	write_report(&report);
	ck_assert_ptr_null(strstr(page, "<script>alert"));
	ck_assert_ptr_null(strstr(page, "<svg"));
	ck_assert_ptr_null(strstr(page, "<img"));
	ck_assert_ptr_null(strstr(page, "<b>CMF"));
	ck_assert_ptr_nonnull(strstr(page, "<title>&#60;i&#62;&#38;&#39;&#34; - Rehome"));
	ck_assert_ptr_nonnull(strstr(page, "\\u003c/script\\u003e\\u003cscript\\u003ealert(1)"));
	ck_assert_ptr_nonnull(strstr(page, "a\\\"b\\\\c\\n\xef\xbf\xbd\\u2028"));
}
END_TEST

START_TEST(a_signal_is_one_row_where_it_was_handled_and_tells_how_long_it_took)
{
	struct sim_report report = plain_report();
	StationOpenReceiveChannel open = STATION_OPEN_RECEIVE_CHANNEL__INIT;

	open.call_reference = 17;
	text(SDL_REC_LABEL, 0, phone, "SEP000000000001");
	across(MS(5), cm, phone, SIG_StationOpenReceiveChannel, &open);
	write_report(&report);
	ck_assert_str_eq(part("\"k\":[", "]"), "\"k\":[0");
	ck_assert_str_eq(part("\"t\":[", "]"), "\"t\":[7000000");
	ck_assert_str_eq(part("\"l\":[", "]"), "\"l\":[2000000");
	ck_assert_ptr_nonnull(strstr(page, "\"call_reference=17\""));
	ck_assert_ptr_nonnull(strstr(page, "\"SEP000000000001\""));
}
END_TEST

START_TEST(what_was_never_handled_not_sent_or_discarded_is_told_apart)
{
	struct sim_report report = plain_report();

	message(SDL_REC_OUT, MS(1), phone, cm, SIG_StationUnregister, NULL);
	across(MS(2), phone, cm, SIG_StationUnregister, NULL);
	message(SDL_REC_LOST, MS(9), phone, cm, SIG_StationUnregister, NULL);
	message(SDL_REC_UNEXPECTED, MS(10), phone, cm, SIG_StationOffHook, NULL);
	text(SDL_REC_MALFORMED, MS(11), cm, "frame of a wrong version");
	write_report(&report);
	ck_assert_int_eq(rows_of(0), 1);
	ck_assert_int_eq(rows_of(2), 1);
	ck_assert_int_eq(rows_of(3), 1);
	ck_assert_int_eq(rows_of(4), 2);
	ck_assert_ptr_nonnull(strstr(page, "\"frame of a wrong version\""));
}
END_TEST

START_TEST(a_relayed_signal_crosses_the_network_once)
{
	struct sim_report report = plain_report();
	const struct sdl_pid station = { .node = 1, .app = 100, .type = 10, .inst = 4 };

	across(MS(1), phone, cm, SIG_StationUnregister, NULL);
	message(SDL_REC_IN, MS(4), phone, station, SIG_StationUnregister, NULL);
	across(MS(5), phone, station, SIG_StationUnregister, NULL); /* sent a second time */
	write_report(&report);
	ck_assert_str_eq(part("\"k\":[", "]"), "\"k\":[0,1,0");
}
END_TEST

START_TEST(an_event_is_shown_as_lost_only_if_the_application_has_an_event_log)
{
	struct sim_report report = plain_report();

	if (_i)
		text(SDL_REC_LABEL, MS(9), app, "ivr");
	message(SDL_REC_OUT, MS(1), cm, app, SIG_ProviderInService, NULL);
	write_report(&report);
	ck_assert_int_eq(rows_of(0), !_i);
	ck_assert_int_eq(rows_of(2), _i);
}
END_TEST

START_TEST(what_was_sent_to_a_program_that_started_anew_is_not_taken_for_what_it_handles)
{
	struct sim_report report = plain_report();

	message(SDL_REC_OUT, MS(1), phone, cm, SIG_StationUnregister, NULL);
	text(SDL_REC_START, MS(5), cm, "ccm1");
	across(MS(8), phone, cm, SIG_StationUnregister, NULL);
	write_report(&report);
	ck_assert_str_eq(part("\"k\":[", "]"), "\"k\":[2,10,0");
	ck_assert_str_eq(part("\"l\":[", "]"), "\"l\":[0,-1,2000000");
}
END_TEST

START_TEST(keepalives_are_folded_between_two_other_things)
{
	struct sim_report report = plain_report();

	for (int i = 0; i < 10; i++) {
		across(MS(10 * i), phone, cm, SIG_StationKeepAlive, NULL);
		message(SDL_REC_SIGNAL, MS(10 * i + 3), cm, cm, SIG_T302Timer, NULL);
		across(MS(10 * i + 4), cm, phone, SIG_StationKeepAliveAck, NULL);
	}
	text(SDL_REC_FAULT, MS(200), cm, "freeze ccm1:callmanager");
	message(SDL_REC_OUT, MS(210), phone, cm, SIG_StationKeepAlive, NULL);
	write_report(&report);
	ck_assert_int_eq(rows_of(5), 2);
	ck_assert_int_eq(rows_of(0), 0);
	/* ten of each were handled; the last one never was */
	ck_assert_ptr_nonnull(strstr(part("\"folds\":[", "]],"), ",3,0,10,0,"));
	ck_assert_ptr_nonnull(strstr(part("\"folds\":[", "]],"), ",0,3,10,0]"));
	ck_assert_ptr_nonnull(strstr(part("\"folds\":[", "\"devices\""), ",3,0,0,1]"));
}
END_TEST

START_TEST(media_from_a_program_to_itself_arrives_too)
{
	struct sim_report report = plain_report();
	struct sdl_pid media = { .node = 101, .app = 300, .type = ENDPOINT_MEDIA, .inst = 1 };
	MediaTick tick = MEDIA_TICK__INIT;

	message(SDL_REC_OUT, MS(1), phone, media, SIG_MediaTick, &tick);
	message(SDL_REC_SIGNAL, MS(2), phone, media, SIG_MediaTick, &tick);
	write_report(&report);
	ck_assert_ptr_nonnull(strstr(part("\"folds\":[", "\"devices\""), ",3,3,1,0]"));
}
END_TEST

START_TEST(a_fault_is_drawn_on_the_programs_that_it_struck)
{
	struct sim_report report = plain_report();
	struct sim_report_line listed[] = { { MS(30), "cut ccm1:callmanager ccm2:callmanager" },
					    { MS(20), "power_off ccm1" } };

	report.faults = listed;
	report.faults_n = N(listed);
	text(SDL_REC_START, 0, cm, "ccm1");
	text(SDL_REC_FAULT, MS(20), (struct sdl_pid){ .node = 254, .app = 900 }, "power_off ccm1");
	write_report(&report);
	ck_assert_int_eq(rows_of(6), 2);
	/* power_off: both programs of the node; cut: between two */
	ck_assert_str_eq(part("\"faults\":[", "],\n"), "\"faults\":[[1,[0,2],[]],[6,[0],[1]]");
	/* up, then down */
	ck_assert_ptr_nonnull(strstr(part("\"programs\":[", "\"processes\""), "[0,1,20000000,0]"));
}
END_TEST

START_TEST(a_device_has_its_timeline_from_registration_to_failover_to_rehome)
{
	struct sim_report report = plain_report();

	registered(MS(10), cm);
	device_event(MS(12), SIG_DeviceInService, 1, 0);
	text(SDL_REC_FAULT, MS(100), cm, "kill ccm1:callmanager");
	device_event(MS(101), SIG_DeviceOutOfService, 0, 1001);
	registered(MS(120), cm2);
	device_event(MS(121), SIG_DeviceInService, 2, 0);
	unregistered(MS(200), cm2);
	registered(MS(210), cm);
	write_report(&report);
	const char *d = part("\"devices\":[", "]],\n\"rows\"");

	/* registered at 1, then 2, then 1 again, to the end; times are from the first entry on */
	ck_assert_ptr_nonnull(strstr(d, "[-1,[0,90000000,0,1,0,110000000,190000000,0,2,0,"
					"200000000,200000000,0,1,0]]"));
	/* app:ivr: in service, out of service with a cause, in service at 2 */
	ck_assert_ptr_nonnull(strstr(d, "[4,[4000000,93000000,1,1,0,93000000,113000000,2,0,"));
	ck_assert_ptr_nonnull(strstr(page, "\"CALLMANAGER_FAILURE\""));
	/* failed over to 2, rehomed to 1 */
	ck_assert_ptr_nonnull(strstr(d, "[110000000,1,2,0,200000000,2,1,1"));
}
END_TEST

static void state_is(const struct sim_report *report, const char *wanted)
{
	const struct sim_report_concern concern = { .device = "SEP000000000001" };
	struct sim_report_failure failure;

	sim_report_failure(report, &concern, &failure);
	ck_assert_str_eq(failure.state, wanted);
	free(failure.last);
	free(failure.state);
	free(failure.ladder);
}

/* Times are those of the events beside it, whatever the first record is. */
START_TEST(cmf_17_after_a_partition_the_state_tells_who_has_the_device_still)
{
	struct sim_report report = plain_report();

	report.from_ns = MS(1000);
	registered(MS(1010), cm);
	registered(MS(1120), cm2);
	state_is(&report, "SEP000000000001: registered at ccm1 since 0.010 s; "
			  "registered at ccm2 since 0.120 s\n"
			  "1 devices, 0 of them unregistered\n");
	unregistered(MS(1200), cm2);
	state_is(&report, "SEP000000000001: registered at ccm1 since 0.010 s\n"
			  "1 devices, 0 of them unregistered\n");
	unregistered(MS(1300), cm);
	state_is(&report, "SEP000000000001: unregistered since 0.300 s; last at ccm1\n"
			  "1 devices, 1 of them unregistered\n");
}
END_TEST

START_TEST(the_phone_itself_tells_where_it_is_registered)
{
	struct sim_report report = plain_report();
	StationRegisterAck ack = STATION_REGISTER_ACK__INIT;
	struct sdl_record_entry link = entry(SDL_REC_LINK, MS(30), phone);
	struct sdl_record_entry registers = entry(SDL_REC_STATE, MS(10), phone);
	struct sdl_record_entry gives_up = entry(SDL_REC_STATE, MS(50), phone);

	ack.keepalive_s = 30;
	ack.node = 1;
	text(SDL_REC_LABEL, 0, phone, "SEP000000000001");
	across(MS(8), cm, phone, SIG_StationRegisterAck, &ack);
	registers.state = PHONE_REGISTERED;
	sdl_record_append(record, &registers, NULL, 0);
	link.to = (struct sdl_pid){ .node = 1, .app = 100 };
	link.number = 2;
	sdl_record_append(record, &link, NULL, 0);
	gives_up.state = PHONE_UNREGISTERED;
	sdl_record_append(record, &gives_up, NULL, 0);
	write_report(&report);
	ck_assert_ptr_nonnull(
		strstr(part("\"devices\":[", "\"rows\""), "[3,[10000000,50000000,1,1,0,50000000"));
	ck_assert_ptr_nonnull(strstr(page, "\"link lost\""));
	ck_assert_ptr_nonnull(strstr(page, "\"LINK_SILENCE\""));
}
END_TEST

START_TEST(verdicts_come_with_clause_source_line_and_times)
{
	struct sim_report report = plain_report();
	struct sim_report_verdict v[] = {
		{ SIM_REPORT_PASSED, "CMF-01", "story.lua", 12, "CTIRP_5000 in service at ccm2",
		  NULL, MS(10000), MS(850), MS(2000), NULL },
		{ SIM_REPORT_FAILED, "CMF-06", "story.lua", 14, "OOS before IS",
		  "nothing of the kind", MS(10000), -1, MS(12000), NULL },
	};

	struct sim_report_clause clauses[] = {
		{ "CMF-01", "When a CM fails ...", "../first.lua" },
		{ "CMF-06", "After a device has moved ...", NULL },
	};

	report.verdicts = v;
	report.verdicts_n = N(v);
	report.clauses = clauses;
	report.clauses_n = N(clauses);
	report.result = SIM_REPORT_FAILED;
	write_report(&report);
	ck_assert_ptr_nonnull(strstr(page, "\"CMF-01\":[\"When a CM fails ...\",\"../first.lua\"],"
					   "\"CMF-06\":[\"After a device has moved ...\",\"\"]"));
	ck_assert_ptr_nonnull(strstr(page, "[0,\"CMF-01\",\"story.lua\",\"CTIRP_5000 in "
					   "service at ccm2\",\"\",12,10000000000,850000000,0]"));
	ck_assert_ptr_nonnull(
		strstr(page, "\"nothing of the kind\",14,10000000000,-1,10000000000"));
	ck_assert_ptr_nonnull(strstr(page, "<li>failed CMF-06 OOS before IS (story.lua:14)</li>"));
}
END_TEST

START_TEST(what_was_judged_and_told_at_an_instant_stands_before_what_was_struck_then)
{
	struct sim_report report = plain_report();
	struct sim_report_line told[] = { { MS(5), "now it is killed" }, { MS(9), "the end" } };
	struct sim_report_verdict v = { .text = "up", .at_ns = MS(5) };

	report.narration = told;
	report.narration_n = N(told);
	report.verdicts = &v;
	report.verdicts_n = 1;
	text(SDL_REC_START, MS(5), cm, "ccm1");
	text(SDL_REC_FAULT, MS(5), cm, "kill ccm1:callmanager");
	text(SDL_REC_FAULT, MS(5), cm, "start ccm1:callmanager");
	text(SDL_REC_START, MS(5), cm, "ccm1");
	write_report(&report);
	ck_assert_str_eq(part("\"k\":[", "]"), "\"k\":[10,8,7,6,6,10,7");
}
END_TEST

START_TEST(records_of_several_programs_are_merged_by_time)
{
	struct sim_report report = plain_report();
	struct sdl_record *other = sdl_record_new(65536);
	struct sdl_record *mine = record;
	const struct sdl_record *both[] = { mine, NULL, other };

	message(SDL_REC_OUT, MS(1), phone, cm, SIG_StationOffHook, NULL);
	message(SDL_REC_IN, MS(4), cm, phone, SIG_StationReset,
		&(StationReset){ .base = { &station_reset__descriptor, 0, NULL } });
	record = other;
	message(SDL_REC_IN, MS(2), phone, cm, SIG_StationOffHook, NULL);
	message(SDL_REC_OUT, MS(3), cm, phone, SIG_StationReset,
		&(StationReset){ .base = { &station_reset__descriptor, 0, NULL } });
	record = mine;
	report.records = both;
	report.records_n = N(both);
	write_report(&report);
	sdl_record_destroy(&other);
	ck_assert_str_eq(part("\"k\":[", "]"), "\"k\":[0,0");
	ck_assert_str_eq(part("\"t\":[", "]"), "\"t\":[1000000,2000000");
	ck_assert_str_eq(part("\"l\":[", "]"), "\"l\":[1000000,1000000");
}
END_TEST

START_TEST(signals_without_a_call_of_their_own_are_found_by_the_handle_of_their_leg)
{
	struct sim_report report = plain_report();
	CallRequest answer = CALL_REQUEST__INIT;
	CallEvent event = CALL_EVENT__INIT;
	CtiCallNotify leg = CTI_CALL_NOTIFY__INIT;
	CcCallInd told = CC_CALL_IND__INIT;

	answer.call_handle = event.call_handle = UINT64_C(1) << 32 | 17;
	event.device = event.dn = (char *)"5000";
	event.has_global_call_handle = true;
	event.global_call_handle = UINT64_C(1) << 32 | 4;
	leg.device = leg.dn = event.dn;
	leg.ci = 17;
	leg.has_gci = leg.has_state = true;
	leg.gci = event.global_call_handle;
	leg.state = CTI_CALL_STATE__OFFERING;
	told.call = &leg;
	message(SDL_REC_SIGNAL, 0, cm, cm, SIG_CcCallInd, &told);
	across(MS(1), app, cm, SIG_CallAnswer, &answer);
	across(MS(5), cm, app, SIG_NewCall, &event);
	write_report(&report);
	char calls[100];

	snprintf(calls, sizeof(calls), "%s", part("\"c\":[", "]"));
	int first = atoi(calls + 5);
	ck_assert_int_gt(first, 0);
	ck_assert_int_eq(first, atoi(strchr(calls, ',') + 1));
	ck_assert_ptr_nonnull(strstr(page, "\"1|4\""));
}
END_TEST

/* ---- large runs ---------------------------------------------------------------------------- */
#define FLOOD 10000 /* signals; more than the page of a large run shows */

static void large_record(void)
{
	sdl_record_destroy(&record);
	record = sdl_record_new(16 << 20);
}

static void flood(int64_t at_ns)
{
	for (int i = 0; i < FLOOD; i++)
		across(at_ns, phone, cm, SIG_StationOffHook, NULL);
}

/* A signal that the page's texts show as "call_reference=N". */
static void marker(enum sdl_record_kind kind, int64_t at_ns, uint32_t n)
{
	StationOpenReceiveChannel open = STATION_OPEN_RECEIVE_CHANNEL__INIT;

	open.call_reference = n;
	message(kind, at_ns, cm, phone, SIG_StationOpenReceiveChannel, &open);
}

static bool has_marker(uint32_t n)
{
	char words[40];

	snprintf(words, sizeof(words), "call_reference=%u", n);
	return strstr(page, words) != NULL;
}

START_TEST(a_large_run_keeps_what_matters_and_counts_the_rest)
{
	const struct sim_report_verdict verdict = { .text = "expected",
						    .device = "SEP000000000001",
						    .at_ns = MS(90) };
	struct sim_report report = plain_report();
	struct report_model m;
	size_t signals = 0;

	large_record();
	text(SDL_REC_FAULT, MS(1), cm, "kill ccm2:callmanager");
	marker(SDL_REC_IN, MS(2), 4701);
	marker(SDL_REC_OUT, MS(3), 4702);
	flood(MS(10));
	marker(SDL_REC_IN, MS(20), 4702); /* sent just after the fault */
	marker(SDL_REC_IN, MS(21), 4703);
	marker(SDL_REC_OUT, MS(22), 4704); /* never arrives */
	marker(SDL_REC_OUT, MS(23), 4705);
	unregistered(MS(24), cm);
	text(SDL_REC_ALARM, MS(25), cm, "%UC_CALLMANAGER-3-Serious: %");
	text(SDL_REC_ALARM, MS(26), cm, "%UC_CALLMANAGER-4-Minor: %");
	flood(MS(30));
	marker(SDL_REC_IN, MS(40), 4705);
	report.verdicts = &verdict;
	report.verdicts_n = 1;
	write_report(&report);
	ck_assert(has_marker(4703) && has_marker(4704) && strstr(page, "\"leftOut\":0"));

	report.signals_max = FLOOD;
	write_report(&report);
	ck_assert(has_marker(4701) && has_marker(4702) && has_marker(4705));
	ck_assert(!has_marker(4703) && !has_marker(4704));
	ck_assert(strstr(page, "3-Serious") && !strstr(page, "4-Minor"));
	ck_assert_ptr_nonnull(strstr(page, "device=SEP000000000001"));
	report_model_make(&m, &report);
	for (const struct report_row *row = m.rows; row < m.rows + m.rows_n; row++) {
		ck_assert_int_ne(row->kind, REPORT_VANISHED);
		signals += row->kind != REPORT_FAULT && row->kind != REPORT_VERDICT;
		if (row->at_ns == MS(40))
			ck_assert_int_eq(row->sent_ns, MS(23));
	}
	ck_assert_uint_eq(m.rows_n - signals, 2);
	ck_assert_uint_lt(signals, FLOOD);
	ck_assert_uint_eq(signals + m.left_out, 2 * FLOOD + 8);
	ck_assert_uint_eq(strtoul(part("\"leftOut\":", ",") + 10, NULL, 10), m.left_out);
	report_model_free(&m);
}
END_TEST

START_TEST(a_large_run_prefers_the_timelines_of_named_and_affected_devices)
{
	const struct sim_report_verdict verdict = { .text = "expected", .device = "P399" };
	struct sim_report report = plain_report();
	DaRegistration r = DA_REGISTRATION__INIT;
	struct report_model m;
	char name[16];

	r.device = name;
	for (uint32_t i = 0; i < 400; i++) {
		snprintf(name, sizeof(name), "P%u", i);
		message(SDL_REC_SIGNAL, MS(1),
			(struct sdl_pid){ .node = 1, .app = 100, .inst = i + 2 }, cm,
			SIG_DaRegisterReq, &r);
	}
	registered(MS(2), cm);
	unregistered(MS(3), cm);
	report.verdicts = &verdict;
	report.verdicts_n = 1;
	write_report(&report);
	ck_assert_ptr_nonnull(strstr(page, "\"devicesLeftOut\":0"));

	report.signals_max = 100;
	write_report(&report);
	ck_assert_ptr_nonnull(strstr(page, "\"devicesLeftOut\":101"));
	report_model_make(&m, &report);
	for (const struct report_device *d = m.devices; d; d = d->hh.next) {
		const char *is = report_text(&m.names, d->name);

		ck_assert_msg(d->shown == (*is == 'S' || atoi(is + 1) < 298 || atoi(is + 1) == 399),
			      "%s", is);
	}
	report_model_free(&m);
}
END_TEST

START_TEST(the_explanation_of_a_failure_uses_what_the_page_omits)
{
	const struct sim_report_concern concern = { "app:ivr", "SEP000000000001", 5, 5 };
	struct sim_report report = plain_report();
	struct sim_report_failure failure;

	large_record();
	device_event(MS(1), SIG_DeviceInService, 1, 0);
	flood(MS(10));
	report.signals_max = 100;
	sim_report_failure(&report, &concern, &failure);
	ck_assert_msg(strstr(failure.ladder, "DeviceInService SEP000000000001"), "%s",
		      failure.ladder);
	free(failure.last);
	free(failure.state);
	free(failure.ladder);
}
END_TEST

START_TEST(programs_that_nobody_listed_are_named_by_their_node_and_kind)
{
	struct sim_report report = plain_report();

	report.programs_n = 0;
	for (uint8_t node = 1; node <= 20; node++)
		text(SDL_REC_START, MS(node), (struct sdl_pid){ .node = node, .app = 100 }, "ccm");
	text(SDL_REC_START, MS(30), app, "ivr");
	write_report(&report);
	ck_assert_int_eq(rows_of(10), 21);
	ck_assert_ptr_nonnull(strstr(page, "\"ccm2:callmanager\""));
	ck_assert_ptr_nonnull(strstr(page, "\"node20:callmanager\""));
	ck_assert_ptr_nonnull(strstr(page, "\"node102:application\""));
}
END_TEST

START_TEST(a_place_that_cannot_be_written_is_named)
{
	struct sim_report report = plain_report();

	ck_assert_int_eq(sim_report_write(&report, "/dev/null/r.html", why, sizeof(why)), -1);
	ck_assert_ptr_nonnull(strstr(why, "/dev/null"));
}
END_TEST

START_TEST(streamed_json_of_any_length_round_trips_and_contains_no_markup)
{
	static const size_t lengths[] = { 0, 1, 255, 256, 257, 512, 513 };
	static const char markup[] = "</script><!--&'\\<\"\x7f\u2028\u2029\u20ac";

	for (size_t i = 0; i < N(lengths); i++) {
		json_t *list = json_array(), *expected, *parsed;
		char *written;
		size_t size;
		struct report_writer w = { .file = open_memstream(&written, &size) };

		report_object(&w, NULL);
		report_object(&w, "inner");
		report_array(&w, markup);
		for (size_t k = 0; k < lengths[i]; k++) {
			json_array_append_new(list, json_sprintf("%zu%s", k, markup));
			report_element(&w, json_incref(json_array_get(list, k)));
		}
		report_object_end(&w);
		report_member(&w, "last", json_true());
		report_object_end(&w);
		fclose(w.file);
		expected = json_pack("{s:{s:o}, s:b}", "inner", markup, list, "last", 1);
		parsed = json_loads(written, 0, NULL);
		ck_assert(json_equal(parsed, expected));
		ck_assert(!strpbrk(written, "<>&'\x7f") && !strstr(written, "\xe2\x80"));
		json_decref(parsed);
		json_decref(expected);
		free(written);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(streamed_json_of_any_length_round_trips_and_contains_no_markup),
		SUITE_CASE_WITH(an_empty_run_makes_a_page_that_loads_nothing, setup, teardown),
		SUITE_CASE_WITH(names_with_markup_in_them_are_shown_and_never_run, setup, teardown),
		SUITE_CASE_WITH(a_signal_is_one_row_where_it_was_handled_and_tells_how_long_it_took,
				setup, teardown),
		SUITE_CASE_WITH(what_was_never_handled_not_sent_or_discarded_is_told_apart, setup,
				teardown),
		SUITE_CASE_WITH(
			what_was_sent_to_a_program_that_started_anew_is_not_taken_for_what_it_handles,
			setup, teardown),
		SUITE_CASE_WITH(a_relayed_signal_crosses_the_network_once, setup, teardown),
		{ .name = "an_event_is_shown_as_lost_only_if_the_application_has_an_event_log",
		  .test = an_event_is_shown_as_lost_only_if_the_application_has_an_event_log,
		  .setup = setup,
		  .teardown = teardown,
		  .loop_to = 2 },
		SUITE_CASE_WITH(keepalives_are_folded_between_two_other_things, setup, teardown),
		SUITE_CASE_WITH(media_from_a_program_to_itself_arrives_too, setup, teardown),
		SUITE_CASE_WITH(a_fault_is_drawn_on_the_programs_that_it_struck, setup, teardown),
		SUITE_CASE_WITH(a_device_has_its_timeline_from_registration_to_failover_to_rehome,
				setup, teardown),
		SUITE_CASE_WITH(cmf_17_after_a_partition_the_state_tells_who_has_the_device_still,
				setup, teardown),
		SUITE_CASE_WITH(the_phone_itself_tells_where_it_is_registered, setup, teardown),
		SUITE_CASE_WITH(verdicts_come_with_clause_source_line_and_times, setup, teardown),
		SUITE_CASE_WITH(
			what_was_judged_and_told_at_an_instant_stands_before_what_was_struck_then,
			setup, teardown),
		SUITE_CASE_WITH(records_of_several_programs_are_merged_by_time, setup, teardown),
		SUITE_CASE_WITH(
			signals_without_a_call_of_their_own_are_found_by_the_handle_of_their_leg,
			setup, teardown),
		SUITE_CASE_WITH(a_large_run_keeps_what_matters_and_counts_the_rest, setup,
				teardown),
		SUITE_CASE_WITH(a_large_run_prefers_the_timelines_of_named_and_affected_devices,
				setup, teardown),
		SUITE_CASE_WITH(the_explanation_of_a_failure_uses_what_the_page_omits, setup,
				teardown),
		SUITE_CASE_WITH(programs_that_nobody_listed_are_named_by_their_node_and_kind, setup,
				teardown),
		SUITE_CASE_WITH(a_place_that_cannot_be_written_is_named, setup, teardown),
	};
	return suite_main(argc, argv, "unit/test_report", cases, N(cases));
}
