# shellcheck shell=sh
# missing WHY: a program from Debian or npm is not there. CTest skips the test; in CI it fails.
missing() {
  echo "missing: $1" >&2
  [ "${CI:-}" != true ] || exit 1
  exit 77
}
