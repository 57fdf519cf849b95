#include "runtime/parts/own_books.hpp"

#include "actors/treasurer.hpp"
#include "domain/calendars/time_zone.hpp"
#include "domain/rules/rule_records.hpp"
#include "runtime/policy.hpp"

namespace settled {

CoverSources cover_sources(PartContext& context) {
  const auto is_business_day = [always = windows_are_always_open(context.config)](
                                   const Records& records, Currency currency, Date day) {
    if (always) return true;
    const Rules rules = rules_from(records);
    const auto session = decide(rules.windows, rules.calendars,
                                {currency, own_transfer_order({}, {}, {0, currency}).method,
                                 (utc_start_of(day) - one_day) / one_second, day},
                                system_zone_offset);
    return session.state == WindowState::none ? std::chrono::weekday(day).iso_encoding() <= 5
                                              : session.value_date == day;
  };
  const auto opening_from = [always = windows_are_always_open(context.config)](
                                const Records& records, Currency currency, Method method, Micros at) {
    if (always) return at;
    const Rules rules = rules_from(records);
    const auto session =
        decide(rules.windows, rules.calendars, {currency, method, at / one_second, {}}, system_zone_offset);
    return session.state == WindowState::open ? at : std::max(at, session.opens_at * one_second);
  };
  return {[&context] { return context.records.get(); }, is_business_day, context.clock, opening_from};
}

TreasurerActor start_treasurer(PartContext& context) {
  FrontActors& actors = context.actors;
  const CoverSources sources = cover_sources(context);
  actors.bookkeeper = context.supervision.start<caf::detached>(
      {ActorKind::reader, "bookkeeper"}, pg_bookkeeper,
      BookkeeperSettings{context.database_url, sources, context.process.seal_key()});
  const auto balance_source = [&context](const std::string& code) -> std::shared_ptr<BalanceSource> {
    // What a test system says is no evidence.
    for (const RailPtr& rail : context.connectors.registry.running())
      if (rail->connector && rail->connector->balances() && rail->config.status != ConnectorStatus::testing &&
          std::ranges::count(rail->rule.banks, code) > 0)
        return {rail->connector, rail->connector->balances()};
    return nullptr;
  };
  return context.supervision.start<caf::detached>(
      {ActorKind::reconciler, "treasurer"}, treasurer,
      TreasurerSettings{actors.ledger, actors.intake, actors.searcher, actors.reconciler, actors.bookkeeper,
                        sources.records, balance_source, context.clock});
}
}  // namespace settled
