#include "storage/write/pg_ledger_store.hpp"

#include "storage/installation.hpp"
#include "storage/pg/pg_copy.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/write/pg_batch_writer.hpp"
#include "storage/write/pg_compliance.hpp"
#include "storage/write/pg_decision_reader.hpp"
#include "storage/write/pg_known_orders.hpp"
#include "storage/write/pg_lease.hpp"
#include "storage/write/pg_look_ups.hpp"
#include "storage/write/pg_name_filter.hpp"
#include "storage/write/pg_risk.hpp"
#include "storage/write/pg_session.hpp"
#include "telemetry/mutant.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <array>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace settled {
namespace {

/// The pause after the server had no session for the second lane.
constexpr auto second_lane_pause = std::chrono::seconds(10);

/// Errors after which the same work may be tried again: the server stops, starts or is full, or a lock was in
/// the way.
bool passing(const std::string& sqlstate) {
  // Without a state, the server went away while libpqxx read the answer.
  return sqlstate.empty() || sqlstate == "25006" || sqlstate.starts_with("08") ||
         sqlstate.starts_with("53") || sqlstate.starts_with("57") || sqlstate.starts_with("40") ||
         sqlstate.starts_with("55P") || sqlstate.starts_with("58") || sqlstate == "25P03";
}

std::string one_line(std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c == '\n' || c == '\t'; }, ' ');
  text.resize(text.find_last_not_of(' ') + 1);
  return text;
}

/// Reads all accounts and all open settlements. REQUIRES: `tx` is a transaction of this session.
void read_books(pqxx::transaction_base& tx, const PgConnection& session, LedgerSnapshot& snapshot) {
  tx.exec0("set local statement_timeout = '10min'");  // there may be millions of accounts
  session.expect_answers_within(std::chrono::minutes(10));
  // The server's estimate, which costs nothing. It is -1 for a table that was never analysed.
  const auto sizes = tx.exec1(
      "select greatest(a.reltuples, 0)::bigint, greatest(w.reltuples, 0)::bigint from pg_class a, pg_class w "
      "where a.oid = 'accounts'::regclass and w.oid = 'one_wallet_per_phone'::regclass");
  snapshot.accounts.reserve(sizes[0].as<std::size_t>(), sizes[1].as<std::size_t>());
  copy_rows(session.handle(), columns_of_accounts(), "from accounts",
            [&](const Account& a) { snapshot.accounts.add(a); });
  copy_rows(session.handle(), columns_of_settlements(),
            "from settlement_transactions where status in "
            "('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') order by id",
            [&](const Settlement& s) { snapshot.open.emplace_back(s); });
}

/// Two sessions for writing, called lanes, and one for look-ups. While one lane commits, the other lane can
/// take rows of the next batch, and the keys of the batch after that can be looked up. The second lane is
/// opened when it is needed.
///
/// The session for look-ups holds the lease (storage/write/pg_lease.hpp). This session never has an open
/// transaction, so the server never ends it for being idle. Each commit proves the epoch, also after the
/// lease has ended. But without the lease, another process may take over the ledger.
class PgLedgerStore final : public PgLookUps {
 public:
  explicit PgLedgerStore(PgLedgerSettings settings)
      : settings_(std::move(settings)),
        lease_(settings_.writer),
        names_(settings_.database_url, settings_.writer) {}

