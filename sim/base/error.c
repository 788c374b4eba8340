/* The sentence that a function leaves when it says no. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "common/db/db.h"
#include "sim/base/error.h"

int sim_fail(struct sim_error *err, enum sim_exit status, const char *format, ...)
{
	va_list ap;

	err->status = (int)status;
	err->culprit[0] = '\0';
	va_start(ap, format);
	vsnprintf(err->text, sizeof(err->text), format, ap);
	va_end(ap);
	return -1;
}

bool sim_storage_failed(const struct db_error *e)
{
	switch (e->code) {
	case DB_EACCESS:
	case DB_ELOCKED:
	case DB_EFULL:
	case DB_EREADONLY:
	case DB_ECORRUPT:
	case DB_EIO:
		return true;
	default:
		return false;
	}
}

int sim_fail_db(struct sim_error *err, const char *who, const struct db_error *e)
{
	const enum sim_exit status = sim_storage_failed(e) ? SIM_FAILED : SIM_USAGE;

	return sim_fail(err, status, "%s%s%s", who ? who : "", who ? ": " : "", e->text);
}

int sim_blame(struct sim_error *err, const char *culprit, const char *format, ...)
{
	char word[sizeof(err->culprit)];
	va_list ap;

	/* It may lie in *err itself. */
	snprintf(word, sizeof(word), "%s", culprit);
	err->status = (int)SIM_USAGE;
	va_start(ap, format);
	vsnprintf(err->text, sizeof(err->text), format, ap);
	va_end(ap);
	memcpy(err->culprit, word, sizeof(word));
	return -1;
}

void sim_error_append(struct sim_error *err, const char *text)
{
	size_t used = strlen(err->text);

	snprintf(err->text + used, sizeof(err->text) - used, "%s", text);
}
