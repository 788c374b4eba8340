/* Processes that put calls together, asked or answered by somebody who has no say in it: they do
 * nothing for him, and what they were about is done as if he had not been there. */
#include "callmanager/base/process.h"
#include "tests/lib/cm_cluster.h"
#include "tests/lib/moment.h"
#include "tests/lib/stranger.h"
#include "tests/lib/suite.h"

static struct cm_cluster k;

/* A leg of node 2 that is not there any more. */
static const struct sdl_pid somebody = {
	.node = 2, .type = CM_LINE_CDPC, .app = SDL_APP_CALLMANAGER, .inst = 9999
};

static const char *const phones[] = { PHONE_A, PHONE_B, PHONE_C, PHONE_D };

#define SEES(phone, what) CM_SEES(&k, phone, what)

static void call(const char *from, const char *number, const char *to)
{
	cm_press(&k, from, "call", number);
	SEES(to, RingIn);
}

static void talk(const char *from, const char *number, const char *to)
{
	call(from, number, to);
	cm_press(&k, to, "answer", NULL);
	SEES(from, Connected);
	cluster_advance(k.c, SECONDS(1));
}

static void start(void)
{
	cluster_allow_unexpected(k.c);
	cm_cluster_start(&k, 3);
	cm_plug_all(&k);
	cm_plug_bridge(&k, 1);
}

static void up(void)
{
	cm_cluster_up(&k);
	start();
}

static void down(void)
{
	cm_cluster_down(&k);
}

/* All hang up, also what is held then; a while later everybody can be called again. */
static void comes_to_rest(void)
{
	for (unsigned i = 0; i < 8; i++) {
		cm_press(&k, phones[i % 4], "hangup", NULL);
		cluster_advance(k.c, MS(100));
	}
	cluster_advance(k.c, SECONDS(300));
	for (uint8_t node = 1; node <= 3; node++)
		ck_assert_msg(cm_legs(&k, node) == 0, "%u legs at node %u", cm_legs(&k, node),
			      node);
	call(PHONE_A, "1004", PHONE_D);
	cm_press(&k, PHONE_A, "hangup", NULL);
	cluster_advance(k.c, SECONDS(1));
}

/* ---- transfers and conferences ------------------------------------------------------------- */

/* B talks to A, and now to D, too: one more key, and it is done. */
static void consult(const char *key)
{
	up();
	talk(PHONE_A, "1002", PHONE_B);
	cm_press(&k, PHONE_B, key, "1004");
	SEES(PHONE_D, RingIn);
	cm_press(&k, PHONE_D, "answer", NULL);
	SEES(PHONE_B, Connected);
	cluster_advance(k.c, SECONDS(1));
}

static void about_to_confer(void)
{
	consult("conference");
}

static void about_to_transfer(void)
{
	consult("transfer");
}

/* They do, and B can make the one that came last leave. */
static void they_confer(void)
{
	cluster_advance(k.c, SECONDS(2));
	ck_assert_uint_eq(cm_processes(&k, 1, "Join"), 0);
	ck_assert_uint_eq(cm_processes(&k, 1, "Conference"), 1);
	ck_assert_uint_eq(cm_legs_in(&k, 1, "active10"), 5);
	cm_press(&k, PHONE_B, "rmlstc", NULL);
	ck_assert(cm_phone_sees(&k, PHONE_D, STATION_CALL_STATE_VALUE__OnHook, SECONDS(2)));
	cluster_advance(k.c, SECONDS(2));
	ck_assert_uint_eq(cm_processes(&k, 1, "Conference"), 0);
	ck_assert_uint_eq(cm_legs_in(&k, 1, "active10"), 2);
	comes_to_rest();
}

/* As from a leg that has ended: of another node, or of this one. i: up to WAYS. */
static void says_to(const char *type, int i)
{
	struct sdl_pid ended = somebody;

	ended.node = i & 1 ? 1 : 2;
	ck_assert_uint_gt(stranger_says_to(k.c, "ccm1", type, ended, (enum stranger_fields)(i / 2)),
			  0);
}

