#include "domain/books/trial_balance.hpp"

#include "domain/input.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
constexpr std::string_view the_chart = "default";

bool is_account_number(std::string_view text) {
  constexpr std::size_t size_max = 20;
  return !text.empty() && text.size() <= size_max &&
         std::isalnum(static_cast<unsigned char>(text.front())) != 0 &&
         std::ranges::all_of(text,
                             [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '-'; });
}

void check_chart(const RecordCheck& check) {
  if (check.name != the_chart)
    check.problems.push_back({Errc::invalid_value, input::record_name,
                              say("not_allowed", excerpt(check.name)), verbatim(std::string(the_chart))});
  JsonFields fields(check.value, "", names_of(record_fields::chart), check.problems);
  const JsonValue* accounts = fields.find("accounts", true, JsonKind::object);
  if (!accounts) return;
  for (const JsonValue& one : accounts->below)
    if (!account_kind_from(one.name) && !AccountId::from(one.name))
      fields.refuse_word("accounts", one.name, say_books("account_or_kind", all_account_kinds));
    else if (!is_account_number(one.text))
      fields.refuse_word("accounts/" + one.name, one.text, say_books("chart_number"));
}
}  // namespace

void Turnover::add_entry(AccountKind kind, std::int64_t amount, std::int64_t balance_after) {
  if (amount > 0)
    debits += amount;
  else
    credits -= amount;
  if (of_a_customer(kind))
    overdrawn += std::min<Total>(0, Total{balance_after} + amount) - std::min<Total>(0, balance_after);
}

std::optional<Days> days_of_period(std::string_view period) {
  if (const auto day = date_from(period)) return Days{*day, *day};
  const auto first = date_from(std::string(period) + "-01");
  if (!first) return std::nullopt;
  const std::chrono::year_month_day date(*first);
  return Days{*first, Date(date.year() / date.month() / std::chrono::last)};
}

const RecordType chart_type{.name = "chart",
                            .purpose = "the numbers of our accounts in the institution's chart of accounts",
                            .check = check_chart,
                            .fields = record_fields::chart,
                            .changed_with = Scope::reconciliation_write};

Chart::Chart(const Records& records, Micros now) {
  const Record* record = records.in_force(chart_type.name, the_chart, now);
  if (!record) return;
  const auto value = json_value_from(record->value).value();
  for (const JsonValue& one : value.member("accounts")->below) numbers_[one.name] = one.text;
}

std::string Chart::number_of(const LedgerAccount& account) const {
  auto found = account.id ? numbers_.find(account.id.text()) : numbers_.end();
  if (found == numbers_.end()) found = numbers_.find(to_string(account.kind));
  return found == numbers_.end() ? "" : found->second;
}

std::string Chart::path_of(const LedgerAccount& account) const {
  auto path = number_of(account);
  path.append(path.empty() ? "" : ":").append(to_string(account.kind));
  return account.id ? path + ':' + account.id.text() : path;
}

AccountClass class_of(AccountKind kind) {
  using enum AccountKind;
  switch (kind) {
    case nostro:
    case treasury:
    case clearing:
    case own_transit:
    case debt:
      return AccountClass::asset;
    case fee:
    case income:
      return AccountClass::revenue;
    case cost:
      return AccountClass::expense;
    case equity:
      return AccountClass::equity;
    case wallet:
    case vostro:
    case transit:
    case suspense:
    case tax:
      break;
  }
  return AccountClass::liability;
}

std::vector<std::pair<LedgerAccount, TrialBalance::Row>> TrialBalance::in_chart_order() const {
  std::vector<std::pair<LedgerAccount, Row>> all(rows.begin(), rows.end());
  std::ranges::stable_sort(all, {}, [this](const auto& one) {
    const auto number = chart.number_of(one.first);
    return std::tuple(one.first.currency, number.empty(), number);
  });
  return all;
}

std::map<Currency, TrialBalance::Row> TrialBalance::totals() const {
  std::map<Currency, Row> all;
  for (const auto& [account, row] : rows) {
    Row& total = all[account.currency];
    total.opening += row.opening;
    total.debits += row.debits;
    total.credits += row.credits;
  }
  return all;
}

std::vector<std::string> TrialBalance::gaps() const {
  std::vector<std::string> all;
  for (const auto& [account, row] : rows)
    if (chart.exists() && chart.number_of(account).empty() &&
        std::ranges::count(all, chart.path_of(account)) == 0)
      all.push_back(chart.path_of(account));
  return all;
}

TrialBalance trial_balance_of(const DaySums& sums, Days days) {
  TrialBalance balance{days};
  for (const auto& [key, turnover] : sums) {
    auto& row = balance.rows[key.second];
    if (key.first < days.first) {
      row.opening += turnover.debits - turnover.credits;
    } else {
      row.debits += turnover.debits;
      row.credits += turnover.credits;
    }
  }
  std::erase_if(balance.rows, [](const auto& one) {
    return one.second.opening == 0 && one.second.debits == 0 && one.second.credits == 0;
  });
  return balance;
}

std::vector<PostedJournal> journals_by_day(const DaySums& sums) {
  std::vector<PostedJournal> all;
  for (const auto& [key, turnover] : sums) {
    const auto& [day, account] = key;
    const auto id = to_string(day) + '-' + std::string(account.currency.code());
    if (all.empty() || all.back().id != id) all.push_back({day, id, "day"});
    for (const Total amount : {turnover.debits, -turnover.credits})
      if (amount != 0) all.back().lines.push_back({account, {}, amount});
  }
  return all;
}
}  // namespace settled
