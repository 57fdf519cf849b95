#include "storage/bulk/pg_bulk_singles.hpp"

#include "domain/bulk/bulk_check.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/bulk/pg_bulk_twins.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_flows.hpp"
#include "text/catalogue/tries.hpp"
#include "text/time.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <ranges>
#include <set>

namespace settled {

RowsPaidSingly rows_paid_singly(pqxx::transaction_base& tx, const BulkJob& job) {
  // No index has the payments of an account. So the completed ones are found by its entries, and those that
  // their bank has paid after all by their breaks. Rows and payments are then grouped, as in
  // rows_with_payment, because the server has no statistics of a new job.
  static const auto query = fmt::format(R"(
      with candidates(id) as (
          select journal_id from ledger_entries
          where account_id = $3 and amount > 0 and version > (select version_before($3, $4::timestamptz::date))
        union all
          select id from settlement_transactions where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')
        union all
          select settlement_id from breaks where state = 'open' and kind = 'late_success'),
      used as (select substring(errors from 'set_[0-9a-z]+') as id from bulk_rows where job = $1 and refused),
      singles as (
        select t.* from candidates c, lateral (select * from settlement_transactions where id = c.id offset 0) t
        where c.id > first_id_at($4) and job is null and debit_account = $3 and refunded < amount and {}
          and coalesce(payout, t.id) > $7
          and type_id('set', coalesce(payout, t.id)) not in (select id from used where id is not null)),
      shared as (select upper(reference collate "C") from bulk_rows where job = $2 group by 1 having count(*) > 1),
      marks(amount, mark, n, payment) as (
          select amount, unnest(array[msisdn::text, party, case when plain not in (select * from shared)
                                                                then '#' || nullif(plain, '') end]), n, null::uuid
          from bulk_rows, upper(reference collate "C") plain where job = $1 and errors = '' and exists (select from singles)
        union all
          select case when payout is null then amount else payout_amount end,
                 unnest(array[coalesce(payee_msisdn, (select msisdn from accounts where id = credit_account))::text,
                              payee_party, '#' || upper(obligation_id collate "C")]), null, coalesce(payout, id)
          from singles),
      alike as (
        select mark like '#%' as has_reference, array_remove(array_agg(n), null) as numbers, array_remove(array_agg(payment), null) as payments
        from marks where mark <> '' group by amount, mark having count(payment) > 0)
      select n, payment from alike, unnest(numbers) n, unnest(payments) payment
      where not exists (select from settlement_keys where caller = $5 and idem_key = $6::text || n offset 0)
      order by has_reference desc, n, payment)",
                                        still_pays);
  const BulkJob original = read_original_job(tx, job);
  const SettlementId allowed_up_to =
      original.approved_by.empty() ? SettlementId() : original.matched.newest_payment;
  RowsPaidSingly paid;
  // One payment pays one row, and a row with its reference comes first.
  std::set<std::int64_t> rows;
  std::set<SettlementId> payments;
  for (const auto& pair :
       tx.exec_params(query, to_string(job.id.uuid), to_string(original.id.uuid), to_string(job.account.uuid),
                      rfc3339(repeats_count_from(tx, original)), job.approved_by, bulk_key_start(job.id),
                      to_string(allowed_up_to.uuid))) {
    const RowPaidSingly one{.row = pair[0].as<std::int64_t>(), .payment = {uuid_in(pair[1])}};
    paid.newest_payment = std::max(paid.newest_payment, one.payment);
    if (rows.contains(one.row) || !payments.insert(one.payment).second) continue;
    rows.insert(one.row);
    paid.rows.push_back(one);
  }
  std::ranges::sort(paid.rows, {}, &RowPaidSingly::row);
  return paid;
}

void leave_out_rows_paid_singly(pqxx::transaction_base& tx, BulkJob& job) {
  std::vector<BulkRow> rows;
  for (const auto& [number, payment] : rows_paid_singly(tx, job).rows) {
    BulkRow& row = rows.emplace_back();
    row.number = number;
    row.errors = {cell_error("", "",
                             {Errc::obligation_exists, "", say_try("row_paid_since", payment.text()),
                              say_try("row_in_new_file")})};
  }
  const auto left_out = refuse_bulk_rows(tx, job.id, rows);
  if (left_out == 0) return;
  job.refused += left_out;
  job.failures_seen += left_out;  // No policy pauses for them.
  write_bulk_job(tx, job);
}

std::vector<Text> remarks_on(const RowsPaidSingly& paid) {
  constexpr int with_payment_max = 30;
  constexpr int further_max = 1'000;  // One correction can drop so many rows.
  std::vector<Text> remarks;
  for (const auto& [row, payment] : paid.rows | std::views::take(with_payment_max))
    remarks.push_back(say_try("row_may_be_paid", row, payment.text()));
  if (const auto further = paid.rows | std::views::drop(with_payment_max); !further.empty()) {
    const auto numbers = further | std::views::take(further_max) | std::views::transform(&RowPaidSingly::row);
    remarks.push_back(
        say_try("more_rows_may_be_paid", std::ssize(further), fmt::format("{}", fmt::join(numbers, ","))));
  }
  return remarks;
}

}  // namespace settled