#define WAYS 6

START_TEST(cal_01_who_manages_bridges_does_nothing_for_strangers)
{
	says_to("MediaResourceManager", _i);
	cm_press(&k, PHONE_B, "conference", NULL);
	they_confer();
}
END_TEST

START_TEST(cal_01_a_conference_does_nothing_for_strangers)
{
	cm_press(&k, PHONE_B, "conference", NULL);
	cluster_advance(k.c, SECONDS(1));
	says_to("Conference", _i);
	they_confer();
}
END_TEST

START_TEST(cal_01_a_join_that_waits_for_the_other_sides_does_nothing_for_strangers)
{
	cm_press(&k, PHONE_B, "conference", NULL);
	ck_assert(cluster_until_signal(k.c, "ccm1", NULL, SIG_CcJoinInit, NULL, NULL, SECONDS(1)));
	ck_assert_uint_eq(cm_processes_in(&k, 1, "Join", "preparing"), 1);
	says_to("Join", _i);
	they_confer();
}
END_TEST

/* All in one turn: the key, what strangers say to the Join that comes of it, and its own affairs. */
START_TEST(cal_01_a_join_that_waits_for_its_legs_does_nothing_for_strangers)
{
	static const struct sdl_pid join = {
		.node = 1, .type = CM_JOIN, .app = SDL_APP_CALLMANAGER, .inst = 1
	};
	StationSoftKeyEvent key = STATION_SOFT_KEY_EVENT__INIT;
	CcTransferLocked locked = CC_TRANSFER_LOCKED__INIT;
	CcConferenceAdded added = CC_CONFERENCE_ADDED__INIT;
	CcTransferResult result = CC_TRANSFER_RESULT__INIT;

	key.key = STATION_SOFT_KEY__Confrn;
	added.result = CTIERR_SUCCESS;
	cluster_enqueue(k.c, "ccm1", cluster_process(k.c, "phones", PHONE_B),
			cluster_process(k.c, "ccm1", PHONE_B), SIG_StationSoftKeyEvent, &key);
	cluster_enqueue(k.c, "ccm1", somebody, join, SIG_CcTransferLockRes, &locked);
	cluster_enqueue(k.c, "ccm1", somebody, join, SIG_CcConferenceAddRes, &added);
	cluster_enqueue(k.c, "ccm1", somebody, join, SIG_CcTransferRes, &result);
	cluster_turn(k.c, "ccm1");
	they_confer();
}
END_TEST

static void they_talk(void)
{
	cluster_advance(k.c, SECONDS(2));
	ck_assert_uint_eq(cm_processes(&k, 1, "Transfer"), 0);
	ck_assert_uint_eq(cm_legs_in(&k, 1, "active10"), 1);
	ck_assert_uint_eq(cm_legs_in(&k, 3, "active10"), 1);
	comes_to_rest();
}

START_TEST(cal_01_a_transfer_that_waits_for_the_other_sides_does_nothing_for_strangers)
{
	cm_press(&k, PHONE_B, "transfer", NULL);
	ck_assert(cluster_until_signal(k.c, "ccm1", NULL, SIG_CcTransferInit, NULL, NULL,
				       SECONDS(1)));
	ck_assert_uint_eq(cm_processes_in(&k, 1, "Transfer", "preparing"), 1);
	says_to("Transfer", _i);
	they_talk();
}
END_TEST

