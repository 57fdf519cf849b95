#include "storage/recovery/pg_lost_items.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/recovery/references.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/statements/pg_items.hpp"
#include "storage/write/pg_decision_reader.hpp"
#include "text/catalogue/house/recovery.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace settled {
namespace {
using Kind = LostItem::Kind;

/// As SQL: the break `b` is that of a line which names no payment of the books.
constexpr const char* is_of_a_stray_line =
    "b.kind = 'unknown_to_us' and b.settlement_id is null and b.item_kind = 'line'";

/// As SQL: joins `v`, the line of the break `b`.
std::string line_of_break() {
  return "cross join lateral (select v.* " +
         best_lines_of("select b.item_id as id where b.item_kind = 'line'") + ") v";
}

std::vector<std::string> references_in(const pqxx::field& keys) {
  std::vector<std::string> all;
  std::istringstream words(keys.c_str());
  for (std::string one; words >> one;) all.push_back(as_on_statements(one));
  return all;
}

Money money_in(const pqxx::field& minor, const pqxx::field& currency) {
  return {number_in(minor), *currency_from(currency.c_str())};
}

std::string size_in_words(const Money& amount) {
  return format_for_people(std::abs(amount.minor), amount.currency);
}

Text sender_of(const SeenPayment& kept) {
  return kept.job
             ? say_recovery("row_of_payroll", kept.row, kept.job.text())
             : say_recovery("order_of_client", kept.client, kept.key.empty() ? kept.reference : kept.key);
}

class ListReader {
 public:
  explicit ListReader(pqxx::transaction_base& tx) : tx_(tx) {
    const auto books = tx.exec1("select era, coalesce(lost_after, era), quarantine_number from installation");
    restored_at_ = number_in(books[0]);
    lost_after_ = number_in(books[1]);
    if (!books[2].is_null()) list_.quarantine = number_in(books[2]);
    records_ = read_records(tx, "kind in ('merchant_hold','netting_hold','freeze','recovery_decision')");
    list_.hold = merchant_hold(records_);
  }

  LostItems read() && {
    add_transfers();
    // A hold that a person has set loses nothing.
    const auto is_of_the_restore = [](const Record* hold) { return hold->changed_by == runtime_client; };
    if (list_.quarantine ||
        (has_recovery_hold(records_) && std::ranges::any_of(recovery_holds(records_), is_of_the_restore))) {
      add_records();
      add_lines_and_sent_payments();
      add_orders_that_lack_funds();
      add_unsent_orders();
      add_accounts_without_statement();
      add_warnings();
    }
    add_freezes_of_the_sign_off();
    apply_decisions();
    std::ranges::stable_sort(list_.all, {}, &LostItem::kind);
    return std::move(list_);
  }

 private:
  LostItem& add(Kind kind, std::string id, Text what, Money amount = {}, AccountId account = {}) {
    return list_.all.emplace_back(
        LostItem{kind, std::move(id), std::move(what), restored_at_, amount, account});
  }

  void add_transfers() {
    for (const LostPayment& lost : read_lost_transfers(tx_)) {
      const SeenPayment& kept = lost.seen;
      if (lost.state != LostState::missing && lost.state != LostState::waiting) continue;
      if (kept.kind == SeenAs::gap) {
        add(Kind::warning, kept.id_text(), say_recovery("payments_not_kept", kept.reference));
        continue;
      }
      const bool has_wallets = lost.has_its_payer && lost.has_its_payee;
      const bool has_equal = lost.state == LostState::missing && lost.again;
      const Text obstacle =
          lost.state == LostState::waiting ? Text()
          : !lost.is_between_wallets       ? say_recovery("its_client_sends_it")
          : has_equal                      ? say_recovery("equal_one_may_replace_it", lost.again.text())
          : !has_wallets ? say_recovery("its_wallet_is_lost", lost.has_its_payer ? kept.payee : kept.payer)
          : kept.key.empty() ? say_recovery("its_client_sends_it")
                             : Text();
      const Text what =
          say_recovery("lost_transfer", size_in_words(kept.amount),
                       kept.payer.empty() ? kept.debit.text() : kept.payer, kept.payee, sender_of(kept));
      LostItem& item = add(Kind::transfer, kept.id_text(),
                           obstacle.empty() ? what : say_recovery("item_but", what, obstacle), kept.amount,
                           lost.has_its_payer ? kept.debit : AccountId{});
      item.can_be_replayed = obstacle.empty();
      item.kept = lost;
    }
  }

