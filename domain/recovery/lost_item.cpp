#include "domain/recovery/lost_item.hpp"

#include "domain/recovery/recovery_records.hpp"
#include "text/catalogue/approvals.hpp"
#include "text/catalogue/house/recovery.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
using Kind = LostItem::Kind;

/// Adds a sentence with the number and the sums of the items that are `wanted`, and names the first ones.
void describe_some(const LostItems& list, const auto& wanted, const auto& heading, const auto& line_of,
                   std::vector<Text>& out) {
  constexpr std::size_t named_max = 50;
  std::vector<const LostItem*> items;
  std::map<Currency, std::int64_t> sums;
  for (const LostItem& item : list.all) {
    if (!wanted(item)) continue;
    items.push_back(&item);
    if (item.amount.minor == 0) continue;
    std::int64_t& sum = sums[item.amount.currency];
    sum = std::min(largest_balance, sum + std::abs(item.amount.minor));
  }
  if (items.empty()) return;
  auto tally = std::to_string(items.size());
  for (const auto& [currency, sum] : sums) tally += ", " + format_for_people(sum, currency);
  out.push_back(heading(tally));
  for (const LostItem* item : std::span(items).first(std::min(items.size(), named_max)))
    out.push_back(line_of(*item));
  if (items.size() > named_max) out.push_back(say_approval("and_more", items.size() - named_max));
}

Text with_its_id(const LostItem& item) { return say_recovery("item_with_id", item.id, item.what); }

std::vector<Text> sign_off_in_words(const LostItems& list) {
  std::vector<Text> out{say_recovery("sign_off_ends_recovery")};
  const auto describe = [&](std::initializer_list<Kind> kinds, const auto& heading) {
    const auto wanted = [&](const LostItem& item) { return std::ranges::count(kinds, item.kind) > 0; };
    describe_some(list, wanted, heading, with_its_id, out);
  };
  describe({Kind::line}, [](const auto& tally) { return say_recovery("sign_off_lines", tally); });
  describe({Kind::transfer, Kind::sent},
           [](const auto& tally) { return say_recovery("sign_off_kept", tally); });
  describe({Kind::order}, [](const auto& tally) { return say_recovery("sign_off_orders", tally); });
  describe({Kind::control, Kind::record},
           [](const auto& tally) { return say_recovery("sign_off_records", tally); });
  describe({Kind::statement}, [](const auto& tally) { return say_recovery("sign_off_statements", tally); });
  for (const LostItem& item : list.all)
    if (item.kind == Kind::warning) out.push_back(item.what);
  return out;
}
}  // namespace

std::string_view to_string(LostItem::Kind kind) {
  constexpr std::array<std::string_view, 8> names{"control", "record", "line",      "transfer",
                                                  "sent",    "order",  "statement", "warning"};
  return names.at(static_cast<std::size_t>(kind));
}

const LostItem* LostItems::first_control(const std::set<std::string>& waived) const {
  const auto found = std::ranges::find_if(
      all, [&](const LostItem& item) { return item.kind == Kind::control && !waived.contains(item.id); });
  return found == all.end() ? nullptr : &*found;
}

Text LostItems::next_step() const {
  const auto first = [this](const auto& wanted) {
    const auto found = std::ranges::find_if(all, wanted);
    return found == all.end() ? nullptr : &*found;
  };
  if (const LostItem* control = first_control()) return say_recovery("next_control", control->id);
  if (quarantine) return say_recovery("next_lift", *quarantine);
  if (first([](const LostItem& item) { return item.kind == Kind::statement; }))
    return say_recovery("next_statements");
  if (first([](const LostItem& item) {
        return (item.can_be_replayed || (item.can_be_booked && item.account)) && item.skipped_because.empty();
      }))
    return say_recovery("next_decide");
  if (hold.empty()) return {};
  const LostItem* line = first([](const LostItem& item) { return item.kind == Kind::line; });
  return line ? say_recovery("next_book", line->id) : say_recovery("next_sign_off");
}

InWords recovery_in_words(const Record& proposal, const LostItems& list, const AccountOf& account_of) {
  if (proposal.removed()) return {sign_off_in_words(list)};
  const RecoveryDecision decision = recovery_decision_from(proposal);
  const auto among = [](const auto& ids) {
    return [&ids](const LostItem& item) { return ids.contains(item.id); };
  };
  const auto with_its_account = [&](const LostItem& item) {
    const AccountId to = decision.book.at(item.id);
    return say_recovery("item_goes_to", with_its_id(item),
                        to ? account_in_words(to, account_of) : say_recovery("the_suspense_account"));
  };
  std::vector<Text> out;
  describe_some(
      list, among(decision.replay), [](const auto& tally) { return say_recovery("decision_replays", tally); },
      with_its_id, out);
  describe_some(
      list, among(decision.book), [](const auto& tally) { return say_recovery("decision_books", tally); },
      with_its_account, out);
  describe_some(
      list, among(decision.waive), [](const auto& tally) { return say_recovery("decision_waives", tally); },
      with_its_id, out);
  describe_some(
      list, among(decision.cancel), [](const auto& tally) { return say_recovery("decision_cancels", tally); },
      with_its_id, out);
  if (out.empty()) out.push_back(say_recovery("decision_is_outdated"));
  return {out};
}

}  // namespace settled
