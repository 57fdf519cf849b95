// A ledger in memory with a real ledger writer, a rail that answers as the test says, and a clock that only
// the test moves.
#pragma once
#include "actors/intake/intake.hpp"
#include "ledger/commit/ledger_writer.hpp"
#include "tests/actors/scripted_rail.hpp"
#include "tests/ledger/blocking.hpp"
#include "tests/ledger/memory_ledger_store.hpp"

#include <boost/test/unit_test.hpp>

namespace settled::tests {
using namespace std::chrono_literals;

struct ActorFixture {
  VirtualActors world;
  std::shared_ptr<MemoryBooks> books = std::make_shared<MemoryBooks>();
  MemoryLedgerSettings store{.books = books};
  LedgerActor writer;
  std::shared_ptr<RailScript> rail = std::make_shared<RailScript>();
  Capability capability{
      .idempotent_by_reference = false, .status_by_reference = true, .not_found_final_after = 2s};
  SettlementSettings settings{
      .transaction_timeout = 60s, .send_begins_max = 10s, .answer_max = 20s, .send_lasts_max = 5s};
  std::size_t payments_max = 256;
  bool in_quarantine = false;
  BlockedFilePtr blocked;
  Micros proven = 0;
  std::chrono::seconds commit_takes{0};  // so old is the proof of each commit

  ActorFixture() {
    rail->clock = world.steady();
    writer = caf::actor_cast<LedgerActor>(world.system().spawn(
        ledger_writer, LedgerWriterSettings{.make_store =
                                                [this] {
                                                  auto now = store;
                                                  now.fault = [this](const LedgerBatch& b) {
                                                    return store.fault(b);
                                                  };
                                                  now.on_durable = [this] { store.on_durable(); };
                                                  now.steady = world.steady();
                                                  now.on_proved = [this](Micros since) {
                                                    proven = since - micros(commit_takes);
                                                  };
                                                  return make_memory_ledger_store(now);
                                                },
                                            .book = {.clock = world.wall(),
                                                     .ids = world.ids(),
                                                     .blocked_file = [this] { return blocked; },
                                                     .quarantined = [this] { return in_quarantine; }}}));
    open_account(AccountKind::vostro, "ABIDCIAB");
    open_account(AccountKind::nostro, "DAKRSNDA");
  }

  void block(const std::string& name) {
    blocked = blocking(name);
    world.ask<Count>(writer, ScreenAgain{});
  }

  ~ActorFixture() { world.kill_all_but({}); }
  ActorFixture(const ActorFixture&) = delete;
  ActorFixture& operator=(const ActorFixture&) = delete;

  void open_account(AccountKind kind, const std::string& bank) {
    const auto xof = *currency_from("XOF");
    const auto opened =
        world.ask<AccountChanged>(writer, OpenAccount{"ops", {.kind = kind, .bank = bank, .currency = xof}});
    world.ask<AccountChanged>(
        writer,
        FundAccount{
            .caller = "ops", .idempotency_key = bank, .account = opened.account.id, .amount = {1'000, xof}});
  }

  NewSettlement order(const std::string& key) const {
    return {.idempotency_key = key,
            .request_digest = {},
            .order = {.obligation_id = key,
                      .payer = {.bank = "ABIDCIAB"},
                      .payee = {.bank = "DAKRSNDA"},
                      .amount = {100, *currency_from("XOF")},
                      .settlement_date = ""},
            .trace_id = {}};
  }

  /// A settlement with a durable hold and intent, as its actor gets it.
  Settlement row(const std::string& key = "k", const Admission& admission = {}) {
    const auto answer = world.ask<Submissions>(
        writer, OpenSettlements{"test", {{SettlementId{world.ids()()}, order(key), "bank", admission}}});
    BOOST_REQUIRE(answer.results.at(0).settlement->status == Status::EXECUTING);
    return answer.results.at(0).settlement;
  }

  std::shared_ptr<const SettlementContext> context() {
    return std::make_shared<SettlementContext>(
        SettlementContext{.ledger = writer,
                          .rail = caf::actor_cast<RailActor>(world.system().spawn(scripted_rail, rail)),
                          .capability = capability,
                          .payments_max = payments_max,
                          .settings = settings,
                          .clock = world.wall(),
                          .steady = world.steady(),
                          .proven = [this] { return proven; },
                          .chance = [] { return 0; },
                          .recovering = [this] { return in_quarantine; }});
  }

  const Settlement& recorded(SettlementId id) const { return books->settlements.at(id).settlement; }
  const Settlement& only_one() const { return books->settlements.begin()->second.settlement; }
  std::size_t actors_alive() { return world.living("settlement").size(); }
};

}  // namespace settled::tests

// The text that Boost.Test prints.
namespace settled {
inline std::ostream& boost_test_print_type(std::ostream& out, Status status) {
  return out << to_string(status);
}
}  // namespace settled
