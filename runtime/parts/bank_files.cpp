// Banks that take files: their queues and their file senders.
#include "actors/rails/file_sender_actor.hpp"
#include "domain/bank.hpp"
#include "domain/rules/rule_records.hpp"
#include "runtime/parts/connectors.hpp"
#include "storage/bank_files/pg_bank_file_store.hpp"
#include "storage/payouts/pg_payout_reader.hpp"

namespace settled {
namespace {

bool is_closed_day(const Records& records, const std::string& name, Micros at) {
  using namespace std::chrono;
  if (name.empty()) return false;
  const auto day = floor<days>(sys_time<microseconds>(microseconds(at)));
  const auto calendars = rules_from(records).calendars;
  const Calendar* calendar = find_calendar(calendars, name);
  return weekday(day) == Saturday || weekday(day) == Sunday || (calendar && holiday_on(*calendar, day));
}

}  // namespace

std::shared_ptr<const FileChannel> channel_of(PartContext& context, const std::string& connector) {
  const auto rail = context.connectors.registry.find(connector);
  if (!rail || !rail->connector) return nullptr;
  return {rail->connector, rail->connector->files()};
}

std::shared_ptr<FileQueue> queue_of(PartContext& context, const std::string& connector) {
  const auto before = channel_of(context, connector);
  return before ? before->queue : std::make_shared<FileQueue>(context.clock, context.steady);
}

caf::actor start_file_sender(PartContext& context, const std::shared_ptr<std::mutex>& shared_inbox,
                             const std::string& connector) {
  const auto testing = [&context, connector] {
    const auto rail = context.connectors.registry.find(connector);
    return !rail || rail->config.status == ConnectorStatus::testing;
  };
  const auto sends_stopped = [=, &context] {
    return testing() || !context.books.sends_held().empty() ||
           !context.connectors.holds.why_held(connector).empty();
  };
  const auto siblings = [&context](const FileChannel& own) {
    std::vector<std::shared_ptr<const FileChannel>> found;
    for (const auto all = context.connectors.registry.now(); const RailRule& rule : all->rules)
      if (auto other = rule.terms.takes_files && rule.connector != own.connector
                           ? channel_of(context, rule.connector)
                           : nullptr;
          other && other->queue && one_bank(other->bank, own.bank))
        found.push_back(std::move(other));
    return found;
  };
  const FileSenderSettings settings{
      .channel = [=, &context] { return channel_of(context, connector); },
      .open_store =
          [=, &context] {
            return pg_bank_file_store(context.database_url, connector, context.process.cipher);
          },
      .links = {.clock = context.clock,
                .steady = context.steady,
                .ids = context.ids,
                .sends_stopped = sends_stopped,
                .recovering = [&context] { return context.books.recovering(); },
                .testing = testing,
                .is_closed = [&context](
                                 const std::string& calendar,
                                 Micros at) { return is_closed_day(*context.records.get(), calendar, at); },
                .siblings = siblings,
                .shared_inbox = shared_inbox},
      .ledger = context.actors.ledger,
      .intake = context.actors.intake,
      .reconciler = context.actors.reconciler};
  return context.supervision.new_slot(
      ActorKind::file_sender, "courier:" + connector,
      [settings](caf::event_based_actor* self) { return spawn_file_sender(self->system(), settings); });
}

void start_payout_reader(PartContext& context) {
  context.actors.payouts = context.supervision.start<caf::detached>(
      {ActorKind::reader, "payout_reader"}, pg_payout_reader, context.database_url, context.process.cipher);
}
}  // namespace settled
