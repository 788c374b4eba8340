#include "common/msg/call_details.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/same_text.h"
#include "common/msg/clone.h"

static bool has_details(const CtiCallNotify *call)
{
	return call->calling_party || call->called_party || call->original_called_party ||
	       call->last_redirecting_party || call->n_members || call->has_consult_of;
}

static bool changes(const char *kept, const char *number)
{
	return number && (!kept || strcmp(kept, number) != 0);
}

static void keep_numbers(struct msg_parties *kept, const CtiCallNotify *call)
{
	enum { NUMBERS = 4 };
	char **to[NUMBERS] = { &kept->calling, &kept->called, &kept->original_called,
			       &kept->last_redirecting };
	const char *from[NUMBERS] = { call->calling, call->called, call->original_called,
				      call->last_redirecting };
	char *old = kept->numbers, *at;
	size_t size = 0;

	for (size_t i = 0; i < NUMBERS; i++) {
		from[i] = from[i] ? from[i] : *to[i];
		size += (from[i] ? strlen(from[i]) : 0) + 1;
	}
	at = kept->numbers = malloc(size);
	if (!at)
		abort();
	for (size_t i = 0; i < NUMBERS; i++)
		if (from[i]) {
			*to[i] = at;
			at = stpcpy(at, from[i]) + 1;
		}
	free(old);
}

static bool numbers_change(const struct msg_parties *kept, const CtiCallNotify *call)
{
	return changes(kept->calling, call->calling) || changes(kept->called, call->called) ||
	       changes(kept->original_called, call->original_called) ||
	       changes(kept->last_redirecting, call->last_redirecting);
}

bool msg_parties_change(const struct msg_parties *kept, const CtiCallNotify *call)
{
	CallEvent before = CALL_EVENT__INIT, after = CALL_EVENT__INIT;

	if (kept->details)
		msg_put_details(&before, kept->details);
	if (has_details(call))
		msg_put_details(&after, call);
	return numbers_change(kept, call) || !msg_equal(&before, &after);
}

void msg_keep_parties(struct msg_parties *kept, const CtiCallNotify *call)
{
	if (numbers_change(kept, call))
		keep_numbers(kept, call);
	free(kept->details);
	kept->details = has_details(call) ? msg_clone(call) : NULL;
}

void msg_free_parties(struct msg_parties *kept)
{
	free(kept->numbers);
	free(kept->details);
}

static void put_party(const CtiParty *party, char **name, char **partition)
{
	if (!party)
		return;
	*name = party->alerting_name ? party->alerting_name : party->name;
	*partition = party->partition;
}

static bool put_kind(const CtiParty *party, uint32_t *kind)
{
	*kind = party ? party->kind : 0;
	return *kind != 0;
}

static char *line_of(const CtiParty *party, const char *number)
{
	return party && !same_text(party->dn, number) ? party->dn : NULL;
}

void msg_put_details(CallEvent *e, const CtiCallNotify *call)
{
	put_party(call->calling_party, &e->calling_name, &e->calling_partition);
	put_party(call->called_party, &e->called_name, &e->called_partition);
	put_party(call->original_called_party, &e->original_called_name,
		  &e->original_called_partition);
	put_party(call->last_redirecting_party, &e->last_redirecting_name,
		  &e->last_redirecting_partition);
	e->calling_line = line_of(call->calling_party, call->calling);
	e->called_line = line_of(call->called_party, call->called);
	e->calling_pilot = call->calling_party ? call->calling_party->pilot : NULL;
	e->called_pilot = call->called_party ? call->called_party->pilot : NULL;
	e->has_calling_kind = put_kind(call->calling_party, &e->calling_kind);
	e->has_called_kind = put_kind(call->called_party, &e->called_kind);
	e->has_original_called_kind =
		put_kind(call->original_called_party, &e->original_called_kind);
	e->has_last_redirecting_kind =
		put_kind(call->last_redirecting_party, &e->last_redirecting_kind);
	e->has_passed_over = e->passed_over = call->passed_over;
	e->members = call->members;
	e->n_members = call->n_members;
}
