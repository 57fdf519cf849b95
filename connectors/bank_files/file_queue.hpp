// What lies between a connector, which must answer at once, and its file sender, which blocks: the payments
// that wait for a file, and a copy of what the store says about the others.
//
// Nothing here has to survive. The ledger has each accepted payment, and its next inquiry brings it back.
#pragma once
#include "connectors/connector.hpp"
#include "domain/bank_files/bank_file.hpp"
#include "domain/clock.hpp"

#include <map>
#include <mutex>
#include <set>
#include <tuple>
#include <unordered_map>

namespace settled {

/// When payments become a file.
struct Gathering {
  std::size_t payments_max = 1'000;
  std::chrono::milliseconds wait{60'000};  // of the oldest
  std::chrono::seconds before_cut_off{900};
};

/// Thread-safe.
class FileQueue {
 public:
  FileQueue(Clock wall, Clock steady) : wall_(std::move(wall)), steady_(std::move(steady)) {}

  // For the connector.

  RailAnswer take(const SettlementPtr& payment);
  void inquire(const SettlementPtr& payment, Connector::Done done);
  /// Is answered after the next look at the bank.
  void check(Connector::Done done);
  /// False: it waits for no file.
  bool withdraw(const SettlementPtr& payment, const Refusal& why);

  // For the file sender.

  struct Inquiry {
    SettlementPtr payment;
    Connector::Done done;
  };
  struct Requests {
    std::vector<Inquiry> inquiries;  // about payments that only the store may know
    std::vector<FiledPayment> withdrawals;
    std::vector<Connector::Done> checks;
  };
  Requests take_requests();
  /// `stored` is what the store has of its payment; null: nothing.
  void answer(const Inquiry& inquiry, const FiledPayment* stored);

  /// The payments of each file that is due. They stay here until they are learnt or forgotten.
  std::vector<std::vector<SettlementPtr>> due(const Gathering& rule) const;
  void learn(const std::vector<FiledPayment>& payments);
  void forget(const Settlement& payment);
  /// The next inquiry about each of them asks the store again.
  void forget_copies(std::chrono::seconds older_than);

  /// These files may not have arrived, and a bank that says nothing for `verdict_within` leaves a doubt, too.
  void set_doubts(std::set<BankFileId> files, std::chrono::seconds verdict_within);
  /// Why no file gets through; nothing: they do. Meanwhile no payment is taken.
  void set_trouble(std::optional<RailAnswer> trouble);

 private:
  struct Waiting {
    SettlementPtr payment;
    Micros since = 0;
  };
  struct Copy {
    FiledPayment filed;
    Micros made_at = 0;
  };
  /// What the payments of one file have in common.
  using Batch = std::tuple<AccountId, std::string, Flow, Method, Priority, std::string>;
  static Batch batch_of(const Settlement& s);

  // REQUIRES: the caller holds the lock.
  bool is_gathered(const Settlement& payment) const;
  void gather(const SettlementPtr& payment);
  void ungather(const Settlement& payment);
  std::optional<RailAnswer> known_of(const Settlement& payment);
  RailAnswer answer_of(const FiledPayment& filed, const Settlement& payment) const;

  const Clock wall_, steady_;
  // A settlement must know at once whether it is withdrawn or in a file, while the sender blocks on its bank.
  mutable std::mutex mutex_;
  std::map<Batch, std::map<SettlementId, Waiting>> gathered_;
  std::unordered_map<SettlementId, Copy> copies_;
  Requests requests_;
  std::set<BankFileId> doubts_;
  std::chrono::seconds verdict_within_ = std::chrono::years(1);
  std::optional<RailAnswer> trouble_;
};
}  // namespace settled
