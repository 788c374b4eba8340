/*
 * Lets a test's process, which is already running, follow one cluster's clock after another. Test
 * libraries load this library and call these functions from one thread at a time; see
 * docs/internals/test-libraries.md.
 *
 * Between two clusters, the process follows a private page that never skips. Its monotonic clocks
 * keep all skips, but the time of day returns to the real one.
 */
#include "sim/clock/library/follower.h"

#include <stdlib.h>
#include <sys/mman.h>

/* Returns how far the monotonic clock is ahead of the cluster's in nanoseconds, or -1 with errno. */
int64_t rehome_clock_join(const char *path);
/* Whether idle time is skipped while the calling thread waits with a timeout. At first it is not. */
void rehome_clock_set_skipping(bool skipping);
void rehome_clock_leave(void);

static const struct follower_clock *current, *previous;
static bool has_joined;

static struct clock_page *map_zeros(struct clock_page *at)
{
	void *page =
		mmap(at, sizeof(*at), PROT_READ | PROT_WRITE,
		     MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | (at ? MAP_FIXED : 0), -1, 0);

	if (page == MAP_FAILED)
		abort();
	return page;
}

/* A thread that has slept since an earlier page may still write to its entry there, so that page's
 * memory is released but its addresses stay valid. */
static void switch_to(struct clock_page *page)
{
	struct follower_clock *next = malloc(sizeof(*next));

	if (!next)
		abort();
	*next = (struct follower_clock){ page, 0 };
	if (current)
		next->base_ns = current->base_ns + current->page->offset_ns;
	timer_forget_all();
	follower_switch(next);
	if (previous)
		map_zeros(previous->page);
	previous = current;
	current = next;
}

int64_t rehome_clock_join(const char *path)
{
	const bool is_preloaded = !current && follower_page();

	if (has_joined || is_preloaded) {
		errno = EBUSY;
		return -1;
	}
	if (!rebind_all()) {
		errno = ENOSYS;
		return -1;
	}

	struct clock_page *page = follower_map_page(path);

	if (!page)
		return -1;
	page->test.joined_ns = follower_real_ns(CLOCK_BOOTTIME);
	page->test.pid = getpid();
	switch_to(page);
	socket_publish_all();
	has_joined = true;
	return current->base_ns;
}

void rehome_clock_set_skipping(bool skipping)
{
	if (!has_joined)
		return;

	struct clock_page *page = current->page;
	const struct clock_wait *entry = skipping ? wait_own_entry() : nullptr;

	page->test.wait = entry ? 1 + (int)(entry - page->waits) : 0;
}

void rehome_clock_leave(void)
{
	if (!has_joined)
		return;
	rehome_clock_set_skipping(false);
	switch_to(map_zeros(nullptr));
	has_joined = false;
}

/* ---- the native methods of com.cisco.jtapi.ClusterClock ------------------------------ */

/* The start of JNI's table of functions, which the specification numbers. The build needs no JDK. */
typedef const struct jni *jni_env;
struct jni {
	void *others[169];
	const char *(*get_string_utf_chars)(jni_env *env, void *string, uint8_t *is_copy);
	void (*release_string_utf_chars)(jni_env *env, void *string, const char *chars);
};

int64_t Java_com_cisco_jtapi_ClusterClock_nativeJoin(jni_env *env, void *type, void *path,
						     uint8_t skipping);
void Java_com_cisco_jtapi_ClusterClock_nativeLeave(jni_env *env, void *type);

int64_t Java_com_cisco_jtapi_ClusterClock_nativeJoin(jni_env *env, void *, void *path,
						     uint8_t skipping)
{
	const char *chars = (*env)->get_string_utf_chars(env, path, nullptr);

	if (!chars)
		return -1;

	const int64_t lead_ns = rehome_clock_join(chars);

	(*env)->release_string_utf_chars(env, path, chars);
	if (lead_ns >= 0)
		rehome_clock_set_skipping(skipping);
	return lead_ns;
}

void Java_com_cisco_jtapi_ClusterClock_nativeLeave(jni_env *, void *)
{
	rehome_clock_leave();
}
