# shellcheck shell=bash
# `./dev format` and `./dev lint`. A part of ./dev, whose functions and lists of packages it uses.

# A file that is as it was at this commit is from before these checks, and gets no pass of its own.
before_the_checks=bb6b9a77446f382d7098d03c344b38aed7504e27
# clang-tidy takes a quarter of a minute for a file.
tidy_newest=30

# What is new or changed since a commit, committed or not, the newest first. A file that was only moved is neither, and
# nor is one that only follows a move with its includes or imports.
changed_files() {
  git cat-file -e "$1^{commit}" 2>/dev/null || die 69 "This clone lacks the commit $1. Run: git fetch --unshallow"
  git ls-files --others --exclude-standard
  awk 'FILENAME == ARGV[1] { changed[$0]; next } $0 in changed { print; delete changed[$0] }' <(
    git diff -M -l 0 --numstat -I '^#include "' -I ' from "\.' --ignore-blank-lines --diff-filter=d "$1" |
      awk -F '\t' '$1 != "0" || $2 != "0" { print $3 }' | sed -E 's/\{[^{}]* => ([^{}]*)\}/\1/; s/^.* => //; s#//#/#'
  ) <(git diff --name-only HEAD && git log --name-only --format= "$1..HEAD" && git ls-files)
}

# Sorts these files into cpp, scripts, python and typescript.
choose_files() { # commit
  local files file first
  files=$(changed_files "$1")
  cpp=() scripts=() python=() typescript=()
  while IFS= read -r file; do
    case $file in
      *.cpp | *.hpp) cpp+=("$file") ;;
      *.ts | *.tsx | *.js | *.[cm]js) typescript+=("$file") ;;
      *.py) python+=("$file") ;;
      *.sh | *.bash) scripts+=("$file") ;;
      *[!/])
        read -r -n 40 first <"$file" || true
        [[ ! $first =~ ^#!/(usr/)?bin/(env\ )?(ba)?sh ]] || scripts+=("$file")
        ;;
    esac
  done <<<"$files"
}

biome() {
  console_packages >&2
  build/console/node_modules/.bin/biome "$@"
}

format() {
  [[ $* == --check || $# == 0 ]] || die 64 "format takes --check, not $*"
  install_missing "${needed_for_lint[@]:?}"
  choose_files "$before_the_checks"
  local clang=(-i) shell=(-w) script=(--write) failed=0
  (($# == 0)) || clang=(--dry-run -Werror) shell=(-d) script=()
  printf '%s\n' "${cpp[@]}" | xargs -r -n 50 -P "$(nproc)" clang-format "${clang[@]}" || failed=1
  shfmt -i 2 -ci "${shell[@]}" "${scripts[@]}" || failed=1
  biome format "${script[@]}" "${typescript[@]}" || failed=1
  ((failed == 0)) || die 1 "Run ./dev format."
  say "format: $((${#cpp[@]} + ${#scripts[@]} + ${#typescript[@]})) files ok."
}

# Reads one file, and judges it with its own header. A pass is remembered until one of the two changes.
tidy() { # the file, then those of the two that are judged
  run_tidy "$(sha256sum "$@")" "$1" -p build/lint "--header-filter=/${2:-none}\$"
}

# Reads the files of a unit together, as the compiler does, and judges what build/lint-units/judged names.
tidy_together() { # the unit
  local sources
  mapfile -t sources < <(sed -n 's/^#include "\(.*\)"$/\1/p' "$1")
  [[ $1 == */Unity/* ]] || sources=("$1")
  [[ ${sources[0]} != */build/lint-units/* ]] || return 0 # generated
  run_tidy "$(sha256sum build/lint-units/{judged,headers} "${sources[@]}")" "$1" -p build/lint-units \
    --header-filter=. "--line-filter=$(<build/lint-units/judged)"
}

run_tidy() { # the sums of the files that a pass is remembered for, the file to read, more arguments
  local memo
  memo=build/lint/passed/$({ sha256sum .clang-tidy && echo "$1"; } | sha256sum | cut -c -64)
  [[ ! -e $memo ]] || return 0
  # Warnings are g++'s business, whose names for them clang does not know (-w). Left alone, clang would
  # read the C++ library of Debian's GCC.
  clang-tidy-22 --quiet --extra-arg=-w "--extra-arg=--gcc-install-dir=$(dirname "$(c++ -print-libgcc-file-name)")" "${@:2}" 2>/dev/null || {
    echo "clang-tidy has not passed $2." >&2
    return 1
  }
  touch "$memo"
}

# One line of arguments of `tidy` for each of `cpp`. A header goes with its source, if that is among them.
tidy_units() {
  printf '%s\n' "${cpp[@]}" | awk '
    { order[NR] = $0; chosen[$0] }
    END {
      for (n = 1; n <= NR; ++n) {
        stem = substr(order[n], 1, length(order[n]) - 4)
        if (seen[stem]++) continue
        print (stem ".cpp") in chosen && (stem ".hpp") in chosen ? stem ".cpp " stem ".hpp" : order[n]
      }
    }'
}

lint_cpp() { # how many files at most
  local units
  ((${#cpp[@]})) || return 0
  mapfile -t units < <(tidy_units)
  # A build folder of its own, never built: here each file stands alone, which also finds a missing #include.
  cmake --preset dev -B build/lint -DCMAKE_UNITY_BUILD=OFF >/dev/null || return
  mkdir -p build/lint/passed
  export -f tidy run_tidy
  printf '%s\n' "${units[@]:0:$1}" | xargs -L 1 -P "$(jobs_for_memory)" bash -c 'tidy "$@"' _ || return
  ((${#units[@]} <= $1)) || say "clang-tidy has read the $1 newest of ${#units[@]} files. --since COMMIT and --all read more."
}

# Most of a file's time goes to the headers of libraries, which a unit reads once.
lint_all_cpp() {
  local work=build/lint-units
  cmake --preset dev -B "$work" >/dev/null || return
  mkdir -p build/lint/passed
  printf '%s\n' "${cpp[@]}" | sort | sed 's|.*|{"name":"/&"}|' | paste -sd , | sed 's/.*/[&]/' >"$work/judged"
  printf '%s\n' "${cpp[@]}" | sort | grep '\.hpp$' | xargs sha256sum >"$work/headers"
  export -f tidy_together run_tidy
  sed -nE 's/^ *"file": "(.*\.(cpp|cxx))",?$/\1/p' "$work/compile_commands.json" | sort -u |
    xargs -L 1 -P "$(jobs_for_memory)" bash -c 'tidy_together "$@"' _
}

# The console's types of the API are made of the document that the server makes. Their generator needs the
# library of TypeScript 5, so the compiler has another name.
check_types() {
  local work=build/console
  console_packages
  build release http_tests >&2 || return
  rm -rf "$work/src"
  cp -r console/{src,tsconfig.json} "$work"
  SETTLED_OPENAPI=$work/openapi.json build/release/bin/http_tests --run_test=openapi_test/the_document_can_be_written_to_a_file >/dev/null &&
    (cd "$work" && node_modules/.bin/openapi-typescript openapi.json --empty-objects-unknown=true -o src/openapi.d.ts && node_modules/typescript-7/bin/tsc)
}

lint() { # --since COMMIT, or --all
  local since=$before_the_checks most=1000000 failed=0
  case $#:${1:-} in
    0:) most=$tidy_newest ;;
    1:--all) most=all ;;
    2:--since) since=$2 ;;
    *) die 64 "lint takes --since COMMIT or --all, not $*" ;;
  esac
  install_missing "${needed[@]:?}" "${needed_for_lint[@]}"
  choose_files "$since"
  ((${#scripts[@]} == 0)) || shellcheck -x "${scripts[@]}" || failed=1
  ((${#python[@]} == 0)) || pyflakes3 "${python[@]}" || failed=1
  ((${#typescript[@]} == 0)) || biome lint --error-on-warnings "${typescript[@]}" || failed=1
  if [[ $most == all ]]; then lint_all_cpp; else lint_cpp "$most"; fi || failed=1
  # Last, because it needs the compiler.
  ((failed)) || check_types || failed=1
  ((failed == 0)) || die 1 "lint: see above."
  say "lint: ok."
}
