#include "domain/shares.hpp"

#include <mutex>

namespace settled {
namespace {
constexpr std::size_t kept_for_house(std::size_t whole) { return whole / 8; }
constexpr std::size_t kept_for_strangers(std::size_t whole) { return (whole + 15) / 16; }
}  // namespace

struct Shares::Counts {
  std::size_t whole = 0;
  std::mutex mutex;
  std::map<std::string, std::size_t, std::less<>> used;  // no entry is removed
  std::size_t by_participants = 0;
};

Shares::Shares(std::size_t whole) : counts_(std::make_shared<Counts>()) { counts_->whole = whole; }

bool Shares::has_room(std::string_view share, std::size_t wanted) const {
  if (share == share_of_house) return true;
  const std::size_t whole = counts_->whole;
  const std::lock_guard lock(counts_->mutex);
  const auto at = counts_->used.find(share);
  const std::size_t own = wanted + (at == counts_->used.end() ? 0 : at->second);
  if (share == share_of_strangers) return own <= kept_for_strangers(whole);
  return own + counts_->by_participants + kept_for_house(whole) + kept_for_strangers(whole) <= whole;
}

Shares::Place Shares::take(std::string_view share, std::size_t wanted) const {
  if (share == share_of_house) return nullptr;
  const std::size_t of_participants = share == share_of_strangers ? 0 : wanted;
  std::unique_lock lock(counts_->mutex);
  std::size_t* const own = &counts_->used[std::string(share)];
  *own += wanted;
  counts_->by_participants += of_participants;
  lock.unlock();
  return {own, [counts = counts_, wanted, of_participants](std::size_t* used) {
            const std::lock_guard giving_back(counts->mutex);
            *used -= wanted;
            counts->by_participants -= of_participants;
          }};
}

std::string share_to_give_way(const std::map<std::string, std::size_t>& used, std::size_t whole) {
  const auto beyond_reserve = [whole](const auto& one) -> std::size_t {
    const auto& [share, places] = one;
    if (share == share_of_strangers) return places > kept_for_strangers(whole) ? whole : 0;
    return share == share_of_house ? places - std::min(places, kept_for_house(whole)) : places;
  };
  return std::ranges::max_element(used, {}, beyond_reserve)->first;
}
}  // namespace settled
