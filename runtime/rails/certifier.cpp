#include "runtime/rails/certifier.hpp"

#include "connectors/certification/certification.hpp"
#include "connectors/certification/file_certification.hpp"
#include "domain/bank.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/written/written_amount.hpp"
#include "domain/written/written_phone.hpp"
#include "storage/connectors/connector_registry.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/catalogue/decisions.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
std::optional<Refusal> why_not_certified(const CertifierSettings& settings, const std::string& name,
                                         const RailPtr& rail) {
  if (!rail || rail->removed)
    return Refusal{Errc::not_found, "path:name", say_decision("no_such_connector", name)};
  if (!rail->connector || rail->rule.terms.only_reads)
    return Refusal{Errc::illegal_transition, "path:name", say_connector("nothing_to_certify", name)};

  // The file sender of an active connector would take the answers.
  if (rail->config.status != ConnectorStatus::testing &&
      (rail->setup.source != ConnectorSource::sandbox || rail->capability.takes_files))
    return Refusal{Errc::connector_in_use, "path:name", say_connector("not_for_testing", name),
                   say_connector("a_test_connector")};
  if (settings.real_money && was_live(settings.database, rail->address))
    return Refusal{Errc::connector_in_use, "path:name", say_connector("address_was_live", name),
                   say_connector("a_test_connector")};
  if (!rail->setup.trouble.empty())
    return Refusal{Errc::illegal_transition, "path:name", rail->setup.trouble};
  return std::nullopt;
}

/// Only for the sandbox: anywhere else, a person may have this number.
PhoneNumber invented_number(const Operator& one) {
  auto digits = '+' + one.country + (one.prefixes.empty() ? "27" : one.prefixes.front());
  for (const char digit : std::string_view("1234567812"))
    if (const auto phone = phone_from(digits += digit)) return *phone;
  return {};
}

Result<SettlementOrder> as_test_payout(SettlementOrder order, const CertifyConnector& request,
                                       const RailRule& rule, bool at_sandbox) {
  if (!at_sandbox && (request.account.empty() || request.payee.empty()))
    return Refusal{Errc::missing_field, "/account", say_channel("test_accounts")};
  if (const auto bic = bic_from(order.payee.bank); !bic) return about_field("/bank", bic.refusal());
  const auto payee = bank_account_from(request.payee.empty() ? "00123456789" : request.payee),
             ours = bank_account_from(request.account);
  if (!payee) return about_field("/payee", payee.refusal());
  if (!ours && !request.account.empty()) return about_field("/account", ours.refusal());
  const auto number =
      ours ? request.account
           : "SBX-" + rule.terms.payouts.bank + '-' + std::string(order.amount.currency.code());
  order.flow = Flow::payout_slice;
  order.purpose = "Test";
  order.payer = {.id = ours && ours->type == IdType::IBAN ? *ours : PartyId{IdType::ACCOUNT_ID, number}};
  order.payee = {.bank = order.payee.bank, .id = *payee, .name = "Bénéficiaire d'essai"};
  order.payout.address = PostalAddress{.town = "Test", .country = country_of_account(order)}.stored();
  if (auto objection = rule.terms.objection(order)) return std::move(*objection);
  return order;
}

Result<SettlementOrder> test_order(const CertifyConnector& request, const RailRule& rule,
                                   const std::vector<Operator>& operators, bool at_sandbox) {
  SettlementOrder order{.obligation_id = "certification",
                        .settlement_date = rfc3339(wall_time()).substr(0, 10)};
  const std::string bank = !request.bank.empty()       ? request.bank
                           : rule.banks.front() != "*" ? rule.banks.front()
                                                       : "TESTSND0";
  if (const auto known = bank_or_operator_from(bank); !known) return about_field("/bank", known.refusal());
  const auto its =
      std::find_if(operators.begin(), operators.end(), [&](const Operator& one) { return one.code == bank; });
  const auto currency = currency_from(!request.currency.empty() ? request.currency
                                      : its != operators.end()  ? its->currency.code()
                                                                : "XOF");
  if (!currency) return about_field("/currency", currency.refusal());
  const auto amount = positive_amount(request.amount.empty() ? "100" : request.amount, *currency);
  if (!amount) return about_field("/amount", amount.refusal());
  order.amount = *amount;
  if (!rule.wallets) {
    order.payer.bank = request.from_bank.empty() ? "TESTCIA0" : request.from_bank;
    order.payee.bank = bank;
    if (!rule.methods.empty()) order.method = rule.methods.front();
    return rule.terms.takes_files ? as_test_payout(order, request, rule, at_sandbox) : order;
  }
  order.flow = rule.pays ? Flow::disbursement : Flow::collection;
  Party& wallet = outer_party(order);
  wallet = {bank, request.payee.empty() && at_sandbox && its != operators.end()
                      ? invented_number(*its)
                      : any_phone_from(request.payee)};
  if (rule.any_party && !wallet.phone)
    wallet.id = {IdType::ALIAS, request.payee.empty() && at_sandbox ? "test-alias" : request.payee};
  if (!wallet.phone && !wallet.id)
    return Refusal{Errc::invalid_value, "/payee", say_connector("no_test_payee", bank),
                   verbatim("+233241234567")};
  return order;
}

ConnectorDocument run_certification(const CertifierSettings& settings, const CertifyConnector& request) {
  const auto rail = settings.rails->find(request.name);
  if (auto refusal = why_not_certified(settings, request.name, rail)) return {.refusal = std::move(*refusal)};
  const TestSystem far_end(rail->http, rail->address);
  const auto order = test_order(request, rail->rule, settings.operators(), far_end.is_sandbox());
  if (!order) return {.refusal = order.refusal()};

  const CertificationPlan plan{*rail->connector, far_end, *order, settings.ids, settings.keep_going};
  auto earlier = json_value_from(last_certification(settings.database, request.name)).value_or(JsonValue{});
  if (text_of(earlier, "version") != std::to_string(rail->setup.version) ||
      text_of(earlier, "address") != rail->address ||
      text_of(earlier, "amount") != format_amount(order->amount.minor, order->amount.currency))
    earlier = {};
  auto [passed, json] = rail->connector->files() ? certify_files(plan, earlier) : certify(plan);
  json.text("connector", request.name)
      .text("type", rail->config.type)
      .number("version", rail->setup.version)
      .text("address", rail->address);
  json.text("amount", format_amount(order->amount.minor, order->amount.currency))
      .text("currency", order->amount.currency.code());
  const auto report = json.text("by", request.caller.client).text("at", rfc3339(wall_time())).done();
  if (settings.keep_going()) keep_certification(settings.database, request.name, report);
  caf::anon_send(settings.ledger,
                 NoteEvent{.kind = "connector.certification_ran",
                           .payload = JsonObject{}.text("name", request.name).flag("passed", passed).done(),
                           .caller = request.caller});
  return {report};
}

CertifierActor::behavior_type certifier(CertifierActor::pointer, const CertifierSettings& settings) {
  return {[settings](const CertifyConnector& request) -> caf::result<ConnectorDocument> {
    try {
      return run_certification(settings, request);
    } catch (const std::runtime_error& e) {
      return caf::make_error(caf::sec::runtime_error, std::string("database: ") + e.what());
    }
  }};
}
}  // namespace

CertifierActor spawn_certifier(caf::actor_system& system, const CertifierSettings& settings) {
  return system.spawn<caf::detached>(certifier, settings);
}
}  // namespace settled
