// What statements have given to the accounts that open credits name.
#include "domain/reconciliation/repeats.hpp"
#include "domain/reconciliation/rival_credits.hpp"
#include "domain/rules/funding.hpp"
#include "storage/statements/pg_matches.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled {
namespace {
/// The fundings of the account $2 by lines, since the day $3. One is taken back if a break has done that, or
/// is about to.
constexpr const char* fundings_by_lines = R"(
    with own as (
      select j.id, j.kind, j.for_item_kind, j.for_item_id, j.reference from ledger_entries e join journal_entries j on j.id = e.journal_id
      where e.account_id = $2 and e.version > (select version_before($2, {})) and j.caller = 'settled')
    select for_item_id, reference, id in (
             select journal_id from ledger_entries where account_id = $1 and version = any(array(
               select for_item_id from own where for_item_kind = 'entry'
               union all
               select id from reconciliation_open_items o where account_id = $1 and not is_line and lacks_line
                 and not exists (select from breaks b where b.account_id = $1 and b.item_kind = 'entry' and b.item_id = o.id
                                   and b.state = 'closed' and b.closed_by <> 'settled'))))
    from own where kind = 'funding' and for_item_kind = 'line')";

/// An upload says nothing about a line of evidence.
constexpr const char* credits_with_repeats = R"(
    select i.id, {0}, {1}, {2}, v.bank_reference, v.evidence, w.statement_id,
           case when w.format in ('csv','xlsx') then f.columns else w.format end,
           case when s.final and s.opening is not null and s.closing is not null then {3} else 0 end
    {4}
    join {5} w on w.id = any(i.id || array(select line from bank_statement_repeats where first = i.id))
              and (w.evidence or not v.evidence)
    join bank_statements s on s.id = w.statement_id join bank_statements_raw f on f.id = w.file_id
    where v.account_id = $1 order by i.id, w.statement_id)";

std::map<std::int64_t, NamingCredit> read_credits(StatementWork& work, const std::string& account,
                                                  std::span<const std::int64_t> lines) {
  std::map<std::int64_t, NamingCredit> credits;
  for (const auto& row :
       work.run(fmt::format(credits_with_repeats, bounded("v.amount * v.scale"),
                            bounded("v.charges * v.scale"), day_number("v.day"), day_number("s.last_day"),
                            best_lines_of("select distinct unnest($2::bigint[]) as id"), lines_sql),
                account, array_text(lines))) {
    NamingCredit& credit = credits[number_in(row[0])];
    credit.line = number_in(row[0]);
    credit.amount = number_in(row[1]);
    credit.charges = number_in(row[2]);
    credit.day = row[3].as<DayNumber>();
    if (identifies_a_payment(row[4].c_str())) credit.bank_id = bare_reference(row[4].c_str());
    credit.evidence = row[5].as<bool>();
    credit.statements.push_back(number_in(row[6]));
    credit.forms.emplace_back(row[7].c_str());
    credit.closed_until = std::max(credit.closed_until, row[8].as<DayNumber>());
  }
  return credits;
}

struct CreditsOfOwner {
  std::vector<LeftItem*> open;
  std::vector<std::int64_t> funded;  // lines
};

void read_fundings(StatementWork& work, const std::string& account, AccountId owner, int tolerance_days,
                   CreditsOfOwner& credits) {
  const DayNumber first_day = std::ranges::min(credits.open, {}, &LeftItem::day)->day - tolerance_days;
  for (const auto& row :
       work.run(fmt::format(fundings_by_lines, date_of("$3")), account, to_string(owner.uuid), first_day)) {
    if (!row[2].as<bool>()) {
      credits.funded.push_back(number_in(row[0]));
      continue;
    }
    for (LeftItem* line : credits.open)
      if (line->beneficiary.funded == Beneficiary::Funded::by_statement &&
          same_reference(row[1].c_str(), line->reference))
        line->beneficiary.funded = Beneficiary::Funded::taken_back;
  }
}
}  // namespace

void find_rival_credits(StatementWork& work, const Account& account, const ReconciliationRule& rule,
                        Leftovers& left) {
  std::map<AccountId, CreditsOfOwner> owners;
  std::vector<std::int64_t> lines;
  for (LeftItem& item : left.items)
    if (item.name.of == ItemName::Of::line && item.beneficiary.account) {
      owners[item.beneficiary.account].open.push_back(&item);
      lines.push_back(item.name.id);
    }
  if (owners.empty()) return;
  const auto id = to_string(account.id.uuid);
  for (auto& [owner, credits] : owners) {
    read_fundings(work, id, owner, rule.tolerance_days, credits);
    lines.insert(lines.end(), credits.funded.begin(), credits.funded.end());
  }
  const auto known = read_credits(work, id, lines);
  for (const auto& [owner, credits] : owners) {
    std::vector<NamingCredit> all;
    for (const std::int64_t line : credits.funded)
      if (const auto found = known.find(line); found != known.end())
        all.emplace_back(found->second).has_funded = true;
    for (const LeftItem* line : credits.open) all.push_back(known.at(line->name.id));
    const auto rivals = rivals_among(all, rule.tolerance_days);
    for (LeftItem* line : credits.open)
      if (const auto rival = rivals.find(line->name.id); rival != rivals.end())
        line->beneficiary.rival = rival->second;
  }
}
}  // namespace settled
