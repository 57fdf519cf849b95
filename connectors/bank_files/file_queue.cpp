#include "connectors/bank_files/file_queue.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {

RailAnswer queue_answer(Outcome outcome, std::string code, std::string detail = {}) {
  return {.outcome = outcome, .code = std::move(code), .detail = std::move(detail), .reached = Reached::bank};
}

RailAnswer waits_for_a_file() { return queue_answer(Outcome::accepted, "queued"); }

}  // namespace

FileQueue::Batch FileQueue::batch_of(const Settlement& s) {
  return {s.credit_account, s.order.payer.id.id, s.order.flow,
          s.order.method,   s.order.priority,    s.value_date};
}

bool FileQueue::is_gathered(const Settlement& payment) const {
  return std::ranges::any_of(gathered_, [&](const auto& batch) { return batch.second.contains(payment.id); });
}

void FileQueue::gather(const SettlementPtr& payment) {
  if (!is_gathered(payment)) gathered_[batch_of(payment)].emplace(payment->id, Waiting{payment, steady_()});
}

void FileQueue::ungather(const Settlement& payment) {
  for (auto at = gathered_.begin(); at != gathered_.end(); ++at) {
    if (at->second.erase(payment.id) == 0) continue;
    if (at->second.empty()) gathered_.erase(at);
    return;
  }
}

RailAnswer FileQueue::take(const SettlementPtr& payment) {
  const std::lock_guard lock(mutex_);
  if (trouble_) return *trouble_;
  gather(payment);
  return waits_for_a_file();
}

RailAnswer FileQueue::answer_of(const FiledPayment& filed, const Settlement& payment) const {
  RailAnswer answer = queue_answer(Outcome::rejected, filed.code);
  answer.bank_reference = filed.bank_reference;
  switch (filed.status) {
    case FiledStatus::paid:
      answer.outcome = Outcome::completed;
      break;
    case FiledStatus::rejected:
      break;
    case FiledStatus::withdrawn:
      answer.withdrawn =
          std::make_shared<const Refusal>(Refusal{errc_from(filed.code).value_or(Errc::internal), "",
                                                  Text::from_stored(filed.words).value_or(Text())});
      answer.try_elsewhere =
          answer.withdrawn->code != Errc::cancelled && answer.withdrawn->code != Errc::blocked_party;
      break;
    case FiledStatus::disputed:  // the ledger opens a break for the answer that it does not have
      if (payment.status == Status::ROLLED_BACK) answer.outcome = Outcome::completed;
      if (!final_status(payment.status))
        return queue_answer(Outcome::unknown, "disputed", "the bank has both paid and refused it");
      break;
    case FiledStatus::doubted:
      answer.outcome = Outcome::unknown;
      answer.detail = doubt_in_words(filed.code).in(Lang::en);
      answer.needs_people = true;
      break;
    case FiledStatus::lost:
      return queue_answer(payment.accepted_at == 0 ? Outcome::accepted : Outcome::unknown, "restored",
                          "the restored backup may lack its file");
    case FiledStatus::filed:
    case FiledStatus::accepted:
      if (doubts_.contains(filed.file) && filed.status == FiledStatus::filed)
        return queue_answer(Outcome::unknown, "file_in_doubt",
                            filed.file.text() + " may have reached the bank");
      if (wall_() - time_of_id(filed.file.uuid) > micros(verdict_within_))
        return queue_answer(Outcome::unknown, "no_verdict",
                            "the bank has not ended its payment in " + filed.file.text());
      answer.outcome = Outcome::accepted;
  }
  return answer;
}

std::optional<RailAnswer> FileQueue::known_of(const Settlement& payment) {
  const auto copy = copies_.find(payment.id);
  if (copy == copies_.end() && !is_gathered(payment)) return std::nullopt;
  RailAnswer answer = copy == copies_.end() ? waits_for_a_file() : answer_of(copy->second.filed, payment);
  answer.remembered = trouble_.has_value();
  if (answer.outcome == Outcome::completed || answer.outcome == Outcome::rejected) copies_.erase(copy);
  return answer;
}

