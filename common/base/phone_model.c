#include "common/base/phone_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

static const struct phone_model models[] = {
#define PHONE_MODEL(number, box, name, alias, protocols, lines, max_lines, enbloc, cti)            \
	{ name, alias, number, box, protocols, lines, max_lines, enbloc, cti },
#include "common/base/phone_model.def"
#undef PHONE_MODEL
};

const struct phone_model *phone_model_at(size_t i)
{
	return i < sizeof models / sizeof models[0] ? &models[i] : NULL;
}

static const struct phone_model *listed(uint32_t number_or_box)
{
	const struct phone_model *m;

	for (size_t i = 0; number_or_box > 0 && (m = phone_model_at(i)); i++)
		if (m->number == number_or_box || m->box == number_or_box)
			return m;
	return NULL;
}

const struct phone_model *phone_model(uint32_t number_or_box)
{
	static const struct phone_model voice_mail = { .name = "Voice Mail Port",
						       .number = PHONE_MODEL_VOICE_MAIL,
						       .protocols = PHONE_SCCP,
						       .lines = 1,
						       .max_lines = 1 };

	return number_or_box == PHONE_MODEL_VOICE_MAIL ? &voice_mail : listed(number_or_box);
}

static const char *without_vendor(const char *name)
{
	static const char vendor[] = "Cisco ";

	return strncasecmp(name, vendor, strlen(vendor)) ? name : name + strlen(vendor);
}

const struct phone_model *phone_model_named(const char *text)
{
	const size_t digits = strspn(text, "0123456789");
	const struct phone_model *m;

	if (!text[digits])
		return digits < 10 ? listed((uint32_t)strtoul(text, NULL, 10)) : NULL;
	for (size_t i = 0; (m = phone_model_at(i)); i++) /* exports have the exact name */
		if (!strcmp(text, m->name))
			return m;
	text = without_vendor(text);
	for (size_t i = 0; (m = phone_model_at(i)); i++)
		if (!strcasecmp(text, without_vendor(m->name)) ||
		    (m->alias && !strcasecmp(text, without_vendor(m->alias))))
			return m;
	return NULL;
}

bool phone_model_sip_only(const struct phone_model *model)
{
	return !(model->protocols & PHONE_SCCP);
}

bool phone_model_allows(const struct phone_model *model, bool sip, size_t lines, char *why,
			size_t size)
{
	if (!(model->protocols & (sip ? PHONE_SIP : PHONE_SCCP))) {
		snprintf(why, size, "a %s does not support %s", model->name, sip ? "SIP" : "SCCP");
		return false;
	}
	if (lines > model->max_lines) {
		snprintf(why, size, "a %s has room for %d line%s%s, not %zu", model->name,
			 model->max_lines, model->max_lines == 1 ? "" : "s",
			 model->max_lines > model->lines ? " with expansion modules" : "", lines);
		return false;
	}
	return true;
}
