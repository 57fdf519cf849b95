#include "domain/setup/checklist.hpp"

#include "domain/access/access.hpp"
#include "domain/bank.hpp"
#include "domain/books/own_account.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "domain/merchants/new_merchant.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/rails/new_connector.hpp"
#include "domain/records/decisions.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/work/approval_id.hpp"
#include "text/catalogue/house/setup.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

namespace settled {
namespace {
using Facts = SetupFacts;

StepFinding step_is_done(Text text, StepAction action = StepAction::none) {
  return {StepState::done, std::move(text), action};
}

/// Returns the finding for the first proposal of this kind that fits.
std::optional<StepFinding> awaited_approval(
    const Facts& facts, const RecordType& type,
    const std::function<bool(const Record&)>& fits = [](const Record&) { return true; }) {
  for (const Record* one : facts.records.proposals())
    if (one->kind == type.name && !one->removed() && fits(*one))
      return StepFinding{StepState::waiting, say_setup("setup_waits", one->changed_by), StepAction::approve,
                         approval_of_record(one->kind, one->name)};
  return std::nullopt;
}

/// An alert with a subject is about one thing, such as an old list, and not about a missing step.
bool has_general_alert(const Facts& facts, ConcernKind kind) {
  return std::ranges::any_of(facts.alerts,
                             [&](const Concern& one) { return one.kind == kind && one.subject.empty(); });
}

bool is_operator_code(std::string_view bank) { return bank.contains('-'); }

bool proposes_an_operator(const Record& proposal) {
  const auto value = json_value_from(proposal.value).value();
  const JsonValue* banks = value.member("settings")->member("banks");
  // Only types for wallets have a default for it.
  return !banks || std::ranges::any_of(banks->below, is_operator_code, &JsonValue::text);
}

StepFinding check_people(const Facts& facts) {
  if (facts.has_two_people) return step_is_done(say_setup("setup_two_people"), StepAction::invite);
  if (facts.in_development) return step_is_done(say_setup("setup_not_in_development"), StepAction::invite);
  const auto is_for_a_colleague = [](const Record& invitation) {
    return text_of(json_value_from(invitation.value).value(), "participant") == house;
  };
  return awaited_approval(facts, invitation_type, is_for_a_colleague)
      .value_or(StepFinding{.text = say_setup("setup_one_person"), .action = StepAction::invite});
}

StepFinding check_second_copy(const Facts& facts) {
  if (has_general_alert(facts, ConcernKind::one_copy))
    return {.text = say_setup("setup_one_copy"),
            .action = StepAction::read_manual,
            .alert = row_of(ConcernKind::one_copy).name};
  return step_is_done(facts.in_development ? say_setup("setup_not_in_development")
                                           : say_setup("setup_copies"));
}

template <bool of_operator>
StepFinding check_connection(const Facts& facts) {
  const auto connection =
      std::ranges::find(facts.connections, of_operator, &Facts::Connection::reaches_wallets);
  if (connection == facts.connections.end())
    return awaited_approval(facts, connector_record_type,
                            [](const Record& one) { return proposes_an_operator(one) == of_operator; })
        .value_or(
            StepFinding{.text = of_operator ? say_setup("setup_no_operator") : say_setup("setup_no_bank"),
                        .action = StepAction::connect});

  const Account* without_number = nullptr;
  for (const Account& account : facts.accounts) {
    if (is_operator_code(account.bank) != of_operator) continue;
    if (account.kind != AccountKind::treasury || !account.external_id.empty())
      return step_is_done(say_setup("setup_connected", connection->name));
    without_number = &account;
  }
  if (!without_number)
    return {.text = say_setup("setup_no_account", connection->name), .action = StepAction::open_account};
  const auto id = without_number->id.text();
  return awaited_approval(facts, account_terms_type, [&](const Record& one) { return one.name == id; })
      .value_or(StepFinding{StepState::open, say_setup("setup_no_number", without_number->bank),
                            StepAction::give_number, id});
}

StepFinding check_safeguarding(const Facts& facts) {
  if (!safeguarding_accounts(facts.records, facts.now).empty())
    return step_is_done(say_setup("setup_safeguarded"));
  const auto marks_one = [](const Record& connector) {
    return std::ranges::any_of(connector_accounts(connector.value), &ConnectorAccount::safeguarding);
  };
  return awaited_approval(facts, own_account_type)
      .or_else([&] { return awaited_approval(facts, connector_record_type, marks_one); })
      .value_or(
          StepFinding{.text = say_setup("setup_no_safeguarding"),
                      .action = facts.accounts.empty() ? StepAction::connect : StepAction::mark_account});
}

StepFinding check_sanctions(const Facts& facts) {
  if (facts.in_development) return step_is_done(say_setup("setup_not_in_development"));
  if (!has_general_alert(facts, ConcernKind::no_list)) return step_is_done(say_setup("setup_screened"));
  return awaited_approval(facts, screening_list_type)
      .value_or(StepFinding{.text = say_setup("setup_no_list"),
                            .action = StepAction::load_list,
                            .alert = row_of(ConcernKind::no_list).name});
}

StepFinding check_merchant(const Facts& facts) {
  if (facts.merchant) return step_is_done(say_setup("setup_merchant", facts.merchant->name));
  return awaited_approval(facts, new_merchant_type)
      .or_else([&] { return awaited_approval(facts, merchant_plan_type); })
      .value_or(StepFinding{.text = say_setup("setup_no_merchant"), .action = StepAction::add_merchant});
}

StepFinding check_collection(const Facts& facts) {
  const auto& merchant = facts.merchant;
  if (facts.has_settled || (merchant && merchant->has_collected))
    return step_is_done(say_setup("setup_collected"));
  if (!merchant || check_connection<true>(facts).state != StepState::done)
    return {.text = say_setup("setup_collect_later")};
  return {StepState::open, say_setup("setup_collect", merchant->name), StepAction::collect,
          merchant->wallet.text()};
}

StepFinding check_settlement(const Facts& facts) {
  if (facts.has_settled) return step_is_done(say_setup("setup_settled"));
  if (!facts.open_settlement.empty())
    return {StepState::waiting, say_setup("setup_settlement_sent"), StepAction::show_payout,
            facts.open_settlement};
  const auto& merchant = facts.merchant;
  if (!merchant || !merchant->has_collected || check_connection<false>(facts).state != StepState::done)
    return {.text = say_setup("setup_settle_later")};
  const auto [owed, currency] = merchant->payable_now;
  if (owed <= 0)
    return {StepState::waiting, say_setup("setup_settle_by_plan", merchant->name), StepAction::show_merchant,
            merchant->id};

  const Account* treasury = nullptr;
  std::int64_t lacking = owed;
  for (const Account& account : facts.accounts)
    if (account.kind == AccountKind::treasury && account.currency == currency && lacking > 0) {
      treasury = &account;
      lacking -= available(account);
    }
  const auto amount = format_for_people(owed, currency);
  if (lacking <= 0)
    return {StepState::open, say_setup("setup_settle", merchant->name, amount), StepAction::settle,
            merchant->id};
  return {StepState::open, say_setup("setup_no_funds", merchant->name, amount),
          treasury ? StepAction::record_deposit : StepAction::open_account,
          treasury ? treasury->id.text() : ""};
}

struct StepRow {
  std::string_view name;
  PhraseWith<setup_catalogue, 0> title;
  StepFinding (*check)(const Facts&);
};
constexpr std::array step_rows{StepRow{"people", "step_people", check_people},
                               StepRow{"second_copy", "step_second_copy", check_second_copy},
                               StepRow{"bank", "step_bank", check_connection<false>},
                               StepRow{"operator", "step_operator", check_connection<true>},
                               StepRow{"safeguarding", "step_safeguarding", check_safeguarding},
                               StepRow{"sanctions", "step_sanctions", check_sanctions},
                               StepRow{"merchant", "step_merchant", check_merchant},
                               StepRow{"collection", "step_collection", check_collection},
                               StepRow{"settlement", "step_settlement", check_settlement}};

void check_setup_step(const RecordCheck& check) {
  JsonFields(check.value, "", names_of(record_fields::setup_step), check.problems).flag("skipped");
  if (std::ranges::contains(step_rows, check.name, &StepRow::name)) return;
  const auto names = comma_list(std::views::transform(step_rows, &StepRow::name));
  check.problems.push_back(
      {Errc::invalid_value, "path:name", say_setup("no_setup_step", excerpt(check.name)), verbatim(names)});
}

bool is_skipped_step(const Facts& facts, std::string_view name) {
  const Record* choice = facts.records.in_force(setup_step_type.name, name, facts.now);
  return choice && text_of(json_value_from(choice->value).value(), "skipped") == "true";
}
}  // namespace

const RecordType setup_step_type{.name = "setup_step",
                                 .purpose = "whether a step of the set-up checklist is skipped",
                                 .check = check_setup_step,
                                 .fields = record_fields::setup_step,
                                 .at_once = true};

std::string_view to_string(StepState state) {
  constexpr std::array names{"open", "waiting", "done", "skipped"};
  return names.at(std::to_underlying(state));
}

std::string_view to_string(StepAction action) {
  constexpr std::array names{
      "",        "invite",        "read_manual", "connect",      "open_account", "give_number",
      "approve", "mark_account",  "load_list",   "add_merchant", "collect",      "record_deposit",
      "settle",  "show_merchant", "show_payout"};
  static_assert(names.size() == std::to_underlying(StepAction::show_payout) + 1);
  return names.at(std::to_underlying(action));
}

std::vector<SetupStep> setup_checklist(const SetupFacts& facts) {
  std::vector<SetupStep> steps;
  for (const StepRow& row : step_rows) {
    SetupStep& step = steps.emplace_back(SetupStep{row.check(facts), row.name, say_setup(row.title)});
    if (step.is_left() && is_skipped_step(facts, row.name)) step.state = StepState::skipped;
  }
  return steps;
}

}  // namespace settled
