# shellcheck shell=bash disable=SC2154
# Runs the manual's pages in their order on one installation, each in a terminal of its own.
# A block ```sh is typed, and each line of a block ```text output must be printed. "…" stands for any text.
# A block with a mark of tools/manual/build.py, such as ```sh real-bank, is not run. Each question of a command is answered with "yes".
# The pages on operating are for production, and the suite operate runs them.
mapfile -t guides < <(grep -oP '^- .*?\(\K(start|guides|reference|inside)/[\w-]+' "$SETTLED_SOURCE/docs/README.md")

type_in() { # page, kind of block
  blocks_of "$1.md" "$2" | sed "s#3000/#$(free_port)/#; s#http://127.0.0.1:8086#$url#" >guide.sh
  [[ -s guide.sh ]] || return 0
  # These two exit with 1 while the server has an alert.
  sed -i -E 's/^settlectl (status|doctor)[^#]*/& || (($? == 1)) /' guide.sh
  printf 'yes\n%.0s' {1..30} | script -qec 'bash -e guide.sh >said 2>&1' /dev/null >/dev/null || { tail -20 said >&2 && false; }
  cat said >>printed
}

follow() { # page
  local line
  : >printed
  type_in "$1" '```sh'
  if [[ $(blocks_of "$1.md" '```sh restarted') ]]; then
    wait "$server" || true
    start_development
    type_in "$1" '```sh restarted'
  fi
  while read -r line; do
    grep -qP -- "\\Q${line//…/\\E.*\\Q}\\E" <(tr -s ' ' <printed) || { echo "$1 does not print: $line" >&2 && false; }
  done < <(blocks_of "$1.md" '```text output' | tr -s ' ')
}

test_the_guides_follow_one_another_before_the_demo() {
  begin_in_a_clone
  for page in "${guides[@]}"; do follow "$page"; done
  ends_with 0 settlectl demo
}

test_the_guides_follow_one_another_after_the_demo() {
  begin_in_a_clone
  ends_with 0 settlectl demo
  for page in ../README "${guides[@]}"; do follow "$page"; done
  ends_with 0 settlectl verify
}

test_each_shell_block_is_run_or_says_what_it_needs() {
  ((${#guides[@]} > 40))
  for page in "${guides[@]}"; do
    ends_with 1 grep -P '^ *```(bash|shell|console|sh (?!(restarted|real-bank|production|checkout|own-server)$))' "$SETTLED_SOURCE/docs/$page.md"
  done
}
