// Simple but working actors for intake, ledger, reader and health, over a ledger in memory. They show what
// the front asks, and how it presents the answers.
#pragma once
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "messages/actors.hpp"
#include "messages/reader.hpp"
#include "messages/transport/errors.hpp"
#include "messages/transport/local.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/windows.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace settled::tests {

/// Shared by these actors and the test. One mutex protects everything.
struct FakeBooks {
  std::mutex mutex;
  std::map<std::string, std::pair<Digest, Settlement>> by_key;  // caller/key
  std::map<SettlementId, Settlement> settlements;
  std::map<AccountId, Account> accounts;
  std::vector<EntryView> entries;
  std::vector<EventView> events;
  std::uint64_t next_id = 1;
  Micros now = 1'795'168'800'000'000;  // 2026-11-20T10:00:00Z
  std::atomic<bool> silent{false};     // do not answer
  std::atomic<bool> ready{true};
  std::atomic<bool> searches_hang{false};
  std::atomic<bool> searches_read_too_much{false};
  std::string last_trace;
  std::vector<SettlementId> watched;  // their banks were asked again
  /// If set, it answers AwaitSettlement. Otherwise the awaited settlement completes.
  std::function<SettlementFound(SettlementId)> on_await;
  Rules rules;
  OperatorAction action;  // the pending one
  std::vector<Means> means{{"ABIDCIAB", *currency_from("XOF"), 1000, {}},
                           {"DAKRSNDA", *currency_from("XOF"), 50, {}}};
  ListWorkItems last_list;
  ListSettlements last_search;
  ListPayments last_payments;
  std::string way;  // the recorded choice of each payment, as JSON
  ChangeRules last_change;
  ReadWindow last_window;
  BookNetting last_netting;
  std::map<std::string, std::pair<Digest, JournalId>> nettings;
  std::map<std::string, int> job_runs{{"retry", 0}};
  Records records;
  ChangeRecord last_record;
  Incident incident{.id = IncidentId{{{1, 2, 3}}}, .connector = "DAKAR", .opened_at = now};
  HoldConnector last_hold;
  ConnectorView connector{.name = "DAKAR", .type = "rest_bank", .banks = {"DAKRSNDA"}, .room = 256};

  /// Checks nothing. A change with the reason "two" waits for a second person.
  RecordsFound change(const ChangeRecord& q) {
    last_record = q;
    if (q.value == "{}")
      return {{},
              {{Errc::missing_field, "/value/name", say("field_missing")},
               {Errc::missing_field, "/value/kind", say("field_missing")}}};
    const auto version = static_cast<std::int64_t>(records.history(q.kind, q.name).size()) + 1;
    records.add({q.kind, q.name, version, q.reason == "two" ? RecordState::proposed : RecordState::in_force,
                 q.value, q.valid_from ? q.valid_from : now, q.caller.client, "", q.reason, now});
    return {records, {}};
  }

