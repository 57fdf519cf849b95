// Banks default in nettings and merchants are settled, while the bank that takes files refuses or is silent,
// and settled is killed. Both plays keep their own lists, and compare them with the ledger and the bank's
// books.
#pragma once

#include "tools/drill/world/house.hpp"
#include "tools/sandbox/server.hpp"
#include "tools/sandbox/statements/day_statement.hpp"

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

/// Each seed has a merchant that sells and refunds, whose operator reverses sales, and that may replace its
/// bank account. The settlement window is closed for some turns.
class MerchantPlay {
 public:
  MerchantPlay(House& house, sandbox::Bank& bank, std::uint64_t first_seed, int seeds);
  void turn(int number);
  /// Settles each merchant once more. Empty if all is right then.
  std::string difference();

 private:
  struct Shop {
    std::string name, bank, customer, wallet = {}, new_bank = {};
    std::mt19937_64 chance;
    std::map<std::string, std::int64_t> sales =
        {};                                   // by id, less fee, tax and reversals; refunds are below zero
    std::vector<std::string> untouched = {};  // sales that nobody has tried to give back
    std::int64_t reversed = 0;                // by the operator's own count
  };
  void set_plan(const Shop& shop, const std::string& bank);
  void set_window(bool is_open);
  void sell(Shop& shop, int thousands);
  static std::string take_a_sale(Shop& shop);
  void refund(Shop& shop, const std::string& sale);
  void reverse(Shop& shop, const std::string& sale);
  void tell_reversal(const sandbox::BookedLine& line, StatementFormat format);
  json wallet_of(const Shop& shop);
  std::string difference_of(const Shop& shop);

  House& house_;
  sandbox::Bank& bank_;
  std::string operator_;  // our account there
  std::vector<Shop> shops_;
  int advices_ = 0;
  bool has_closed_ = false;
};

/// Returns what is wrong; empty: nothing. `folder` is that of the sandbox.
std::string play_settling(Site& site, sandbox::Server& rails, const std::filesystem::path& folder,
                          std::uint64_t seed, int seeds);

}  // namespace settled::drill::world