  LedgerSnapshot take_over() override {
    for (PgSession& lane : lanes_) {
      const std::lock_guard mine(lane.busy);
      if (!lane.works()) lane.lose();  // with the rows that were written ahead
    }
    forget_troubles();
    return persistently(lanes_[0], [&] {
      hold_lease_beside_the_first_lane();
      const auto since = settings_.steady();
      pqxx::work tx(*lanes_[0].db);
      if (mutant("no_unique_idempotency")) tx.exec("drop index if exists settlement_idempotency");
      if (settings_.wrote_before() && !mutant("no_epoch_check")) expect_ours(tx);
      const auto row = tx.exec_params1(
          "insert into ledger_writers(writer, owner, epoch) values ($1, $2, 1) on conflict (writer) do "
          "update "
          "set owner = $2, epoch = ledger_writers.epoch + 1 returning epoch, batch, last_seq, last_hash",
          settings_.writer, settings_.owner);
      LedgerSnapshot snapshot;
      snapshot.epoch = row[0].as<std::int64_t>();
      snapshot.batch = row[1].as<std::int64_t>();
      snapshot.last_seq = row[2].as<std::int64_t>();
      has_nettings_ =
          !tx.exec("select from netted_obligations union all select from netting_runs limit 1").empty();
      const pqxx::binarystring hash(row[3]);
      snapshot.chain_started = hash.size() == snapshot.last_hash.size();
      if (snapshot.chain_started) std::copy(hash.begin(), hash.end(), snapshot.last_hash.begin());
      read_books(tx, *lanes_[0].db, snapshot);
      read_decisions(tx, snapshot);
      read_compliance(tx, lanes_[0].db->handle(), snapshot);
      lanes_[0].db->expect_answers_within(usual_statement_max);
      snapshot.in_transit = read_transit(tx);
      if (!snapshot.records.names(risk_rule_type.name).empty())
        copy_out(lanes_[0].db->handle(), recent_payments_query(tx), [&](std::span<const PgText> r) {
          snapshot.recent_payments.push_back(risk_payment_from(r));
        });
      tx.commit();
      lanes_[0].db->expect_replicated();
      epoch_ = snapshot.epoch;
      names_.begin_again(snapshot.batch, snapshot.last_seq);
      lease_.committed(snapshot.batch, lanes_[0]);
      settings_.on_proved(since);
      return snapshot;
    });
  }

  std::vector<KnownSettlement> find_keys(const std::string& caller,
                                         std::span<const std::string_view> keys) override {
    return look_up([&](pqxx::transaction_base& tx) {
      auto known = read_known_keys(tx, names_.for_look_ups(keys.size()).get(), caller, keys);
      tx.commit();
      lookups_.plan_again_as_tables_grow(keys.size());
      return known;
    });
  }

  std::vector<KnownPayment> find_equal(std::span<const NewOrder> orders) override {
    return look_up([&](pqxx::transaction_base& tx) {
      return read_equal_payments(tx, names_.for_look_ups(orders.size()).get(), orders);
    });
  }

  std::vector<KnownPayment> find_payments(std::span<const ObligationKey> obligations) override {
    return look_up([&](pqxx::transaction_base& tx) {
      return read_known_payments(tx, names_.for_look_ups(obligations.size()).get(), obligations);
    });
  }

  std::vector<SettlementPtr> find_transfers(std::span<const std::string_view> ids) override {
    return look_up([&](pqxx::transaction_base& tx) {
      return read_known_transfers(tx, names_.for_look_ups(ids.size()).get(), ids);
    });
  }

  PaymentHistory history_of(SettlementId settlement) override {
    return look_up([&](pqxx::transaction_base& tx) {
      auto history = read_history(tx, settlement);
      if (has_nettings_) history.netted = read_netting_in_place_of(tx, settlement);
      return history;
    });
  }

  bool may_have_nettings() const override { return has_nettings_; }

  bool end_with(std::int64_t batch) override {
    return persistently(lanes_[0], [&] {
      hold_lease_beside_the_first_lane();
      const auto since = settings_.steady();
      const auto recorded = recorded_batch();
      settings_.on_proved(since);
      if (recorded == batch) vouch_for_timeline();
      return recorded == batch;
    });
  }

  bool lane_ready(int lane) override {
    PgSession& session = session_of(lane);
    const std::unique_lock mine(session.busy, std::try_to_lock);
    if (mine) session.lose_if_outdated();
    if (mine && !session.db && lane == 1) open_second_lane();
    return mine && session.db;
  }

  void write_ahead(const LedgerBatch& batch) override {
    PgSession& lane = session_of(batch.lane);
    const std::lock_guard mine(lane.busy);
    if (!lane.db) return;
    try {
      write_batch_ahead(*lane.db, batch, settings_.writer, epoch_);
      lane.ahead = batch.number;
    } catch (const std::exception&) {
      lane.lose();  // the commit writes all rows again, and reports the error
    }
  }