  Uuid fresh() {
    ++next_id;
    return make_uuid_v7(now / 1000, next_id, next_id);
  }
  void note(std::string kind, std::string subject, std::string payload = "{}") {
    events.push_back({0, static_cast<std::int64_t>(events.size()) + 1, now, std::move(kind),
                      std::move(subject), std::move(payload)});
  }
  Submission submit(const std::string& caller, const NewSettlement& in) {
    const auto key = caller + '/' + in.idempotency_key;
    last_trace = in.trace_id;
    if (const auto at = by_key.find(key); at != by_key.end()) {
      const auto& [digest, first] = at->second;
      if (digest == in.request_digest) return {Submission::Kind::replayed, settlements.at(first.id), {}};
      return {Submission::Kind::refused,
              first,
              {Errc::idempotency_mismatch, "", verbatim("this key was used for another order")}};
    }
    if (in.order.payee.bank == "NOBKSNDA")
      return {Submission::Kind::refused,
              {},
              {Errc::unknown_bank, "/to_bank", verbatim("no account serves NOBKSNDA")}};
    Settlement view;
    view.id = SettlementId{fresh()};
    view.order = in.order;
    if (view.order.settlement_date.empty()) view.order.settlement_date = "2026-11-20";  // as the intake does
    view.trace_id = in.trace_id;
    view.reference = reference_text(view.id.uuid);
    view.created_at = now;
    if (in.order.outside_window == Otherwise::queue) {
      view.status = view.opened_as = Status::PENDING;
      view.waiting = Waiting::window;
      view.reasons = {{ReasonKind::window_closed, "LOCAL_ACH"}};
      view.waiting_detail = "STAR-UEMOA has closed for today";
      view.release_at = view.next_cut_off = now + 1'000'000;
      view.value_date = "2026-11-23";
      view.opened_note =
          R"("value_date":"2026-11-23","next_cut_off":null,"waiting":{"for":"window","detail":"shut"})";
    } else if (in.order.amount.minor > 1'000'000) {
      view.status = view.opened_as = Status::FAILED;
      view.failure_code = "insufficient_funds";
      view.failure_detail = "vostro: not enough";
      view.finalized_at = now;
    } else {
      view.status = Status::EXECUTING;
      view.locked_at = view.sent_at = now;
    }
    settlements[view.id] = view;
    by_key[key] = {in.request_digest, view};
    note(view.status == Status::FAILED ? "settlement.failed" : "settlement.executing", view.id.text());
    return {Submission::Kind::accepted, view, {}};
  }
  // Answers to operators' requests, in a simple form.
  ActionAnswered propose(const ProposeAction& request) {
    const auto at = settlements.find(request.settlement);
    if (at == settlements.end())
      return {{}, {}, {Errc::not_found, "path:id", verbatim("there is no settlement with this id")}};
    if (final_status(at->second.status) && request.kind != ActionKind::compensate)
      return {{}, at->second, {Errc::already_resolved, "path:id", verbatim("it is COMPLETED already.")}};
    action = {ActionId{fresh()},
              request.kind,
              ActionState::pending,
              request.settlement,
              request.verdict,
              request.reason,
              request.bank_reference,
              "resolve it\nas asked",
              Digest{0xab},
              request.caller.client,
              "",
              now,
              0};
    return {action, at->second, {}};
  }
  ActionAnswered approve(const ApproveAction& request) {
    if (!action.id || (request.action != action.id && request.settlement != action.settlement))
      return {{}, {}, {Errc::not_found, "path:id", verbatim("nothing waits for a second person here.")}};
    if (request.caller.client == action.requested_by)
      return {action,
              {},
              {Errc::same_person, "", verbatim("you asked for this yourself."), verbatim("another API key")}};
    if (request.digest != action.digest)
      return {action,
              {},
              {Errc::digest_mismatch, "/digest", verbatim("this is not the digest of what was shown.")}};
    action.state = ActionState::approved;
    action.approved_by = request.caller.client;
    action.approved_at = now;
    return {action, complete(action.settlement), {}};
  }
  ActionAnswered cancel(const CancelSettlement& request) {
    const auto at = settlements.find(request.id);
    if (at == settlements.end())
      return {{}, {}, {Errc::not_found, "path:id", verbatim("there is no such settlement.")}};
    if (at->second.status != Status::PENDING)
      return {{}, at->second, {Errc::illegal_transition, "path:id", verbatim("its funds are held already.")}};
    at->second.status = Status::FAILED;
    at->second.waiting = Waiting::no;
    at->second.failure_code = "cancelled";
    at->second.failure_detail = "called back by " + request.caller.client + ": " + request.reason;
    return {{}, at->second, {}};
  }
  RulesFound change(const ChangeRules& change) {
    last_change = change;
    if (change.put_window) {
      if (change.put_window->zone == "Atlantis")
        return {rules,
                {Errc::invalid_value, "/zone", verbatim("\"Atlantis\" is not in the zone data"),
                 verbatim("an IANA name")}};
      rules.windows.push_back(*change.put_window);
    } else if (!change.drop_window.empty()) {
      if (std::erase_if(rules.windows, [&](const auto& w) { return w.name == change.drop_window; }) == 0)
        return {rules, {Errc::not_found, "path:id", verbatim("there is no such window.")}};
    } else if (change.put_calendar) {
      const auto wrong = problems(*change.put_calendar);
      if (!wrong.empty()) return {rules, wrong.front()};
      std::erase_if(rules.calendars, [&](const auto& c) { return c.name == change.put_calendar->name; });
      rules.calendars.push_back(*change.put_calendar);
    } else if (change.put_bank) {
      rules.banks[change.put_bank->bic] = *change.put_bank;
    } else {
      for (auto& calendar : rules.calendars)
        if (calendar.name == change.calendar) {
          if (change.put_holiday) calendar.rules.push_back(*change.put_holiday);
          return {rules, {}};
        }
      return {rules, {Errc::not_found, "path:id", verbatim("there is no such calendar.")}};
    }
    return {rules, {}};
  }
  NettingBooked book(const BookNetting& netting) {
    last_netting = netting;
    const auto plan = dry_run(obligations_of(netting), means);
    if (!plan) return {{}, 0, false, plan.refusal()};
    if (const auto at = nettings.find(netting.idempotency_key); at != nettings.end()) {
      if (at->second.first == netting.request_digest)
        return {at->second.second, 0, true, {}, obligations_of(netting)};
      return {
          at->second.second, 0, true, {Errc::idempotency_mismatch, "", verbatim("used for another netting")}};
    }
    if (!plan->feasible)
      return {
          {}, 0, false, {Errc::netting_infeasible, "/obligations", verbatim("DAKRSNDA would pay too much.")}};
    const JournalId journal{fresh()};
    nettings[netting.idempotency_key] = {netting.request_digest, journal};
    return {journal, now, false, {}, obligations_of(netting)};
  }
  /// One order waits in XOF, and none in other currencies.
  static std::vector<Obligation> waiting_in(const NettingWindow& window) {
    if (window.currency != *currency_from("XOF")) return {};
    return {{"set_01j9", "ABIDCIAB", "DAKRSNDA", {100, window.currency}}};
  }
  static std::vector<Obligation> obligations_of(const BookNetting& netting) {
    return netting.by_window ? waiting_in(netting.window) : netting.obligations;
  }

