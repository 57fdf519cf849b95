#include "storage/check/verify.hpp"

#include "domain/ids.hpp"
#include "domain/rails/rail.hpp"
#include "domain/settlements/settlement.hpp"
#include "ledger/bank_reference.hpp"
#include "storage/check/pg_scope.hpp"
#include "storage/check/pg_verify.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_seal_guard.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <set>
#include <string_view>
#include <unordered_map>
#include <unordered_set>

namespace settled {
namespace {

using Transaction = pqxx::transaction<pqxx::repeatable_read, pqxx::read_only>;

std::int64_t count(Transaction& tx, const char* sql) { return tx.exec1(sql)[0].as<std::int64_t>(); }

void count_rows(Transaction& tx, Verdict& verdict) {
  verdict.accounts = count(tx, "select count(*) from accounts");
  verdict.wallets = count(tx, "select count(*) from accounts where kind = 'wallet'");
  verdict.entries = count(tx, "select count(*) from ledger_entries");
  verdict.events = count(tx, "select count(*) from events");
  verdict.journals = count(tx,
                           "select (select count(*) from journal_entries) + "
                           "(select count(*) from settlement_transactions where status = 'COMPLETED')");
  verdict.open_holds = count(tx, "select count(*) from fund_locks where state = 'held'");
  for (const auto& row : tx.exec("select status, count(*) from settlement_transactions group by 1"))
    verdict.recorded += verdict.settlements[row[0].c_str()] = row[1].as<std::int64_t>();
  for (const auto& row : tx.exec("with " + whole_ledger(tx) +
                                 " select a.currency, coalesce(sum(e.amount), 0) from accounts a left join "
                                 "ledger_entries e on e.account_id = a.id group by 1 order by 1 desc"))
    verdict.sums.push_back({row[0].c_str(), row[1].c_str()});
}

/// A backup of an older release is checked as it is, without migrations.
bool has_column(Transaction& tx, const char* table, const char* column) {
  return !tx.exec_params("select from pg_attribute where attrelid = to_regclass($1) and attname = $2", table,
                         column)
              .empty();
}

void run(Transaction& tx, const SqlCheck& check, Verdict& verdict) {
  const auto query = select_findings({&check, 1}, whole_ledger(tx), findings_per_check);
  const auto older = tables_of_older_schema(tx);
  const auto rows =
      tx.exec(older.empty() ? query : "with " + older + "select * from (" + query + ") findings");
  if (rows.empty()) return;
  for (const auto& row : rows)
    report(verdict, {check.name, with_type_ids(row[0].as<std::string>("")),
                     with_type_ids(row[1].as<std::string>("")), with_type_ids(row[2].as<std::string>(""))});
  const auto more = rows[0][3].as<std::int64_t>() - static_cast<std::int64_t>(rows.size());
  verdict.wrong += more;
  verdict.wrong_by_check[check.name] += more;
}

void check_payouts(Transaction& tx, Verdict& verdict) {
  for (const auto& audit : sql_payout_audits()) run(tx, audit, verdict);
  if (!has_column(tx, "payment_facts", "kind")) return run(tx, sql_single_return_audit(), verdict);
  for (const auto& audit : sql_fact_audits()) run(tx, audit, verdict);
  for (const OverCredit& one : over_credited(tx))
    report(verdict, {"credited twice", one.payment.text(), std::to_string(one.owed) + " back to its payer",
                     std::to_string(one.given)});
}

void check_seals(Transaction& tx, const PgConnection& db, Verdict& verdict) {
  verdict.archived = count(tx, "select coalesce(sum(settlements), 0) from archives");
  for (const auto& audit : sql_seal_audits()) run(tx, audit, verdict);
  if (has_column(tx, "day_sums", "day"))
    for (const auto& audit : sql_own_book_audits()) run(tx, audit, verdict);
  if (has_column(tx, "netting_runs", "id"))
    for (const auto& audit : sql_settler_audits()) run(tx, audit, verdict);
  for (const auto& seal :
       tx.exec("select number from seals where number > all(select seal from archive_end) order by number"))
    if (const auto fault = fault_of_seal(tx, db, seal[0].as<int>()); !fault.empty())
      report(verdict, {"seal", std::string("period ") + seal[0].c_str(), "what was signed", fault});
  tx.exec0(std::string("reset enable_seqscan; ") + for_whole_tables);
}

/// What a bank has executed under one reference of ours.
struct Executed {
  std::int64_t times = 0;
  bool before_snapshot = false;
  bool matched = false;
  BankEffect first;
  bool differs = false;  // the log's lines for it disagree
};

/// A bank whose log we have.
struct KnownBank {
  std::set<std::string> connectors;  // that use this bank; none: all
  NewEffects new_effects;
  std::unordered_map<std::string, Executed> by_reference;

