#include "common/db/db_text.h"

#include <string.h>

#include "common/db/db.h"

constexpr size_t DESCRIPTION_LETTERS_MAX = 128;

static bool is_description(const char *field)
{
	return !strcmp(field, "description") || !strcmp(field, "dn_description");
}

static size_t count_letters(const char *text)
{
	size_t letters = 0;

	for (; *text; text++)
		letters += ((unsigned char)*text & 0xc0) != 0x80;
	return letters;
}

bool db_text_fits(const char *field, const char *text)
{
	if (!is_description(field))
		return strlen(text) < DB_TEXT;
	return strlen(text) < DB_DESCRIPTION && count_letters(text) <= DESCRIPTION_LETTERS_MAX;
}

const char *db_text_limit(const char *field)
{
	return is_description(field) ? "128 characters" : "128 bytes";
}
