# Rehome. Targets: all (default), jtapi, tapi, web, manual, docs, tests, check, asan, valgrind, fuzz, fuzz-nightly,
# install, uninstall, deb, image, dist, release-files, clean; see README.md and docs/reference/building.md.
# B is the build directory: `make CC=clang-22 B=build-clang OPT=-O0` builds beside the usual one, and
# `make B=build-debug OPT='-O0 -g3'` for a debugger: the usual one has lines for stacks, and no variables.
MAKEFLAGS += --no-builtin-rules
B       ?= build
ifeq ($(origin CC),default)
CC      := $(or $(shell scripts/requirements --cc),cc)
endif
# For the fuzzers and the web page.
CLANG   ?= clang-22
OPT     ?= -O2 -g1
PREFIX  ?= /usr/local
LIBDIR  ?= $(PREFIX)/lib
DESTDIR ?=
VERSION := 0.6.0
# Of libcti; changes when programs must be built again.
SOVERSION := 0
OBJCOPY ?= objcopy
READELF ?= readelf
# `make install` as root tells the dynamic linker of libcti; LDCONFIG=: where it need not know.
LDCONFIG ?= ldconfig
PKG_CONFIG ?= pkg-config
PROTOC  ?= $(shell command -v protoc >/dev/null && command -v protoc-gen-c >/dev/null && echo protoc || echo protoc-c)
ifndef LUA_PKG
LUA_PKG := $(shell PKG_CONFIG='$(PKG_CONFIG)' scripts/requirements --lua)
endif

# WERROR=1 is for development and CI: a newer compiler's warnings must not stop a user's build.
WARN := -Wall -Wextra -Wshadow -Wconversion -Wstrict-prototypes -Wmissing-prototypes -Wvla \
        -Wformat=2 $(if $(filter 1,$(WERROR)),-Werror)
# HARDEN=1 adds the flags with which distributions build their packages.
ifeq ($(HARDEN),1)
override CPPFLAGS += -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=3
override CFLAGS += -fstack-protector-strong -fstack-clash-protection
override LDFLAGS += -Wl,--as-needed,-z,relro,-z,now
endif
# Silent, because the rule for $B/requirements reports what is missing.
pkg = $(shell $(PKG_CONFIG) $(1) 2>/dev/null)
PKGS := libzmq libprotobuf-c sqlite3 $(LUA_PKG) jansson libsodium libedit
PKGCFLAGS := $(call pkg,--cflags $(PKGS) libxml-2.0 libarchive zlib sndfile samplerate) \
             $(call pkg,--cflags-only-I libmicrohttpd gnutls libcrypto libssh libpulse ncursesw) $(call pkg,--cflags-only-I check) \
             $(patsubst -I%,-isystem%,$(call pkg,--cflags-only-I sofia-sip-ua))
# For GCC on x86, whose `rep stos` clears a message or an event more slowly than a direct call of memset.
TUNING := -mstringop-strategy=libcall -fno-plt
TUNING := $(shell $(CC) -Werror $(TUNING) -E -x c /dev/null >/dev/null 2>&1 && echo $(TUNING))
# GCC would turn a malloc whose block is then cleared into calloc, which bypasses glibc's cache of free blocks.
TUNING += -fno-builtin-malloc
# CPPFLAGS, CFLAGS, LDFLAGS and LDLIBS belong to the user. They follow the project's flags and so override
# them, except for -fPIC, which the shared libraries need.
ALL_CFLAGS = -std=c23 -D_GNU_SOURCE -pthread -fno-semantic-interposition $(OPT) $(WARN) $(SAN) -I. -I$B/gen \
             $(TUNING) $(VERSION_FLAG) $(NO_MUTANTS) $(CPPFLAGS) $(PKGCFLAGS) $(CFLAGS) -fPIC $(NO_LTO) $(NO_FORTIFY)
