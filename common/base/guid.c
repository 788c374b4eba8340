#include "common/base/guid.h"

#include "common/base/prng.h"

#include <ctype.h>
#include <stdint.h>

void guid_draw(struct prng *prng, char text[GUID_SIZE])
{
	uint64_t high = prng_u64(prng);
	uint64_t low = prng_u64(prng);

	high = (high & ~UINT64_C(0xF000)) | 0x4000;
	low = (low & ~(UINT64_C(3) << 62)) | UINT64_C(1) << 63;
	for (int i = 0; i < 32; i++) {
		if (i == 8 || i == 12 || i == 16 || i == 20)
			*text++ = '-';
		*text++ = "0123456789abcdef"[(i < 16 ? high : low) >> (60 - i % 16 * 4) & 15];
	}
	*text = '\0';
}

bool guid_valid(const char *text)
{
	for (int i = 0; i < GUID_SIZE - 1; i++) {
		bool dash = i == 8 || i == 13 || i == 18 || i == 23;

		if (dash ? text[i] != '-' : !isxdigit((unsigned char)text[i]))
			return false;
	}
	return text[GUID_SIZE - 1] == '\0';
}
