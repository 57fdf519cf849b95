// The legs of a netting by pacs.009 may go through an account of ours. They are the banks' money, so our
// books have no entries for them.
#include "storage/books/pg_netting_runs.hpp"
#include "storage/statements/pg_matches.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled {
namespace {
struct Leg {
  std::int64_t line = 0, amount = 0;
  DayNumber day = 0;
  bool evidence = false;
  std::string instruction;
};

/// Returns the open lines that name an instruction, by the reference of its run. Evidence comes first.
std::map<std::string, std::vector<Leg>> read_legs(StatementWork& work, const std::string& account) {
  std::map<std::string, std::vector<Leg>> legs;
  if (work.run("select from netting_runs limit 1").empty()) return legs;
  const auto query = fmt::format(R"(
      select i.id, v.minor, {}, v.evidence, key {}, unnest(string_to_array(v.keys, ' ')) key
      where key like 'SN%' and not v.takes_back order by v.evidence desc, i.id)",
                                 day_number("v.day"), best_lines_of(R"(
      select id from reconciliation_open_items where account_id = $1 and is_line
      except select unnest(lines) from reconciliation_matches where account_id = $1 and state = 'undone')"));
  for (const auto& row : work.run(query, account))
    if (const auto reference = run_reference_in(row[4].c_str()); !reference.empty())
      legs[reference].push_back(
          {number_in(row[0]), number_in(row[1]), row[2].as<DayNumber>(), row[3].as<bool>(), row[4].c_str()});
  return legs;
}

void match_legs(StatementWork& work, const std::string& account, const std::vector<Leg>& legs) {
  std::vector<std::int64_t> lines(legs.size());
  std::ranges::transform(legs, lines.begin(), &Leg::line);
  std::ranges::sort(lines);
  const auto [first, last] = std::ranges::minmax(legs, {}, &Leg::day);
  work.run(R"(
      with closed as (delete from reconciliation_open_items where account_id = $1 and is_line and id = any($2::bigint[]))
      insert into reconciliation_matches(account_id, amount, first_day, last_day, state, reason, lines, entries)
      values ($1, 0, $3, $4, 'matched', 'netting', $2::bigint[], '{}'))",
           account, array_text(lines), day_text(first.day), day_text(last.day));
}
}  // namespace

std::vector<std::int64_t> match_netting_lines(StatementWork& work, AccountId account, DayNumber last_due) {
  const auto id = to_string(account.uuid);
  std::vector<std::int64_t> explained;
  for (auto& [reference, legs] : read_legs(work, id)) {
    const auto run = read_netting_run(work.transaction(), {}, reference);
    if (!run) continue;
    // An instruction has one line. A second one is a difference.
    std::set<std::string> seen;
    for (const auto& row : work.run(R"(
           select unnest(string_to_array(l.keys, ' ')) from reconciliation_matches m
           join bank_statement_lines l on l.id = any(m.lines)
           where m.account_id = $1 and m.reason = 'netting' and m.state = 'matched')",
                                    id))
      seen.emplace(row[0].c_str());
    std::erase_if(legs, [&](const Leg& leg) {
      return !run->passes_through(leg.instruction, leg.amount) || !seen.insert(leg.instruction).second;
    });
    std::int64_t sum = 0;
    for (const Leg& leg : legs) sum = must_add(sum, leg.amount);
    const bool is_whole = !legs.empty() && sum == 0 && std::ranges::all_of(legs, &Leg::evidence);
    if (is_whole) match_legs(work, id, legs);
    for (const Leg& leg : legs)
      if (is_whole || !leg.evidence || run->state() != RunState::ended || leg.day > last_due)
        explained.push_back(leg.line);
  }
  std::ranges::sort(explained);
  return explained;
}

}  // namespace settled
