#include "domain/settlements/seen_payment.hpp"

#include "domain/records/json_fields.hpp"
#include "text/whole_number.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <span>
#include <tuple>

namespace settled {
namespace {
constexpr std::array<std::string_view, 8> seen_names{"transfer", "netted", "gap",  "ordered",
                                                     "row",      "unsent", "file", "waiver"};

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
  return take_field(number, whole_number_in<std::int64_t>(text));
}
bool read_field(std::string_view text, Currency& currency) {
  return take_field(currency, currency_from(text));
}
bool read_field(std::string_view text, std::string& value) {
  value = text;
  return true;
}

/// Another payroll from before `restored_at` was due anyway.
bool may_repeat(const SeenPayment& made, const LostPayment& lost, Micros restored_at) {
  return made.job == lost.seen.job || time_of_id(made.job.uuid) > restored_at;
}

void check_lost_transfers(const RecordCheck& check) {
  JsonFields fields(check.value, "", {"ids"}, check.problems);
  const JsonValue* ids = fields.find("ids", true, JsonValue::Kind::array);
  for (std::size_t n = 0; ids && n < ids->below.size(); ++n)
    if (const auto& id = ids->below[n].text;
        !SettlementId::from(id) && !JournalId::from(id) && !Id<GapTag>::from(id))
      fields.refuse_word("ids/" + std::to_string(n), id, verbatim("set_…, jrn_…, gap_…"));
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

void match_lost_rows(std::vector<LostPayment>& lost, const std::vector<NewRow>& since) {
  // Mark, name and payer. A lost payer has another id if it is opened again, so then any one fits.
  using Payment = std::tuple<std::string, std::string, AccountId>;
  std::multimap<Payment, LostPayment*> earlier;
  std::set<SettlementId> used, replaced;
  const auto take = [&earlier](const SeenPayment& made, auto may_stand_for) -> LostPayment* {
    for (const AccountId payer : {made.debit, AccountId{}})
      for (auto [at, end] = earlier.equal_range({made.mark, made.name, payer}); at != end; ++at)
        if (may_stand_for(*at->second)) return earlier.extract(at).mapped();
    return nullptr;
  };

  std::ranges::stable_sort(lost, {}, [](const LostPayment& one) { return one.seen.era; });
  for (auto begin = lost.begin(); begin != lost.end();) {
    const auto end = std::find_if(begin, lost.end(),
                                  [&](const LostPayment& one) { return one.seen.era != begin->seen.era; });
    const std::span era(begin, end);
    for (const LostPayment& one : era) {
      used.insert(one.again);
      const auto may_stand_for = [&](const LostPayment& other) {
        return may_repeat(one.seen, other, one.seen.era);
      };
      if (const LostPayment* first = take(one.seen, may_stand_for)) replaced.insert(first->seen.id);
    }
    for (LostPayment& one : era)
      if (one.state == LostState::missing && !one.seen.mark.empty())
        earlier.emplace(
            Payment{one.seen.mark, one.seen.name, one.has_its_payer ? one.seen.debit : AccountId{}}, &one);
    begin = end;
  }
  for (const NewRow& row : since) {
    const auto may_stand_for = [&row](const LostPayment& other) {
      return (!row.is_paid || other.again_after < row.seen.at) &&
             may_repeat(row.seen, other, other.again_after);
    };
    LostPayment* one = used.contains(row.seen.id) ? nullptr : take(row.seen, may_stand_for);
    if (!one) continue;
    one->state = row.is_paid ? LostState::made_again : LostState::waiting;
    one->again = row.seen.id;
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
