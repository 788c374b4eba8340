/*
 * The TAPI counterpart of load.h, for Windows. The command "calls N" on standard input completes N
 * calls. It prints its private bytes when all ports are in service, and after each command.
 */
#include <windows.h>

#include <psapi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <tapi.h>

#define API_VERSION 0x00020001
#define EXT_VERSION 0x80040000
#define PATIENCE_MS 60000

enum { STATIC_MEDIA = 3, G711_ULAW = 4 };

/* Ports 2k and 2k + 1 are a pair, with one call at a time. */
static struct port {
	HLINE line;
	HCALL call;
	char number[32];
	unsigned connected, ended; /* of a caller: how many of the two ends */
} * ports;
static DWORD ports_n;
static unsigned to_start, to_await;
static HLINEAPP app;

static void check(LONG result, const char *what)
{
	if (result >= 0)
		return;
	fprintf(stderr, "tapi_load: %s: 0x%lx\n", what, result);
	exit(1);
}

static void open_port(DWORD id)
{
	union {
		LINEADDRESSCAPS address;
		char bytes[2048];
	} caps = { .address.dwTotalSize = sizeof(caps) };
	/* The type, address, port, 11 results, the number of codecs, and 18 codecs. */
	DWORD media[69] = { STATIC_MEDIA, 0x0100007f, _byteswap_ushort((WORD)(20000 + id)),
			    [14] = 1,	  G711_ULAW,  30 };
	struct port *p = &ports[id];

	check(lineGetAddressCaps(app, id, 0, API_VERSION, 0, &caps.address), "lineGetAddressCaps");
	snprintf(p->number, sizeof(p->number), "%s", caps.bytes + caps.address.dwAddressOffset);
	check(lineOpen(app, id, &p->line, API_VERSION, EXT_VERSION, id, LINECALLPRIVILEGE_OWNER,
		       LINEMEDIAMODE_AUTOMATEDVOICE, NULL),
	      "lineOpen");
	check(lineSetStatusMessages(p->line, LINEDEVSTATE_INSERVICE, 0), "lineSetStatusMessages");
	check(lineDevSpecific(p->line, 0, 0, media, sizeof(media)), "lineDevSpecific");
}

static void start_call(struct port *caller)
{
	if (!to_start)
		return;
	to_start--;
	caller->connected = caller->ended = 0;
	check(lineMakeCall(caller->line, &caller->call, caller[1].number, 0, NULL), "lineMakeCall");
}

static void on_call_state(struct port *caller, HCALL call, DWORD_PTR state)
{
	if (state == LINECALLSTATE_OFFERING)
		check(lineAnswer(call, NULL, 0), "lineAnswer");
	if (state == LINECALLSTATE_CONNECTED && ++caller->connected == 2)
		check(lineDrop(caller->call, NULL, 0), "lineDrop");
	if (state != LINECALLSTATE_IDLE)
		return;
	check(caller->connected == 2 ? 0 : -1, "a call was not connected");
	check(lineDeallocateCall(call), "lineDeallocateCall");
	if (++caller->ended == 2) {
		to_await--;
		start_call(caller);
	}
}

static void await(unsigned count)
{
	for (to_await = count; to_await;) {
		LINEMESSAGE m;

		check(lineGetMessage(app, &m, PATIENCE_MS), "lineGetMessage");
		if (m.dwMessageID == LINE_REPLY)
			check((LONG)m.dwParam2, "LINE_REPLY");
		else if (m.dwMessageID == LINE_CALLSTATE)
			on_call_state(&ports[m.dwCallbackInstance / 2 * 2], m.hDevice, m.dwParam1);
		else if (m.dwMessageID == LINE_CLOSE)
			check(-1, "LINE_CLOSE");
		else if (m.dwMessageID == LINE_LINEDEVSTATE && m.dwParam1 == LINEDEVSTATE_INSERVICE)
			to_await--;
	}
}

int main(void)
{
	LINEINITIALIZEEXPARAMS params = { .dwTotalSize = sizeof(params),
					  .dwOptions = LINEINITIALIZEEXOPTION_USEEVENT };
	PROCESS_MEMORY_COUNTERS memory = { 0 };
	DWORD version = API_VERSION;
	char command[32];

	check(lineInitializeEx(&app, NULL, NULL, "bench", &ports_n, &version, &params),
	      "lineInitializeEx");
	ports = calloc(ports_n, sizeof(*ports));
	check(ports && ports_n ? 0 : -1, "there are no lines");
	for (DWORD id = 0; id < ports_n; id++)
		open_port(id);
	await(ports_n);
	for (;;) {
		unsigned count;

		GetProcessMemoryInfo(GetCurrentProcess(), &memory, sizeof(memory));
		printf("%.0f\n", (double)memory.PagefileUsage);
		if (fflush(stdout) || !fgets(command, sizeof(command), stdin))
			return lineShutdown(app) != 0;
		if (strncmp(command, "calls ", 6) != 0)
			continue;
		count = (unsigned)strtoul(command + 6, NULL, 10);
		to_start = count;
		for (DWORD id = 0; id + 1 < ports_n; id += 2)
			start_call(&ports[id]);
		await(count);
	}
}
