#include "storage/connectors/pg_feed_store.hpp"

#include "domain/settlements/incoming.hpp"
#include "storage/pg/actor_session.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_settlement_row.hpp"

namespace settled {
PgFeedStore::PgFeedStore(DatabaseUrl database) : db_(std::make_shared<ActorSession>(std::move(database))) {}

PgFeedStore::Cursor PgFeedStore::cursor_of(const std::string& account, Micros now) {
  const auto rows = db_->run(R"(
      with fresh as (insert into rail_feeds values ($1, $2, $2) on conflict do nothing returning *)
      table fresh union all select * from rail_feeds where account = $1)",
                             account, now);
  return {rows.at(0)["begins_at"].as<Micros>(), rows.at(0)["read_until"].as<Micros>()};
}

void PgFeedStore::read_until(const std::string& account, Micros time) {
  db_->run("update rail_feeds set read_until = $2 where account = $1", account, time);
}

SettlementPtr PgFeedStore::payment_with(const std::string& reference, SettlementId likely) {
  const auto select =
      "select " + settlement_columns + " from settlement_transactions where reference = $1 and ";
  auto rows = db_->run(select + "id = $2", reference, to_string(likely.uuid));
  if (rows.empty()) rows = db_->run(select + "id > first_id_at(now() - interval '100 days')", reference);
  return rows.empty() ? SettlementPtr() : SettlementPtr(settlement_from_row(rows[0]));
}

SettlementPtr PgFeedStore::collection_with(const std::string& id_at_rail) {
  const auto rows = db_->run("select " + settlement_columns + R"( from settlement_transactions
      where bank_reference = $1 and kind = 'collection' and payer_msisdn is null and flow <> 'bank_collection' order by created_at)",
                             id_at_rail);
  return rows.empty() ? SettlementPtr() : SettlementPtr(settlement_from_row(rows[0]));
}

bool PgFeedStore::take_as_answer(const std::string& request, const std::string& payment) {
  return db_
      ->run(
          "insert into rail_answers values ($1, $2) on conflict (request) do update set request = $1 "
          "returning payment = $2",
          request, payment)
      .at(0)[0]
      .as<bool>();
}

bool PgFeedStore::goes_back(const Settlement& received) {
  return !db_->run(
                 "select from settlement_transactions where parent = $1 and strpos(metadata::text, $2) > 0 "
                 "and (status = 'COMPLETED' or finalized_at is null)",
                 to_string(received.id.uuid), std::string(returns_member))
              .empty();
}

PgFeedStore::ByHand PgFeedStore::booked_by_hand(const std::string& id_at_rail, const Money& amount) {
  const auto is_whole = db_->run(R"(
      select bool_or(amount = $2 and currency = $3 and has_owner) from (
        select amount, currency::text, (select kind::text in ('wallet', 'vostro') from accounts where id = account_id) as has_owner
        from journal_entries where letters_of(reference) = letters_of($1) and reference <> ''
        union all select posting, currency::text, true from breaks where reference = $1 and posting > 0 and settlement_id is null) booked)",
                                 id_at_rail, amount.minor, std::string(amount.currency.code()))
                            .at(0)[0];
  if (is_whole.is_null()) return ByHand::no;
  return is_whole.as<bool>() ? ByHand::whole : ByHand::otherwise;
}

std::vector<PgFeedStore::OpenRecall> PgFeedStore::open_recalls(const std::string& connector) {
  std::vector<OpenRecall> all;
  for (const auto& row : db_->run(R"(
      select a.id, s.reference, s.id, a.verdict, r.action is not null
      from operator_actions a left join rail_recalls r on r.action = a.id,
           lateral (select * from settlement_transactions where id = a.settlement_id offset 0) s
      where a.kind = 'recall' and a.state = 'approved' and a.approved_at > now() - interval '90 days' and r.answered is not true
        and s.connector = $1 and s.status = 'COMPLETED' and s.returned = 0)",
                                  connector))
    all.push_back({{uuid_in(row[0])},
                   payment_with(row[1].c_str(), {uuid_in(row[2])}),
                   row[3].c_str(),
                   row[4].as<bool>()});
  return all;
}

void PgFeedStore::note_recall(ActionId action, bool answered) {
  db_->run("insert into rail_recalls values ($1, $2) on conflict (action) do update set answered = $2",
           to_string(action.uuid), answered);
}

}  // namespace settled
