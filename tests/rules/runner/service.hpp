// The actors of one process under production's rules, on a virtual clock and without a port. It starts what
// runtime/parts/ starts for a payment's way, but no supervisors: an actor that fails ends the case.
#pragma once
#include "actors/intake/intake.hpp"
#include "connectors/bank_files/file_sender.hpp"
#include "messages/statements.hpp"
#include "tests/rules/runner/bank.hpp"
#include "tests/rules/runner/store.hpp"
#include "tests/sim/virtual_actors.hpp"

#include <any>
#include <list>

namespace settled::tables {

/// A connector of the type iso20022, with its bank. It has the bank's BIC as its name.
struct BankRail {
  std::string bic;
  Bank bank;
  std::any settings = {};
  int priority = 100;
  // These are lost at a restart.
  std::shared_ptr<FileConnector> connector = {};
  std::shared_ptr<const SettlementContext> context = {};
  std::unique_ptr<FileSender> sender = {};
};

class Service {
 public:
  explicit Service(Store& store);
  ~Service() { world_.kill_all_but({}); }

  /// Loses all that is in memory, as `kill -9` does, and starts again.
  void restart();
  BankRail& add_rail(const std::string& bic, std::int64_t balance);
  /// Takes the names and values of `settlectl connector set`.
  void configure(BankRail& rail, const std::map<std::string, std::string>& settings);
  std::list<BankRail>& rails() { return rails_; }

  /// Lets the actors and the file senders work for this long. Throws if one of them has failed.
  void work(std::chrono::seconds time);
  /// Moves the calendar. No timer notices it.
  void skip(std::chrono::seconds time);
  std::string today() const { return rfc3339(world_.wall()()).substr(0, 10); }

  template <class Answer, class Handle, class Request>
  Answer ask(const Handle& whom, Request request) {
    auto answer = world_.ask<Answer>(whom, std::move(request));
    world_.settle();
    return answer;
  }
  const LedgerActor& ledger() const { return ledger_; }
  const IntakeActor& intake() const { return intake_; }
  /// Throws on the memory store.
  const ReconcilerActor& reconciler() const;

 private:
  void start();
  void start_ledger();
  void start_intake();
  void start_reconciler();
  void start_rail(BankRail& rail);
  void make_connector(BankRail& rail, std::shared_ptr<FileQueue> queue);
  void publish_rails();

  Store& store_;
  tests::VirtualActors world_;
  std::chrono::microseconds ahead_;
  std::list<BankRail> rails_;
  std::shared_ptr<const IntakeRails> published_ = std::make_shared<IntakeRails>();
  Records records_;
  std::string failure_;
  LedgerActor ledger_;
  IntakeActor intake_;
  ReconcilerActor reconciler_;
};

}  // namespace settled::tables
