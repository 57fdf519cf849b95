// The statements of banks: where they are kept, and the actors that import, compare and show them.
#include "actors/statements/reconciler.hpp"
#include "domain/bank.hpp"
#include "runtime/bucket.hpp"
#include "runtime/system_impl.hpp"
#include "security/digest.hpp"
#include "storage/statements/pg_statement_reader.hpp"
#include "storage/statements/pg_statement_store.hpp"
#include "telemetry/log.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The metrics are by bank, and a bank may keep several accounts of ours. Only the reconciler's thread uses
/// it.
class UnmatchedLines {
 public:
  explicit UnmatchedLines(Metrics& metrics) : metrics_(metrics) {}

  void take(const Account& account, const ReconciliationReport* report) {
    auto& of_bank = accounts_[account.bank];
    of_bank[account.id] = report ? Counts{report->unmatched_lines, report->lines} : Counts{};
    Counts sum;
    for (const auto& [id, one] : of_bank) sum = {sum.unmatched + one.unmatched, sum.all + one.all};
    metrics_.unmatched_lines(account.bank, static_cast<std::size_t>(sum.unmatched),
                             static_cast<double>(sum.unmatched) /
                                 static_cast<double>(std::max({sum.all, sum.unmatched, std::int64_t{1}})));
  }

 private:
  struct Counts {
    std::int64_t unmatched = 0, all = 0;
  };
  Metrics& metrics_;
  std::map<std::string, std::map<AccountId, Counts>> accounts_;
};

std::shared_ptr<ObjectStore> object_store_of(const StatementsConfig& c) {
  if (c.s3_url.empty()) return nullptr;
  auto settings = s3_settings_of(c);
  settings.retain = std::chrono::days(c.s3_retain_days);
  return make_s3_store(std::move(settings));
}
}  // namespace

void System::Impl::start_statements() {
  const auto objects = object_store_of(config.statements);
  const auto source_for = [this](const std::string& bank) -> NamedSource {
    const auto serves = [&](const std::string& one) { return one == "*" || one_bank(one, bank); };
    // What a test system says is no evidence.
    for (const RailPtr& rail : rails.running())
      if (rail->connector && rail->config.status != ConnectorStatus::testing &&
          std::ranges::any_of(rail->rule.banks, serves) && (rail->connector->statements() || !rail->usable))
        return {rail->name(), {rail->connector, rail->connector->statements()}};
    return {};
  };
  const ReconcilerSettings settings{
      .open_store = [url = database_url] { return open_pg_statement_store(url); },
      .objects = objects,
      .source_for = source_for,
      .records = [this] { return *records.get(); },
      .digest = sha256_of_file,
      .stored_form = std::bind_front(&FileCipher::stored_form, process.cipher),
      .clock = clock,
      .ids = ids,
      .ledger = ledger,
      .intake = intake_actor,
      .two_people_end_breaks = controls_by_effect(config),
      .keep_going = [this] { return !ending.load(); },
      .on_compared =
          [this, unmatched = std::make_shared<UnmatchedLines>(metrics)](
              const Account& account, const ReconciliationReport* report, std::size_t new_breaks) {
            unmatched->take(account, report);
            metrics.reconciliation_discrepancy(new_breaks);
          },
      .on_trouble =
          [](const std::string& why) {
            log_warning("reconciliation_failed", {{"why", why}});
          }};
  reconciler_actor = caf::actor_cast<ReconcilerActor>(
      supervised(ActorKind::reconciler, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(reconciler, settings));
      }));
  start_statement_reader();
}

void System::Impl::start_statement_reader() {
  const auto objects = object_store_of(config.statements);
  statement_reader = caf::actor_cast<StatementReaderActor>(supervised(
      ActorKind::reader,
      [url = database_url, files = StatementFiles{objects, process.cipher}](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_statement_reader, url, files));
      },
      "statement_reader"));
}
}  // namespace settled