LINK = $(CC) -pthread $(OPT) $(WARN) $(SAN) $(CFLAGS) -fPIC $(LDFLAGS)
LIBS := -Wl,--push-state,--as-needed $(call pkg,--libs $(PKGS)) -ldl -Wl,--pop-state -pthread -lm $(LDLIBS)
# Loaded on first use; see common/library/library.h.
LAZY_PKGS := sofia-sip-ua sndfile samplerate libmicrohttpd gnutls libcrypto libarchive zlib libssh libpulse
XMLLIBS  := $(call pkg,--libs libxml-2.0)
CURSESLIBS := $(call pkg,--libs ncursesw)
TESTLIBS := $(XMLLIBS) $(CURSESLIBS) $(call pkg,--libs check)
# Other versions of a library's headers can expand to symbols that common/library does not list. A user's
# build then links that library in the ordinary way. With WERROR=1 it fails, so that the list gets fixed.
ifneq ($(WERROR),1)
LIBS += -Wl,--push-state,--as-needed $(call pkg,--libs $(LAZY_PKGS)) -Wl,--pop-state
endif
export VERSION

# Generated from the messages in common/proto.
PROTO := $(wildcard common/proto/*.proto)
GEN_H := $(patsubst common/proto/%.proto,$B/gen/%.pb-c.h,$(PROTO))
GEN_O := $(patsubst common/proto/%.proto,$B/gen/%.pb-c.o,$(PROTO))

# The database's schema, as lines of a C string.
SQL_INC := $(patsubst common/db/%.sql,$B/gen/%.sql.inc,$(wildcard common/db/*.sql))

# The windows folder of the benchmark and the files of the web page are not compiled here.
in_sim = $(filter-out sim/verify/bench/windows/% sim/browser/%,$(wildcard $(foreach d,* */* */*/*,$(addprefix sim/$d/,$(1)))))

# Pages, likewise: that of a run's report, and page/FOLDER/NAME of the others; and scenarios of the benchmarks.
PAGE_INC := $(patsubst sim/report/%,$B/gen/%.inc,$(wildcard sim/report/*.html sim/report/*.css \
            sim/report/*.js)) \
            $(patsubst sim/%,$B/gen/page/%.inc,$(filter-out sim/report/%,$(call in_sim,*.html *.css *.js \
            *.svg *.wsdl) $(wildcard $(addprefix sim/verify/bench/*.,lua java xml cfg) \
            sim/verify/bench/windows/*.c)))
# The pages that `rehome reference` prints.
PAGE_INC += $(patsubst %,$B/gen/page/%.inc,$(wildcard $(patsubst %,docs/reference/%.md,topologies events codes parameters)))
GENERATED = $(GEN_H) $(SQL_INC) $(PAGE_INC) $B/gen/sonames.h

# One archive per folder; includes point one way: common <- sdl <- {callmanager, ctimanager} <- sim.
SRC_common      := $(wildcard common/*/*.c)
SRC_sdl         := $(wildcard sdl/*/*.c)
SRC_callmanager := $(filter-out %/main.c,$(wildcard callmanager/*.c callmanager/*/*.c))
SRC_ctimanager  := $(filter-out %/main.c,$(wildcard ctimanager/*.c))
SRC_cti         := $(wildcard ctimanager/client/*.c)
SRC_tapi        := $(wildcard ctimanager/client/tapi/*.c)
SRC_sim         := $(filter-out %/main.c sim/clock/library/% sim/verify/explore/pool.c,$(call in_sim,*.c))

obj = $(patsubst %.c,$B/obj/%.o,$(1))
LIB_common      := $B/librehome-common.a
LIB_sdl         := $B/librehome-sdl.a
LIB_callmanager := $B/librehome-callmanager.a
LIB_ctimanager  := $B/librehome-ctimanager.a
LIB_client      := $B/librehome-client.a
LIB_tapi        := $B/librehome-tapi.a
LIB_sim         := $B/librehome-sim.a

TESTS := $(patsubst tests/%.c,$B/tests/%,$(wildcard tests/*/test_*.c))
# Those of scripts/check. They may use no program besides Rehome and the tools that build it.
QUICK_TESTS := $(filter $B/tests/unit/% $B/tests/cluster/% $B/tests/e2e/test_failover,$(TESTS))
TESTLIB := $(call obj,$(filter-out $(wildcard tests/*/test_*.c tests/fuzz/*.c),$(wildcard tests/*/*.c)))
# Targets of libFuzzer: tests/fuzz/fuzz_NAME.c; see scripts/fuzz.
FUZZERS := $(patsubst tests/fuzz/%.c,$B/fuzz/%,$(wildcard tests/fuzz/fuzz_*.c))
# Applications that ship with the cluster: sim/apps/NAME/main.c; see docs/reference/applications.md.
APPS := $(shell sed -n 's/^APP_KIND(\(.*\))$$/\1/p' sim/apps/framework/kind.def)
PROGRAMS := $B/rehome $B/callmanager $B/ctimanager $B/phones $B/ctiapp $B/management $(APPS:%=$B/%)

