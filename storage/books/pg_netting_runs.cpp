#include "storage/books/pg_netting_runs.hpp"

#include "domain/bank.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/written/written_amount.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_results.hpp"
#include "text/words.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// The run that has booked the netting `n` as one of its parts.
constexpr const char* run_of_part = R"(
    select r.id from netting_runs r where r.id <= n.id and r.changed_at >= extract(epoch from n.at - interval '1 minute') * 1e6
      and strpos(progress, type_id('jrn', n.id)) > 0 limit 1)";

std::vector<Obligation> stored_obligations(const pqxx::field& json) {
  std::vector<Obligation> obligations;
  for (const auto all = json_value_from(json.c_str()).value(); const JsonValue& one : all.below)
    obligations.push_back(
        {text_of(one, "id"), text_of(one, "from"), text_of(one, "to"),
         *positive_amount(text_of(one, "amount"), *currency_from(text_of(one, "currency")))});
  return obligations;
}
}  // namespace

std::optional<NettingRun> read_netting_run(pqxx::transaction_base& tx, JournalId id,
                                           const std::string& reference) {
  const auto rows = tx.exec_params(R"(
    select r.*, obligations, (select era from installation) from netting_runs r join nettings using (id)
    where id = coalesce($1::uuid, (select id from netting_runs where reference = $2)))",
                                   or_null(id.uuid), reference);
  if (rows.empty()) return std::nullopt;
  const auto row = rows[0];
  NettingRun run{.id = {uuid_in(row["id"])},
                 .reference = row["reference"].c_str(),
                 .changed_at = row["changed_at"].as<Micros>(),
                 .restored_at = row["era"].as<Micros>()};
  run.obligations = stored_obligations(row["obligations"]);
  read_progress(row["progress"].c_str(), run);
  ensure(run.fates.size() == run.obligations.size(), "each obligation of a run has its fate");
  return run;
}

void write_netting_run(pqxx::transaction_base& tx, const NettingRun& run) {
  PgArray sent(PgArray::Of::text), released(PgArray::Of::text);
  for (const NettingInstruction& one : run.instructions)
    if (one.state == InstructionState::sent) sent.text(one.id);
  tx.exec_params0(R"(
    insert into netting_runs values ($1, $2, $3, $4, $5, $6, $7, $8, $9::text[])
    on conflict (id) do update set (progress, changed_at, state, owed, sent) = ($3, $4, $5, $7, $9::text[]))",
                  to_string(run.id.uuid), run.reference, progress_of(run), run.changed_at,
                  std::string(to_string(run.state())), std::string(run.currency().code()), run.sum_at_stake(),
                  run.bank.connector, pqxx::binarystring(sent.bytes()));
  for (const Obligation& one : run.with_fate(NettingFate::released)) released.text(one.id);
  if (!run.by_window && released.size() > 0)
    tx.exec_params0(
        "delete from netted_obligations where netting_id = $1 and obligation_id = any($2::text[])",
        to_string(run.id.uuid), pqxx::binarystring(released.bytes()));
}

std::optional<NettingRun> read_any_netting(pqxx::transaction_base& tx, JournalId id) {
  const auto rows = tx.exec_params(
      fmt::format("select case when is_run then id else ({}) end, obligations from nettings n where id = $1",
                  run_of_part),
      to_string(id.uuid));
  if (rows.empty()) return std::nullopt;
  if (!rows[0][0].is_null()) return read_netting_run(tx, {uuid_in(rows[0][0])}, "");
  NettingRun booked{.id = id, .obligations = stored_obligations(rows[0][1])};
  booked.fates.assign(booked.obligations.size(), NettingFate::settled);
  return booked;
}

// The list leaves out the parts of a run, because the run has their obligations.
NettingPositionPage list_netting_positions(pqxx::transaction_base& tx, const ListNettingPositions& question) {
  NettingPositionPage page;
  for (const auto& row :
       tx.exec_params(fmt::format(R"(
         select id from nettings n
         where ($1::uuid is null or id = $1) and ($2::uuid is null or id < $2)
           and exists (select from unnest(spellings($3)) bank
                       where strpos(obligations, '"from":"' || bank || '"') > 0 or strpos(obligations, '"to":"' || bank || '"') > 0)
           and ($1 is not null or not exists ({}))
         order by id desc limit $4)",
                                  run_of_part),
                      or_null(question.id.uuid), or_null(question.before), question.bank, question.limit + 1))
    page.items.push_back(position_in(read_any_netting(tx, {uuid_in(row[0])}).value(), question.bank));
  if (const auto* last = cut_to(page.items, question.limit)) page.next = last->id.uuid;
  return page;
}

RunPage list_netting_runs(pqxx::transaction_base& tx, const ListNettingRuns& question) {
  RunPage page;
  for (const auto& row : tx.exec_params(R"(
         select id, state, owed, currency from netting_runs
         where (not $1 or state <> 'ended') and ($2::uuid is null or id < $2) order by id desc limit $3)",
                                        question.only_open, or_null(question.before), question.limit + 1))
    page.items.push_back({{uuid_in(row[0])},
                          named<RunState>(run_states, row[1].c_str()).value(),
                          {row[2].as<std::int64_t>(), *currency_from(row[3].c_str())}});
  if (const auto* last = cut_to(page.items, question.limit)) page.next = last->id.uuid;
  return page;
}

bool has_run_at_a_bank(const std::string& database_url) {
  return !pqxx::nontransaction(*pg_connect(database_url))
              .exec("select from netting_runs where progress::json ->> 'message' <> '' limit 1")
              .empty();
}

}  // namespace settled
