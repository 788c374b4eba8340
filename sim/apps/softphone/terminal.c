/* The keys of a softphone at a terminal, and its place in the program's loop. */
#include "sim/apps/softphone/terminal.h"

#include <ctype.h>
#include <errno.h>
#include <locale.h>
#include <ncurses.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#define LOOK_MS	  100 /* how soon a change is seen, without sound */
#define ESCAPE	  27
#define DELETE	  127
#define REDRAW	  12 /* Ctrl-L, when something else has written there */
#define ESCAPE_MS 25 /* a key that sends several bytes sends them together */

/* The terminal is one, and so is what is on it. */
static struct terminal screen;
static struct sdl_real *program;
static SCREEN *taken;
static int events = -1, timer = -1;
static unsigned drawn; /* what the desk had changed by then */

const struct terminal_key terminal_keys[] = {
	{ 'a', "answer", DESK_ANSWER, NULL },
	{ 'h', "hold", DESK_HOLD, NULL },
	{ 'h', "retrieve", DESK_RETRIEVE, NULL },
	{ 't', "transfer", DESK_TRANSFER, "Transfer to" },
	{ 'f', "conference", DESK_CONFERENCE, "Conference with" },
	{ 'p', "park", DESK_PARK, NULL },
	{ 's', "redirect", DESK_REDIRECT, "Redirect to" },
	{ 'n', "note", DESK_NOTE, "Note" },
	{ 'x', "hang up", DESK_HANGUP, NULL },
	{ 0, NULL, DESK_ACTS, NULL },
};

/* ---- what is done ---------------------------------------------------------------------- */

static void command(const char *verb, const char *what, uint64_t call)
{
	AppCommand m = APP_COMMAND__INIT;

	m.verb = (char *)(uintptr_t)verb;
	m.destination = (char *)(uintptr_t)what;
	m.has_call_handle = call != 0;
	m.call_handle = call;
	m.dn = screen.line && !call ? (char *)(uintptr_t)screen.line->dn : NULL;
	sim_app_do(program, &m);
}

static void ask(const char *asks, const char *verb, const char *typed)
{
	screen.asks = asks;
	screen.verb = verb;
	snprintf(screen.typed, sizeof(screen.typed), "%s", typed);
}

/* The number of the chosen entry of history or directory; "" = there is none. */
static const char *chosen(void)
{
	const struct sim_desk *d = screen.desk;
	size_t at = screen.at[screen.list];

	if (screen.list == LIST_HISTORY && at < d->past_n)
		return d->past[at].party;
	if (screen.list == LIST_DIRECTORY && at < d->found_n)
		return d->found[at].number;
	return "";
}

static void on_enter(void)
{
	const struct desk_call *c = sim_desk_call(screen.desk, screen.call);
	unsigned may = c ? sim_desk_may(c) : 0;

	if (*chosen())
		command("call", chosen(), 0);
	else if (may & 1u << DESK_ANSWER)
		command("answer", NULL, c->call);
	else if (may & 1u << DESK_RETRIEVE)
		command("retrieve", NULL, c->call);
}

static void on_digit(int key)
{
	const struct desk_call *c = sim_desk_call(screen.desk, screen.call);
	const char digit[] = { (char)key, '\0' };

	sound_press(screen.sound, key);
	if (c && key != '+' && sim_desk_may(c) & 1u << DESK_DIAL)
		command("dial", digit, c->call);
	else
		ask("Call", "call", digit);
}

const struct desk_call *terminal_call(const struct terminal *t, enum desk_act act)
{
	const struct desk_call *chosen = sim_desk_call(t->desk, t->call);

	if (act == DESK_TRANSFER || act == DESK_CONFERENCE)
		for (const struct desk_call *c = t->desk->calls; c; c = c->hh.next)
			if (t->call && c->consult == t->call)
				return c;
	if (act == DESK_ANSWER && chosen && !(sim_desk_may(chosen) & 1u << act))
		for (const struct desk_call *c = t->desk->calls; c; c = c->hh.next)
			if (sim_desk_may(c) & 1u << act)
				return c;
	return chosen;
}

/* A key of the chosen call. False: it means nothing there. */
static bool on_call_key(int key)
{
	for (const struct terminal_key *k = terminal_keys; k->key; k++) {
		const struct desk_call *c = terminal_call(&screen, k->act);
		bool completes =
			c && c->consult && (k->act == DESK_TRANSFER || k->act == DESK_CONFERENCE);

		if (k->key != key || !c || !(sim_desk_may(c) & 1u << k->act))
			continue;
		if (k->asks && !completes)
			ask(k->asks, sim_desk_act_name(k->act),
			    k->act == DESK_NOTE ? c->note : chosen());
		else
			command(sim_desk_act_name(k->act), NULL, c->call);
		return true;
	}
	return false;
}

