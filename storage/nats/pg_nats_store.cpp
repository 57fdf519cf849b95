#include "storage/nats/pg_nats_store.hpp"

#include "storage/pg/actor_session.hpp"
#include "storage/rows/pg_event.hpp"

namespace settled {
namespace {
class PgNatsStore final : public NatsStore {
 public:
  PgNatsStore(DatabaseUrl database, std::string stream)
      : db_(ActorSession::by_keys(std::move(database), "set enable_bitmapscan = off")),
        stream_(std::move(stream)) {}

  NatsPlace place() override {
    const auto rows = db_.run("select event, message, round from nats_places where stream = $1", stream_);
    if (rows.empty()) return {};
    return {rows[0][0].as<std::int64_t>(), rows[0][1].as<std::int64_t>(), rows[0][2].as<int>()};
  }

  void keep(const NatsPlace& now) override {
    db_.run(
        "insert into nats_places values ($1, $2, $3, $4) on conflict (stream) do update set (event, message, "
        "round) = ($2, $3, $4)",
        stream_, now.event, now.message, now.round);
  }

  std::vector<EventView> events(std::int64_t after, int limit) override {
    std::vector<EventView> found;
    for (const auto& row : db_.run(
             std::string("select ") + event_columns + "where stream = 0 and seq > $1 order by seq limit $2",
             after, limit))
      found.push_back(event_from_row(row));
    return found;
  }

 private:
  ActorSession db_;
  const std::string stream_;
};
}  // namespace

std::unique_ptr<NatsStore> pg_nats_store(DatabaseUrl database, std::string stream) {
  return std::make_unique<PgNatsStore>(std::move(database), std::move(stream));
}
}  // namespace settled
