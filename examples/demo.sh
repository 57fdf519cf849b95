#!/usr/bin/env bash
# `settlectl demo` with the programs of this checkout, or with the one that SETTLECTL names.
exec "${SETTLECTL:-$(dirname "${BASH_SOURCE[0]}")/../build/release/bin/settlectl}" demo "$@"
