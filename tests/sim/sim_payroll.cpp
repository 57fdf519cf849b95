#include "tests/sim/sim_payroll.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <algorithm>

namespace settled::tests {
SimPayroll::SimPayroll(VirtualActors& world, const LedgerActor& ledger,
                       std::shared_ptr<const MemoryBooks> books, std::function<bool()> fails)
    : world_(world), books_(std::move(books)), fails_(std::move(fails)) {
  auto& chance = world_.chance();
  const auto xof = *currency_from("XOF");
  const PhoneNumber employer(221770000001), here(221770000002), outside(2250500000003);
  const auto open = [&](PhoneNumber phone) {
    const OpenAccount wallet{"ops", {.kind = AccountKind::wallet, .phone = phone, .currency = xof}};
    return world_.ask<AccountChanged>(ledger, wallet).account.id;
  };
  open(here);
  job_ = {.id = {world_.ids()()},
          .state = BulkState::APPROVED,
          .policy = chance.one_of(BulkPolicy::go_on, BulkPolicy::stop_on_error),
          .account = open(employer),
          .currency = xof,
          .rows = chance.between(3, 9),
          .approved_by = "awa"};
  world_.ask<AccountChanged>(
      ledger,
      FundAccount{
          .caller = "ops", .idempotency_key = "wages", .account = job_.account, .amount = {10'000, xof}});
  for (std::int64_t n = 1; n <= job_.rows; ++n) {
    const bool inside = chance.per_mille(600);
    rows_.push_back({.number = n,
                     .payee = inside ? here : outside,
                     .amount = 10 + n,
                     .operator_code = std::string(inside ? in_house : "MTN-CI")});
    if (!inside && n % 2 == 0) {
      rows_.back().payee = {};
      rows_.back().party = {IdType::PERSONAL_ID, "CI00" + std::to_string(n)};
    }
    if (chance.per_mille(100)) rows_.back().errors.emplace_back();
  }
}

template <class Question>
auto SimPayroll::handler() {
  using Answer = decltype(answer(Question{}));
  return [this](const Question& q) -> caf::result<Answer> {
    if (fails_()) return caf::make_error(caf::sec::runtime_error);
    auto answered = answer(q);
    note_rows_for_rerun();
    if (fails_()) return caf::make_error(caf::sec::runtime_error);
    return answered;
  };
}

BulkStoreActor SimPayroll::spawn_store() {
  return world_.system().spawn([this](BulkStoreActor::pointer) -> BulkStoreActor::behavior_type {
    return {handler<ReadRunningBulks>(), handler<ReadUnsentRows>(), handler<BeginBulkPortion>(),
            handler<KeepBulkPortion>(), handler<ChangeBulk>(), handler<ReadBulk>(),
            handler<ReadOpenBulkPayments>(),
            // No single payment of the simulation pays a row.
            [](const LeaveOutPaidRows&) { return PaidRowsLeftOut{std::numeric_limits<std::int64_t>::max()}; },
            // A job that runs does not ask these.
            [](const BeginBulk&) { return BulkFound{}; }, [](const FindPayees&) { return PayeesFound{}; },
            [](const KeepBulkRows&) { return Count{}; }, [](const EndBulkCheck&) { return BulkFound{}; },
            [](const DropBulk&) { return Count{}; }, [](const ReadFailedRows&) { return BulkRows{}; },
            [](const ReadBulkEvents&) { return BulkEvents{}; }, [](const ListBulks&) { return BulkPage{}; },
            [](const ReadBulkItems&) { return BulkItemPage{}; }};
  });
}

BulkPage SimPayroll::answer(const ReadRunningBulks& q) {
  if (q.at_start)
    std::erase_if(portions_, [&](const auto& one) { return one.second.process_start != q.process_start; });
  const auto open = answer(ReadOpenBulkPayments{});
  const bool stopping = job_.state == BulkState::STOPPED && (open.more_may_come || !open.payments.empty());
  if (job_.state != BulkState::APPROVED && job_.state != BulkState::RUNNING && !stopping) return {};
  return {.items = {view()}};
}

OpenBulkPayments SimPayroll::answer(const ReadOpenBulkPayments&) const {
  OpenBulkPayments open{.more_may_come = !portions_.empty()};
  for (const BulkRow& row : rows_)
    for (const auto& s : payments_of(row))
      if (!final_status(s->status)) open.payments.push_back(s->id);
  return open;
}

BulkRows SimPayroll::answer(const ReadUnsentRows& q) const {
  BulkRows page;
  for (const BulkRow& row : rows_)
    if (row.number > q.after && row.errors.empty() && std::ssize(page.rows) < q.limit)
      page.rows.push_back(row);
  return page;
}

BulkPortionBegun SimPayroll::answer(const BeginBulkPortion& q) {
  if (job_.state != BulkState::RUNNING) return {};
  portions_.emplace(++last_portion_, q);
  return {last_portion_};
}

BulkFound SimPayroll::answer(const KeepBulkPortion& q) {
  portions_.erase(q.portion);
  job_.last_row = std::max(job_.last_row, q.last_row);
  for (const BulkRow& refused : q.refused) {
    BulkRow& row = rows_.at(static_cast<std::size_t>(refused.number - 1));
    row.errors = refused.errors;
    row.refused = true;
  }
  return {.found = view()};
}

BulkFound SimPayroll::answer(const ChangeBulk& q) {
  const auto to = next(job_.state, q.step);
  if (!to) return {};
  if (q.step == BulkStep::resume) job_.failures_seen = view().counts.failed;
  job_.state = *to;
  return {.found = view()};
}

BulkView SimPayroll::view() const {
  BulkView now{.job = job_};
  for (const BulkRow& row : rows_) {
    now.counts.failed += row.refused;
    for (const auto& s : payments_of(row))
      ++(!final_status(s->status)         ? now.counts.open
         : s->status == Status::COMPLETED ? now.counts.paid
                                          : now.counts.failed);
  }
  return now;
}

// Each row has its own amount. So a second payment is found even if it has another key.
std::vector<SettlementPtr> SimPayroll::payments_of(const BulkRow& row) const {
  std::vector<SettlementPtr> found;
  for (const auto& [id, one] : books_->settlements)
    if (one.settlement->order.job == job_.id && one.settlement->order.amount.minor == row.amount)
      found.push_back(one.settlement);
  return found;
}

void SimPayroll::note_rows_for_rerun() {
  if (job_.state != BulkState::STOPPED) return;
  for (const BulkRow& row : rows_) {
    const bool on_its_way = std::ranges::any_of(portions_, [&](const auto& one) {
      return one.second.first_row <= row.number && row.number <= one.second.last_row;
    });
    if (!on_its_way && payments_of(row).empty()) free_for_rerun_.insert(row.number);
  }
}

std::string SimPayroll::wrong_at_the_end() const {
  if (!ended()) return "the file stayed " + std::string(to_string(job_.state));
  for (const BulkRow& row : rows_) {
    const auto payments = payments_of(row);
    const auto name = "row " + std::to_string(row.number);
    if (payments.size() > 1) return name + " has two payments";
    const bool sent = !payments.empty(), wrong_in_file = !row.errors.empty() && !row.refused;
    if (sent && !row.errors.empty()) return name + " has an error and was sent";
    if (sent && free_for_rerun_.contains(row.number)) return name + " was sent after a re-run could take it";
    if (job_.state == BulkState::STOPPED || wrong_in_file) continue;
    if (!sent && !row.refused) return name + " was forgotten";
    // Only a payment over the operator can fail here.
    if (row.operator_code == in_house && (!sent || payments[0]->status != Status::COMPLETED))
      return name + " was not paid";
  }
  return {};
}
}  // namespace settled::tests
