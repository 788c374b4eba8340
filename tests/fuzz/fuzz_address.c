/* Trunk destinations, --listen and --allow addresses, and digest nonces: an accepted address reads back the same
 * after printing, and a nonce that was not issued is refused. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "callmanager/registrar/nonce.h"
#include "common/base/allow_list.h"
#include "common/base/public_address.h"
#include "common/db/db_sip.h"
#include "tests/fuzz/input.h"

static void check_destination(const char *text)
{
	char address[DB_ADDRESS_SIZE], again[DB_ADDRESS_SIZE], printed[DB_ADDRESS_SIZE + 16];
	struct db_destination first, second;
	struct db_error error;

	if (db_parse_destination(text, address, &first, &error))
		return;
	snprintf(printed, sizeof(printed), "%s:%d", first.address, first.port);
	if (db_parse_destination(printed, again, &second, &error) || strcmp(address, again) != 0 ||
	    first.port != second.port || first.port < 1 || first.port > UINT16_MAX)
		abort();
}

static void check_listen(const char *text)
{
	char why[200], printed[PUBLIC_ADDRESSES_SIZE];
	struct public_addresses first, second;

	if (public_addresses_parse(&first, text, why, sizeof(why)))
		return;
	public_addresses_text(&first, printed);
	if (public_addresses_parse(&second, printed, why, sizeof(why)) ||
	    memcmp(&first, &second, sizeof(first)) != 0)
		abort();
	for (uint32_t i = 0; i < first.n; i++)
		if (!ip_is_unicast(first.ip[i]) || ip_is_loopback(first.ip[i]))
			abort();
}

static void check_allow(const char *text)
{
	struct allow_list first = { 0 }, second = { 0 };
	char why[200], printed[ALLOW_ENTRY_SIZE];

	if (allow_list_parse(&first, text, why, sizeof(why)) && first.n)
		abort();
	for (uint32_t i = 0; i < first.n; i++) {
		allow_entry_text(first.entry[i], printed);
		if (allow_list_parse(&second, printed, why, sizeof(why)) || second.n != i + 1)
			abort();
		if (!allow_list_covers(&second, first.entry[i]) ||
		    !ip_is_unicast(first.entry[i].ip))
			abort();
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct cm_nonces nonces = { .key = { 1, 2 } };
	char *text = strndup(size ? (const char *)data : "", size);

	if (!text)
		abort();
	check_destination(text);
	check_listen(text);
	check_allow(text);
	if (cm_nonce_check(&nonces, 1, 0, text))
		abort();
	free(text);
	return 0;
}
