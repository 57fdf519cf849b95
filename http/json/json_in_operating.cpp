#include "http/json/json_in_operating.hpp"

#include "domain/bank.hpp"
#include "domain/rules/rule_records.hpp"
#include "http/json/body.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <unordered_set>

namespace settled {
namespace {
constexpr std::size_t errors_told_max = 100;  // of one list
constexpr const char* no_reason = "no reason given";

Obligation obligation_body(Body& in) {
  Obligation o;
  o.id = in.line("obligation_id", true, 1, 64).value_or("");
  o.from = in.bic("from_bank", true, "Who owes.");
  o.to = in.bic("to_bank", true);
  o.amount = in.money();
  o.priority = in.choice("priority", false, priority_from, "NORMAL, HIGH, URGENT").value_or(o.priority);
  if (!o.from.empty() && one_bank(o.from, o.to))
    in.refuse("to_bank", Errc::same_bank, say_order("same_bank", o.to), say_order("two_banks"));
  return o;
}

std::vector<Obligation> read_obligations(Body& in) {
  const auto* list = in.array("obligations", false, say_request("array_of_obligations"),
                              {.more = R"({"minItems":1,"maxItems":10000})"}, described<obligation_body>);
  if (!list) return {};
  if (list->empty())
    in.refuse("obligations", Errc::invalid_value, say_window("nothing_to_net"),
              say_window("obligations_count", netting_obligations_max));
  std::vector<Obligation> all;
  std::unordered_set<std::string> ids;
  for (std::size_t n = 0; n < list->size() && in.error_count() < errors_told_max; ++n) {
    const auto place = "obligations/" + std::to_string(n);
    auto obligation = in.below<obligation_body>(&(*list)[n], place);
    if (!obligation) continue;
    if (!ids.emplace(without_outer_blanks(obligation->id)).second)
      in.refuse(place + "/obligation_id", Errc::invalid_value, say_window("obligation_twice", obligation->id),
                say_window("obligation_once"));
    all.push_back(std::move(*obligation));
  }
  return all;
}

/// `read` takes the text of an item. The first one that is wrong is noted, and ends the list.
std::vector<std::string> banks_in(Body& in, const std::string& name, const std::vector<JsonValue>& list,
                                  const std::function<Result<std::string>(const std::string&)>& read) {
  std::vector<std::string> banks;
  for (const JsonValue& item : list) {
    auto bank =
        in.checked(name + '/' + std::to_string(banks.size()),
                   item.kind == JsonKind::text ? read(item.text)
                                               : wrong_kind(item.kind, JsonKind::text, say_order("a_bic")));
    if (!bank) break;
    banks.push_back(std::move(*bank));
  }
  return banks;
}

}  // namespace

std::vector<std::string> distinct_bics(Body& in, const std::string& name,
                                       const std::vector<JsonValue>& list) {
  std::unordered_set<std::string_view> named;
  return banks_in(in, name, list, [&](const std::string& text) -> Result<std::string> {
    auto bic = bic_from(text);
    if (!bic) return Refusal{Errc::invalid_value, "", bic.refusal().detail, bic.refusal().allowed};
    if (named.insert(short_bic(text)).second) return bic;
    return Refusal{Errc::invalid_value, "", say_window("bank_twice", *bic), say_window("bank_once")};
  });
}

namespace {
SettlementBank settlement_bank_body(Body& in) {
  in.named("NewSettlementBank", {"It settles there, and posts nothing on vostros."});
  SettlementBank bank{
      named<NettingMessage>(netting_messages, in.word("message", true, "pacs.029, pacs.009, sheet"))
          .value_or(NettingMessage::none)};
  const bool is_sheet = bank.message == NettingMessage::sheet,
             has_legs = bank.message == NettingMessage::pacs009;
  bank.bic = in.bic("bank", is_sheet, "Needed for a sheet.");
  bank.connector = in.line("connector", has_legs || bank.message == NettingMessage::pacs029, 1, 64,
                           {"Of the type iso20022. A sheet has none."})
                       .value_or("");
  bank.account =
      in.line("account", has_legs, 1, 34, {"For pacs.009: the account there that the legs go through."})
          .value_or("");
  if (is_sheet && !bank.connector.empty())
    in.refuse("connector", Errc::invalid_value, say_netting("not_with_this_message"), {});
  if (!has_legs && !bank.account.empty())
    in.refuse("account", Errc::invalid_value, say_netting("not_with_this_message"), {});
  return bank;
}

NettingWindow netting_window_body(Body& in) {
  in.named("NettingWindow", {"The orders that wait (PENDING) in this currency and whose banks are active and "
                             "have an open vostro here; all of them settle, or none."});
  NettingWindow window;
  window.currency = in.currency().value_or(window.currency);
  if (const auto date = in.date("value_date", false)) window.value_date = to_string(*date);
  window.one_method = in.given("method");
  window.method =
      in.choice("method", false, method_from, "SWIFT, SEPA, LOCAL_ACH, MOCK").value_or(window.method);
  const auto* list = in.array("banks", false, say_request("array_of_bics"),
                              {.says = "Payer's and payee's bank are both among these.",
                               .as = "Bic",
                               .more = R"({"minItems":2,"maxItems":1000,"uniqueItems":true})"});
  if (!list) return window;
  window.banks = distinct_bics(in, "banks", *list);
  if (window.banks.size() == list->size() && (list->size() < 2 || list->size() > netting_banks_max))
    in.refuse("banks", Errc::invalid_value, say_window("one_bank"),
              say_window("banks_count", netting_banks_max));
  return window;
}

std::vector<std::string> read_without(Body& in, const NettingIn& netting) {
  const auto* list = in.array("without", false, say_request("array_of_bics"),
                              {"Of a dry run: compare with these banks left out.", "Bic"});
  if (!list || list->empty()) return {};
  if (!netting.dry_run) {
    in.refuse("without", Errc::invalid_value, say_window("without_is_dry"), say_window("dry_or_fewer"));
    return {};
  }
  // Who takes part in a window shows when it is looked at.
  if (in.given("window")) return distinct_bics(in, "without", *list);
  std::unordered_set<std::string_view> there;
  for (const auto& o : netting.obligations) there.insert({o.from, o.to});
  return banks_in(in, "without", *list, [&](const std::string& bank) -> Result<std::string> {
    if (there.contains(bank)) return bank;
    return Refusal{Errc::invalid_value, "", say_window("takes_no_part", excerpt(bank)),
                   say_window("bank_of_obligations")};
  });
}

/// The body is the value of a record.
template <class Rule>
Parsed<Rule> parse_rule(std::string& body, std::string name,
                        Rule (*read)(const JsonValue&, std::string, std::vector<Refusal>&)) {
  Parsed<Rule> parsed;
  const auto value = parse_json(body, parsed.errors);
  if (!value) return parsed;
  if (value->kind != JsonKind::object) return {std::nullopt, {not_an_object(value->kind, "")}};
  auto rule = read(*value, std::move(name), parsed.errors);
  if (parsed.errors.empty()) parsed.value = std::move(rule);
  return parsed;
}

bool empty_body(Body&) { return true; }
}  // namespace

ProposalIn proposal_rows(Body& in, ActionKind kind) {
  ProposalIn asked;
  About verdict;
  if (kind == ActionKind::decide) in.named("Decision");
  if (kind == ActionKind::recall) {
    in.named("Recall");
    verdict.says =
        "What the bank is told: the customer asks, a duplicate, a technical fault, fraud, a wrong account, a "
        "wrong amount.";
  }
  if (kind != ActionKind::compensate)
    asked.verdict = in.word("verdict", true, std::string(allowed_verdicts(kind)).c_str(), verdict);
  asked.reason = in.reason(true);
  if (kind != ActionKind::resolve) return asked;
  in.named(
      "Resolution",
      {.more =
           R"({"examples": [{"verdict": "executed", "reason": "seen on the statement of 2026-11-21, line 14",
                                                     "bank_reference": "BP-7719"}]})"});
  asked.bank_reference =
      in.line("bank_reference", false, 1, 64, {"With executed, where the bank told one."}).value_or("");
  if (!asked.bank_reference.empty() && asked.verdict == "not_executed")
    in.refuse("bank_reference", Errc::invalid_value, say_decision("reference_of_nothing"),
              say_decision("reference_or_executed"));
  return asked;
}

