/* What the terminal shows: the line, its calls, history or directory, what was said, and the keys. */
#include <locale.h>
#include <ncurses.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wchar.h>

#include "sim/apps/framework/node_names.h"
#include "sim/apps/softphone/terminal.h"

#define CALLS_ROWS  5 /* at least */
#define SAID_ROWS   4
#define KEYPAD_COLS 14
#define SAID_COL    8
#define KEYS_TEXT   300
#define ROOMY_ROWS  16 /* fewer are for calls */

/* As much of it as fits from there to the column `end`; texts come from elsewhere and may be anything. */
__attribute__((format(printf, 4, 5))) static void put(int y, int x, int end, const char *format,
						      ...)
{
	char text[400];
	wchar_t wide[400];
	va_list ap;
	size_t n;
	int cols = 0, fits = 0;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	n = mbstowcs(wide, text, sizeof(wide) / sizeof(wide[0]) - 1);
	if (y < 0 || y >= LINES || end > COLS)
		end = y < 0 || y >= LINES ? 0 : COLS;
	if (n == (size_t)-1) { /* not of this character set */
		mvaddnstr(y, x, text, end > x ? end - x : 0);
		return;
	}
	while ((size_t)fits < n) {
		int width = wcwidth(wide[fits]);

		if (width < 0)
			wide[fits] = L'?';
		width = width < 0 ? 1 : width;
		if (x + cols + width > end)
			break;
		cols += width;
		fits++;
	}
	if (fits)
		mvaddnwstr(y, x, wide, fits);
}

/* How much of it fits into so many columns, up to a place where it may be parted. */
static size_t row_of(const char *text, int cols, const char *between)
{
	size_t n = 0, whole = 0;

	while (text[n]) {
		wchar_t letter;
		int bytes = mbtowc(&letter, text + n, MB_CUR_MAX);
		int width = bytes > 0 ? wcwidth(letter) : 1;

		cols -= width < 0 ? 1 : width;
		if (!strncmp(text + n, between, strlen(between)))
			whole = n;
		if (cols < 0 && n)
			return whole ? whole : n;
		n += bytes > 0 ? (size_t)bytes : 1;
	}
	return n;
}

/* The whole text from there on, in rows before `end`; returns how many it needs. */
static int wrap(int x, int y, int end, const char *text, const char *between)
{
	int rows = 0;

	do {
		size_t n = row_of(text, COLS - x, between);

		if (y + rows < end)
			put(y + rows, x, COLS, "%.*s", (int)n, text);
		text += n;
		text += strspn(text, " ");
		rows++;
	} while (*text);
	return rows;
}

static void bar(int y, attr_t how)
{
	if (y >= 0 && y < LINES)
		mvchgat(y, 0, -1, how, 0, NULL);
}

static const char *who(const char *party, const char *name, char *buf, size_t size)
{
	if (*name)
		snprintf(buf, size, "%s %s", party, name);
	else
		snprintf(buf, size, "%s", *party ? party : "-");
	return buf;
}

/* ---- its parts ------------------------------------------------------------------------- */

static void draw_line(const struct terminal *t)
{
	const struct desk_line *line = t->line;
	char where[80] = "connecting";
	int end;

	if (t->desk->ctimanager)
		snprintf(where, sizeof(where), "CTIManager of %.24s",
			 sim_app_node_name(t->desk->ctimanager));
	else if (line)
		snprintf(where, sizeof(where), "no CTIManager");
	end = COLS - 2 - (int)strlen(where);
	if (!line)
		put(0, 1, end, "softphone");
	else if (!line->in_service)
		put(0, 1, end, "%s  out of service: %s", line->dn, line->device);
	else if (*line->forward)
		put(0, 1, end, "%s  all calls go to %s; %s at %s", line->dn, line->forward,
		    line->device, sim_app_node_name(line->node));
	else
		put(0, 1, end, "%s  %s, in service at %s", line->dn, line->device,
		    sim_app_node_name(line->node));
	put(0, end + 1, COLS, "%s", where);
	bar(0, A_REVERSE);
}

