# shellcheck shell=bash
# What the tests of connectors and their secrets share.

api() { # method, path, body; prints the answer
  curl -s -X "$1" "${url:?}/api/v1/$2" -H "X-API-Key: $(<settled-dev/api_key)" ${3:+-H 'Content-Type: application/json' -d "$3"}
}
shows() { api GET "$1" >report.json && holds "$2"; } # path, condition
is_a_concern() { shows concerns "'$1' in [one['kind'] for one in it['data']]"; }
database() { member 'it["database_url"]' <settled-dev/endpoint.json; }
counts() { [[ $(sql "select count(*) from $2" "${books:-$(database)}") == "$1" ]]; } # number, the rest of the query
metric() { curl -s "$url/metrics" | grep "^$1" >/dev/null; }

# A bank in the folder of this name. It knows the key in the file `hmac`.
run_bank() { # name, then its arguments
  [[ -e hmac ]] || echo first-key-of-the-bank >hmac
  settled-sandbox --data-dir "$1" --key-id settled --key @hmac "${@:2}" >>bank.log 2>&1 &
  children+=("$!")
  eventually test -e "$1/sandbox.json"
}
url_of() { member 'it["url"]' <"$1/sandbox.json"; }
fault() { curl -sf "$(url_of "$1")/sandbox/faults" -d "$2" >/dev/null; }
heal() { curl -sf -X DELETE "$(url_of "$1")/sandbox/faults"; }
executions() { grep -h '"e2e":"ST.*"effect":true' "${@/%//bank.jsonl}" | grep -o '"e2e":"[^"]*"' || true; } # banks
paid_once_each() {                                                                                          # number, banks
  [[ $(executions "${@:2}" | wc -l) == "$1" && $(executions "${@:2}" | sort -u | wc -l) == "$1" ]]
}

approve() { # kind, name
  settlectl --as-approver record approve "$1" "$2" --digest "$(api GET "records/$1/$2" | member 'it["proposal"]["digest"]')"
}
agreed() { # add, set or remove; the connector's name; settings
  ends_with 0 settlectl connector "$@"
  ends_with 0 approve connector "$2"
}
add_bank() { # the connector's name, its bank's folder, more settings
  agreed add "$1" "url=$(url_of "$2")" key_id=settled secret=file:hmac banks=DAKRSNDA not_found_final_after_ms=2000 \
    timeout_ms=1000 inquiry_max_delay_ms=1000 "${@:3}"
}

order() { # obligation, the payee's bank, more members; prints its id
  curl -sf "$(sed -E 's/.*"http": ?"([^"]*)".*/\1/;t;d' settled-dev/endpoint.json)/api/v1/settlements" \
    -H "X-API-Key: $(<settled-dev/api_key)" -H "Idempotency-Key: $1" -H 'Content-Type: application/json' \
    -d '{"obligation_id":"'"$1"'","from_bank":"ABIDCIAB","to_bank":"'"${2:-DAKRSNDA}"'","amount":"100","currency":"XOF"'"${3:-}"'}' |
    grep -o 'set_[0-9a-z]\{26\}' | sed -n 1p
}

# Orders come until end_load, for three minutes at most. One without an answer is sent again with its key.
begin_load() { # the payees' banks
  settlectl account fund 100000000 XOF --bank ABIDCIAB --kind vostro --open --reference LOAD >said
  local bank
  for bank in "$@"; do settlectl account fund 10000000 XOF --bank "$bank" --kind nostro --open --reference LOAD >said; done
  (
    local payees=("$@") n until=$((SECONDS + 180))
    for ((n = 1; SECONDS < until; ++n)); do
      eventually order "LOAD-$n" "${payees[n % $#]}"
      echo "$n" >>acknowledged
      [[ ! -e enough ]] || break
      sleep 0.02
    done
  ) &
  loader=$!
  children+=("$loader")
}
has_paid() { (($(executions "$1" | wc -l) >= $2)); }
goes_on_paying() { eventually has_paid "$1" $(($(executions "$1" | wc -l) + 20)); }
end_load() { # the banks' folders
  touch enough
  wait "$loader"
  eventually counts "$(tail -n 1 acknowledged)" "settlement_transactions where status = 'COMPLETED'"
  paid_once_each "$(tail -n 1 acknowledged)" "$@"
}

kill_and_start() {
  kill -9 "${server:?}"
  wait "$server" 2>/dev/null || true
  start_development
}