# Manual pages and the completion of bash, from the programs' own tables.
MAN := $(PROGRAMS:$B/%=$B/man/%.1)

all: $(PROGRAMS) $B/libcti.a $B/libcti.so $B/librehome-clock.so $(MAN) $B/completion/rehome
tests: $(TESTS)
quick-tests: $(QUICK_TESTS)

# Only rehome and the tests contain mutants. libcti and the other programs link the archives in $B/plain,
# for which each source that names a mutant is compiled a second time, without it.
MUTATED := $(shell grep -l 'MUTANT_[A-Z]' $(SRC_sdl) $(SRC_callmanager) $(SRC_ctimanager) $(SRC_cti) $(SRC_sim))
plain = $(1:$B/%=$B/plain/%)
plain_obj = $(foreach f,$(1),$B/$(if $(filter $f,$(MUTATED)),plain/)obj/$(f:.c=.o))
define archive
$(1): $(call obj,$(2))
$(call plain,$(1)): $(call plain_obj,$(2))
endef
$(LIB_common): $(call obj,$(SRC_common)) $(GEN_O) $B/gen/db_fresh.o $B/gen/codec.o
# The image of a new database; see common/db/db_fresh.h.
$B/image/common.a: $(call obj,$(SRC_common)) $(GEN_O)
$B/image/generate: $B/obj/common/db/image/main.o $B/image/common.a
	$(LINK) -o $@ $^ $(LIBS)
$B/gen/db_fresh.c: $B/image/generate
# The codecs of the signals; see common/msg/codec.h.
$B/image/codec: $(call obj,common/msg/generate/main.c common/msg/signal.c) $(GEN_O)
	@mkdir -p $(@D)
	$(LINK) -o $@ $^ $(LIBS)
$B/gen/codec.c: $B/image/codec
$B/gen/db_fresh.c $B/gen/codec.c:
	$< >$@.new
	@mv $@.new $@
$B/gen/db_fresh.o $B/gen/codec.o: %.o: %.c
	$(CC) $(ALL_CFLAGS) -c -o $@ $<
$(foreach part,sdl callmanager ctimanager sim,$(eval $(call archive,$(LIB_$(part)),$(SRC_$(part)))))
$(eval $(call archive,$(LIB_client),$(SRC_cti)))
# The portable part of tapi32.dll, for tests and fuzzers.
$(LIB_tapi): $(call obj,$(SRC_tapi))
BASE := $(LIB_sdl) $(LIB_common)
PLAIN_BASE := $(call plain,$(LIB_sdl)) $(LIB_common)

# What applications link: the client and just what it needs of the runtime, as one object in which
# only cti_ names are visible, so that no name of ours meets one of theirs. Its allocations
# go through common/base/checked.h, which is linked after the renaming so that it does not call itself.
CHECKED := malloc calloc realloc strdup protobuf_c_message_unpack
$B/obj/libcti.o: $(call plain,$(LIB_client)) $(PLAIN_BASE)
	@mkdir -p $(@D)
	cp $(LIB_common) $@.common && $(AR) d $@.common checked.o
	$(LD) -r -o $@ --whole-archive $< --no-whole-archive --start-group $(call plain,$(LIB_sdl)) $@.common --end-group
	$(OBJCOPY) $(foreach f,$(CHECKED),--redefine-sym $f=checked_$f) $@ $@.unchecked
	$(LD) -r -o $@ $@.unchecked $(LIB_common)
	@rm $@.unchecked $@.common
	$(OBJCOPY) --wildcard --keep-global-symbol='cti_*' $@
