#include "ledger/state/risk_book.hpp"

#include "domain/settlements/tries.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
constexpr Micros rules_valid = 1'000'000;

std::pair<SettlementId, Micros> name_in_book(const RiskPayment& payment) {
  return {payment.id, payment.ordered_at};
}

/// A next bank's try has only its own amount, but moves the whole payment.
RiskPayment in_place_of(RiskPayment counted, const RiskPayment& again) {
  counted.at = again.at;
  counted.asker = again.asker;
  return counted;
}

/// It keeps the place of another one, and counts for nobody.
RiskPayment gap_at(Micros at) {
  RiskPayment gap;
  gap.at = at;
  return gap;
}
}  // namespace

RiskBook::RiskBook(std::vector<RiskPayment> recent, std::size_t most) : most_(most) {
  std::ranges::sort(recent, {}, [](const RiskPayment& one) { return std::pair(one.at, one.asker == 0); });
  for (const RiskPayment& payment : recent) keep_again(payment);
}

bool RiskBook::has_rules(const Records& records, Micros now) {
  if (now >= rules_read_at_ && now - rules_read_at_ < rules_valid) return !rules_.empty();
  rules_read_at_ = now;
  const auto found = records.in_force(risk_rule_type.name, now);
  const auto same = [](const Record* record, const RiskRule& rule) {
    return record->name == rule.name && record->version == rule.version;
  };
  if (!std::equal(found.begin(), found.end(), rules_.begin(), rules_.end(), same)) {
    rules_.clear();
    for (const Record* record : found) rules_.push_back(risk_rule_from(*record));
    make_windows();
  }
  return !rules_.empty();
}

void RiskBook::sum_up(const RiskPayment& payment) {
  move_windows(payment.at);
  before_.clear();
  for (const std::size_t window : window_of_)
    before_.push_back(window == no_window ? RiskSums{} : windows_[window].before(payment));
}

RiskVerdict RiskBook::verdict(const RiskPayment& payment, std::int64_t tier,
                              const std::vector<RiskPair>& new_pairs) const {
  const RiskPair pair{payment.payer, payment.payee};
  return assess({.payment = payment,
                 .tier = tier,
                 .new_payee = std::binary_search(new_pairs.begin(), new_pairs.end(), pair),
                 .before = before_},
                rules_);
}

RiskVerdict RiskBook::judge(const RiskPayment& payment, std::int64_t tier) {
  sum_up(payment);
  return verdict(payment, tier, new_pairs_);
}

RiskVerdict RiskBook::try_after(RiskBook& tried, const RiskPayment& payment, std::int64_t tier) {
  sum_up(payment);
  tried.sum_up(payment);
  ensure(before_.size() == tried.before_.size(), "a trial has the rules of the ledger");
  for (std::size_t i = 0; i < before_.size(); ++i) {
    before_[i].payments += tried.before_[i].payments;
    before_[i].total +=
        std::min(tried.before_[i].total, std::numeric_limits<std::int64_t>::max() - before_[i].total);
  }
  return verdict(payment, tier, tried.new_pairs_);
}

void RiskBook::note(const RiskPayment& payment) {
  if (!rules_.empty()) keep(payment);
}

void RiskBook::note_again(const RiskPayment& payment) {
  if (!rules_.empty()) keep_again(payment);
}

void RiskBook::keep(RiskPayment payment) {
  if (payments_.size() >= most_) forget_oldest();
  // The clock may have been set back.
  if (!payments_.empty()) payment.at = std::max(payment.at, payments_.back().at);
  if (payment.ordered_at != 0) numbers_[name_in_book(payment)] = first_ + payments_.size();
  payments_.push_back(payment);
  for (Window& window : windows_) window.add(payment);
}

void RiskBook::keep_again(const RiskPayment& payment) {
  const auto place = place_of(payment);
  if (!place) return keep(payment);
  const RiskPayment again = in_place_of(payments_[*place], payment);
  replace(*place, gap_at(payments_[*place].at));
  keep(again);
}

std::optional<std::size_t> RiskBook::place_of(const RiskPayment& payment) const {
  for (auto at = numbers_.lower_bound(name_in_book(payment));
       at != numbers_.end() && at->first.first == payment.id; ++at) {
    const RiskPayment& counted = payments_[at->second - first_];
    const bool has_the_slice = counted.payee == payment.payee && counted.amount.minor >= payment.amount.minor;
    if (payment.ordered_at == 0 ? has_the_slice : counted.ordered_at == payment.ordered_at)
      return at->second - first_;
  }
  return std::nullopt;
}