  void commit(const LedgerBatch& batch) override {
    if (!batch.nettings.empty()) has_nettings_ = true;
    PgSession& lane = session_of(batch.lane);
    persistently(lane, [&] {
      std::unique_lock mine(lane.busy);
      lane.lose_if_outdated();
      if (lane.ahead == batch.number) {
        try {
          return write_in(lane, batch);
        } catch (const pqxx::failure&) {
          lane.lose();  // the server may have ended its transaction after a long wait
        }
      }
      if (lane.db) return write_in(lane, batch);
      if (batch.lane == 0) return write_by_the_first_lane(batch);
      mine.unlock();
      return write_for_the_second_lane(batch);
    });
    names_.committed(batch);
  }

 private:
  PgSession& session_of(int lane) { return lanes_.at(static_cast<std::size_t>(lane)); }

  std::unique_ptr<PgConnection> connect() const {
    auto db = pg_connect(settings_.database_url);
    // Every statement here finds its rows by key. The lease must stay, however long no look-up is made.
    pqxx::nontransaction(*db).exec(
        "set idle_session_timeout = 0; set plan_cache_mode = force_generic_plan; set enable_seqscan = off; "
        "set enable_hashjoin = off; set enable_mergejoin = off; set enable_material = off; "
        "set enable_bitmapscan = off");
    return db;
  }

  /// For the sessions that the store cannot do without. If the server has no free connection, the second lane
  /// gives up its own, and the next try succeeds.
  std::unique_ptr<PgConnection> connect_before_the_second_lane() {
    try {
      return connect();
    } catch (const pqxx::broken_connection&) {
      const std::unique_lock theirs(lanes_[1].busy, std::try_to_lock);
      if (theirs) {
        lanes_[1].lose();
        second_lane_opens_at_ = std::chrono::steady_clock::now() + second_lane_pause;
      }
      throw;
    }
  }

  /// Runs on a thread of its own, because the server may be slow or full. REQUIRES: the caller holds the
  /// lane's mutex, and the lane has no session.
  void open_second_lane() {
    if (second_lane_opens_ || std::chrono::steady_clock::now() < second_lane_opens_at_) return;
    second_lane_opens_ = true;
    opener_ = std::jthread([this] {
      std::unique_ptr<PgConnection> ready;
      try {
        ready = connect();
      } catch (const std::exception&) {
        // One lane is enough.
      }
      const std::lock_guard mine(lanes_[1].busy);
      second_lane_opens_ = false;
      if (ready)
        lanes_[1].begin(std::move(ready));
      else
        second_lane_opens_at_ = std::chrono::steady_clock::now() + second_lane_pause;
    });
  }

  void in_look_up_session(const std::function<void(pqxx::transaction_base&)>& read) override {
    persistently(lookups_, [&] {
      const std::lock_guard mine(lookups_.busy);
      if (!lookups_.db || lookups_.db->outdated()) open_lookups();
      lease_.expect_all_commits(*lookups_.db);
      pqxx::nontransaction tx(*lookups_.db);
      read(tx);
      return true;
    });
  }

  /// REQUIRES: the caller holds the session's mutex.
  void open_lookups() {
    auto db = connect_before_the_second_lane();
    lookups_.lose();  // an outdated session still has the lease
    lease_.wait_for(*db, settings_.lease_patience, settings_.keep_waiting);
    prepare_known_orders(*db);
    lookups_.begin(std::move(db));
  }

  /// Takes the lease again if it ended with its session.
  void hold_lease() {
    const std::lock_guard mine(lookups_.busy);
    try {
      if (lookups_.db) pqxx::nontransaction(*lookups_.db).exec("select 1");
    } catch (const pqxx::failure&) {
      lookups_.lose();
    }
    if (!lookups_.db || lookups_.db->outdated()) open_lookups();
  }

  void hold_lease_beside_the_first_lane() {
    hold_lease();
    lanes_[0].lose_if_outdated();
    if (!lanes_[0].db) lanes_[0].begin(connect_before_the_second_lane());
    prove_lease(lanes_[0]);
  }

  /// Throws unless the lease is held on this lane's server. We cannot tell which of the two sessions is on
  /// the wrong server, so the next try opens both again.
  void prove_lease(PgSession& lane) {
    if (lease_.prove(lane) || mutant("no_epoch_check")) return;
    const std::lock_guard theirs(lookups_.busy);
    lease_.forget_holder();
    lookups_.lose();
    throw pqxx::broken_connection(
        "the lease is not held on the server that commits: its session has ended, or the database's address "
        "leads to more than one server");
  }

