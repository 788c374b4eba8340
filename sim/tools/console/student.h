/* student.h - a console without a server, in a process of `rehome class`. It trusts its requests.
 *
 * It receives one "ID PATH BODY" per packet on STUDENT_REQUESTS; "/away" means that no page is open.
 * The body of "/lesson" has the file as "name", and "lesson" and "next" for the story event.
 * On STUDENT_MESSAGES it sends "ID WORD TEXT", each terminated by a zero byte. WORD is one of:
 *	=	the response to request ID
 *	@	the path of the open lesson, or ""; ID is 1 if it has finished
 *	?ANSWER	store the answer, if any, to the question TEXT; the reply is the first answer, or ""
 *	!LETTERS	the challenge at the path TEXT has ended with ID points for its goals; each setting
 *		and goal has the letter of its choice, and each other question "-"
 *	EVENT	an event for stream ID, or for all (0)
 * An answer has a letter for each choice: "b", or "dbca" for an order. */
#ifndef SIM_TOOLS_CONSOLE_STUDENT_H
#define SIM_TOOLS_CONSOLE_STUDENT_H

#include "sim/script/script.h"

enum { STUDENT_REQUESTS = 3, STUDENT_MESSAGES, STUDENT_PACKET_MAX = 8192 };
enum { STUDENT_EXIT_CPU = 70, STUDENT_EXIT_MEMORY };

extern const char console_page[], console_style[], console_script[];

void console_limit(long cpu_s, long memory_mib); /* enforced by STUDENT_EXIT_* */
[[noreturn]] void console_student(const char *topology);
/* Identifies question n of a lesson: the JSON array [lesson, n, text, order, choices], to free().
 * A setting or goal has "setting" or "goal" as a sixth element. */
char *console_question_id(const char *path, size_t n, const struct sim_question *q);

#endif
