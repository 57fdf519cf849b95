#include "domain/nettings/netting_run.hpp"

#include "domain/account.hpp"
#include "domain/bank.hpp"
#include "domain/nettings/gridlock.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/windows.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <unordered_set>

namespace settled {
NetAmounts net_amounts(std::span<const Obligation> obligations) {
  NetAmounts nets;
  for (const Obligation& one : obligations) {
    nets[std::string(short_bic(one.from))] -= one.amount.minor;
    nets[std::string(short_bic(one.to))] += one.amount.minor;
  }
  return nets;
}

std::int64_t sum_of_obligations(std::span<const Obligation> obligations) {
  std::int64_t sum = 0;
  for (const Obligation& one : obligations) sum = must_add(sum, one.amount.minor);
  return sum;
}

std::int64_t NettingInstruction::amount() const {
  std::int64_t debits = 0, credits = 0;
  for (const auto& [bank, net] : legs) (net < 0 ? debits : credits) += std::abs(net);
  return std::max(debits, credits);
}

std::string run_reference_in(std::string_view id) {
  constexpr std::size_t start = 6;
  return id.starts_with("SN") && id.size() == start + run_reference_size ? std::string(id.substr(start)) : "";
}

bool NettingRun::passes_through(std::string_view message, std::int64_t posting) const {
  const NettingInstruction* one = instruction(message);
  return bank.message == NettingMessage::pacs009 && one &&
         (one->state == InstructionState::sent || one->state == InstructionState::executed) &&
         one->legs.size() == 1 && one->legs.begin()->second == -posting;
}

std::string NettingRun::instruction_id(std::size_t number) const {
  return "SN" + std::to_string(instructions_max + 1 + number).substr(1) + reference;
}

bool NettingRun::has_open_instruction() const {
  return std::ranges::any_of(instructions, &NettingInstruction::is_open);
}

RunState NettingRun::state() const {
  for (const NettingInstruction& one : instructions)
    if (one.state == InstructionState::stopped || one.state == InstructionState::disputed)
      return RunState::in_doubt;
  if (has_open_instruction()) return RunState::at_bank;
  if (std::ranges::count(fates, NettingFate::owed) == 0 && (!at_a_bank() || legs_for({}).empty()))
    return RunState::ended;
  return wait_until != 0 ? RunState::waiting : RunState::open;
}

std::vector<Obligation> NettingRun::with_fate(NettingFate fate) const {
  std::vector<Obligation> found;
  for (std::size_t i = 0; i < fates.size(); ++i)
    if (fates[i] == fate) found.push_back(obligations[i]);
  return found;
}

const NettingInstruction* NettingRun::instruction(std::string_view message) const {
  const auto at = std::ranges::find(instructions, message, &NettingInstruction::id);
  return at == instructions.end() ? nullptr : &*at;
}

NetAmounts NettingRun::legs_for(std::span<const Obligation> more) const {
  NetAmounts legs = net_amounts(more);
  if (at_a_bank())
    for (const NettingFate fate : {NettingFate::settled, NettingFate::at_bank})
      for (const auto& [who, net] : net_amounts(with_fate(fate))) legs[who] += net;
  for (const NettingInstruction& one : instructions)
    if (one.state == InstructionState::executed)
      for (const auto& [who, net] : one.legs) legs[who] = must_add(legs[who], -net);
  std::erase_if(legs, [](const auto& leg) { return leg.second == 0; });
  return legs;
}

std::int64_t NettingRun::sum_at_stake() const {
  if (state() == RunState::ended) return 0;
  auto sum =
      sum_of_obligations(with_fate(NettingFate::owed)) + sum_of_obligations(with_fate(NettingFate::at_bank));
  if (!at_a_bank()) return sum;
  sum += sum_of_obligations(with_fate(NettingFate::released));
  for (const NettingInstruction& one : instructions)
    if (one.is_open()) sum = std::max(sum, one.amount());
  return std::max(sum, NettingInstruction{.legs = legs_for({})}.amount());
}

std::optional<Refusal> NettingRun::take(std::vector<Obligation> owed) {
  if (owed.size() > netting_obligations_max)
    return Refusal{Errc::invalid_value, input::window,
                   say_netting("run_too_large", owed.size(), netting_obligations_max)};
  const auto netting = net(owed);
  if (!netting) return netting.refusal();
  if (netting->totals.size() != 1)
    return Refusal{Errc::currency_mismatch, input::obligations, say_netting("run_has_one_currency")};
  if (const auto& total = netting->totals.front(); total.gross > largest_balance / 2)
    return Refusal{Errc::amount_overflow, input::obligations,
                   say_window("obligations_too_large", total.currency.code())};
  put_in_turn(owed);
  fates.assign(owed.size(), NettingFate::owed);
  obligations = std::move(owed);
  return std::nullopt;
}

void NettingRun::mark(std::span<const Obligation> some, NettingFate fate) {
  std::unordered_set<std::string_view> ids;
  for (const Obligation& one : some) ids.insert(one.id);
  for (std::size_t i = 0; i < fates.size(); ++i)
    if (ids.contains(obligations[i].id)) fates[i] = fate;
}

void NettingRun::instruct(std::span<const Obligation> chosen) {
  mark(chosen, NettingFate::at_bank);
  const NetAmounts legs = legs_for({});
  const auto add = [this](NetAmounts its, InstructionState first) {
    instructions.push_back({instruction_id(instructions.size() + 1), std::move(its), first});
  };
  if (bank.message == NettingMessage::pacs009) {
    for (const auto& leg : legs)
      if (leg.second < 0) add({leg}, InstructionState::sent);
    for (const auto& leg : legs)
      if (leg.second > 0) add({leg}, InstructionState::waiting);
  } else if (!legs.empty()) {
    add(legs, InstructionState::sent);
  }
  go_on();
}

void NettingRun::stop(const std::string& why) {
  for (NettingInstruction& one : instructions) {
    if (one.state > InstructionState::sent) continue;
    one.state = one.state == InstructionState::sent ? InstructionState::stopped : InstructionState::dropped;
    one.note = why;
  }
}

void NettingRun::hear(std::string_view message, bool executed, const std::string& note, bool by_people) {
  using State = InstructionState;
  NettingInstruction& named = *std::ranges::find(instructions, message, &NettingInstruction::id);
  const State verdict = executed ? State::executed : State::refused;
  const bool is_awaited = named.state == State::sent || named.state == State::stopped ||
                          (named.state == State::disputed && by_people);
  if (!is_awaited && (named.state == verdict || (named.state == State::dropped && !executed))) return;
  if (!is_awaited) doubt(message, note);
  if (!is_awaited && !by_people) return;
  named.state = verdict;
  named.note = note;
  for (NettingInstruction& one : instructions)
    if (!executed && one.state == State::waiting) one.state = State::dropped;
  go_on();
}

void NettingRun::doubt(std::string_view message, const std::string& note) {
  NettingInstruction& named = *std::ranges::find(instructions, message, &NettingInstruction::id);
  stop(named.id + " is disputed");
  // Only sums are known of what it has settled. The next verdict shows whether they still cover all.
  if (named.state == InstructionState::executed)
    std::ranges::replace(fates, NettingFate::settled, NettingFate::at_bank);
  named.state = InstructionState::disputed;
  named.note = note;
}

void NettingRun::go_on() {
  const auto is_out = [](const NettingInstruction& one) {
    return one.is_open() && one.state != InstructionState::waiting;
  };
  if (std::ranges::any_of(instructions, is_out)) return;
  for (NettingInstruction& one : instructions)
    if (one.state == InstructionState::waiting) one.state = InstructionState::sent;
  if (!has_open_instruction())
    std::ranges::replace(fates, NettingFate::at_bank,
                         legs_for({}).empty() ? NettingFate::settled : NettingFate::owed);
}

std::string progress_of(const NettingRun& run) {
  std::string fates;
  for (const NettingFate fate : run.fates) fates += static_cast<char>(fate);
  JsonObject out;
  out.text("fates", fates)
      .flag("by_window", run.by_window)
      .flag("partial", run.partial)
      .flag("fair_order", run.fair_order)
      .text("message", netting_messages.at(static_cast<std::size_t>(run.bank.message)))
      .text("bic", run.bank.bic)
      .text("connector", run.bank.connector)
      .text("account", run.bank.account)
      .number("wait_until", run.wait_until)
      .raw("journals", json_array(run.journals, [](JournalId id) { return json_string(id.text()); }));
  out.list("instructions", run.instructions, [&](const NettingInstruction& one) {
    out.text("id", one.id).text("state", to_string(one.state)).text("note", one.note).open("legs", '{');
    for (const auto& [bank, net] : one.legs) out.number(bank, net);
    out.close('}');
  });
  return std::move(out).done();
}

void read_progress(const std::string& json, NettingRun& run) {
  const JsonValue value = json_value_from(json).value();
  for (const char fate : text_of(value, "fates")) run.fates.push_back(NettingFate{fate});
  run.by_window = text_of(value, "by_window") == "true";
  run.partial = text_of(value, "partial") == "true";
  run.fair_order = text_of(value, "fair_order") == "true";
  run.bank = {named<NettingMessage>(netting_messages, text_of(value, "message")).value(),
              text_of(value, "bic"), text_of(value, "connector"), text_of(value, "account")};
  run.wait_until = std::stoll(text_of(value, "wait_until"));
  for (const JsonValue& id : value.member("journals")->below)
    run.journals.push_back(JournalId::from(id.text).value());
  for (const JsonValue& one : value.member("instructions")->below) {
    NetAmounts legs;
    for (const JsonValue& leg : one.member("legs")->below) legs.emplace(leg.name, std::stoll(leg.text));
    run.instructions.push_back({text_of(one, "id"), std::move(legs),
                                named<InstructionState>(instruction_states, text_of(one, "state")).value(),
                                text_of(one, "note")});
  }
}

}  // namespace settled
