#include "ledger/checks/on_behalf.hpp"

#include "domain/access/mandate.hpp"
#include "domain/access/team.hpp"
#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/controls.hpp"

#include <algorithm>

namespace settled {

bool OnBehalf::may_be_one_person(const Caller& caller) const {
  return settings_.two_people && !caller.is_house_system && !mutant("one_person_pays_out_wallets");
}

// The house's systems are the only way in for a bank that has no clients of its own.
bool OnBehalf::speaks_for_bank(const Caller& caller, std::string_view bic) const {
  return may_be_one_person(caller) ||
         std::ranges::any_of(participants_, [&](const Participant& one) { return one_bank(one.bic, bic); });
}

std::string OnBehalf::in_whose_name(const Caller& caller, const Settlement& s) const {
  if (!caller.participant.empty() || caller.seconded) return {};
  const SettlementOrder& order = s.order;
  const AccountRow* payer = core_.accounts().find(s.debit_account);
  if (!payer) return {};
  if (payer->kind == AccountKind::wallet) {
    const std::string owner(core_.accounts().owner(payer));
    return owner.empty() && may_be_one_person(caller) ? payer->phone().masked() : owner;
  }
  if (among_banks(order)) return speaks_for_bank(caller, order.payer.bank) ? order.payer.bank : std::string();
  return payer->kind == AccountKind::vostro ? payer->bank() : std::string();
}

std::optional<DailySums::Limit> OnBehalf::on_behalf_limit(const Caller& caller, Currency currency) const {
  if (const auto own = mandated(records_.records(), caller.client, currency, settings_.clock()))
    return DailySums::Limit{caller.client, DailySums::on_behalf, *own};
  const auto most = settings_.on_behalf_max(currency);
  if (most == largest_balance) return std::nullopt;
  return DailySums::Limit{caller.counts_for(), DailySums::on_behalf, most};
}

Text OnBehalf::beyond_daily_sum(const Caller& caller, const std::string& whose, const Money& amount) const {
  const auto limit = on_behalf_limit(caller, amount.currency);
  if (!limit) return {};
  const auto left = sums_.left(*limit, amount.currency, settings_.clock());
  if (amount.minor <= left) return {};
  return say_control("beyond_daily_sum", caller.client, whose, format_for_people(left, amount.currency));
}

void OnBehalf::count_on_behalf(const Caller& caller, const Money& amount, LedgerBatch& batch) {
  if (const auto limit = on_behalf_limit(caller, amount.currency))
    sums_.add(*limit, amount, settings_.clock(), batch);
}

std::string OnBehalf::whose_beneficiary_changes(const Caller& caller, const Settlement& replay,
                                                const Settlement& dead) const {
  if (!settings_.two_people || !caller.participant.empty() || !is_slice(replay.order) || !dead.id) return {};
  const AccountRow& payer = core_.accounts().at(replay.debit_account);
  const auto whose =
      payer.kind == AccountKind::vostro ? payer.bank() : std::string(core_.accounts().owner(&payer));
  const auto beneficiary_of = [](const SettlementOrder& order) {
    return std::tie(order.payee.id, order.payee.bank, order.payee.name, order.payout.clearing_number);
  };
  return beneficiary_of(replay.order) == beneficiary_of(dead.order) ? "" : whose;
}

std::optional<DailySums::Limit> OnBehalf::own_limit(const Caller& caller, const Settlement& s) const {
  if (caller.participant.empty() || collects(s.order)) return std::nullopt;
  const auto most =
      without_second_person(records_.records(), caller.participant, s.order.amount.currency, s.created_at);
  // Once there is a rule, a currency that it does not list has the limit 0.
  if (!most && !has_second_person(records_.records(), caller.participant, s.created_at)) return std::nullopt;
  return DailySums::Limit{caller.participant, DailySums::own, most.value_or(0)};
}

bool OnBehalf::is_beyond(const DailySums::Limit& limit, const Money& amount) const {
  return amount.minor > sums_.left(limit, amount.currency, settings_.clock());
}

void OnBehalf::count(const DailySums::Limit& limit, const Money& amount, LedgerBatch& batch) {
  sums_.add(limit, amount, settings_.clock(), batch);
}

RecordsFound OnBehalf::record_notice(const RecordNotice& request, LedgerBatch& batch) {
  const HubNotice& notice = request.notice;
  const Micros now = settings_.clock();
  const ChangeRecord change{.caller = request.caller,
                            .kind = std::string(notice_type.name),
                            .name = record_name_of(notice),
                            .value = value_of(notice),
                            .reason = {}};
  const Records& records = records_.records();
  const auto same = [&](const Record* known) { return known && known->value == change.value; };
  if (!on_behalf_limit(request.caller, notice.amount.currency)) return {};
  if (same(records.in_force(change.kind, change.name, now)) ||
      same(records.proposed(change.kind, change.name)))
    return records_.read({change.kind, change.name});
  if (auto why = beyond_daily_sum(request.caller, notice.participant, notice.amount); !why.empty()) {
    if (!request.caller.person)
      return {.records = {},
              .refusals = {
                  {Errc::forbidden, input::participantId, std::move(why), say_control("person_or_mandate")}}};
    return records_.change(change, now, core_, batch);
  }

  // From here on it cannot fail.
  count_on_behalf(request.caller, notice.amount, batch);
  return records_.change_alone(change, notice_type.changed_event, now, core_, batch);
}
}  // namespace settled