START_TEST(cal_01_a_transfer_that_waits_for_its_legs_does_nothing_for_strangers)
{
	static const struct sdl_pid transfer = {
		.node = 1, .type = CM_TRANSFER, .app = SDL_APP_CALLMANAGER, .inst = 1
	};
	StationSoftKeyEvent key = STATION_SOFT_KEY_EVENT__INIT;
	CcTransferLocked locked = CC_TRANSFER_LOCKED__INIT;
	CcTransferResult result = CC_TRANSFER_RESULT__INIT;

	key.key = STATION_SOFT_KEY__Trnsfer;
	cluster_enqueue(k.c, "ccm1", cluster_process(k.c, "phones", PHONE_B),
			cluster_process(k.c, "ccm1", PHONE_B), SIG_StationSoftKeyEvent, &key);
	cluster_enqueue(k.c, "ccm1", somebody, transfer, SIG_CcTransferLockRes, &locked);
	cluster_enqueue(k.c, "ccm1", somebody, transfer, SIG_CcTransferRes, &result);
	cluster_turn(k.c, "ccm1");
	they_talk();
}
END_TEST

/* ---- park ---------------------------------------------------------------------------------- */

struct wanted {
	const char *type;
	const char *state;
};

static bool has_one(struct cluster *c, void *arg)
{
	const struct wanted *w = arg;

	(void)c;
	return cm_processes_in(&k, 1, w->type, w->state) > 0;
}

static void until(const char *type, const char *state)
{
	ck_assert_msg(cluster_until(k.c, has_one, &(struct wanted){ type, state }, SECONDS(70)),
		      "no %s is %s", type, state);
}

/* One signal of a stranger in the queue of the process that is the first of its type. */
static void enqueue(uint8_t type, uint16_t number, const void *msg)
{
	cluster_enqueue(
		k.c, "ccm1", somebody,
		(struct sdl_pid){ .node = 1, .type = type, .app = SDL_APP_CALLMANAGER, .inst = 1 },
		number, msg);
}

static void about_to_park(void)
{
	up();
	talk(PHONE_D, "1001", PHONE_A);
}

/* D waits at 8801, and B gets the call. */
static void it_is_parked(void)
{
	SEES(PHONE_A, OnHook);
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_eq(cm_processes_in(&k, 1, "ParkSlot", "parked"), 1);
	ck_assert_uint_eq(cm_legs_in(&k, 3, "active10"), 1);
	cm_press(&k, PHONE_B, "call", "8801");
	SEES(PHONE_B, Connected);
	ck_assert(cm_phone_gets(&k, PHONE_D, SIG_MediaStreamStarted, SECONDS(2)));
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_eq(cm_processes(&k, 1, "ParkSlot"), 0);
	comes_to_rest();
}

static void parked(void)
{
	about_to_park();
	cm_press(&k, PHONE_A, "park", NULL);
	SEES(PHONE_A, OnHook);
	cluster_advance(k.c, SECONDS(1));
}

START_TEST(cal_01_a_park_that_waits_for_its_leg_and_its_number_does_nothing_for_strangers)
{
	StationSoftKeyEvent key = STATION_SOFT_KEY_EVENT__INIT;
	CcTransferLocked locked = CC_TRANSFER_LOCKED__INIT;
	CcTransferResult gone = CC_TRANSFER_RESULT__INIT;
	CcParkNumber number = CC_PARK_NUMBER__INIT;
	CcParkInit init = CC_PARK_INIT__INIT;

	init.dn = (char *)(uintptr_t) "1003";
	key.key = STATION_SOFT_KEY__Park;
	locked.result = CTIERR_TRANSFERFAILED;
	gone.cause = CAUSE_CALL_NORMALCALLCLEARING;
	cluster_enqueue(k.c, "ccm1", cluster_process(k.c, "phones", PHONE_A),
			cluster_process(k.c, "ccm1", PHONE_A), SIG_StationSoftKeyEvent, &key);
	enqueue(CM_PARK_SLOT, SIG_CcParkInit, &init);
	enqueue(CM_PARK_SLOT, SIG_CcTransferLockRes, &locked);
	enqueue(CM_PARK_SLOT, SIG_CcParkNumberRes, &number);
	/* The slot has asked for its number by then. */
	moment_until(k.c, "ccm1", "ParkSlot", "numbering");
	enqueue(CM_PARK_SLOT, SIG_CcTransferRes, &gone);
	enqueue(CM_PARK_SLOT, SIG_CcParkNumberRes, &number);
	cluster_turn(k.c, "ccm1");
	it_is_parked();
}
END_TEST

