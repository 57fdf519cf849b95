#include "domain/reconciliation/repeats.hpp"

#include "text/words.hpp"

#include <algorithm>
#include <deque>
#include <unordered_map>

namespace settled {
namespace {
enum class Likeness : std::uint8_t {
  different,
  doubtful,
  alike,  // nothing tells them apart, and nothing shows that they are one
  same,
};

bool is_sheet(StatementFormat format) {
  return format == StatementFormat::csv || format == StatementFormat::xlsx;
}
bool in_one_format(StatementFormat a, StatementFormat b) { return a == b || (is_sheet(a) && is_sheet(b)); }
bool in_one_family(StatementFormat a, StatementFormat b) {
  return in_one_format(a, b) || to_string(a).substr(0, 2) == to_string(b).substr(0, 2);
}

bool is_counter(std::string_view bare) {
  constexpr std::size_t digits_max = 5;
  return all_digits(bare) && bare.size() - std::min(bare.find_first_not_of('0'), bare.size()) <= digits_max;
}

/// A line with only the letters and digits of its texts.
struct BareLine {
  explicit BareLine(const ComparedLine& of)
      : line(of),
        reference(bare_reference(of.reference)),
        end_to_end(bare_reference(of.end_to_end)),
        bank(bare_reference(of.bank_reference)),
        party(bare_reference(of.party)),
        party_account(bare_reference(of.party_account)),
        text(bare_reference(of.text)),
        named(account_named_in(of.text)),
        all_references(of.ours + '|' + reference + '|' + end_to_end + '|' + bank) {
    if (!identifies_a_payment(bank)) bank.clear();
    own = (!of.ours.empty()     ? of.ours
           : end_to_end.empty() ? reference
                                : end_to_end)
              .substr(0, short_reference_size);
    if (is_counter(reference)) reference.clear();
  }