  Settlement complete(SettlementId id) {
    auto& view = settlements.at(id);
    if (view.order.obligation_id != "SLOW") {
      view.status = Status::COMPLETED;
      view.bank_reference = "BANK-1";
      view.last_outcome = "completed";
      view.confirmed_at = view.finalized_at = now + 1000;
      note("settlement.completed", id.text());
    }
    return view;
  }
};
using Books = std::shared_ptr<FakeBooks>;

// Promises that are kept here and never delivered. So the requester reaches its time limit.
template <class T>
struct Kept {
  std::vector<caf::typed_response_promise<T>> promises;
};

struct FakeIntakeState {
  Kept<Submissions> unanswered;
  static inline const char* name = "fake_intake";
};
inline IntakeActor::behavior_type fake_intake(IntakeActor::stateful_pointer<FakeIntakeState> self,
                                              const Books& books) {
  return {[=](const SubmitSettlements& in) -> caf::result<Submissions> {
            if (books->silent) {
              self->state.unanswered.promises.push_back(self->make_response_promise<Submissions>());
              return self->state.unanswered.promises.back();
            }
            const std::lock_guard lock(books->mutex);
            Submissions out;
            for (const auto& order : in.orders) out.results.push_back(books->submit(in.caller.client, order));
            return out;
          },
          [=](const AwaitSettlement& wait) -> SettlementFound {
            const std::lock_guard lock(books->mutex);
            if (books->on_await) return books->on_await(wait.id);
            return {true, books->complete(wait.id)};
          },
          [](const AskedOnce&) {},
          [](const SettlementFollows&) {},
          [=](const ApproveAction& q) -> ActionAnswered {
            const std::lock_guard lock(books->mutex);
            return books->approve(q);
          },
          [=](const CancelSettlement& q) -> ActionAnswered {
            const std::lock_guard lock(books->mutex);
            return books->cancel(q);
          },
          [](const DecideRecord&) { return RecordsFound{}; },
          [=](const ChangeRules& q) -> RulesFound {
            const std::lock_guard lock(books->mutex);
            return books->change(q);
          },
          [](const ReadSessions&) { return SessionsFound{}; },
          [=](const ReadWindow& q) -> WindowFound {
            const std::lock_guard lock(books->mutex);
            books->last_window = q;
            if (q.method == Method::SWIFT) return {};
            const auto at = books->now / 1'000'000;
            return {{WindowState::after_cut_off, "STAR-UEMOA", "Africa/Abidjan", at, at + 60, at + 30,
                     *date_from("2026-11-23"), say_window("cut_off_passed", "STAR-UEMOA")}};
          },
          [](const RetryParked&) { return Count{}; },
          [](const LookAfterLocks&) { return Count{}; },
          [](const ProveByStatement&) { return ActionAnswered{}; },
          [](const TellFacts&) { return ActionAnswered{}; },
          [=](const WatchEnded& q) -> Count {
            const std::lock_guard lock(books->mutex);
            for (const Settlement& one : q.settlements) books->watched.push_back(one.id);
            return {static_cast<std::int64_t>(q.settlements.size())};
          },
          [=](const ReadRecovery&) -> RecoveryReport {
            return {true, books->now, books->now + 5, 7, 1, 2, 3, 1, 4, 3, 0};
          },
          [=](const BookNetting& q) -> NettingBooked {
            const std::lock_guard lock(books->mutex);
            return books->book(q);
          },
          [](const ReadHealth&) { return HealthReport{}; }};
}

