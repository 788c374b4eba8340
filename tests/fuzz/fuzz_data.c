/* The scan of data files: any text has tokens, and valid Lua is still valid after rewriting. */
#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/data_scan.h"
#include "tests/fuzz/input.h"

static bool compiles(lua_State *L, const char *code)
{
	return luaL_loadbufferx(L, code, strlen(code), "=fuzz", "t") == LUA_OK;
}

/* Rewriting adds nesting and a variable, so it can exceed a limit of the compiler. */
static bool is_limit(const char *error)
{
	return strstr(error, "overflow") || strstr(error, "too many");
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup((const char *)data, size), message[300];
	lua_State *L = luaL_newstate();
	struct data_scan scan;

	if (compiles(L, text)) {
		data_scan(&scan, text);
		if (scan.code && !compiles(L, scan.code) && !is_limit(lua_tostring(L, -1)))
			abort();
		data_scan_free(&scan);
	} else {
		const char *at = data_find_typography(text, message, sizeof(message));

		if (at && (at < text || at >= text + strlen(text) || !*message))
			abort();
	}
	lua_close(L);
	free(text);
	return 0;
}
