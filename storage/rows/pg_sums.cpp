#include "storage/rows/pg_sums.hpp"

#include <pqxx/pqxx>

namespace settled {

std::string decimal(std::string minor, Currency currency) {
  if (minor.starts_with('-')) return '-' + decimal(minor.substr(1), currency);
  const auto decimals = static_cast<std::size_t>(currency.exponent());
  if (decimals == 0) return minor;
  if (minor.size() <= decimals) minor.insert(0, decimals + 1 - minor.size(), '0');
  return minor.insert(minor.size() - decimals, 1, '.');
}

std::string sum_up(const std::string& of, const std::string& connector, const std::string& source,
                   std::int64_t most) {
  return "select what, rail, currency, count(*), sum(amount), sum(count(*)) over () > " +
         std::to_string(most) + " from (select " + of + " as what, " + connector +
         " as rail, currency, amount from " + source + " limit " + std::to_string(most + 1) +
         ") counted group by 1, 2, 3 order by 2, 3, 1";
}

GroupSums sums_of(const pqxx::result& rows) {
  GroupSums sums;
  for (const auto& row : rows) {
    sums.more = row[5].as<bool>();
    if (row[2].is_null()) {
      sums.without_amount += row[3].as<std::int64_t>();
      continue;
    }
    const auto currency = currency_from(row[2].c_str());
    ensure(static_cast<bool>(currency), "a recorded currency is one that we know");
    sums.rows.push_back({.of = row[0].c_str(),
                         .connector = row[1].c_str(),
                         .currency = *currency,
                         .count = row[3].as<std::int64_t>(),
                         .amount = decimal(row[4].c_str(), *currency)});
  }
  return sums;
}
}  // namespace settled