  void expect_ours(pqxx::transaction_base& tx) {
    const auto rows =
        tx.exec_params("select owner from ledger_writers where writer = $1 for update", settings_.writer);
    if (!rows.empty() && rows[0][0].c_str() != settings_.owner)
      throw Fenced("another settled process (" + std::string(rows[0][0].c_str()) +
                   ") has written to this database since this one did");
  }

  bool write_in(PgSession& lane, const LedgerBatch& batch) {
    prove_lease(lane);
    const auto since = settings_.steady();
    write_batch(*lane.db, batch, settings_.writer, epoch_, std::exchange(lane.ahead, 0) == batch.number);
    lane.db->expect_replicated();
    lease_.committed(batch.number, lane);
    settings_.on_proved(since);
    lane.plan_again_as_tables_grow(batch.opened.size());
    return true;
  }

  /// Writes the second lane's batch in the first lane, after the second lane lost its session: the server may
  /// have no other. All later commits wait for this one. The first lane may already hold rows of the next
  /// batch, and gives them up.
  bool write_for_the_second_lane(const LedgerBatch& batch) {
    PgSession& first = lanes_[0];
    const std::lock_guard mine(first.busy);
    try {
      return write_by_the_first_lane(batch);
    } catch (const pqxx::sql_error& e) {
      if (e.sqlstate() != lock_not_available || !first.db) {
        first.lose();
        throw;
      }
      // Ask here, because no other thread uses this session now.
      const auto why = lock_in_the_way(*first.db, e.what());
      first.lose();
      throw pqxx::sql_error(why, e.query(), lock_not_available);
    } catch (...) {
      first.lose();
      throw;
    }
  }

  /// For use after a lost session: its last COMMIT may have happened although the answer was lost. REQUIRES:
  /// the caller holds the first lane's mutex.
  bool write_by_the_first_lane(const LedgerBatch& batch) {
    PgSession& first = lanes_[0];
    if (!first.db) hold_lease_beside_the_first_lane();
    first.forget_ahead();
    const auto since = settings_.steady();
    if (recorded_batch() != batch.number) {
      try {
        write_in(first, batch);
        vouch_for_timeline();
        return true;
      } catch (const Fenced&) {
        // That session may have committed only now.
        if (recorded_batch() != batch.number) throw;
      }
    }
    lease_.committed(batch.number, first);
    settings_.on_proved(since);
    vouch_for_timeline();
    return true;
  }

  /// Records that a failover has lost nothing, so that no later start takes it for a restore. A failover
  /// always ends the lease. REQUIRES: the first lane has just found our last batch on its server.
  void vouch_for_timeline() {
    PgSession& first = lanes_[0];
    // `write_in` may lose the session after its commit. The next try then finds the batch recorded.
    if (!first.db) throw pqxx::broken_connection("the session has ended after its commit");
    if (vouched_beside_ == first.lease_holder) return;
    note_timeline(*first.db, timeline_of(*first.db));
    vouched_beside_ = first.lease_holder;
  }

  /// The number of the last recorded batch, read in the first lane's session. `for update` waits until a
  /// session that is ending has committed or rolled back. It also writes, so it waits until the synchronous
  /// standby has all that we can see.
  std::int64_t recorded_batch() {
    const auto rows =
        pqxx::nontransaction(*lanes_[0].db)
            .exec_params("select batch from ledger_writers where writer = $1 and epoch = $2 for update",
                         settings_.writer, epoch_);
    lanes_[0].db->expect_replicated();
    if (rows.empty() && mutant("no_epoch_check")) return 0;
    if (rows.empty())
      throw Fenced("this writer was deposed: its epoch " + std::to_string(epoch_) + " has passed");
    return rows[0][0].as<std::int64_t>();
  }

