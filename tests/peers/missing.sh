# shellcheck shell=sh
# missing WHAT: CTest skips the test, and tests/report.py names it with this reason.
missing() {
  printf '\nskipped: it lacks %s\n' "$1"
  exit 77
}
