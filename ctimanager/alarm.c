#include "ctimanager/alarm.h"

#include <stdio.h>

#include "common/base/quick_text.h"

struct ctim_number ctim_decimal(int64_t value)
{
	struct ctim_number n;

	n.text[0] = '-';
	text_decimal(n.text + (value < 0), value < 0 ? -(uint64_t)value : (uint64_t)value);
	return n;
}

struct ctim_number ctim_reason(uint32_t result)
{
	return ctim_decimal((int32_t)result);
}

struct ctim_number ctim_handle_text(uint64_t handle)
{
	struct ctim_number n;
	size_t at = text_decimal(n.text, handle >> 32);

	n.text[at] = '|';
	text_decimal(n.text + at + 1, (uint32_t)handle);
	return n;
}

struct ctim_number ctim_address(uint32_t ip)
{
	struct ctim_number n;

	snprintf(n.text, sizeof(n.text), "%u.%u.%u.%u", ip >> 24, ip >> 16 & 255, ip >> 8 & 255,
		 ip & 255);
	return n;
}
