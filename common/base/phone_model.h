/* phone_model.h - the models of phones, one row each in phone_model.def.
 *
 * Numbers and names are those of CUCM's typemodel table. Applications can control every model over
 * SCCP, and some over SIP.
 *
 * Source: DEV-01, DEV-02.
 */
#ifndef COMMON_BASE_PHONE_MODEL_H
#define COMMON_BASE_PHONE_MODEL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define PHONE_LINES_MAX 255 /* the highest line index of any phone */

#define PHONE_MODEL_VOICE_MAIL 80 /* a port that runs as an SCCP phone, but is not listed as one */

enum phone_protocol { PHONE_SCCP = 1, PHONE_SIP = 2 };

struct phone_model {
	const char *name;
	const char *alias; /* another name that is accepted, or NULL */
	uint16_t number;   /* typemodel.enum */
	uint16_t box;	   /* on the case; 0 = none */
	uint8_t protocols;
	uint8_t lines;
	uint8_t max_lines; /* with all key expansion modules attached */
	bool enbloc; /* as an SCCP phone: collects digits and sends them as a whole (DEV-05) */
	bool cti_over_sip; /* may be controlled as a SIP phone */
};

/* NULL when there is no such model. */
const struct phone_model *phone_model(uint32_t number_or_box);
/* The same for a string: either number, the name or the alias. Case is ignored, and "Cisco " may
 * be omitted. */
const struct phone_model *phone_model_named(const char *text);
/* All of them, by number; NULL after the last. */
const struct phone_model *phone_model_at(size_t i);

/* Whether the model uses SIP by default, because it lacks SCCP. */
bool phone_model_sip_only(const struct phone_model *model);
/* Whether the model supports the protocol and that many lines. If not, `why` receives the reason,
 * such as "a Cisco 7920 does not support SIP". */
bool phone_model_allows(const struct phone_model *model, bool sip, size_t lines, char *why,
			size_t size);

#endif
