/* Readable names for kinds and columns, and what a column refers to. */
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "sim/admin/unsimulated.h"
#include "sim/manage/pages/page.h"

static const struct {
	const char *kind, *column;
	struct label label;
} labels[] = {
#define LABEL(kind, column, text, section, help) { kind, column, { text, section, help } },
#include "sim/manage/pages/label.def"
#undef LABEL
};

/* Kinds whose own titles are meant for sentences. */
static const struct {
	const char *kind, *singular, *plural;
} titles[] = {
	{ "device", "Device", "All Devices" },
	{ "dialrules", "SIP Dial Rules", "SIP Dial Rules" },
	{ "groupmember", "CallManager Group Member", "CallManager Group Members" },
	{ "membership", "User Group Membership", "User Group Memberships" },
	{ "userkey", "User Key", "User Keys" },
	{ "usercert", "User Certificate", "User Certificates" },
	{ "nodekey", "Node Key", "Node Keys" },
};

/* Text columns that hold the name of another object. */
static const struct {
	const char *column;
	enum admin_reference reference;
} named[] = {
	{ "device", ADMIN_REF_DEVICE },
	{ "dirgroup", ADMIN_REF_USERGROUP },
	{ "node", ADMIN_REF_CALLMANAGER },
	{ "pickupgroup", ADMIN_REF_PICKUP },
};

static const char *title_case(struct page *p, const char *text)
{
	char *title = page_text(p, "%s", text);

	for (char *c = title; *c; c++)
		if (c == title || (strchr(" /", c[-1]) && strncmp(c, "and ", 4)))
			*c = (char)toupper((unsigned char)*c);
	return title;
}

struct label label_of_column(struct page *p, const struct admin_kind *kind, size_t column)
{
	const struct admin_column *c = &kind->columns[column];
	struct label label = { c->label, c->section, c->hint };

	for (size_t i = 0; i < PAGE_COUNT(labels) && !label.text; i++)
		if (!strcmp(labels[i].column, c->name) &&
		    (!labels[i].kind || !strcmp(labels[i].kind, kind->name)))
			label = labels[i].label;
	if (!label.text)
		label.text =
			title_case(p, c->reference ? admin_reference(c->reference)->what : c->name);
	if (!label.help)
		label.help = c->help && strcasecmp(c->help, label.text) ? c->help : "";
	if (c->how & ADMIN_UNSIMULATED)
		label.help =
			page_text(p, "%s%s" NOT_SIMULATED, label.help, *label.help ? "; " : "");
	return label;
}

const char *label_of_kind(struct page *p, const struct admin_kind *kind, bool plural)
{
	for (size_t i = 0; i < PAGE_COUNT(titles); i++)
		if (!strcmp(titles[i].kind, kind->name))
			return plural ? titles[i].plural : titles[i].singular;
	return title_case(p, plural ? kind->plural : kind->title);
}

static enum admin_reference reference_of(const struct admin_column *c)
{
	for (size_t i = 0; i < PAGE_COUNT(named); i++)
		if (!strcmp(named[i].column, c->name))
			return named[i].reference;
	return c->list ? c->list->reference : c->reference;
}

const char *label_target(const struct admin_column *c)
{
	const enum admin_reference reference = reference_of(c);

	if (!strcmp(c->name, "user"))
		return "user";
	if (reference == ADMIN_REF_NUMBER)
		return "directory number";
	return reference ? admin_reference(reference)->what : NULL;
}

const char *label_choices(const struct admin_column *c)
{
	const enum admin_reference reference = reference_of(c);

	if (!strcmp(c->name, "user"))
		return "SELECT name FROM applicationuser UNION ALL SELECT userid FROM enduser";
	return reference ? admin_reference(reference)->all : NULL;
}