# ld -r and objcopy need machine code, so these objects are left out of link-time optimization.
$(call plain_obj,$(SRC_cti) $(SRC_sdl) $(SRC_common)) $(GEN_O) $B/gen/db_fresh.o $B/gen/codec.o: private NO_LTO := $(if $(findstring -flto,$(CC) $(OPT) $(CFLAGS)),-fno-lto)
$B/libcti.a: $B/obj/libcti.o
$B/libcti.so.$(SOVERSION): $B/obj/libcti.o
	$(LINK) -shared -Wl,-soname,$(@F) -Wl,--as-needed -o $@ $< $(LIBS)
$B/libcti.so: $B/libcti.so.$(SOVERSION)
	ln -sf $(<F) $@
# It is loaded into users' programs, so it needs only the C library, and no sanitizer.
CLOCK_O := $(call obj,$(wildcard sim/clock/library/*.c))
$(CLOCK_O) $B/librehome-clock.so: private override SAN :=
$B/librehome-clock.so: $(CLOCK_O)
	$(LINK) -shared -Wl,-Bsymbolic-functions -Wl,-z,now -o $@ $^
$B/%.a:
	@mkdir -p $(@D)
	@rm -f $@
	$(AR) rcs $@ $(filter %.o,$^)

$B/callmanager: $B/obj/callmanager/main.o $(call plain,$(LIB_callmanager)) $(PLAIN_BASE)
$B/ctimanager: $B/obj/ctimanager/main.o $(call plain,$(LIB_ctimanager)) $(PLAIN_BASE)
$B/phones: $B/obj/sim/phone/main.o $(call plain,$(LIB_sim) $(LIB_callmanager)) $(PLAIN_BASE)
$B/ctiapp: $B/obj/sim/apps/framework/main.o $(call plain,$(LIB_sim) $(LIB_client)) $(PLAIN_BASE)
$(APPS:%=$B/%): $B/%: $B/obj/sim/apps/%/main.o $(call plain,$(LIB_sim) $(LIB_client)) $(PLAIN_BASE)
$B/webdialer: $(call plain,$(LIB_ctimanager))
$B/webdialer $B/management: LIBS += $(XMLLIBS)
$B/management: $B/obj/sim/manage/main.o $(call plain,$(LIB_sim) $(LIB_callmanager) $(LIB_ctimanager) $(LIB_client)) $(PLAIN_BASE)
$B/rehome: $B/obj/sim/cli/main.o $(LIB_sim) $(LIB_callmanager) $(LIB_ctimanager) $(LIB_client) $(BASE)
$B/rehome $B/phones: LIBS += $(XMLLIBS)
# See sim/verify/explore/pool.h. A sanitizer must see each allocation.
POOL_LD := -Wl,--wrap=malloc,--wrap=calloc,--wrap=realloc,--wrap=free,--wrap=protobuf_c_message_free_unpacked
ifeq ($(findstring -fsanitize,$(SAN) $(CFLAGS)),)
$B/rehome: $B/obj/sim/verify/explore/pool.o
$B/rehome: private LIBS += $(POOL_LD)
endif
$B/softphone: LIBS += $(CURSESLIBS)
$(PROGRAMS):
	$(LINK) $(PROGRAM_LD) -o $@ $(filter %.o,$^) -Wl,--start-group $(filter %.a,$^) -Wl,--end-group $(LIBS)

$B/man/rehome.1: $B/rehome
	@mkdir -p $(@D)
	$B/rehome manual --man >$@.new
	@mv $@.new $@
$B/man/%.1: $B/% scripts/man
	@mkdir -p $(@D)
	scripts/man $< >$@.new
	@mv $@.new $@
$B/completion/rehome: $B/rehome
	@mkdir -p $(@D)
	$B/rehome completion bash >$@.new
	@mv $@.new $@

# The whole product, linked and looked through for what is missing once; a test is its own object, the
# fixtures that it uses, and this. With -z now, symbols are bound once and not in each case's process.
NO_UNDEFINED := -Wl,--no-undefined
$B/tests/librehome.so: $(LIB_sim) $(LIB_callmanager) $(LIB_ctimanager) $(LIB_client) $(LIB_tapi) $(BASE)
	@mkdir -p $(@D)
	$(LINK) -shared $(NO_UNDEFINED) -Wl,-z,now -o $@ -Wl,--whole-archive $^ -Wl,--no-whole-archive \
		$(TESTLIBS) $(LIBS)
# gold links the test programs in half the time, but may not know the options in LDFLAGS.
TEST_LD := $(shell $(CC) -fuse-ld=gold $(LDFLAGS) -Wl,--version >/dev/null 2>&1 && echo -fuse-ld=gold)
$B/tests/fixtures.a: $(TESTLIB)
$B/tests/proc/test_web: private TESTLIBS += $(call pkg,--libs gnutls)
$(TESTS): $B/tests/%: $B/obj/tests/%.o $B/tests/fixtures.a $B/tests/librehome.so
	@mkdir -p $(@D)
	$(LINK) $(TEST_LD) -o $@ $^ -Wl,-rpath,'$$ORIGIN/..' -Wl,--unresolved-symbols=ignore-in-shared-libs \
		$(TESTLIBS) $(LIBS)
# Nobody waits for tests' own code, but for its compilation. _FORTIFY_SOURCE needs optimization.
$B/obj/tests/%: OPT := -O0 -g
$B/obj/tests/%: NO_FORTIFY := -U_FORTIFY_SOURCE

$B/requirements $B/requirements-tests:
	@missing=$$(scripts/requirements $(if $(filter %-tests,$@),--tests)) || { \
		echo "Cannot build Rehome. Missing:"; echo "$$missing" | sed 's/^/  /'; \
		echo "On Debian and Ubuntu run scripts/setup; for other systems see docs/reference/building.md."; exit 1; } >&2
	@mkdir -p $(@D) && touch $@
$(TESTLIB) $(TESTS:$B/%=$B/obj/%.o) $(call obj,$(SRC_tapi)): | $B/requirements-tests

# Only the sources that name REHOME_VERSION are compiled with it, and again when it changes.
VERSIONED := $(shell grep -rlw --include='*.c' REHOME_VERSION common sdl callmanager ctimanager sim tests)
VERSIONED_O := $(call obj,$(VERSIONED)) $(call plain,$(call obj,$(VERSIONED)))
$(VERSIONED_O) lint-flags: private VERSION_FLAG := -DREHOME_VERSION='"$(VERSION)"'
$(VERSIONED_O): $B/version
$B/version: $(if $(filter $(VERSION),$(shell cat $B/version 2>/dev/null)),,new-version)
	@mkdir -p $(@D) && echo $(VERSION) >$@
.PHONY: new-version

# Code is optimized according to the time that programs spend in it: -O1 compiles in three quarters of the
# time of -O2, and -Og in half. A value of OPT from the command line applies to everything.
below = $(filter $(1:%=%/%),$(SRC_common) $(SRC_sdl) $(SRC_callmanager) $(SRC_ctimanager) $(SRC_sim))
SRC_commands := $(filter-out $(call below,sim/apps/framework sim/tools/bridge sim/tools/relay), \
                $(call below,$(addprefix sim/,admin apps cli manage report script tools topology verb verify/explore web)))
SRC_harness := $(call below,common/db common/sql $(addprefix sim/,apps/framework base host outside phone state))
# These run for every signal.
SRC_hot := $(call below,common/base common/msg sdl/core sdl/link sdl/virt)
# Exceptions: these run for every step of a simulation, SQLite allocation or cell of an import.
SRC_loops := common/sql/sql_budget.c $(patsubst %,sim/%.c,host/host host/host_virtual host/reader state/log \
             state/role base/csv base/blank $(addprefix admin/,bat/bat_cell bat/bat_object bat/bat_table \
             bat/bat_setting kind statement unsimulated value))
ifeq ($(origin OPT),file)
$(call obj,$(SRC_commands)) $B/obj/prefix/commands.h.gch: private OPT := -Og -g1
# The servers do not link the objects that contain mutants, and the codecs are straight-line code.
$(call obj,$(SRC_harness) $(filter-out $(SRC_hot) $(SRC_sim),$(MUTATED))) $(call plain_obj,$(SRC_harness)) \
	$B/gen/codec.o: private OPT := -O1 -g1
$(GEN_O): private OPT := -Og -g1
$(call obj,$(SRC_loops)): private OPT := -O2 -g1
endif
ifdef HOT_OPT
$(call obj,$(SRC_hot)): private override OPT := $(HOT_OPT)
endif
# Huge pages save the compiler a tenth of its time, where the kernel gives them only on request.
$B/%.o: export GLIBC_TUNABLES ?= glibc.malloc.hugetlb=1

# precompile NAME,HEADER,OBJECTS. A precompiled header is valid only for objects with the same options.
define precompile
$(1).h.gch: $(2) | $(GENERATED)
	@mkdir -p $$(@D) && echo '#include "$(2)"' >$(1).h
	$$(CC) $$(ALL_CFLAGS) -MMD -MP -x c-header -c -o $$@ $(1).h
$(3): $(1).h.gch
$(3): private PRECOMPILED := -include $(1).h
endef
ifneq ($(PRECOMPILE),0)
SRC_engine := $(SRC_cti) $(filter-out $(SRC_commands) $(if $(HOT_OPT),$(SRC_hot)), \
              $(call below,sdl callmanager ctimanager $(addprefix sim/,apps host media outside phone state tools verify)))
$(eval $(call precompile,$B/obj/prefix/engine,sdl/prefix.h,$(call obj,$(SRC_engine))))
$(eval $(call precompile,$B/plain/obj/prefix,sdl/prefix.h,$(call plain_obj,$(MUTATED))))
# GCC 12 crashes at -O2 with a header that was precompiled at -Og.
$(eval $(call precompile,$B/obj/prefix/commands,sim/verb/prefix.h,$(call obj,$(filter-out $(SRC_loops),$(SRC_commands)))))
$(eval $(call precompile,$B/obj/tests/prefix,sdl/prefix.h,$(call obj,$(wildcard $(patsubst %,tests/%/*.c,cluster lib proc unit)))))
endif

$B/plain/obj/%: private NO_MUTANTS := -DREHOME_NO_MUTANTS
$B/obj/%.o: %.c | $(GENERATED)
	@$(if $(wildcard $(@D)),,mkdir -p $(@D))
	$(CC) $(PRECOMPILED) $(ALL_CFLAGS) -pipe -MMD -MP -c -o $@ $<
$B/plain/obj/%.o: %.c | $(GENERATED)
	@$(if $(wildcard $(@D)),,mkdir -p $(@D))
	$(CC) $(PRECOMPILED) $(ALL_CFLAGS) -pipe -MMD -MP -c -o $@ $<
$B/gen/%.pb-c.o: $B/gen/%.pb-c.c
	$(CC) -std=c23 $(OPT) $(TUNING) $(SAN) -I$B/gen $(CPPFLAGS) $(PKGCFLAGS) $(CFLAGS) -fPIC $(NO_LTO) -c -o $@ $<
$B/gen/%.pb-c.c $B/gen/%.pb-c.h: common/proto/%.proto | $B/requirements
	@mkdir -p $(@D)
	$(PROTOC) --proto_path=common/proto --c_out=$B/gen $<
# An empty library that needs those of LAZY_PKGS. It gives their names, and the package its dependencies.
$B/gen/lazy.so: Makefile | $B/requirements
	@mkdir -p $(@D)
	$(CC) -shared $(CFLAGS) $(LDFLAGS) -o $@ -Wl,--no-as-needed $(call pkg,--libs $(LAZY_PKGS))
$B/gen/sonames.h: $B/gen/lazy.so
	LC_ALL=C $(READELF) -d $< | awk -F '[][]' '/NEEDED/ { name = $$2; gsub(/^lib|\.so.*/, "", name); \
		gsub(/[^a-z0-9]/, "_", name); printf "#define SONAME_%s \"%s\"\n", name, $$2 }' >$@
