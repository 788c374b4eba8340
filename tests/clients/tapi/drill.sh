# shellcheck shell=bash
# `rehome drill` with the example, and with variants of it that have bugs or are badly installed.
set -u
other=$TAPI_BUILD/../x86
[ "$REHOME_TEST_TAPI" = x64 ] || other=$TAPI_BUILD/../x64
"$SOURCE/tests/clients/drill/short-topology" >short.lua || exit
mkdir good bare mixed single
"$COMPILER" -Wall -Wextra -Werror -I"$SOURCE" -o good/ivr.exe "$SOURCE/tests/clients/tapi/drill/variant.c" -ltapi32 || exit
cc -shared -fPIC -o linger.so "$SOURCE/tests/clients/linger.c" || exit
cp "$TAPI_BUILD"/{tapi32.dll,tapi-ivr.exe} good && cp good/ivr.exe bare && cp good/ivr.exe "$other/tapi32.dll" mixed || exit
cp good/* single && printf 'PrimaryCTIManager=ccm1\r\n' >single/tapi32.ini
printf '#!/bin/sh\nexport WINEDLLOVERRIDES="mscoree=;mshtml="\ncd good && wine tapi-ivr.exe\n' >wrapper && chmod +x wrapper

# check NAME STATUS PATTERN ARGUMENT...: the drill exits with STATUS, and its output matches PATTERN.
check() {
	local output
	output=$(rehome drill short.lua --user ivr --report "reports/$1" --pause 1s --heartbeat 1s "${@:4}" 2>&1)
	if [ $? = "$2" ] && [[ $(tr -s ' \n' ' ' <<<"$output") =~ $3 ]]; then
		echo "ok - $1"
	else
		printf 'not ok - %s\n# expected status %s and: %s\n# %s\n' "$1" "$2" "$3" "${output//$'\n'/$'\n# '}"
	fi >"$1.result"
}
bug=(--call 6001 --numbers 0 --recovery 3s --rows)

check example 0 "cannot skip .*under Wine.* take about [0-9]+ s.*redirect, answer, media.* 3 recovered" --call 5000 \
	--rows ctimanager-killed-ringing,node-killed-connected,application-restart -- ./wrapper &
check ignores 1 "FAILED: .*when the snapshot reported it.*new handle" "${bug[@]}" ctimanager-killed-ringing \
	-- env BUG=ignores wine good/ivr.exe &
check closes 1 "FAILED: .*did not reopen.*LINEDEVSTATE_OUTOFSERVICE" "${bug[@]}" callmanager-killed-idle \
	-- env BUG=closes wine good/ivr.exe &
check no-backup 1 "FAILED: .*no backup CTIManager.*tapi32.ini" "${bug[@]}" ctimanager-killed-idle -- wine single/ivr.exe &
check no-dll 2 "bare/ivr.exe is a ..-bit program, but has no tapi32.dll beside it" --call 5000 -- wine bare/ivr.exe
check other-width 2 "the tapi32.dll beside it is not. Copy Rehome's tapi/$REHOME_TEST_TAPI/" --call 5000 -- wine mixed/ivr.exe
# Wine kills a process that is slow to finish exiting.
stubs="(status 7|signal 9) .*silently runs its own stubs"
WINEDLLOVERRIDES+=';tapi32=b' check stubs 2 "$stubs" --call 5000 -- wine good/ivr.exe
WINEDLLOVERRIDES+=';tapi32=b' check slow-exit 2 "$stubs" --call 5000 -- env LD_PRELOAD="$PWD/linger.so" LINGER=ivr.exe wine good/ivr.exe
wait

cat ./*.result
echo 1..8
