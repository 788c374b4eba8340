/* writer.h - appends to a bounded buffer. Private to common/sip. A NULL string counts as empty. */
#ifndef COMMON_SIP_WRITER_H
#define COMMON_SIP_WRITER_H

#include <stdint.h>
#include <string.h>

#include "common/sip/scan.h"

struct sip_writer {
	char *buffer;
	size_t size;
	size_t len; /* keeps counting when the buffer is full */
};

static inline void sip_put_bytes(struct sip_writer *w, const void *bytes, size_t len)
{
	if (len && w->len + len < w->size)
		memcpy(w->buffer + w->len, bytes, len);
	w->len += len;
}

/* For trusted text, which must not be NULL. */
static inline void sip_put(struct sip_writer *w, const char *text)
{
	sip_put_bytes(w, text, strlen(text));
}

void sip_put_number(struct sip_writer *w, uint64_t number);
/* Replaces control characters with spaces. */
void sip_put_text(struct sip_writer *w, const char *text);
/* Likewise, as a quoted string. */
void sip_put_quoted(struct sip_writer *w, const char *text);
/* Percent-encodes the characters that are not in the class. */
void sip_put_only(struct sip_writer *w, const char *text, enum sip_class class);
/* Appends a NUL. Returns the length before it, or 0 if the buffer is too small. */
size_t sip_put_end(struct sip_writer *w);

#endif
