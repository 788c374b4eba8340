/* Records the messages of the TAPI service, checks the rules for all of them, and names them. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/tapi_bed.h"

static const struct {
	const char *name;
	uint32_t value;
} constants[] = {
#define TAPI_CONSTANT(name, value) { #name, (uint32_t)(value) },
#include "ctimanager/client/tapi/constants.def"
};

/* Cisco's message types, from the low byte of the first parameter of LINE_DEVSPECIFIC. */
static const char *const specific[] = { "0",
					"START_TRANSMISSION",
					"STOP_TRANSMISSION",
					"START_RECEPTION",
					"STOP_RECEPTION",
					"EXISTING_CALL",
					"OPEN_LOGICAL_CHANNEL" };

const char *tsp_name(const char *prefix, uint32_t value)
{
	static char unknown[16];
	size_t n = strlen(prefix);

	for (size_t i = 0; i < sizeof(constants) / sizeof(constants[0]); i++)
		if (constants[i].value == value && !strncmp(constants[i].name, prefix, n))
			return constants[i].name + n;
	snprintf(unknown, sizeof(unknown), "%#x", value);
	return unknown;
}

static bool is_for_phones(uint32_t id)
{
	return id == PHONE_STATE || id == PHONE_CLOSE || id == PHONE_REPLY || id == PHONE_CREATE ||
	       id == PHONE_REMOVE;
}

static void print(const struct tapi_message *m, FILE *out)
{
	switch (m->id) {
	case LINE_CALLSTATE:
		fputs(tsp_name("LINECALLSTATE_", m->param1), out);
		if (m->param1 == LINECALLSTATE_DISCONNECTED)
			fprintf(out, ":%s", tsp_name("LINEDISCONNECTMODE_", m->param2));
		if (m->param1 == LINECALLSTATE_CONNECTED && m->param2 != LINECONNECTEDMODE_ACTIVE)
			fprintf(out, ":%s", tsp_name("LINECONNECTEDMODE_", m->param2));
		break;
	case LINE_LINEDEVSTATE:
		fputs(tsp_name("LINEDEVSTATE_", m->param1), out);
		break;
	case LINE_ADDRESSSTATE:
		fprintf(out, "ADDRESS:%s", tsp_name("LINEADDRESSSTATE_", m->param2));
		break;
	case PHONE_STATE:
		fputs(tsp_name("PHONESTATE_", m->param1), out);
		break;
	case LINE_GENERATE:
		fprintf(out, "GENERATE:%s", tsp_name("LINEGENERATETERM_", m->param1));
		break;
	case LINE_MONITORDIGITS:
		fprintf(out, "DIGIT:%c", (int)m->param1);
		break;
	case LINE_DEVSPECIFIC:
		ck_assert_uint_lt(m->param1 & 0xff, sizeof(specific) / sizeof(specific[0]));
		fputs(specific[m->param1 & 0xff], out);
		break;
	case LINE_APPNEWCALL:
		fputs("APPNEWCALL", out);
		break;
	default:
		fputs(is_for_phones(m->id) ? "PHONE_" : "LINE_", out);
		fputs(tsp_name(is_for_phones(m->id) ? "PHONE_" : "LINE_", m->id), out);
	}
}

/* 1 for a message that means "in service", -1 for "out of service", else 0. */
static int service_change(const struct tapi_message *m)
{
	if (m->id == LINE_LINEDEVSTATE)
		return (m->param1 == LINEDEVSTATE_INSERVICE) -
		       (m->param1 == LINEDEVSTATE_OUTOFSERVICE);
	if (m->id == PHONE_STATE)
		return (m->param1 == PHONESTATE_RESUME) - (m->param1 == PHONESTATE_SUSPEND);
	return 0;
}

static bool is_reply(const struct tapi_message *m)
{
	return m->id == LINE_REPLY || m->id == PHONE_REPLY;
}

/* Check's assertions are slow, so the loops here call them only on failure. */
static void check_order(const struct tsp_process *p, const struct tapi_message *m)
{
	/* Handles to an idle call still come and go, and its digits are canceled. */
	bool counts =
		m->id == LINE_CALLINFO &&
		!(m->param1 &
		  ~(uint32_t)(LINECALLINFOSTATE_NUMMONITORS | LINECALLINFOSTATE_NUMOWNERINCR |
			      LINECALLINFOSTATE_NUMOWNERDECR | LINECALLINFOSTATE_APPSPECIFIC));
	const bool reply = is_reply(m);
	int service = -1;

	for (const struct tsp_message *e = p->messages; e < p->messages + p->messages_n; e++) {
		const struct tapi_message *old = &e->m;

		if (reply && old->param1 == m->param1 && is_reply(old))
			ck_abort_msg("request %u has two replies", m->param1);
		if (!m->device || old->device != m->device)
			continue;
		if (old->id == LINE_CLOSE || old->id == PHONE_CLOSE)
			ck_abort_msg("message %u for %#x after its close", m->id, m->device);
		if (old->id == LINE_CALLSTATE && old->param1 == LINECALLSTATE_IDLE && !counts &&
		    m->id != LINE_GENERATE)
			ck_abort_msg("message %u for %#x after IDLE", m->id, m->device);
		service = service_change(old) ? service_change(old) : service;
	}
	if (service_change(m) == service)
		ck_abort_msg("the service state of %#x does not alternate", m->device);
}

