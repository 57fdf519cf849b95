#!/usr/bin/env bash
# check.sh [--again] [NAME…]: the slow checks (docs/testing.md). A check that this tree has passed is not run again.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

names=(lint tsan upgrade sim matrix world cluster mutants coverage)
declare -A commands=([lint]="lint --all" [tsan]="tsan" [upgrade]="upgrade-check" [sim]="sim --seeds 10000"
  [matrix]="drill --matrix" [world]="drill --world --seeds 200" [cluster]="drill --cluster"
  [mutants]="mutants --check" [coverage]="coverage")

again='' wanted=()
for word in "$@"; do
  if [[ $word == --again ]]; then
    again=1
  elif [[ $word && ${commands[$word]:-} ]]; then
    wanted+=("$word")
  else
    echo "check takes --again and some of: ${names[*]}. Not $word" >&2
    exit 64
  fi
done
((${#wanted[@]})) || wanted=("${names[@]}")

# Git's name for the files as they are now, committed or not.
tree_now() (
  export GIT_INDEX_FILE=$PWD/build/check/index.$$
  git -c safe.directory='*' add -A && git -c safe.directory='*' write-tree
  rm -f "$GIT_INDEX_FILE"
)

mkdir -p build/check
tree=$(tree_now)
results=build/check/$tree
mkdir -p "$results"
has_passed() { grep -qs ^passed "$results/$1"; }

# shellcheck disable=SC2317 # the trap calls it
table() {
  local name result seconds
  echo "Tree ${tree:0:10}:"
  for name in "${names[@]}"; do
    result='not run' seconds=''
    [[ ! -s $results/$name ]] || read -r result seconds <"$results/$name"
    printf '%-9s %-7s %7s   ./dev %s\n' "$name" "$result" "$seconds" "${commands[$name]}"
  done
}
trap table EXIT
trap 'exit 130' INT

failed=0
for name in "${wanted[@]}"; do
  [[ $again ]] || ! has_passed "$name" || continue
  rm -f "$results/$name"
  began=$SECONDS result=passed
  read -ra words <<<"${commands[$name]}"
  ./dev "${words[@]}" || result=FAILED failed=1
  if [[ $(tree_now) != "$tree" ]]; then
    echo "Files have changed while $name ran, so its result is not kept." >&2
    exit 75
  fi
  echo "$result $((SECONDS - began)) s" >"$results/$name"
done
exit $failed