  /// A record has been entered again if it has a version since the restore. A freeze gets a new name, so it
  /// is recognised by what it freezes.
  void add_records() {
    for (const auto& row : tx_.exec(fmt::format(R"(
        select reference, mark, payee = 'control' from lost_payments l
        where kind = 'record' and lost_in = {0} and not exists (
          select from records r where r.kind = l.connector and r.at > {1} and r.state = 'in_force'
            and (r.name = l.name or l.payer <> '' and strpos(r.value, l.payer) > 0))
        order by at)",
                                                restored_at_, moment(restored_at_))))
      add(row[2].as<bool>() ? Kind::control : Kind::record, row[0].c_str(), verbatim(row[1].c_str()));
  }

  /// The references of the orders that have come again, or that the backup has in flight.
  References references_in_the_books() const {
    References all;
    for (const auto& row : tx_.exec(fmt::format(R"(
        select reference from settlement_transactions where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')
        union all select reference from settlement_transactions where id >= {} and status = 'COMPLETED' and finalized_at > {})",
                                                id_at(lost_after_ - 7 * one_day), moment(lost_after_)))) {
      all.insert(as_on_statements(row[0].c_str()));
      all.insert(as_uuid_on_statements(row[0].c_str()));
    }
    return all;
  }

  void add_lines_and_sent_payments() {
    AfterRestore known;
    read_used_up_references(tx_, known);
    const References in_the_books = references_in_the_books();
    const auto sent = read_sent_payments(tx_, lost_after_);
    std::map<std::string, const LostPayment*> by_reference;
    for (const LostPayment& one : sent)
      by_reference[as_on_statements(one.seen.reference)] =
          by_reference[as_uuid_on_statements(one.seen.reference)] = &one;

    References on_lines;
    for (const auto& row : tx_.exec(fmt::format(R"(
        select b.id, b.opened_at, b.posting, b.currency, b.book_to, b.bank, v.keys, v.evidence, v.day,
               concat_ws(', ', b.reference, nullif(nullif(v.reference, ''), b.reference), nullif(v.counterparty_name, ''), nullif(v.description, '')) as told
        from breaks b {} where b.state = 'open' and {} and b.opened_at > {} order by v.day, v.id)",
                                                line_of_break(), is_of_a_stray_line, moment(lost_after_)))) {
      const auto references = references_in(row["keys"]);
      // Its break ends with the next comparison.
      if (std::ranges::any_of(references, [&](const auto& one) { return in_the_books.contains(one); }))
        continue;
      const Money amount = money_in(row["posting"], row["currency"]);
      const auto shown = size_in_words(amount);
      const char *bank = row["bank"].c_str(), *day = row["day"].c_str(), *reference = row["told"].c_str();
      LostItem& line = add(Kind::line, BreakId{uuid_in(row["id"])}.text(),
                           amount.minor < 0 ? say_recovery("lost_debit", bank, shown, day, reference)
                                            : say_recovery("lost_credit", bank, shown, day, reference),
                           amount, {uuid_in(row["book_to"])});
      line.since = micros_from(row["opened_at"].c_str());
      line.can_be_booked = row["evidence"].as<bool>();
      line.references = references;
      on_lines.insert(references.begin(), references.end());
      for (const std::string& one : references)
        if (const auto kept = by_reference.find(one); kept != by_reference.end())
          name_payer_of_line(*kept->second, line);
    }

    for (const LostPayment& one : sent)
      if (const SeenPayment& kept = one.seen; !names_payment(on_lines, kept.reference) &&
                                              !names_payment(in_the_books, kept.reference) &&
                                              !names_payment(known.used_up, kept.reference))
        add(Kind::sent, kept.id_text(),
            say_recovery("lost_sent", size_in_words(kept.amount), kept.payee, kept.connector,
                         sender_of(kept)),
            kept.amount, one.has_its_payer ? kept.debit : AccountId{});
  }

  /// A line of another amount may be a sum or a part of a return, so people name its account.
  static void name_payer_of_line(const LostPayment& lost, LostItem& line) {
    line.what = say_recovery("item_is", line.what, sender_of(lost.seen));
    if (lost.has_its_payer && std::abs(line.amount.minor) == lost.seen.amount.minor)
      line.account = lost.seen.debit;
  }

  /// Such an order takes its line off the list, and its customer still owes the money.
  void add_orders_that_lack_funds() {
    for (const auto& row : tx_.exec(R"(
        select id, amount, currency, debit_account, caller, idem_key from settlement_transactions
        where status = 'PENDING' and waiting = 'liquidity' and left(reference, 16) in (
          table unknown_references union all select left(reference, 16) from lost_payments where kind in ('row','sent')))")) {
      const Money amount = money_in(row[1], row[2]);
      add(Kind::sent, SettlementId{uuid_in(row[0])}.text(),
          say_recovery("paid_order_lacks_funds", size_in_words(amount),
                       say_recovery("order_of_client", row[4].c_str(), row[5].c_str())),
          amount, {uuid_in(row[3])});
    }
  }

  void add_unsent_orders() {
    for (const auto& row : tx_.exec(fmt::format(R"(
        select id, amount, currency, debit_account, caller, idem_key, has_ended
        from settlement_transactions s, lateral (select s.id in (select id from lost_payments where kind = 'unsent') as has_ended) kept
        where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and (has_ended or status not in ('EXECUTING','CONFIRMING'))
          and created_at < {} and stopped = '' and (parent is null or payout is not null)
          and id not in (select id from lost_payments where kind = 'transfer') order by id)",
                                                moment(restored_at_)))) {
      const Money amount = money_in(row[1], row[2]);
      const Text order = say_recovery("order_of_client", row[4].c_str(), row[5].c_str());
      const bool has_ended = row[6].as<bool>();
      LostItem& item = add(Kind::order, SettlementId{uuid_in(row[0])}.text(),
                           has_ended ? say_recovery("ended_order", size_in_words(amount), order)
                                     : say_recovery("unsent_order", size_in_words(amount), order),
                           amount, {uuid_in(row[3])});
      if (has_ended) item.kept.seen.kind = SeenAs::unsent;
    }
  }

  void add_accounts_without_statement() {
    for (const auto& row : tx_.exec(R"(
        select a.id, a.bank, a.currency, exists (
                 select from bank_statements s join bank_statements_raw f on f.id = s.file_id
                 where s.account_id = a.id and s.stage = 'compared' and f.standing = 'evidence' and f.imported_at > r.since
                   and s.last_day between r.since::date and f.imported_at::date)
        from restored_accounts r join accounts a on a.id = r.account_id where not r.shown and a.status = 'open' order by a.id)")) {
      const auto id = AccountId{uuid_in(row[0])}.text();
      if (row[3].as<bool>())
        add(Kind::warning, id, say_recovery("statement_of_the_day", row[1].c_str(), row[2].c_str()));
      else
        add(Kind::statement, id, say_recovery("lacks_statement", row[1].c_str(), row[2].c_str()));
    }
  }

  std::string names_from(const std::string& query) const {
    return tx_
        .exec1("select coalesce(string_agg(name, ', ' order by name), '') from (" + query +
               ") found(name)")[0]
        .c_str();
  }

  void add_warnings() {
    if (const auto hold = netting_hold(records_))
      add(Kind::warning, "nettings", say_recovery("nettings_may_be_paid"));
    const auto paused = names_from(R"(
        select name from (select distinct on (name) * from records where kind = 'connector_hold' order by name, version desc) newest
        where value is not null and changed_by = 'settled')");
    if (!paused.empty()) add(Kind::warning, "connectors", say_recovery("connectors_stay_paused", paused));
    if (!tx_.exec(
                fmt::format("select from lost_payments where kind <> 'gap' and at > {} limit 1", lost_after_))
             .empty())
      return;
    add(Kind::warning, "data_folder", say_recovery("folder_is_lost"));
    const auto payers = names_from(
        "select distinct type_id('acc', account) from bulk_jobs where uploaded_at > now() - interval '90 "
        "days'");
    add(Kind::warning, "payrolls", say_recovery("payrolls_may_be_paid", payers.empty() ? "-" : payers));
    const auto plans =
        names_from("select distinct name from records where kind = 'merchant_plan' and state = 'in_force'");
    if (!plans.empty()) add(Kind::warning, "plans", say_recovery("plans_may_have_paid", plans));
  }

  void add_freezes_of_the_sign_off() {
    for (const Record* record : records_.in_force(freeze_type.name, at_any_time))
      if (const Freeze freeze = freeze_from(*record); record->changed_by == runtime_client && freeze.account)
        add(Kind::warning, record->name,
            say_recovery("still_frozen", size_in_words(freeze.sum), record->name), freeze.sum,
            freeze.account);
  }

  /// A line that could not be booked keeps the account that people have named.
  void apply_decisions() {
    const auto waived = read_waived_items(tx_);
    std::erase_if(list_.all, [&](const LostItem& item) {
      return item.kind != Kind::line && item.kept.state != LostState::waiting && waived.contains(item.id);
    });
    auto decisions = records_.in_force(recovery_decision_type.name, at_any_time);
    std::ranges::sort(decisions, {}, &Record::at);
    for (const Record* record : decisions) {
      const RecoveryDecision decision = recovery_decision_from(*record);
      for (LostItem& item : list_.all) {
        if (const auto to = decision.book.find(item.id); to != decision.book.end() && to->second)
          item.account = to->second;
        if (const auto why = decision.skipped.find(item.id); why != decision.skipped.end())
          item.skipped_because = why->second;
      }
    }
  }

  pqxx::transaction_base& tx_;
  Micros restored_at_ = 0, lost_after_ = 0;
  Records records_;
  LostItems list_;
};
}  // namespace

