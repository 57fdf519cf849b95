#include "ledger/commit/ledger_writer.hpp"

#include "ledger/commit/group_commit.hpp"
#include "ledger/commit/in_halves.hpp"
#include "ledger/commit/pending_operation.hpp"
#include "ledger/compliance/stopped_payments.hpp"
#include "messages/transport/errors.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/accounts.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <iterator>
#include <numeric>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace settled {
namespace {
using Self = LedgerWriterActor::stateful_pointer<LedgerWriterState>;

// Operations.

/// The handler of an operation: puts its request into the queue for the next batch.
template <class Request, class Answer, class Function>
auto queue(Self self, Function function) {
  return [=](Request& request) -> caf::result<Answer> {
    auto& state = self->state;
    auto promise = self->make_response_promise<Answer>();
    state.pending.push_back(
        std::make_unique<PendingOperation<Request, Answer, Function>>(std::move(request), promise, function));
    if (!std::exchange(state.scheduled, true)) self->send(self, WriteBatch{});
    return promise;
  };
}
/// `function` decides the requests of the operation.
template <class Request, class Answer>
auto operation(Self self, Answer (LedgerBook::*function)(const Request&, LedgerBatch&)) {
  return queue<Request, Answer>(self, function);
}
template <class Part, class Request, class Answer>
auto operation(Self self, Part LedgerBook::*part, Answer (Part::*function)(const Request&, LedgerBatch&)) {
  return queue<Request, Answer>(self, [=](LedgerBook& book, const Request& request, LedgerBatch& batch) {
    return (book.*part.*function)(request, batch);
  });
}
template <class Request, class Answer>
auto operation(Self self, std::optional<Answer> (Decider::*function)(const Request&)) {
  return queue<Request, Answer>(self, function);
}

// Deciding and answering.

void report_slices(LedgerWriterState& state) {
  for (const auto& [currency, open] : state.book->open_orders().slices().by_currency())
    state.settings.on_slices(currency, open);
}

void report_breaks(LedgerWriterState& state) {
  for (const auto kind : Breaks::kinds) state.settings.on_breaks(kind, state.book->breaks().count(kind));
}

/// Takes the ledger over. The store stays the same, because it has the lease.
/// REQUIRES: nothing is being written.
void load(Self self) {
  auto& state = self->state;
  if (!state.store) state.store = state.settings.make_store();
  auto snapshot = state.store->take_over();
  state.settings.on_take_over(snapshot);
  GroupCommit::OnWritten on_written;
  if (state.settings.beside_commit)
    on_written = [self](std::int64_t number) {
      caf::anon_send(caf::actor_cast<LedgerWriterActor>(self), WriteBatch{number});
    };
  state.commits = std::make_shared<GroupCommit>(*state.store, snapshot.batch, std::move(on_written));
  state.book = std::make_shared<LedgerBook>(std::move(snapshot), state.settings.book);
  state.book->own.look_up = [&state](const SettlementOrder& order) {
    return state.store->treasury_facts(order, state.book->records().records(),
                                       state.settings.book.is_business_day, state.settings.book.clock());
  };
  state.settings.on_records(state.book->records().records());
  report_breaks(state);
  report_slices(state);
}

/// Why `step` failed; nothing if it did not. Fenced passes: a writer that was replaced must not try anything
/// else.
template <class Step>
std::optional<std::string> failure_of(const Step& step) {
  try {
    step();
    return std::nullopt;
  } catch (const Fenced&) {
    throw;
  } catch (const std::exception& e) {
    return e.what();
  }
}

Decider decider_for(LedgerWriterState& state, RequestBatch& batch) {
  return {*state.book, *state.store, state.settings.book.ids, state.commits->not_returned(), batch};
}

void decide(LedgerWriterState& state, RequestBatch& batch) {
  auto for_next_batch = decider_for(state, batch).decide_all();
  std::move(for_next_batch.begin(), for_next_batch.end(), std::back_inserter(state.pending));
  if (mutant("ack_before_commit"))
    for (auto& request : batch.requests) request->answer();
}

void report(LedgerWriterState& state, const RequestBatch& batch) {
  if (batch.rows.empty()) return;
  state.idle = false;
  if (!batch.rows.records.empty()) state.settings.on_records(state.book->records().records());
  if (!batch.rows.breaks.empty()) report_breaks(state);
  report_slices(state);
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - batch.started;
  const std::chrono::duration<double> waited = batch.started - batch.oldest;
  const auto& events = batch.rows.events;
  state.settings.on_commit({.last_seq = events.back().seq,
                            .last_hash = events.back().hash,
                            .only_settlements = std::all_of(
                                events.begin(), events.end(),
                                [](const EventRow& event) { return event.kind.starts_with("settlement."); }),
                            .settlements = batch.size(),
                            .seconds = took.count(),
                            .oldest_waited = waited.count(),
                            .waiting = state.pending.size(),
                            .rows = &batch.rows});
}

/// REQUIRES: the batch is durable.
void answer(LedgerWriterState& state, const RequestBatch& batch) {
  report(state, batch);
  for (const auto& request : batch.requests) request->answer();
}

void fail_all(QueuedRequests& requests, const caf::error& why) {
  for (auto& request : requests) request->fail(why);
  requests.clear();
}

// What the database refuses.

/// Decides a batch, and waits until it is durable. If that fails, nothing of it was written; then this loads
/// the ledger again and returns the reason.
/// REQUIRES: nothing is being written.
template <class Decide>
std::optional<std::string> write_now(Self self, GroupCommit::Batch& batch, const Decide& decide_batch) {
  auto& state = self->state;
  auto failure = failure_of([&] {
    decide_batch(*batch);
    state.commits->submit(std::move(batch));
    batch = state.commits->next_durable();
  });
  if (!failure) return std::nullopt;
  if (!batch) batch = std::move(state.commits->abandon_all().front());
  load(self);
  return failure;
}

/// Writes the orders of one request, which may come from many clients: only a bad order is refused.
bool write_orders(Self self, OpenSettlements& request, bool refused, Submissions& answers) {
  using Item = OpenSettlements::Item;
  const auto together = [&](std::vector<Item>& items) {
    OpenSettlements part{.caller = request.caller, .items = std::move(items)};
    Submissions opened;
    auto batch = std::make_unique<RequestBatch>();
    const auto failure = write_now(self, batch, [&](RequestBatch& empty) {
      Decider decider = decider_for(self->state, empty);
      decider.orders().find_known_keys({&part});
      empty.rows.cause = &request.caller;
      opened = *decider.open_settlements(part);
    });
    if (!failure) {
      report(self->state, *batch);
      std::move(opened.results.begin(), opened.results.end(), std::back_inserter(answers.results));
    }
    if (failure && part.items.size() == 1) self->state.settings.on_refused(*failure);
    items = std::move(part.items);
    return !failure;
  };
  const auto alone = [&](Item& item, bool) {
    std::vector<Item> one;
    one.push_back(std::move(item));
    if (together(one)) return true;
    answers.results.push_back({.refusal = {Errc::internal, "", say_account("order_fault")}});
    return false;
  };
  return write_in_halves(std::move(request.items), refused, together, alone);
}

/// Writes all of these requests but those that the database refuses by themselves. Only their clients get an
/// error.
/// REQUIRES: nothing is being written, and the ledger was loaded after the last failure.
void write_all_but_refused(Self self, QueuedRequests requests, bool refused) {
  std::optional<std::string> failure;
  const auto together = [&](QueuedRequests& part) {
    auto batch = std::make_unique<RequestBatch>(std::move(part));
    failure = write_now(self, batch, [&](RequestBatch& taken) { decide(self->state, taken); });
    if (!failure) answer(self->state, *batch);
    part = std::move(batch->requests);
    return !failure;
  };
  const auto alone = [&](std::unique_ptr<QueuedRequest>& request, bool refused_before) {
    if (request->orders && request->orders->items.size() > 1) {
      Submissions answers;
      const bool all = write_orders(self, *request->orders, refused_before, answers);
      dynamic_cast<WithAnswer<Submissions>&>(*request).answer_with(std::move(answers));
      return all;
    }
    QueuedRequests one;
    one.push_back(std::move(request));
    if (together(one)) return true;
    self->state.settings.on_refused(*failure);
    fail_all(one, caf::make_error(not_recorded, *failure));
    return false;
  };
  write_in_halves(std::move(requests), refused, together, alone);
}

// The way of a batch.

/// Puts the requests back to the head of the queue.
void put_back(LedgerWriterState& state, QueuedRequests requests) {
  state.pending.insert(state.pending.begin(), std::make_move_iterator(requests.begin()),
                       std::make_move_iterator(requests.end()));
}

/// Answers the oldest batch. If it was refused, decides it again, and later also the batches behind it: they
/// were decided on a state that never became durable.
/// REQUIRES: a batch is under way.
void answer_next(Self self) {
  auto& state = self->state;
  GroupCommit::Batch batch;
  if (!failure_of([&] { batch = state.commits->next_durable(); })) return answer(state, *batch);
  auto batches = state.commits->abandon_all();
  for (; batches.size() > 1; batches.pop_back()) put_back(state, std::move(batches.back()->requests));
  load(self);
  write_all_but_refused(self, std::move(batches.front()->requests), true);
}

void answer_ready(Self self) {
  while (self->state.commits && self->state.commits->next_is_ready()) answer_next(self);
}
void answer_all(Self self) {
  while (self->state.commits && !self->state.commits->empty()) answer_next(self);
}

std::size_t orders_and_steps(const std::unique_ptr<QueuedRequest>& request) {
  return request->orders ? request->orders->items.size() : 1;
}

QueuedRequests::iterator next_batch_end(LedgerWriterState& state) {
  std::size_t size = 0;
  auto end = state.pending.begin();
  for (; end != state.pending.end() && size < state.settings.batch_max; ++end) size += orders_and_steps(*end);
  return end;
}

GroupCommit::Batch take_next_batch(LedgerWriterState& state) {
  const auto end = next_batch_end(state);
  auto batch = std::make_unique<RequestBatch>(
      QueuedRequests(std::make_move_iterator(state.pending.begin()), std::make_move_iterator(end)));
  state.pending.erase(state.pending.begin(), end);
  return batch;
}

void write_next_batch(Self self) {
  auto& state = self->state;
  if (!state.book) load(self);
  if (state.pending.empty()) return;
  if (!std::all_of(state.pending.begin(), next_batch_end(state),
                   [](const auto& request) { return request->decided_while_writing; }))
    answer_all(self);
  auto batch = take_next_batch(state);
  if (failure_of([&] { decide(state, *batch); })) {
    // The book may have half a decision. But first come the batches that were decided before.
    put_back(state, std::move(batch->requests));
    answer_all(self);
    load(self);
    write_all_but_refused(self, std::move(take_next_batch(state)->requests), false);
    return;
  }
  // If the batch is large, the database has work while the answers of earlier batches go out.
  state.commits->submit(std::move(batch));
  answer_ready(self);
}

// The actor.

/// All clients that wait get the reason, and the writer ends.
caf::error end(Self self, const std::exception& e) {
  auto& state = self->state;
  auto why = caf::make_error(caf::sec::runtime_error, e.what());
  if (state.commits)
    for (auto& batch : state.commits->abandon_all()) fail_all(batch->requests, why);
  fail_all(state.pending, why);
  self->quit(why);
  return why;
}

template <class Step>
caf::error or_end(Self self, const Step& step) {
  try {
    step();
    return {};
  } catch (const std::exception& e) {
    return end(self, e);
  }
}

/// A batch that is decided during a commit takes no later requests. So a few requests wait for the end of
/// that commit, which calls `write` again. Then they share their commit with all that have come meanwhile.
bool waits_for_more(const LedgerWriterState& state) {
  return state.commits &&
         state.commits->would_wait(std::transform_reduce(state.pending.begin(), state.pending.end(),
                                                         std::size_t{0}, std::plus(), orders_and_steps));
}

/// `written`: a large commit is over.
void write(Self self, bool written) {
  auto& state = self->state;
  const auto ended = or_end(self, [&] {
    if (written) answer_ready(self);
    if (!waits_for_more(state)) write_next_batch(self);
  });
  if (!ended && !state.pending.empty() && !waits_for_more(state) && !std::exchange(state.scheduled, true))
    self->send(self, WriteBatch{});
}

/// Each commit proves that this writer still owns the ledger. An idle writer has to ask.
void prove(Self self) {
  auto& state = self->state;
  self->delayed_send(self, state.settings.prove_every, ProveBooks{});
  if (!std::exchange(state.idle, true) || !state.book || !state.commits->empty() || !state.pending.empty())
    return;
  or_end(self, [&] {
    if (!state.store->end_with(state.commits->last())) load(self);
  });
}

/// The handler of a question to the book. Its answer contains every request that came before it, and nothing
/// that is not durable.
template <class Question, class Read>
auto question(Self self, Read read) {
  using Answer = std::invoke_result_t<Read, const LedgerBook&, const Question&>;
  return [=](const Question& asked) -> caf::result<Answer> {
    auto& state = self->state;
    const auto ended = or_end(self, [&] {
      do {
        answer_all(self);
        write_next_batch(self);
      } while (!state.pending.empty() || !state.commits->empty());
    });
    if (ended) return ended;
    return read(*state.book, asked);
  };
}
}  // namespace

