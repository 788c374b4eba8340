#include "common/base/utf8.h"

#include <stdint.h>

size_t utf8_letter(const char *text)
{
	const unsigned char *p = (const unsigned char *)text;
	size_t n = p[0] < 0x80 ? 1 : p[0] < 0xc2 ? 0 : p[0] < 0xe0 ? 2 : p[0] < 0xf0 ? 3 : 4;

	if (p[0] > 0xf4)
		return 0;
	for (size_t i = 1; i < n; i++)
		if ((p[i] & 0xc0) != 0x80)
			return 0;
	/* Longer than need be, halves of pairs, beyond the last one. */
	if ((p[0] == 0xe0 && p[1] < 0xa0) || (p[0] == 0xed && p[1] > 0x9f) ||
	    (p[0] == 0xf0 && p[1] < 0x90) || (p[0] == 0xf4 && p[1] > 0x8f))
		return 0;
	return n;
}

/* Each `every`th letter of a range is a capital, and the small one is so much further on. */
static const struct {
	uint16_t first, last, every, further;
} capitals[] = {
	{ 'A', 'Z', 1, 32 },	 { 0xc0, 0xd6, 1, 32 },	  { 0xd8, 0xde, 1, 32 },
	{ 0x100, 0x136, 2, 1 },	 { 0x139, 0x147, 2, 1 },  { 0x14a, 0x176, 2, 1 },
	{ 0x179, 0x17d, 2, 1 },	 { 0x386, 0x386, 1, 38 }, { 0x388, 0x38a, 1, 37 },
	{ 0x38c, 0x38c, 1, 64 }, { 0x38e, 0x38f, 1, 63 }, { 0x391, 0x3ab, 1, 32 },
	{ 0x400, 0x40f, 1, 80 }, { 0x410, 0x42f, 1, 32 }, { 0x460, 0x480, 2, 1 },
	{ 0x48a, 0x4be, 2, 1 },	 { 0x4d0, 0x52e, 2, 1 },
};

static unsigned small(unsigned letter)
{
	for (size_t i = 0; i < sizeof(capitals) / sizeof(capitals[0]); i++)
		if (letter >= capitals[i].first && letter <= capitals[i].last &&
		    (letter - capitals[i].first) % capitals[i].every == 0)
			return letter + capitals[i].further;
	return letter;
}

void utf8_small(char *text)
{
	for (size_t n; *text; text += n ? n : 1) {
		unsigned char *p = (unsigned char *)text;
		unsigned letter;

		n = *p < 0x80 ? 1 : utf8_letter(text);
		if (*p >= 'A' && *p <= 'Z') {
			*p += 'a' - 'A';
		} else if (n == 2) { /* and so has the small one */
			letter = small((p[0] & 0x1fu) << 6 | (p[1] & 0x3fu));
			p[0] = (unsigned char)(0xc0 | letter >> 6);
			p[1] = (unsigned char)(0x80 | (letter & 0x3f));
		}
	}
}

void utf8_capitalize(char *text)
{
	unsigned char *p = (unsigned char *)text;
	const unsigned letter = utf8_letter(text) == 2 ? (p[0] & 0x1fu) << 6 | (p[1] & 0x3fu) : 0;

	if (*p >= 'a' && *p <= 'z')
		*p = (unsigned char)(*p - 'a' + 'A');
	for (size_t i = 0; letter && i < sizeof(capitals) / sizeof(capitals[0]); i++) {
		const unsigned capital = letter - capitals[i].further;

		if (small(capital) == letter) {
			p[0] = (unsigned char)(0xc0 | capital >> 6);
			p[1] = (unsigned char)(0x80 | (capital & 0x3f));
			return;
		}
	}
}