START_TEST(cal_01_a_park_that_waits_for_the_other_side_does_nothing_for_strangers)
{
	cm_press(&k, PHONE_A, "park", NULL);
	until("ParkSlot", "preparing");
	says_to("ParkSlot", _i);
	it_is_parked();
}
END_TEST

/* Who dials the number is no stranger, and the timer is its own. */
START_TEST(cal_01_a_parked_call_stays_parked_whatever_strangers_say)
{
	static const uint16_t said[] = { SIG_CcTransferReq, SIG_CcReleaseInd,	 SIG_CcPeerLostInd,
					 SIG_CcConnectInd,  SIG_CcTransferRes,	 SIG_CcRedirectRes,
					 SIG_CcRedirectReq, SIG_CcTransferCommit };
	CcTransfer transfer = CC_TRANSFER__INIT;
	CcRelease release = CC_RELEASE__INIT;
	CcTransferResult result = CC_TRANSFER_RESULT__INIT;
	CcRedirectResult redirected = CC_REDIRECT_RESULT__INIT;
	CcRedirect redirect = CC_REDIRECT__INIT;
	CcTransferCommit commit = CC_TRANSFER_COMMIT__INIT;
	const void *messages[] = { &transfer, &release,	   NULL,      NULL,
				   &result,   &redirected, &redirect, &commit };

	transfer.number = transfer.from = redirect.destination = redirect.from =
		redirect.original_called = (char *)(uintptr_t) "1003";
	for (size_t i = 0; i < sizeof said / sizeof said[0]; i++)
		enqueue(CM_PARK_SLOT, said[i], messages[i]);
	cluster_turn(k.c, "ccm1");
	it_is_parked();
}
END_TEST

START_TEST(cal_01_a_retrieval_does_nothing_for_strangers)
{
	cm_press(&k, PHONE_B, "call", "8801");
	until("ParkSlot", "retrieving");
	says_to("ParkSlot", _i);
	SEES(PHONE_B, Connected);
	ck_assert(cm_phone_gets(&k, PHONE_D, SIG_MediaStreamStarted, SECONDS(2)));
	comes_to_rest();
}
END_TEST

START_TEST(cal_01_a_call_that_reverts_does_nothing_for_strangers)
{
	until("ParkSlot", "reverting");
	says_to("ParkSlot", _i);
	SEES(PHONE_A, RingIn);
	cm_press(&k, PHONE_A, "answer", NULL);
	ck_assert(cm_phone_gets(&k, PHONE_D, SIG_MediaStreamStarted, SECONDS(2)));
	ck_assert_uint_eq(cm_processes(&k, 1, "ParkSlot"), 0);
	comes_to_rest();
}
END_TEST

START_TEST(cal_01_a_parked_party_gives_its_place_to_whom_it_says_and_not_to_strangers)
{
	cm_press(&k, PHONE_D, "transfer", "1003");
	SEES(PHONE_C, RingIn);
	cm_press(&k, PHONE_C, "answer", NULL);
	SEES(PHONE_D, Connected);
	cluster_advance(k.c, SECONDS(1));
	cm_press(&k, PHONE_D, "transfer", NULL);
	until("ParkSlot", "moving");
	says_to("ParkSlot", _i);
	SEES(PHONE_D, OnHook);
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_eq(cm_processes_in(&k, 1, "ParkSlot", "parked"), 1);
	cm_press(&k, PHONE_B, "call", "8801");
	SEES(PHONE_B, Connected);
	ck_assert(cm_phone_gets(&k, PHONE_C, SIG_MediaStreamStarted, SECONDS(2)));
	comes_to_rest();
}
END_TEST

/* ---- pickup -------------------------------------------------------------------------------- */

