# `make tapi`: tapi32.dll and its example for 64-bit and 32-bit Windows. Included by the Makefile.
# MINGW_x64 and MINGW_x86 are the prefixes of mingw-w64's programs.
MINGW_x64 ?= x86_64-w64-mingw32-
MINGW_x86 ?= i686-w64-mingw32-
# The directory that has jsmn.h, uthash.h and utlist.h.
TAPI_INCLUDE ?= /usr/include

TAPI         := ctimanager/client/tapi
TAPI_SRC     := $(wildcard $(TAPI)/*.c $(TAPI)/windows/*.c)
TAPI_HEADERS := jsmn.h uthash.h utlist.h
TAPI_EXPORTS  = MINGW_x64='$(MINGW_x64)' MINGW_x86='$(MINGW_x86)' $(TAPI)/windows/exports
# Debian's mingw-w64 is GCC 12, which has only a draft of C23.
TAPI_FLAGS    = -std=c2x -D_GNU_SOURCE -D_WIN32_WINNT=0x0601 -DWIN32_LEAN_AND_MEAN \
                -DREHOME_VERSION='"$(VERSION)"' -I. -isystem $B/tapi/include
TAPI_LIBS    := -static -Wl,--no-insert-timestamp -lws2_32 -lsecur32 -lcrypt32 -lntdll
tapi_obj      = $(TAPI_SRC:$(TAPI)/%.c=$B/tapi/$(1)/obj/%.o)

tapi: $(foreach width,x64 x86,$B/tapi/$(width)/tapi32.dll $B/tapi/$(width)/tapi-ivr.exe)
# Like the jar, they are installed, up to date, if they have been built or are being built.
install: $(if $(wildcard $B/tapi/x64/tapi32.dll)$(filter tapi,$(MAKECMDGOALS)),tapi)

# The other headers in TAPI_INCLUDE are those of Linux, so mingw sees only links to these.
$B/tapi/requirements:
	@for cc in $(MINGW_x64)gcc $(MINGW_x86)gcc; do command -v $$cc >/dev/null || { \
		echo "Cannot build tapi32.dll: $$cc is missing. Install mingw-w64 (on Debian and Ubuntu: apt"; \
		echo "install gcc-mingw-w64-x86-64-win32 gcc-mingw-w64-i686-win32), or set MINGW_x64 and MINGW_x86."; \
		exit 1; }; done >&2
	@for h in $(TAPI_HEADERS); do [ -f $(TAPI_INCLUDE)/$$h ] || { \
		echo "Cannot build tapi32.dll: $(TAPI_INCLUDE)/$$h is missing. Install jsmn and uthash (on Debian"; \
		echo "and Ubuntu: apt install libjsmn-dev uthash-dev), or set TAPI_INCLUDE."; exit 1; }; done >&2
	@mkdir -p $(@D)/include && ln -sf $(TAPI_HEADERS:%=$(abspath $(TAPI_INCLUDE))/%) $(@D)/include
	@touch $@

define tapi_width
$B/tapi/$(1)/obj/%.o: $(TAPI)/%.c $B/version | $B/tapi/requirements
	@mkdir -p $$(@D)
	$(MINGW_$(1))gcc $$(TAPI_FLAGS) -O2 $(WARN) -MMD -MP -c -o $$@ $$<
$B/tapi/$(1)/tapi32.dll: $(call tapi_obj,$(1)) $(TAPI)/windows/exports
	$$(TAPI_EXPORTS) def $(1) $(call tapi_obj,$(1)) >$$(@D)/obj/tapi32.def
	$$(TAPI_EXPORTS) stubs $(1) $(call tapi_obj,$(1)) >$$(@D)/obj/stubs.c
	$(MINGW_$(1))gcc $$(TAPI_FLAGS) -O1 -shared -o $$@ $$(@D)/obj/tapi32.def $$(@D)/obj/stubs.c \
		$(call tapi_obj,$(1)) $(TAPI_LIBS)
$B/tapi/$(1)/tapi-ivr.exe: docs/examples/tapi-ivr.c | $B/tapi/requirements
	@mkdir -p $$(@D)
	$(MINGW_$(1))gcc -std=c11 -O2 $(WARN) -Wl,--no-insert-timestamp -o $$@ $$< -ltapi32
-include $(patsubst %.o,%.d,$(call tapi_obj,$(1)))
endef
$(foreach width,x64 x86,$(eval $(call tapi_width,$(width))))

$B/tapi/support.md: $(call tapi_obj,x64) $(TAPI)/windows/exports
	$(TAPI_EXPORTS) table x64 $(filter %.o,$^) >$@.new
	@mv $@.new $@
tapi-support: $B/tapi/support.md
	cp $< docs/reference/tapi-support.md

# For scripts/lint, like lint-flags.
tapi-lint-flags: $B/tapi/requirements
	@printf '%s\n' --target=x86_64-w64-mingw32 $(TAPI_FLAGS)

.PHONY: tapi tapi-support tapi-lint-flags
