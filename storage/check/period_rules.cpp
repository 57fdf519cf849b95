#include "storage/check/period_rules.hpp"

#include <algorithm>
#include <map>

namespace settled::period {
namespace {
std::int64_t plus(std::int64_t a, std::int64_t b) {
  expect(!__builtin_add_overflow(a, b, &a));
  return a;
}

std::int64_t negative(std::int64_t amount) {
  expect(amount != INT64_MIN);
  return -amount;
}

bool holds_money(Status status) {
  return status == Status::FUNDS_LOCKED || status == Status::EXECUTING || status == Status::CONFIRMING;
}

constexpr std::pair<std::string_view, Status> steps_with_a_status[] = {
    {"completed", Status::COMPLETED},     {"executing", Status::EXECUTING},
    {"confirming", Status::CONFIRMING},   {"failed", Status::FAILED},
    {"rolled_back", Status::ROLLED_BACK}, {"pending", Status::PENDING},
    {"validating", Status::VALIDATING},   {"funds_locked", Status::FUNDS_LOCKED}};
constexpr std::string_view steps_without_one[] = {"inquired", "waiting",  "compensated", "routed",
                                                  "assessed", "recalled", "returned",    "return_undone",
                                                  "noted",    "stopped",  "dismissed"};
}  // namespace

void AccountSpan::add_entry(std::int64_t number, std::int64_t amount, std::int64_t balance_after) {
  balance = plus(balance, debit_normal(kind) ? amount : negative(amount));
  version = plus(version, 1);
  expect(number == version);         // entries
  expect(balance == balance_after);  // entry chain
}

void AccountSpan::expect_whole() const {
  expect(exists);                   // orphan entry, orphan event, orphan settlement
  expect(version == last_version);  // entries
  expect(balance == last_balance);  // balance
}

void Story::add(std::int64_t seq, std::string_view kind) {
  constexpr std::string_view prefix = "settlement.";
  if (!kind.starts_with(prefix)) return;
  kind.remove_prefix(prefix.size());
  if (std::ranges::count(steps_without_one, kind) > 0) return;
  expect(seq > 0 && seq != first_ && seq != last_);

  std::optional<Status> status;
  for (const auto& [step, after] : steps_with_a_status)
    if (step == kind) status = after;
  if (first_ == 0 || seq < first_) {
    first_ = seq;
    begins_as_ = status;
  }
  if (seq > last_) {
    last_ = seq;
    ends_as_ = status;
  }
  if (status == Status::COMPLETED && (completed_ == 0 || seq < completed_)) completed_ = seq;
}

// settlement events
void Story::expect_to_end_as(Status status) const {
  using enum Status;
  expect(begins_as_ && begins_as_ != FUNDS_LOCKED && begins_as_ != CONFIRMING && begins_as_ != ROLLED_BACK);
  expect(ends_as_ == status);
}

std::int64_t Payment::posting_on(const Uuid& account) const {
  if (account == debit) return plus(amount.minor, payee_pays_fee ? 0 : fee);
  if (account == credit) return plus(payee_pays_fee ? fee : 0, negative(amount.minor));
  if (account == tax_account && tax != 0) return negative(tax);
  expect(account == fee_account && fee != tax);
  return plus(tax, negative(fee));
}

std::int64_t Payment::postings() const {
  expect(!fee_account || posting_on(*fee_account) != 0);
  const int count =
      (posting_on(debit) != 0) + (posting_on(credit) != 0) + fee_account.has_value() + (tax != 0);
  expect(count > 0);
  return count;
}

void Payment::add(const Entry& entry) {
  expect(entry.amount == posting_on(entry.account) &&
         entry.currency == amount.currency);  // settlement entries
  sum_of_entries = plus(sum_of_entries, entry.amount);
  ++entries;
}

void Payment::add(const Hold& hold) {
  // hold, orphan hold
  expect(!is_collection);
  if (holds_money(status))
    expect(hold.state == "held");
  else if (status == Status::COMPLETED)
    expect(hold.state == "posted");
  else
    expect(status == Status::ROLLED_BACK && (hold.state == "released" || hold.state == "expired"));
  expect(hold.amount == amount && hold.debit == debit && hold.credit == credit);  // hold amount
  has_hold = true;
}

void Payment::expect_whole(bool is_booked_here, const AccountSpan& payer, const AccountSpan& payee) const {
  const bool is_completed = status == Status::COMPLETED;
  expect(sum_of_entries == 0);                                           // sum, journal
  expect(entries == (is_completed && is_booked_here ? postings() : 0));  // settlement entries
  expect(has_hold || is_collection || !holds_money(status));             // hold
  expect(refunded == refunds);                                           // refunded
  expect(has_final_time == final_status(status));                        // final time
  expect(!is_netted || (is_completed && !was_sent && payee.kind == AccountKind::vostro));  // netted
  expect(payer.currency == amount.currency && payee.currency == amount.currency);  // orphan settlement
  story.expect_to_end_as(status);
}

// funding entries, orphan funding
void Journal::expect_funding(const Uuid& account, std::int64_t amount) const {
  expect(entries.size() == 2 && std::ranges::count(entries, account, &Entry::account) == 1);
  for (const Entry& entry : entries) expect(std::max(entry.amount, negative(entry.amount)) == amount);
}

void Journal::expect_entry_by_hand(const Uuid& account, std::int64_t debits) const {
  std::int64_t sum = 0;
  for (const Entry& entry : entries) sum = plus(sum, std::max<std::int64_t>(0, entry.amount));
  expect(sum == debits && std::ranges::count(entries, account, &Entry::account) == 1);  // funding entries
}

// compensation entries
void Journal::expect_compensation(const Uuid& id, const Payment& of, std::int64_t amount) const {
  expect(of.compensated_by == id && of.status == Status::COMPLETED && of.amount.minor == amount);
  expect(std::ssize(entries) == of.postings());
  for (const Entry& entry : entries) expect(entry.amount == negative(of.posting_on(entry.account)));
}

void Journal::expect_whole() const {
  expect(exists);  // orphan entry
  std::map<Currency, std::int64_t> sums;
  for (const Entry& entry : entries) sums[entry.currency] = plus(sums[entry.currency], entry.amount);
  for (const auto& [currency, sum] : sums) expect(sum == 0);  // sum, journal
}

}  // namespace settled::period
