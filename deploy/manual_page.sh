#!/usr/bin/env bash
# manual_page.sh PROGRAM: prints its manual page, made of the --help of each of its commands.
set -euo pipefail
program=$1 name=${1##*/}
declare -A purpose=([settled]="settlement runtime with a double-entry ledger"
  [settlectl]="command line for a running settled" ["settled-sandbox"]="bank and wallet operators to rehearse with")

as_it_stands() { # text
  printf '.nf\n%s\n.fi\n' "$(sed 's/\\/\\e/g; s/-/\\-/g; s/^[.'"'"']/\\\&&/' <<<"$1")"
}

describe() { # the words of a command
  local help word
  help=$("$program" "$@" --help)
  [[ $help != *--help-all* ]] || help=$("$program" --help-all)
  (($# == 0)) || echo ".SS $name $*"
  as_it_stands "$help"
  sed -En '/^(Subcommands|Verbs|Commands):/,/^$/s/^  (settlectl )?([a-z][a-z-]*)(  .*)?$/\2/p' <<<"$help" |
    while read -r word; do describe "$@" "$word"; done
}

version=$("$program" --version)
cat <<PAGE
.\" -*- coding: UTF-8 -*-
.TH ${name^^} 1 "" "${version%%,*}" "settled"
.SH NAME
$name \- ${purpose[$name]}
.SH DESCRIPTION
$(describe)
.SH FILES
.TP
/etc/settled/settled.toml
The configuration of the service.
.TP
/var/lib/settled
Its data folder.
.SH SEE ALSO
The manual in share/doc/settled/docs, beginning with README.md.
PAGE
