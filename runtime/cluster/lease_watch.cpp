#include "runtime/cluster/lease_watch.hpp"

#include "config/cluster.hpp"
#include "config/load.hpp"
#include "connectors/registry.hpp"
#include "runtime/cluster/repeat.hpp"
#include "runtime/system.hpp"
#include "storage/migrate.hpp"
#include "storage/migrations.hpp"
#include "storage/pg/pg_connect.hpp"
#include "telemetry/log.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/cluster.hpp"

namespace settled {
using namespace std::chrono_literals;

LeaseWatch::LeaseWatch(Process& process, const Follower& follower, Mesh& mesh,
                       std::function<std::optional<std::vector<std::string>>()> open_breakers)
    : process_(process),
      follower_(follower),
      mesh_(mesh),
      open_breakers_(std::move(open_breakers)),
      settings_{config_.settings_revision, digests_of_money_settings(process.config, connector_schemas())},
      state_{.self = {config_.address, name_of(config_),
                      std::string(this_build.version) + '+' + std::string(this_build.commit),
                      embedded_migrations().back().number},
             .cluster = {.node = name_of(config_)}} {
  shown_.set(std::make_shared<const State>(state_));
}

LeaseWatch::~LeaseWatch() {
  thread_ = {};
  try {
    if (!roster_) return;
    if (state_.holds) roster_->release(state_.claimed, release_to_.get().value_or(""));
    roster_->leave();
  } catch (const std::exception&) {
    // The others notice by themselves.
  }
}

void LeaseWatch::start() {
  thread_ = repeat(150ms, [this] { step(); });
}

void LeaseWatch::term_is_over(const std::string& failure) {
  failure_.set({failure, std::chrono::steady_clock::now()});
  has_actors_ = false;
}

void LeaseWatch::step() {
  std::string trouble;
  try {
    if (!roster_ || roster_->outdated()) connect();
    keep_term();
    const Micros asked_at = process_.clock();
    const auto sight = roster_->look();
    const auto now = std::chrono::steady_clock::now();
    succession_.saw(sight,
                    std::chrono::duration_cast<Succession::Duration>(now - std::exchange(looked_at_, now)));
    state_.asked_by = sight.successor;
    judge_self(sight, asked_at);
    if (!state_.holds && !has_actors_ && state_.self.may_own) claim(sight);
    if (std::exchange(holder_, sight.address) != sight.address || now >= news_due_) exchange_news(sight);
  } catch (const std::exception& e) {
    roster_.reset();
    trouble = e.what();
    if (state_.cluster.database_trouble.empty()) log_warning("lease_not_read", {{"why", trouble}});
    // The database cannot tell us, but the node that it has chosen can.
    if (state_.holds && mesh_.status().others_term > state_.claimed.number) state_.holds = false;
  }
  state_.cluster.database_trouble = trouble;
  shown_.set(std::make_shared<const State>(state_));
}

void LeaseWatch::connect() {
  process_.expect_fit_database();
  roster_ = std::make_unique<PgRoster>(process_.database_url, process_.id, config_.address, settings_);
  // A new database, or one of a single process. Its owner is the one that gets the ledger writer's lock.
  if (!roster_->has_tables())
    log_info("schema",
             {{"number", migrate_as_owner(process_.database_url, [this] { return !process_.ending; })}});
  succession_ = {config_.address, config_.lease};
  news_due_ = {};
}

void LeaseWatch::keep_term() {
  if (!state_.holds) return;
  auto breakers = open_breakers_();
  if (breakers) state_.claimed.open_breakers = std::move(*breakers);
  state_.holds = roster_->renew(state_.claimed);
  if (!state_.holds) return;
  if (const auto successor = release_to_.get()) {
    roster_->release(state_.claimed, *successor);
    state_.holds = false;
  } else if (breakers) {
    roster_->publish_settings(state_.claimed);
  } else {
    roster_->depose_others(state_.claimed);
  }
}

void LeaseWatch::judge_self(const LeaseSight& sight, Micros asked_at) {
  NodeView& self = state_.self;
  state_.has_our_schema = sight.schema == self.schema;
  state_.has_our_settings = sight.other_settings.empty();
  const auto hindrance = [&]() -> Text {
    if (process_.ending) return say_cluster("node_stops");
    if (sight.schema > self.schema) return say_cluster("node_older_schema", sight.schema, self.schema);
    if (!state_.has_our_settings && settings_.revision <= sight.revision)
      return say_cluster("node_other_settings", sight.other_settings, sight.revision + 1);
    return process_.database_url.needs_standby && !sight.synchronous ? say_cluster("node_asynchronous")
                                                                     : Text();
  };
  const auto weakness = [&]() -> Text {
    const Micros apart = std::max(asked_at - sight.database_time, sight.database_time - process_.clock());
    if (apart > micros(2s)) return say_cluster("node_clock", (apart + one_second / 2) / one_second);
    if (const auto why = mesh_.status().refusal; !why.empty()) return say_cluster("node_refused", why);
    if (const auto [why, at] = failure_.get(); !why.empty() && looked_at_ < at + 30s)
      return say_cluster("node_start_failed", why);
    return sight.writer_is_there && sight.successor.empty() ? say_cluster("node_outsider") : Text();
  };
  auto trouble = hindrance();
  self.may_own = trouble.empty();
  if (self.may_own) trouble = weakness();
  if (const auto words = trouble.in(Lang::en); words != self.trouble.in(Lang::en)) {
    news_due_ = {};
    if (!words.empty() && !process_.ending) log_warning("node_trouble", {{"why", words}});
  }
  self.trouble = std::move(trouble);
}

void LeaseWatch::claim(const LeaseSight& sight) {
  // Only an owner can revoke them again.
  if (follower_.knows_lost_revocations() && state_.self.trouble.empty()) roster_->ask_for_lease();
  if (!succession_.is_due(!state_.self.trouble.empty())) return;
  const auto term = roster_->claim(sight, process_.id + '/' + std::to_string(++claims_));
  if (!term) return;
  state_.claimed = *term;
  state_.holds = true;
  log_info("lease_claimed", {{"term", state_.claimed.number}, {"from", sight.address}});
  state_.asked_by.clear();
  release_to_.set(std::nullopt);
  has_actors_ = true;
  roster_->depose_others(state_.claimed);
}

void LeaseWatch::exchange_news(const LeaseSight& sight) {
  news_due_ = looked_at_ + 500ms;
  state_.self.lag = follower_.lag();
  roster_->report(state_.self);
  state_.cluster.nodes = roster_->nodes();
  state_.cluster.replicas = roster_->replicas();
  state_.cluster.synchronous = sight.synchronous;
  MeshRoster roster{.installation = follower_.installation(), .term = sight.term};
  for (const NodeView& node : state_.cluster.nodes)
    if (node.role != NodeRole::away && node.address != config_.address) roster.others.push_back(node.address);
  mesh_.know(roster);
}
}  // namespace settled
