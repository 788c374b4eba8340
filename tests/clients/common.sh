# shellcheck shell=bash
# Sourced by the test scripts of this directory, which run from the root of the source tree.
REHOME_BUILD=$(realpath "${REHOME_BUILD:-build}") || exit 2
export REHOME_BUILD PATH=$REHOME_BUILD:$PATH
# Otherwise each report runs git status.
export REHOME_COMMIT=${REHOME_COMMIT:-0123456789ab}
unset REHOME_RUN REHOME_CLUSTER REHOME_HOSTS

# skip REASON: reports the whole script as one skipped test, or as a failed one with CI=true.
skip() {
	local failed=0
	if [ "${CI-}" = true ]; then
		printf 'FAILED all\n\tCI=true allows no skipped test: %s\n' "$1"
		failed=1
	else
		echo "skipped all: $1"
	fi
	echo "clients/${0##*/}: 0 passed, $failed failed"
	exit $failed
}