void RiskBook::replace(std::size_t place, const RiskPayment& other) {
  for (Window& window : windows_)
    if (first_ + place >= window.oldest) {
      window.take_out(payments_[place]);
      window.add(other);
    }
  payments_[place] = other;
}

void RiskBook::agreed(const Settlement& s) {
  const auto at = numbers_.find({id_of_whole(s), s.created_at});
  if (at == numbers_.end()) return;
  const std::size_t place = at->second - first_;
  RiskPayment for_all = payments_[place];
  for_all.asker = 0;
  replace(place, for_all);
}

RiskVerdict RiskBook::judge_again(const RiskPayment& payment, std::int64_t tier) {
  move_windows(payment.at);
  const auto place = place_of(payment);
  if (!place) return judge(payment, tier);
  const RiskPayment counted = payments_[*place];
  replace(*place, gap_at(counted.at));
  auto found = judge(in_place_of(counted, payment), tier);
  replace(*place, counted);
  return found;
}

bool RiskBook::asks_for_new_payee(const Money& amount) const {
  return std::any_of(rules_.begin(), rules_.end(), [&](const RiskRule& rule) {
    return rule.check == RiskRule::Check::new_payee && rule.window.currency == amount.currency &&
           amount.minor > rule.above;
  });
}

void RiskBook::set_new_pairs(std::vector<RiskPair> pairs) {
  std::sort(pairs.begin(), pairs.end());
  new_pairs_ = std::move(pairs);
}

void RiskBook::make_windows() {
  std::vector<Window> windows;
  window_of_.clear();
  for (const RiskRule& rule : rules_) {
    if (!rule.looks_back()) {
      window_of_.push_back(no_window);
      continue;
    }
    const auto same = [&](const Window& one) { return one.of == rule.window; };
    const auto at = std::find_if(windows.begin(), windows.end(), same);
    window_of_.push_back(static_cast<std::size_t>(at - windows.begin()));
    if (at != windows.end()) continue;
    if (const auto known = std::find_if(windows_.begin(), windows_.end(), same); known != windows_.end()) {
      windows.push_back(std::move(*known));
      continue;
    }
    Window& window = windows.emplace_back(Window{.of = rule.window, .oldest = first_, .sums = {}});
    for (const RiskPayment& payment : payments_) window.add(payment);
  }
  windows_ = std::move(windows);
  if (!rules_.empty()) return;
  first_ += payments_.size();
  payments_.clear();
  numbers_.clear();
}

void RiskBook::move_windows(Micros now) {
  for (Window& window : windows_)
    for (; window.oldest < first_ + payments_.size(); ++window.oldest) {
      const RiskPayment& payment = payments_[window.oldest - first_];
      if (payment.at > now - window.of.length) break;
      window.take_out(payment);
    }
  while (!payments_.empty() && payments_.front().at <= now - risk_window_max) forget_oldest();
}

void RiskBook::forget_oldest() {
  for (Window& window : windows_)
    if (window.oldest == first_) {
      window.take_out(payments_.front());
      ++window.oldest;
    }
  numbers_.erase(name_in_book(payments_.front()));
  payments_.pop_front();
  ++first_;
}

void RiskBook::Window::add(const RiskPayment& payment) {
  const auto party = party_in(of, payment);
  if (!party) return;
  Sum& sum = sums[*party];
  ++sum.payments;
  sum.total += payment.amount.minor;
}

void RiskBook::Window::take_out(const RiskPayment& payment) {
  const auto party = party_in(of, payment);
  if (!party) return;
  const auto at = sums.find(*party);
  ensure(at != sums.end(), "a payment that leaves a window was in it");
  at->second.total -= payment.amount.minor;
  if (--at->second.payments == 0) sums.erase(at);
}

RiskSums RiskBook::Window::before(const RiskPayment& payment) const {
  auto party = party_in(of, payment);
  if (!party) return {};
  Sum all;
  const auto add_that_of = [&](std::uint64_t asker) {
    party->asker = asker;
    if (const auto at = sums.find(*party); at != sums.end())
      all = {all.payments + at->second.payments, all.total + at->second.total};
  };
  add_that_of(0);
  if (payment.asker != 0) add_that_of(payment.asker);
  constexpr Wide most = std::numeric_limits<std::int64_t>::max();
  return {all.payments, static_cast<std::int64_t>(std::min(all.total, most))};
}
}  // namespace settled