static void draw_call(const struct terminal *t, const struct desk_call *c, int y, int end)
{
	char name[200], time[20] = "";
	int64_t s = c->talked_ms ? (t->now_ms - c->talked_ms) / 1000 : 0;

	if (c->talked_ms && s >= 0)
		snprintf(time, sizeof(time), "%d:%02d", (int)(s / 60), (int)(s % 60));
	put(y, 1, end, "%s", c->outgoing ? "to" : "from");
	put(y, 6, 32, "%s", who(c->party, c->name, name, sizeof(name)));
	put(y, 33, end, "%-17s %6s", sim_desk_call_label(c), time);
	if (t->desk->lines->next)
		put(y, 59, end, "%s", c->line->dn);
	if (t->call == c->call && y < LINES)
		mvchgat(y, 0, end, t->list == LIST_CALLS ? A_REVERSE : A_BOLD, 0, NULL);
}

static void draw_calls(const struct terminal *t, int y, int rows, int end)
{
	const struct desk_call *c = t->desk->calls;
	int more = (int)HASH_COUNT(t->desk->calls) - rows;

	if (!c)
		put(y, 1, end, "no calls");
	for (; c; c = c->hh.next) {
		if (more-- > 0)
			continue; /* the newest are seen */
		draw_call(t, c, y++, end);
	}
}

static void draw_keypad(int y, int x)
{
	static const char *const rows[] = { "1  2  3", "4  5  6", "7  8  9", "*  0  #" };

	for (int i = 0; i < 4; i++)
		put(y + i, x, COLS, "%s", rows[i]);
}

/* On the row of the heading "Calls". */
static void draw_meters(struct sound_view v, int y)
{
	static const char full[SOUND_LEVEL_MAX + 1] = "########";

	if (!v.in_call)
		return;
	if (v.muted)
		put(y, 8, COLS, "mic muted");
	else if (v.listening)
		put(y, 8, COLS, "mic [%-*.*s]", SOUND_LEVEL_MAX, v.microphone, full);
	else
		put(y, 8, COLS, "mic off");
	put(y, 24, COLS, "speaker [%-*.*s]", SOUND_LEVEL_MAX, v.speaker, full);
}

static void draw_past(const struct desk_past *p, int y)
{
	static const char days[][4] = { "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun" };
	int minute = (int)(p->week_ms / 60000);
	char name[200], time[20] = "";

	if (p->seconds || p->kind != DESK_MISSED)
		snprintf(time, sizeof(time), "%u:%02u", p->seconds / 60, p->seconds % 60);
	put(y, 1, COLS, "%s %02d:%02d  %-8s", days[minute / 1440 % 7], minute / 60 % 24,
	    minute % 60, sim_desk_past_text(p->kind));
	put(y, 22, 50, "%s", who(p->party, p->name, name, sizeof(name)));
	put(y, 51, COLS, "%6s  %s", time, p->note);
}

static void draw_list(const struct terminal *t, int y, int rows)
{
	bool history = t->list != LIST_DIRECTORY;
	size_t at = t->at[history ? LIST_HISTORY : LIST_DIRECTORY];
	size_t n = history ? t->desk->past_n : t->desk->found_n;
	size_t first = at >= (size_t)rows ? at - (size_t)rows + 1 : 0;

	if (!n)
		put(y, 1, COLS, history ? "no calls yet" : "no matches");
	for (size_t i = first; i < n && i < first + (size_t)rows; i++, y++) {
		if (history)
			draw_past(&t->desk->past[i], y);
		else
			put(y, 1, COLS, "%-12s %s", t->desk->found[i].number,
			    t->desk->found[i].name);
		if (i == at && t->list != LIST_CALLS)
			bar(y, A_REVERSE);
	}
}

/* The latest, each whole. */
static void draw_said(const struct terminal *t, int y, int rows)
{
	int end = y + rows;

	for (size_t i = t->said_n; i-- && end > y;) {
		int needs = wrap(SAID_COL, 0, 0, t->said[i].text, " ");
		int first = needs < end - y ? end - needs : y;

		put(first, 1, COLS, "%s", t->said[i].clock);
		wrap(SAID_COL, first, end, t->said[i].text, " ");
		for (int row = first; i + 1 == t->said_n && row < end; row++)
			bar(row, A_BOLD);
		end = first;
	}
}

