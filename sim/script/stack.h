/* stack.h - what programs printed, with the stacks in it made readable. */
#ifndef SIM_SCRIPT_STACK_H
#define SIM_SCRIPT_STACK_H

#include <stdbool.h>
#include <stdio.h>

struct sim_error;

/* Copies the logs of programs ("ccm1-callmanager.log") that have printed anything from one
 * directory to another, made there if need be. Behind each frame of a stack ("callmanager(+0x1b2c)
 * [...]") comes the function with file and line, where addr2line is installed and the program has
 * them. True: there was a stack. *err is set only if a copy cannot be written. */
bool stack_copy_logs(const char *from, const char *to, struct sim_error *err);
/* The same for one text. */
bool stack_copy(FILE *from, FILE *to);
/* Quotes the last lines of a log. */
void stack_print_tail(FILE *log, FILE *to);

#endif
