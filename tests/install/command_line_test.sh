# shellcheck shell=bash
# The nouns and verbs of settlectl.

all_commands() { settlectl --help-all | sed -En 's/^  settlectl (([a-z-]+ )+) .*/\1/p'; }

test_the_help_fits_on_one_screen_and_has_each_noun() {
  ends_with 0 settlectl --help
  (($(wc -l <said) <= 24 && $(wc -L <said) <= 80))
  mapfile -t nouns < <(all_commands | cut -d' ' -f1 | uniq)
  ((${#nouns[@]} > 20))
  said "${nouns[@]}"
}

test_each_help_has_an_example() {
  while read -ra words; do
    ends_with 0 settlectl "${words[@]}" --help
    sed -n '/^Examples:/,$p' said | grep -q "settlectl .*${words[*]}"
  done < <(all_commands)
}

test_a_misspelt_noun_verb_or_setting_gets_the_nearest_one() {
  ends_with 64 settlectl --json acount list
  said 'Did you mean "account"?'
  ends_with 64 settlectl payment lsit
  said 'Did you mean "list"? settlectl payment --help'
  ends_with 64 settlectl payout list --limt 2
  said 'Did you mean --limit?'
  ends_with 64 settlectl timelin
  said 'Did you mean "settlement timeline"?'
  ends_with 64 settlectl backup books.dump
  said 'Did you mean "server backup"?'
  ends_with 64 settlectl unknowns
  said 'unknown command "unknowns"'
  printf '[server]\nhttp_prot = 1\n' >settled.toml
  ends_with 78 settled config check
  said http_port
}

test_a_global_option_may_stand_anywhere_and_show_works_for_each_noun() {
  start_development
  open_accounts
  pay OB-1
  id=$(settlectl --json settlement list | member 'it["id"]')
  diff <(settlectl settlement timeline "$id" --json) <(settlectl --json settlement timeline "$id")
  diff <(settlectl --json account holds --state all | cut -d, -f1) <(settlectl account --json holds --state all | cut -d, -f1)
  ends_with 0 settlectl settlement timeline "$id"
  said 'paid (COMPLETED)' '100 XOF' 'Paid, and booked.'
  ends_with 0 settlectl bank show sandbox
  said working
  ends_with 65 settlectl break show brk_1
  said 'settlectl break list'
}

test_the_shell_completes_nouns_and_verbs() {
  # shellcheck source=/dev/null
  source "$SETTLED_SOURCE/deploy/completion.bash"
  COMP_WORDS=(settlectl bulk appr) COMP_CWORD=2
  _settled settlectl appr
  [[ ${COMPREPLY[*]} == approve ]]
}

test_a_setting_of_another_system_gets_our_name_and_a_multiplier_may_have_decimals() {
  start_development
  ends_with 65 settlectl connector add dakar --type rest_bank banks=DAKRSNDA endpoint=https://bank.example vault_hmac_key=vault:a
  said 'Did you mean "url"?' 'Did you mean "secret"?'
  ends_with 0 settlectl connector add own --type on_us banks=LOMETGTG backoff_multiplier=1.5
  said 1.5
}
