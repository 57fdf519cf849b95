#include "runtime/money_figures.hpp"

namespace settled {

double major_units(const Money& money) {
  double value = static_cast<double>(money.minor);
  for (int i = 0; i < money.currency.exponent(); ++i) value /= 10;
  return value;
}

void MoneyFigures::accounts(const std::vector<Account>& all) {
  std::map<std::pair<std::string, std::string>, double> sums;
  for (const Account& a : all)
    sums[{a.bank, std::string(a.currency.code())}] += major_units({a.balance, a.currency});
  if (all.empty()) return;
  const bool ours = all.front().kind == AccountKind::nostro;
  for (const auto& [of, sum] : sums)
    if (ours)
      metrics_.nostro_balance(of.first, of.second, sum);
    else
      metrics_.vostro_balance(of.first, of.second, sum);
}

void MoneyFigures::at_banks(const std::vector<std::string>& connectors, const MoneyAtBanks& money) {
  Micros oldest = 0;
  for (const std::string& connector : connectors) {
    const MoneyAtBank* found = money.find(connector);
    const Sums in_doubt = found ? found->in_doubt : Sums{};
    metrics_.set(LabelledGauge::unknown, connector, static_cast<std::size_t>(in_doubt.count()));
    metrics_.set(LabelledGauge::waits_for_rail, connector,
                 found ? static_cast<std::size_t>(found->waiting.count()) : 0);
    auto& amounts = in_doubt_[connector];
    for (auto& [currency, amount] : amounts) amount = 0;
    for (const Sum& sum : in_doubt.amounts)
      amounts[std::string(sum.currency.code())] = major_units({sum.minor, sum.currency});
    for (const auto& [currency, amount] : amounts) metrics_.unknown_amount(connector, currency, amount);
    if (found && found->oldest_at != 0 && (oldest == 0 || found->oldest_at < oldest))
      oldest = found->oldest_at;
  }
  metrics_.set(Gauge::unknown_oldest, oldest == 0 ? 0 : static_cast<double>(clock_() - oldest) / 1e6);
}

void MoneyFigures::liquidity(const std::vector<LiquidityOutlook>& all) {
  for (auto& [of, amount] : to_add_) amount = 0;
  for (const LiquidityOutlook& one : all)
    to_add_[{one.account.bank, one.account.currency}] +=
        major_units({one.urgent ? one.to_add : 0, one.account.currency});
  for (const auto& [of, amount] : to_add_) metrics_.liquidity_to_add(of.first, of.second.code(), amount);
}
}  // namespace settled
