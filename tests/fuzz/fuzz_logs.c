/* A line of an alarm log, and a series of event log entries that is rendered as a trace. */
#include <stdlib.h>
#include <string.h>

#include "common/log/alarm_syslog.h"
#include "common/log/pattern_note.h"
#include "common/msg/messages.h"
#include "sdl/view/trace.h"
#include "sim/host/process_types.h"
#include "tests/fuzz/input.h"

static void convert(const uint8_t *data, size_t size)
{
	char *line = strndup((const char *)data, size), out[ALARM_SYSLOG_MAX];

	if (!line || (alarm_syslog(out, line, ALARM_LEVEL_ALL) > 0 && strchr(out, '\n')))
		abort();
	free(line);
}

static struct sdl_pid process_of(uint8_t byte)
{
	return (struct sdl_pid){ .node = 1 + (byte >> 7),
				 .app = byte & 64 ? SDL_APP_CTIMANAGER : SDL_APP_CALLMANAGER,
				 .type = byte & 31,
				 .inst = 1 + (byte >> 5 & 1) };
}

static void append(struct sdl_record *record, struct input *in)
{
	static const uint16_t signals[] = { SIG_DaReq,	   SIG_DaRes,	      SIG_DbNumbersRes,
					    SIG_CcCallInd, SIG_CcSetupReq,    SIG_SipInvite,
					    SIG_Response,  SIG_StationOffHook };
	const uint8_t choice = input_byte(in);
	struct sdl_record_entry e = { .kind = choice & 8 ? SDL_REC_INFO : SDL_REC_SIGNAL,
				      .node = 1,
				      .app = SDL_APP_CALLMANAGER,
				      .number = signals[choice & 7],
				      .tag.seq = choice >> 6 };
	const size_t skip = e.kind == SDL_REC_INFO ? strlen(PATTERN_NOTE_PREFIX) : 0;
	uint8_t payload[300] = PATTERN_NOTE_PREFIX;
	size_t n = input_byte(in);

	e.to = process_of(input_byte(in));
	e.from = process_of(input_byte(in));
	for (size_t i = 0; i < n; i++)
		payload[skip + i] = input_byte(in);
	sdl_record_append(record, &e, payload, skip + n);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct sdl_trace_options options = { .type = sim_type_of };
	struct sdl_record *record = sdl_record_new(1 << 16);
	struct sdl_trace *trace = sdl_trace_new(&options);
	struct input in = { data, size };
	char *text = NULL;
	size_t n;
	FILE *out = open_memstream(&text, &n);

	if (!out)
		abort();
	convert(data, size);
	while (in.left)
		append(record, &in);
	sdl_trace_print(trace, record, out);
	if (fclose(out) != 0)
		abort();
	free(text);
	sdl_trace_destroy(&trace);
	sdl_record_destroy(&record);
	return 0;
}
