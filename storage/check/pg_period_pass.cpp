#include "storage/check/pg_period_pass.hpp"

#include "security/digest.hpp"
#include "security/evidence/hash_tree.hpp"
#include "storage/check/period_rules.hpp"
#include "storage/check/pg_seals.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/pg/pg_copy.hpp"
#include "text/encoding/hex.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <set>
#include <unordered_map>

namespace settled {
namespace period {
namespace {
constexpr std::size_t other_entries_max = 100'000;

template <class Optional>
auto certain(const Optional& value) {
  if (!value) throw InDoubt();
  return *value;
}

/// The values of a row, one after the other.
class Values {
 public:
  explicit Values(std::span<const PgText> all) : rest_(all) {}

  std::string_view text() { return certain(next()); }
  std::int64_t number() { return integer_from<std::int64_t>(text()); }
  bool flag() { return text() == "t"; }
  Currency currency() { return certain(currency_from(text())); }
  Uuid id() { return certain(uuid_from(text())); }
  std::optional<Uuid> id_or_null() { return uuid_from(next().value_or("")); }
  void skip(std::size_t count) { rest_ = rest_.subspan(count); }

 private:
  PgText next() { return std::exchange(rest_, rest_.subspan(1)).front(); }

  std::span<const PgText> rest_;
};

std::string array_of(const auto& ids) {
  std::string list;
  for (const Uuid& id : ids) list.append(list.empty() ? "" : ",").append(to_string(id));
  return "'{" + list + "}'::uuid[]";
}

/// It reads the same rows as the scope of a period (pg_scope.hpp).
class Pass {
 public:
  Pass(pqxx::transaction_base& tx, const PgConnection& db, int number, int form)
      : tx_(tx),
        db_(db),
        number_(number),
        form_(form),
        after_(end_of_period(tx, number - 1)),
        last_(end_of_period(tx, number)) {}

  ProvedPeriod run() {
    expect(after_.seq >= 0 && last_.seq > after_.seq &&
           std::cmp_less_equal(last_.seq - after_.seq, events_of_pass_max));
    // A table may have been small when it was last analysed.
    tx_.exec0("set local enable_seqscan = off; set local enable_nestloop = on");
    expect(tx_.exec("table missing_partitions").empty());  // partition

    payments_.reserve(static_cast<std::size_t>(last_.seq - after_.seq));
    accounts_.reserve(2 * payments_.bucket_count());
    read_spans();
    read_events();
    read_payments();
    read_what_names_payments();
    read_other_accounts();
    read_entries();
    read_journals();

    for (const auto& [id, account] : accounts_) account.expect_whole();
    for (const auto& [id, journal] : journals_) journal.expect_whole();
    for (const auto& [id, payment] : payments_) {
      const auto booked = payment.story.completed();
      payment.expect_whole(booked > after_.seq && booked <= last_.seq, accounts_.at(payment.debit),
                           accounts_.at(payment.credit));
    }
    return {hex_of(tree_.finish()),
            "select * from settlement_transactions where id = any(" + array_of(ended_) + ')',
            std::move(sums_)};
  }

 private:
  /// To break a COPY off would cancel the session's statement, and perhaps its next one. So a doubt waits for
  /// the end.
  void each_line(const std::string& query, const auto& take) {
    bool fits = true;
    std::string unescaped;
    std::vector<PgText> values;
    copy_lines(db_.handle(), query, [&](std::string_view line) {
      if (!fits) return;
      split_copy_line(unescaped.assign(line), values);
      try {
        take(Values(values), line);
        expect(payments_.size() <= events_of_pass_max && accounts_.size() <= accounts_of_pass_max);
      } catch (const std::logic_error&) {  // also a value that cannot be read
        fits = false;
      }
    });
    expect(fits);
  }

  void each_row(const std::string& query, const auto& take) {
    each_line(query, [&](Values row, std::string_view) { take(row); });
  }

  /// Each row has the columns of its record, and then these.
  void each_record(SealedRecords records, std::initializer_list<const char*> more, const auto& take) {
    for (const char* column : more) records.columns.append(", ").append(column);
    std::string record;
    each_line(records.select(), [&](Values row, std::string_view line) {
      for (std::size_t n = 0; n < more.size(); ++n) line = line.substr(0, line.rfind('\t'));
      take(row, record.assign(records.name).append("\t").append(line));
    });
  }

  SealedRecords records_of(SealedKind kind) const {
    return sealed_records(kind, number_, after_.seq, last_.seq, form_);
  }

  static void describe(AccountSpan& account, Values& row) {
    expect(!std::exchange(account.exists, true));
    account.kind = certain(account_kind_from(row.text()));
    account.currency = row.currency();
  }

  void read_spans() {
    const auto query = fmt::format(R"(
        select account_id, kind, currency, version_before, balance_before, version, balance
        from seal_balances left join lateral (select kind, currency from accounts where id = account_id offset 0) a on true
        where seal = {} limit {})",
                                   number_, accounts_of_pass_max + 1);
    each_row(query, [&](Values& row) {
      AccountSpan& account = accounts_[row.id()];
      describe(account, row);
      for (auto* value : {&account.version, &account.balance, &account.last_version, &account.last_balance})
        *value = row.number();
    });
  }

