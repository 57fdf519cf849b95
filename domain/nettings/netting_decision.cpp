#include "domain/nettings/netting_decision.hpp"

#include "domain/bank.hpp"
#include "domain/nettings/gridlock.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/recovery/restored_nettings.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
std::vector<NettingOutlook::Position> positions_after(const NettingRun& run, const NetAmounts& legs,
                                                      const Funds& funds) {
  std::vector<NettingOutlook::Position> all;
  for (const auto& [bank, whole] : net_amounts(run.obligations)) {
    auto& position =
        all.emplace_back(NettingOutlook::Position{bank, {}, legs.contains(bank) ? legs.at(bank) : 0});
    if (funds.contains(bank)) position.before = funds.at(bank);
  }
  return all;
}

std::vector<Obligation> settling_part(const NettingRun& run, const std::vector<Obligation>& owed,
                                      Funds funds) {
  for (const auto& [bank, paid_in] : run.legs_for({}))
    if (funds.contains(bank)) funds[bank] = must_add(funds[bank], paid_in);
  std::vector<Obligation> part;
  for (std::size_t i = 0; const std::string& cause : resolve_gridlock(owed, funds, run.fair_order))
    if (const Obligation& one = owed[i++]; cause.empty()) part.push_back(one);
  return part;
}

std::optional<Refusal> cannot_give_verdict(const NettingRun& run, const NettingChoice& choice) {
  const NettingInstruction* named = run.instruction(choice.instruction);
  if (!named)
    return Refusal{Errc::invalid_value, "/instruction",
                   say_netting("no_such_instruction", excerpt(choice.instruction))};
  const bool is_known = choice.option == NettingOption::executed ? named->state == InstructionState::executed
                                                                 : named->state >= InstructionState::refused;
  if (is_known || named->state == InstructionState::waiting)
    return Refusal{Errc::illegal_transition, "/instruction",
                   say_netting("instruction_is", named->id, to_string(named->state))};
  return std::nullopt;
}

Text option_in_words(const NettingChoice& choice, const std::string& run) {
  switch (choice.option) {
    case NettingOption::all:
      return say_netting("decide_all", run);
    case NettingOption::wait:
      return say_netting("decide_wait", run, rfc3339(choice.until));
    case NettingOption::partial:
      return say_netting("decide_partial", run);
    case NettingOption::without:
      return say_netting("decide_without", run, comma_list(choice.without));
    case NettingOption::release:
      return say_netting("decide_release", run);
    case NettingOption::executed:
      return say_netting("decide_executed", choice.instruction, choice.bank_reference);
    case NettingOption::not_executed:
      return say_netting("decide_not_executed", choice.instruction, choice.bank_reference);
  }
  return {};
}
}  // namespace

std::optional<NettingOption> netting_option_from(std::string_view text) {
  return named<NettingOption>(netting_options, text);
}

const NettingOutlook::Position* NettingOutlook::first_short() const {
  const auto at = std::ranges::find_if(positions, [](const Position& one) { return one.short_by() > 0; });
  return at == positions.end() ? nullptr : &*at;
}

NettingOutlook outlook_of(const NettingRun& run, const NettingChoice& choice, const Funds& funds) {
  using enum NettingOption;
  NettingOutlook outlook{.option = choice.option, .basis = std::string(to_string(choice.option))};
  if (choice.is_verdict()) {
    if (const NettingInstruction* named = run.instruction(choice.instruction)) {
      outlook.positions = positions_after(run, named->legs, {});
      outlook.basis.append(named->id).append(to_string(named->state));
    }
    return outlook;
  }
  const auto owed = run.with_fate(NettingFate::owed);
  std::vector<std::string> are_short;
  for (const auto& one : positions_after(run, run.legs_for(owed), funds))
    if (one.short_by() > 0) are_short.push_back(one.bank);
  if (choice.option == without) outlook.without = choice.without.empty() ? are_short : choice.without;
  if (choice.option == partial)
    outlook.settles = settling_part(run, owed, funds);
  else if (choice.option != release)
    outlook.settles = settled::without(owed, outlook.without);
  outlook.left = sum_of_obligations(owed) - sum_of_obligations(outlook.settles);
  outlook.positions = positions_after(run, run.legs_for(outlook.settles), funds);
  outlook.basis += progress_of(run) + (choice.option == wait ? "" : comma_list(are_short));
  for (const Obligation& one : outlook.settles) outlook.basis.append("\n").append(one.id);
  return outlook;
}

