#!/usr/bin/env bash
# count_cases.sh [COMMIT]: prints how many test cases that commit defines, or the files as they are now.
# A shell case that only starts a class of Python cases counts beside them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
where=${1:---untracked}

count() { # the line that begins a case, the files
  git -c safe.directory='*' grep -hE -e "$1" "$where" -- "${@:2}" | wc -l
}
cpp=$(count '^BOOST_[A-Z]+_TEST_CASE\(' 'tests/*.cpp')
tables=$(count '^case ' ':(glob)tests/rules/*.table' || true) # An older commit has none.
shell=$(count '^test_[a-z_0-9]+\(\) \{$' 'tests/*_test.sh')
python=$(count '^ *def test_' 'tests/*.py')
node=$(count '^ *(test|it)\(' '*.test.mjs')
echo "$((cpp + tables + shell + python + node)) test cases ($cpp in C++, $tables in tables, $shell in shell, $python in Python, $node in JavaScript)"
