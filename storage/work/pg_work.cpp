#include "storage/work/pg_work.hpp"

#include "domain/access/departure.hpp"
#include "domain/access/team.hpp"
#include "domain/reconciliation/reconciliation.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/work/approval_id.hpp"
#include "domain/work/items.hpp"
#include "security/digest.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_names.hpp"
#include "storage/statements/pg_items.hpp"
#include "text/catalogue/house/work.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace settled {
namespace {
/// Of each kind. The next ones appear when these have been decided.
constexpr std::size_t read_max = 20'000;

std::string text_in(const pqxx::field& field) { return {field.c_str(), field.size()}; }
Micros time_in(const pqxx::field& field) { return field.is_null() ? 0 : micros_from(field.c_str()); }

Sums sum_in(const pqxx::field& amount, const pqxx::field& currency) {
  const auto known = amount.is_null() ? std::nullopt : std::optional(currency_from(currency.c_str()));
  return known && *known ? sum_of({amount.as<std::int64_t>(), **known}) : Sums{};
}

/// Reads the items for one question.
class WorkReading {
 public:
  WorkReading(pqxx::work& tx, const WorkSources& sources, std::string participant)
      : tx_(tx), sources_(sources), records_(sources.records()), participant_(std::move(participant)) {}

  WorkFound all_that_waits() && {
    for (const Record* proposal : records_->proposals()) add_record(*proposal);
    add_payrolls("state in ('DRAFT', 'CHECKED', 'PAUSED')");
    add_payouts();
    if (!participant_.empty()) return std::move(found_);
    add_actions("a.state = 'pending'");  // first, because it finds what has a request
    add_reviews();
    add_doubts();
    add_breaks();
    add_statements();
    return std::move(found_);
  }

  WorkFound approvals(const std::vector<std::string>& ids) && {
    std::string actions, payrolls;
    for (const std::string& text : ids) {
      const auto id = ApprovalId::from(text).value_or(ApprovalId{});
      if (id.action) actions += ",'" + to_string(id.action.uuid) + '\'';
      if (id.payroll) payrolls += ",'" + to_string(id.payroll.uuid) + '\'';
      const auto versions = records_->history(id.kind, id.name);
      const bool is_decided = versions.size() > 1 && !versions.back().approved_by.empty() &&
                              versions[versions.size() - 2].state == RecordState::proposed;
      if (is_decided || records_->proposed(id.kind, id.name)) add_record(versions.back());
    }
    if (!actions.empty() && participant_.empty()) add_actions("a.id in (" + actions.substr(1) + ')');
    if (!payrolls.empty()) add_payrolls("state = 'CHECKED' and id in (" + payrolls.substr(1) + ')');
    return std::move(found_);
  }

 private:
  pqxx::result some(const std::string& query) {
    auto rows = tx_.exec(fmt::format("{} limit {}", query, read_max));
    if (static_cast<std::size_t>(rows.size()) == read_max) found_.is_whole = false;
    return rows;
  }

  std::string name_of(const std::string& id) {
    const auto account = AccountId::from(id);
    const auto customer = CustomerId::from(id);
    if (!account && !customer) return id;
    const auto [known, is_new] = names_.try_emplace(id, id);
    if (!is_new) return known->second;
    const auto rows =
        account ? tx_.exec_params(fmt::format("select {} from accounts a where id = $1", label_of_account),
                                  to_string(account->uuid))
                : tx_.exec_params("select name from customers where id = $1 and name <> ''",
                                  to_string(customer->uuid));
    if (!rows.empty()) known->second = text_in(rows[0][0]);
    return known->second;
  }

  void add_record(const Record& version) {
    if (!participant_.empty() && team_of(version, *records_) != participant_) return;
    WorkItem item = item_of_record(version, *records_, [this](const std::string& id) { return name_of(id); });
    item.request.digest = item.request.stored_digest = sha256(item.request.shown);
    if (!participant_.empty()) item.seen_with = Scope::open;
    found_.items.push_back(std::move(item));
  }

  void add_payrolls(const std::string& which) {
    const auto own = participant_.empty() ? "" : " and uploaded_for = " + tx_.quote(participant_);
    for (const BulkJob& job :
         read_bulk_jobs(tx_, fmt::format("{}{} order by id limit {}", which, own, read_max))) {
      // The supervisor of payrolls stops such a file within seconds.
      if (job.awaits_people() && requester_has_left(*records_, job)) continue;
      if (auto item = item_of_payroll(job, *records_, participant_, sources_.alone_max(job.currency)))
        found_.items.push_back(std::move(*item));
    }
  }

  /// Adds up the payments of a decision about a list, and notes that they have a request.
  Sums totals_of_list(const std::string& action) {
    Sums totals;
    for (const auto& row : tx_.exec_params(
             "select s.id, s.amount, s.currency from operator_actions a join settlement_transactions s "
             "on s.id = any(a.settlements) where a.id = $1",
             action)) {
      requested_.insert(uuid_in(row[0]));
      for (const Sum& sum : sum_in(row[1], row[2]).amounts) totals.add(sum);
    }
    return totals;
  }

