#include "storage/books/pg_unaccounted.hpp"

#include "domain/bulk/bulk.hpp"
#include "domain/reconciliation/differences.hpp"
#include "storage/books/pg_lost_payments.hpp"
#include "storage/books/pg_suspense.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_hand_bookings.hpp"
#include "storage/statements/pg_items.hpp"
#include "storage/statements/pg_undecided.hpp"
#include "text/catalogue/house/lost_payments.hpp"
#include "text/catalogue/house/merchants.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

namespace settled {
namespace {
/// Each query has the account as $1.
class AccountAfterRestore {
 public:
  AccountAfterRestore(pqxx::transaction_base& tx, const Account& ours, Micros first_restore,
                      Micros last_restore)
      : tx_(tx), ours_(ours), since_(moment(first_restore)), last_restore_(last_restore) {}

  /// In the order of a debit's way from a file to its booking, so that none slips between two queries.
  Text next_step() const {
    using Self = AccountAfterRestore;
    for (const auto check : {&Self::undecided_file, &Self::missing_balance, &Self::old_comparison,
                             &Self::open_break, &Self::open_debit, &Self::ignored_loss, &Self::pending_debit,
                             &Self::guessed_match, &Self::missing_line})
      if (Text why = (this->*check)(); !why.empty()) return why;
    return {};
  }

 private:
  static constexpr const char* statements =
      "bank_statements s join bank_statements_raw f on f.id = s.file_id and s.account_id = $1";
  static constexpr const char* last_report =
      "(select * from reconciliation_reports where account_id = $1 order by id desc limit 1) report";

  pqxx::result ask(const std::string& query) const {
    return tx_.exec_params(query, to_string(ours_.id.uuid));
  }

  std::string money(const pqxx::field& minor) const {
    return format_for_people(std::abs(number_in(minor)), ours_.currency);
  }

  /// The breaks that are the last of their item, and that two people have closed without a booking.
  static std::string ignored_breaks() {
    return fmt::format(R"(
        select * from (select distinct on (item) * from breaks where account_id = $1 order by item, id desc) b
        where closed_by <> 'settled' and {} = 'nothing')",
                       booked_to("b"));
  }

  Text undecided_file() const {
    const auto found = ask(fmt::format(
        "select f.id from {} where f.standing in ('unconfirmed','faulty') and f.imported_at > {} limit 1",
        statements, since_));
    if (found.empty()) return {};
    return say_merchant("hold_awaits_file", StatementFileId{uuid_in(found[0][0])}.text());
  }

  /// Only a balance shows that no day is missing.
  Text missing_balance() const {
    const auto found =
        ask(fmt::format("select from {} where s.final and s.closing is not null and {} limit 1", statements,
                        is_later_than(moment(last_restore_))));
    if (!found.empty()) return {};
    return say_merchant("hold_awaits_balance", ours_.id.text(), ours_.bank,
                        rfc3339(last_restore_).substr(0, 10));
  }

  /// A report is written after the breaks of its comparison have opened.
  Text old_comparison() const {
    const auto found = ask(fmt::format(R"(
        select from {}
        where not exists (select from {} where s.stage = 'new' or s.stage = 'compared' and f.imported_at > report.at)
          and not exists (select from breaks where account_id = $1 and closed_by <> 'settled' and closed_at > report.at)
          and report.evidence)",
                                       last_report, statements));
    return found.empty() ? say_merchant("hold_awaits_comparison", ours_.id.text()) : Text();
  }

