# shellcheck shell=bash
# Completes the commands and options of settled, settlectl and settled-sandbox, which it reads from their --help.
_settled_commands() { sed -En '/^(Subcommands|Verbs|Commands):/,/^$/s/^  (settlectl )?([a-z][a-z-]*)(  .*)?$/\2/p' <<<"$1"; }

_settled() {
  local command=("$1") help word choices
  help=$("$1" --help 2>/dev/null)
  [[ $help != *--help-all* ]] || help=$("$1" --help-all)
  local helps=$help
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    _settled_commands "$help" | grep -qxF -- "$word" || continue
    command+=("$word")
    help=$("${command[@]}" --help 2>/dev/null)
    helps+=$'\n'$help
  done
  if [[ $2 == -* ]]; then
    choices=$(sed -n 's/^  \(-[a-z],\)\?\(--[a-z-]*\).*/\2/p' <<<"$helps")
  else
    choices=$(_settled_commands "$help")
  fi
  mapfile -t COMPREPLY < <(compgen -W "$choices" -- "$2")
}
complete -o default -F _settled settled settlectl settled-sandbox