$B/gen/%.sql.inc: common/db/%.sql common/db/expand.sed
	@mkdir -p $(@D)
	sed -f common/db/expand.sed $< >$@
$B/gen/%.inc: sim/report/% sim/report/embed.sed
	@mkdir -p $(@D)
	sed -f sim/report/embed.sed $< >$@
$B/gen/page/%.inc: sim/% sim/report/embed.sed
	@mkdir -p $(@D)
	sed -f sim/report/embed.sed $< >$@
$B/gen/page/docs/%.inc: docs/% sim/report/embed.sed
	@mkdir -p $(@D)
	sed -f sim/report/embed.sed $< >$@
.PRECIOUS: $B/gen/%.pb-c.c $B/gen/%.pb-c.h
.SECONDARY:

include ctimanager/client/java/jtapi.mk
include ctimanager/client/tapi/tapi.mk
include packaging/web/web.mk

check: all tests
	scripts/run-tests $B
include tests/clients/clients.mk
# The two parts of `make check`, each with its own logs.
check-quick: all quick-tests
	REHOME_TEST_OMIT='$(patsubst $B/tests/%,%,$(filter-out $(QUICK_TESTS),$(TESTS) $(CLIENT_TESTS)))' scripts/run-tests $B
check-rest: all tests client-tests
	REHOME_TEST_OMIT="$$REHOME_TEST_OMIT $(QUICK_TESTS:$B/tests/%=%)" REHOME_TEST_LOGS=$B/test-logs/rest scripts/run-tests $B
