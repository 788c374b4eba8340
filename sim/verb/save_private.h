/* save_private.h - what save.c shares with save_keep.c. */
#ifndef SIM_VERB_SAVE_PRIVATE_H
#define SIM_VERB_SAVE_PRIVATE_H

#include <sys/stat.h>

#include "sim/verb/save.h"

#define SAVED_LINK "saved" /* in the run directory: points to the file that was saved last */

struct save_image {
	struct db *db;
	const unsigned char *bytes; /* belong to db */
	size_t size;
};

int save_take_image(const char *dir, struct save_image *image, struct sim_error *err);
/* `old` describes the file to replace, if there is one. */
int save_write_image(const struct save_image *image, const char *path, const struct stat *old,
		     struct sim_error *err);
void save_check_applications(const struct save_image *image, const char *path, FILE *out);

#endif
