// Our files: how they are written, and how they reach the bank once.
#include "connectors/bank_files/file_sender.hpp"
#include "domain/settlements/tries.hpp"
#include "security/digest.hpp"
#include "telemetry/failpoint.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/encoding/hex.hpp"

#include <algorithm>

namespace settled {
namespace {

/// So long a bank that refuses duplicates must remember a file.
constexpr Micros resend_within = micros(std::chrono::hours(24));
/// So long a full file waits for the ledger to record that its newest payments are accepted.
constexpr Micros accepted_within = 10 * one_second;

/// It has the form of a reference, but no statement must take it for one.
std::string message_id_of(BankFileId id) { return reference_text(id.uuid).replace(0, 2, "SF"); }

BankFile in_state(BankFile file, FileState state) {
  file.state = state;
  return file;
}

}  // namespace

BankFileStore::NewFile FileSender::new_file(const FileHead& head, BankFileId id, WrittenFile written) const {
  const std::string format = written.format;
  auto [name, bytes] = channel_->ready_to_send(head, std::move(written));
  BankFile file{.id = id,
                .connector = channel_->connector,
                .format = format,
                .name = std::move(name),
                .message_id = head.message_id,
                .sha256 = hex_of(sha256(bytes)),
                .size = static_cast<std::int64_t>(bytes.size()),
                .created_at = head.at};
  return {.file = std::move(file), .bytes = std::move(bytes)};
}

void FileSender::write_file(std::span<const SettlementPtr> payments) {
  const BankFileId id{links_.ids()};
  const FileHead head{message_id_of(id), links_.clock()};
  auto written = channel_->format->write(head, payments);
  // Their total is too large, or the settings have changed since one of them was accepted.
  if (!written && payments.size() > 1) {
    write_file(payments.first(payments.size() / 2));
    return write_file(payments.subspan(payments.size() / 2));
  }
  if (!written) return bar({withdrawn_payment(payments.front(), {}, written.refusal())});
  auto fresh = new_file(head, id, std::move(*written));
  fresh.payments = payments;
  fresh.file.payments = static_cast<std::int64_t>(payments.size());
  failpoint("before_file_commit");
  if (!cannot_deliver_) delivery_.hurry();
  store_->add(fresh);
  failpoint("after_file_commit");
  std::vector<FiledPayment> filed;
  filed.reserve(payments.size());
  for (const SettlementPtr& one : payments) filed.push_back({one, id});
  queue().learn(filed);
}

std::vector<SettlementPtr> FileSender::sort_out(const std::vector<SettlementPtr>& payments) {
  using Fit = BankFileStore::Fit;
  const auto fit = store_->fit_for_a_file(payments);
  bool is_awaited = false;
  std::vector<SettlementPtr> ready;
  std::vector<FiledPayment> barred;
  for (std::size_t i = 0; i < payments.size(); ++i) {
    const SettlementPtr& one = payments[i];
    switch (fit[i].fit) {
      case Fit::ready:
        ready.push_back(one);
        break;
      case Fit::not_yet:
        is_awaited = is_awaited || links_.clock() - one->last_sent_at < accepted_within;
        break;
      case Fit::never:
        queue().forget(one);
        break;
      case Fit::on_a_statement:
        barred.push_back({.settlement = one, .status = FiledStatus::lost});
        break;
      case Fit::stopped:
        barred.push_back(withdrawn_payment(one, {}, refusal_of(fit[i].stopped)));
        break;
    }
  }
  bar(barred);
  // Left behind by its full file, the last payment of a payroll would wait alone for the next one.
  if (is_awaited && payments.size() == rules().gathering.payments_max) ready.clear();
  return ready;
}

void FileSender::give_up_unsigned(std::span<const SettlementPtr> payments, const std::string& why) {
  const Refusal expired{Errc::expired, "", say_bank_file("not_signed_in_time", channel_->connector, why)};
  const Micros old = links_.clock() - micros(rules().gathering.wait + rules().give_up_after);
  std::vector<FiledPayment> given_up;
  for (const SettlementPtr& one : payments)
    if (one->last_sent_at <= old) given_up.push_back(withdrawn_payment(one, {}, expired));
  bar(given_up);
}

void FileSender::write_due_files() {
  const Micros until = links_.steady() + turn;
  for (const auto& payments : queue().due(rules().gathering)) {
    const auto ready = sort_out(payments);
    const auto size = channel_->format->goes_alone(payments.front()->order) ? 1 : ready.size();
    for (std::size_t at = 0; at < ready.size(); at += size) {
      try {
        write_file(std::span(ready).subspan(at, size));
      } catch (const SecurityError& failure) {
        give_up_unsigned(std::span(ready).subspan(at), failure.what());
        throw;
      }
      if (links_.steady() > until) return;
    }
  }
}

void FileSender::write_follow_ups() {
  const FollowUps* format = channel_->format->follow_ups();
  if (!format || cannot_deliver_) return;
  const auto add = [this](BankFileId about, const std::optional<Recall>& recall, const auto& write) {
    const BankFileId id{links_.ids()};
    const FileHead head{message_id_of(id), links_.clock()};
    auto fresh = new_file(head, id, write(head));
    fresh.about = about;
    fresh.recall = recall;
    store_->add(fresh);
    delivery_.hurry();
  };
  for (const Recall& recall : store_->recalls()) {
    const FiledPayment payment = store_->payments({recall.reference}).at(0);
    add(payment.file, recall, [&](const FileHead& head) {
      return format->recall(head, store_->file(payment.file), payment.settlement, recall.code);
    });
  }
  if (rules().ask_after.count() == 0) return;
  for (const BankFile& file : store_->unanswered(links_.clock() - micros(rules().ask_after))) {
    std::vector<SettlementPtr> open;
    for (const FiledPayment& one : store_->payments_of(file.id))
      if (!has_verdict(one.status) && !final_status(one.settlement->status)) open.push_back(one.settlement);
    if (!open.empty())
      add(file.id, std::nullopt, [&](const FileHead& head) { return format->question(head, file, open); });
  }
}

void FileSender::move(BankFile& file, BankFile after) {
  if (after.state == FileState::delivered) after.delivered_at = links_.clock();
  store_->change(file, after, {});
  file = std::move(after);
}

void FileSender::publish(BankFile& file, const std::string& bytes, bool is_new_copy) {
  const BankFile before = file;
  const Micros began = links_.steady();
  if (is_new_copy) transport().stage(file.name, bytes);
  failpoint("after_file_staged");
  BankFile leaving = in_state(file, FileState::in_doubt);
  leaving.uploads += is_new_copy ? 1 : 0;
  leaving.address = channel_->address;
  if (must_not_leave(file)) return take_apart(file);
  move(file, std::move(leaving));
  // People may have stopped a payment between the question and the mark.
  if (must_not_leave(file)) {
    move(file, before);
    return take_apart(file);
  }
  failpoint("before_file_publish");
  polling_.hurry();
  try {
    if (is_new_copy)
      transport().publish(file.name, bytes);
    else
      transport().publish_staged(file.name, bytes);
  } catch (const TransportFailure& failure) {
    if (failure.nothing_left) move(file, before);
    throw;
  }
  failpoint("after_file_publish");
  move(file, in_state(file, FileState::delivered));
  channel_->on_call({.connector = channel_->connector,
                     .operation = "upload",
                     .reference = file.message_id,
                     .outcome = Outcome::accepted,
                     .duration = std::chrono::microseconds(links_.steady() - began)});
}

void FileSender::take_apart(BankFile& file) {
  if (file.state != FileState::written) return;
  const auto payments = store_->payments_of(file.id);
  store_->dissolve(file);
  file.state = FileState::withdrawn;
  for (const FiledPayment& one : payments) queue().forget(one.settlement);
  links_.wake(payments);
}

void FileSender::deliver(BankFile& file) {
  if (file.state == FileState::written) return publish(file, store_->bytes_of(file), true);
  // A question or a recall moves no money.
  const bool harmless = file.payments == 0;
  if (file.address != channel_->address && !harmless) return;
  const auto trace = transport().trace_of(file.name, static_cast<std::uint64_t>(file.size));
  if (trace == FileTransport::Trace::published) return move(file, in_state(file, FileState::delivered));
  if (!harmless && (links_.clock() - file.created_at > resend_within || must_not_leave(file))) return;
  if (harmless || rules().refuses_duplicates) return publish(file, store_->bytes_of(file), true);
  if (trace == FileTransport::Trace::staged && rules().atomic_rename && file.uploads == 1)
    publish(file, store_->bytes_of(file), false);
}

void FileSender::give_up_old(const std::vector<BankFile>& files, const TransportFailure& failure) {
  const Refusal why{Errc::expired, "", say_bank_file("not_delivered", channel_->connector, failure.what())};
  for (const BankFile& file : files) {
    if (file.state != FileState::written || file.payments == 0 ||
        links_.clock() - file.created_at < micros(rules().give_up_after))
      continue;
    auto payments = store_->payments_of(file.id);
    for (FiledPayment& one : payments) one = withdrawn_payment(one.settlement, file.id, why);
    BankFile withdrawn = in_state(file, FileState::withdrawn);
    withdrawn.problem = why.detail;
    store_->change(file, withdrawn, payments);
    tell(payments);
  }
}

void FileSender::give_up_follow_up(BankFile& file, const TransportFailure& failure) {
  if (links_.clock() - file.created_at < micros(rules().give_up_after)) return;
  BankFile refused = in_state(file, FileState::withdrawn);
  refused.problem = say_bank_file("follow_up_refused", channel_->connector, failure.what());
  // A question is asked again by itself. For a recall, people must call the bank.
  if (is_recall(file)) links_.announce(*channel_, refused, {refused.problem});
  move(file, std::move(refused));
}

void FileSender::note_doubts(const std::vector<BankFile>& files) {
  std::set<BankFileId> doubts;
  for (const BankFile& file : files)
    if (file.state == FileState::in_doubt) doubts.insert(file.id);
  queue().set_doubts(doubts, rules().verdict_within);
  std::vector<BankFileId> changed;
  std::ranges::set_symmetric_difference(doubts, doubts_, std::back_inserter(changed));
  doubts_ = std::move(doubts);
  for (const BankFileId id : changed) tell(store_->payments_of(id));
}

void FileSender::deliver_all() {
  auto files = store_->undelivered();
  // The restored backup may not know that they have left.
  for (BankFile& file : files)
    if (links_.recovering() && file.state == FileState::written)
      move(file, in_state(file, FileState::in_doubt));
  // Old doubts must not keep new files waiting.
  std::stable_partition(files.begin(), files.end(),
                        [](const BankFile& file) { return file.state == FileState::written; });
  const Micros until = links_.steady() + turn;
  try {
    for (BankFile& file : files) {
      if (links_.sends_stopped()) break;
      const bool is_new = file.state == FileState::written;
      try {
        deliver(file);
      } catch (const TransportFailure& failure) {
        // A bank that refuses a question or a second copy still takes payments.
        if (failure.cause != TransportFailure::Cause::file || (is_new && file.payments > 0)) throw;
        if (file.payments == 0) give_up_follow_up(file, failure);
      }
      if (!is_new || links_.steady() <= until) continue;
      delivery_.hurry();
      break;
    }
  } catch (const TransportFailure& failure) {
    if (failure.cause == TransportFailure::Cause::line) give_up_old(files, failure);
    note_doubts(files);
    throw;
  }
  note_doubts(files);
}
}  // namespace settled
