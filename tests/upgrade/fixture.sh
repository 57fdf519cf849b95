# shellcheck shell=bash
upgrade_case() { cases "../upgrade/$1" "${@:2}"; } # the file without .py, its classes
