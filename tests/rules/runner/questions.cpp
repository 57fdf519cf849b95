// What a table asks. Each answer comes from the store or from a bank, and never from an actor's memory.
#include "tests/rules/runner/verbs.hpp"

namespace settled::tables {
namespace {
Found or_none(Found found) {
  if (found.words.empty()) found.words = "none";
  return found;
}

Found balance(Scene& scene, Arguments& in) {
  const auto which = in.word("an account, or a kind of account");
  const auto kind = account_kind_from(which);
  const AccountId id = kind ? AccountId{} : scene.account(which);
  std::int64_t sum = 0, held = 0;
  for (const Account& one : scene.store.accounts())
    if (one.kind == kind || one.id == id) {
      sum += one.balance;
      held += one.held;
    }
  return {std::to_string(sum) + (held == 0 ? "" : " held " + std::to_string(held))};
}

Found payment_states(Scene& scene, Arguments&) { return or_none(states_of(scene.store.payments())); }

Found payout_outcome(Scene& scene, Arguments& in) {
  const PayoutId id = scene.payment(in).settlement().order.payout.id;
  PayoutView parts = scene.store.payments();
  std::erase_if(parts, [&](const SliceView& one) { return one.settlement().order.payout.id != id; });
  return {std::string(to_string(payout_state(parts))) + ' ' + std::string(to_string(outcome_of(parts)))};
}

Found returned_amount(Scene& scene, Arguments& in) {
  return {std::to_string(scene.payment(in).settlement().returned)};
}

Found statuses_in_files(Scene& scene, Arguments&) {
  Found found;
  for (const SliceView& one : scene.store.payments()) {
    append(found.words, one.filed.file ? to_string(one.filed.status) : "-");
    if (one.filed.file && !one.filed.code.empty()) found.words += '/' + one.filed.code;
  }
  return or_none(found);
}

Found dead_letters(Scene& scene, Arguments&) {
  Found found;
  for (const SettlementId id : scene.store.dead_letters()) append(found.words, id.text());
  return or_none(found);
}

Found facts(Scene& scene, Arguments& in) {
  Found found;
  for (const PaymentFact& fact : scene.store.facts_of(scene.payment(in).settlement().id))
    append(found.words, std::string(to_string(fact.kind)) + ' ' + std::to_string(fact.amount));
  return or_none(found);
}

Found open_breaks(Scene& scene, Arguments& in) {
  auto open = scene.store.open_breaks();
  if (const auto name = in.option("of"); !name.empty())
    std::erase_if(
        open, [id = scene.payment(name).settlement().id](const BreakView& one) { return one.payment != id; });
  std::ranges::sort(open, {}, [](const BreakView& one) { return std::tie(one.kind, one.amount); });
  Found found;
  for (const BreakView& one : open) {
    append(found.words, one.amount == 0 ? one.kind : one.kind + ' ' + std::to_string(one.amount));
    append(found.sentence, one.detail);
  }
  return or_none(found);
}

Found executed_amounts(Scene& scene, Arguments&) {
  Found found;
  for (const BankRail& rail : scene.service.rails())
    for (const BankEffect& one : rail.bank.executed) append(found.words, std::to_string(one.amount));
  return or_none(found);
}

Found files_received(Scene& scene, Arguments& in) {
  return {std::to_string(scene.rail(in).bank.files.size())};
}

Found recalls_received(Scene& scene, Arguments& in) {
  if (!scene.store.is_postgresql()) throw std::runtime_error(needs_postgresql);
  return {std::to_string(scene.rail(in).bank.recalls)};
}

Found not_yet_debited(Scene& scene, Arguments& in) {
  Total sum = 0;
  for (const OpenMoney& items : scene.store.open_money(scene.account(scene.rail(in).bic)))
    if (!items.is_at_bank && items.owed < 0) sum -= items.owed;
  return {std::to_string(static_cast<std::int64_t>(sum))};
}

/// The comparison is a question too: if it still opens a break or books something, the books did not agree.
Found agreement_with_bank(Scene& scene, Arguments& in) {
  const BankRail& rail = scene.rail(in);
  const Reconcile request{.account = scene.account(rail.bic)};
  const auto report = scene.service.ask<ReportsFound>(scene.service.reconciler(), request).reports.at(0);
  const auto accounts = scene.store.accounts();
  const auto ours = std::ranges::find(accounts, request.account, &Account::id)->balance;
  const auto breaks = open_breaks(scene, in).words;
  const auto unexplained = report.proof.unexplained();
  const bool agrees = breaks == "none" && ours == rail.bank.balance && report.unmatched_lines == 0 &&
                      report.unmatched_entries == 0 && unexplained == 0;
  return {agrees ? "agrees" : "differs",
          "breaks: " + breaks + "; our balance: " + std::to_string(ours) +
              "; the bank's: " + std::to_string(rail.bank.balance) +
              "; unmatched lines: " + std::to_string(report.unmatched_lines) +
              "; unmatched entries: " + std::to_string(report.unmatched_entries) +
              "; unexplained: " + (unexplained ? std::to_string(*unexplained) : "unknown")};
}
}  // namespace

std::vector<Verb> questions() {
  return {{"balance", balance},
          {"payments", payment_states},
          {"outcome", payout_outcome},
          {"returned", returned_amount},
          {"in files", statuses_in_files},
          {"dead letters", dead_letters},
          {"facts", facts},
          {"breaks", open_breaks},
          {"executed", executed_amounts},
          {"files received", files_received},
          {"recalls received", recalls_received},
          {"not debited", not_yet_debited},
          {"reconciliation", agreement_with_bank}};
}
}  // namespace settled::tables