# With SANITIZED=DIRECTORY, as in CI, `make asan` and `make fuzz` share one build there that is quick to compile.
# It traps on undefined behavior without a message, and its fuzzers do not trace comparisons.
# lld links it in a quarter of the time.
ifdef SANITIZED
ASAN := B=$(SANITIZED) CC=$(CLANG) MUTATED= NO_UNDEFINED= OPT='-O0 -g1' HOT_OPT='-O1 -g1 -fno-omit-frame-pointer' \
        TEST_LD=-fuse-ld=lld PROGRAM_LD=-fuse-ld=lld \
        SAN='-DREHOME_SANITIZED -fsanitize=address,undefined,fuzzer-no-link -fsanitize-trap=undefined \
        -fno-sanitize-coverage=trace-cmp,stack-depth,indirect-calls,pc-table'
FUZZ := $(ASAN)
else
ASAN := B=build-asan CC='$(CC)' MUTATED= OPT='-Og -g1' \
        SAN='-DREHOME_SANITIZED -fsanitize=address,undefined -fno-omit-frame-pointer -fno-sanitize-recover=undefined'
FUZZ := B=build-fuzz CC=$(CLANG) OPT='-O1 -g1' \
        SAN='-fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=undefined'
endif
asan-build:
	@scripts/build $(ASAN) all tests
