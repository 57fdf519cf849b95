// Banks that take files: their queues and their file senders.
#include "actors/rails/file_sender_actor.hpp"
#include "domain/bank.hpp"
#include "domain/rules/rule_records.hpp"
#include "runtime/system_impl.hpp"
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

std::shared_ptr<const FileChannel> System::Impl::channel_of(const std::string& connector) const {
  const auto rail = rails.find(connector);
  if (!rail || !rail->connector) return nullptr;
  return {rail->connector, rail->connector->files()};
}

std::shared_ptr<FileQueue> System::Impl::queue_of(const std::string& connector) const {
  const auto before = channel_of(connector);
  return before ? before->queue : std::make_shared<FileQueue>(clock, steady);
}

caf::actor System::Impl::start_file_sender(const std::string& connector) {
  const auto testing = [this, connector] {
    const auto rail = rails.find(connector);
    return !rail || rail->config.status == ConnectorStatus::testing;
  };
  const auto sends_stopped = [=, this] {
    return testing() || !books.sends_held().empty() || !holds.why_held(connector).empty();
  };
  const auto siblings = [this](const FileChannel& own) {
    std::vector<std::shared_ptr<const FileChannel>> found;
    for (const auto all = rails.now(); const RailRule& rule : all->rules)
      if (auto other = rule.terms.takes_files && rule.connector != own.connector ? channel_of(rule.connector)
                                                                                 : nullptr;
          other && other->queue && one_bank(other->bank, own.bank))
        found.push_back(std::move(other));
    return found;
  };
  const FileSenderSettings settings{
      .channel = [=, this] { return channel_of(connector); },
      .open_store = [=, this] { return pg_bank_file_store(database_url, connector, process.cipher); },
      .links = {.clock = clock,
                .steady = steady,
                .ids = ids,
                .sends_stopped = sends_stopped,
                .quarantined = [this] { return books.quarantined(); },
                .testing = testing,
                .is_closed = [this](const std::string& calendar,
                                    Micros at) { return is_closed_day(*records.get(), calendar, at); },
                .siblings = siblings,
                .shared_inbox = shared_inbox},
      .ledger = ledger,
      .intake = intake_actor,
      .reconciler = reconciler_actor};
  return new_slot(ActorKind::file_sender, "courier:" + connector, [settings](caf::event_based_actor* self) {
    return spawn_file_sender(self->system(), settings);
  });
}

PayoutReaderActor System::Impl::start_payout_reader() {
  const auto spawn = [url = database_url, files = process.cipher](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_payout_reader, url, files));
  };
  return caf::actor_cast<PayoutReaderActor>(supervised(ActorKind::reader, spawn, "payout_reader"));
}
}  // namespace settled
