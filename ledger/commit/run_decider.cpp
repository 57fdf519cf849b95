#include "ledger/commit/run_decider.hpp"

#include "domain/bank.hpp"
#include "domain/nettings/gridlock.hpp"
#include "ledger/bank_reference.hpp"
#include "security/digest.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/orders.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <set>

namespace settled {
namespace {
NettingWindow window_of_orders(std::span<const Obligation> orders, Currency currency) {
  NettingWindow window{.currency = currency};
  for (const Obligation& one : orders) window.only.push_back(SettlementId::from(one.id).value());
  return window;
}

Caller with_second_person(Caller caller) {
  caller.seconded = true;
  return caller;
}

Refusal netting_has_changed() {
  return {Errc::digest_mismatch, "", say_netting("netting_has_changed"), say_netting("look_at_options")};
}
}  // namespace

void RunDecider::drop_orders_that_left() {
  const auto owed = run_.with_fate(NettingFate::owed);
  if (owed.empty()) return;
  run_.mark(owed, NettingFate::released);
  run_.mark(book_.netting.netting_window({window_of_orders(owed, run_.currency())}).obligations,
            NettingFate::owed);
}

Objection RunDecider::load(JournalId id, const std::string& reference) {
  auto found = store_.find_run(id, reference);
  if (!found) return Refusal{Errc::not_found, input::subject, say_netting("no_such_run")};
  run_ = std::move(*found);
  stored_ = progress_of(run_);
  const bool is_restored = run_.changed_at < run_.restored_at || is_being_restored_;
  if (run_.wait_until < now_ || is_restored) run_.wait_until = 0;
  if (run_.by_window) drop_orders_that_left();
  if (is_restored) stop_after_restore(run_);
  if (!run_.has_open_instruction()) return std::nullopt;
  const auto at_bank = run_.with_fate(NettingFate::at_bank);
  auto refusal = book_.netting.claimed(at_bank);
  if (!refusal) refusal = barred_at_bank(at_bank);
  if (refusal) run_.stop(refusal->detail.in(Lang::en));
  return std::nullopt;
}

void RunDecider::store() {
  if (progress_of(run_) == stored_) return;
  run_.changed_at = std::max(now_, run_.restored_at);
  book_.netting.record_run(run_, batch_.rows);
}

Funds RunDecider::funds_for(const NettingChoice& choice) const {
  return run_.at_a_bank() ? choice.funds
                          : funds_of(book_.netting.means_for(run_.obligations), run_.currency());
}

RunFound RunDecider::answer(Objection refusal) const {
  if (refusal) return {std::move(*refusal)};
  return {.run = run_,
          .funds = funds_for({}),
          .has_proposal =
              book_.records().records().proposed(netting_decision_type.name, run_.id.text()) != nullptr};
}

Objection RunDecider::barred_at_bank(std::span<const Obligation> chosen) const {
  NetAmounts banks = net_amounts(chosen);
  banks.merge(run_.legs_for({}));
  banks.try_emplace(run_.bank.bic);
  for (const auto& [bank, net] : banks)
    if (auto refusal = book_.netting.cannot_take_part(bank, run_.currency())) return refusal;
  return std::nullopt;
}

Objection RunDecider::find_settlement_bank() {
  SettlementBank& bank = run_.bank;
  if (bank.connector.empty()) return std::nullopt;
  const auto terms = book_.settings().terms_of(bank.connector);
  if (!terms->takes_nettings || (!bank.bic.empty() && !one_bank(bank.bic, terms->payouts.bank)))
    return Refusal{Errc::no_rail, "/settlement_bank/connector",
                   say_netting("takes_no_nettings", bank.connector), say_netting("iso_connector_or_sheet")};
  bank.bic = terms->payouts.bank;
  return std::nullopt;
}

Objection RunDecider::take_obligations(const BookNetting& request) {
  auto found = request.by_window
                   ? book_.netting.netting_window({request.window}, batch_.rows)
                   : NettingWindowFound{request.obligations, {}, decider_.netted_before(request)};
  if (found.refusal.code != Errc::ok) return found.refusal;
  if (auto refusal = run_.take(std::move(found.obligations))) return refusal;
  if (auto refusal = book_.netting.barred(request)) return refusal;
  if (run_.at_a_bank()) return find_settlement_bank();
  if (hold_) return hold_;
  for (const Funds funds = funds_for({}); const auto& [bank, net] : net_amounts(run_.obligations))
    if (!funds.contains(bank))
      return Refusal{Errc::unknown_bank, input::obligations,
                     say_account("no_vostro_in", bank, run_.currency().code()),
                     say_account("bank_with_vostro")};
  return std::nullopt;
}

Objection RunDecider::book(const std::vector<Obligation>& chosen, const Caller& caller) {
  BookNetting part{
      .caller = caller,
      .idempotency_key = "part " + std::to_string(run_.journals.size() + 1) + " of " + run_.reference,
      .by_window = run_.by_window,
      .of_a_run = true};
  if (run_.by_window)
    part.window = window_of_orders(chosen, run_.currency());
  else
    part.obligations = chosen;
  const NettingBooked booked = book_.netting.book_netting({book_.settings().ids()}, part, batch_.rows);
  if (booked.refusal.code != Errc::ok) return about_field("", booked.refusal);

  // From here on it cannot fail.
  for (const Settlement& s : booked.ended) batch_.stepped.insert(s.id);
  run_.mark(chosen, NettingFate::settled);
  run_.journals.push_back(booked.journal);
  return std::nullopt;
}

Result<NettingOutlook> RunDecider::checked(const NettingChoice& choice) {
  auto outlook = outlook_of(run_, choice, funds_for(choice));
  if (auto refusal = cannot_choose(run_, choice, outlook, now_)) return std::move(*refusal);
  if (choice.is_verdict() || choice.option == NettingOption::wait) return outlook;
  // An order that had failed before the run may have been paid since.
  if (auto refusal = run_.by_window ? Refusal{} : decider_.ordered_before({.obligations = outlook.settles});
      refusal.code != Errc::ok)
    return about_field("", std::move(refusal));
  if (auto refusal = book_.netting.claimed(outlook.settles)) return std::move(*refusal);
  if (choice.option == NettingOption::release && run_.at_a_bank() && run_.restored_at != 0 &&
      choice.bank_reference.empty())
    return Refusal{Errc::missing_field, "/bank_reference",
                   say_netting("ask_after_restore", rfc3339(run_.restored_at),
                               run_.instruction_id(run_.instructions.size() + 1))};
  if (only_records()) return outlook;
  // A release frees obligations for the lost run that has settled them.
  if (hold_ && choice.option != NettingOption::release) return *hold_;
  if (!run_.at_a_bank()) {
    for (std::set<std::string_view> payers; const Obligation& one : outlook.settles)
      if (auto refusal = payers.insert(one.from).second
                             ? book_.netting.cannot_take_part(one.from, run_.currency())
                             : std::nullopt)
        return std::move(*refusal);
    return outlook;
  }
  if (outlook.settles.empty() && run_.legs_for({}).empty()) return outlook;
  if (auto refusal = barred_at_bank(outlook.settles)) return std::move(*refusal);
  if (auto refusal = find_settlement_bank()) return std::move(*refusal);
  return outlook;
}

Objection RunDecider::settle(NettingOption option, const Caller& caller) {
  if (run_.at_a_bank()) return Refusal{Errc::illegal_transition, "", say_netting("instruction_needs_two")};
  const auto outlook = checked({option});
  return outlook ? book(outlook->settles, caller) : outlook.refusal();
}

std::optional<RunFound> RunDecider::open(const OpenNettingRun& request) {
  if (!is_stored()) return std::nullopt;
  const BookNetting& netting = request.netting;
  if (const auto known = store_.find_netting(request.caller.client, netting.idempotency_key)) {
    if (known->request_digest != netting.request_digest)
      return answer(Refusal{Errc::idempotency_mismatch, "",
                            say_order("key_of_netting", known->journal.text()), say_order("same_netting")});
    RunFound found = answer(load(known->journal));
    found.replayed = true;
    return found;
  }
  run_ = {.id = {book_.settings().ids()},
          .reference = bank_reference_of(request.caller.client, netting.idempotency_key).substr(6),
          .by_window = netting.by_window,
          .partial = request.partial,
          .fair_order = request.fair_order,
          .bank = request.bank};
  if (auto refusal = take_obligations(netting)) return answer(refusal);
  if (is_being_restored_) stop_after_restore(run_);
  const auto first =
      outlook_of(run_, {run_.partial ? NettingOption::partial : NettingOption::all}, funds_for({}));
  if (!run_.at_a_bank() && !first.first_short() && !first.settles.empty())
    if (auto refusal = book(first.settles, request.caller)) return answer(refusal);

  // From here on it cannot fail.
  batch_.rows.nettings.push_back({.id = run_.id,
                                  .caller = request.caller.client,
                                  .idempotency_key = netting.idempotency_key,
                                  .request_digest = netting.request_digest,
                                  .obligations = run_.obligations,
                                  .positions = "[]",
                                  .at = now_,
                                  .owed = netting.obligations,
                                  .is_run = true});
  store();
  return answer();
}

Objection RunDecider::hear(const InstructionWord& word) {
  using Says = InstructionWord::Says;
  const NettingInstruction* named = run_.instruction(word.instruction);
  if (!named) return Refusal{Errc::not_found, "", say_netting("no_such_instruction", word.instruction)};
  if (word.says == Says::nothing) return std::nullopt;
  const auto is_its_amount = [&](const ReportedAmount& one) {
    return money_of(one) == Money{named->amount(), run_.currency()};
  };
  if (!std::ranges::all_of(word.amounts, is_its_amount))
    run_.doubt(word.instruction, word.note + ", for another amount");
  else if (word.says == Says::unclear)
    run_.doubt(word.instruction, word.note.empty() ? "the report is about a part of it" : word.note);
  else
    run_.hear(word.instruction, word.says == Says::executed, word.note, false);
  return std::nullopt;
}

std::optional<RunFound> RunDecider::follow(const FollowNettingRun& request) {
  if (!is_stored()) return std::nullopt;
  if (auto refusal = load(request.id, run_reference_in(request.word.instruction))) return answer(refusal);
  Objection refusal;
  if (!request.word.instruction.empty())
    refusal = hear(request.word);
  else if (request.tries_again)
    refusal = settle(run_.partial ? NettingOption::partial : NettingOption::all, request.caller);
  else if (run_.state() == RunState::waiting && !run_.at_a_bank())
    if (const auto why = settle(NettingOption::all, with_second_person(request.caller));
        why && why->code != Errc::netting_infeasible)
      run_.wait_until = 0;  // money does not help, so people must look
  store();
  return answer(refusal);
}

std::optional<RecordsFound> RunDecider::propose(const ProposeNettingChoice& request) {
  if (!is_stored()) return std::nullopt;
  if (auto refusal = load(request.id)) return RecordsFound{{}, {std::move(*refusal)}};
  const auto digest = hex_of(sha256(outlook_of(run_, request.choice, funds_for(request.choice)).basis));
  if (!request.basis.empty() && request.basis != digest) return RecordsFound{{}, {netting_has_changed()}};
  const auto outlook = checked(request.choice);
  if (!outlook) return RecordsFound{{}, {outlook.refusal()}};
  return book_.change_record({.caller = request.caller,
                              .kind = std::string(netting_decision_type.name),
                              .name = run_.id.text(),
                              .value = value_of(run_, request.choice, *outlook, digest),
                              .reason = request.reason},
                             batch_.rows);
}

std::optional<RecordsFound> RunDecider::approve(const DecideRecord& request, const Record& proposal) {
  if (!is_stored()) return std::nullopt;
  const auto refuse = [](Refusal why) { return RecordsFound{{}, {std::move(why)}}; };
  const NettingChoice choice = netting_choice_from(proposal);
  if (auto refusal = book_.records().cannot_decide(request)) return refuse(std::move(*refusal));
  if (auto refusal = load(JournalId::from(proposal.name).value())) return refuse(std::move(*refusal));
  if (proposal.at < run_.restored_at || is_from_before_a_hold_ended(proposal, book_.records().records()) ||
      basis_digest_in(proposal) != hex_of(sha256(outlook_of(run_, choice, funds_for(choice)).basis)))
    return refuse(netting_has_changed());
  const auto outlook = checked(choice);
  if (!outlook) return refuse(outlook.refusal());
  const bool settles = !choice.is_verdict() && choice.option != NettingOption::wait;
  if (settles && !run_.at_a_bank() && !outlook->settles.empty())
    if (auto refusal = book(outlook->settles, with_second_person(request.caller)))
      return refuse(std::move(*refusal));

  // From here on it cannot fail.
  auto decided = book_.decide_record(request, batch_.rows);
  ensure(decided.refusals.empty(), "the second person was checked");
  run_.partial = false;
  run_.wait_until = choice.option == NettingOption::wait ? choice.until : 0;
  if (choice.option == NettingOption::release && run_.legs_for({}).empty())
    run_.mark(run_.with_fate(NettingFate::owed), NettingFate::released);
  if (settles && run_.at_a_bank()) run_.instruct(outlook->settles);
  if (only_records()) stop_after_restore(run_);
  if (choice.is_verdict())
    run_.hear(choice.instruction, choice.option == NettingOption::executed, choice.bank_reference, true);
  store();
  return decided;
}

}  // namespace settled
