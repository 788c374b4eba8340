/* The life of a CDR file: open on its node, closed there, and delivered to the publisher. */
#include "sim/host/cdr.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/hash.h"
#include "common/base/quick_text.h"
#include "common/log/alarm_stamp.h"
#include "common/msg/address.h"
#include "common/msg/codec.h"
#include "common/msg/messages.h"
#include "sim/base/output.h"
#include "sim/host/fault/replication.h"
#include "sim/host/host_private.h"
#include "sim/host/process_types.h"

#define SEND_NS	 (INT64_C(6000000000) / host->options.speed)
#define RETRY_NS (10 * SEND_NS)

static int64_t epoch_ns(const struct sim_host *host)
{
	return sim_host_is_virtual(host) ? ALARM_VIRTUAL_START_MS * 1000000 : sim_record_epoch_ns();
}

static char *path_of(char path[PATH_MAX], const char *dir, const struct sim_cdr_file *f,
		     enum cdr_place place)
{
	snprintf(path, PATH_MAX, "%s/%s/%s%s", dir, place == CDR_DELIVERED ? CDR_REPOSITORY : "cdr",
		 place == CDR_OPEN ? "_" : "", f->name);
	return path;
}

static void due(struct sim_cdr *cdr, int64_t at_ns)
{
	if (!cdr->due_ns || at_ns < cdr->due_ns)
		cdr->due_ns = at_ns;
}

/* Fails if the node's CallManager is not there to raise it. */
static bool raise_alarm(struct sim_host *host, uint8_t node, enum alarm_id id, const char *reason)
{
	struct sim_program *p = sim_host_program_at(host, node, SDL_APP_CALLMANAGER);
	CdrAlarm ind = CDR_ALARM__INIT;
	struct sim_error err;

	ind.alarm = id;
	ind.reason = (char *)reason;
	ind.publisher = (char *)host->options.topology->nodes[sim_host_publisher(host) - 1].name;
	return p && p->state == SIM_READY &&
	       sim_host_post(host, p, CM_CC, SIG_CdrAlarmInd, &ind, &err) == 0;
}

/* ---- storage; functions that fail set errno ------------------------------------------- */

/* What a failed write leaves is overwritten by the next one, or cut off when the file is closed. */
static bool append(struct sim_host *host, struct sim_cdr_file *f, const char *text, size_t n)
{
	errno = ENOSPC; /* if the write is short */
	if (sim_host_is_virtual(host))
		memcpy((f->text = checked_realloc(f->text, f->size + n)) + f->size, text, n);
	else if (pwrite(host->cdr->nodes[f->node].fd, text, n, (off_t)f->size) != (ssize_t)n)
		return false;
	f->size += n;
	f->written_ns = sim_host_now(host);
	return true;
}

/* The rename is atomic. A file that the user has deleted needs none. */
static bool move(struct sim_host *host, struct sim_cdr_file *f, enum cdr_place place)
{
	char from[PATH_MAX], to[PATH_MAX];
	struct sim_error err;

	if (!sim_host_is_virtual(host) &&
	    (sim_output_prepare(path_of(to, host->options.dir, f, place), &err) < 0 ||
	     (rename(path_of(from, host->options.dir, f, f->place), to) && errno != ENOENT)))
		return false;
	f->place = place;
	return true;
}

/* Prints the complete lines from that offset on. */
static void copy(struct sim_host *host, const struct sim_cdr_file *f, size_t from, FILE *out)
{
	char path[PATH_MAX], *text = f->text ? f->text : checked_malloc(f->size);
	const size_t n = f->text ? f->size
				 : sim_file_head(path_of(path, host->options.dir, f, f->place),
						 text, f->size);

	if (n > from)
		fwrite(text + from, 1, n - from, out);
	if (!f->text)
		free(text);
}

/* ---- the CallManager's part ----------------------------------------------------------- */

static void schedule_close(struct sim_host *host, uint8_t node)
{
	const int64_t now_ns = sim_host_now(host);
	struct param_set params;
	int64_t interval_ns;

	sim_host_params(host, node, &params);
	interval_ns = param_ns(&params, PARAM_CDR_FILE_INTERVAL);
	due(host->cdr, host->cdr->nodes[node].close_ns =
			       now_ns + interval_ns - (now_ns + epoch_ns(host)) % interval_ns);
}

static bool open_file(struct sim_host *host, uint8_t node, const char *cluster_id)
{
	struct sim_cdr_node *n = &host->cdr->nodes[node];
	struct sim_cdr_file f = { .node = node };
	const int64_t unix_ns = sim_host_now(host) + epoch_ns(host);
	char path[PATH_MAX], cluster[51], minute[16], heading[CDR_LINE_MAX];
	struct sim_error err;
	struct tm tm;

	text_copy(cluster, sizeof(cluster), cluster_id);
	for (char *c = cluster; *c; c++)
		*c = isalnum((unsigned char)*c) ? *c : '-';
	strftime(minute, sizeof(minute), "%Y%m%d%H%M",
		 gmtime_r(&(time_t){ unix_ns / 1000000000 }, &tm));
	snprintf(f.name, sizeof(f.name), "cdr_%s_%02u_%s_%u", cluster, node, minute,
		 n->sequence + 1);
	n->fd = -1;
	if (!sim_host_is_virtual(host) &&
	    (sim_output_prepare(path_of(path, host->options.dir, &f, CDR_OPEN), &err) < 0 ||
	     (n->fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600)) < 0))
		return false;
	if (!append(host, &f, heading, cdr_format_heading(heading))) {
		close(n->fd);
		unlink(path);
		return false;
	}
	n->sequence++;
	n->open = memcpy(checked_malloc(sizeof(f)), &f, sizeof(f));
	LL_APPEND(host->cdr->files, n->open);
	schedule_close(host, node);
	return true;
}