  void read_events() {
    const auto ends =
        tx_.exec1(fmt::format("select encode({}, 'hex'), encode({}, 'hex')", after_.hash, last_.hash));
    std::optional<Digest> chain;
    if (ends[0].size() > 0) expect(read_hex(ends[0].c_str(), chain.emplace()));
    auto seq = after_.seq;
    std::string text;
    each_record(records_of(SealedKind::event), {"hash"}, [&](Values& row, const std::string& record) {
      const auto subject = row.text();
      expect(row.number() == ++seq);  // event gap
      const Micros at = micros_from(row.text());
      const auto kind = row.text();
      row.skip(1);
      text.clear();
      fmt::format_to(std::back_inserter(text), "{}|{}|{}|{}|{}", seq, at, kind, subject, row.text());
      chain = chain ? sha256(*chain, text) : sha256(text);
      expect(row.text().substr(2) == hex_of(*chain));  // event chain
      note_event(seq, kind, certain(uuid_from(subject)));
      tree_.add(record);
    });
    expect(seq == last_.seq && hex_of(certain(chain)) == ends[1].c_str());  // event end, seal
  }

  void note_event(std::int64_t seq, std::string_view kind, const Uuid& subject) {
    if (kind.starts_with("account.")) accounts_.try_emplace(subject);
    if (!kind.starts_with("settlement")) return;
    Payment& payment = payments_[subject];
    payment.story.add(seq, kind);
    if (kind != "settlement.completed" && kind != "settlement.failed") return;
    expect(!std::exchange(payment.ends_here, true));
    ended_.push_back(subject);
  }

  std::string is_own(const char* column) const {
    return fmt::format("{0} > {1} and {0} <= {2}", column, after_.settlement, last_.settlement);
  }

  /// Those with an id of the period, those that its events name, and their parents.
  void read_payments() {
    read_payments_where(is_own("id"));
    std::vector<Uuid> others;
    for (const auto& [id, payment] : payments_)
      if (!payment.exists) others.push_back(id);
    if (!others.empty()) read_payments_where("id = any(" + array_of(others) + ')');
    for (const Uuid& id : others) expect(payments_.at(id).exists);  // orphan event

    std::erase_if(parents_, [&](const Uuid& id) { return payments_.contains(id); });
    others.insert(others.end(), parents_.begin(), parents_.end());
    if (!parents_.empty()) read_payments_where("id = any(" + array_of(parents_) + ')');
    if (!others.empty()) others_ = array_of(others);
    for (const Uuid& id : ended_) tree_.add(std::exchange(payments_.at(id).record, {}));
  }

  void read_payments_where(const std::string& condition) {
    auto records = records_of(SealedKind::payment);
    records.from = "settlement_transactions where " + condition;
    const auto more = {"payee_pays_fee",
                       "kind = 'collection'",
                       "finalized_at is not null",
                       "attempts <> 0",
                       "refunded",
                       "tax",
                       "tax_account",
                       "fee_account",
                       "compensated_by",
                       "parent"};
    each_record(records, more, [&](Values& row, const std::string& record) {
      Payment& payment = payments_[row.id()];
      expect(!std::exchange(payment.exists, true));
      if (payment.ends_here) payment.record = record;
      payment.status = certain(status_from(row.text()));
      row.skip(1);
      payment.amount.minor = row.number();
      payment.fee = row.number();
      payment.amount.currency = row.currency();
      accounts_.try_emplace(payment.debit = row.id());
      accounts_.try_emplace(payment.credit = row.id());
      payment.is_netted = row.text() == "netting";
      row.skip(2);

      for (bool* flag :
           {&payment.payee_pays_fee, &payment.is_collection, &payment.has_final_time, &payment.was_sent})
        *flag = row.flag();
      payment.refunded = row.number();
      payment.tax = row.number();
      payment.tax_account = row.id_or_null();
      payment.fee_account = row.id_or_null();
      payment.compensated_by = row.id_or_null();
      if (payment.compensated_by) expect(compensations_.insert(*payment.compensated_by).second);
      if (const auto parent = row.id_or_null()) parents_.insert(*parent);
    });
  }

  /// The rows of a table that name one of the payments. `offset 0` keeps the server to the index of that
  /// column.
  std::string naming_a_payment(const char* table, const char* column) const {
    const auto others = others_.empty()
                            ? ""
                            : fmt::format("union all select * from {} where {} = any((select {})::uuid[])",
                                          table, column, others_);
    return fmt::format("(select * from (select * from {} where {} {}) found offset 0) named", table,
                       is_own(column), others);
  }

