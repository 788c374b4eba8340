/* keep.h - the .keep file, which holds the state that an application retains across restarts.
 *
 * The file is the raw image of the application's struct (sim_app_kind.lasting_size). It is mapped
 * into memory, so changes survive SIGKILL. tests/unit/test_keep.c pins the layouts.
 */
#ifndef SIM_APP_KEEP_H
#define SIM_APP_KEEP_H

#include <stdbool.h>

struct sim_app_kind;

/* Maps the file, creating it if necessary; release it with munmap(). If the file cannot be written,
 * for example on a full file system, returns an unsaved copy of its content.
 *
 * A file of another size is never modified. With move_aside it is renamed to PATH.N and a new one is
 * created; otherwise the result is NULL. All of these cases are reported on stderr. */
void *sim_app_keep_open(const struct sim_app_kind *kind, const char *path, bool move_aside);

#endif
