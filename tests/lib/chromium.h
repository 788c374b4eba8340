/* The Chromium process and its debugging protocol, for browser.c. Tests use browser.h. */
#ifndef TESTS_LIB_CHROMIUM_H
#define TESTS_LIB_CHROMIUM_H

#include <jansson.h>
#include <stddef.h>

void chromium_share(void);
/* Opens a tab in the shared process or in a new one. Requests go to that tab. */
void chromium_begin(void);
void chromium_end(void);

/* Takes params; returns the result, or NULL if it is an error, which is in *why then. */
json_t *chromium_try(const char *method, json_t *params, char *why, size_t why_size);
/* The same, but an error fails the test. chromium_tell() discards the result. */
json_t *chromium_ask(const char *method, json_t *params);
void chromium_tell(const char *method, json_t *params);
const char *chromium_last_request(void);
/* Returns when a message arrives, or after that time. */
void chromium_wait(int ms);
/* A string member of a message, or "". */
const char *chromium_text(const json_t *o, const char *key);

#endif
