/*
 * output.h - output files that never destroy data.
 *
 *	struct sim_output out;
 *
 *	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
 *		return -1;
 *	fputs(text, out.file);
 *	return sim_output_commit(&out, err);
 *
 * A path is refused if it is an input of the current command, an SQLite database, or the -wal, -shm or
 * -journal file of a database. Missing parent folders are created and symbolic links are followed.
 * Pipes, devices and descriptors such as /dev/stdout are written directly in every mode.
 *
 * Functions return 0, or -1 with SIM_USAGE and a message that names the file. They are not thread-safe.
 */
#ifndef SIM_DATA_OUTPUT_H
#define SIM_DATA_OUTPUT_H

#include <limits.h>
#include <stdbool.h>
#include <stdio.h>

struct sim_error;

enum sim_output_mode {
	/* Commit renames a temporary file with the same permissions over the file. A file that is
	 * writable but cannot be renamed (read-only folder, bind mount) is written in place. */
	SIM_OUTPUT_REPLACE,
	/* Like REPLACE, for a command whose purpose is to update its input. */
	SIM_OUTPUT_REWRITE,
	/* Like REPLACE, but fails if the file exists, even if it has appeared since the opening. */
	SIM_OUTPUT_CREATE,
	/* Commit appends everything or nothing. Other appenders wait from open to commit. */
	SIM_OUTPUT_APPEND,
	/* Truncates the file and writes directly: for a log that is read while it grows. */
	SIM_OUTPUT_STREAM,
};

/* Must not be moved while it is open. */
struct sim_output {
	FILE *file;  /* write here */
	bool secret; /* set before the commit: the replaced or new file is only its owner's */
	/* The other fields are private. */
	const char *path;
	char target[PATH_MAX]; /* path, with symbolic links resolved */
	bool direct, create;
	int append_fd;
	char *bytes;
	size_t size;
};

/* Marks a file as an input of the current command. Standard input always is one. */
void sim_output_protect(const char *path);
/* Whether an input is in this folder or below it. */
bool sim_output_holds_input(const char *folder);
void sim_output_each_input(void (*each)(void *arg, const char *path), void *arg);
/* Forgets the inputs, at the end of a command. */
void sim_output_unprotect_all(void);

/* Reads the start of a regular file. Returns the number of bytes; 0 for anything else. */
size_t sim_file_head(const char *path, char *head, size_t size);
/* Whether the file begins as an SQLite database does. */
bool sim_is_database(const char *path);

/* Creates a folder and its parents. */
int sim_output_folder(const char *path, struct sim_error *err);
/* The same, but only the owner has access to those that it creates. */
int sim_output_private_folder(const char *path, struct sim_error *err);
/* Does the checks of sim_output_open and creates the folders, but not the file. Call before long work. */
int sim_output_prepare(const char *path, struct sim_error *err);
/* Whether the path is a pipe, a device or a descriptor, which cannot be replaced. */
bool sim_output_is_direct(const char *path);

/* Like rename(), but fails with EEXIST instead of replacing a file. Of several processes that race
 * for one name, exactly one succeeds. */
int sim_rename_new(const char *from, const char *to);

/* Borrows path. After success, call either commit or discard. */
int sim_output_open(struct sim_output *out, const char *path, enum sim_output_mode mode,
		    struct sim_error *err);
int sim_output_commit(struct sim_output *out, struct sim_error *err);
void sim_output_discard(struct sim_output *out);

#endif
