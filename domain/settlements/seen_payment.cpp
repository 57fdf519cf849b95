#include "domain/settlements/seen_payment.hpp"

#include "domain/records/json_fields.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <set>

namespace settled {
namespace {
constexpr std::array<std::string_view, 4> seen_names{"transfer", "ordered", "row", "file"};

/// Calls `field` with each member, in the order of a line. Later releases must read these lines.
void each_field_of_line(auto& payment, auto field) {
  auto& p = payment;
  [&](auto&... member) { (field(member), ...); }(
      p.kind, p.id.uuid, p.at, p.era, p.job.uuid, p.row, p.mark, p.reference, p.client, p.key, p.name,
      p.debit.uuid, p.credit.uuid, p.payer, p.payee, p.amount.minor, p.amount.currency);
}

void write_field(std::string& out, SeenAs kind) { out += to_string(kind); }
void write_field(std::string& out, const Uuid& id) { out += id ? base32(id) : ""; }
void write_field(std::string& out, std::int64_t number) { out += std::to_string(number); }
void write_field(std::string& out, Currency currency) { out += currency.code(); }
void write_field(std::string& out, const std::string& text) {
  for (const char c : text) out += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
}

template <class Value, class Found>
bool take_field(Value& value, const Found& found) {
  if (found) value = *found;
  return static_cast<bool>(found);
}
bool read_field(std::string_view text, SeenAs& kind) { return take_field(kind, seen_from(text)); }
bool read_field(std::string_view text, Uuid& id) {
  return text.empty() || take_field(id, uuid_from_base32(text));
}
bool read_field(std::string_view text, std::int64_t& number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} && end == text.data() + text.size();
}
bool read_field(std::string_view text, Currency& currency) {
  return take_field(currency, currency_from(text));
}
bool read_field(std::string_view text, std::string& value) {
  value = text;
  return text.find('\0') == text.npos;
}

void check_lost_transfers(const RecordCheck& check) {
  JsonFields fields(check.value, "", {"ids"}, check.problems);
  const JsonValue* ids = fields.find("ids", true, JsonValue::Kind::array);
  for (std::size_t n = 0; ids && n < ids->below.size(); ++n)
    if (const auto& id = ids->below[n].text; !SettlementId::from(id))
      fields.refuse_word("ids/" + std::to_string(n), id, verbatim("set_…"));
}
}  // namespace

std::string_view to_string(SeenAs kind) { return seen_names.at(static_cast<std::size_t>(kind)); }

std::optional<SeenAs> seen_from(std::string_view text) {
  const auto* const at = std::ranges::find(seen_names, text);
  return at == seen_names.end() ? std::nullopt : std::optional(static_cast<SeenAs>(at - seen_names.begin()));
}

std::string_view to_string(LostState state) {
  constexpr std::array<std::string_view, 5> names{"missing", "waiting", "made_again", "waived", "left"};
  return names.at(static_cast<std::size_t>(state));
}

void write_line(std::string& out, const SeenPayment& payment) {
  each_field_of_line(payment, [&out](const auto& value) {
    write_field(out, value);
    out += '\t';
  });
  out += '\n';
}

std::optional<SeenPayment> seen_payment_from(std::string_view line) {
  SeenPayment payment;
  bool is_whole = true;
  each_field_of_line(payment, [&](auto& value) {
    const auto end = line.find('\t');
    is_whole = is_whole && end != line.npos && read_field(line.substr(0, end), value);
    if (is_whole) line.remove_prefix(end + 1);
  });
  return is_whole ? std::optional(std::move(payment)) : std::nullopt;
}

void match_lost_rows(std::vector<LostPayment>& lost, const std::vector<NewRow>& since) {
  using Payment = std::pair<std::string, std::string>;  // mark and name
  std::multimap<Payment, LostPayment*> earlier;
  std::set<SettlementId> used, replaced;
  const auto take = [&earlier](const SeenPayment& row, auto is_before) -> LostPayment* {
    auto [at, end] = earlier.equal_range({row.mark, row.name});
    // They are in the order of their eras.
    if (at == end || !is_before(*at->second)) return nullptr;
    return earlier.extract(at).mapped();
  };

  std::ranges::stable_sort(lost, {}, [](const LostPayment& one) { return one.seen.era; });
  for (LostPayment& one : lost) {
    if (one.seen.kind != SeenAs::transfer || !one.seen.job) continue;
    used.insert(one.again);
    if (const auto* first = take(one.seen, [&](const auto& other) { return other.seen.era < one.seen.era; }))
      replaced.insert(first->seen.id);
    if (one.state == LostState::missing) earlier.emplace(Payment{one.seen.mark, one.seen.name}, &one);
  }
  for (const auto& [row, is_paid] : since) {
    const auto is_before = [at = row.at](const LostPayment& other) { return at == 0 || other.lost_in < at; };
    LostPayment* one = used.contains(row.id) ? nullptr : take(row, is_before);
    if (!one) continue;
    one->state = is_paid ? LostState::made_again : LostState::waiting;
    one->again = row.id;
  }
  std::erase_if(lost, [&](const LostPayment& one) { return replaced.contains(one.seen.id); });
}

const RecordType lost_transfers_type{
    .name = "lost_transfers",
    .purpose = "transfers that a restore has lost, and that need not come again",
    .check = check_lost_transfers,
    .changed_with = Scope::operations_write,
    .two_people = true,
    .at_once = true};

}  // namespace settled
