#include "http/partner_view.hpp"

#include "domain/bank.hpp"
#include "http/json/json_out.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
/// Their sentences name balances, connectors or people of the house, or entries of its lists.
bool names_the_house(std::string_view waiting_for) {
  return waiting_for != to_string(Waiting::no) && waiting_for != to_string(Waiting::window);
}
bool names_the_house(const Settlement& s) {
  constexpr std::array codes{Errc::insufficient_funds, Errc::blocked_party, Errc::resolved_not_executed,
                             Errc::cancelled,          Errc::risk_refused,  Errc::operator_funds,
                             Errc::booked_elsewhere};
  return names_the_house(to_string(s.waiting)) || s.phrase.find("\"released_by\"") != std::string::npos ||
         std::any_of(codes.begin(), codes.end(),
                     [&](Errc code) { return s.failure_code == to_string(code); });
}

void append_value(std::string& out, const JsonValue& value) {
  if (value.kind == JsonValue::Kind::text)
    append_json_string(out, value.text);
  else
    out += value.kind == JsonValue::Kind::null ? "null" : value.text;
}

/// The note of a receipt (ledger/ledger_book.cpp) without the detail of its reason to wait.
std::string without_detail(const std::string& note) {
  const auto object = json_value_from('{' + note + '}');
  const JsonValue* waiting = object ? object->member("waiting") : nullptr;
  const JsonValue* what = waiting ? waiting->member("for") : nullptr;
  if (!what || !names_the_house(what->text)) return note;
  std::string out;
  for (const JsonValue& member : object->below) {
    append_json_string(out += out.empty() ? "" : ",", member.name);
    out += ':';
    if (&member != waiting) {
      append_value(out, member);
      continue;
    }
    out += '{';
    for (const JsonValue& part : waiting->below) {
      append_json_name(out, part.name);
      if (part.name == "detail")
        out += "\"\"";
      else
        append_value(out, part);
    }
    out += '}';
  }
  return out;
}

Settlement for_partner(Settlement s, Lang lang) {
  if (names_the_house(s)) {
    const auto code = errc_from(s.failure_code);
    s.failure_detail = code ? title(*code, lang) : "";
    s.waiting_detail.clear();
    s.phrase.clear();
  }
  if (!s.opened_note.empty()) s.opened_note = without_detail(s.opened_note);
  return s;
}
}  // namespace

void append_receipt(std::string& out, const Settlement& s, const Ticket& ticket) {
  if (ticket.only_bank.empty()) return append_receipt(out, s, ticket.lang);
  append_receipt(out, for_partner(s, ticket.lang), ticket.lang);
}

void append_settlement(std::string& out, const Settlement& s, const Ticket& ticket) {
  if (ticket.only_bank.empty()) return append_settlement(out, s, ticket.lang);
  append_settlement(out, for_partner(s, ticket.lang), ticket.lang);
}

SettlementPtr as_seen(const Ticket& ticket, const SettlementPtr& s) {
  return ticket.only_owner.empty() ? s : SettlementPtr(for_partner(*s, ticket.lang));
}

PaymentView as_seen(const Ticket& ticket, PaymentView payment) {
  if (!ticket.only_owner.empty())
    for (Settlement& leg : payment.legs) leg = for_partner(std::move(leg), ticket.lang);
  return payment;
}

EventView for_partner(EventView event) {
  // A new member of an event is for the house, until somebody adds it here.
  constexpr std::array<std::string_view, 20> open{
      "status", "steps",   "obligation_id", "from_bank",      "to_bank",   "amount",  "currency",
      "code",   "waiting", "waited_for",    "bank_reference", "reference", "netting", "journal",
      "bank",   "kind",    "balance",       "threshold",      "floor",     "account"};
  const auto payload = json_value_from(event.payload);
  std::string out = "{";
  if (payload)
    for (const JsonValue& member : payload->below) {
      if (std::find(open.begin(), open.end(), member.name) == open.end()) continue;
      append_json_name(out, member.name);
      if (member.kind != JsonValue::Kind::array) {
        append_value(out, member);
        continue;
      }
      out += '[';
      for (const JsonValue& item : member.below) {
        if (out.back() != '[') out += ',';
        append_value(out, item);
      }
      out += ']';
    }
  event.payload = out + '}';
  return event;
}

bool sees(const Ticket& ticket, const Settlement& s) {
  const auto& bank = ticket.only_bank;
  return bank.empty() || one_bank(bank, s.order.payer.bank) || one_bank(bank, s.order.payee.bank);
}

bool owns(const Ticket& ticket, const Settlement& s) {
  const auto& owner = ticket.only_owner;
  return owner.empty() || owner == s.order.owner ||
         (owner == s.order.payee_owner && s.status == Status::COMPLETED);
}

bool sees(const Ticket& ticket, const Account& account) {
  const auto& bank = ticket.only_bank;
  return bank.empty() || (one_bank(bank, account.bank) && account.kind == AccountKind::vostro) ||
         ticket.only_owner == account.owner;
}
}  // namespace settled