  // `at` throws for an orphan hold and an orphan attempt.
  void read_what_names_payments() {
    const auto other_events = fmt::format(
        "select subject, stream, seq, kind from {} where (stream <> 0 or seq <= {} or seq > {}) and kind "
        "like 'settlement.%'",
        naming_a_payment("(select subject, stream, seq, kind from events) e", "subject"), after_.seq,
        last_.seq);
    each_row(other_events, [&](Values& row) {
      Payment& payment = payments_.at(row.id());
      expect(row.number() == 0);
      const auto seq = row.number();
      payment.story.add(seq, row.text());
    });
    each_row("select settlement_id, state, amount, currency, debit_account, credit_account from " +
                 naming_a_payment("all_fund_locks", "settlement_id"),
             [&](Values& row) {
               Payment& payment = payments_.at(row.id());
               payment.add(Hold{row.text(), {row.number(), row.currency()}, row.id(), row.id()});
             });
    each_row("select settlement_id from " + naming_a_payment("settlement_attempts", "settlement_id"),
             [&](Values& row) { expect(payments_.contains(row.id())); });

    const auto refunds = fmt::format(R"(
        select parent, sum(amount) from {} where status = 'COMPLETED' and compensated_by is null
          and (kind in ('refund','repayment') or kind = 'collection' and failure_code = '' and exists (
            select from settlement_transactions next where next.parent = named.id and next.kind = 'reversal' offset 0))
        group by parent)",
                                     naming_a_payment("(select id, parent, amount, status, compensated_by, "
                                                      "kind, failure_code from settlement_transactions) s",
                                                      "parent"));
    each_row(refunds, [&](Values& row) {
      Payment& payment = payments_.at(row.id());
      payment.refunds = row.number();
    });
  }

  void read_other_accounts() {
    std::vector<Uuid> unmoved;
    for (const auto& [id, account] : accounts_)
      if (!account.exists) unmoved.push_back(id);
    each_row("select id, kind, currency from accounts where id = any(" + array_of(unmoved) + ')',
             [&](Values& row) { describe(accounts_.at(row.id()), row); });
  }

  void read_entries() {
    std::size_t others = 0;
    each_record(records_of(SealedKind::entry), {}, [&](Values& row, const std::string& record) {
      const Uuid journal = row.id(), account_id = row.id();
      const auto version = row.number();
      const Date day = certain(date_from(row.text().substr(0, 10)));
      AccountSpan& account = accounts_.at(account_id);
      const Entry entry{account_id, row.number(), account.currency};
      account.add_entry(version, entry.amount, row.number());
      sums_[{day, LedgerAccount::of(account.currency, account.kind, {account_id})}].add_entry(
          account.kind, entry.amount, account.balance);
      if (const auto payment = payments_.find(journal); payment != payments_.end()) {
        payment->second.add(entry);
      } else {
        expect(++others <= other_entries_max);
        journals_[journal].entries.push_back(entry);
      }
      tree_.add(record);
    });
  }

  void read_journals() {
    std::vector<Uuid> all;
    all.reserve(journals_.size());
    for (const auto& [id, journal] : journals_) all.push_back(id);
    const auto ids = array_of(all);
    // Also those with an id of the period that have no entry anywhere, for which `at` throws.
    const auto select = [&](const char* columns, const char* table, const char* account) {
      return fmt::format(R"(
          select {0} from {1} where id = any({2}) union all
          select {0} from (select * from {1} where id > {3} and id <= {4} and id <> all({2}) offset 0) j
          where not exists (select from ledger_entries where account_id = j.{5} and journal_id = j.id offset 0))",
                         columns, table, ids, after_.journal, last_.journal, account);
    };
    const auto found = [&](const Uuid& id) -> const Journal& {
      journals_.at(id).exists = true;
      return journals_.at(id);
    };
    each_row(select("id, account_id, amount, kind", "journal_entries", "account_id"), [&](Values& row) {
      const Uuid id = row.id(), account = row.id();
      const auto amount = row.number();
      if (row.text() == "entry") return found(id).expect_entry_by_hand(account, amount);
      found(id).expect_funding(account, amount);
    });
    each_row(select("id, settlement_id, amount", "compensation_transactions", "debit_account"),
             [&](Values& row) {
               const Uuid id = row.id(), payment = row.id();
               found(id).expect_compensation(id, payments_.at(payment), row.number());
             });
    if (all.empty()) return;
    each_row("select id from nettings where id = any(" + ids + ')', [&](Values& row) { found(row.id()); });
    expect(tx_.exec("select from settlement_transactions where id = any(" + ids + ')')
               .empty());  // settlement entries
  }

  pqxx::transaction_base& tx_;
  const PgConnection& db_;
  const int number_, form_;
  const PeriodEnd after_, last_;

  HashTree tree_;
  DaySums sums_;
  std::unordered_map<Uuid, AccountSpan> accounts_;
  std::unordered_map<Uuid, Payment> payments_;
  std::unordered_map<Uuid, Journal> journals_;
  std::vector<Uuid> ended_;  // in the order of their events
  std::set<Uuid> parents_, compensations_;
  std::string others_;  // the payments outside the period's ids, as a constant
};
}  // namespace
}  // namespace period

std::optional<ProvedPeriod> pass_over_period(pqxx::transaction_base& tx, const PgConnection& db, int number,
                                             int seal_form) {
  try {
    return period::Pass(tx, db, number, seal_form).run();
  } catch (const period::InDoubt&) {
    return std::nullopt;
  }
}

}  // namespace settled