std::optional<Refusal> cannot_choose(const NettingRun& run, const NettingChoice& choice,
                                     const NettingOutlook& outlook, Micros now) {
  constexpr auto field = "/option";
  if (choice.is_verdict()) return cannot_give_verdict(run, choice);
  if (run.state() == RunState::ended)
    return Refusal{Errc::already_resolved, input::subject, say_netting("run_has_ended")};
  if (run.has_open_instruction())
    return Refusal{Errc::illegal_transition, field, say_netting("instruction_may_have_left"),
                   say_netting("record_banks_word")};
  if (!choice.funds.empty() && !run.at_a_bank())
    return Refusal{Errc::invalid_value, "/funds", say_netting("funds_are_known")};
  auto banks = choice.without;
  for (const auto& [bank, amount] : choice.funds) banks.push_back(bank);
  for (const std::string& bank : banks)
    if (std::ranges::count(outlook.positions, short_bic(bank), &NettingOutlook::Position::bank) == 0)
      return Refusal{Errc::invalid_value, "", say_window("takes_no_part", bank),
                     say_window("bank_of_obligations")};
  if (choice.option == NettingOption::wait) {
    if (choice.until > now && choice.until <= now + one_week) return std::nullopt;
    return Refusal{Errc::invalid_value, "/until", say_netting("wait_needs_time")};
  }
  if (choice.option == NettingOption::without && outlook.without.empty())
    return Refusal{Errc::missing_field, "/without", say_netting("no_bank_is_short")};
  if (const auto* bank = outlook.first_short())
    return Refusal{
        Errc::netting_infeasible, field,
        say_netting("bank_is_short_by", bank->bank, format_for_people(bank->short_by(), run.currency())),
        say_netting("other_option")};
  if (outlook.settles.empty() && choice.option != NettingOption::release)
    return Refusal{Errc::nothing_to_net, field, say_netting("option_settles_nothing"),
                   say_netting("other_option")};
  if (run.at_a_bank() && run.instructions.size() + outlook.positions.size() > instructions_max &&
      !run.legs_for(outlook.settles).empty())
    return Refusal{Errc::invalid_value, field, say_netting("too_many_instructions", instructions_max)};
  return std::nullopt;
}

const RecordType netting_decision_type{
    .name = "netting_decision",
    .purpose = "what becomes of a netting that is held up, or is at a settlement bank",
    .check = [](const RecordCheck&) {},
    .changed_with = Scope::operations_write,
    .two_people = true,
    .at_once = true,
    .changed_at = "POST /api/v1/netting-runs/{id}/decide"};

std::string value_of(const NettingRun& run, const NettingChoice& choice, const NettingOutlook& outlook,
                     const std::string& digest) {
  const auto shown = [&](std::int64_t minor) { return format_for_people(minor, run.currency()); };
  JsonObject out, funds;
  for (const auto& [bank, amount] : choice.funds) funds.number(bank, amount);
  out.text("option", to_string(choice.option))
      .text_if_given("until", choice.until == 0 ? "" : rfc3339(choice.until))
      .raw("without", json_strings(outlook.without))
      .raw("funds_minor", funds.done())
      .text_if_given("instruction", choice.instruction)
      .text_if_given("bank_reference", choice.bank_reference)
      .text_if_given("settlement_bank", run.bank.bic)
      .text_if_given("through", run.bank.account)
      .text("settles", shown(sum_of_obligations(outlook.settles)))
      .text("left", shown(outlook.left))
      .text("basis", digest);
  if (sends_nothing(run)) out.flag("sends_nothing", true);
  if (run.at_a_bank() && run.restored_at != 0 && !choice.is_verdict())
    out.time("restored_at", run.restored_at)
        .text("next_instruction", run.instruction_id(run.instructions.size() + 1));
  out.open("positions", '{');
  for (const auto& one : outlook.positions)
    if (one.net != 0) out.text(one.bank, (one.net < 0 ? '-' : '+') + shown(std::abs(one.net)));
  return out.close('}').done();
}

NettingChoice netting_choice_from(const Record& decision) {
  const JsonValue value = json_value_from(decision.value).value();
  NettingChoice choice{.option = netting_option_from(text_of(value, "option")).value(),
                       .until = time_from(text_of(value, "until")).value_or(0),
                       .instruction = text_of(value, "instruction"),
                       .bank_reference = text_of(value, "bank_reference")};
  for (const JsonValue& bank : value.member("without")->below) choice.without.push_back(bank.text);
  for (const JsonValue& bank : value.member("funds_minor")->below)
    choice.funds.emplace(bank.name, std::stoll(bank.text));
  return choice;
}

std::string basis_digest_in(const Record& decision) {
  return text_of(json_value_from(decision.value).value(), "basis");
}

InWords netting_decision_in_words(const Record& decision) {
  const JsonValue value = json_value_from(decision.value).value();
  const NettingChoice choice = netting_choice_from(decision);
  const bool pays_back = choice.option == NettingOption::release && !value.member("positions")->below.empty();
  std::vector<Text> all{pays_back ? say_netting("decide_pay_back", decision.name)
                                  : option_in_words(choice, decision.name)};
  if (value.member("sends_nothing")) all.push_back(say_netting("restored_run_sends_nothing"));
  if (!choice.is_verdict())
    all.push_back(say_netting("settles_and_leaves", text_of(value, "settles"), text_of(value, "left")));
  const auto bank = text_of(value, "settlement_bank");
  all.push_back(bank.empty() ? say_netting("moves_on_vostros") : say_netting("moves_at_bank", bank));
  if (const JsonValue* account = value.member("through"))
    all.push_back(say_netting("legs_go_through", account->text));
  for (const JsonValue& one : value.member("positions")->below)
    all.push_back(one.text.starts_with('-') ? say_netting("bank_pays_net", one.name, one.text.substr(1))
                                            : say_netting("bank_receives_net", one.name, one.text.substr(1)));
  if (const JsonValue* restored = value.member("restored_at"))
    all.push_back(say_netting("ask_after_restore", restored->text, text_of(value, "next_instruction")));
  return {std::move(all)};
}

}  // namespace settled
