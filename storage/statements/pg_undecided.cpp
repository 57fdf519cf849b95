#include "storage/statements/pg_undecided.hpp"

#include "storage/statements/pg_items.hpp"
#include "text/catalogue/reconciliation.hpp"

#include <fmt/format.h>

namespace settled {

std::optional<Refusal> read_undecided(pqxx::transaction_base& tx, AccountId ours, BreakId id) {
  const auto own_line =
      best_lines_of("select split_part(b.item, ' ', 2)::bigint as id where b.item like 'line %'");
  const auto query = fmt::format(R"(
      select (select v.file_id {} where not v.evidence) as own_file, ({} order by f.id limit 1) as later_file,
             (select min(suggested.id) from {} where suggested.item = b.item) as suggestion
      from breaks b where b.id = $2)",
                                 own_line, uploads_after_break, suggested_items);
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
    if (const std::string match = row["suggestion"].c_str(); !match.empty())
      return refusal(say_reconciliation("suggestion_may_explain", match),
                     say_reconciliation("decide_the_suggestion", match));
  }
  return std::nullopt;
}

}  // namespace settled