/* ---- moving ---------------------------------------------------------------------------- */

static void move_call(int by)
{
	const struct desk_call *c = sim_desk_call(screen.desk, screen.call);

	if (c && by > 0 && c->hh.next)
		screen.call = ((const struct desk_call *)c->hh.next)->call;
	else if (c && by < 0 && c->hh.prev)
		screen.call = ((const struct desk_call *)c->hh.prev)->call;
}

static void move_by(int by)
{
	size_t *at = &screen.at[screen.list];
	size_t n = screen.list == LIST_HISTORY ? screen.desk->past_n : screen.desk->found_n;

	if (screen.list == LIST_CALLS)
		move_call(by);
	else if (by > 0 ? *at + 1 < n : *at > 0)
		*at += by > 0 ? 1 : (size_t)-1;
}

static void next_line(void)
{
	screen.line = screen.line && screen.line->next ? screen.line->next : screen.desk->lines;
}

/* With whom the user talks, or whom he calls. */
static bool is_present(const struct desk_call *c)
{
	return c->state == CTI_CONNECTED || (c->outgoing && c->state != CTI_ONHOLD);
}

/* Calls come and go: the one that he has just placed or answered, else the chosen one. */
static void choose_call(void)
{
	uint64_t newest = 0, present = 0;

	for (const struct desk_call *c = screen.desk->calls; c; c = c->hh.next) {
		newest = c->call;
		present = is_present(c) ? c->call : present;
	}
	if ((present && present != screen.present) || !sim_desk_call(screen.desk, screen.call))
		screen.call = present ? present : newest;
	screen.present = present;
}

/* ---- keys ------------------------------------------------------------------------------ */

/* A name in place of a number: it is looked up, and the list shows who has it. */
static bool is_name(void)
{
	bool number = strcmp(screen.verb, "search") != 0 && strcmp(screen.verb, "note") != 0;

	for (const char *p = screen.typed; number && *p; p++)
		if (!strchr("0123456789*#+", *p))
			return true;
	return false;
}

static bool of_call(const char *verb)
{
	bool found = false;

	for (unsigned i = 0; i < DESK_ACTS; i++)
		found = found || !strcmp(verb, sim_desk_act_name(i));
	return found;
}

static void show_directory(void)
{
	screen.list = LIST_DIRECTORY;
	screen.at[LIST_DIRECTORY] = 0;
}

static void search(const char *text)
{
	show_directory();
	command("search", text, 0);
}

static void on_done(void)
{
	screen.asks = NULL;
	if (!strcmp(screen.verb, "quit"))
		kill(getpid(), SIGTERM); /* the program's orderly end */
	else if (!strcmp(screen.verb, "search"))
		search(screen.typed);
	else
		command(screen.verb, screen.typed, of_call(screen.verb) ? screen.call : 0);
	if (is_name())
		show_directory();
}

static void on_typed(int key)
{
	size_t n = strlen(screen.typed);

	if (key == ESCAPE) {
		screen.asks = NULL;
	} else if (key == '\n' || key == '\r' || key == KEY_ENTER) {
		on_done();
	} else if (key == KEY_BACKSPACE || key == DELETE || key == '\b') {
		while (n && (screen.typed[--n] & 0xc0) == 0x80)
			;
		screen.typed[n] = '\0';
	} else if (key >= ' ' && key < 256 && n + 1 < sizeof(screen.typed)) {
		if (!strcmp(screen.verb, "call"))
			sound_press(screen.sound, key);
		screen.typed[n] = (char)key;
		screen.typed[n + 1] = '\0';
	}
}

static void on_key(int key)
{
	if (key == REDRAW) {
		clearok(stdscr, TRUE);
	} else if (screen.asks) {
		on_typed(key);
	} else if (key == '\n' || key == '\r' || key == KEY_ENTER) {
		on_enter();
	} else if (key < 256 && (isdigit(key) || key == '*' || key == '#' || key == '+')) {
		on_digit(key);
	} else if (key == KEY_UP || key == KEY_DOWN) {
		move_by(key == KEY_DOWN ? 1 : -1);
	} else if (key == '\t') {
		screen.list = (screen.list + 1) % LISTS;
		if (screen.list == LIST_DIRECTORY)
			search("");
	} else if (key == 'm') {
		sound_toggle_mute(screen.sound);
	} else if (key == 'l') {
		next_line();
	} else if (key == '/') {
		ask("Name or number", "search", "");
	} else if (key == 'c') {
		ask("Call", "call", chosen());
	} else if (key == 'u') {
		ask("Parked at", "unpark", "");
	} else if (key == 'g') {
		command("pickup", NULL, 0);
	} else if (key == 'v') {
		ask("Forward all calls to (empty: off)", "forward", "");
	} else if (key == 'q') {
		ask(screen.call ? "Calls are in progress. Quit?" : "Quit?", "quit", "");
	} else {
		on_call_key(key);
	}
}

