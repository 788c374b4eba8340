#include "sim/script/transcript_text.h"

#include <stdio.h>
#include <stdlib.h>

#include "common/base/checked.h"

#define OUTPUT_BEGINS "  "

char *transcript_normalized(const char *line)
{
	char *text = checked_calloc(trimmed_length(line) + 1, 1);

	memcpy(text, line, trimmed_length(line));
	sim_blank_normalize(text, strlen(text), SIM_SYNTAX_PLAIN);
	return text;
}

bool transcript_expects(const char *line)
{
	char *text = transcript_normalized(line);
	bool indented = !strncmp(text, OUTPUT_BEGINS, strlen(OUTPUT_BEGINS));

	free(text);
	return indented;
}

char *transcript_expected(const char *command)
{
	char *result = NULL;
	size_t size = 0;
	FILE *f = checked_memstream(&result, &size);

	for (const char *line = next_line(command); *line && *line != '>'; line = next_line(line))
		if (transcript_expects(line))
			fprintf(f, "%.*s\n", (int)line_length(line), line);
	fclose(f);
	return result;
}

char *transcript_indent(const char *text)
{
	char *result = NULL;
	size_t size = 0;
	FILE *f = checked_memstream(&result, &size);

	for (; *text; text = next_line(text)) {
		size_t n = line_length(text);

		while (n && text[n - 1] == ' ')
			n--;
		if (n)
			fprintf(f, OUTPUT_BEGINS "%.*s\n", (int)n, text);
	}
	fclose(f);
	return result;
}
