// The statements of banks: where they are kept, and the actors that import, compare and show them.
#include "actors/statements/reconciler.hpp"
#include "domain/bank.hpp"
#include "runtime/bucket.hpp"
#include "runtime/parts/parts.hpp"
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

void start_statements(PartContext& context) {
  const auto objects = object_store_of(context.config.statements);
  const auto source_for = [&context](const std::string& bank) -> NamedSource {
    const auto serves = [&](const std::string& one) { return one == "*" || one_bank(one, bank); };
    // What a test system says is no evidence.
    for (const RailPtr& rail : context.connectors.registry.running())
      if (rail->connector && rail->config.status != ConnectorStatus::testing &&
          std::ranges::any_of(rail->rule.banks, serves) && (rail->connector->statements() || !rail->usable))
        return {rail->name(), {rail->connector, rail->connector->statements()}};
    return {};
  };
  const ReconcilerSettings settings{
      .open_store = [url = context.database_url] { return open_pg_statement_store(url); },
      .objects = objects,
      .source_for = source_for,
      .records = [&context] { return *context.records.get(); },
      .digest = sha256_of_file,
      .stored_form = std::bind_front(&FileCipher::stored_form, context.process.cipher),
      .clock = context.clock,
      .ids = context.ids,
      .ledger = context.actors.ledger,
      .intake = context.actors.intake,
      .two_people_end_breaks = has_production_rules(context.config.environment),
      .keep_going = [&context] { return !context.ending.load(); },
      .on_compared =
          [&context, unmatched = std::make_shared<UnmatchedLines>(context.metrics)](
              const Account& account, const ReconciliationReport* report, std::size_t new_breaks) {
            unmatched->take(account, report);
            context.metrics.reconciliation_discrepancy(new_breaks);
          },
      .on_trouble =
          [](const std::string& why) {
            log_warning("reconciliation_failed", {{"why", why}});
          }};
  context.actors.reconciler =
      context.supervision.start<caf::detached>(ActorKind::reconciler, reconciler, settings);
}

void start_statement_reader(PartContext& context) {
  const StatementFiles files{object_store_of(context.config.statements), context.process.cipher};
  context.actors.statements = context.supervision.start<caf::detached>(
      {ActorKind::reader, "statement_reader"}, pg_statement_reader, context.database_url, files);
}
}  // namespace settled