void FileQueue::inquire(const SettlementPtr& payment, Connector::Done done) {
  std::unique_lock lock(mutex_);
  auto answer = known_of(payment);
  if (!answer) return requests_.inquiries.push_back({payment, std::move(done)});
  lock.unlock();
  done(std::move(*answer));
}

void FileQueue::answer(const Inquiry& inquiry, const FiledPayment* stored) {
  const Settlement& s = inquiry.payment;
  std::unique_lock lock(mutex_);
  // Only this kind of connector accepts a payment without a reference of the bank. So no former one of its
  // name has it.
  if (!stored && s.status == Status::CONFIRMING && s.accepted_at != 0 && s.bank_reference.empty())
    gather(inquiry.payment);
  RailAnswer answer = stored           ? answer_of(*stored, s)
                      : is_gathered(s) ? waits_for_a_file()
                                       : queue_answer(Outcome::not_found, "in_no_file");
  answer.remembered = trouble_.has_value();
  lock.unlock();
  inquiry.done(std::move(answer));
}

void FileQueue::check(Connector::Done done) {
  const std::lock_guard lock(mutex_);
  requests_.checks.push_back(std::move(done));
}

bool FileQueue::withdraw(const SettlementPtr& payment, const Refusal& why) {
  const std::lock_guard lock(mutex_);
  if (!is_gathered(payment)) return false;
  requests_.withdrawals.push_back(withdrawn_payment(payment, {}, why));
  return true;
}

FileQueue::Requests FileQueue::take_requests() {
  const std::lock_guard lock(mutex_);
  return std::exchange(requests_, {});
}

std::vector<std::vector<SettlementPtr>> FileQueue::due(const Gathering& rule) const {
  const auto cannot_wait = [old = steady_() - micros(rule.wait),
                            near = wall_() + micros(rule.before_cut_off)](const Waiting& one) {
    const Settlement& s = one.payment;
    return one.since <= old || s.order.priority == Priority::URGENT ||
           (s.next_cut_off != 0 && s.next_cut_off <= near);
  };
  std::vector<std::vector<SettlementPtr>> files;
  const std::lock_guard lock(mutex_);
  for (const auto& [batch, waiting] : gathered_) {
    std::vector<SettlementPtr> next;
    bool pressed = false;
    for (const auto& [id, one] : waiting) {
      next.push_back(one.payment);
      pressed = pressed || cannot_wait(one);
      if (next.size() < rule.payments_max) continue;
      files.push_back(std::exchange(next, {}));
      pressed = false;
    }
    if (pressed) files.push_back(std::move(next));
  }
  return files;
}

void FileQueue::learn(const std::vector<FiledPayment>& payments) {
  const Micros now = steady_();
  const std::lock_guard lock(mutex_);
  for (const FiledPayment& one : payments) {
    ungather(one.settlement);
    // The ledger has the settlement, and a second one for each payment would double the memory.
    copies_.insert_or_assign(one.settlement->id, Copy{one, now}).first->second.filed.settlement = {};
  }
}

void FileQueue::forget(const Settlement& payment) {
  const std::lock_guard lock(mutex_);
  ungather(payment);
  copies_.erase(payment.id);
}

void FileQueue::forget_copies(std::chrono::seconds older_than) {
  const std::lock_guard lock(mutex_);
  std::erase_if(
      copies_, [old = steady_() - micros(older_than)](const auto& one) { return one.second.made_at <= old; });
}

void FileQueue::set_doubts(std::set<BankFileId> files, std::chrono::seconds verdict_within) {
  const std::lock_guard lock(mutex_);
  doubts_ = std::move(files);
  verdict_within_ = verdict_within;
}

void FileQueue::set_trouble(std::optional<RailAnswer> trouble) {
  const std::lock_guard lock(mutex_);
  trouble_ = std::move(trouble);
}
}  // namespace settled
