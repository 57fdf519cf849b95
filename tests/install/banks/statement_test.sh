# shellcheck shell=bash
example=$SETTLED_SOURCE/examples/statement-2026-11-20.sta

test_the_example_is_read_without_a_server_as_the_manual_shows_it() {
  ends_with 0 settlectl statement check "$example"
  said "$(grep '^opening ' "$SETTLED_SOURCE/docs/reference/statements.md")" "Boutique Teranga" "(reversal)" "Errors: 0."
  settlectl statement check <(cat "$example") --json >report.json
  holds '[[s[name] for name in ("currency", "opening", "closing", "balances_agree")] for s in it["statements"]] == [["XOF", "25000000", "28747050", True]] and it["ok"]'
  holds '[e["amount"] for e in it["statements"][0]["entries"]] == ["5000000", "-1250000", "-150000", "150000", "-2950"]'
}

test_an_error_ends_with_1_and_a_refusal_with_65_and_both_are_whole_json() {
  sed s/D2950/D2590/ "$example" >wrong.sta
  LANG=fr_SN.UTF-8 ends_with 1 settlectl statement check wrong.sta
  said "Erreur à la ligne 16 (:62F:)" "-360 XOF"
  ends_with 1 settlectl statement check wrong.sta --json
  mv said report.json
  holds '[(p["line"], p["tag"]) for p in it["statements"][0]["problems"]] == [(16, ":62F:")] and not it["ok"]'

  echo '%PDF-1.7' >statement.pdf
  ends_with 65 settlectl statement check statement.pdf
  said "PDF" "Ask the bank"
  settlectl statement check statement.pdf --json >report.json 2>said || true
  holds 'it["statements"] == [] and "PDF" in it["refusal"]'
}

test_long_statements_are_written_while_they_are_read() {
  for account in 1 2; do
    printf ':20:A\n:25:%s\n:60F:C261119XOF0,\n' "$account"
    seq -f ':61:261120C1,NTRF"%g' 10000
    echo ':62F:C261120XOF10000,'
  done >long.sta
  settlectl statement check long.sta --json >report.json
  holds '[(s["account"], len(s["entries"]), s["balances_agree"]) for s in it["statements"]] == [("1", 10000, True), ("2", 10000, True)]'
  ends_with 0 settlectl statement check long.sta --entries 1
  said "Entries not shown: 9 999."
}
