// Reads the cover (domain/books/cover.hpp), and keeps its signed proofs.
#pragma once
#include "domain/concerns.hpp"
#include "messages/books/own_books.hpp"
#include "security/evidence/seal_key.hpp"

#include <pqxx/pqxx>

#include <set>

namespace settled {

/// REQUIRES: `tx` and `records` live longer.
class CoverReader {
 public:
  CoverReader(pqxx::transaction_base& tx, const Records& records, IsBusinessDay is_business_day, Micros now)
      : tx_(tx), records_(records), is_business_day_(std::move(is_business_day)), now_(now) {}

  /// Those in which we owe something on that day, or have a safeguarding account.
  std::set<Currency> currencies(Date day);
  Cover cover(Currency currency, Date day);
  /// Returns the checks of a period, by day and currency. A day on which banks are closed is left out unless
  /// statements prove it, and so is a day before the first money.
  std::vector<Cover> covers(Days days);
  /// Today, if banks have sent its statements. Otherwise the last business day.
  Date newest_day(Currency currency);
  /// The newest cover of the last days that lacks no statement.
  std::optional<Cover> last_proved(Currency currency);

  CoverView view(Cover cover);
  TreasuryFacts treasury_facts(const SettlementOrder& transfer);
  /// `required`: a currency without any safeguarding account is a concern, too.
  std::vector<Concern> concerns(bool required);

 private:
  std::vector<StatedBalance> stated_balances(Currency currency, Date day);
  CoverView view_of_now(Currency currency);
  bool has_statements_of(Currency currency, Date day);
  std::vector<Account> marked_at(Micros at);
  const DaySums& sums_until(Date day);

  pqxx::transaction_base& tx_;
  const Records& records_;
  const IsBusinessDay is_business_day_;
  const Micros now_;
  std::map<AccountId, Account> accounts_;
  std::map<Date, DaySums> sums_;
  std::map<Currency, CoverView> views_;  // without a cover
};

/// Returns a page of the wallets and vostros that had a balance at the end of a day.
CustomerBalances read_customer_balances(pqxx::transaction_base& tx, const ReadCustomerBalances& question);

void keep_balance(pqxx::transaction_base& tx, const KeepBalance& said, Micros now);

/// The newest version, which is made now if the day has none with these figures. Throws if the sums by day
/// are not those of the ledger.
std::string keep_cover_proof(pqxx::transaction_base& tx, Date day, std::span<const Cover> covers,
                             const SealKey& key, Micros now);

}  // namespace settled