inline LedgerActor::behavior_type fake_ledger(LedgerActor::pointer, const Books& books) {
  return {
      [](const OpenSettlements&) { return Submissions{}; },
      [](const AdvanceSettlement&) { return SettlementFound{}; },
      [=](const OpenAccount& open) -> AccountChanged {
        const std::lock_guard lock(books->mutex);
        for (const auto& [id, a] : books->accounts)
          if (a.bank == open.account.bank && a.currency == open.account.currency)
            return {a, {}, false, {Errc::account_exists, "/bank", verbatim("there is such an account")}};
        Account account = open.account;
        account.id = AccountId{books->fresh()};
        books->accounts[account.id] = account;
        books->note("account.opened", account.id.text());
        return {account, {}, false, {}};
      },
      [=](const FundAccount& fund) -> AccountChanged {
        const std::lock_guard lock(books->mutex);
        const auto at = books->accounts.find(fund.account);
        if (at == books->accounts.end())
          return {{}, {}, false, {Errc::unknown_account, "path:id", verbatim("there is no such account")}};
        auto& account = at->second;
        account.balance += fund.amount.minor;
        ++account.version;
        books->entries.push_back({account.version, "jrn_x", -fund.amount.minor, account.balance, books->now});
        return {account, JournalId{books->fresh()}, false, {}};
      },
      [=](const ChangeAccount& change) -> AccountChanged {
        const std::lock_guard lock(books->mutex);
        auto& account = books->accounts.at(change.id);
        if (change.status == "closed" && account.balance != 0)
          return {{},
                  {},
                  false,
                  {Errc::invalid_value, "/status", verbatim("the account has a balance of 5 GHS.")}};
        if (change.set_floor) account.floor = change.floor;
        if (change.set_low) account.low_threshold = change.low;
        if (change.set_high) account.high_threshold = change.high;
        if (change.status == "closed") account.status = AccountStatus::closed;
        return {account, {}, false, {}};
      },
      [](const ReleaseWaiting&) { return Released{}; },
      [=](const ProposeAction& q) -> ActionAnswered {
        const std::lock_guard lock(books->mutex);
        return books->propose(q);
      },
      [](const ApproveAction&) { return ActionAnswered{}; },
      [=](const CancelSettlement& q) -> ActionAnswered {
        const std::lock_guard lock(books->mutex);
        return books->cancel(q);
      },
      [](const CloseBreak& q) -> ActionAnswered {
        if (q.reason == "again")
          return {{}, {}, {Errc::already_resolved, "path:id", verbatim("there is no open break here.")}};
        return {};
      },
      [](const RejectAction&) { return ActionAnswered{}; },
      [=](const NoteBreak& q) -> ActionAnswered {
        const std::lock_guard lock(books->mutex);
        books->note("break.noted", q.id.text(), q.caller.client + ": " + q.text);
        return {};
      },
      [](const EscalateUnknowns&) { return Count{}; },
      [](const ProveByStatement&) { return ActionAnswered{}; },
      [](const TellFacts&) { return ActionAnswered{}; },
      [](const FundByStatement&) { return Count{}; },
      [](const ReverseSales&) { return Count{}; },
      [](const BookFees&) { return Count{}; },
      [](const ReportDifferences&) { return Count{}; },
      [=](const BookNetting& q) -> NettingBooked {
        const std::lock_guard lock(books->mutex);
        return books->book(q);
      },
      [=](const ReadMeans&) -> MeansFound {
        const std::lock_guard lock(books->mutex);
        return {books->means};
      },
      [=](const ReadNettingWindow& q) -> NettingWindowFound {
        const std::lock_guard lock(books->mutex);
        auto waiting = FakeBooks::waiting_in(q.window);
        if (!waiting.empty()) return {std::move(waiting), books->means, {}};
        return {{}, {}, {Errc::nothing_to_net, "/window", say_window("nothing_waits", "GHS")}};
      },
      [=](const ReadRules&) -> RulesFound {
        const std::lock_guard lock(books->mutex);
        return {books->rules, {}};
      },
      [](const ChangeRules&) { return RulesFound{}; },
      [=](const ReadRecords&) -> RecordsFound {
        const std::lock_guard lock(books->mutex);
        return {books->records, {}};
      },
      [=](const ChangeRecord& q) -> RecordsFound {
        const std::lock_guard lock(books->mutex);
        return books->change(q);
      },
      [=](const DecideRecord& q) -> RecordsFound {
        const std::lock_guard lock(books->mutex);
        if (q.digest == Digest{} && q.approve)
          return {{}, {{Errc::digest_mismatch, "/digest", say_decision("another_record_digest")}}};
        return {books->records, {}};
      },
      [](const ReportConnector&) { return IncidentFound{}; },
      [=](const ChangeIncident& q) -> IncidentFound {
        const std::lock_guard lock(books->mutex);
        if (q.id != books->incident.id)
          return {{}, {Errc::already_resolved, "path:id", verbatim("it is closed")}};
        if (q.owner) books->incident.owner = *q.owner;
        if (!q.note.empty()) books->incident.notes.push_back({books->now, q.caller.client, q.note});
        return {books->incident, {}};
      },
      [](const PlanRoutes&) { return RoutesFound{}; },
      [](const PreviewOrder&) { return OrderPreview{}; },
      [](const TryOrders& q) {
        return OrdersTried{std::vector<OrdersTried::Verdict>(q.orders.size()), {}};
      },
      [](const RecordNotice&) { return RecordsFound{}; },
      [](const NoteEvent&) { return EventNoted{}; },
      [](const ScreenAgain&) { return Count{}; },
      [](const ChangeList&) { return RecordsFound{}; },
      [](const ReadWalletNames&) { return WalletNames{}; },
      [](const ReadHits&) { return HitsFound{}; },
      [](const ReadStoppedPayments&) { return StoppedPayments{}; },
      [](const ClearNamesake&) { return RecordsFound{}; },
      [](const NoteRefusedParty&) { return Count{}; },
      [](const ChangeCustomer&) { return CustomersFound{}; },
      [](const ReadCustomers&) { return CustomersFound{}; },
      [](const DescribeForCompliance&) { return InWords{}; },
      [](const OpenNettingRun&) { return RunFound{}; },
      [](const FollowNettingRun&) { return RunFound{}; },
      [](const ProposeNettingChoice&) { return RecordsFound{}; },
      [](const DecideRecovery&) { return RecoveryDecided{}; },
      [](const RevokeStolenKey&) { return KeyRevoked{}; },
      [](const ReadOwnApprovals&) { return OwnApprovals{}; },
      [](const ProposeEntry&) { return EntryProposed{}; },
      [](const AcceptInvitation&) { return RecordsFound{}; },
      [](const ConfirmArrival&) { return RecordsFound{}; },
      [](const BookArrivals&) { return Count{}; },
      [](const FollowOwnTransfers&) { return UnderWay{}; },
      [](const ReadInFlight&) { return InFlight{}; }};
}