  bool is_behind(const std::string& connector) const {
    return connectors.empty() || connectors.contains(connector);
  }
  Executed* of(const std::string& reference) {
    const auto found = by_reference.find(reference);
    return found == by_reference.end() ? nullptr : &found->second;
  }
  std::string name() const {
    std::string all;
    for (const auto& connector : connectors) all += (all.empty() ? "" : ", ") + connector;
    return all.empty() ? "the bank" : "the bank of " + all;
  }
};
using KnownBanks = std::vector<KnownBank>;

KnownBanks known_banks(const VerifyInput& input) {
  KnownBanks banks;
  if (input.bank_log) banks.push_back({.new_effects = input.bank_log});
  for (const auto& log : input.bank_logs)
    banks.push_back({.connectors = log.connectors, .new_effects = log.new_effects});
  return banks;
}

void check_connectors(Transaction& tx, const KnownBanks& banks) {
  std::set<std::string> registered;
  std::string all;
  for (const auto& row : tx.exec("select name from bank_connectors_registry order by name"))
    all += (all.empty() ? "" : ", ") + *registered.insert(row[0].c_str()).first;
  for (const KnownBank& bank : banks)
    for (const auto& connector : bank.connectors)
      if (!registered.contains(connector))
        throw UnknownConnector("These books know no connector \"" + connector +
                               "\". Known: " + (all.empty() ? "none" : all) + '.');
}

void take_new_effects(KnownBank& bank, bool before_snapshot, Verdict::Bank& counted) {
  for (auto& line : bank.new_effects()) {
    if (line.reference.starts_with(certification_prefix)) continue;
    ++counted.effects;
    auto& e = bank.by_reference[line.reference];
    if (e.times++ == 0) {
      e.before_snapshot = before_snapshot;
      e.first = std::move(line);
    } else if (e.first.amount != line.amount || e.first.currency != line.currency ||
               e.first.creditor_bank != line.creditor_bank) {
      e.differs = true;
    }
  }
}

std::string shown(std::int64_t amount, const std::string& currency, const std::string& bank) {
  return std::to_string(amount) + " minor units " + currency + " to " + bank;
}
std::string shown(const BankEffect& effect) {
  return shown(effect.amount, effect.currency, effect.creditor_bank);
}

/// The bank of the payment's connector, or null if we do not have its log. If another bank has executed
/// something under the payment's reference, that is reported.
KnownBank* own_bank(KnownBanks& banks, const std::string& connector, const std::string& reference,
                    SettlementId id, Verdict& verdict) {
  KnownBank* own = nullptr;
  for (KnownBank& bank : banks) {
    if (bank.is_behind(connector)) {
      own = &bank;
      continue;
    }
    Executed* const executed = bank.of(reference);
    if (!executed) continue;
    executed->matched = true;
    report(verdict, {"executed unasked", id.text(), "executed through " + connector + " or not at all",
                     "executed by " + bank.name() + ": " + shown(executed->first)});
  }
  return own;
}

void compare_one(const pqxx::row& row, KnownBanks& banks, Verdict& verdict) {
  const auto uuid = uuid_from(row["id"].c_str());
  const SettlementId id{uuid.value_or(Uuid{})};
  const std::string reference = row["reference"].c_str();
  const std::string connector = row["connector"].c_str();
  const auto status = status_from(row["status"].c_str()).value_or(Status::PENDING);
  // In the bank's log, money that it has collected for us is negative.
  const bool collected = row["kind"].c_str() == to_string(OrderKind::collection);
  const auto amount = collected ? -row["amount"].as<std::int64_t>() : row["amount"].as<std::int64_t>();
  const std::string currency = row["currency"].c_str();
  const std::string creditor = row[collected ? "from_bank" : "to_bank"].c_str();
  const bool on_us = row["on_us"].as<bool>();
  // The oldest rows have a reference made of their id. Their bank knows them by it.
  if (const auto expected = bank_reference_of(row["caller"].c_str(), row["idem_key"].c_str());
      reference != expected && reference != bank_reference_of(id))
    report(verdict, {"reference", id.text(), expected, reference});

  KnownBank* const bank = own_bank(banks, connector, reference, id, verdict);
  if (!bank && !on_us) {
    auto& not_compared = verdict.bank->not_compared[connector];
    ++not_compared.payments;
    not_compared.completed += status == Status::COMPLETED;
    return;
  }
  Executed* const executed = bank ? bank->of(reference) : nullptr;
  if (!executed) {
    if (status != Status::COMPLETED) return;
    if (on_us)
      ++verdict.bank->completed_here;
    else
      report(verdict, {"not executed", id.text(), "executed once by " + bank->name() + " (COMPLETED)",
                       "never executed"});
    return;
  }
  Executed& e = *executed;
  e.matched = true;
  if (e.times > 1)
    report(verdict, {"executed twice", id.text(), "at most once", std::to_string(e.times) + " times"});
  if (e.differs || e.first.amount != amount || e.first.currency != currency ||
      e.first.creditor_bank != creditor)
    report(verdict, {"executed otherwise", id.text(), shown(amount, currency, creditor), shown(e.first)});
  switch (status) {
    case Status::COMPLETED:
      if (on_us) break;
      ++verdict.bank->executed_completed;
      return;
    case Status::EXECUTING:
    case Status::CONFIRMING:
      ++verdict.bank->executed_open;
      return;
    case Status::PENDING:
    case Status::VALIDATING:
    case Status::FUNDS_LOCKED:
      // Our intent to send may be younger than the snapshot. An effect from before the snapshot is an error.
      if (!e.before_snapshot) return;
      break;
    case Status::FAILED:
    case Status::ROLLED_BACK:
      // A break has reported it to people, so it is known, and not an error of the ledger.
      if (const std::string_view told = row["told"].c_str(); !told.empty()) {
        ++(told == "open" ? verdict.bank->executed_told_open : verdict.bank->executed_told_closed);
        return;
      }
      break;
  }
  report(verdict, {"executed unasked", id.text(), "not executed (" + std::string(to_string(status)) + ')',
                   "executed: " + shown(e.first)});
}

/// Of an archived settlement only the key is left. Its first execution is taken as right.
void leave_out_archived(Transaction& tx, KnownBanks& banks, Verdict& verdict) {
  pqxx::icursorstream keys(tx, R"(
    select id, caller, idem_key from settlement_keys k
    where id <= (select last_id from archive_end) and not exists (select from settlement_transactions where id = k.id))",
                           "archived_keys", 10'000);
  for (pqxx::result page; keys >> page;)
    for (const auto& key : page)
      for (KnownBank& bank : banks) {
        Executed* e = bank.of(bank_reference_of(key[1].c_str(), key[2].c_str()));
        if (!e) e = bank.of(bank_reference_of({uuid_from(key[0].c_str()).value()}));
        if (!e || e->times > 1) continue;
        e->matched = true;
        --verdict.bank->effects;
      }
}

void compare_with_banks(Transaction& tx, KnownBanks& banks, Verdict& verdict) {
  if (verdict.archived > 0) leave_out_archived(tx, banks, verdict);
  pqxx::icursorstream rows(
      tx,
      "select id, caller, idem_key, reference, connector, kind, status, amount, currency, from_bank, "
      "to_bank, "
      "(select case "
      "when bool_or(b.state = 'open') then 'open' when count(*) > 0 then 'closed' end from breaks b where "
      "b.settlement_id = s.id and b.kind = 'late_success') as told, exists (select from settled_on_us u "
      "where "
      "u.id = s.id) as on_us from settlement_transactions s order by id",
      "settlements_to_verify", 10'000);
  for (pqxx::result page; rows >> page;)
    for (const auto& row : page) compare_one(row, banks, verdict);
  for (const KnownBank& bank : banks)
    for (const auto& [reference, e] : bank.by_reference)
      if (!e.matched && e.before_snapshot)
        report(verdict, {"executed unrecorded", reference, "a recorded settlement",
                         "none; " + bank.name() + " executed " + shown(e.first)});
}

void check_acknowledged(Transaction& tx, const std::vector<std::string>& ids, Verdict& verdict) {
  verdict.acknowledged = verdict.acknowledged_recorded = 0;
  std::unordered_set<std::string> seen;
  tx.conn().prepare("settlement_is_recorded", "select 1 from settlement_transactions where id = $1::uuid");
  for (const auto& text : ids) {
    if (!seen.insert(text).second) continue;
    ++*verdict.acknowledged;
    const auto id = SettlementId::from(text);
    if (id && !tx.exec_prepared("settlement_is_recorded", to_string(id->uuid)).empty())
      ++*verdict.acknowledged_recorded;
    else
      report(verdict, {"acknowledged", text, "recorded", id ? "not recorded" : "not an id of a settlement"});
  }
}
}  // namespace

std::string with_type_ids(std::string text) {
  constexpr std::size_t uuid_length = 36;
  for (const std::string_view prefix : {"set:", "acc:", "jrn:"})
    for (auto at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at + 1))
      if (const auto uuid = uuid_from(std::string_view(text).substr(at + prefix.size(), uuid_length)))
        text.replace(at + 3, 1 + uuid_length, '_' + base32(*uuid));
  return text;
}

void report(Verdict& verdict, Finding finding, std::int64_t times) {
  verdict.wrong += times;
  auto& of_check = verdict.wrong_by_check[finding.check];
  of_check += times;
  if (of_check <= findings_per_check) verdict.findings.push_back(std::move(finding));
}

Verdict verify(const VerifyInput& input) {
  Verdict verdict;
  KnownBanks banks = known_banks(input);
  if (!banks.empty()) verdict.bank = Verdict::Bank{};
  for (KnownBank& bank : banks) take_new_effects(bank, true, *verdict.bank);
  try {
    const auto db =
        connect_for_history(input.database_url, input.also_replica ? PgServer::any : PgServer::primary);
    {
      pqxx::nontransaction setup(*db);
      setup.exec("reset max_parallel_workers_per_gather");
      setup.exec(for_whole_tables);
      setup.exec("set lock_timeout = '10s'; set idle_in_transaction_session_timeout = 0");
    }
    Transaction tx(*db);
    keep_partitions_in_place(tx);
    count_rows(tx, verdict);  // the first query takes the snapshot
    check_connectors(tx, banks);
    for (const auto& check : sql_checks()) run(tx, check, verdict);
    if (has_column(tx, "settlement_transactions", "allow_repeat")) {
      for (const auto& audit : sql_audits()) run(tx, audit, verdict);
      if (has_column(tx, "settlement_transactions", "payout")) check_payouts(tx, verdict);
    }
    if (has_column(tx, "archives", "seal")) check_seals(tx, *db, verdict);
    if (has_column(tx, "installation", "quarantine"))
      verdict.quarantine = tx.exec1("select quarantine from installation")[0].c_str();
    // A restored backup lacks seals. With its quarantine, the verdict is no all-clear either.
    if (verdict.quarantine.empty() && input.anchor != SealAnchor{} && has_column(tx, "seals", "signature"))
      if (const auto fault = fault_of_seals(tx, input.anchor); !fault.empty())
        report(verdict, {"seal", "the history", "the seals of this house", fault.in(Lang::en)});
    verdict.orphan_holds =
        verdict.wrong_by_check.contains("orphan hold") ? verdict.wrong_by_check["orphan hold"] : 0;
    if (input.acknowledged) check_acknowledged(tx, *input.acknowledged, verdict);
    for (KnownBank& bank : banks) take_new_effects(bank, false, *verdict.bank);
    if (!banks.empty()) compare_with_banks(tx, banks, verdict);
  } catch (const pqxx::undefined_table&) {
    throw CannotVerify("The database has no settled ledger: a table is missing. Is it the right database?");
  } catch (const pqxx::failure& e) {
    throw CannotVerify(std::string("The database cannot be read: ") + e.what());
  }
  return verdict;
}
}  // namespace settled
