#include "storage/books/pg_netting_runs.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/written/written_amount.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_results.hpp"
#include "text/words.hpp"

namespace settled {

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
  const Currency currency = *currency_from(row["currency"].c_str());
  for (const auto all = json_value_from(row["obligations"].c_str()).value(); const JsonValue& one : all.below)
    run.obligations.push_back({text_of(one, "id"), text_of(one, "from"), text_of(one, "to"),
                               *positive_amount(text_of(one, "amount"), currency)});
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
