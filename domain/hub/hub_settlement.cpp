#include "domain/hub/hub_settlement.hpp"

#include "domain/hub/hub_amount.hpp"
#include "text/catalogue/banks/hub.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <tuple>

namespace settled {
namespace {
constexpr std::array<std::string_view, 7> hub_states{"PENDING_SETTLEMENT",
                                                     "PS_TRANSFERS_RECORDED",
                                                     "PS_TRANSFERS_RESERVED",
                                                     "PS_TRANSFERS_COMMITTED",
                                                     "SETTLING",
                                                     "SETTLED",
                                                     "ABORTED"};
constexpr std::array<std::string_view, 3> directions{"", "paid", "received"};
constexpr std::array<std::string_view, 3> verdicts{"unverified", "accepted", "refused"};
constexpr std::array<std::string_view, 4> quorums{"all", "net_debtors", "amount", "notice_and_evidence"};

struct Hop {
  HubState from, to;
};
/// A settlement in `from` lets its accounts go to `to`, and to no other state.
constexpr std::array<Hop, 5> hops{{
    {HubState::PENDING_SETTLEMENT, HubState::PS_TRANSFERS_RECORDED},
    {HubState::PS_TRANSFERS_RECORDED, HubState::PS_TRANSFERS_RESERVED},
    {HubState::PS_TRANSFERS_RESERVED, HubState::PS_TRANSFERS_COMMITTED},
    {HubState::PS_TRANSFERS_COMMITTED, HubState::SETTLED},
    {HubState::SETTLING, HubState::SETTLED},
}};

std::int64_t size_of(const Money& money) { return money.minor < 0 ? -money.minor : money.minor; }

/// A participant may have several accounts in one currency. It settles their sum.
std::vector<HubDue> dues_of(const HubSettlement& settlement) {
  std::map<std::pair<std::string, Currency>, HubAmount> sums;
  for (const HubAccount& one : settlement.accounts) {
    if (one.unknown) continue;
    const HubAmount net{one.net, one.rest};
    const auto [at, first] = sums.try_emplace({one.name, one.net.currency}, net);
    if (!first) at->second = at->second + net;
  }
  std::vector<HubDue> dues;
  for (const auto& [whose, sum] : sums)
    dues.push_back({.participant = whose.first,
                    .net = sum.money,
                    .reference = {},
                    .by_itself = sum.money.minor == 0,
                    .rest = sum.rest});
  return dues;
}

std::vector<HubAccount> due_in_unknown_currency(const HubSettlement& settlement) {
  std::vector<HubAccount> all;
  std::copy_if(settlement.accounts.begin(), settlement.accounts.end(), std::back_inserter(all),
               [](const HubAccount& one) { return one.unknown && one.unknown->amount != "0"; });
  return all;
}

const HubNotice* accepted(const std::vector<HubNotice>& notices, const std::string& participant,
                          Currency currency) {
  const auto at = std::find_if(notices.begin(), notices.end(), [&](const HubNotice& one) {
    return one.verdict == HubVerdict::accepted && one.participant == participant &&
           one.amount.currency == currency;
  });
  return at == notices.end() ? nullptr : &*at;
}

/// Have those who notified settled this share of the money, in this currency?
bool has_share(const std::vector<HubDue>& dues, Currency currency, int percent) {
  std::int64_t all = 0, notified = 0;
  for (const HubDue& due : dues) {
    if (due.net.currency != currency) continue;
    all = must_add(all, size_of(due.net));
    if (due.notified_at != 0) notified = must_add(notified, size_of(due.net));
  }
  // The share of `all`, rounded up, without a product that could overflow.
  return notified >= all / 100 * percent + (all % 100 * percent + 99) / 100;
}

bool waits_for(const HubDue& due, const std::vector<HubDue>& dues, const HubPolicy& policy,
               const HubNotice* notice) {
  if (due.by_itself) return false;
  const bool notified = notice != nullptr;
  switch (policy.quorum) {
    case HubQuorum::all:
      return !notified;
    case HubQuorum::net_debtors:
      return !notified && due.net.minor > 0;
    case HubQuorum::amount:
      return !notified && !has_share(dues, due.net.currency, policy.percent);
    case HubQuorum::notice_and_evidence:
      return !notified || !notice->evidence;
  }
  return true;
}

Refusal mismatch(std::string field, Text detail, Text allowed) {
  return {Errc::hub_mismatch, std::move(field), std::move(detail), std::move(allowed)};
}

Refusal check_amount(const HubDue& due, const Money& given) {
  const Currency currency = due.net.currency;
  const HubAmount size{{size_of(due.net), currency}, due.net.minor < 0 ? -due.rest : due.rest};
  const auto nearest = size.money.minor, other = other_rounding(size);
  if (given.minor == nearest || given.minor == other) return {};
  const auto at_hub = due.rest == 0 ? format_for_people(nearest, currency)
                                    : format_exactly(size) + ' ' + std::string(currency.code());
  auto allowed = format_amount(nearest, currency);
  if (other != nearest && other > 0) allowed += ", " + format_amount(other, currency);
  return mismatch(
      "/amount", say_hub("hub_has_amount", at_hub, due.participant, format_for_people(given.minor, currency)),
      verbatim(std::move(allowed)));
}
}  // namespace

std::string_view to_string(HubState state) { return hub_states.at(static_cast<std::size_t>(state)); }
std::optional<HubState> hub_state_from(std::string_view text) { return named<HubState>(hub_states, text); }
std::string_view to_string(HubDirection direction) {
  return directions.at(static_cast<std::size_t>(direction));
}
std::optional<HubDirection> hub_direction_from(std::string_view text) {
  return named<HubDirection>(directions, text);
}
std::string_view to_string(HubVerdict verdict) { return verdicts.at(static_cast<std::size_t>(verdict)); }
std::optional<HubVerdict> hub_verdict_from(std::string_view text) {
  return named<HubVerdict>(verdicts, text);
}
std::string_view to_string(HubQuorum quorum) { return quorums.at(static_cast<std::size_t>(quorum)); }

bool repeats(const HubNotice& first, const HubNotice& second) {
  return std::tie(first.settlement, first.amount.minor, first.amount.currency, first.direction) ==
         std::tie(second.settlement, second.amount.minor, second.amount.currency, second.direction);
}

const HubNotice* standing_notice(const std::vector<HubNotice>& all, const HubNotice& asked) {
  const auto at = std::find_if(all.begin(), all.end(), [&](const HubNotice& one) {
    return one.participant == asked.participant && one.reference == asked.reference &&
           one.verdict != HubVerdict::refused;
  });
  return at == all.end() ? nullptr : &*at;
}

bool refused_before(const std::vector<HubNotice>& all, const HubNotice& asked) {
  return std::any_of(all.begin(), all.end(), [&](const HubNotice& one) {
    return one.verdict == HubVerdict::refused && one.participant == asked.participant &&
           one.reference == asked.reference && repeats(one, asked);
  });
}

Refusal reference_taken(const HubNotice& before) {
  return {Errc::idempotency_mismatch, "/reference",
          say_hub("reference_of_other_notice", before.participant,
                  format_for_people(before.amount.minor, before.amount.currency), before.settlement),
          say_hub("new_reference")};
}

Refusal check_notice(const HubSettlement& settlement, const std::vector<HubNotice>& earlier,
                     const HubNotice& notice) {
  const auto& who = notice.participant;
  if (settlement.state == HubState::ABORTED)
    return mismatch(input::subject, say_hub("hub_settlement_aborted", settlement.id),
                    say_hub("open_hub_settlement"));
  std::string currencies;
  const HubDue* due = nullptr;
  const auto dues = dues_of(settlement);
  for (const HubDue& one : dues) {
    if (one.participant != who) continue;
    currencies.append(currencies.empty() ? "" : ", ").append(one.net.currency.code());
    if (one.net.currency == notice.amount.currency) due = &one;
  }
  if (currencies.empty())
    return mismatch("/participantId", say_hub("not_in_hub_settlement", who, settlement.id),
                    say_hub("hub_participant"));
  if (!due)
    return mismatch("/currency", say_hub("nothing_due_in", who, notice.amount.currency.code()),
                    verbatim(std::move(currencies)));
  if (due->by_itself)
    return mismatch("/amount", say_hub("nothing_due", who, notice.amount.currency.code()),
                    say_hub("no_notice_needed"));
  const bool pays = due->net.minor > 0;
  if (notice.direction != HubDirection::not_said && (notice.direction == HubDirection::paid) != pays)
    return mismatch("/type", pays ? say_hub("hub_has_payer", who) : say_hub("hub_has_payee", who),
                    verbatim(std::string(to_string(pays ? HubDirection::paid : HubDirection::received))));
  if (auto wrong = check_amount(*due, notice.amount); wrong.code != Errc::ok) return wrong;
  if (const auto* before = accepted(earlier, who, notice.amount.currency))
    return mismatch("/reference",
                    say_hub("notified_already", who, notice.amount.currency.code(), before->reference),
                    say_hub("no_second_notice"));
  return {};
}

HubProgress progress_of(const HubSettlement& settlement, const std::vector<HubNotice>& notices,
                        const HubPolicy& policy) {
  HubProgress progress{.dues = dues_of(settlement), .need_a_person = due_in_unknown_currency(settlement)};
  auto& dues = progress.dues;
  for (HubDue& due : dues)
    if (const auto* notice = accepted(notices, due.participant, due.net.currency)) {
      due.notified_at = notice->at;
      due.reference = notice->reference;
    }
  for (HubDue& due : dues)
    due.missing = waits_for(due, dues, policy, accepted(notices, due.participant, due.net.currency));
  progress.quorum = !settlement.accounts.empty() && progress.need_a_person.empty() &&
                    std::none_of(dues.begin(), dues.end(), [](const HubDue& due) { return due.missing; });
  return progress;
}

std::string why_a_person_is_needed(const HubSettlement& settlement) {
  std::string why;
  if (is_final(settlement.state)) return why;
  for (const HubAccount& one : due_in_unknown_currency(settlement)) {
    const auto money = one.unknown.value_or(UnknownMoney{});
    why.append(why.empty() ? "" : " ")
        .append(say_hub("hub_unknown_currency", one.id, one.name, money.amount, money.currency).in(Lang::en));
  }
  return why;
}

std::optional<HubStep> next_step(const HubSettlement& settlement, const std::vector<HubNotice>& notices) {
  const auto hop =
      std::find_if(hops.begin(), hops.end(), [&](const Hop& one) { return one.from == settlement.state; });
  if (hop == hops.end()) return std::nullopt;
  HubStep step{.settlement = settlement.id, .to = hop->to, .accounts = {}};
  for (const HubAccount& account : settlement.accounts) {
    if (account.state == hop->to) continue;
    const auto* notice = account.unknown ? nullptr : accepted(notices, account.name, account.net.currency);
    step.accounts.push_back(
        {.id = account.id, .participant = account.participant, .reference = notice ? notice->reference : ""});
  }
  return step;
}

Micros cut_off_of(const HubCase& one, const HubPolicy& policy) {
  if (one.hub.created_at == 0) return 0;
  return one.hub.created_at + std::chrono::microseconds(policy.notice_within).count();
}
}  // namespace settled