inline SchedulerActor::behavior_type fake_scheduler(SchedulerActor::stateful_pointer<Kept<JobsReport>> self,
                                                    const Books& books) {
  const auto report = [books] {
    JobsReport all;
    for (const auto& [name, runs] : books->job_runs)
      all.jobs.push_back({name, "asks again", 300, runs > 0 ? books->now : 0, runs > 0 ? books->now : 0,
                          "2 asked", true, runs, false});
    return all;
  };
  return {
      [=](const ReadJobs&) -> JobsReport {
        const std::lock_guard lock(books->mutex);
        return report();
      },
      [=](const RunJob& q) -> caf::result<JobsReport> {
        if (books->silent)
          return self->state.promises.emplace_back(self->make_response_promise<JobsReport>());
        const std::lock_guard lock(books->mutex);
        const auto at = books->job_runs.find(q.name);
        if (at == books->job_runs.end())
          return JobsReport{
              {}, {Errc::not_found, "path:id", verbatim("there is no job of this name"), verbatim("retry")}};
        ++at->second;
        return report();
      },
      [=](const ReadInvariants&) -> InvariantReport {
        return {
            true, false, books->now, 0.25, {{"sum", 0, ""}, {"balance", 1, "acc_x: 5 expected, 6 found"}}};
      }};
}

