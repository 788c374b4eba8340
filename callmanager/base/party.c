#include "callmanager/base/party.h"

#include <string.h>

#include "common/base/quick_text.h"
#include "common/base/same_text.h"
#include "common/sip/message.h"

static void hide_number(struct cm_party *party)
{
	text_copy(party->number, sizeof party->number, SIP_ANONYMOUS);
	text_copy(party->dn, sizeof party->dn, SIP_ANONYMOUS);
	party->partition[0] = '\0';
}

void cm_party_withhold(struct cm_party *party, unsigned parts)
{
	if (parts & SIP_WITHHELD_NUMBER)
		hide_number(party);
	/* A name may contain the number, in any format. */
	if (parts & SIP_WITHHELD_NAME || (parts && strpbrk(party->name, "0123456789")))
		text_copy(party->name, sizeof party->name, SIP_ANONYMOUS_NAME);
}

unsigned cm_party_withheld(const CtiParty *party)
{
	return (party && same_text(party->dn, SIP_ANONYMOUS) ? SIP_WITHHELD_NUMBER : 0u) |
	       (party && same_text(party->name, SIP_ANONYMOUS_NAME) ? SIP_WITHHELD_NAME : 0u);
}

void cm_party_set(struct cm_party *party, const char *number, const CtiParty *line)
{
	text_copy(party->number, sizeof party->number, number);
	text_copy(party->dn, sizeof party->dn, line ? line->dn : number);
	text_copy(party->partition, sizeof party->partition, line ? line->partition : NULL);
	text_copy(party->name, sizeof party->name, line ? line->name : NULL);
	text_copy(party->alerting_name, sizeof party->alerting_name,
		  line ? line->alerting_name : NULL);
	text_copy(party->pilot, sizeof party->pilot, line ? line->pilot : NULL);
	party->kind = line ? (uint8_t)line->kind : CM_PARTY_INTERNAL;
	/* Neither a mask nor a feature may give it a number again. */
	if (!strcmp(party->number, SIP_ANONYMOUS) || !strcmp(party->dn, SIP_ANONYMOUS))
		hide_number(party);
}

void cm_party_set_line(struct cm_party *party, const char *number, const LineConfig *line,
		       bool alerting)
{
	CtiParty msg = CTI_PARTY__INIT;

	msg.dn = line->dn;
	msg.partition = line->partition;
	msg.name = line->display ? line->display : line->alerting_name;
	msg.alerting_name = alerting ? line->alerting_name : NULL;
	cm_party_set(party, number, &msg);
}

CtiParty *cm_party_member(struct cm_party *party)
{
	CtiParty *msg = &party->message;

	cti_party__init(msg);
	msg->dn = party->dn;
	msg->partition = party->partition[0] ? party->partition : NULL;
	msg->name = party->name[0] ? party->name : NULL;
	msg->pilot = party->pilot[0] ? party->pilot : NULL;
	msg->has_kind = party->kind != CM_PARTY_INTERNAL;
	msg->kind = party->kind;
	return msg;
}

CtiParty *cm_party_message(struct cm_party *party)
{
	CtiParty *msg;

	if (!party->partition[0] && !party->name[0] && !party->pilot[0] && !party->kind &&
	    strcmp(party->dn, party->number) == 0 && strcmp(party->dn, SIP_ANONYMOUS) != 0)
		return NULL;
	msg = cm_party_member(party);
	msg->alerting_name = party->alerting_name[0] ? party->alerting_name : NULL;
	return msg;
}

void cm_party_keep(struct cm_kept_party *kept, struct cm_party *party)
{
	memcpy(kept->number, party->number, sizeof kept->number);
	free(kept->line);
	kept->line = msg_clone(cm_party_message(party));
}

void cm_kept_party_set(struct cm_kept_party *kept, const char *number, const CtiParty *line)
{
	struct cm_party party;

	cm_party_set(&party, number, line);
	cm_party_keep(kept, &party);
}

void cm_kept_party_copy(struct cm_kept_party *kept, const struct cm_kept_party *from)
{
	cm_kept_party_set(kept, from->number, from->line);
}

void cm_kept_party_withhold(struct cm_kept_party *kept, unsigned parts)
{
	struct cm_party party;

	if (!parts)
		return;
	cm_party_set(&party, kept->number, kept->line);
	cm_party_withhold(&party, parts);
	cm_party_keep(kept, &party);
}

void cm_identity_set(struct cm_identity *identity, const CcIdentity *leg)
{
	identity->message = leg ? *leg : (CcIdentity)CC_IDENTITY__INIT;
	identity->message.base =
		(ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&cc_identity__descriptor);
	text_copy(identity->user, sizeof identity->user, leg ? leg->user : NULL);
	text_copy(identity->device, sizeof identity->device, leg ? leg->device : NULL);
}

CcIdentity *cm_identity_message(struct cm_identity *identity)
{
	identity->message.device = identity->device;
	identity->message.user = *identity->user ? identity->user : NULL;
	return identity->message.ci ? &identity->message : NULL;
}