static void about_to_pick_up(void)
{
	up();
	call(PHONE_A, "1004", PHONE_D);
	cluster_advance(k.c, SECONDS(1));
}

static void it_is_picked_up(void)
{
	SEES(PHONE_B, RingIn);
	SEES(PHONE_D, OnHook);
	cm_press(&k, PHONE_B, "answer", NULL);
	SEES(PHONE_A, Connected);
	ck_assert(cm_phone_gets(&k, PHONE_B, SIG_MediaStreamStarted, SECONDS(2)));
	ck_assert_uint_eq(cm_processes(&k, 1, "Pickup"), 0);
	comes_to_rest();
}

/* All in one turn: the key, and what strangers say to the Pickup that comes of it. */
START_TEST(cal_01_a_pickup_is_made_for_who_asks_and_not_for_strangers)
{
	StationSoftKeyEvent key = STATION_SOFT_KEY_EVENT__INIT;
	CcPickupInit init = CC_PICKUP_INIT__INIT;

	key.key = STATION_SOFT_KEY__PickUp;
	init.group = init.device = init.dn = (char *)(uintptr_t) "nobody";
	cluster_enqueue(k.c, "ccm1", cluster_process(k.c, "phones", PHONE_B),
			cluster_process(k.c, "ccm1", PHONE_B), SIG_StationSoftKeyEvent, &key);
	enqueue(CM_PICKUP, SIG_CcPickupInit, &init);
	cluster_turn(k.c, "ccm1");
	it_is_picked_up();
}
END_TEST

START_TEST(cal_01_a_pickup_that_asks_what_rings_believes_no_stranger)
{
	cm_press(&k, PHONE_B, "pickup", NULL);
	until("Pickup", "asking");
	says_to("Pickup", _i);
	it_is_picked_up();
}
END_TEST

START_TEST(cal_01_a_pickup_that_takes_a_call_believes_no_stranger)
{
	cm_press(&k, PHONE_B, "pickup", NULL);
	until("Pickup", "taking");
	says_to("Pickup", _i);
	it_is_picked_up();
}
END_TEST

/* ---- shared lines -------------------------------------------------------------------------- */

/* 1002 is B's and C's, and D's at ccm3; A calls it. */
static void shared(void)
{
	const struct db_line_spec line = { .index = 1, .dn = "1002", .busy_trigger = 1 };
	struct db_error err = { 0 };

	cm_cluster_up(&k);
	ck_assert_msg(db_change_line(k.db, PHONE_B, &line, &err) == 0, "%s", err.text);
	ck_assert_msg(db_change_line(k.db, PHONE_D, &line, &err) == 0, "%s", err.text);
	start();
}

static void it_rings(void)
{
	shared();
	cm_press(&k, PHONE_A, "call", "1002");
}

static void d_answers(void)
{
	SEES(PHONE_B, RingIn);
	SEES(PHONE_D, RingIn);
	cm_press(&k, PHONE_D, "answer", NULL);
	SEES(PHONE_A, Connected);
	SEES(PHONE_B, OnHook);
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_eq(cm_processes(&k, 1, "SharedLine"), 0);
	cm_press(&k, PHONE_A, "hangup", NULL);
	SEES(PHONE_D, OnHook);
	cluster_advance(k.c, SECONDS(1));
}

/* All in one turn, in which it is made: for the caller's leg, and for nobody else. */
START_TEST(cal_01_a_shared_line_calls_for_whom_it_is_made)
{
	StationEnblocCall enbloc = STATION_ENBLOC_CALL__INIT;
	CcSetup setup = CC_SETUP__INIT;
	CcShared init = CC_SHARED__INIT;

	enbloc.called_party = (char *)(uintptr_t) "1002";
	setup.calling = setup.called = setup.original_called = setup.last_redirecting =
		(char *)(uintptr_t) "1003";
	init.setup = &setup;
	cluster_enqueue(k.c, "ccm1", cluster_process(k.c, "phones", PHONE_A),
			cluster_process(k.c, "ccm1", PHONE_A), SIG_StationEnblocCall, &enbloc);
	moment_until(k.c, "ccm1", "SharedLine", NULL);
	enqueue(CM_SHARED_LINE, SIG_CcSharedInit, &init);
	cluster_turn(k.c, "ccm1");
	d_answers();
}
END_TEST

