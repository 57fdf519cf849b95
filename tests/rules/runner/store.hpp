// Where the books of one case are kept. The actors write to it, and the questions of a table read from it.
#pragma once
#include "domain/bank_files/bank_file_store.hpp"
#include "domain/books/cover.hpp"
#include "domain/payouts/payout_state.hpp"
#include "domain/reconciliation/statement_store.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "messages/operating.hpp"
#include "storage/check/verify.hpp"

namespace settled::tables {

struct BreakView {
  BreakId id;
  std::string kind;
  std::int64_t amount = 0;
  std::string detail;
  SettlementId payment;  // may be none
};

class Store {
 public:
  virtual ~Store() = default;

  /// Queries compare the database's time with the ledger writer's, so the two must agree.
  virtual void set_clock(Micros now) = 0;
  virtual std::unique_ptr<LedgerStore> open_ledger() = 0;
  virtual std::unique_ptr<BankFileStore> open_files(const std::string& connector) = 0;

  // Each list has the oldest first.
  virtual std::vector<Account> accounts() = 0;
  virtual std::vector<SliceView> payments() = 0;
  virtual std::vector<BreakView> open_breaks() = 0;
  virtual std::vector<SettlementId> dead_letters() = 0;
  virtual std::vector<PaymentFact> facts_of(SettlementId payment) = 0;

  /// Returns the first broken invariant, or an empty text. `executed` is what the banks have paid, if that is
  /// known.
  virtual std::string wrong_in_books(const std::optional<std::vector<BankEffect>>& executed) = 0;

  /// False for the memory store. The next functions are SQL in the product, so they throw there.
  virtual bool is_postgresql() const = 0;
  virtual std::unique_ptr<StatementStore> open_statements() = 0;
  virtual std::vector<PayersDebt> changed_debts() = 0;
  /// What the safeguarding check of today finds on only one side.
  virtual std::vector<OpenMoney> open_money(AccountId account) = 0;
};

inline constexpr const char* needs_postgresql =
    "this line needs the word `postgresql` behind the name of its case";

std::unique_ptr<Store> make_memory_store();
/// Makes a new database in the private cluster of this program.
std::unique_ptr<Store> make_postgres_store();

}  // namespace settled::tables