/* ---- in the program's loop --------------------------------------------------------------- */

static int64_t now_ms(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static void draw(void)
{
	screen.now_ms = now_ms();
	if (screen.list == LIST_HISTORY)
		screen.missed = screen.desk->missed;
	choose_call();
	if (!screen.line || !screen.line->handle)
		screen.line = screen.desk->lines;
	drawn = screen.desk->changes;
	screen_draw(&screen);
}

static bool resized(void)
{
	struct winsize w;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &w) || !w.ws_row || !w.ws_col ||
	    (w.ws_row == LINES && w.ws_col == COLS))
		return false;
	resizeterm(w.ws_row, w.ws_col);
	return true;
}

static void wait_for(int fd)
{
	struct epoll_event e = { .events = EPOLLIN, .data.fd = fd };

	epoll_ctl(events, EPOLL_CTL_ADD, fd, &e);
}

static void look_every(long ms)
{
	const struct itimerspec every = { .it_interval.tv_nsec = ms * 1000000L,
					  .it_value.tv_nsec = ms * 1000000L };

	timerfd_settime(timer, 0, &every, NULL);
}

static int open_terminal(struct sim_app *app, struct sdl_real *real)
{
	const struct softphone *s = cti_data(sim_app_cti(app));

	program = real;
	screen.desk = &s->desk;
	screen.missed = s->desk.missed;
	events = epoll_create1(EPOLL_CLOEXEC);
	timer = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
	setlocale(LC_CTYPE, "");
	taken = newterm(NULL, stdout, stdin);
	if (!taken || events < 0 || timer < 0)
		return -1;
	cbreak();
	noecho();
	nonl();
	keypad(stdscr, TRUE);
	nodelay(stdscr, TRUE);
	set_escdelay(ESCAPE_MS);
	look_every(LOOK_MS);
	wait_for(STDIN_FILENO);
	wait_for(timer);
	draw();
	return events;
}

/* The terminal may be gone, and the softphone goes with it. Returns how often the timer has expired. */
static uint64_t look_at_events(void)
{
	struct epoll_event e[2];
	int n = epoll_wait(events, e, 2, 0);
	uint64_t times = 0;

	for (int i = 0; i < n; i++)
		if (e[i].data.fd == timer)
			(void)!read(timer, &times, sizeof(times));
		else if (e[i].events & (EPOLLHUP | EPOLLERR))
			kill(getpid(), SIGTERM);
	return times;
}

/* Needs the program's first turn, which comes after open_terminal(). A desk phone has its own sound. */
static void start_sound(struct sim_app *app)
{
	static bool started;
	const struct softphone *s = cti_data(sim_app_cti(app));

	if (started || !s->settings || !s->settings->device)
		return;
	started = true;
	screen.sound = sound_new(program, &s->desk);
	if (screen.sound)
		look_every(RTP_FRAME_MS);
}

static void ready(struct sim_app *app, struct sdl_real *real)
{
	bool change = resized();
	int key;

	(void)real;
	start_sound(app);
	change |= sound_run(screen.sound, look_at_events());
	while ((key = getch()) != ERR) {
		on_key(key);
		change = true;
	}
	if (change || drawn != screen.desk->changes || now_ms() / 1000 != screen.now_ms / 1000)
		draw();
}

static void shown(struct sim_app *app, const Shown *m)
{
	int minute = (int)(sim_app_week_ms(sim_app_cti(app)) / 60000 % (24 * 60));
	struct said *said = &screen.said[screen.said_n];

	if (screen.said_n == SAID_MAX) {
		memmove(screen.said, screen.said + 1, (SAID_MAX - 1) * sizeof(*said));
		said--;
	} else {
		screen.said_n++;
	}
	snprintf(said->clock, sizeof(said->clock), "%02d:%02d", minute / 60, minute % 60);
	snprintf(said->text, sizeof(said->text), "%s", m->text);
	if (taken)
		draw();
}

void softphone_terminal_end(void)
{
	sound_destroy(&screen.sound);
	if (!taken)
		return;
	endwin();
	delscreen(taken);
	taken = NULL;
}

const struct sim_app_desk softphone_terminal = {
	.open = open_terminal,
	.ready = ready,
	.shown = shown,
};
