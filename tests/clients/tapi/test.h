/*
 * For the Windows programs that tests/clients/tapi/run runs. They print TAP. In a program's first
 * comment, a line "Cluster: TOPOLOGY OPTION..." replaces three-nodes, and "Libraries: -lNAME..."
 * adds libraries. The environment is that of `rehome env --user ivr`.
 */
#ifndef TESTS_CLIENTS_TAPI_TEST_H
#define TESTS_CLIENTS_TAPI_TEST_H

#include <winsock2.h>

#include <windows.h>

#include <fcntl.h>
#include <io.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <tapi.h>

#define TEST_WAIT_MS 60000 /* only a failing test waits this long */
#define TEST_ANY     ((DWORD_PTR)-1)
#define TEST_PRINTF  __attribute__((format(gnu_printf, 1, 2)))

static int test_count, test_failures;
static char test_output[65536]; /* of the last command */

static inline bool test_report(bool good, int line, const char *what)
{
	test_failures += !good;
	printf("%sok %d - line %d: %s\n", good ? "" : "not ", ++test_count, line, what);
	fflush(stdout);
	return good;
}

static inline bool test_equal(DWORD value, DWORD expected, int line, const char *what)
{
	if (value != expected)
		printf("# got 0x%lx, expected 0x%lx\n", value, expected);
	return test_report(value == expected, line, what);
}

/* Each is one test, and returns whether it passed. CHECK_EQ compares 32 bits. */
#define CHECK(good)	   test_report(good, __LINE__, #good)
#define CHECK_EQ(got, due) test_equal((DWORD)(got), (DWORD)(due), __LINE__, #got " is " #due)

/* Prints the plan, and returns the exit status. */
static inline int test_end(void)
{
	printf("1..%d\n", test_count);
	fflush(stdout);
	return test_failures > 0;
}

/* Fails and ends the program. */
TEST_PRINTF static inline void test_abort(const char *format, ...)
{
	va_list args;

	printf("not ok %d - ", ++test_count);
	va_start(args, format);
	vprintf(format, args);
	va_end(args);
	printf("\n");
	test_end();
	ExitProcess(1);
}

/* Call this first. Wine gives its stubs the file name of our DLL, but marks their DOS header. */
static inline void test_begin(void)
{
	const char *image = (const char *)LoadLibraryA("tapi32.dll");

	_setmode(_fileno(stdin), _O_BINARY);
	if (!image || strncmp(image + sizeof(IMAGE_DOS_HEADER), "Wine ", 5) == 0)
		test_abort("Rehome's tapi32.dll was not loaded");
	fputs("(the runner must not mix this unfinished line with TAP) ", stderr);
	fflush(stderr);
	test_report(true, __LINE__, "Rehome's tapi32.dll was loaded");
}

/* Has the runner execute a line of bash in the program's directory, and returns its status. */
TEST_PRINTF static inline int test_shell(const char *format, ...)
{
	va_list args;
	size_t n = 0;
	int status = 0, c;

	printf("#! ");
	va_start(args, format);
	vprintf(format, args);
	va_end(args);
	printf("\n");
	fflush(stdout);
	while ((c = getchar()) >= '0' && c <= '9')
		status = 10 * status + c - '0';
	if (c != ' ')
		test_abort("the runner did not answer");
	while ((c = getchar()) > 0)
		if (n < sizeof test_output - 1)
			test_output[n++] = (char)c;
	test_output[n] = '\0';
	return status;
}

/* Runs `rehome ...`, which must succeed. */
#define REHOME(...)                                                                                \
	(test_shell("rehome " __VA_ARGS__) == 0                                                    \
		 ? (void)0                                                                         \
		 : test_abort("line %d: rehome failed: %s", __LINE__, test_output))

/* Discards messages until one matches, or else ends the program. Each value may be TEST_ANY. */
static inline LINEMESSAGE test_await(HLINEAPP app, DWORD_PTR device, DWORD id, DWORD_PTR param1)
{
	LINEMESSAGE m;
	LONG result;

	while ((result = lineGetMessage(app, &m, TEST_WAIT_MS)) == 0) {
		printf("# message %lu for 0x%lx: 0x%lx 0x%lx 0x%lx\n", m.dwMessageID, m.hDevice,
		       (DWORD)m.dwParam1, (DWORD)m.dwParam2, (DWORD)m.dwParam3);
		if (m.dwMessageID == id && (device == TEST_ANY || m.hDevice == device) &&
		    (param1 == TEST_ANY || m.dwParam1 == param1))
			return m;
	}
	test_abort("no message %lu with 0x%lx: lineGetMessage returned 0x%lx", id, (DWORD)param1,
		   result);
	return m;
}

/* The result of an asynchronous function: its immediate error, or that of its LINE_REPLY. */
static inline LONG test_reply(HLINEAPP app, LONG request)
{
	if (request <= 0)
		return request;
	return (LONG)test_await(app, TEST_ANY, LINE_REPLY, (DWORD_PTR)request).dwParam2;
}

#endif
