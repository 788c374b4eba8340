#!/bin/bash
# A process exits, or unloads the library that uses TAPI, while it is connected.
set -eu
here=$(dirname "$0")
flags=(-std=c11 -O1 -Wall -Wextra -Werror -I"$here/../../..")
"$COMPILER" "${flags[@]}" -shared -o plugin.dll "$here/exit/plugin.c" -ltapi32
"$COMPILER" "${flags[@]}" -o main.exe "$here/exit/main.c"
cc -shared -fPIC -o linger.so "$SOURCE/tests/clients/linger.c"
cp "$TAPI_BUILD/tapi32.dll" .
export REHOME_CLUSTER=tapi-$$-exit WINEDLLOVERRIDES+=';tapi32=n'
rehome up "$THREE_NODES" --relay --owner $$ --cluster "$REHOME_CLUSTER" >/dev/null
trap 'rehome down >/dev/null 2>&1' EXIT
eval "$(rehome env --user ivr)"

count=0
# check NAME EXIT_CODE ARGUMENT...
check() {
	local code=0
	run_windows main.exe "${@:3}" </dev/null || code=$?
	[ "$code" = "$2" ] || printf '# exit code %d\nnot ' "$code"
	echo "ok $((++count)) - $1"
}
for how in exit unload abandon; do
	check "$how" 0 "$how"
done
check "a failure has its exit code" 1
LD_PRELOAD=$PWD/linger.so LINGER=main.exe check "a slow exit has its exit code" 0 exit
echo "1..$count"
