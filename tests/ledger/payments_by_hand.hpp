// A ledger in memory with two operators of wallets and a shop, led by hand.
#pragma once
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

namespace settled::tests {
inline const Currency ghs = *currency_from("GHS");
inline const PhoneNumber ama{233241234567}, kwame{233201234567};  // their numbers began at MTN and at Telecel

struct Payments : LedgerByHand {
  std::vector<WalletRail> rails{{.connector = "mtn", .operators = {"MTN-GH"}},
                                {.connector = "telecel", .operators = {"TELECEL-GH"}}};
  AccountId mtn, telecel, shop;
  std::vector<std::string> full_rails;

  Payments() {
    settings.wallet_rails = [this] { return rails; };
    restart();
    mtn = opened({.kind = AccountKind::nostro, .bank = "MTN-GH", .currency = ghs}, 10'000);
    telecel = opened({.kind = AccountKind::nostro, .bank = "TELECEL-GH", .currency = ghs}, 10'000);
    shop = opened({.kind = AccountKind::wallet, .phone = PhoneNumber(233551112223), .currency = ghs}, 0);
  }
  AccountId opened(Account account, std::int64_t minor) {
    const auto answer =
        book.accounts.open_account({id()}, {.caller = "ops", .account = std::move(account)}, batch);
    BOOST_REQUIRE_MESSAGE(answer.refusal.code == Errc::ok, answer.refusal.detail.in(Lang::en));
    commit();
    if (minor > 0) {
      FundAccount funding{.caller = "ops", .account = answer.account.id, .amount = {minor, ghs}};
      funding.idempotency_key = to_string(id());
      BOOST_REQUIRE(book.accounts.fund(funding, batch).refusal.code == Errc::ok);
      commit();
    }
    return answer.account.id;
  }
  void set(const std::string& kind, const std::string& name, const std::string& value) {
    disk.records.push_back({.kind = kind, .name = name, .version = 1, .value = value, .valid_from = 1});
    restart();
  }
  Submission send(SettlementOrder order, const SettlementPtr& original = {}) {
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "any", .full_rails = full_rails};
    order.obligation_id = "order 7";
    item.order.order = std::move(order);
    item.order.idempotency_key = to_string(item.id.uuid);
    auto answer = book.orders.open("app", item, batch, original);
    commit();
    return answer;
  }
  SettlementPtr taken(const Submission& answer) {
    BOOST_REQUIRE_MESSAGE(answer.kind == Submission::Kind::accepted, answer.refusal.detail.in(Lang::en));
    return answer.settlement;
  }
  SettlementPtr collect(std::int64_t minor, PhoneNumber from = ama) {
    return taken(send({.payer = {.phone = from},
                       .payee = {.account = shop},
                       .amount = {minor, ghs},
                       .flow = Flow::collection}));
  }
  Submission pay(std::int64_t minor, PhoneNumber to = ama) {
    return send({.payer = {.account = shop},
                 .payee = {.phone = to},
                 .amount = {minor, ghs},
                 .flow = Flow::disbursement});
  }
  SettlementPtr transfer(std::int64_t minor) {
    return taken(send({.payer = {.phone = ama},
                       .payee = {.phone = kwame},
                       .amount = {minor, ghs},
                       .flow = Flow::operator_collection}));
  }
  Submission refund(const SettlementPtr& payment, std::int64_t minor) {
    return send({.amount = {minor, ghs}, .flow = Flow::repayment, .parent = payment->id},
                disk.settlements.at(payment->id).settlement);
  }
  /// The operator has answered. Returns what the same commit has opened.
  SettlementPtr ends(const SettlementPtr& s, bool paid, bool try_elsewhere = false) {
    AdvanceSettlement step{.id = s->id, .path = {Event::reject}, .failure_code = "bank_refused"};
    step.attempt.answer.try_elsewhere = try_elsewhere;
    if (paid) step.path = {Event::confirm, Event::confirm};
    const auto found = book.steps.advance(step, batch);
    BOOST_REQUIRE(found && found->advanced);
    commit();
    return found->next;
  }
  /// The customer did not approve it in time.
  void abandoned(const SettlementPtr& s) {
    BOOST_REQUIRE(book.steps.advance({.id = s->id, .path = {Event::accept}}, batch)->advanced);
    commit();
    BOOST_REQUIRE(
        book.steps.advance({.id = s->id, .path = {Event::abandon}, .failure_code = "expired"}, batch)
            ->advanced);
    commit();
  }
  SettlementPtr comes_late(const SettlementPtr& s) { return hears_late(s, Outcome::completed); }
  std::int64_t balance(AccountId account) const { return disk.accounts.at(account).balance; }
  std::int64_t house_balance(AccountKind kind) const {
    std::int64_t sum = 0;
    for (const auto& [id, account] : disk.accounts)
      if (account.kind == kind) sum += account.balance;
    return sum;
  }
  std::string_view state_of(const SettlementPtr& payment) const {
    std::vector<Settlement> legs;
    for (const auto& [id, row] : disk.settlements) {
      const SettlementId parent = row.settlement->order.parent;
      const bool follows =
          std::any_of(legs.begin(), legs.end(), [&](const auto& leg) { return leg.id == parent; });
      if (follows || row.settlement->id == payment->id) legs.push_back(row.settlement);
    }
    return payment_state(legs);
  }
};
}  // namespace settled::tests