  const ComparedLine& line;
  std::string reference, end_to_end, bank, party, party_account, text;
  NamedAccount named;
  std::string all_references;
  std::string own;  // the payer's reference, as short as any format has it
  bool is_paired = false;
};

/// What is missing, or was cut, contradicts nothing.
bool contradict(std::string_view a, std::string_view b) { return !a.starts_with(b) && !b.starts_with(a); }
/// A reference is cut only if it is long.
bool are_other_ids(std::string_view a, std::string_view b) {
  return !a.empty() && !b.empty() && a != b &&
         (contradict(a, b) || std::min(a.size(), b.size()) < short_reference_size / 2 + 2);
}

/// MT940 cuts a reference with its dashes and blanks, so fewer letters and digits are left of it.
bool is_cut_from(const BareLine& cut, const BareLine& whole) {
  return cut.line.reference.size() == short_reference_size && !cut.own.empty() && cut.own == cut.reference &&
         whole.own.starts_with(cut.own);
}

bool have_other_ids(const BareLine& a, const BareLine& b) {
  const auto one = a.line.statement->format, other = b.line.statement->format;
  const bool both_ours = !a.line.ours.empty() && !b.line.ours.empty();
  return (both_ours
              ? a.own != b.own || (in_one_format(one, other) && are_other_ids(a.end_to_end, b.end_to_end))
              : are_other_ids(a.end_to_end, b.end_to_end) ||
                    (in_one_family(one, other) && are_other_ids(a.reference, b.reference))) ||
         (in_one_format(one, other) && !a.bank.empty() && !b.bank.empty() && a.bank != b.bank) ||
         (a.named.id && b.named.id && a.named.id != b.named.id) ||
         (a.named.phone && b.named.phone && a.named.phone != b.named.phone);
}

/// Each booking of that day that the other statement has must be in this one.
bool covers(const StatementSpan& one, const StatementSpan& other, DayNumber day) {
  if (one.first_day < day && day < one.last_day) return is_final(one.format);
  const bool has_balances = !one.opening.empty() && !one.closing.empty();
  return is_final(one.format) &&
         (!is_final(other.format) || (has_balances && !is_sheet(one.format)) ||
          (has_balances && (one.opening == other.opening || one.closing == other.closing)));
}

/// A sale can be reversed in equal parts, each with an advice of its own. Our reference then names the sale,
/// and does not show that the two lines are one booking.
bool are_advices_of_reversals(const ComparedLine& a, const ComparedLine& b) {
  return a.amount < 0 && a.is_reversal && b.is_reversal && a.statement->format == b.statement->format &&
         !is_final(a.statement->format);
}

Likeness likeness_of(const BareLine& a, const BareLine& b) {
  if (have_other_ids(a, b)) return Likeness::different;
  const StatementSpan &one = *a.line.statement, &other = *b.line.statement;
  const bool one_format = in_one_format(one.format, other.format);
  const bool other_party_or_time =
      one_format && (contradict(a.party, b.party) || contradict(a.line.time, b.line.time) ||
                     contradict(a.party_account, b.party_account));
  const bool other_looks = other_party_or_time || (one_format && contradict(a.text, b.text));
  const bool one_own = !a.own.empty() && (a.own == b.own || is_cut_from(a, b) || is_cut_from(b, a));
  const bool one_of_ours = one_own && !a.line.ours.empty();
  // A release has read some banks' references as the owner's.
  if ((!a.bank.empty() && (a.bank == b.bank || a.bank == b.reference)) ||
      (!b.bank.empty() && b.bank == a.reference))
    return other_looks && !one_of_ours ? Likeness::doubtful : Likeness::same;
  if (other_looks) return Likeness::different;
  if (one_own && (!one_format || identifies_a_payment(a.own)) && !are_advices_of_reversals(a.line, b.line))
    return Likeness::same;
  if (one_format && !a.line.time.empty() && a.line.time == b.line.time) return Likeness::same;

  // A report during the day may leave all references out.
  const auto says_nothing = [](const BareLine& line) {
    return !is_final(line.line.statement->format) && line.own.empty() && line.bank.empty();
  };
  const auto has_own = [](const BareLine& line) { return !line.own.empty() && !is_counter(line.own); };
  if (!one_own && (has_own(a) || has_own(b)) && !says_nothing(a) && !says_nothing(b) &&
      (!one_format || !a.line.ours.empty() || !b.line.ours.empty()))
    return Likeness::doubtful;
  const DayNumber day = a.line.booking_day;
  return covers(one, other, day) || covers(other, one, day) ? Likeness::same : Likeness::alike;
}

/// Lines are looked for under each of these in turn, so the best partner is found first. Empty: not under it.
using LineKey = std::string (*)(const BareLine&);
constexpr std::array<LineKey, 6> line_keys{
    [](const BareLine& l) {
      return l.all_references + '|' + l.party + '|' + l.party_account + '|' + l.text + '|' + l.line.time;
    },
    [](const BareLine& l) { return l.bank.empty() ? l.reference : l.bank; },
    [](const BareLine& l) { return l.own; },
    [](const BareLine& l) { return l.reference; },
    [](const BareLine& l) { return l.party + l.party_account + l.text; },
    [](const BareLine&) { return std::string("any"); }};

/// `take` says whether it pairs the two.
void look_under(LineKey key_of, DayNumber ComparedLine::*day, std::vector<BareLine>& fresh,
                std::vector<BareLine>& earlier, const auto& take) {
  // Thousands of equal amounts on each side would cost their product.
  constexpr std::ptrdiff_t looked_at_max = 200;
  const auto place_of = [&](const BareLine& line) {
    auto key = line.is_paired ? "" : key_of(line);
    return key.empty() ? key : key + ' ' + std::to_string(line.line.*day);
  };
  std::unordered_map<std::string, std::deque<BareLine*>> waiting;
  for (BareLine& line : earlier)
    if (auto place = place_of(line); !place.empty()) waiting[std::move(place)].push_back(&line);
  for (BareLine& line : fresh) {
    const auto found = waiting.find(place_of(line));
    if (found == waiting.end()) continue;
    auto& others = found->second;
    const auto end = others.begin() + std::min(std::ssize(others), looked_at_max);
    const auto other =
        std::find_if(others.begin(), end, [&](const BareLine* one) { return take(line, *one); });
    if (other == end) continue;
    line.is_paired = (*other)->is_paired = true;
    others.erase(other);
  }
}
}  // namespace

bool identifies_a_payment(std::string_view reference) {
  const auto bare = bare_reference(reference);
  return bare.find_first_of(ten_digits) != bare.npos && !is_counter(bare);
}

void RepeatFinder::compare(std::span<const ComparedLine> fresh, std::span<const ComparedLine> earlier) {
  if (fresh.empty() || earlier.empty()) return;
  std::vector<BareLine> mine(fresh.begin(), fresh.end()), theirs(earlier.begin(), earlier.end());
  for (const Likeness least : {Likeness::alike, Likeness::doubtful}) {
    const auto take = [&](const BareLine& later, const BareLine& first) {
      const Likeness likeness = likeness_of(later, first);
      if (likeness >= least)
        add(later.line, first.line, likeness == Likeness::same, likeness >= Likeness::alike);
      return likeness >= least;
    };
    for (const LineKey key : line_keys)
      for (const auto day : {&ComparedLine::value_day, &ComparedLine::booking_day})
        look_under(key, day, mine, theirs, take);
  }
}

void RepeatFinder::add(const ComparedLine& later, const ComparedLine& earlier, bool is_certain,
                       bool looks_the_same) {
  pairs_.push_back({later.id, earlier.id, is_certain});
  if (!looks_the_same) return;
  const Meeting meeting{later.statement, earlier.statement, later.booking_day};
  Overlap& overlap = overlaps_.try_emplace(meeting, Overlap{.amount = later.amount}).first->second;
  ++overlap.lines;
  overlap.has_several_amounts = overlap.has_several_amounts || overlap.amount != later.amount;
  if (!is_certain) alike_.emplace_back(pairs_.size() - 1, meeting);
}

std::vector<LinePair> RepeatFinder::pairs() const {
  auto all = pairs_;
  // It is no chance if one statement has all that the other has of a day.
  for (const auto& [place, meeting] : alike_) {
    const Overlap& overlap = overlaps_.at(meeting);
    const auto is_whole = [&, day = meeting.day](const StatementSpan* statement) {
      const auto lines = statement->lines_of_day.find(day);
      return lines != statement->lines_of_day.end() && lines->second == overlap.lines;
    };
    all[place].is_certain =
        overlap.has_several_amounts && (is_whole(meeting.later) || is_whole(meeting.earlier));
  }
  return all;
}

}  // namespace settled