static void check_handle(const struct tsp_process *p, const void *client,
			 const struct tapi_message *m)
{
	struct tapi_open *open = NULL;
	struct tapi_view *view;

	if (!m->device || m->id == LINE_CLOSE || m->id == PHONE_CLOSE)
		return;
	if (!is_for_phones(m->id) && m->id != LINE_LINEDEVSTATE && m->id != LINE_APPNEWCALL &&
	    m->id != LINE_ADDRESSSTATE && tapi_view(p->service, m->device, &view) == 0)
		open = view->open;
	else if (tapi_opened(p->service, is_for_phones(m->id) ? TAPI_PHONE : TAPI_LINE, m->device,
			     &open))
		ck_abort_msg("message %u has the invalid handle %#x", m->id, m->device);
	if (open->instance != m->instance || open->app->client != client)
		ck_abort_msg("message %u for %#x has another's callback", m->id, m->device);
}

void tsp_notify(void *process, void *client, const struct tapi_message *m)
{
	struct tsp_process *p = process;

	if (getenv("TAPI_TRACE")) {
		fprintf(stderr, "\t\t%#x ", m->device);
		print(m, stderr);
		fprintf(stderr, " %#x %#x %#x\n", m->param1, m->param2, m->param3);
	}
	check_handle(p, client, m);
	check_order(p, m);
	if (p->messages_n % 1024 == 0)
		p->messages = realloc(p->messages, (p->messages_n + 1024) * sizeof(*p->messages));
	if (!p->messages)
		abort();
	p->messages[p->messages_n++] = (struct tsp_message){ .m = *m, .client = client };
}

const char *tsp_take(uint32_t handle)
{
	static char names[2000];
	FILE *out;

	tsp_settle();
	names[0] = '\0';
	out = fmemopen(names, sizeof(names), "w");
	for (size_t i = 0; i < tsp->messages_n; i++) {
		struct tsp_message *e = &tsp->messages[i];

		if (e->taken || e->m.device != handle || is_reply(&e->m) ||
		    e->m.id == LINE_CALLINFO)
			continue;
		fputs(ftell(out) ? " " : "", out);
		print(&e->m, out);
		e->taken = true;
	}
	fclose(out);
	return names;
}

static const struct tapi_message *take_first(uint32_t handle, uint32_t id)
{
	for (size_t i = 0; i < tsp->messages_n; i++) {
		struct tsp_message *e = &tsp->messages[i];

		if (!e->taken && e->m.device == handle && e->m.id == id) {
			e->taken = true;
			return &e->m;
		}
	}
	return NULL;
}

struct tapi_message tsp_take_one(uint32_t handle, uint32_t id)
{
	const struct tapi_message *m;

	tsp_settle();
	m = take_first(handle, id);
	if (!m)
		ck_abort_msg("%#x has no message %u, only: %s", handle, id, tsp_take(handle));
	return *m;
}

uint32_t tsp_changes(uint32_t call)
{
	const struct tapi_message *m;
	uint32_t flags = 0;

	tsp_settle();
	while ((m = take_first(call, LINE_CALLINFO)))
		flags |= m->param1;
	return flags;
}

void tsp_forget(void)
{
	tsp_settle();
	for (size_t i = 0; i < tsp->messages_n; i++)
		tsp->messages[i].taken = true;
}

const struct tsp_message *tsp_find_reply(int32_t request)
{
	for (size_t i = 0; i < tsp->messages_n; i++)
		if (is_reply(&tsp->messages[i].m) && tsp->messages[i].m.param1 == (uint32_t)request)
			return &tsp->messages[i];
	return NULL;
}

const char *tsp_result(int32_t request)
{
	const struct tsp_message *reply;
	uint32_t result = (uint32_t)request;

	tsp_settle();
	if (request > 0) {
		reply = tsp_find_reply(request);
		if (!reply)
			return "no reply";
		result = reply->m.param2;
	}
	return result ? tsp_name("", result) : "OK";
}
