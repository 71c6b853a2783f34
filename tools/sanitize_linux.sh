#!/usr/bin/env bash
# Runs the unit tests of the Linux backend and the main tests of daemons under the address and undefined-behaviour sanitizers.
#
# usage: tools/sanitize_linux.sh [TEST...]      a TEST is written as in the list below, such as 'clients/up -k NAME'
#
# The script fails if a test fails, or if any process has written a report, even one whose output and exit status no test reads.
# Leaks are found in each process that ends normally. The tests of containers need root.
#
# tools/cmake/sanitizer_runtime.cpp collects the reports. It misses only those of a program that is started by a user who cannot
# enter build-asan/.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# A test is a program of unit tests with the number of one of its shards, or a file of tests with the arguments for unittest.
# None needs Docker, a browser, a JVM or a released program.
tests=(
  'backends_linux_test '{0..3}/4 'api_test 0/1'
  # Services and their data.
  clients/{up,up_failover,up_data,services_api,archive}
  # Accounts and TLS.
  clients/{accounts,security}
  # Failover and recovery.
  clients/masters conformance/{agent_restart,failover}
  # Containers, isolators and the helper programs.
  clients/{images,fetch,secrets} 'clients/exec Isolated'
  # Frameworks, executors and the v0 protocol.
  clients/{framework,executor,groups,http,v0_scheduler,v0_executor}
  # The APIs of operators and agents.
  clients/{agent_api,master_api}
)
if [[ $# -gt 0 ]]; then tests=("$@"); fi

export build=$PWD/build-asan
export logs=$build/sanitize_linux
reports=$build/sanitizer_reports

clear_reports() {
  rm -f "$reports"
  truncate --size=16M "$reports"
  chmod a+rw "$reports" # Some tests start programs as another user.
}

# The first eight bytes of the file are a counter.
read_reports() { tail --bytes=+9 "$reports" | tr -d '\0'; }

# shellcheck disable=SC2317  # xargs calls it.
run_test() { # TEST
  local words log=$logs/${1//[^a-zA-Z0-9_]/.}.log result=passed
  read -ra words <<<"$1"
  if [[ ${words[0]} == */* ]]; then
    MESETA=$build/meseta PYTHONPATH=$PWD/tests/clients timeout 1200 \
      /usr/bin/python3 tests/runner.py --own-network --case-timeout=500 "tests/${words[0]}_test.py" "${words[@]:1}"
  else
    GTEST_SHARD_INDEX=${words[1]%/*} GTEST_TOTAL_SHARDS=${words[1]#*/} timeout 1200 "$build/tests/${words[0]}" "${words[@]:2}"
  fi &>"$log" </dev/null || result=FAILED
  printf '%-6s %4d s  %s\n' "$result" "$SECONDS" "$1"
  if [[ $result == FAILED ]]; then
    grep -av ResourceWarning "$log" | tail -n 30 | cut -c 1-400
    echo "The whole output is in $log."
    return 1
  fi
}
export -f run_test

MESETA_PARTS=all ./dev build asan meseta kind_samples api_test backends_linux_test
rm -rf "$logs"
mkdir "$logs"
unset ASAN_OPTIONS LSAN_OPTIONS UBSAN_OPTIONS
# Sanitized functions have much larger frames, and meseta-archive recurses through up to 2,048 levels of folders.
ulimit -S -s 32768
export REQUIRE_LINUX=containers RC_PARAMS=${RC_PARAMS:-seed=1 max_success=20}

# An empty file proves nothing unless each program would write to it. With atexit=1, the sanitizer prints its statistics.
for program in meseta meseta-{init,fetch,pull,archive} tests/{api,backends_linux}_test; do
  clear_reports
  ASAN_OPTIONS=atexit=1 "$build/$program" --help &>/dev/null || true
  if [[ -z $(read_reports) ]]; then
    echo "sanitize_linux: $build/$program has no sanitizer, or does not write its reports to $reports" >&2
    exit 1
  fi
done

clear_reports
status=0
# Most of these tests wait more than they work.
# shellcheck disable=SC2016  # The inner shell expands it.
printf '%s\n' "${tests[@]}" | xargs -d '\n' -n 1 -P $((3 * ${JOBS:-$(nproc)})) bash -c 'run_test "$0"' || status=1
read_reports >"$logs/reports.txt"
rm "$reports"
if [[ -s $logs/reports.txt ]]; then
  head -n 200 "$logs/reports.txt" | cut -c 1-400
  echo "sanitize_linux: the sanitizers have found faults; all reports are in $logs/reports.txt" >&2
  status=1
fi
exit "$status"
