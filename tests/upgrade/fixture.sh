# shellcheck shell=bash
upgrade_case() { # the file without .py, its classes
  local tests=$SETTLED_SOURCE/tests
  PYTHONPATH=$tests/install/controls:$tests/install/books:$tests/install/recovery python3 -B "$tests/upgrade/$1.py" "${@:2}"
}