void sim_cdr_follow(struct sim_host *host)
{
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (host->cdr->nodes[node].open &&
		    host->cdr->nodes[node].close_ns > sim_host_now(host))
			schedule_close(host, node);
}

/* If this fails, the file stays open and is tried again. */
void sim_cdr_close(struct sim_host *host, uint8_t node)
{
	struct sim_cdr_node *n = &host->cdr->nodes[node];
	const int64_t now_ns = sim_host_now(host);

	if ((n->fd >= 0 && ftruncate(n->fd, (off_t)n->open->size)) ||
	    !move(host, n->open, CDR_WAITING)) {
		due(host->cdr, n->close_ns = now_ns + SEND_NS);
		return;
	}
	if (n->fd >= 0)
		close(n->fd);
	n->open = NULL;
	if (!n->waiting++)
		due(host->cdr, n->send_ns = now_ns + SEND_NS - now_ns % SEND_NS);
}

void sim_cdr_write(struct sim_host *host, uint8_t node, const struct sdl_envelope *e)
{
	alignas(8) uint8_t room[SDL_FRAME_MAX];
	struct msg_space space = { room, room + sizeof(room) };
	const CdrRecord *r = msg_codecs[SIG_CdrInd].unpack(e->bytes, e->bytes + e->len, &space);
	struct sim_cdr_node *n = &host->cdr->nodes[node];
	const uint64_t seed = hash64_u64(host->options.seed + (uint64_t)sim_host_now(host),
					 n->records++ << 8 | node);
	char line[CDR_LINE_MAX];

	errno = EBADMSG;
	if (r && r->n_number == CDR_COLUMNS && r->n_text == CDR_COLUMNS &&
	    (n->open || open_file(host, node, r->text[CDR_globalCallId_ClusterID])) &&
	    append(host, n->open, line,
		   cdr_format(line, r->number, r->text, epoch_ns(host), seed))) {
		n->losing = false;
		return;
	}
	n->error = errno;
	n->lost++;
	n->losing = n->losing || raise_alarm(host, node, ALARM_CDRWriteFailed, strerror(n->error));
}

/* ---- the CDR Agent -------------------------------------------------------------------- */

static void send_files(struct sim_host *host, uint8_t node)
{
	struct sim_cdr_node *n = &host->cdr->nodes[node];
	const bool reaches = sim_host_nodes_connected(host, node, sim_host_publisher(host));

	for (struct sim_cdr_file *f = host->cdr->files; f && reaches; f = f->next)
		if (f->node == node && f->place == CDR_WAITING && move(host, f, CDR_DELIVERED))
			n->waiting--;
	n->send_ns = sim_host_now(host) + RETRY_NS;
	if (!n->waiting)
		n->failures = 0;
	else if (!n->failures ||
		 raise_alarm(host, node,
			     n->failures == 1 ? ALARM_CDRAgentSendFileFailed
					      : ALARM_CDRAgentSendFileFailedContinues,
			     reaches ? strerror(errno) : "The publisher is down or unreachable"))
		n->failures++;
}

void sim_cdr_advance(struct sim_host *host)
{
	const int64_t now_ns = sim_host_now(host);

	host->cdr->due_ns = 0;
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++) {
		struct sim_cdr_node *n = &host->cdr->nodes[node];
		const struct sim_program *p = sim_host_program_at(host, node, SDL_APP_CALLMANAGER);

		if (n->open && n->close_ns <= now_ns && p && p->state == SIM_READY)
			sim_cdr_close(host, node);
		if (n->waiting && n->send_ns <= now_ns)
			send_files(host, node);
		if (n->open)
			due(host->cdr, n->close_ns > now_ns ? n->close_ns : now_ns + SEND_NS);
		if (n->waiting)
			due(host->cdr, n->send_ns);
	}
}

/* ---- reading -------------------------------------------------------------------------- */

void sim_cdr_print(struct sim_host *host, FILE *out)
{
	char heading[CDR_LINE_MAX];
	const size_t n = fwrite(heading, 1, cdr_format_heading(heading), out);

	for (const struct sim_cdr_file *f = host->cdr->files; f; f = f->next)
		copy(host, f, n, out);
}

int sim_cdr_save(struct sim_host *host, const char *dir, struct sim_error *err)
{
	for (const struct sim_cdr_file *f = host->cdr->files; f; f = f->next) {
		char path[PATH_MAX];
		struct sim_output out;

		if (sim_output_open(&out, path_of(path, dir, f, f->place), SIM_OUTPUT_REPLACE,
				    err) < 0)
			return -1;
		copy(host, f, 0, out.file);
		if (sim_output_commit(&out, err) < 0)
			return -1;
	}
	return 0;
}

void sim_cdr_free(struct sim_host *host)
{
	for (struct sim_cdr_file *f = host->cdr->files, *next; f; f = next) {
		next = f->next;
		if (f->place == CDR_OPEN && !f->text)
			close(host->cdr->nodes[f->node].fd);
		free(f->text);
		free(f);
	}
	free(host->cdr);
}
