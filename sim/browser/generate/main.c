/* Run by `make web`: prints the console's page, style and scripts, as JSON. */
#include <jansson.h>
#include <stdio.h>

static const char page[] =
#include "page/tools/console/console.html.inc"
	;
static const char style[] =
#include "sim/tools/console/styles.def"
	;
static const char script[] =
#include "sim/tools/console/scripts.def"
	;

int main(void)
{
	json_t *all = json_pack("{s:s, s:s, s:s}", "page", page, "style", style, "script", script);

	return json_dumpf(all, stdout, 0) != 0 || fflush(stdout) != 0;
}
