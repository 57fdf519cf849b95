#include "runtime/process/sandbox_connectors.hpp"

#include "connectors/at_money/at_money.hpp"
#include "connectors/bank_files/file_types.hpp"
#include "connectors/mtn_momo/mtn_momo.hpp"
#include "connectors/rest_bank/rest_bank.hpp"
#include "connectors/telecel_cash/telecel_cash.hpp"

#include <utility>

namespace settled {
namespace {
using namespace std::chrono_literals;

ConnectorConfig sandbox_connector(std::string name, std::string type, std::vector<std::string> banks,
                                  std::any own) {
  ConnectorConfig out{
      .name = std::move(name), .type = std::move(type), .own = std::move(own), .banks = std::move(banks)};
  out.priority = 0;  // It never stands in for a real bank.
  // The sandbox decides at once. With short limits, developers do not have to wait.
  out.not_found_final_after = 2s;
  out.send_timeout = out.inquiry_timeout = 5s;
  return out;
}
}  // namespace

std::vector<ConnectorConfig> sandbox_connectors(const std::string& url, const std::string& user,
                                                const std::string& key) {
  const Secret secret("", key);
  RestBankSettings bank;
  bank.base_url = url;
  bank.key_id = user;
  bank.secret = secret;

  MtnMomoSettings mtn;
  mtn.base_url = url + "/mtn";
  mtn.collection = mtn.disbursement = {secret, user, secret};

  AtMoneySettings at;
  at.base_url = url + "/at";
  at.client_id = user;
  at.client_secret = at.pin = secret;

  TelecelCashSettings telecel;
  telecel.base_url = url + "/telecel";
  telecel.api_key = secret;
  telecel.service_provider_code = user;

  FileBankSettings files;
  files.transport.url = url + "/files";
  files.payouts.bank = "SANDSNDA";
  files.holder = {.name = "Settled Sandbox", .town = "Dakar", .country = "SN"};
  files.holder.bic = "SETLSNDA";
  files.rules = {
      .gathering = {.wait = 500ms}, .refuses_duplicates = true, .ask_after = 30s, .poll_every = 2s};

  // MTN-SE has MTN's test numbers. It is used only if a record of the type `operator` describes it.
  return {sandbox_connector("sandbox", "rest_bank", {"*"}, bank),
          sandbox_connector("mtn_momo", "mtn_momo", {"MTN-GH", "MTN-CI", "MTN-SE"}, mtn),
          sandbox_connector("at_money", "at_money", {"AT-GH"}, at),
          sandbox_connector("telecel_cash", "telecel_cash", {"TELECEL-GH"}, telecel),
          sandbox_connector("sandbox_files", "iso20022", {"*"}, files)};
}
}  // namespace settled
