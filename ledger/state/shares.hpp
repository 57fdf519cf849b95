// What keeps one participant from harming another, or from reading its balance. These counts guard no money,
// so they are kept in memory only, and a restart begins them anew.
#pragma once
#include "domain/ids.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace settled {

/// How much of our funds at each operator each participant has used up today (UTC).
class OperatorShares {
 public:
  /// A negative amount has come in, or was given back.
  void use(const std::string& owner, AccountId funds, std::int64_t amount, Micros now);
  /// What the participant may still take of `available`: `percent` of what was there before its own payments,
  /// and all that the other participants could not spend, because their wallets have only `of_others`.
  std::int64_t left(const std::string& owner, AccountId funds, std::int64_t available, int percent,
                    std::int64_t of_others, Micros now) const;

 private:
  Micros day_ = 0;
  std::map<std::pair<std::string, AccountId>, std::int64_t> used_;
};

/// Refusals that a participant got because another's wallet was full. Each one tells something about that
/// balance. So after a few, the answer stays the same for an hour, whatever the amount.
class FullWallets {
 public:
  static constexpr int refusals_max = 3;
  static constexpr Micros lasts = 3'600'000'000;

  void refused(const std::string& sender, AccountId wallet, Micros now);
  bool closed_to(const std::string& sender, AccountId wallet, Micros now) const;

 private:
  struct Refusals {
    int count = 0;
    Micros until = 0;
  };
  std::map<std::pair<std::string, AccountId>, Refusals> refusals_;
};

}  // namespace settled
