#include "domain/recovery/seen_payment.hpp"

#include "text/whole_number.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
constexpr std::array<std::string_view, 10> seen_names{"transfer", "netted", "gap",    "ordered", "row",
                                                      "unsent",   "file",   "waiver", "sent",    "record"};

struct GapTag {
  static constexpr std::string_view prefix = "gap";
};

/// Calls `field` with each member, in the order of a line. Later releases must read these lines.
void each_field_of_line(auto& payment, auto field) {
  auto& p = payment;
  [&](auto&... member) { (field(member), ...); }(p.kind, p.id.uuid, p.at, p.era, p.era_after, p.job.uuid,
                                                 p.row, p.mark, p.reference, p.connector, p.client, p.key,
                                                 p.name, p.debit.uuid, p.credit.uuid, p.payer, p.payee,
                                                 p.amount.minor, p.amount.currency);
}

void write_field(std::string& out, SeenAs kind) { out += to_string(kind); }
void write_field(std::string& out, const Uuid& id) { out += id ? base32(id) : ""; }
void write_field(std::string& out, std::int64_t number) { out += std::to_string(number); }
void write_field(std::string& out, Currency currency) { out += currency.code(); }
void write_field(std::string& out, const std::string& text) {
  const auto begin = out.insert(out.end(), text.begin(), text.end());
  std::replace_if(
      begin, out.end(), [](unsigned char c) { return c < ' '; }, ' ');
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
  return take_field(number, whole_number_in<std::int64_t>(text));
}
bool read_field(std::string_view text, Currency& currency) {
  return take_field(currency, currency_from(text));
}
bool read_field(std::string_view text, std::string& value) {
  value = text;
  return true;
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

std::string SeenPayment::id_text() const {
  if (kind == SeenAs::gap) return Id<GapTag>{id.uuid}.text();
  return kind == SeenAs::netted ? JournalId{id.uuid}.text() : id.text();
}

void write_fields(std::string& out, const SeenPayment& payment) {
  each_field_of_line(payment, [&out](const auto& value) {
    write_field(out, value);
    out += '\t';
  });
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

}  // namespace settled