/* Only keys that do something now: with the chosen call, and with the line. */
static void tell_keys(const struct terminal *t, char call[KEYS_TEXT], char line[KEYS_TEXT])
{
	const struct sound_view sound = sound_view(t->sound);
	size_t n = 0;

	call[0] = '\0';
	for (const struct terminal_key *k = terminal_keys; k->key; k++) {
		const struct desk_call *c = terminal_call(t, k->act);

		if (c && sim_desk_may(c) & 1u << k->act)
			n += (size_t)snprintf(
				call + n, KEYS_TEXT - n, "%s%c %s", n ? "  " : "", k->key,
				c->consult && k->act == DESK_TRANSFER	  ? "complete transfer"
				: c->consult && k->act == DESK_CONFERENCE ? "complete conference"
									  : k->label);
	}
	if (sound.in_call)
		snprintf(call + n, KEYS_TEXT - n, "%sm %s", n ? "  " : "",
			 sound.muted ? "unmute" : "mute");
	snprintf(line, KEYS_TEXT,
		 "q quit  Tab lists  %s%sc call  / directory  g pickup  u unpark  v forward",
		 t->list != LIST_CALLS		  ? "Enter calls  "
		 : HASH_COUNT(t->desk->calls) > 1 ? "Up/Down choose  "
						  : "",
		 t->desk->lines && t->desk->lines->next ? "l line  " : "");
}

/* At the bottom, in as many rows as they need where there is room; returns the first one. */
static int draw_keys(const struct terminal *t)
{
	char call[KEYS_TEXT], line[KEYS_TEXT];
	bool room = LINES >= ROOMY_ROWS;
	int of_line, first;

	tell_keys(t, call, line);
	of_line = LINES - (room ? wrap(1, 0, 0, line, "  ") : 1);
	first = of_line - (room ? wrap(1, 0, 0, call, "  ") : 1);
	wrap(1, first, of_line, call, "  ");
	wrap(1, of_line, LINES, line, "  ");
	for (int y = first; y < LINES; y++)
		bar(y, A_REVERSE);
	return first;
}

static void heading(int y, const char *text)
{
	put(y, 1, COLS, "%s", text);
	bar(y, A_UNDERLINE);
}

static void draw_asks(const struct terminal *t, int y)
{
	int end;

	put(y, 1, COLS, "%s%s %s", t->asks, strchr(t->asks, '?') ? "" : ":", t->typed);
	end = getcurx(stdscr);
	put(y, end + 3, COLS, "(Enter confirms, Esc cancels)");
	move(y, end);
}

void screen_draw(const struct terminal *t)
{
	const struct desk_call *c = sim_desk_call(t->desk, t->call);
	int asks, said, rows, list;
	int pad = COLS >= 70 ? COLS - KEYPAD_COLS : COLS;
	char title[60];

	erase();
	asks = draw_keys(t) - 1;
	said = asks - SAID_ROWS;
	rows = (said - 4) / 2 > CALLS_ROWS ? (said - 4) / 2 : CALLS_ROWS;
	list = 3 + rows;
	draw_line(t);
	draw_meters(sound_view(t->sound), 1);
	heading(1, "Calls");
	draw_calls(t, 2, rows, pad - 1);
	if (pad < COLS)
		draw_keypad(2, pad + 3);
	if (t->desk->missed != t->missed)
		snprintf(title, sizeof(title), "History   %u missed", t->desk->missed - t->missed);
	else
		snprintf(title, sizeof(title), "History");
	if (said - list > 0) {
		heading(list - 1, t->list != LIST_DIRECTORY ? title
				  : t->desk->found_more	    ? "Directory   first matches only"
							    : "Directory");
		draw_list(t, list, said - list);
	}
	draw_said(t, said, SAID_ROWS);
	curs_set(t->asks ? 1 : 0);
	if (t->asks)
		draw_asks(t, asks);
	else if (c && *c->note)
		put(asks, 1, COLS, "Note: %s", c->note);
	refresh();
}