struct FakeReaderState {
  Kept<SettlementPage> unanswered;
  static inline const char* name = "fake_reader";
};
inline ReaderActor::behavior_type fake_reader(ReaderActor::stateful_pointer<FakeReaderState> self,
                                              const Books& books) {
  return {[=](const ReadSettlement& q) -> SettlementFound {
            const std::lock_guard lock(books->mutex);
            const auto at = books->settlements.find(q.id);
            if (at == books->settlements.end()) return {};
            return {true, at->second};
          },
          [=](const ListSettlements& q) -> caf::result<SettlementPage> {
            if (books->searches_read_too_much) return caf::make_error(search_too_long);
            if (books->searches_hang) {
              self->state.unanswered.promises.push_back(self->make_response_promise<SettlementPage>());
              return self->state.unanswered.promises.back();
            }
            const std::lock_guard lock(books->mutex);
            books->last_search = q;
            SettlementPage page;
            for (auto at = books->settlements.rbegin(); at != books->settlements.rend(); ++at) {
              const auto& view = at->second;
              if (q.before && !(view.id.uuid < q.before)) continue;
              if (!q.status.empty() && q.status != to_string(view.status)) continue;
              if (!q.only_bank.empty() && q.only_bank != view.order.payer.bank &&
                  q.only_bank != view.order.payee.bank)
                continue;
              if (page.items.size() == static_cast<std::size_t>(q.limit)) {
                page.next = page.items.back().id.uuid;
                break;
              }
              page.items.push_back(view);
            }
            return page;
          },
          [=](const ReadTimeline& q) -> EventPage {
            const std::lock_guard lock(books->mutex);
            EventPage page;
            for (const auto& e : books->events) {
              if (!e.subject.ends_with(base32(q.subject)) || e.seq <= q.after) continue;
              if (page.items.size() == static_cast<std::size_t>(q.limit)) {
                page.next = page.items.back().seq;
                break;
              }
              page.items.push_back(e);
            }
            return page;
          },
          [=](const ReadAccount& q) -> AccountPage {
            const std::lock_guard lock(books->mutex);
            const auto at = books->accounts.find(q.id);
            if (at == books->accounts.end()) return {};
            return {{at->second}, {}};
          },
          [=](const ListAccounts& q) -> AccountPage {
            const std::lock_guard lock(books->mutex);
            AccountPage page;
            for (const auto& [id, a] : books->accounts)
              if (q.kind.empty() || q.kind == to_string(a.kind)) page.items.push_back(a);
            return page;
          },
          [=](const ReadEntries&) -> EntryPage {
            const std::lock_guard lock(books->mutex);
            return {books->entries, 0};
          },
          [=](const ListWorkItems& q) -> WorkItemPage {
            const std::lock_guard lock(books->mutex);
            books->last_list = q;
            return {{R"({"settlement":"set_x","age_s":7})", R"({"settlement":"set_y","age_s":9})"},
                    books->fresh()};
          },
          [=](const ReadEvents& q) -> EventPage {
            const std::lock_guard lock(books->mutex);
            EventPage page;
            for (const auto& e : books->events)
              if (e.seq > q.after && page.items.size() < static_cast<std::size_t>(q.limit))
                page.items.push_back(e);
            return page;
          },
          [=](const ReadLastEvent&) -> EventsCommitted {
            const std::lock_guard lock(books->mutex);
            return {0, static_cast<std::int64_t>(books->events.size())};
          },
          [](const ReadMoneyAtBanks&) { return MoneyAtBanks{}; },
          [](const ReadPaymentToAsk&) { return SettlementFound{}; },
          [=](const ListIncidents& q) -> IncidentPage {
            const std::lock_guard lock(books->mutex);
            if (q.id && q.id != books->incident.id) return {};
            return {{{books->incident, {}, {}}}, {}};
          },
          [=](const SumSettlements& q) -> GroupSums {
            const std::lock_guard lock(books->mutex);
            books->last_search = q.filters;
            return {{{.of = "COMPLETED", .connector = {}, .currency = {}, .count = 12, .amount = "1200000"}},
                    true};
          },
          [=](const SumRecords& q) -> GroupSums {
            const std::lock_guard lock(books->mutex);
            books->last_list = q.list;
            return {{{.of = {}, .connector = {}, .currency = {}, .count = 209, .amount = "58425175"}}, false};
          },
          [=](const FindText& q) -> FoundThings {
            return {{{.type = "settlement",
                      .id = "set_x",
                      .matched = "amount",
                      .title = q.text,
                      .status = "COMPLETED"}},
                    false};
          },
          [=](const ReadShift&) -> ShiftReport {
            const std::lock_guard lock(books->mutex);
            ShiftReport report;
            report.payments.rows = {
                {.of = "completed", .connector = "DAKAR", .currency = {}, .count = 3, .amount = "450000"},
                {.of = "in_doubt", .connector = "DAKAR", .currency = {}, .count = 1, .amount = "7"}};
            report.events = books->events;
            return report;
          },
          [=](const ReadStatement&) -> StatementFound {
            const std::lock_guard lock(books->mutex);
            StatementFound found{.opening = 100, .closing = 250, .lines = {}};
            for (const EntryView& entry : books->entries)
              found.lines.push_back({.entry = entry,
                                     .kind = "settlement",
                                     .from_bank = "ABIDCIAB",
                                     .to_bank = "DAKRSNDA",
                                     .obligation_id = "OB-1",
                                     .reference = {},
                                     .bank_reference = {},
                                     .purpose = "=1+1",
                                     .value_date = {}});
            return found;
          },
          [=](const ReadPayment& q) -> PaymentPage {
            const std::lock_guard lock(books->mutex);
            auto at = books->settlements.find(q.id);
            if (at == books->settlements.end() || !at_operators(at->second.order)) return {};
            while (at->second.order.parent) at = books->settlements.find(at->second.order.parent);
            PaymentView payment{{at->second}};
            for (const auto& [id, other] : books->settlements)
              if (std::ranges::count(payment.legs, other.order.parent, &Settlement::id) > 0)
                payment.legs.push_back(other);
            return {{payment}, {}};
          },
          [=](const ListPayments& q) -> PaymentPage {
            const std::lock_guard lock(books->mutex);
            books->last_payments = q;
            PaymentPage page;
            for (const auto& [id, s] : books->settlements)
              if (at_operators(s.order) && !s.order.parent) page.items.push_back({{s}});
            return page;
          },
          [](const ListRefunds&) { return RefundPage{}; },
          [=](const ReadPaymentTimeline&) -> EventPage {
            const std::lock_guard lock(books->mutex);
            return {books->events, 0};
          },
          [=](const ReadRoutes& q) -> RoutesFound {
            const std::lock_guard lock(books->mutex);
            RoutesFound found;
            for (const auto& [id, s] : books->settlements)
              if (at_operators(s.order) && (!q.payment || q.payment == id))
                found.choices.push_back({id, books->way});
            return found;
          },
          [](const ListActivity&) { return ActivityPage{}; },
          [](const ReadOverview&) { return Overview{}; },
          [](const ReadBalances&) { return BalanceCourse{}; },
          [](const ListAudit&) { return EventPage{}; },
          [](const ReadImpliedCurrency&) { return ImpliedCurrency{}; },
          [](const ReadVolumes&) { return Volumes{}; },
          [](const ReadLiquidity&) { return LiquidityFound{}; },
          [](const SumPlayMoney&) { return GroupSums{}; },
          [=](const ReadDay& q) -> DayReport {
            if (q.zone == "Mars/Phobos") return {.known_zone = false};
            const Currency ghs = *currency_from("GHS");
            DayReport report{.from = time_from(q.date).value(),
                             .to = time_from(q.date).value() + 86'400'000'000};
            report.payments = {{"MTN-GH", "collection", "CONFIRMED", ghs, 3, "1234.50", "1.00"},
                               {"", "transfer", "FAILED", ghs, 1, "7.00", "0.00"}};
            report.accounts = {{"MTN-GH", ghs, "0.00", "1234.50", "0.00", "0.00", "1234.50", true}};
            return report;
          }};
}

inline BankWatchActor::behavior_type fake_bank_watch(BankWatchActor::pointer, const Books& books) {
  const auto show = [books](const std::string& name) -> ConnectorsFound {
    if (name.empty() || name == books->connector.name) return {{books->connector}, {}};
    return {{}, {Errc::not_found, "path:name", say_decision("no_such_connector", name), verbatim("DAKAR")}};
  };
  return {[=](const ReadConnectors& q) {
            const std::lock_guard lock(books->mutex);
            return show(q.name);
          },
          [=](const CheckConnector& q) {
            const std::lock_guard lock(books->mutex);
            return show(q.name);
          },
          [=](const HoldConnector& q) {
            const std::lock_guard lock(books->mutex);
            books->last_hold = q;
            books->connector.state = q.hold ? ConnectorState::held : ConnectorState::working;
            books->connector.hold = {
                .by = q.caller.client, .reason = q.reason, .at = q.hold ? books->now : 0};
            return show(q.name);
          }};
}

inline HealthActor::behavior_type fake_health(HealthActor::pointer, const Books& books) {
  return {[=](const ReadHealth&) -> HealthReport {
    HealthReport report;
    report.ready = books->ready;
    report.items = {{"database", true, "here"}, {"recovery", books->ready, "3 settlements left"}};
    report.recovering = books->ready ? 0 : 3;
    return report;
  }};
}

}  // namespace settled::tests
