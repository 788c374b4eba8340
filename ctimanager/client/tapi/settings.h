/* The settings of tapi32.dll. docs/reference/tapi.md lists their names. Text is UTF-8; "" or 0 is unset. */
#ifndef TAPI_SETTINGS_H
#define TAPI_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define TAPI_SETTING_SIZE 1024
#define TAPI_ERROR_SIZE	  2048
#define TAPI_INI_MAX	  65536 /* bytes */

/* The parts of the relay's address. */
struct tapi_address {
	char host[256];
	uint16_t port;
	bool tls;
	char sha256[65]; /* in lowercase hexadecimal */
};

struct tapi_settings {
	char relay[TAPI_SETTING_SIZE];
	char ctimanagers[TAPI_SETTING_SIZE]; /* separated by commas, primary first */
	char user[TAPI_SETTING_SIZE];
	char password[TAPI_SETTING_SIZE];
	char name[TAPI_SETTING_SIZE]; /* this and the next two are fields of the relay's hello */
	char hosts[TAPI_SETTING_SIZE];
	char join[TAPI_SETTING_SIZE];
	uint32_t heartbeat_s;
	uint32_t retry_s;
	uint32_t connect_timeout_s;
	uint32_t open_timeout_s; /* how long lineInitialize waits for a CTIManager */
	uint32_t request_timeout_s;
	/* For the transport: */
	struct tapi_address address;
	char ca_file[TAPI_SETTING_SIZE];
	char cert_file[TAPI_SETTING_SIZE];
	char cert_password[TAPI_SETTING_SIZE];
};

/* Where settings come from. The functions return allocated UTF-8. */
struct tapi_sources {
	const char *program; /* the path of the executable */
	const char *path;    /* of the .ini file */
	const void *bytes;   /* its contents, or NULL if it does not exist */
	size_t size;
	char *(*variable)(const char *name); /* NULL or "" if it is not set */
	char *(*from_ansi)(const char *text);
};

/* Returns false with a message that says where the error is. It never contains a password. */
bool tapi_settings_read(struct tapi_settings *settings, const struct tapi_sources *sources,
			char error[TAPI_ERROR_SIZE]);

#endif
