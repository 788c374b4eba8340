/* Lists say that they omit entries, and only when they do. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "common/db/db_sip.h"
#include "sdl/record.h"
#include "sim/apps/webdialer/directory.h"
#include "sim/state/collector_private.h"
#include "sim/tools/call/call.h"
#include "sim/verb/sip_hint.h"
#include "tests/lib/live.h"
#include "tests/lib/suite.h"

static void raise_alarm(const char *name, int connection, int device)
{
	struct sim_collector *c = sim_collector(live->host);
	struct alarm_line alarm;
	char line[300];

	snprintf(line, sizeof(line),
		 "%%UC_CTI-4-%s: %%[CTIconnectionId=%d][LoginUserId=u%d][DeviceName=D%d]"
		 "[AppID=Cisco CTIManager][ClusterID=c][NodeID=ccm1]: text",
		 name, connection, connection, device);
	ck_assert_int_eq(alarm_parse(&alarm, line), 0);
	collector_cti_alarm(c, &c->nodes[1], &alarm, 0);
}

static void table_is(const char *table, size_t rows, bool omitted)
{
	json_t *result = live_table(live->host, table, "{}");
	const json_t *nodes = json_object_get(result, "nodes");

	ck_assert_uint_eq(json_array_size(json_object_get(result, "rows")), rows);
	ck_assert_ptr_eq(json_object_get(json_array_get(nodes, 0), "omitted"),
			 omitted ? json_true() : NULL);
	ck_assert_ptr_null(json_object_get(json_array_get(nodes, 1), "omitted"));
	json_decref(result);
}

START_TEST(live_reports_discarded_providers)
{
	for (int i = 1; i <= 103; i++) {
		raise_alarm("CtiProviderOpenFailure", i, 0);
		table_is("providers", i > 100 ? 100 : (size_t)i, i > 100);
	}
	table_is("open-lines", 0, true);
}
END_TEST

START_TEST(live_reports_discarded_failures)
{
	raise_alarm("CtiProviderOpened", 1, 0);
	for (int i = 0; i < 5000; i++)
		raise_alarm("CtiDeviceOpenFailure", 1, i);
	table_is("open-devices", 5000, false);
	raise_alarm("CtiDeviceOpenFailure", 1, 5000);
	table_is("open-devices", 5000, true);
	table_is("providers", 1, false);
}
END_TEST

static struct sim_topology *topology_with(const char *members)
{
	struct sim_topology *t;
	struct sim_error err;
	char text[10000];

	snprintf(text, sizeof(text),
		 "return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' }, "
		 "%s }",
		 members);
	ck_assert_msg(sim_topology_parse(&t, "lists", text, &err) == 0, "%s", err.text);
	return t;
}

static bool count_lines(void *arg, uint16_t number, const void *message)
{
	const WebdialerRecord *record = message;

	(void)number;
	for (size_t i = 0; i < record->n_phones; i++)
		*(size_t *)arg += record->phones[i]->n_lines;
	return true;
}

START_TEST(webdialer_reports_omitted_phones_and_lines)
{
	static const struct {
		int phones, lines_each;
		size_t listed;
	} cases[] = { { 100, 4, 400 }, { 101, 1, 100 }, { 67, 6, 400 } };
	WebdialerQuery q = WEBDIALER_QUERY__INIT;
	char members[1000];
	struct sim_topology *t;
	struct sim_error err;
	struct db_error e;
	struct db *db;
	size_t lines = 0;

	snprintf(members, sizeof(members),
		 "phones = (function() local all = {} for i = 1, %d do\n"
		 "  local lines = {} for k = 1, %d do lines[k] = { dn = k .. (1000 + i) } end\n"
		 "  all[i] = { 'SEP' .. (1000 + i), lines = lines } end return all end)(),\n"
		 "ports = { { 'ZPORT', dn = '9' } },\n"
		 "users = { ada = { password = 'x', devices = (function() local all = { 'ZPORT' }\n"
		 "  for i = 1, %d do all[i + 1] = 'SEP' .. (1000 + i) end return all end)() } }",
		 cases[_i].phones, cases[_i].lines_each, cases[_i].phones);
	t = topology_with(members);
	ck_assert_int_eq(db_memory(&db, &e), 0);
	ck_assert_msg(sim_topology_fill(t, db, &err) == 0, "%s", err.text);
	q.user = (char *)"ada";
	ck_assert_int_eq(wd_directory_answer(db, &q, &(struct sdl_answer){ count_lines, &lines }),
			 _i == 0);
	ck_assert_uint_eq(lines, cases[_i].listed);
	db_close(&db);
	sim_topology_destroy(&t);
}
END_TEST

START_TEST(the_sip_hint_counts_omitted_numbers_and_trunks)
{
	struct db_trunk trunks[5];
	char members[200], *text;
	struct sim_topology *t, with_trunks;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	snprintf(members, sizeof(members), "phones = { { 'SEP1001', count = %d, dn = '1001' } }",
		 5 + _i);
	t = topology_with(members);
	t->devices[0].outside = true;
	for (size_t i = 0; i < 5; i++)
		trunks[i] = (struct db_trunk){ .name = "t",
					       .pool = "p",
					       .destinations_n = 1,
					       .destinations = { { .address = "127.0.0.1" } } };
	with_trunks = *t;
	with_trunks.sip_trunks = trunks;
	with_trunks.sip_trunks_n = 4 + (size_t)_i;
	sim_sip_hint(&with_trunks, &(struct public_addresses){ 0 }, 1, NULL, out);
	fclose(out);
	ck_assert_int_eq(strstr(text, _i ? "\n  and 1 more\n" : " more\n") != NULL, _i);
	ck_assert_int_eq(strstr(text, _i ? "not shown: 1\n" : "not shown") != NULL, _i);
	free(text);
	sim_topology_destroy(&t);
}
END_TEST

static void write_entries(struct sdl_record *record, int n)
{
	while (n--)
		sdl_record_append(record, &(struct sdl_record_entry){ .kind = SDL_REC_INFO }, "x",
				  1);
}

static void is_note(void *arg, const char *line)
{
	(void)arg;
	ck_assert_ptr_nonnull(strstr(line, ".1.rec  has wrapped; some changes may be missing"));
}

START_TEST(the_call_command_reports_a_wrap_only_after_it_has_started)
{
	char dir[] = "/tmp/rehome-lists-XXXXXX", path[100];
	struct sdl_record *record;
	struct call_view *view;

	ck_assert_ptr_nonnull(mkdtemp(dir));
	snprintf(path, sizeof(path), "%s/p-%d.1.rec", dir,
		 _i ? SDL_APP_PHONES : SDL_APP_CALLMANAGER);
	record = sdl_record_create(path, 1 << 20);
	write_entries(record, 30000);
	view = call_view_new(dir);
	write_entries(record, 10);
	ck_assert_uint_eq(call_view_read(view, is_note, NULL), 0);
	write_entries(record, 30000);
	ck_assert_uint_eq(call_view_read(view, is_note, NULL), 1);
	write_entries(record, 10);
	ck_assert_uint_eq(call_view_read(view, is_note, NULL), 0);
	call_view_destroy(&view);
	sdl_record_destroy(&record);
	unlink(path);
	rmdir(dir);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LIVE_CASE(live_reports_discarded_providers),
		LIVE_CASE(live_reports_discarded_failures),
		SUITE_LOOP(webdialer_reports_omitted_phones_and_lines, 0, 3),
		SUITE_LOOP(the_sip_hint_counts_omitted_numbers_and_trunks, 0, 2),
		SUITE_LOOP(the_call_command_reports_a_wrap_only_after_it_has_started, 0, 2),
	};

	return suite_main(argc, argv, "cluster/test_full_lists", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
