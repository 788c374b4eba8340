#include "sim/base/display.h"

const char *display_name(enum display_state state)
{
	static const char *const names[] = { "IDLE",	  "DIALING", "RINGBACK", "RINGING",
					     "CONNECTED", "ONHOLD",  "BUSY",	 "REORDER",
					     "REMOTE",	  "changing" };

	return names[state];
}

void display_put(struct sdl_text *text, uint64_t call, enum display_state state,
		 enum display_audio audio)
{
	sdl_text_put(text, "shows %llu %d %d\n", (unsigned long long)call, (int)state, (int)audio);
}