  /// Names the session that holds the lock which we did not get. `db` has just rolled back its statement, so
  /// it holds no lock itself. Our other lane is left out, because it waits for this one.
  std::string lock_in_the_way(PgConnection& db, const std::string& otherwise) {
    try {
      std::string words;
      pqxx::nontransaction session(db);
      for (const auto& r :
           session.exec("select l.pid, coalesce(a.usename, 'of nobody'), min(c.relname::text) "
                        "from pg_locks l join pg_class c on c.oid = l.relation "
                        "left join pg_stat_activity a on a.pid = l.pid "
                        "where l.granted and l.mode <> 'AccessShareLock' and l.pid <> pg_backend_pid() "
                        "and l.pid not in (" +
                        std::to_string(lanes_[0].process) + ", " + std::to_string(lanes_[1].process) +
                        ") "
                        "and l.database = (select oid from pg_database where datname = current_database()) "
                        "and c.relkind in ('r', 'p') and c.relnamespace = 'public'::regnamespace "
                        "group by 1, 2 order by 1"))
        words += (words.empty() ? "blocked by the database session " : ", and by session ") +
                 r[0].as<std::string>() + " of user " + r[1].as<std::string>() + ", which locks " +
                 r[2].as<std::string>();
      return words.empty() ? otherwise : words;
    } catch (const pqxx::failure&) {
      return otherwise;
    }
  }

  void forget_troubles() {
    const std::lock_guard one_by_one(telling_);
    for (PgSession* session : {&lanes_[0], &lanes_[1], &lookups_}) session->trouble.clear();
  }

  /// Notes the result of a session's work, and reports when the database goes away or comes back. An empty
  /// `trouble` means success. The database is back only when no session has trouble, because look-ups may
  /// work while writing does not.
  void tell(PgSession& session, const std::string& trouble) {
    const std::lock_guard one_by_one(telling_);
    const bool same = std::exchange(session.trouble, trouble) == trouble;
    const bool all_work = lanes_[0].trouble.empty() && lanes_[1].trouble.empty() && lookups_.trouble.empty();
    if (said_ == trouble || (trouble.empty() ? !all_work : same)) return;
    said_ = trouble;
    settings_.on_database(trouble.empty(), trouble);
  }

  /// Ends a session after a failure. Returns the reason.
  std::string give_up(PgSession& session, const std::string& what, const std::string& sqlstate = "") {
    const std::lock_guard mine(session.busy);
    auto why = session.broken_because();
    if (why.empty())
      why = sqlstate == lock_not_available && session.db ? lock_in_the_way(*session.db, what) : what;
    // A lane's next try asks in a new session what was recorded. The other session holds the lease, so it is
    // kept if it works.
    if (&session != &lookups_ || !session.works()) session.lose();
    return one_line(std::move(why));
  }

  /// Repeats `work` until it succeeds, and waits while the database is away. Errors that another try cannot
  /// solve are passed on.
  template <class Work>
  auto persistently(PgSession& session, Work work) -> decltype(work()) {
    for (auto pause = std::chrono::milliseconds(20);;
         pause = std::min(pause * 2, std::chrono::milliseconds(500))) {
      std::string why;
      try {
        auto done = work();
        tell(session, "");  // only now: a new session may wait for the same lock
        return done;
      } catch (const Fenced& e) {
        settings_.on_fenced(e.what());
        throw;
      } catch (const pqxx::sql_error& e) {
        if (!passing(e.sqlstate())) throw;
        why = give_up(session, e.what(), e.sqlstate());
      } catch (const pqxx::failure& e) {  // a lost connection, or a COMMIT without an answer
        why = give_up(session, e.what());
      }
      tell(session, why);
      if (!settings_.keep_waiting()) throw std::runtime_error("stopped while the database is away: " + why);
      std::this_thread::sleep_for(pause);
    }
  }

  PgLedgerSettings settings_;
  PgLease lease_;
  PgNameFilter names_;
  std::atomic<bool> has_nettings_{true};
  std::array<PgSession, 2> lanes_;
  PgSession lookups_;
  std::int64_t epoch_ = 0;
  std::string vouched_beside_;  // the first lane's `lease_holder` when the timeline was last noted
  std::mutex telling_;
  std::optional<std::string> said_;  // last report: why the database is away; empty: it is there
  // Guarded by the second lane's mutex:
  bool second_lane_opens_ = false;
  std::chrono::steady_clock::time_point second_lane_opens_at_{};  // no try before this time
  std::jthread opener_;  // last member, so that its thread ends first
};
}  // namespace

std::unique_ptr<LedgerStore> make_pg_ledger_store(PgLedgerSettings settings) {
  return std::make_unique<PgLedgerStore>(std::move(settings));
}
}  // namespace settled
