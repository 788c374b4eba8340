# `make jtapi`: jtapi.jar, its sources, its POM and the conformance kit. Included by the Makefile.
JAVAC ?= javac
JAVA  ?= java

JTAPI       := ctimanager/client/java
JTAPI_API   := common/base/cti_error.def common/base/cause.def $(sort $(wildcard $(JTAPI)/api/*.api))
JTAPI_META  := $B/jtapi/classes/META-INF
# These JVMs exit before an optimizing compiler would pay off.
QUICK_JVM   := -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
# jdk-options holds the options with which this JDK produces Java 8 bytecode.
JTAPI_JAVAC  = $(JAVAC) $(QUICK_JVM:%=-J%) @$B/jtapi/jdk-options -encoding UTF-8 -g -proc:none \
               -Xlint:all,-options $(if $(filter 1,$(WERROR)),-Werror)
JTAPI_TOOL   = $(JAVA) $(QUICK_JVM) -cp $B/jtapi/tools:$B/jtapi.jar rehome.tools.$(1)

jtapi: $B/jtapi.jar $B/jtapi-sources.jar $B/jtapi.pom $B/rehome-conformance.jar

$B/jtapi/jdk-options:
	@version=$$($(JAVAC) -version 2>&1) || { \
		echo "Cannot build jtapi.jar: '$(JAVAC)' does not run. Install JDK 8 or later (on Debian and"; \
		echo "Ubuntu: apt install default-jdk-headless), or set JAVAC and JAVA."; exit 1; } >&2; \
	mkdir -p $(@D); \
	case $$version in *'javac 1.'*) echo '-source 8 -target 8' ;; *) echo '--release 8' ;; esac >$@

# Directories are prerequisites too, so that removing a file causes a rebuild.
$B/jtapi/tools.stamp: $(shell find $(JTAPI)/tools) | $B/jtapi/jdk-options
	@rm -rf $B/jtapi/tools && mkdir -p $B/jtapi/tools
	$(JTAPI_JAVAC) -d $B/jtapi/tools $(JTAPI)/tools/rehome/tools/*.java
	@touch $@

$B/jtapi/gen.stamp: $B/jtapi/tools.stamp $(JTAPI)/api $(JTAPI_API)
	@rm -rf $@ $B/jtapi/gen
	$(call JTAPI_TOOL,Generator) $B/jtapi/gen $(JTAPI_API)
	@touch $@

$B/jtapi.pom: $(JTAPI)/pom.xml.in Makefile
	@mkdir -p $(@D)
	sed 's/@VERSION@/$(VERSION)/' $< >$@

$B/jtapi.jar: $B/jtapi/gen.stamp $(shell find $(JTAPI)/src) $B/jtapi.pom LICENSE
	@rm -rf $B/jtapi/classes && mkdir -p $(JTAPI_META)/maven/rehome/jtapi
	@find $B/jtapi/gen $(JTAPI)/src -name '*.java' | LC_ALL=C sort >$B/jtapi/sources
	$(JTAPI_JAVAC) -cp $B/jtapi/classes -d $B/jtapi/classes @$B/jtapi/sources
	@printf '%s\n' 'Manifest-Version: 1.0' 'Implementation-Title: Rehome JTAPI' \
		'Implementation-Version: $(VERSION)' >$(JTAPI_META)/MANIFEST.MF
	@printf '%s\n' groupId=rehome artifactId=jtapi version=$(VERSION) \
		>$(JTAPI_META)/maven/rehome/jtapi/pom.properties
	@cp $B/jtapi.pom $(JTAPI_META)/maven/rehome/jtapi/pom.xml
	@cp LICENSE $(JTAPI_META)
	$(call JTAPI_TOOL,UnconfirmedConstants) $(JTAPI_META)/unconfirmed.txt $B/jtapi/classes \
		$(filter-out %/provisional.api %/cti_error.def,$(JTAPI_API))
	$(call JTAPI_TOOL,Archiver) $@ $B/jtapi/classes

$B/jtapi-sources.jar: $B/jtapi.jar
	$(call JTAPI_TOOL,Archiver) $@ $B/jtapi/gen $(JTAPI)/src

KIT := $(JTAPI)/conformance/rehome/conformance
$B/rehome-conformance.jar: $B/jtapi.jar $(shell find $(KIT))
	@rm -rf $B/jtapi/kit && mkdir -p $B/jtapi/kit/META-INF
	$(JTAPI_JAVAC) -cp $< -d $B/jtapi/kit $(KIT)/*.java
	@cp $(filter-out %.java,$(wildcard $(KIT)/*)) $B/jtapi/kit/rehome/conformance
	@cp LICENSE $B/jtapi/kit/META-INF
	@printf '%s\n' 'Manifest-Version: 1.0' 'Main-Class: rehome.conformance.Main' 'Class-Path: jtapi.jar' \
		'Implementation-Version: $(VERSION)' >$B/jtapi/kit/META-INF/MANIFEST.MF
	$(call JTAPI_TOOL,Archiver) $@ $B/jtapi/kit

jtapi-support: $B/jtapi.jar $B/jtapi-sources.jar
	$(call JTAPI_TOOL,SupportTable) $< docs/reference/jtapi-support.md

.PHONY: jtapi jtapi-support
