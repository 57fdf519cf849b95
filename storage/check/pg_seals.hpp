// The periods of the history, and how far the check has proved them (docs/operate/retention.md). A period is
// *closed* when its end is recorded, and *sealed* when all rules have held for it. They are numbered from 1,
// and sealed in this order.
#pragma once
#include "security/evidence/seal_key.hpp"
#include "storage/check/pg_period_pass.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/transaction_base>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace settled {

/// Its texts are constants of SQL.
struct PeriodEnd {
  std::int64_t seq = 0;
  std::string hash = "''::bytea";
  std::string settlement = "'00000000-0000-0000-0000-000000000000'::uuid", journal = settlement;
};
/// The end of period 0 is the empty ledger. So is that of a missing one: the rules then fail for the next.
PeriodEnd end_of_period(pqxx::transaction_base& tx, int number);
int last_period(pqxx::transaction_base& tx);
std::int64_t last_event_number(pqxx::transaction_base& tx);

/// A table with the columns of seal_balances.
inline constexpr const char* accounts_changed_since_period = R"((
  select a.id as account_id, coalesce(k.version, 0) as version_before, coalesce(k.balance, 0) as balance_before, a.version, a.balance
  from accounts a left join seal_accounts k on k.account_id = a.id
  where (a.version, a.balance) is distinct from (k.version, k.balance)) changed)";

/// What a session knows of the last period that it has closed. With it, the next closing compares only the
/// accounts that were written since. Numbers of transactions mean nothing in another session's server.
struct LastClosing {
  int period = 0;
  std::int64_t seq = 0;
  std::string oldest_transaction;  // that its snapshot may not have seen
};
/// If it has so many events, or its first one is so old. REQUIRES: `tx` has one snapshot, and `last` is of
/// its session or empty.
void close_period(pqxx::transaction_base& tx, std::int64_t events_min, std::chrono::seconds age_max,
                  LastClosing& last);
/// The number of the last event that is sealed.
std::int64_t sealed_until(pqxx::transaction_base& tx);
/// Those that are not sealed yet, or were found wrong. The oldest first.
std::vector<int> unproved_periods(pqxx::transaction_base& tx);
/// 0: none is sealed.
int period_checked_longest_ago(pqxx::transaction_base& tx);
bool is_proved(pqxx::transaction_base& tx, int period);

/// Of a new seal. A stored one may have the form 1, which covers neither the payee's account nor the
/// obligation.
inline constexpr int seal_form = 2;
/// Signs it and keeps its sums. False: it is sealed, or the one before is not. Without `proved`, it reads the
/// period again. REQUIRES: it was found right.
bool seal_period(pqxx::transaction_base& tx, const PgConnection& db, int number, const SealKey& key,
                 const std::optional<ProvedPeriod>& proved);
/// One that is not sealed stays unproved.
void note_period_right(pqxx::transaction_base& tx, int number);
/// A sealed period is then read by each check until it is right. Of another, the recorded end may itself be
/// what is wrong, so it is opened again, with all after it.
void note_period_wrong(pqxx::transaction_base& tx, int number);
}  // namespace settled
