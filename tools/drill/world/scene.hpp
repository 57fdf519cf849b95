// What belongs to one seed: two banks with their connectors, our accounts there, and the obligations. Several
// seeds share one settled, and each sees only its own.
#pragma once
#include "tools/drill/world/draw.hpp"
#include "tools/drill/world/house.hpp"

#include <array>

namespace settled::drill::world {

/// What each account begins with, in francs.
inline constexpr std::int64_t opening_balance = 100'000'000;

/// No obligation is so large, so the banks' logs show which transfers are the house's own.
inline constexpr std::int64_t own_transfer_min = 10'000'000;

/// A settlement, as the API shows it.
struct Attempt {
  std::string id, reference, status, account;  // the last is ours at the bank
  bool given_back = false;                     // some of it was returned or compensated

  bool completed() const { return status == "COMPLETED"; }
  bool unpaid() const { return status == "FAILED" || status == "ROLLED_BACK"; }
  bool open() const { return !completed() && !unpaid(); }
};

class Scene {
 public:
  struct Branch {
    std::string bic;  // also the name of its connector
    sandbox::Mailbox mailbox = {};
    std::optional<sandbox::WaywardBank> bank = {};
    std::vector<std::string> accounts = {};  // in our ledger, in the order of the bank's
  };

  /// `place` is another one for each seed of a settled. REQUIRES: `server` stops before this ends.
  Scene(std::uint64_t of_seed, int place, sandbox::HttpServer& server);

  /// Its connectors, for settled.toml.
  std::string settings(int port) const;
  void open_accounts(House& house);

  /// The bank of all payees. It pays first, and the other bank is the next one.
  const std::string& payees_bank() const { return branches.front().bic; }
  /// Reads the tries of all obligations anew.
  void look(House& house);
  /// The oldest first, as `look` has read them.
  const std::vector<Attempt>& tries_of(const Obligation& obligation) { return tries_[obligation.payer]; }
  std::vector<json> open_breaks(House& house) const;
  /// Null if the break is about no obligation.
  Obligation* subject_of(const json& open_break);

  /// Adds a sentence to its story.
  void note(Obligation& obligation, const std::string& sentence) const;
  /// From now on, no try of it may leave.
  void stop(House& house, Obligation& obligation, const std::string& why,
            const Transfer* paid = nullptr) const;

  const std::uint64_t seed;
  const Habits habits;
  std::vector<Obligation> obligations;
  std::array<Branch, 2> branches;
  std::string customer;  // a vostro that only journal entries and fundings change
  /// By the banks' logs and the drill's own list: what the house owes, and what has left one bank and not
  /// reached the other.
  std::int64_t owed = 0, between_banks = 0;
  int turn = 0;
  bool calm = false;                  // the banks pay what still comes, and the staff clears its desk
  std::vector<std::string> findings;  // about no single obligation

 private:
  sandbox::WaywardTerms terms_of(const Branch& branch);
  Obligation& owner_of(const Transfer& transfer);
  sandbox::Fate admit(const Transfer& transfer);

  std::map<std::string, std::vector<Attempt>> tries_;  // by payer
};

}  // namespace settled::drill::world
