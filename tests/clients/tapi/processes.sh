# shellcheck shell=bash
# Faults reach all processes of a spawned Windows program, and none that Wine shares between programs.
set -u
export REHOME_CLUSTER=tapi-$$-processes
"$COMPILER" -Wall -Wextra -Werror -o family.exe "$SOURCE/tests/clients/tapi/drill/family.c" || exit
rehome up three-nodes --owner $$ --cluster "$REHOME_CLUSTER" >/dev/null || exit
trap 'rehome down >/dev/null 2>&1' EXIT

# states NAME VARIABLE=VALUE: prints T for each stopped and R for each other process with that name and variable.
states() {
	local comm
	grep -lx "$1" /proc/[0-9]*/comm | while read -r comm; do
		grep -qzxF "$2" "${comm%comm}environ" && sed -n 's/^State:.T.*/T/p; s/^State:.*/R/p' "${comm%comm}status"
	done | tr -d '\n'
} 2>/dev/null

# expect TITLE NAME VARIABLE=VALUE STATES
expect() {
	local until=$((SECONDS + 60))
	until [ "$(states "$2" "$3")" = "$4" ]; do
		[ $SECONDS -lt $until ] || { echo "not ok - $1: $(states "$2" "$3")" && return; }
		sleep 0.1
	done
	echo "ok - $1"
}

# WHO has this process ID, because another run of this test may have the same programs.
rehome spawn first "exec env WHO=first-$$ wine family.exe"
expect "a program starts its child" family.exe WHO=first-$$ RR
rehome spawn second "exec env WHO=second-$$ wine family.exe"
expect "so does another" family.exe WHO=second-$$ RR
rehome freeze app:first
expect "freeze reaches the child" family.exe WHO=first-$$ TT
expect "freeze spares the desktop" explorer.exe "WINEPREFIX=$WINEPREFIX" R
rehome kill app:first
expect "kill reaches the child" family.exe WHO=first-$$ ''
expect "kill spares the desktop" explorer.exe "WINEPREFIX=$WINEPREFIX" R
expect "kill spares the other program" family.exe WHO=second-$$ RR

cp "$TAPI_BUILD/tapi32.dll" TAPI32.DLL
[[ $(rehome spawn third 'wine family.exe' 2>&1) == *'TAPI32.DLL connects through the relay'*--relay* ]] || printf 'not '
echo "ok - a TAPI program needs a relay"
rehome down >/dev/null
expect "nothing outlives the cluster" family.exe WHO=second-$$ ''
echo 1..9
