/* Changes that Da could not read because the database was locked or failing. A change is announced
 * only once, so Da remembers these and asks again. */
#include "callmanager/route/da.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

struct da_unread {
	struct da_unread *next;
	bool forward;	 /* name is a number whose Call Forward All is unread, not a device */
	char *partition; /* of that number; NULL: none */
	char name[];
};

void da_unread_keep(struct sdl_process *self, DbResult result, bool forward, const char *name,
		    const char *partition)
{
	struct da *da = sdl_data(self);
	size_t size = strlen(name) + 1;
	struct da_unread *u;

	if (result != DB_RESULT__DB_BUSY && result != DB_RESULT__DB_ERROR)
		return;
	u = malloc(sizeof *u + size + (partition ? strlen(partition) + 1 : 0));
	if (!u)
		abort();
	u->forward = forward;
	memcpy(u->name, name, size);
	u->partition = partition ? memcpy(u->name + size, partition, strlen(partition) + 1) : NULL;
	if (!da->unread)
		sdl_timer_start_param(self, SIG_DbRetryTimer, PARAM_DATABASE_POLL_INTERVAL);
	LL_PREPEND(da->unread, u);
}

int da_on_retry(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);

	(void)sig;
	for (const struct da_unread *u = da->unread; u; u = u->next)
		if (u->forward)
			da_ask_forward(self, u->name, u->partition);
		else
			da_device_changed(self, u->name);
	da_unread_discard(da);
	return sdl_state(self);
}

void da_unread_discard(struct da *da)
{
	while (da->unread) {
		struct da_unread *u = da->unread;

		da->unread = u->next;
		free(u);
	}
}
