// Files of payments: their store, and the supervisor that has them paid.
#include "actors/bulk/bulk_supervisor.hpp"
#include "domain/bulk/bulk_limits.hpp"
#include "domain/wallets/fees.hpp"
#include "runtime/parts/parts.hpp"
#include "security/digest.hpp"
#include "storage/bulk/pg_bulk.hpp"
#include "storage/bulk/pg_bulk_files.hpp"
#include "telemetry/log.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
/// An operator that was never asked answers after this time, we guess.
constexpr int usual_answer_ms = 500;

std::int64_t payments_per_second(PartContext& context, const WalletRail& rail) {
  const auto running = context.connectors.registry.find(rail.connector);
  const auto at_once = running ? static_cast<std::int64_t>(running->config.in_flight_max) : 1;
  return std::max<std::int64_t>(
      1, at_once * 1'000 / std::max(10, rail.answer_ms > 0 ? rail.answer_ms : usual_answer_ms));
}

std::shared_ptr<HolderSource> holder_source(PartContext& context, const std::string& code) {
  if (!context.goes_on()) throw std::runtime_error("the server stops");
  for (const RailPtr& rail : context.connectors.registry.running())
    if (rail->connector && rail->connector->holders() && rail->config.status != ConnectorStatus::testing &&
        std::ranges::count(rail->rule.banks, code) > 0)
      return {rail->connector, rail->connector->holders()};
  return nullptr;
}

ReachedOperator::ProviderOf providers_of(PartContext& context, const WalletRail& wallets) {
  for (const RailPtr& rail : context.connectors.registry.running())
    if (rail->connector && rail->config.name == wallets.connector)
      return std::bind_front(&Connector::provider_of, rail->connector);
  return {};
}

BulkFacts bulk_facts(PartContext& context, Currency currency, const std::string& owner) {
  const auto published = context.records.get();
  const Records& all = *published;
  const Micros now = context.clock();
  BulkFacts facts{.currency = currency,
                  .country = {},
                  .limits = context.process.house_policy->limits,
                  .operators = {},
                  .in_house_fees = fee_schedule(all, currency, now, Charged::transfer,
                                                whose_price(all, currency, now, Charged::transfer, owner)),
                  .payout_fees = fee_schedule(all, currency, now, Charged::payout, owner)};
  for (std::size_t tier = 0; tier < facts.tiers.size(); ++tier)
    facts.tiers[tier] = wallet_limits(all, currency, static_cast<std::int16_t>(tier), now);
  facts.plans = number_plans(all);
  const auto known = operators(all, now);
  for (const WalletRail& rail : context.connectors.health.now()) {
    if (!rail.pays || rail.drains) continue;
    for (const auto& code : rail.operators)
      if (const auto one = std::ranges::find(known, code, &Operator::code); one != known.end())
        facts.operators.push_back(
            {*one, payments_per_second(context, rail), rail.any_party, providers_of(context, rail)});
  }
  return facts;
}

/// A row has no connector yet, so it counts with the dearest one that reaches its operator.
decltype(ChangeBulk::operators_fee) operators_fee(PartContext& context) {
  ConnectorPrices prices(*context.records.get());
  if (prices.empty()) return {};
  return [prices = std::move(prices), rails = context.connectors.health.now(),
          now = context.clock()](PricedPayment payment) {
    if (!payment.connector.empty()) return prices.fee_for(payment);
    std::int64_t most = 0;
    payment.ordered_at = now;
    for (const WalletRail& rail : rails) {
      payment.connector = rail.connector;
      if (std::ranges::count(rail.operators, payment.bank) > 0)
        most = std::max(most, prices.fee_for(payment));
    }
    return most;
  };
}
}  // namespace

std::int64_t payroll_alone_max(const PartContext& context, Currency currency) {
  return bulk_alone_max(*context.records.get(), currency, context.clock())
      .value_or(has_production_rules(context.config.environment) ? 0 : largest_balance);
}

void start_bulk(PartContext& context) {
  const auto start_store = [&context](const char* name) {
    return context.supervision.start<caf::detached>({ActorKind::bulk_store, name}, pg_bulk,
                                                    context.database_url);
  };
  const auto store = start_store("bulk_store");
  const auto recorder = context.supervision.start(ActorKind::bulk_recorder, bulk_recorder,
                                                  BulkRecorderSettings{store, context.actors.ledger});
  BulkSupervisorSettings settings{
      .store = store,
      .answers = start_store("bulk_answers"),
      .recorder = recorder,
      .reader = {.store = store,
                 .ledger = context.actors.ledger,
                 .clock = context.clock,
                 .ids = context.ids,
                 .facts = std::bind_front(bulk_facts, std::ref(context)),
                 .digest = sha256_of_file,
                 .stored_file =
                     [&context](const BulkJob& job) {
                       return context.process.cipher->content_of(
                           stored_bulk_file(context.database_url.text(), job.id),
                           static_cast<std::size_t>(job.file_size), job.digest);
                     },
                 .stored_form = std::bind_front(&FileCipher::stored_form, context.process.cipher),
                 .holders = std::bind_front(holder_source, std::ref(context))},
      .job = {.store = store, .intake = context.actors.intake, .process_start = context.clock()},
      .alone_max = [&context](Currency currency) { return payroll_alone_max(context, currency); },
      .operators_fee = std::bind_front(operators_fee, std::ref(context)),
      .awaits_sign_off = [&context] { return context.books.awaits_sign_off(); },
      .quarantined = [&context] { return context.books.quarantined(); },
      .drafts_before =
          [&context] { return context.believed.now() - micros(context.config.jobs.keep_drafts); },
      .records = [&context] { return context.records.get(); },
      .restarts = context.config.supervision.of(ActorKind::bulk_job),
      .on_failure =
          [&context](BulkId job, const std::string& why, bool given_up) {
            log_error("bulk_job_restarts", {{"job", job.text()}, {"why", why}});
            context.supervision.failed(ActorKind::bulk_job, job.text() + ": " + why, given_up);
          }};
  context.actors.bulk = context.supervision.start(ActorKind::bulk_supervisor, bulk_supervisor, settings);
  context.supervision.add_children(ActorKind::bulk_supervisor, ActorKind::bulk_job);
  // From then on, no row of a file is sent.
  context.before_stop.emplace_back(
      [slot = context.actors.bulk.handle()] { caf::anon_send_exit(slot, caf::exit_reason::user_shutdown); });
}

}  // namespace settled
