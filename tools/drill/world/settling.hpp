// Banks default in nettings and merchants are settled, while the bank that takes files refuses or is silent,
// and settled is killed. Both plays keep their own lists, and compare them with the ledger and the bank's
// books.
#pragma once

#include "tools/drill/world/house.hpp"
#include "tools/sandbox/server.hpp"

#include <map>
#include <random>

namespace settled::drill::world {

class DefaultPlay {
 public:
  /// `received` has the files that the bank has taken.
  DefaultPlay(House& house, sandbox::Bank& bank, std::filesystem::path received, std::uint64_t seed);
  void turn(int number);
  /// Each bank pays in what it lacks, and people settle all that is left. Empty if all is right then.
  std::string difference();

 private:
  using Francs = std::map<std::string, std::int64_t>;  // by bank
  void open_run(int number);
  void work_on(const std::string& id, bool is_calm);
  void decide(
      const std::string& id, json choice, const std::function<void()>& meanwhile = [] {});
  void pay_in(const std::string& bank, std::int64_t francs);
  Francs moved_by_bank() const;

  House& house_;
  sandbox::Bank& bank_;
  const std::filesystem::path received_;
  std::mt19937_64 chance_;
  std::map<std::string, std::string> vostros_;
  Francs on_vostros_, at_bank_;  // when all is settled
};

class MerchantPlay {
 public:
  MerchantPlay(House& house, sandbox::Bank& bank, std::uint64_t seed);
  void turn(int number);
  /// Settles each merchant once more. Empty if all is right then.
  std::string difference();

 private:
  struct Shop {
    std::string name, bank, wallet = {};
    std::map<std::string, std::int64_t> sales = {};  // by id, less fee and tax; refunds are below zero
  };
  void sell(Shop& shop, int thousands);
  std::string difference_of(const Shop& shop);

  House& house_;
  sandbox::Bank& bank_;
  std::mt19937_64 chance_;
  std::vector<Shop> shops_{{"bakery", "BAKESNDA"}, {"garage", "GARASNDA"}};
  bool has_closed_ = false;
};

/// Returns what is wrong; empty: nothing. `folder` is that of the sandbox.
std::string play_settling(Site& site, sandbox::Server& rails, const std::filesystem::path& folder,
                          std::uint64_t seed);

}  // namespace settled::drill::world