LedgerWriterActor::behavior_type ledger_writer(Self self, LedgerWriterSettings settings) {
  self->state.settings = std::move(settings);
  self->set_exit_handler([=](const caf::exit_msg& why) {
    try {
      answer_all(self);
    } catch (const std::exception&) {
      self->state.commits.reset();  // its clients get an error
    }
    self->quit(why.reason);
  });
  self->state.scheduled = true;
  self->send(self, WriteBatch{});  // loads the ledger before the first request
  if (const auto every = self->state.settings.prove_every; every.count() > 0)
    self->delayed_send(self, every, ProveBooks{});
  return {
      operation(self, &Decider::open_settlements),
      operation(self, &Decider::advance),
      operation(self, &Decider::cancel),
      operation(self, &Decider::release_waiting),
      operation(self, &Decider::try_orders),
      operation(self, &Decider::propose),
      operation(self, &Decider::approve),
      operation(self, &Decider::escalate_unknowns),
      operation(self, &Decider::close_break),
      operation(self, &LedgerBook::people, &TwoPeople::reject_action),
      operation(self, &LedgerBook::break_operations, &BreakOperations::note_break),
      operation(self, &Decider::prove),
      operation(self, &Decider::tell_facts),
      operation(self, &Decider::fund_by_statement),
      operation(self, &Decider::reverse_sales),
      operation(self, &Decider::book_fees),
      operation(self, &LedgerBook::statements, &StatementOperations::report),
      operation(self, &Decider::book_netting),
      operation(self, &Decider::open_run),
      operation(self, &Decider::follow_run),
      operation(self, &Decider::propose_for_run),
      operation(self, &Decider::propose_entry),
      operation(self, &Decider::confirm_arrival),
      operation(self, &Decider::book_arrivals),
      operation(self, &Decider::follow_own_transfers),
      operation(self, &Decider::open_account),
      operation(self, &Decider::fund),
      operation(self, &LedgerBook::accounts, &AccountOperations::change_account),
      operation(self, &LedgerBook::rule_operations, &RuleOperations::change_rules),
      operation(self, &Decider::change_record),
      operation(self, &LedgerBook::enrolments, &Enrolments::accept_invitation),
      operation(self, &Decider::revoke_stolen_key),
      operation(self, &LedgerBook::compliance, &ComplianceOperations::screen_again),
      operation(self, &LedgerBook::compliance, &ComplianceOperations::change_list),
      operation(self, &LedgerBook::compliance, &ComplianceOperations::clear_namesake),
      operation(self, &LedgerBook::compliance, &ComplianceOperations::note_refused),
      operation(self, &LedgerBook::compliance, &ComplianceOperations::change_customer),
      operation(self, &Decider::decide_record),
      operation(self, &Decider::decide_recovery),
      operation(self, &LedgerBook::on_behalf, &OnBehalf::record_notice),
      operation(self, &LedgerBook::report_connector),
      operation(self, &LedgerBook::change_incident),
      operation(self, &LedgerBook::break_operations, &BreakOperations::note_event),
      question<ReadMeans>(self, [](const auto& book, const auto&) { return book.netting.means(); }),
      question<ReadNettingWindow>(
          self, [](const auto& book, const auto& asked) { return book.netting.netting_window(asked); }),
      question<ReadRules>(self,
                          [](const auto& book, const auto&) {
                            return RulesFound{book.rules(), {}};
                          }),
      question<ReadRecords>(self,
                            [](const auto& book, const auto& asked) { return book.records().read(asked); }),
      question<ReadOwnApprovals>(
          self, [](const auto& book, const auto& asked) { return book.people.own_approvals(asked); }),
      question<PlanRoutes>(self,
                           [](const auto& book, const auto& asked) { return book.ways.plan_routes(asked); }),
      question<PreviewOrder>(
          self, [](const auto& book, const auto& asked) { return book.orders.preview(asked.order); }),
      question<ReadHits>(self,
                         [](const auto& book, const auto& asked) { return book.compliance.hits(asked); }),
      question<ReadStoppedPayments>(self, stopped_payments),
      question<ReadWalletNames>(
          self, [](const auto& book, const auto& asked) { return book.compliance.wallet_names(asked); }),
      question<ReadCustomers>(self,
                              [](const auto& book, const auto& asked) { return book.customers.read(asked); }),
      question<DescribeForCompliance>(
          self, [](const auto& book, const auto& asked) { return book.compliance.in_words(asked.proposal); }),
      question<ReadInFlight>(
          self, [](const auto& book, const auto&) { return InFlight{book.open_orders().oldest_first()}; }),
      [=](const WriteBatch& due) {
        if (due.written == 0) self->state.scheduled = false;
        write(self, due.written != 0);
      },
      [=](const ProveBooks&) { prove(self); },
  };
}
}  // namespace settled
