#!/usr/bin/env bash
# check.sh [--again] [NAME…]: the slow checks (docs/inside/testing.md). A check that this tree has passed is not run again.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# A row of the matrix needs the program that `mutants` builds.
names=(lint sanitize tsan upgrade sim mutants matrix world cluster coverage)
declare -A commands=([lint]="lint --all" [tsan]="tsan" [upgrade]="upgrade-check" [sim]="sim --seeds 10000"
  [matrix]="drill --matrix" [world]="drill --world --seeds 200" [cluster]="drill --cluster"
  [sanitize]="test --sanitize" [mutants]="mutants --check" [coverage]="coverage")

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
  trap 'rm -f "$GIT_INDEX_FILE"' EXIT
  git -c safe.directory='*' add -A && git -c safe.directory='*' write-tree
)

mkdir -p build/check
tree=$(tree_now) || {
  echo "check needs git to read all files here, to know what has passed. Mend what git says above." >&2
  exit 66
}
results=build/check/$tree
mkdir -p "$results"
has_passed() { grep -qs ^passed "$results/$1"; }

# shellcheck disable=SC2317 # the trap calls it
table() {
  local name result seconds skipped
  echo "Tree ${tree:0:10}:"
  for name in "${names[@]}"; do
    result='not run' seconds='' skipped=''
    [[ ! -s $results/$name ]] || read -r result seconds skipped <"$results/$name"
    printf '%-9s %-7s %7s %11s   ./dev %s\n' "$name" "$result" "${seconds:+$seconds s}" "$skipped" "${commands[$name]}"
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
  ./dev "${words[@]}" | tee "$results/$name.log" || result=FAILED failed=1
  now=$(tree_now)
  if [[ $now != "$tree" ]]; then
    echo "These files have changed while $name ran, so its result is not kept:" >&2
    git -c safe.directory='*' diff-tree -r --name-only "$tree" "$now" >&2
    exit 75
  fi
  skipped=$(sed -nE 's/^[0-9]+ pass(ed)?, [0-9]+ failed, ([1-9][0-9]* skipped).*/\2/p' "$results/$name.log")
  echo "$result $((SECONDS - began)) $skipped" >"$results/$name"
done
exit $failed
