#include "port/waiting_room.hpp"

#include <algorithm>

namespace settled {

void WaitingRoom::set_size_of_port(std::size_t connections) {
  strangers_max_ = connections / 4;
  burdens_max_ = std::max<std::size_t>(connections / 64, 4);
}

void WaitingRoom::unlink(Guest& guest) {
  if (guest.is_linked()) guests(guest.as).erase(guests(guest.as).iterator_to(guest));
}

bool WaitingRoom::has_silent(As as) {
  // A younger stranger may be about to send its first request.
  constexpr std::chrono::seconds young{1};
  const Guests& strangers = guests(as);
  return !strangers.empty() && std::chrono::steady_clock::now() - strangers.front().since > young;
}

void WaitingRoom::send_away(As as, std::unique_lock<std::mutex>& lock) {
  const auto give_way = guests(as).front().give_way;
  guests(as).pop_front();
  ++going_;
  lock.unlock();
  give_way();
}

void WaitingRoom::enter(Guest& guest, As as) {
  const auto now = std::chrono::steady_clock::now();
  std::unique_lock lock(mutex_);
  unlink(guest);
  guest.since = now;
  guest.as = as;
  guests(as).push_back(guest);
  const std::size_t count = guests(as).size();
  if (as == As::burden
          ? count > burdens_max_
          : count > strangers_max_ && (as == As::costly || (as == As::stranger && has_silent(as))))
    send_away(as, lock);
}

void WaitingRoom::leave(Guest& guest) {
  const std::lock_guard lock(mutex_);
  unlink(guest);
}

bool WaitingRoom::make_room() {
  std::unique_lock lock(mutex_);
  const auto goes_first = [&](As as) { return has_silent(as) || guests(as).size() >= strangers_max_; };
  const As first = goes_first(As::stranger) ? As::stranger : goes_first(As::costly) ? As::costly : As::burden;
  for (const As as : {first, As::client, As::stranger, As::costly})
    if (!guests(as).empty()) {
      send_away(as, lock);
      return true;
    }
  return false;
}

}  // namespace settled
