#!/bin/bash
# The names that both DLLs export and import, the table of functions, and the installed DLLs.
set -u -o pipefail
export LC_ALL=C
root=$(dirname "$0")/../../..
count=0

# check NAME COMMAND...
check() {
	if "${@:2}"; then echo "ok $((++count)) - $1"; else echo "not ok $((++count)) - $1"; fi
}
describe() { x86_64-w64-mingw32-objdump -p "$1"; }
exports() { describe "$1" | sed -n 's/^\t\[ *[0-9]*\] \([A-Za-z][^ ]*\)$/\1/p' | sort; }
in_make() { env -u MAKEFLAGS make -s -C "$root" B="$(realpath --relative-base="$root" "$REHOME_BUILD")" "$@"; }

exports_all() { [ "$(wc -l <"$2")" -gt 150 ] && ! exports "$1" | comm -13 - "$2" | grep .; }
imports_only_system_dlls() {
	describe "$1" | sed -n 's/^\tDLL Name: //p' >imports &&
		! grep -vixE '(kernel32|user32|advapi32|ntdll|msvcrt|ws2_32|secur32|crypt32)\.dll' imports
}

for compiler in x86_64 i686; do
	"$compiler-w64-mingw32-nm" "$("$compiler-w64-mingw32-gcc" -print-file-name=libtapi32.a)"
done | sed -n 's/@.*//; s/.* T _\?//p' | sort -u >mingw
exports "$WINEPREFIX/drive_c/windows/system32/tapi32.dll" >wine
in_make install DESTDIR="$PWD/root" PREFIX=/usr
for width in x64 x86; do
	dll=$REHOME_BUILD/tapi/$width/tapi32.dll
	check "$width exports the names of mingw's import libraries" exports_all "$dll" mingw
	check "$width exports the names of Wine's DLL" exports_all "$dll" wine
	check "$width needs only system DLLs" imports_only_system_dlls "$dll"
	check "$width is installed" cmp "$dll" "root/usr/share/rehome/tapi/$width/tapi32.dll"
done
in_make uninstall DESTDIR="$PWD/root" PREFIX=/usr
check "both are uninstalled" test ! -e root/usr/share/rehome
in_make "$(realpath --relative-base="$root" "$REHOME_BUILD")/tapi/support.md"
check "docs/reference/tapi-support.md is current (make docs)" diff "$root/docs/reference/tapi-support.md" "$REHOME_BUILD/tapi/support.md"
echo "1..$count"