START_TEST(cal_01_a_shared_line_does_nothing_for_strangers)
{
	until("SharedLine", "ringing");
	says_to("SharedLine", _i);
	d_answers();
}
END_TEST

/* Of a node where none of the devices is, before D has answered. */
START_TEST(cal_01_nobody_else_answers_the_offers_of_a_shared_line)
{
	CcSetupAck ack = CC_SETUP_ACK__INIT;
	CcSetupRej rej = CC_SETUP_REJ__INIT;

	until("SharedLine", "ringing");
	ack.dn = (char *)(uintptr_t) "1002";
	for (ack.setup = rej.setup = 1; ack.setup <= 2; ack.setup = ++rej.setup)
		enqueue(CM_SHARED_LINE, _i ? SIG_CcSetupAck : SIG_CcSetupRej,
			_i ? (const void *)&ack : &rej);
	cluster_turn(k.c, "ccm1");
	d_answers();
}
END_TEST

#define ABOUT(to, t, n)                                                                            \
	{                                                                                          \
		.name = #t, .test = (t), .setup = to, .teardown = down, .loop_to = (n)             \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		ABOUT(about_to_confer, cal_01_who_manages_bridges_does_nothing_for_strangers, WAYS),
		ABOUT(about_to_confer, cal_01_a_conference_does_nothing_for_strangers, WAYS),
		ABOUT(about_to_confer,
		      cal_01_a_join_that_waits_for_the_other_sides_does_nothing_for_strangers,
		      WAYS),
		ABOUT(about_to_confer,
		      cal_01_a_join_that_waits_for_its_legs_does_nothing_for_strangers, 1),
		ABOUT(about_to_transfer,
		      cal_01_a_transfer_that_waits_for_the_other_sides_does_nothing_for_strangers,
		      WAYS),
		ABOUT(about_to_transfer,
		      cal_01_a_transfer_that_waits_for_its_legs_does_nothing_for_strangers, 1),
		ABOUT(about_to_park,
		      cal_01_a_park_that_waits_for_its_leg_and_its_number_does_nothing_for_strangers,
		      1),
		ABOUT(about_to_park,
		      cal_01_a_park_that_waits_for_the_other_side_does_nothing_for_strangers, WAYS),
		ABOUT(parked, cal_01_a_parked_call_stays_parked_whatever_strangers_say, 1),
		ABOUT(parked, cal_01_a_retrieval_does_nothing_for_strangers, WAYS),
		ABOUT(parked, cal_01_a_call_that_reverts_does_nothing_for_strangers, WAYS),
		ABOUT(parked,
		      cal_01_a_parked_party_gives_its_place_to_whom_it_says_and_not_to_strangers,
		      WAYS),
		ABOUT(about_to_pick_up, cal_01_a_pickup_is_made_for_who_asks_and_not_for_strangers,
		      1),
		ABOUT(about_to_pick_up, cal_01_a_pickup_that_asks_what_rings_believes_no_stranger,
		      WAYS),
		ABOUT(about_to_pick_up, cal_01_a_pickup_that_takes_a_call_believes_no_stranger,
		      WAYS),
		ABOUT(shared, cal_01_a_shared_line_calls_for_whom_it_is_made, 1),
		ABOUT(it_rings, cal_01_a_shared_line_does_nothing_for_strangers, WAYS),
		ABOUT(it_rings, cal_01_nobody_else_answers_the_offers_of_a_shared_line, 2),
	};

	return suite_main(argc, argv, "cluster/test_coordinators", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