# Three times the work leaves no room for more at a time.
asan: asan-build
	REHOME_TEST_JOBS=$${REHOME_TEST_JOBS:-$$(($$(nproc) + 1))} REHOME_TEST_TIMEOUT=$${REHOME_TEST_TIMEOUT:-3600} \
		$(MAKE) $(ASAN) check
# Fuzzers by libFuzzer, built beside the rest; scripts/fuzz runs them.
fuzz:
	$(MAKE) $(FUZZ) fuzzers
fuzzers: $(FUZZERS) $B/fuzz/seeds $B/rehome
$(FUZZERS): $B/fuzz/%: $B/obj/tests/fuzz/%.o $(call obj,tests/lib/pinger.c) $(LIB_sim) $(LIB_callmanager) $(LIB_ctimanager) $(LIB_client) $(LIB_tapi) $(BASE)
	@mkdir -p $(@D)
	$(LINK) $(PROGRAM_LD) -fsanitize=fuzzer -o $@ $(filter %.o,$^) -Wl,--start-group $(filter %.a,$^) -Wl,--end-group $(LIBS) $(XMLLIBS)
$B/fuzz/seeds: $B/obj/tests/fuzz/seeds.o $(BASE)
	@mkdir -p $(@D)
	$(LINK) -o $@ $(filter %.o,$^) -Wl,--start-group $(filter %.a,$^) -Wl,--end-group $(LIBS)