  void add_actions(const std::string& which) {
    constexpr std::array states{ActionState::pending, ActionState::approved, ActionState::superseded,
                                ActionState::rejected};
    for (const auto& row : some(fmt::format(R"(
           select a.id, a.kind, a.state, a.settlement_id, a.verdict, a.reason, a.shown, a.requested_by, a.requested_at,
                  a.approved_by, a.approved_at, s.payout, s.kind = 'own_transfer',
                  case when a.kind = 'decide' and s.payout is not null then s.payout_amount else s.amount end, s.currency, {},
                  encode(a.digest, 'hex')
           from operator_actions a left join settlement_transactions s on s.id = a.settlement_id {} where {} order by a.id)",
                                            names_of_parties(true), accounts_of_parties, which))) {
      OperatorAction action{
          .id = {uuid_in(row[0])},
          .kind = action_kind_from(row[1].c_str()).value(),
          .state = *std::ranges::find(states, row[2].c_str(), [](ActionState one) { return to_string(one); }),
          .settlement = {uuid_in(row[3])},
          .verdict = text_in(row[4]),
          .reason = text_in(row[5]),
          .shown = text_in(row[6]),
          .digest = digest_from(row[17].c_str()).value(),
          .requested_by = text_in(row[7]),
          .approved_by = text_in(row[9]),
          .requested_at = time_in(row[8]),
          .approved_at = time_in(row[10])};
      action.totals = action.settlement ? sum_in(row[13], row[14]) : totals_of_list(row[0].c_str());
      requested_.insert(action.settlement.uuid);
      if (action.kind == ActionKind::decide) requested_.insert(uuid_in(row[11]));
      const Text payments = action.settlement ? say_work("work_payment", row[15].c_str(), row[16].c_str())
                                              : say_work("work_payments", action.totals.count());
      found_.items.push_back(item_of_action(action, payments, row[12].as<bool>(false)));
    }
    requested_.erase(Uuid{});
  }

  /// The first seven columns of `row` are those of `payments`.
  static WorkItem item_of_payment(WorkKind kind, const pqxx::row& row) {
    const auto id = SettlementId{uuid_in(row[0])}.text();
    return {.kind = kind,
            .id = id,
            .title = say_work("work_payment", row[3].c_str(), row[4].c_str()),
            .sums = sum_in(row[1], row[2]),
            .since = time_in(row[6]),
            .subject = id,
            .connector = text_in(row[5]),
            .page = "activity/" + id};
  }
  pqxx::result payments(std::string_view amount, std::string_view since_and_more, std::string_view which) {
    return some(
        fmt::format("select s.id, {}, s.currency, {}, s.connector, {} from settlement_transactions s {} "
                    "where {} order by s.id",
                    amount, names_of_parties(true), since_and_more, accounts_of_parties, which));
  }

