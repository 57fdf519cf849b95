// The clients of a drill. Several connections send orders, alone and in batches, and some of them twice at
// the same time. They repeat each key until it has a definite answer.
#pragma once
#include "tools/drill/history.hpp"
#include "tools/drill/site.hpp"

#include <atomic>
#include <memory>
#include <random>
#include <string>
#include <thread>
#include <vector>

namespace settled::drill {

/// One call: a single order, or several as a batch.
struct Call {
  std::vector<Order*> orders;
};

/// The banks of a drill, with their accounts.
struct Town {
  struct Bank {
    std::string bic, currency;
    bool pays = true, is_paid = true;
  };
  std::vector<Bank> banks;
  std::string poor_account;          // acc_… of the vostro with too little money
  std::vector<std::string> wallets;  // phone numbers
  std::string shop;  // acc_… of a wallet that customers of operators pay; empty: the site has no operators

  /// Opens and funds all accounts. REQUIRES: it is called once, and there are no faults.
  static Town build(const Site& site);
};
/// Returns its id. An empty `amount` leaves it without money.
std::string open_account(const Site& site, const std::string& kind, const std::string& holder,
                         const std::string& currency, const std::string& amount, bool by_default = false);
/// A payment over operators of wallets: from a customer to the shop, from the shop, or between two customers.
/// `customer`: the last digits of the first phone number.
Order draw_payment(const Town& town, std::mt19937_64& chance, int round, int number,
                   const std::string& customer = {});
/// Draws the orders of a round, and the calls that send them.
std::vector<Call> draw_calls(History& history, const Town& town, std::mt19937_64& chance, int round,
                             int orders, int batch_max = 20);
/// Puts some money into the account with too little: less than its orders in a round need.
Call draw_funding(History& history, const Town& town, std::mt19937_64& chance, int round);
/// Of the newest payments over operators that are paid and have no refund yet.
std::vector<Call> draw_refunds(History& history, const Site& site, int round);

class Load {
 public:
  /// `pause`: between the calls of one connection.
  Load(const Site& site, History& history, std::vector<Call> calls, int connections,
       std::chrono::milliseconds pause = {});
  ~Load();
  Load(const Load&) = delete;
  Load& operator=(const Load&) = delete;
  /// Starts no more calls.
  void no_more() { enough_ = true; }
  /// True if each order that was sent has a definite answer, and no call will start.
  bool done() const { return working_ == 0; }

 private:
  void run();
  void finish(const Call& call, std::unique_ptr<Web>& web);

  const Site& site_;
  History& history_;
  const std::vector<Call> calls_;
  const std::chrono::milliseconds pause_;
  std::atomic<std::size_t> next_{0};
  std::atomic<int> working_;
  std::atomic<bool> enough_{false}, stopped_{false};
  std::vector<std::thread> threads_;
};

}  // namespace settled::drill
