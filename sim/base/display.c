#include "sim/base/display.h"

#include "common/msg/messages.h"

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

void display_put_node(struct sdl_text *text, const PhoneCommand *show, unsigned node)
{
	sdl_text_put(text, "%u", node);
	if (node >= 1 && node <= show->n_node_names && *show->node_names[node - 1])
		sdl_text_put(text, " (%s)", show->node_names[node - 1]);
}
