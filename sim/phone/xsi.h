/* xsi.h - a phone's reply to an XML Services Interface (XSI) object.
 *
 * Nothing is displayed. docs/reference/cti.md lists the replies and the URIs that are executed.
 * Source: Cisco Unified IP Phone Services Application Development Notes.
 */
#ifndef SIM_PHONE_XSI_H
#define SIM_PHONE_XSI_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SIM_XSI_MAX 2000 /* bytes of an object or a reply */

/* Executes one URI of a valid CiscoIPPhoneExecute. Returns false if that fails. */
typedef bool sim_xsi_execute(void *arg, const char *uri);

/* Writes a CiscoIPPhoneResponse or CiscoIPPhoneError as a UTF-8 string, and returns its length.
 * execute may be NULL. */
size_t sim_xsi_reply(const uint8_t *data, size_t n, char reply[SIM_XSI_MAX + 1],
		     sim_xsi_execute *execute, void *arg);

#endif
