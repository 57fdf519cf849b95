// Files of payments: their store, and the desk that has them paid.
#include "actors/bulk/bulk_supervisor.hpp"
#include "domain/bulk/bulk_limits.hpp"
#include "runtime/system_impl.hpp"
#include "security/digest.hpp"
#include "storage/bulk/pg_bulk.hpp"
#include "storage/bulk/pg_bulk_files.hpp"
#include "telemetry/log.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
/// An operator that was never asked answers after this time, we guess.
constexpr int usual_answer_ms = 500;
}  // namespace

std::int64_t System::Impl::payments_per_second(const WalletRail& rail) const {
  const auto running = rails.find(rail.connector);
  const auto at_once = running ? static_cast<std::int64_t>(running->config.in_flight_max) : 1;
  return std::max<std::int64_t>(
      1, at_once * 1'000 / std::max(10, rail.answer_ms > 0 ? rail.answer_ms : usual_answer_ms));
}

BulkFacts System::Impl::bulk_facts(Currency currency) {
  const auto published = records.get();
  const Records& all = *published;
  const Micros now = clock();
  BulkFacts facts{.currency = currency,
                  .country = {},
                  .limits = process.house_policy->limits,
                  .operators = {},
                  .in_house_fees = fee_schedule(all, currency, now, Charged::transfer),
                  .payout_fees = fee_schedule(all, currency, now, Charged::payout)};
  for (std::size_t tier = 0; tier < facts.tiers.size(); ++tier)
    facts.tiers[tier] = wallet_limits(all, currency, static_cast<std::int16_t>(tier), now);
  facts.plans = number_plans(all);
  const auto known = operators(all, now);
  for (const WalletRail& rail : board.now())
    for (const auto& code : rail.operators) {
      const auto one =
          std::find_if(known.begin(), known.end(), [&](const Operator& o) { return o.code == code; });
      if (one != known.end()) facts.operators.push_back({*one, payments_per_second(rail), rail.any_party});
    }
  return facts;
}

BulkSupervisorActor System::Impl::start_bulk() {
  const auto start_store = [this](const char* name) {
    return caf::actor_cast<BulkStoreActor>(supervised(
        ActorKind::bulk_store,
        [url = database_url](caf::event_based_actor* self) {
          return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_bulk, url));
        },
        name));
  };
  const auto store = start_store("bulk_store");
  const auto recorder = caf::actor_cast<BulkRecorderActor>(
      supervised(ActorKind::bulk_recorder,
                 [settings = BulkRecorderSettings{store, ledger}](caf::event_based_actor* self) {
                   return caf::actor_cast<caf::actor>(self->spawn(bulk_recorder, settings));
                 }));
  const bool production = has_production_rules(config.environment);
  BulkSupervisorSettings settings{
      .store = store,
      .answers = start_store("bulk_answers"),
      .recorder = recorder,
      .reader = {.store = store,
                 .ledger = ledger,
                 .clock = clock,
                 .ids = ids,
                 .facts = [this](Currency currency) { return bulk_facts(currency); },
                 .digest = sha256_of_file,
                 .stored_file =
                     [this](const BulkJob& job) {
                       return process.cipher->content_of(stored_bulk_file(database_url.text(), job.id),
                                                         static_cast<std::size_t>(job.file_size), job.digest);
                     },
                 .stored_form = std::bind_front(&FileCipher::stored_form, process.cipher)},
      .job = {.store = store, .intake = intake_actor, .process_start = clock()},
      .alone_max =
          [this, production](Currency currency) {
            return bulk_alone_max(*records.get(), currency, clock())
                .value_or(production ? 0 : largest_balance);
          },
      .quarantined = [this] { return books.quarantined(); },
      .drafts_before = [this] { return believed.now() - micros(config.jobs.keep_drafts); },
      .restarts = config.supervision.of(ActorKind::bulk_job),
      .on_failure =
          [this](BulkId job, const std::string& why, bool given_up) {
            log_error("bulk_job_restarts", {{"job", job.text()}, {"why", why}});
            actor_failed(ActorKind::bulk_job, "bulk_job", job.text() + ": " + why, given_up);
          }};
  bulk_slot = supervised(ActorKind::bulk_supervisor, [settings](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(self->spawn(bulk_supervisor, settings));
  });
  supervised_by(ActorKind::bulk_supervisor, ActorKind::bulk_job);
  return caf::actor_cast<BulkSupervisorActor>(bulk_slot);
}

void System::Impl::stop_bulk() {
  if (bulk_slot) caf::anon_send_exit(bulk_slot, caf::exit_reason::user_shutdown);
  bulk_slot = nullptr;
}
}  // namespace settled