std::string reason_body(Body& in) {
  in.named("Reason");
  return in.reason(true);
}

std::string cancellation_body(Body& in) {
  in.named("Cancellation");
  const auto reason = in.reason(false);
  return reason.empty() ? no_reason : reason;
}

Parsed<std::string> parse_cancellation(std::string& body) {
  if (body.empty()) return {.value = no_reason, .errors = {}};
  return parse<cancellation_body>(body);
}

std::string note_body(Body& in) {
  in.named("Note");
  return in.line("text", true, 1, 500).value_or("");
}

Digest read_digest(Body& in, Text allowed) {
  const auto text =
      in.text("digest", true,
              {.says = "SHA-256 of exactly what was shown.", .more = R"({"pattern":"^[0-9a-fA-F]{64}$"})"});
  const auto digest = text ? digest_from(*text) : std::nullopt;
  if (text && !digest)
    in.refuse("digest", Errc::invalid_value, say_decision("not_a_digest"), std::move(allowed));
  return digest.value_or(Digest{});
}

Digest approval_body(Body& in) {
  in.named("Approval");
  return read_digest(in, say_decision("digest_form"));
}

AccountChangeIn account_change_body(Body& in) {
  in.named("AccountChange", {.more = R"({"minProperties":1})"});
  AccountChangeIn change;
  change.status = in.word("status", false, "open, closed");
  change.tier = in.whole("tier", false, 0, 9, {.as = "Tier"});
  change.floor = in.digits("floor", false, {"Zero, or a negative amount for a credit line."});
  const About threshold{.says = "Null: none.", .more = R"({"type":["string","number","null"]})"};
  change.low_given = in.names("low_threshold");
  change.low = in.digits("low_threshold", false, threshold);
  change.high_given = in.names("high_threshold");
  change.high = in.digits("high_threshold", false, threshold);
  const auto number =
      in.line("external_id", false, 1, external_id_max,
              {.says = "Its number at the bank. Null: none.", .more = R"({"type":["string","null"]})"});
  if (in.names("external_id")) change.external_id = number.value_or("");
  if (in.error_count() == 0 && change.status.empty() && !change.external_id && !change.tier &&
      !change.floor && !change.low_given && !change.high_given)
    in.refuse_whole({Errc::missing_field, "", say_account("nothing_to_change"),
                     verbatim("status, tier, floor, low_threshold, high_threshold, external_id")});
  return change;
}

