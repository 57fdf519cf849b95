#include "tests/sim/sim_restore.hpp"

#include "domain/settlements/lost_payment.hpp"
#include "ledger/bank_reference.hpp"
#include "security/digest.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace settled::tests {
namespace {
constexpr const char* client_of_lost_orders = "carol";
Currency francs() { return *currency_from("XOF"); }
}  // namespace

SimRestore::SimRestore(VirtualActors& world, SimProcess& process, SimClients& clients, MemoryBooks& books)
    : world_(world), process_(process), clients_(clients), books_(books) {
  const OpenAccount open{
      "ops", {.kind = AccountKind::wallet, .phone = PhoneNumber(221773000001), .currency = francs()}};
  wallet_ = world_.ask<AccountChanged>(process_.ledger(), open).account.id;
  true_balance_ = 500;
  fund(true_balance_, "before the backup");
  world_.advance(std::chrono::seconds(1));

  process_.kill();
  books_.restored_at = world_.wall()();
  process_.start();
  for (std::int64_t n = world_.chance().between(1, 4); n > 0; --n) lose_payment("lost" + std::to_string(n));
  answer_questions();
}

void SimRestore::fund(std::int64_t amount, const std::string& key) {
  world_.ask<AccountChanged>(
      process_.ledger(),
      FundAccount{.caller = "ops", .idempotency_key = key, .account = wallet_, .amount = {amount, francs()}});
}

void SimRestore::lose_payment(const std::string& key) {
  auto& chance = world_.chance();
  const bool comes_in = chance.per_mille(600);
  const Party own{.account = wallet_}, other{.phone = PhoneNumber(2250512345678)};
  const SettlementOrder order{.obligation_id = key,
                              .payer = comes_in ? other : own,
                              .payee = comes_in ? own : other,
                              .amount = {chance.between(1, 20), francs()},
                              .flow = comes_in ? Flow::collection : Flow::disbursement};
  const auto reference = bank_reference_of(client_of_lost_orders, key);
  lost_.insert(reference);
  process_.settings().bank->execute(reference, order.amount, comes_in ? "" : "MTN-CI");
  true_balance_ += comes_in ? order.amount.minor : -order.amount.minor;
  if (comes_in && chance.per_mille(500)) {
    fund(order.amount.minor, "by hand " + key);
    booked_.insert(reference);
  }
  const auto wish = clients_.wish(client_of_lost_orders, {.idempotency_key = key, .order = order});
  world_.after(std::chrono::microseconds(chance.between(0, 5'000'000)),
               [this, wish] { clients_.send({wish}); });
}

void SimRestore::answer_questions() {
  world_.after(std::chrono::seconds(5), [this] { answer_questions(); });
  if (!process_.runs()) return;
  Records records;
  for (const Record& record : books_.records) records.add(record);
  for (const auto& [id, row] : books_.settlements) {
    if (!awaits_booked_parts(row.settlement) || booked_parts(records, id)) continue;
    const std::string kind(lost_payment_type.name), name = id.text();
    if (const Record* proposal = records.proposed(kind, name)) {
      const Digest shown = sha256(shown_text(*proposal, records));
      caf::anon_send(process_.ledger(), DecideRecord{Caller::a_person("kofi"), kind, name, true, shown, ""});
      continue;
    }
    const auto* value = booked_.contains(row.settlement->reference)
                            ? R"({"amount_booked":true,"fee_booked":false})"
                            : R"({"amount_booked":false,"fee_booked":false})";
    caf::anon_send(
        process_.ledger(),
        ChangeRecord{.caller = Caller::a_person("awa"), .kind = kind, .name = name, .value = value});
  }
}

std::string SimRestore::wrong_at_the_end() const {
  const auto was_sent = [this](const std::string& reference) {
    return process_.settings().bank->records().at(reference).sends > 0;
  };
  if (const auto sent = std::ranges::find_if(lost_, was_sent); sent != lost_.end())
    return "the lost payment " + *sent + " was sent again";
  std::int64_t refunded = 0;
  for (const auto& [id, row] : books_.settlements)
    if (lost_.contains(row.settlement->reference)) refunded += row.settlement->refunded;
  const auto balance = books_.accounts.at(wallet_).balance;
  if (balance == true_balance_ - refunded) return {};
  return "after the restore the wallet has " + std::to_string(balance) + " in place of " +
         std::to_string(true_balance_ - refunded);
}

}  // namespace settled::tests
