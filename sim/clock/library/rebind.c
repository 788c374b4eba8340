/*
 * Does the work of LD_PRELOAD in a process that is already running. Each object calls the C library
 * through its global offset table, whose entries are pointed at the functions of this library.
 */
#include "sim/clock/library/follower.h"

#include <dlfcn.h>
#include <link.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#if defined(__x86_64__)
enum { CALL_SLOT = R_X86_64_JUMP_SLOT, ADDRESS_SLOT = R_X86_64_GLOB_DAT };
#elif defined(__aarch64__)
enum { CALL_SLOT = R_AARCH64_JUMP_SLOT, ADDRESS_SLOT = R_AARCH64_GLOB_DAT };
#else
#define UNSUPPORTED
#endif

#ifdef UNSUPPORTED

bool rebind_all(void)
{
	return false;
}

#else

struct object {
	struct object *next;
	uintptr_t base;
	uintptr_t protected_start, protected_end; /* the pages that are read-only after loading */
	char name[];
};

/* How many objects the process had loaded and unloaded, and how many there were. */
struct census {
	unsigned long long adds, subs;
	size_t n;
};

struct listing {
	struct census before, now;
	struct object *fresh;
};

static void *own_handle;
static struct link_map *own_map;
static struct census rebound;
/* For `rebound` and the pages' protection. The loader is never called under it, because a library's
 * constructor can get here with the loader's lock. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void rebind_new_objects(void);

/* A program looks up a plug-in's entry point before it runs it. Unlike a replacement of dlopen, this
 * can end in a jump, so that the loader still knows the caller. */
static void *rebind_and_look_up(void *handle, const char *name)
{
	rebind_new_objects();
	__attribute__((musttail)) return dlsym(handle, name);
}

/* Null if this library does not define that function. */
static void *replacement_of(const char *name)
{
	if (!strcmp(name, "dlsym"))
		return (void *)rebind_and_look_up;

	void *function = dlsym(own_handle, name);
	struct dl_find_object found;

	if (!function || _dl_find_object(function, &found) < 0)
		return nullptr;
	return found.dlfo_link_map == own_map ? function : nullptr;
}

/* ---- one object ---------------------------------------------------------------------- */

static void write_slot(const struct object *o, void *_Atomic *slot, void *function)
{
	const bool is_protected =
		(uintptr_t)slot >= o->protected_start && (uintptr_t)slot < o->protected_end;
	void *pages = (void *)o->protected_start;
	const size_t size = o->protected_end - o->protected_start;

	pthread_mutex_lock(&lock);
	if (!is_protected || mprotect(pages, size, PROT_READ | PROT_WRITE) == 0)
		*slot = function;
	if (is_protected)
		mprotect(pages, size, PROT_READ);
	pthread_mutex_unlock(&lock);
}

static uintptr_t dynamic_value(const struct link_map *map, Elf64_Sxword tag)
{
	for (const Elf64_Dyn *d = map->l_ld; d->d_tag != DT_NULL; d++)
		if (d->d_tag == tag)
			return d->d_un.d_val;
	return 0;
}

/* The loader has added the base already, unless the section is read-only. */
static const void *dynamic_table(const struct link_map *map, Elf64_Sxword tag)
{
	const uintptr_t address = dynamic_value(map, tag);

	return (const void *)(address < map->l_addr ? address + map->l_addr : address);
}

static void rebind_table(const struct object *o, const struct link_map *map, Elf64_Sxword table_tag,
			 Elf64_Sxword size_tag)
{
	const Elf64_Rela *table = dynamic_table(map, table_tag);
	const Elf64_Sym *symbols = dynamic_table(map, DT_SYMTAB);
	const char *names = dynamic_table(map, DT_STRTAB);
	const size_t n = dynamic_value(map, size_tag) / sizeof(*table);

	for (const Elf64_Rela *r = table; r < table + n; r++) {
		const Elf64_Sym *symbol = &symbols[ELF64_R_SYM(r->r_info)];

		if (ELF64_R_TYPE(r->r_info) != CALL_SLOT && ELF64_R_TYPE(r->r_info) != ADDRESS_SLOT)
			continue;
		if (symbol->st_shndx != SHN_UNDEF || ELF64_ST_TYPE(symbol->st_info) != STT_FUNC)
			continue;

		void *function = replacement_of(names + symbol->st_name);

		if (function)
			write_slot(o, (void *_Atomic *)(o->base + r->r_offset), function);
	}
}

/* Opening it waits until another thread has finished loading it, and keeps it loaded. */
static void rebind_object(const struct object *o)
{
	void *handle = dlopen(*o->name ? o->name : nullptr, RTLD_LAZY | RTLD_NOLOAD);
	struct link_map *map = own_map;

	if (!handle)
		return;
	dlinfo(handle, RTLD_DI_LINKMAP, &map);
	if (map != own_map && map->l_addr == o->base) {
		rebind_table(o, map, DT_JMPREL, DT_PLTRELSZ);
		rebind_table(o, map, DT_RELA, DT_RELASZ);
	}
	dlclose(handle);
}

/* ---- all objects --------------------------------------------------------------------- */

static struct object *object_of(const struct dl_phdr_info *info)
{
	const uintptr_t page_mask = ~((uintptr_t)getpagesize() - 1);
	const size_t name_size = strlen(info->dlpi_name) + 1;
	struct object *o = calloc(1, sizeof(*o) + name_size);

	if (!o)
		abort();
	o->base = info->dlpi_addr;
	memcpy(o->name, info->dlpi_name, name_size);
	for (int i = 0; i < info->dlpi_phnum; i++) {
		const Elf64_Phdr *segment = &info->dlpi_phdr[i];

		if (segment->p_type != PT_GNU_RELRO)
			continue;
		o->protected_start = (o->base + segment->p_vaddr) & page_mask;
		o->protected_end = (o->base + segment->p_vaddr + segment->p_memsz) & page_mask;
	}
	return o;
}

/* New objects are at the end of the list, unless some were unloaded. */
static int list_if_new(struct dl_phdr_info *info, size_t, void *arg)
{
	struct listing *l = arg;

	if (info->dlpi_adds == l->before.adds)
		return 1;
	l->now = (struct census){ info->dlpi_adds, info->dlpi_subs, l->now.n + 1 };
	if (l->now.subs == l->before.subs && l->now.n <= l->before.n)
		return 0;

	struct object *o = object_of(info);

	o->next = l->fresh;
	l->fresh = o;
	return 0;
}

static void rebind_new_objects(void)
{
	const int error = errno;
	struct listing l = {};

	pthread_mutex_lock(&lock);
	l.before = rebound;
	pthread_mutex_unlock(&lock);
	if (dl_iterate_phdr(list_if_new, &l))
		return;
	for (struct object *o = l.fresh, *next; o; o = next) {
		next = o->next;
		rebind_object(o);
		free(o);
	}
	pthread_mutex_lock(&lock);
	rebound = l.now;
	pthread_mutex_unlock(&lock);
	errno = error;
}

bool rebind_all(void)
{
	Dl_info self;

	if (!own_handle && dladdr1(&own_handle, &self, (void **)&own_map, RTLD_DL_LINKMAP))
		own_handle = dlopen(self.dli_fname, RTLD_LAZY | RTLD_NOLOAD | RTLD_NODELETE);
	if (own_handle)
		rebind_new_objects();
	return own_handle;
}

#endif
