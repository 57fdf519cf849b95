# shellcheck shell=bash
# The events of a settlement of the hub reach the chain once, wherever the server is killed.

notify() { # participant, amount; prints the status
  curl -s -o said -w '%{http_code}' "${url:?}/external-settlement/$(<settlement)" -H "X-API-Key: $(<settled-dev/api_key)" \
    --json '{"participantId":"'"$1"'","amount":'"$2"',"currency":"XOF","reference":"R1"}'
}
hub_events_are() { [[ $(sql "select kind from events where kind like 'hub.%' order by seq" "$(database)" | xargs) == "$*" ]]; }

# A trigger holds each such statement, until the database ends with the server.
killed_at() { # the statement, its condition
  start_development
  curl -sf "$(member 'it["sandbox"]' <settled-dev/endpoint.json)/hub/sandbox/settlements" \
    --json '{"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"500","currency":"XOF"}]}' | member 'it["id"]' >settlement
  sql "create function waits() returns trigger language plpgsql as \$\$ begin
         if pg_postmaster_start_time() < '$(sql 'select now()' "$(database)")' then perform pg_sleep(600); end if;
         return coalesce(new, old); end \$\$;
       create trigger waits before $1 for each row when ($2) execute function waits()" "$(database)"
  [[ $(notify mtn-ci 500) == 201 && $(notify mtn-ci 5) == 409 ]]
  eventually counts 1 "pg_stat_activity where wait_event = 'PgSleep'"
  kill_and_start

  [[ $(notify wave-sn 500) == 201 ]]
  eventually counts 1 "events where kind = 'hub.settled'"
  hub_events_are hub.notice_accepted hub.notice_refused hub.notice_accepted hub.quorum hub.settled
  counts 1 "breaks where kind = 'notice_conflict'"
  eventually counts 0 hub_events
}

test_a_kill_before_the_chain_has_an_event_loses_neither_the_event_nor_its_break() {
  killed_at 'insert on events' "new.kind = 'hub.notice_refused'"
}

test_a_kill_after_the_chain_has_an_event_does_not_double_it() {
  killed_at 'delete on hub_events' "old.kind = 'hub.notice_refused'"
}

test_a_hub_without_its_ledger_is_a_concern_that_names_the_setting() {
  run_bank hub
  curl -sf "$(url_of hub)/hub/sandbox/settlements" --json '{"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"500","currency":"XOF"}]}' >said
  HUB_BASE_URL=$(url_of hub)/hub/v2 HUB_LEDGER_URL=$(url_of hub)/hub/elsewhere start_development
  eventually is_a_concern hub
  ends_with 1 settlectl status
  said HUB_LEDGER_URL
}
