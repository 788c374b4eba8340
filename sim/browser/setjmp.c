/* Clang compiles setjmp into calls of these functions, which Debian's Emscripten lacks. After a longjmp, each
 * function on the stack that has called setjmp asks whether the buffer is its own. */
#include <setjmp.h>
#include <stdint.h>

struct target {
	void *invocation;
	uint32_t label; /* which setjmp of the function, from 1 */
};
static_assert(sizeof(struct target) <= sizeof(jmp_buf));

/* NOLINTBEGIN(clang-diagnostic-reserved-identifier) */
void __wasm_setjmp(struct target *buffer, uint32_t label, void *invocation)
{
	*buffer = (struct target){ invocation, label };
}

uint32_t __wasm_setjmp_test(const struct target *buffer, const void *invocation)
{
	return buffer->invocation == invocation ? buffer->label : 0;
}
/* NOLINTEND(clang-diagnostic-reserved-identifier) */