fuzz-nightly: # half an hour each
	SEED=0 scripts/fuzz 1800
valgrind:
	scripts/valgrind
# For scripts/lint: generates the headers and prints the compiler's options, one per line.
lint-flags: $(GENERATED)
	@printf '%s\n' $(filter-out -W% $(TUNING),$(ALL_CFLAGS)) -Ictimanager/client

# The support tables are read from the jar and the DLL, so they need a JDK and mingw-w64.
docs: $B/rehome $B/tests/cluster/test_fault_table $B/tests/cluster/test_failure_table \
      $(if $(shell command -v $(JAVAC)),jtapi-support) $(if $(shell command -v $(MINGW_x64)gcc),tapi-support)
	@scripts/docs $B
	@$(if $(filter jtapi-support,$^),,echo "Not updated: jtapi-support.md needs a JDK; run scripts/setup --tests.")
	@$(if $(filter tapi-support,$^),,echo "Not updated: tapi-support.md needs mingw-w64; run scripts/setup --tapi.")

manual: $B/manual/index.html
$B/manual/index.html: README.md CONTRIBUTING.md $(wildcard docs/* docs/*/* packaging/manual/* packaging/manual/*/*)
	@command -v mkdocs >/dev/null || { \
		echo "Cannot build the manual: MkDocs is missing. On Debian, run: sudo apt install mkdocs" >&2; exit 1; }
	@packaging/manual/generate $(@D) $W
install deb: $(if $(wildcard $B/manual)$(filter manual,$(MAKECMDGOALS)),manual)

# Some shells pass PREFIX=~/dir on unexpanded.
home = $(if $(filter ~ ~/%,$(firstword $(1))),$(HOME)$(patsubst ~%,%,$(1)),$(1))
# The jar is optional: it is installed, up to date, if it has been built or is being built.
install: all $(if $(wildcard $B/jtapi.jar)$(filter jtapi,$(MAKECMDGOALS)),jtapi)
install uninstall:
	B='$B' DESTDIR='$(call home,$(DESTDIR))' PREFIX='$(call home,$(PREFIX))' LIBDIR='$(call home,$(LIBDIR))' \
		SOVERSION=$(SOVERSION) PROGRAMS='$(notdir $(PROGRAMS))' packaging/install $(if $(filter install,$@),add,remove)
	@[ -n '$(DESTDIR)' ] || [ "$$(id -u)" != 0 ] || PATH="$$PATH:/sbin" $(LDCONFIG)

# The time stamp of packaged files: that of the last commit, which a source archive keeps in its files.
SOURCE_DATE_EPOCH ?= $(shell [ -e .git ] && git log -1 --format=%ct 2>/dev/null || stat -c %Y Makefile)
deb:
	@SOURCE_DATE_EPOCH=$(SOURCE_DATE_EPOCH) packaging/deb $B/deb $B
image:
	@packaging/image $B
dist:
	@SOURCE_DATE_EPOCH=$(SOURCE_DATE_EPOCH) packaging/dist $B/rehome-$(VERSION).tar.gz
release-files:
	@scripts/build B=$B web manual deb dist
	@packaging/release $B
clean:
	rm -rf $B build-asan build-fuzz build-sanitized
-include $(shell find $B/obj $B/plain -name '*.d' 2>/dev/null)
.PHONY: all manual docs tests quick-tests check check-quick check-rest asan asan-build valgrind fuzz fuzzers fuzz-nightly lint-flags install uninstall deb image dist release-files clean
