/* The files and variables that configured a released tapi32.dll give the same settings.
 * `test_tapi_ini --print FOLDER` writes them, which is how a release's settings.txt is made. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "ctimanager/client/tapi/settings.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"

static char variables[TAPI_INI_MAX]; /* NAME=VALUE, each after a line feed */

static size_t read_file(char text[TAPI_INI_MAX - 1], const char *folder, const char *name)
{
	char path[PATH_MAX];
	FILE *f;
	size_t size;

	snprintf(path, sizeof(path), "%s/%s", folder, name);
	f = fopen(path, "re");
	if (!f) {
		perror(path);
		exit(2);
	}
	size = fread(text, 1, TAPI_INI_MAX - 2, f);
	text[size] = '\0';
	fclose(f);
	return size;
}

static char *variable(const char *name)
{
	char start[100];
	const int n = snprintf(start, sizeof(start), "\n%s=", name);
	const char *found = strstr(variables, start);

	return found ? strndup(found + n, strcspn(found + n, "\n")) : NULL;
}

static void list_fields(FILE *out, const char *source, const struct tapi_settings *s)
{
#define TEXT(field)   fprintf(out, "%s " #field " \"%s\"\n", source, s->field)
#define NUMBER(field) fprintf(out, "%s " #field " %u\n", source, (unsigned)s->field)
	TEXT(address.host);
	NUMBER(address.port);
	NUMBER(address.tls);
	TEXT(address.sha256);
	TEXT(ctimanagers);
	TEXT(user);
	TEXT(password);
	TEXT(name);
	TEXT(hosts);
	TEXT(join);
	TEXT(ca_file);
	TEXT(cert_file);
	TEXT(cert_password);
	NUMBER(heartbeat_s);
	NUMBER(retry_s);
	NUMBER(connect_timeout_s);
	NUMBER(open_timeout_s);
	NUMBER(request_timeout_s);
}

static void list_settings(FILE *out, const char *folder, const char *ini, const char *environment)
{
	static char text[TAPI_INI_MAX];
	const struct tapi_sources sources = { .program = "C:\\app\\Dialer.exe",
					      .path = "C:\\app\\tapi32.ini",
					      .bytes = text,
					      .size = read_file(text, folder, ini),
					      .variable = variable,
					      .from_ansi = strdup };
	struct tapi_settings settings;
	char error[TAPI_ERROR_SIZE];

	strcpy(variables, "\n");
	if (environment)
		read_file(variables + 1, folder, environment);
	if (tapi_settings_read(&settings, &sources, error))
		list_fields(out, environment ? environment : ini, &settings);
	else
		fprintf(out, "%s is refused: %s\n", ini, error);
}

static void list_all(FILE *out, const char *folder)
{
	list_settings(out, folder, "keys.ini", NULL);
	list_settings(out, folder, "aliases.ini", NULL);
	list_settings(out, folder, "exported.ini", NULL);
	list_settings(out, folder, "keys.ini", "variables.env");
	list_settings(out, folder, "keys.ini", "spawned.env");
}

START_TEST(released_settings_keep_their_meaning)
{
	char folder[100], *now;
	size_t size;
	FILE *out = open_memstream(&now, &size);

	snprintf(folder, sizeof(folder), "tests/compat/%s/tapi", released_commits[_i]);
	list_all(out, folder);
	fclose(out);
	rehome_write("now.txt", now);
	free(now);
	released_sh("[ -s %s/settings.txt ]; ! grep -vxFf %s/now.txt %s/settings.txt", folder,
		    rehome_place, folder);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		RELEASED_RANGE(released_settings_keep_their_meaning, RELEASE_0_2_0, RELEASE_0_2_0),
	};

	if (argc == 3 && !strcmp(argv[1], "--print")) {
		list_all(stdout, argv[2]);
		return 0;
	}
	return suite_main(argc, argv, "compat/test_tapi_ini", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
