#include "connectors/registry.hpp"

#include "connectors/at_money/at_money.hpp"
#include "connectors/bank_files/file_types.hpp"
#include "connectors/mojaloop_sdk/mojaloop_sdk.hpp"
#include "connectors/mtn_momo/mtn_momo.hpp"
#include "connectors/on_us/on_us.hpp"
#include "connectors/pawapay/pawapay.hpp"
#include "connectors/pi_spi/pi_spi.hpp"
#include "connectors/rest_bank/rest_bank.hpp"
#include "connectors/telecel_cash/telecel_cash.hpp"

#include <algorithm>
#include <stdexcept>

namespace settled {

const std::vector<ConnectorType>& connector_types() {
  static const std::vector<ConnectorType> all{
      rest_bank_type(), on_us_type(),        mojaloop_sdk_type(), mtn_momo_type(),
      at_money_type(),  telecel_cash_type(), iso20022_type(),     swift_mt_type(),
      ach_file_type(),  statements_type(),   pawapay_type(),      pi_spi_type(),
  };
  return all;
}

const ConnectorType& connector_type(std::string_view name) {
  const auto& all = connector_types();
  const auto at =
      std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.schema.type == name; });
  if (at == all.end()) throw std::invalid_argument("there is no connector of the type " + std::string(name));
  return *at;
}

const std::vector<ConnectorSchema>& connector_schemas() {
  static const auto all = [] {
    std::vector<ConnectorSchema> schemas;
    for (const auto& one : connector_types()) schemas.push_back(one.schema);
    return schemas;
  }();
  return all;
}

}  // namespace settled
