#include "storage/bulk/pg_bulk_floats.hpp"

#include "domain/books/total.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/catalogue/bulk.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// The payments of the account $1 that no statement has shown, and those in flight. An account without
// statements has its fees booked by hand, so only the last 31 days count.
constexpr const char* unshown_payments = R"(
    with unshown as (
      select journal_id from ledger_entries
      where account_id = $1 and version > (select greatest(version_before($1, current_date - 31),
                                                           (select last_version from reconciled_accounts where account_id = $1)))
      union all
      select journal_id from reconciliation_open_items o join ledger_entries e on e.account_id = $1 and e.version = o.id
      where o.account_id = $1 and not o.is_line
      union all
      select id from settlement_transactions
      where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and credit_account = $1)
    select s.connector, s.kind = 'collection', s.amount, max(s.created_at), count(*)
    from unshown, lateral (select * from settlement_transactions where id = journal_id offset 0) s
    where s.kind <> 'own_transfer' group by 1, 2, 3, s.created_at::date)";

/// Returns the fees that the books of a float still lack.
Total unbooked_fees(pqxx::transaction_base& tx, const Account& account, const ChangeBulk& approval) {
  const auto id = to_string(account.id.uuid);
  Total sum = total_from(
      tx.exec_params1("select sum(unbooked) from statement_fees where account_id = $1 and unbooked <> 0",
                      id)[0]
          .c_str());
  if (!approval.operators_fee) return sum;
  for (const auto& row : tx.exec_params(unshown_payments, id))
    sum += Total{row[4].as<std::int64_t>()} *
           approval.operators_fee({row[0].c_str(),
                                   account.bank,
                                   row[1].as<bool>(),
                                   {row[2].as<std::int64_t>(), account.currency},
                                   micros_from(row[3].c_str())});
  return sum;
}

Total fees_of_rows(pqxx::transaction_base& tx, const BulkJob& job, const std::string& operator_code,
                   const ChangeBulk& approval) {
  Total sum = 0;
  if (!approval.operators_fee) return sum;
  for (const auto& row : tx.exec_params("select amount, count(*) from bulk_rows where job = $1 and operator "
                                        "= $2 and errors = '' group by 1",
                                        to_string(job.id.uuid), operator_code))
    sum +=
        Total{row[1].as<std::int64_t>()} *
        approval.operators_fee({.bank = operator_code, .amount = {row[0].as<std::int64_t>(), job.currency}});
  return sum;
}
}  // namespace

std::optional<Refusal> refuse_short_float(pqxx::transaction_base& tx, const BulkJob& job,
                                          const ChangeBulk& approval) {
  const auto shown = [&](Total minor) { return format_for_people(as_balance(minor), job.currency); };
  for (const BulkTotal& total : job.totals) {
    if (total.operator_code == in_house) continue;
    Total there = 0, fees = fees_of_rows(tx, job, total.operator_code, approval);
    // Without fees our books know the float, and the job pauses before it is empty. For a later day, the
    // float is not needed yet.
    if ((fees == 0 || job.choices.pay_at != 0) && job.policy != BulkPolicy::all_or_nothing) continue;
    const bool to_banks = total.operator_code == at_a_bank;
    const auto pays_them =
        to_banks ? "kind = 'treasury'" : "kind = 'nostro' and bank = " + tx.quote(total.operator_code);
    for (const auto& row :
         tx.exec_params(fmt::format("select {} from accounts where {} and status = 'open' and currency = $1",
                                    account_columns, pays_them),
                        std::string(job.currency.code()))) {
      const Account account = account_from_row(row);
      there += available(account);
      fees += unbooked_fees(tx, account, approval);
    }
    if (there >= total.amount + fees) continue;
    const auto needed = shown(total.amount + fees);
    const Text lack = to_banks ? say_bulk("bulk_short_at_banks", needed, shown(there))
                               : say_bulk("bulk_short", needed, total.operator_code, shown(there));
    return Refusal{Errc::insufficient_funds, "",
                   fees == 0 ? lack : and_also(lack, say_bulk("bulk_with_operators_fees", shown(fees))),
                   say_bulk("bulk_fund")};
  }
  return std::nullopt;
}

}  // namespace settled
