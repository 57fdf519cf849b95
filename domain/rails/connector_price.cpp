#include "domain/rails/connector_price.hpp"

#include "domain/bank.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"

#include <algorithm>

namespace settled {
namespace {
ConnectorPrices::Row row_from(const JsonValue& value, const std::string& pointer,
                              std::vector<Refusal>& problems) {
  JsonFields fields(value, pointer, names_of(record_fields::price), problems);
  ConnectorPrices::Row row{.bank = fields.text("bank", false, 20)};
  if (const auto direction = fields.text("for", false, 10); direction == "collect" || direction == "pay")
    row.collects = direction == "collect";
  else if (!direction.empty())
    fields.refuse_word("for", direction, verbatim("collect, pay"));
  const auto code = fields.text("currency", true, 3);
  if (auto currency = currency_from(code))
    row.schedule = {.currency = *currency, .bands = {fee_band_from(fields, *currency)}, .rounds_up = true};
  else if (!code.empty())
    fields.refuse("currency", std::move(currency.refusal()));
  return row;
}

std::vector<ConnectorPrices::Row> rows_from(const JsonValue& value, std::vector<Refusal>& problems) {
  std::vector<ConnectorPrices::Row> rows;
  JsonFields fields(value, "", names_of(record_fields::connector_price), problems);
  if (const JsonValue* all = fields.find("prices", true, JsonKind::array))
    for (const JsonValue& one : all->below)
      rows.push_back(row_from(one, "/prices/" + std::to_string(rows.size()), problems));
  return rows;
}
}  // namespace

// The ledger checks that the connector exists.
const RecordType connector_price_type{
    .name = "connector_price",
    .purpose = "what a bank or an operator may charge us for a payment",
    .check = [](const RecordCheck& check) { rows_from(check.value, check.problems); },
    .fields = record_fields::connector_price,
    .two_people = true};

ConnectorPrices::ConnectorPrices(const Records& records) {
  std::vector<Refusal> problems;
  for (const auto name : records.names(connector_price_type.name))
    for (const Record& one : records.history(connector_price_type.name, name))
      if (one.state == RecordState::in_force)
        versions_[one.name][one.valid_from] =
            one.removed() ? std::vector<Row>() : rows_from(json_value_from(one.value).value(), problems);
  ensure(problems.empty(), "a recorded price was checked");
}

std::int64_t ConnectorPrices::fee_for(const PricedPayment& payment) const {
  const auto versions = versions_.find(payment.connector);
  if (versions == versions_.end()) return 0;
  const auto later = versions->second.upper_bound(payment.ordered_at);
  if (later == versions->second.begin()) return 0;
  const std::vector<Row>& rows = std::prev(later)->second;
  const auto row = std::ranges::find_if(rows, [&](const Row& one) {
    return one.schedule.currency == payment.amount.currency &&
           payment.amount.minor <= one.schedule.bands.front().up_to.value_or(payment.amount.minor) &&
           one.collects.value_or(payment.collects) == payment.collects &&
           (one.bank.empty() || one_bank(one.bank, payment.bank));
  });
  return row == rows.end() ? 0 : fee_of(row->schedule, payment.amount.minor);
}

}  // namespace settled
