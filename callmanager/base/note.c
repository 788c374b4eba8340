#include "callmanager/base/note.h"

#include "common/base/quick_text.h"

static void complete(CallNote *n)
{
	n->base = (ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&call_note__descriptor);
	n->has_gci = n->gci != 0;
	n->has_node = n->node != 0;
	n->has_nodes = n->nodes != 0;
	n->has_cause = n->cause != 0;
	n->has_value = n->value != 0;
	n->has_forward = n->forward != 0;
	n->has_feature = n->feature != 0;
	n->has_device_kind = n->device_kind != 0;
	n->has_own_css = n->own_css;
	n->has_prefix = n->prefix;
	n->has_hidden_usage = n->hidden_usage != 0;
	n->has_old_gci = n->old_gci != 0;
}

void cm_note(struct sdl_process *self, uint64_t gci, CallNote *note)
{
	note->gci = gci;
	complete(note);
	sdl_note_call(self, note);
}

void cm_end_trial(struct sdl_process *self, const struct sdl_signal *setup)
{
	CcSetupRej rej = CC_SETUP_REJ__INIT;

	rej.setup = ((const CcSetup *)setup->msg)->setup;
	rej.has_would_take = rej.would_take = true;
	sdl_send(self, setup->from, SIG_CcSetupRej, &rej);
}

static char *keep(char copy[CM_DN_SIZE], const char *number)
{
	text_copy(copy, CM_DN_SIZE, number);
	return number ? copy : NULL;
}

void cm_notes_add(struct cm_notes *notes, const CallNote *note)
{
	CallNote *copy;
	size_t i;

	if (!notes || notes->n == CM_NOTES_MAX)
		return;
	i = notes->n++;
	copy = notes->list[i] = &notes->rows[i].note;
	*copy = *note;
	copy->number = keep(notes->rows[i].number, note->number);
	copy->to = keep(notes->rows[i].to, note->to);
	copy->calling = keep(notes->rows[i].calling, note->calling);
	copy->css = notes->rows[i].css;
	for (copy->n_css = 0; copy->n_css < note->n_css && copy->n_css < 2; copy->n_css++)
		copy->css[copy->n_css] = note->css[copy->n_css];
	complete(copy);
}