  void add_reviews() {
    for (const auto& row :
         payments("case when s.payout is not null then s.payout_amount else s.amount end", R"(
           s.created_at, s.payout, s.kind = 'own_transfer', nullif(s.reasons, '')::json -> 0 ->> 'kind', s.waiting_detail, s.phrase,
           case when s.flow not in ('between_banks', 'bank_collection', 'bank_payout', 'bank_reversal') then s.next_cut_off end)",
                  "s.waiting = 'compliance'")) {
      const Uuid payout = uuid_in(row[7]);
      // One decision is about all slices of a payout, so the first one stands for it.
      if (text_in(row[9]) == "participant_limit" || requested_.contains(uuid_in(row[0])) ||
          (payout && !requested_.insert(payout).second))
        continue;
      WorkItem& item = found_.items.emplace_back(item_of_payment(WorkKind::review, row));
      item.topic = text_in(row[9]);
      item.detail = verbatim(text_in(row[10]));
      item.stored_detail = text_in(row[11]);
      item.deadline = time_in(row[12]);
      if (!row[8].as<bool>()) continue;
      item.title = say_work("work_own_transfer", row[4].c_str());
      item.page = "treasury";
      item.owner = Role::treasurer;
      item.needs = Scope::treasury_write;
      item.decisions = {};
    }
  }

  void add_doubts() {
    for (const auto& row : payments("s.amount", "s.unknown_since, s.reference",
                                    "s.unknown_since is not null and s.status = 'CONFIRMING'"))
      if (!requested_.contains(uuid_in(row[0])))
        found_.items.emplace_back(item_of_payment(WorkKind::doubt, row)).detail =
            say_work("work_doubt", row[5].c_str(), row[7].c_str());
  }

  /// Returns the statement that must be accepted before a break can be closed, by the break's id.
  std::map<Uuid, StatementFileId> uploads_of_breaks() {
    std::map<Uuid, StatementFileId> files;
    if (!sources_.needs_accepted_lines) return files;
    const auto lines = best_lines_of(
        "select id as break_id, item_id as id from breaks where state = 'open' and item_kind = 'line'");
    for (const auto& row : tx_.exec("select i.break_id, v.file_id" + lines + "where not v.evidence"))
      files[uuid_in(row[0])] = {uuid_in(row[1])};
    return files;
  }

  void add_breaks() {
    const auto uploads = uploads_of_breaks();
    for (const auto& row : some(R"(
           select id, kind, settlement_id, case when subject_kind <> 'bank_file' then amount end, currency, detail, opened_at, connector
           from breaks where state = 'open' order by id)")) {
      const auto id = BreakId{uuid_in(row[0])}.text();
      const SettlementId payment{uuid_in(row[2])};
      if (records_->proposed(break_closing_type.name, id) || requested_.contains(payment.uuid)) continue;
      found_.items.push_back({.kind = WorkKind::open_break,
                              .id = id,
                              .topic = text_in(row[1]),
                              .title = title_of_break(row[1].c_str()),
                              .detail = verbatim(text_in(row[5])),
                              .sums = sum_in(row[3], row[4]),
                              .since = time_in(row[6]),
                              .subject = payment ? payment.text() : "",
                              .connector = text_in(row[7]),
                              .page = "breaks/" + id});
      const auto upload = uploads.find(uuid_in(row[0]));
      if (upload == uploads.end()) continue;
      WorkItem& item = found_.items.back();
      item.detail = say_work("work_break_of_upload");
      item.page = "statements/" + upload->second.text();
      item.decisions = {};
    }
  }

  void add_statements() {
    for (const auto& row : some("select id, file_name, imported_by, imported_at from bank_statements_raw "
                                "where standing = 'unconfirmed' order by id"))
      if (const auto id = StatementFileId{uuid_in(row[0])}.text();
          !records_->proposed(statement_acceptance_type.name, id))
        found_.items.push_back({.kind = WorkKind::statement,
                                .id = id,
                                .title = say_work("work_statement", row[1].c_str()),
                                .detail = say_work("work_statement_detail", row[2].c_str()),
                                .since = time_in(row[3]),
                                .page = "statements/" + id});
  }

  /// Nobody replays a merchant's settlement, because its next one pays that money.
  void add_payouts() {
    for (const auto& row : some(fmt::format(R"(
           select s.id, s.payout, s.amount, s.currency, s.returned, s.payee_name, s.failure_detail, s.finalized_at, s.connector
           from payout_dead_letters dead join settlement_transactions s using (id)
           where {} in ('', dead.owner) and not exists (select from merchant_settlements where payout = dead.payout_id)
           order by s.id)",
                                            tx_.quote(participant_)))) {
      const auto returned = row[4].as<std::int64_t>(0);
      const char* payee = row[5].c_str();
      const bool is_the_institution = participant_.empty();
      const bool is_a_part = returned > 0 && returned < row[2].as<std::int64_t>();
      found_.items.push_back({.kind = WorkKind::payout,
                              .id = SettlementId{uuid_in(row[0])}.text(),
                              .topic = is_a_part       ? "partly_returned"
                                       : returned == 0 ? "failed"
                                                       : "returned",
                              .title = returned == 0 ? say_work("work_payout_failed", payee)
                                       : is_a_part   ? say_work("work_payout_partly_returned", payee)
                                                     : say_work("work_payout_returned", payee),
                              .detail = verbatim(is_the_institution ? text_in(row[6]) : ""),
                              .sums = sum_in(row[returned == 0 ? 2 : 4], row[3]),
                              .since = time_in(row[7]),
                              .connector = is_the_institution ? text_in(row[8]) : "",
                              .page = "activity/" + PayoutId{uuid_in(row[1])}.text(),
                              .seen_with = Scope::transfers_read});
    }
  }

  pqxx::work& tx_;
  const WorkSources& sources_;
  const std::shared_ptr<const Records> records_;
  const std::string participant_;
  std::set<Uuid> requested_;  // payments and payouts about which a decision waits for approval
  std::map<std::string, std::string> names_;
  WorkFound found_;
};

WorkFound read_work(WorkReading reading, const ReadWork&) { return std::move(reading).all_that_waits(); }
WorkFound read_work(WorkReading reading, const ReadApprovals& q) {
  return std::move(reading).approvals(q.ids);
}
}  // namespace

WorkReaderActor::behavior_type pg_work_reader(const DatabaseUrl& url, const WorkSources& sources) {
  return database_actor<WorkReaderActor>(
      ActorSession(url, "set jit = off; set max_parallel_workers_per_gather = 0"),
      [sources](ActorSession& session, const auto& question) {
        return answer_in(session, pg_policy::read, [&](pqxx::work& tx) {
          return read_work(WorkReading(tx, sources, question.participant), question);
        });
      });
}

}  // namespace settled