Parsed<BankProfile> parse_bank(std::string& body, std::string bic) {
  return parse_rule(body, std::move(bic), read_bank);
}

Parsed<BankProfile> parse_bank_profile(std::string& body, std::string bic) {
  return parse_rule(body, std::move(bic), read_bank_profile);
}

Parsed<WindowDefinition> parse_window(std::string& body, std::string name) {
  return parse_rule(body, std::move(name), read_window);
}

Parsed<Calendar> parse_calendar(std::string& body, std::string name) {
  auto parsed = parse_rule(body, std::move(name), read_calendar);
  if (parsed.value && parsed.value->rules.empty()) {
    parsed.value.reset();
    parsed.errors.push_back({Errc::invalid_value, "/rules", say_window("no_rule"),
                             say_window("rules_count", calendar_rules_max)});
  }
  return parsed;
}

HolidayRule holiday_body(Body& in) {
  in.named("Holiday");
  HolidayRule rule;
  rule.kind = HolidayKind::single;
  rule.date = in.date("date", true);
  rule.name = in.line("name", true, 1, 140).value_or("");
  return rule;
}

NettingIn netting_body(Body& in) {
  in.named("Netting", {.more = R"({"oneOf":[{"required":["obligations"]},{"required":["window"]}]})"});
  NettingIn netting;
  if (in.given("window") && in.given("obligations")) {
    in.refuse("window", Errc::invalid_value, say_window("two_nettings"), say_window("obligations_or_window"));
  } else {
    netting.obligations = read_obligations(in);
    netting.window = in.object<netting_window_body>("window", false);
  }
  if (!in.given("window") && !in.given("obligations"))
    in.refuse("obligations", Errc::missing_field, say_window("no_netting"),
              say_window("obligations_or_window"));
  netting.dry_run = in.flag("dry_run", {"Shows what would happen and changes nothing. Left out: false."});
  netting.without = read_without(in, netting);
  netting.partial = in.flag("partial", {"Settle what the funds allow. The rest stays owed."});
  netting.fair_order =
      in.boolean("fair_order", {"False: a part may pass over obligations, for a larger sum."}).value_or(true);
  netting.decided_on_default =
      in.word("on_default", false, "refuse, decide",
              {"decide: if a bank is short, it waits for a decision with dual approval."}) == "decide";
  netting.bank = in.object<settlement_bank_body>("settlement_bank", false).value_or(SettlementBank{});
  if (!netting.fair_order && !netting.is_run() && in.error_count() == 0)
    in.refuse("fair_order", Errc::invalid_value, say_netting("order_needs_partial"), {});
  if (in.given("settlement_bank") && (netting.window || netting.partial))
    in.refuse("settlement_bank", Errc::invalid_value, say_netting("bank_takes_listed"), {});
  return netting;
}

std::vector<Refusal> check_no_body(std::string& body) {
  return body.empty() ? std::vector<Refusal>() : parse<empty_body>(body).errors;
}
}  // namespace settled
