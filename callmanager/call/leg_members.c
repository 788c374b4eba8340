/* Conference members. The Conference sends the list to its seats, and each passes it to its peer. */
#include "callmanager/call/leg.h"

#include "common/base/same_text.h"

void leg_set_members(struct leg *leg, CtiParty **members, size_t n)
{
	CcMembers list = CC_MEMBERS__INIT;

	list.members = members;
	list.n_members = n;
	free(leg->members);
	leg->members = n ? msg_clone(&list) : NULL;
}

static bool same_members(const CcMembers *a, const CcMembers *b)
{
	if (!a || a->n_members != b->n_members)
		return false;
	for (size_t i = 0; i < a->n_members; i++) {
		const CtiParty *x = a->members[i], *y = b->members[i];

		if (!same_text(x->dn, y->dn) || !same_text(x->partition, y->partition) ||
		    !same_text(x->name, y->name))
			return false;
	}
	return true;
}

int leg_on_members(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcMembers *list = sig->msg;
	bool from_join = sig->from.type == CM_JOIN && leg->members;

	if (sdl_pid_equal(sig->from, leg->device)) {
		if (leg->peer.type == CM_LINE_CDPC)
			sdl_forward(self, leg->peer, sig);
	} else if ((leg_from_peer(leg, sig) || from_join) && !same_members(leg->members, list)) {
		leg_set_members(leg, list->members, list->n_members);
		leg_tell_members(self);
	}
	return sdl_state(self);
}
