#include "sim/base/progress.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#define DELAY_MS    500
#define INTERVAL_MS 200

static int64_t now_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

struct sim_progress sim_progress_on(int fd)
{
	return (struct sim_progress){ .fd = isatty(fd) ? fd : 0, .due_ms = now_ms() + DELAY_MS };
}

void sim_progress_show(struct sim_progress *progress, const char *format, ...)
{
	struct winsize size;
	char line[500];
	va_list ap;

	if (!progress || !progress->fd || now_ms() < progress->due_ms)
		return;
	va_start(ap, format);
	vsnprintf(line, sizeof(line), format, ap);
	va_end(ap);
	/* A line that wraps cannot be replaced. Two columns are left for "^C". */
	if (ioctl(progress->fd, TIOCGWINSZ, &size) == 0 && size.ws_col > 6 &&
	    strlen(line) + 2 >= size.ws_col)
		memcpy(line + size.ws_col - 6, "...", 4);
	dprintf(progress->fd, "\r%s\033[K", line);
	progress->due_ms = now_ms() + INTERVAL_MS;
	progress->shown = true;
}

void sim_progress_clear(struct sim_progress *progress)
{
	if (progress->shown)
		dprintf(progress->fd, "\r\033[K");
	progress->shown = false;
}