  /// A credit or a gap may be what is left of takings after a lost payment.
  Text open_break() const {
    const auto found = ask(fmt::format(R"(
        select id, posting from breaks
        where account_id = $1 and state = 'open' and (opened_at > {} or item ~ '^(gap|opening)') order by id limit 1)",
                                       since_));
    if (found.empty()) return {};
    return say_merchant("hold_awaits_break", BreakId{uuid_in(found[0][0])}.text(), money(found[0][1]),
                        ours_.id.text());
  }

  /// It has no break while it names an open order or is in a suggestion, and until the next comparison.
  Text open_debit() const {
    const auto found = ask(fmt::format(
        R"(
        select i.id, v.minor, case when s.finalized_at is null then s.id end {}
        join bank_statements_raw f on f.id = v.file_id left join settlement_transactions s on s.id = i.settlement_id
        where v.minor < 0 and f.imported_at > {} and s.status is distinct from 'COMPLETED'
          and i.id not in (select line from hub_evidence) and 'line ' || i.id not in (select item from ({}) ignored)
        order by i.id limit 1)",
        best_lines_of("select * from reconciliation_open_items where account_id = $1 and is_line"), since_,
        ignored_breaks()));
    if (found.empty()) return {};
    if (const SettlementId order{uuid_in(found[0][2])})
      return say_merchant("hold_awaits_order", ours_.id.text(), order.text());
    return say_merchant("hold_awaits_debit", money(found[0][1]), number_in(found[0][0]), ours_.id.text());
  }

  /// A debit or a gap needs no booking only if the two cancel out, as with a line that two files tell.
  Text ignored_loss() const {
    const auto found = ask(fmt::format(R"(
        with ignored as ({} and closed_at > {}),
        lines as (select id, posting from ignored
                  where item in (select 'line ' || id from reconciliation_open_items where account_id = $1 and is_line)),
        gap as (select ignored.id, bank_balance - (book_balance + open_lines - open_entries) as posting
                from ignored, {} where item ~ '^(gap|opening)' order by ignored.id desc limit 1)
        select * from (select * from lines where posting < 0 union all select * from gap where posting <> 0) losses
        where coalesce((select sum(posting) from lines), 0) is distinct from -(select nullif(posting, 0) from gap)
        order by id limit 1)",
                                       ignored_breaks(), since_, last_report));
    if (found.empty()) return {};
    return say_merchant("hold_awaits_ignored", BreakId{uuid_in(found[0][0])}.text(), money(found[0][1]),
                        ours_.id.text());
  }

  /// The bank has yet to execute a payment that the books may lack. After a week of statements it has lapsed.
  Text pending_debit() const {
    const auto found = ask(fmt::format(R"(
        with told as (select l.id, l.line, l.keys, l.ours, l.status, l.amount, s.file_id, s.last_day, coalesce(l.booking_date, l.value_date, s.first_day) as day
                      from {0} join bank_statement_lines l on l.id between s.first_line and s.last_line
                      where f.standing = 'evidence' and f.imported_at > {1})
        select line, file_id from told
        where status = 'pending' and amount < 0 and (ours or day <= {2}::date + 1) and last_day + 7 > (select day from {3})
          and (select count(*) from told same where (same.file_id, same.status, same.keys, same.amount) = (told.file_id, 'pending', told.keys, told.amount)) > (
            select count(*) from told ended where ended.status <> 'pending' and (ended.keys, abs(ended.amount)) = (told.keys, -told.amount)
              and (told.keys <> '' or ended.amount < 0 and ended.file_id > told.file_id and ended.day >= told.day
                                      and ended.id not in (select r.line from bank_statement_repeats r join told its on its.id = r.first and its.status <> 'pending')))
          and (not ours or strpos(keys, ' ') > 0 or left(keys, 16) not in (
            select left(reference, 16) from settlement_transactions
            where id > first_id_at({1} - interval '7 days') and credit_account = $1 and status in ('EXECUTING','CONFIRMING','COMPLETED')))
        order by id limit 1)",
                                       statements, since_, moment(last_restore_), last_report));
    if (found.empty()) return {};
    return say_merchant("hold_awaits_pending", number_in(found[0][0]),
                        StatementFileId{uuid_in(found[0][1])}.text());
  }

  /// A lost debit without a reference fits a new payment of its amount, until that has a line of its own.
  Text guessed_match() const {
    const auto found = ask(fmt::format(R"(
        select m.id, m.amount from {0}, reconciliation_matches m
        where m.account_id = $1 and m.state = 'matched' and m.reason in ('amount','amount_and_party') and m.amount < 0
          and m.first_day <= {1}::date + 1 and m.last_day >= report.bank_day
          and exists (select from ledger_entries e join settlement_transactions s on s.id = e.journal_id
                      where e.account_id = $1 and e.version = m.entries[1] and e.at > {1})
        limit 1)",
                                       last_report, moment(last_restore_)));
    if (found.empty()) return {};
    return say_merchant("hold_awaits_match", number_in(found[0][0]), money(found[0][1]), ours_.id.text());
  }

  Text missing_line() const { return lost_payment_without_line(tx_, ours_.id); }

  pqxx::transaction_base& tx_;
  const Account& ours_;
  const std::string since_;  // as SQL
  const Micros last_restore_;
};

Text loss_in_suspense(pqxx::transaction_base& tx, Micros since) {
  for (const auto& item : read_suspense_items(tx).items)
    if (item.since > since && (item.amount.minor < 0 || item.kind == difference::unexplained ||
                               item.kind == difference::opening_differs))
      return say_merchant("hold_awaits_owner", item.id.text(),
                          format_for_people(std::abs(item.amount.minor), item.amount.currency));
  return {};
}

/// The hold's end pays only the transfers that wait in the ledger.
Text payroll_with_unsent_transfers(pqxx::transaction_base& tx) {
  const auto found = tx.exec_params(R"(
      select id from bulk_jobs j
      where state in ('APPROVED','RUNNING','PAUSED') and coalesce((choices::json ->> 'pay_at')::timestamptz, now()) <= now()
        and exists (select from bulk_rows where job = j.id and n > j.last_row and operator = $1 and errors = '')
      order by id limit 1)",
                                    std::string(in_house));
  return found.empty() ? Text() : say_merchant("hold_awaits_payroll", BulkId{uuid_in(found[0][0])}.text());
}

Text transfers_still_lost(pqxx::transaction_base& tx) {
  const auto missing = read_missing_transfers(tx);
  if (missing.empty()) return {};
  const SeenPayment& first = missing.front().seen;
  if (first.kind == SeenAs::gap)
    return say_lost("hold_awaits_gap", say_lost("payments_not_kept", first.reference), first.id_text());
  return say_lost("hold_awaits_lost_transfers", missing.size(),
                  format_for_people(first.amount.minor, first.amount.currency), first.client);
}
}  // namespace

Text read_unaccounted(pqxx::transaction_base& tx, Micros held_since) {
  // The hold is older than the last restore if that backup was made under it.
  const Micros last_restore = micros_from(
      tx.exec1("select coalesce(max(since), " + moment(held_since) + ") from restored_accounts")[0].c_str());
  const Micros first_restore = std::min(held_since, last_restore);
  Text all;
  const auto note = [&all](Text why) {
    if (!why.empty())
      all = all.empty() ? std::move(why) : say_merchant("hold_awaits_both", std::move(all), std::move(why));
  };
  for (const auto& row :
       tx.exec("select " + account_columns +
               " from accounts where kind in ('nostro','treasury') and status = 'open' order by id"))
    note(AccountAfterRestore(tx, account_from_row(row), first_restore, last_restore).next_step());
  note(loss_in_suspense(tx, first_restore));
  note(payroll_with_unsent_transfers(tx));
  note(transfers_still_lost(tx));
  return all;
}

}  // namespace settled
