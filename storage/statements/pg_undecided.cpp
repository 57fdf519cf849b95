#include "storage/statements/pg_undecided.hpp"

#include "storage/statements/pg_items.hpp"
#include "text/catalogue/reconciliation.hpp"
#include "text/catalogue/tries.hpp"

#include <fmt/format.h>

namespace settled {

std::optional<Refusal> read_undecided(pqxx::transaction_base& tx, AccountId ours, BreakId id) {
  // The lines of an upload also count against the bank's balances.
  const auto own_line = best_lines_of(R"(
      select split_part(b.item, ' ', 2)::bigint as id where b.item like 'line %'
      union all select id from reconciliation_open_items where account_id = $1 and is_line and b.item ~ '^(gap|opening)')");
  constexpr const char* funded_since = R"(
      select from (select at from reconciliation_reports where account_id = $1 order by id desc limit 1) compared,
           unnest(array[b.account_id, b.book_to]) funded(id)
      join ledger_entries e on e.account_id = funded.id join journal_entries j on j.id = e.journal_id
      where e.version > (select version_before(funded.id, compared.at::date)) and abs(e.amount) = b.posting
        and j.kind = 'funding' and (j.caller <> 'settled' or funded.id = b.book_to)
        -- A report is written at the end of its comparison, which may not have seen the last entries.
        and (e.at > compared.at or j.id in (
          select journal_id from ledger_entries
          where account_id = $1 and version > (select last_version from reconciled_accounts where account_id = $1))))";
  const auto query = fmt::format(R"(
      select (select v.file_id {} where not v.evidence limit 1) as own_file, ({} order by f.id limit 1) as later_file,
             (select min(suggested.id) from {} where suggested.item = b.item) as suggestion, exists ({}) as funded
      from breaks b where b.id = $2)",
                                 own_line, uploads_after_break, suggested_items, funded_since);
  const auto refusal = [](Text why, Text remedy) {
    return Refusal{Errc::illegal_transition, "path:id", std::move(why), std::move(remedy)};
  };
  for (const auto& row : tx.exec_params(query, to_string(ours.uuid), to_string(id.uuid))) {
    if (const StatementFileId file{uuid_in(row["own_file"])})
      return refusal(say_reconciliation("break_of_upload", file.text()),
                     say_reconciliation("decide_the_file", file.text()));
    if (const StatementFileId file{uuid_in(row["later_file"])})
      return refusal(say_reconciliation("upload_may_explain", file.text()),
                     say_reconciliation("decide_the_file", file.text()));
    if (row["funded"].as<bool>())
      return refusal(say_reconciliation("funded_since_comparison"), say_try("compare_again"));
    if (const std::string match = row["suggestion"].c_str(); !match.empty())
      return refusal(say_reconciliation("suggestion_may_explain", match),
                     say_reconciliation("decide_the_suggestion", match));
  }
  return std::nullopt;
}

}  // namespace settled
