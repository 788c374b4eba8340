# `make web` compiles the simulator to WebAssembly, and puts it with its page into one file.
# See docs/internals/web-page.md.
W := $B/web
web: $W/index.html
# The page is optional. Once it has been built, the tests and the installation get a current one.
web-if-built: all
	@[ ! -f $W/engine.js ] || $(MAKE) --no-print-directory web
check check-rest install deb: $(if $(filter web,$(MAKECMDGOALS)),web,$(if $(wildcard $W/engine.js),web-if-built))
$B/manual/index.html: $(if $(filter web,$(MAKECMDGOALS)),$W/index.html,$(wildcard $W/index.html))
.PHONY: web web-if-built

# The rest runs programs that only the page needs.
ifneq ($(filter web $W/%,$(MAKECMDGOALS)),)
ifeq ($(and $(shell command -v emcc),$(shell command -v $(CLANG)),$(shell command -v tclsh),$(wildcard /usr/share/javascript/codemirror)),)
$(error The web page needs Emscripten, Clang 22, Tcl and CodeMirror. On Debian, run scripts/setup --web)
endif
# NODE_PATH lets a Node.js that is not Debian's find the modules of Debian's Emscripten.
EMCC := NODE_PATH=/usr/share/nodejs emcc
# The compiler of Debian's Emscripten is too old for C23, and its linker for later extensions of WebAssembly.
WEB_CC := $(CLANG) $(shell emcc --cflags) -mcpu=mvp
include packaging/web/libraries.mk

# sim/browser replaces these files, or refuses what they do.
WEB_REPLACED := common/library/library.c common/base/crash.c common/db/db_mapping.c sim/base/fork.c \
                sim/tools/console/play.c sim/host/host_real.c $(wildcard sim/clock/*.c) \
                sim/admin/usercert.c sim/media/wav.c \
                $(filter-out $(patsubst %,sdl/real/%.c,database_file lock log_file prepared record_file record_overflow),$(wildcard sdl/real/*.c))
# No command of the page uses these.
WEB_UNUSED := sdl/core/mutant_switch.c ctimanager/client/loop.c $(patsubst %,sim/%.c,apps/framework/real \
              $(addprefix apps/,$(addprefix softphone/,pulse screen sound terminal) webdialer/soap webdialer/server) \
              $(addprefix tools/console/,server student real)) $(addsuffix /%,$(addprefix sim/,manage web cli \
              verify/bench verify/explore $(addprefix tools/,bridge call class drill relay replay)))
WEB_SRC := $(filter-out $(WEB_REPLACED) $(WEB_UNUSED),$(SRC_common) $(SRC_sdl) $(SRC_callmanager) $(SRC_ctimanager) \
           $(SRC_cti) $(SRC_sim))
WEB_O := $(WEB_SRC:%.c=$W/obj/%.o) $(patsubst $B/%,$W/%,$(GEN_O) $B/gen/db_fresh.o $B/gen/codec.o)
WEB_OWN_O := $(patsubst %.c,$W/obj/%.o,$(wildcard sim/browser/*.c))

WEB_CFLAGS = -std=c23 -D_GNU_SOURCE -DREHOME_NO_MUTANTS $(VERSION_FLAG) -Os -Wall $(filter -Werror,$(WARN)) \
             -Isim/browser/include -I. -I$B/gen $(WEB_INCLUDES)
# Precompiled headers save a quarter of the time.
$W/obj/%.pch: %.h $W/include/linked | $(GENERATED)
	@mkdir -p $(@D)
	$(WEB_CC) $(WEB_CFLAGS) -include glibc.h -MMD -MP -x c-header -o $@ $<
$(SRC_commands:%.c=$W/obj/%.o): $W/obj/sim/verb/prefix.pch
$(SRC_engine:%.c=$W/obj/%.o): $W/obj/sdl/prefix.pch
$W/obj/%.o: %.c $W/include/linked | $(GENERATED)
	@mkdir -p $(@D)
	$(WEB_CC) $(WEB_CFLAGS) $(or $(addprefix -include-pch ,$(filter %.pch,$^)),-include glibc.h) -MMD -MP -c -o $@ $<
$W/gen/%.o: $B/gen/%.c $W/include/linked | $(GENERATED)
	@mkdir -p $(@D)
	$(WEB_CC) $(WEB_CFLAGS) -w -c -o $@ $<
# musl's stdout is constant. The page does not use the function that replaces it.
$W/obj/sim/base/wrap.o: private WEB_CFLAGS += -Wno-incompatible-pointer-types-discards-qualifiers
$(VERSIONED:%.c=$W/obj/%.o): $B/version
$(VERSIONED:%.c=$W/obj/%.o): private VERSION_FLAG := -DREHOME_VERSION='"$(VERSION)"'
-include $(shell find $W/obj -name '*.d' 2>/dev/null)

# The stack is as large as on Linux. WEB_LDFLAGS=-sSTACK_OVERFLOW_CHECK=2 detects an overflow.
$W/engine.js: $(WEB_OWN_O) $(WEB_O) $(WEB_LIBRARIES_O) sim/browser/imports.js
	@rm -f $W/all.a && emar rc $W/all.a $(WEB_O) $(WEB_LIBRARIES_O)
	$(EMCC) -O1 -g0 -o $@ $(WEB_OWN_O) $W/all.a --js-library sim/browser/imports.js -Wl,--error-limit=0 \
		-sMODULARIZE -sEXPORT_NAME=loadEngine -sENVIRONMENT=worker -sINVOKE_RUN=0 -sDYNAMIC_EXECUTION=0 -sWASM_BIGINT \
		-sASSERTIONS=0 -sTOTAL_STACK=8MB -sINITIAL_MEMORY=32MB -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=2GB -sLLD_REPORT_UNDEFINED \
		-sEXPORTED_FUNCTIONS=_main,_malloc,_free,_browser_request,_browser_tick \
		-sEXPORTED_RUNTIME_METHODS=callMain,FS,ENV,allocateUTF8,UTF8ToString $(WEB_LDFLAGS)

# The console's page, style and scripts, as `rehome console` serves them.
$W/console.json: sim/browser/generate/main.c $(GENERATED) $(wildcard sim/tools/console/*.def sim/map/*.def)
	$(CC) -I. -I$B/gen $(PKGCFLAGS) -o $W/generate $< $(call pkg,--libs jansson)
	$W/generate >$@.new
	@mv $@.new $@

WEB_FILES := docs/internals/clauses.md $(patsubst %,docs/reference/%.md,scenarios topologies verbs) \
             $(wildcard $(patsubst %,sim/%/*,lessons topologies applications browser/clusters browser/disasters browser/exercises)) \
             $(patsubst %,sim/scenarios/%.lua,first-test failover basic-call power-failure frozen-callmanager outages/g4-mgcp-fallback) \
             $(wildcard docs/examples/three-sites/*)
$W/index.html: packaging/web/assemble $W/engine.js $W/console.json $(wildcard sim/browser/*.js sim/browser/page/*) \
               $(WEB_FILES) LICENSE
	packaging/web/assemble --build $W --version $(VERSION) --packages $(WEB_PACKAGES) --files $(WEB_FILES)
endif