LostItems read_lost_items(pqxx::transaction_base& tx) { return ListReader(tx).read(); }

void read_after_restore(pqxx::transaction_base& tx, AfterRestore& known) {
  const bool is_first = !known.was_restored;
  std::set<AccountId> waiting;
  for (const auto& row : tx.exec("select account_id, shown from restored_accounts")) {
    known.was_restored = true;
    if (!row[1].as<bool>()) waiting.insert({uuid_in(row[0])});
  }
  if (!known.was_restored) return;
  // After the accounts, so that the references of each statement that they count are here.
  for (const auto& row : tx.exec_params(
           "select reference from unknown_references where (select count(*) from unknown_references) <> $1",
           known.lost_references.size()))
    known.lost_references.emplace(row[0].c_str());
  known.without_statement = std::move(waiting);
  // The nodes tell these when they start.
  if (is_first)
    for (const auto& row :
         tx.exec("select reference from lost_payments where kind in ('transfer','row','sent')"))
      known.kept_references.insert(as_on_statements(row[0].c_str()));
  known.open_lines.clear();
  for (const auto& row : tx.exec(R"(
      select o.account_id, l.keys from reconciliation_open_items o join bank_statement_lines l on l.id = o.id
      where o.is_line and l.minor < 0
        and (select value is not null from records where kind = 'merchant_hold' and state = 'in_force' order by at desc limit 1))"))
    for (std::string& reference : references_in(row[1]))
      known.open_lines[std::move(reference)] = {uuid_in(row[0])};
}

// People book a line by closing its break, or by a funding or an entry with its reference.
void read_used_up_references(pqxx::transaction_base& tx, AfterRestore& known) {
  for (const auto& row : tx.exec(fmt::format(R"(
      with restore as (select least((select min(since) from restored_accounts),
                                    (select min(at) from records where kind = 'merchant_hold')) as at)
      select v.keys from restore, breaks b {} where b.state = 'closed' and b.closed_by <> 'settled' and {} and b.closed_at > restore.at
      union all
      select letters_of(reference) from restore, journal_entries j
      where j.id >= first_id_at(restore.at) and j.caller <> 'settled' and reference ~* '^(ST[0-7]|[0-9a-f]{{8}}-?[0-9a-f]{{4}}-?4)')",
                                             line_of_break(), is_of_a_stray_line)))
    for (std::string& reference : references_in(row[0])) known.used_up.insert(std::move(reference));
}

std::vector<std::string> read_references_of_break(pqxx::transaction_base& tx, BreakId id) {
  const auto rows = tx.exec_params(fmt::format("select v.keys from breaks b {} where b.id = $1 and {}",
                                               line_of_break(), is_of_a_stray_line),
                                   to_string(id.uuid));
  return rows.empty() ? std::vector<std::string>() : references_in(rows[0][0]);
}

}  // namespace settled
