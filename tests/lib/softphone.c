#include "tests/lib/softphone.h"

#include <check.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/rehome.h"

void softphone_begin(struct terminal *t, const char *variable)
{
	char path[PATH_MAX + 20], own[PATH_MAX], managers[60];
	const char *net;
	int c;

	ck_assert_int_eq(rehome_run("status"), 0);
	net = strstr(rehome_output, " on 127.");
	ck_assert_ptr_nonnull(net);
	c = (int)strtol(net + strlen(" on 127."), NULL, 10);
	snprintf(managers, sizeof(managers), "127.%d.0.1,127.%d.0.2", c, c);
	snprintf(own, sizeof(own), "%s", rehome_program);
	snprintf(path, sizeof(path), "%s/softphone", dirname(own));
	terminal_start(t, (char *const[]){ (char *)"/usr/bin/env",
					   (char *)(variable ? variable : "--"), path,
					   (char *)"--user=ivr", (char *)"--password=ivr",
					   (char *)"--ctimanagers", managers, (char *)"--set",
					   (char *)"device=CTIP_6001", NULL });
	terminal_draws(t, "6001  CTIP_6001, in service at node 1");
}

void softphone_quit(struct terminal *t)
{
	int status;

	terminal_type(t, "q");
	terminal_draws(t, "Quit? ");
	terminal_type(t, "\n");
	while (read(t->fd, t->shown, sizeof(t->shown)) > 0)
		;
	ck_assert_int_eq(waitpid(t->pid, &status, 0), t->pid);
	ck_assert(WIFEXITED(status) && WEXITSTATUS(status) == 0);
	close(t->fd);
}
