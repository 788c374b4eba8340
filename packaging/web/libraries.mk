# The libraries of the web page, from Debian's source packages in $W/src. Each has a list of files and
# its options; the linker drops what Rehome does not use.
WEB_PACKAGES := lua5.4 sqlite3 jansson protobuf-c libsodium sofia-sip libxml2 libarchive zlib

files_lua5.4 := $(patsubst %,src/l%,api auxlib baselib code corolib ctype debug do dump func gc lex mathlib mem \
                object opcodes parser state string strlib table tablib tm undump utf8lib vm zio)
flags_lua5.4 := -O2 -DLUA_COMPAT_5_3

files_sqlite3 := sqlite3
flags_sqlite3 := $(patsubst %,-DSQLITE_%,THREADSAFE=0 OMIT_LOAD_EXTENSION OMIT_DEPRECATED OMIT_LOOKASIDE TEMP_STORE=3 \
                 ENABLE_COLUMN_METADATA ENABLE_MATH_FUNCTIONS LIKE_DOESNT_MATCH_BLOBS MAX_VARIABLE_NUMBER=250000 \
                 SECURE_DELETE USE_URI ENABLE_PREUPDATE_HOOK ENABLE_SESSION)

files_jansson := $(addprefix src/,dump error hashtable hashtable_seed load memory pack_unpack strbuffer strconv utf value)
flags_jansson := -DHAVE_STDINT_H -DHAVE_UNISTD_H -DUSE_URANDOM -DHAVE_FCNTL_H

files_protobuf-c := protobuf-c/protobuf-c

files_libsodium := $(addprefix src/libsodium/,$(addprefix sodium/,codecs core runtime utils) \
                   randombytes/randombytes randombytes/sysrandom/randombytes_sysrandom $(addprefix crypto_, \
                   generichash/crypto_generichash $(addprefix generichash/blake2b/ref/,generichash_blake2b blake2b-ref \
                   blake2b-compress-ref) hash/sha256/cp/hash_sha256_cp pwhash/crypto_pwhash \
                   $(addprefix pwhash/argon2/,argon2 argon2-core argon2-encoding argon2-fill-block-ref blake2b-long \
                   pwhash_argon2i pwhash_argon2id) shorthash/crypto_shorthash \
                   shorthash/siphash24/ref/shorthash_siphash24_ref secretbox/crypto_secretbox \
                   secretbox/crypto_secretbox_easy core/hsalsa20/ref2/core_hsalsa20_ref2 core/salsa/ref/core_salsa_ref \
                   stream/salsa20/stream_salsa20 stream/salsa20/ref/salsa20_ref stream/chacha20/stream_chacha20 \
                   stream/chacha20/ref/chacha20_ref onetimeauth/poly1305/onetimeauth_poly1305 \
                   onetimeauth/poly1305/donna/poly1305_donna scalarmult/curve25519/scalarmult_curve25519 \
                   scalarmult/curve25519/ref10/x25519_ref10 core/ed25519/ref10/ed25519_ref10 verify/sodium/verify))
flags_libsodium := -DCONFIGURED -DNATIVE_LITTLE_ENDIAN -U__EMSCRIPTEN__ -I$W/src/libsodium/src/libsodium/include/sodium

files_sofia-sip := $(addprefix libsofia-sip-ua/,bnf/bnf url/url $(addprefix su/,su_alloc su_strdup su_string su_md5 \
                   su_sprintf su_errno memspn memcspn) $(addprefix msg/,msg_parser_util msg_auth msg_parser msg_basic \
                   msg_generic) $(addprefix sip/,sip_basic sip_parser sip_security sip_status))
flags_sofia-sip := -DHAVE_FUNC -DVERSION='""'

files_libxml2 := SAX2 buf chvalid dict encoding entities error globals hash list parser parserInternals threads tree \
                 uri valid xmlIO xmlmemory xmlsave xmlstring

files_libarchive := $(addprefix libarchive/archive_,acl check_magic cryptor entry entry_sparse entry_xattr hmac ppmd8 \
                    read read_add_passphrase read_open_memory string string_sprintf util virtual random \
                    $(addprefix read_support_format_,empty raw tar zip) read_support_filter_gzip rb)
flags_libarchive := -DHAVE_CONFIG_H -D__LIBARCHIVE_CONFIG_H_INCLUDED -include fcntl.h -include sys/time.h

files_zlib := adler32 crc32 inffast inflate inftrees zutil

$W/src/unpacked:
	@packaging/web/sources $(@D) $(WEB_PACKAGES)
	cd $(@D)/sqlite3 && MAKEFLAGS= make -s -f Makefile.linux-gcc TOP=. BCC='$(CC)' sqlite3.c >/dev/null
	tar -C $(@D) -czf $W/sofia-sip-source.tar.gz sofia-sip
	@touch $@

# Configure generates some of the headers. Those of the native packages do not depend on the processor.
WEB_HOST_HEADERS = $(patsubst %,/usr/include/%,jansson_config.h sodium.h sodium uthash.h utlist.h utarray.h utstring.h \
                   sofia-sip-1.12/sofia-sip)
$W/include/linked: $W/src/unpacked
	@rm -rf $(@D) && mkdir -p $(@D)/libxml && ln -s $(WEB_HOST_HEADERS) $(@D)
	@sed -E 's/@WITH_(TREE|OUTPUT|ICONV)@/1/; s/@(WITH_\w+|LIBXML_VERSION_NUMBER)@/0/' \
		$W/src/libxml2/include/libxml/xmlversion.h.in >$(@D)/libxml/xmlversion.h
	@touch $(@D)/jansson_private_config.h $(@D)/lua5.4-deb-multiarch.h $@
WEB_INCLUDES := -isystem $W/include $(patsubst %,-isystem $W/src/%,lua5.4/src sqlite3 jansson/src protobuf-c \
                libxml2/include libarchive/libarchive zlib)

WEB_LIBRARIES_O := $(foreach p,$(WEB_PACKAGES),$(files_$p:%=$W/lib/$p/%.o))
$W/lib/%.o: $W/include/linked packaging/web/libraries.mk packaging/web/config/config.h
	@mkdir -p $(@D)
	$(WEB_CC) -Os -w -DNDEBUG -D_GNU_SOURCE -Ipackaging/web/config $(WEB_INCLUDES) $(flags_$(firstword $(subst /, ,$*))) \
		-c -o $@ $W/src/$*.c
