#include "sim/script/stack.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/output.h"
#include "sim/base/secret.h"
#include "sim/host/host.h"

#define TAIL_LINES 20
#define TAIL_BYTES 4000

/* What addr2line says of "PATH(+0xOFFSET) [...]". */
static void put_place(const char *line, FILE *to)
{
	const char *open = strstr(line, "(+0x");
	char command[700], said[500];
	unsigned long long offset;
	FILE *f;

	/* The path goes to a shell: one that could mean anything else there is left as it is. */
	if (!open || open - line > 400 || memchr(line, '\'', (size_t)(open - line)) ||
	    sscanf(open, "(+%llx)", &offset) != 1)
		return;
	snprintf(command, sizeof(command), "addr2line -p -f -s -e '%.*s' 0x%llx 2>/dev/null",
		 (int)(open - line), line, offset);
	f = popen(command, "re");
	if (f && fgets(said, sizeof(said), f) && said[0] != '?')
		fprintf(to, "    %s", said);
	if (f)
		pclose(f);
}

/* A program's output can have any bytes, also zeros. */
static void put_without_secrets(const char *output, size_t n, FILE *to)
{
	for (const char *part = output; part < output + n; part += strlen(part) + 1) {
		char *hidden = sim_secret_hide(part, SIM_TEXT_OUTPUT);

		if (part > output)
			fputc('\0', to);
		fputs(hidden, to);
		free(hidden);
	}
}

bool stack_copy(FILE *from, FILE *to)
{
	char *line = NULL;
	size_t size = 0;
	bool frames = false, any = false;

	for (ssize_t n; (n = getline(&line, &size, from)) > 0;) {
		put_without_secrets(line, (size_t)n, to);
		any = any || strstr(line, "its stack, innermost first") ||
		      strstr(line, "Sanitizer") || strstr(line, "runtime error:");
		if (strstr(line, "its stack, innermost first"))
			frames = true;
		else if (frames && strchr(line, '('))
			put_place(line, to);
		else
			frames = false;
	}
	free(line);
	return any;
}

static bool copy(const char *from, const char *to, struct sim_error *err)
{
	FILE *in = fopen(from, "re");
	struct sim_output out;
	bool any = false;

	if (!in)
		return false;
	if (sim_output_open(&out, to, SIM_OUTPUT_STREAM, err) == 0) {
		any = stack_copy(in, out.file);
		sim_output_commit(&out, err);
	}
	fclose(in);
	return any;
}

static bool is_program_log(const char *name)
{
	return fnmatch("alarms.log*", name, 0) &&
	       !(fnmatch("*.log", name, 0) && fnmatch("*.log.1", name, 0) &&
		 fnmatch("*.log.lost", name, 0));
}

bool stack_copy_logs(const char *from, const char *to, struct sim_error *err)
{
	DIR *dir = opendir(from);
	struct dirent *e;
	bool any = false;

	while (dir && (e = readdir(dir))) {
		char source[600], target[900];
		struct stat st;

		snprintf(source, sizeof(source), "%.300s/%.255s", from, e->d_name);
		if (!is_program_log(e->d_name) || stat(source, &st) < 0 || st.st_size == 0)
			continue;
		snprintf(target, sizeof(target), "%.600s/%.255s", to, e->d_name);
		any = copy(source, target, err) || any;
	}
	if (dir)
		closedir(dir);
	return any;
}

/* Reads more than is shown, so that a secret at the start of the tail is seen whole. */
static char *read_end(FILE *log, size_t *size)
{
	char bytes[4 * TAIL_BYTES + 1], *hidden;
	FILE *f = checked_memstream(&hidden, size);
	size_t n;

	if (fseek(log, -(long)(sizeof(bytes) - 1), SEEK_END) != 0)
		rewind(log);
	n = fread(bytes, 1, sizeof(bytes) - 1, log);
	bytes[n] = '\0';
	put_without_secrets(bytes, n, f);
	fclose(f);
	return hidden;
}

void stack_print_tail(FILE *log, FILE *to)
{
	size_t n, from;
	unsigned char *tail = (unsigned char *)read_end(log, &n);
	const size_t first = n > TAIL_BYTES ? n - TAIL_BYTES : 0;

	while (n > first && tail[n - 1] == '\n')
		n--;
	from = n;
	for (int lines = 0; from > first; from--)
		if (tail[from - 1] == '\n' && ++lines == TAIL_LINES)
			break;
	fputs(n ? "  | " : "  (no output)", to);
	for (size_t i = from; i < n; i++)
		if (tail[i] == '\n')
			fputs("\n  | ", to);
		else if (tail[i] != '\r')
			fputc(tail[i] < ' ' && tail[i] != '\t' ? '?' : tail[i], to);
	fputc('\n', to);
	free(tail);
}
