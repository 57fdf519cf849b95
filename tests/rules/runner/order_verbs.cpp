// What clients order. Each verb sends the message that its use case in api/ sends.
#include "domain/payouts/beneficiary.hpp"
#include "domain/settlements/allowed.hpp"
#include "security/digest.hpp"
#include "tests/rules/runner/verbs.hpp"

namespace settled::tables {
namespace {
/// Returns the id of the payout, or of any other payment.
Found submit(Scene& scene, SettlementOrder order, const std::string& key, SettlementId earlier_try = {}) {
  const NewSettlement fresh{.idempotency_key = key,
                            .request_digest = sha256(key),
                            .order = std::move(order),
                            .trace_id = std::string(32, 'a'),
                            .earlier_try = earlier_try};
  const auto answer =
      scene.service.ask<Submissions>(scene.service.intake(), SubmitSettlements{requester(), {fresh}});
  const Submission& result = answer.results.at(0);
  expect_accepted(result.refusal);
  const Settlement& s = result.settlement;
  return {.id = s.order.payout.id && !s.order.parent ? s.order.payout.id.text() : s.id.text()};
}

/// Returns the states of that payment, or of all parts of that payout.
Found states_of_order(Scene& scene, const Found& ordered) {
  auto all = scene.store.payments();
  std::erase_if(all, [&](const SliceView& one) {
    return one.settlement().id.text() != ordered.id && one.settlement().order.payout.id.text() != ordered.id;
  });
  Found found = states_of(all);
  found.id = ordered.id;
  return found;
}

/// What the line leaves out stays.
void read_beneficiary(Arguments& in, Party& payee) {
  const auto iban = party_id_from(IdType::IBAN, in.option("to", payee.id.id));
  if (!iban) throw std::runtime_error(iban.refusal().detail.in(Lang::en));
  payee = {.bank = in.option("bank", payee.bank), .id = *iban, .name = in.option("name", payee.name)};
}

Found order_payout(Scene& scene, Arguments& in) {
  SettlementOrder order{.obligation_id = in.option("reference"),
                        .payer = {.account = scene.account(in.word("an account"))},
                        .payee = {.bank = "DAKRSNDA",
                                  .id = {IdType::IBAN, "SN08SN0100152000048500003035"},
                                  .name = "Aïssatou Ndiaye"},
                        .purpose = in.option("purpose"),
                        .flow = Flow::payout_slice,
                        .allow_repeat = in.flag("again"),
                        .payout = {.has_usual_method = true}};
  if (in.flag("urgent")) order.priority = Priority::URGENT;
  order.amount = xof(in.amount());
  read_beneficiary(in, order.payee);
  order.method = usual_method(order);
  return submit(scene, std::move(order), scene.unique());
}

Found order_between_banks(Scene& scene, Arguments& in) {
  SettlementOrder order{.obligation_id = in.word("an obligation"),
                        .payer = {.bank = in.word("the payer's BIC")},
                        .payee = {.bank = in.word("the payee's BIC")},
                        .amount = xof(in.amount())};
  return submit(scene, std::move(order), scene.unique());
}

Found order_transfer(Scene& scene, Arguments& in) {
  const auto wallet = [&](const char* what) {
    const auto accounts = scene.store.accounts();
    return Party{.phone = std::ranges::find(accounts, scene.account(in.word(what)), &Account::id)->phone};
  };
  SettlementOrder order{.payer = wallet("the payer"),
                        .payee = wallet("the payee"),
                        .amount = xof(in.amount()),
                        .flow = Flow::transfer};
  return submit(scene, std::move(order), scene.unique());
}

Found replay(Scene& scene, Arguments& in) {
  const Settlement dead = scene.payment(in).settlement();
  SettlementOrder order = dead.order;
  order.parent = dead.id;
  order.payer = {.account = order.payer.account};
  order.tried.clear();
  order.settlement_date.clear();
  read_beneficiary(in, order.payee);
  return submit(scene, std::move(order), "replay " + dead.id.text());
}

Found retry(Scene& scene, Arguments& in) {
  Settlement ended = scene.payment(in).settlement();
  expect_accepted(cannot_retry(ended).value_or(Refusal{}));
  ended.order.settlement_date.clear();
  return submit(scene, ended.order, "retry-" + ended.id.text(), ended.id);
}

Found dismiss(Scene& scene, Arguments& in) {
  const CancelSettlement request{requester(), scene.payment(in).settlement().id, "paid in cash", true};
  expect_accepted(scene.service.ask<ActionAnswered>(scene.service.intake(), request).refusal);
  return {};
}
}  // namespace

std::vector<Verb> order_verbs() {
  return {{"payout", order_payout, states_of_order},
          {"order", order_between_banks, states_of_order},
          {"transfer", order_transfer, states_of_order},
          {"replay", replay, states_of_order},
          {"retry", retry, states_of_order},
          {"dismiss", dismiss}};
}
}  // namespace settled::tables
