/*
 * crash.h - a program that crashes says where.
 *
 * After crash_tell, SIGSEGV, SIGBUS, SIGFPE, SIGILL and SIGABRT write the name, the signal and the
 * stack to standard error, a line a frame ("callmanager(+0x1b2c3)"), and then end the program as
 * they would have. A handler that is there already stays: a sanitizer's, or that of an application
 * that calls cti_main().
 */
#ifndef COMMON_BASE_CRASH_H
#define COMMON_BASE_CRASH_H

/* name is borrowed for ever. */
void crash_tell(const char *name);

/* Says that memory has run out, and aborts. */
_Noreturn void crash_out_of_memory(void);
/* libzmq and glibc can crash or abort without saying that an allocation has failed. Between these
 * calls, which nest, a SIGSEGV or SIGABRT with errno ENOMEM says so before it ends the program. A
 * handler that is there already stays. */
void crash_watch_memory(void);
void crash_unwatch_memory(void);

#endif
