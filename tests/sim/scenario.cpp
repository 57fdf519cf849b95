#include "tests/sim/scenario.hpp"

#include "domain/settlements/kinds.hpp"
#include "security/digest.hpp"
#include "tests/sim/sim_books.hpp"
#include "tests/sim/sim_clients.hpp"
#include "tests/sim/sim_compliance.hpp"
#include "tests/sim/sim_file_bank.hpp"
#include "tests/sim/sim_merchant.hpp"
#include "tests/sim/sim_nettings.hpp"
#include "tests/sim/sim_payroll.hpp"
#include "tests/sim/sim_process.hpp"
#include "tests/sim/sim_statements.hpp"
#include "tests/sim/sim_treasury.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <array>
#include <list>

namespace settled::tests {
namespace {
using namespace std::chrono_literals;
using std::chrono::microseconds;
using std::chrono::milliseconds;

/// Ends the actor that does not catch it. It is no std::exception, so that our code cannot take it for a
/// refusal.
struct Death {};

/// How many faults this run has. Drawn once.
struct Weather {
  int kill = 0;          // an actor is killed: per step, in 1/10 of a thousandth
  int crash = 0;         // the process is killed: the same
  int usurp = 0;         // another writer takes over: the same
  int commit_fault = 0;  // per commit, in thousandths
  int queued = 0;        // orders that wait for funds instead of failing, in thousandths
  int answer_lost = 0;   // per answer to another actor or to a client
  int creep = 0;         // the time moves although messages wait: per step
  int wall_jump = 0;     // the wall clock is set, per step, in 1/10 of a thousandth
  int pause = 0;         // an actor gets no turn for a while: per step, the same
  int interrupt = 0;     // a person pauses or stops the file of payments: the same
  int standby = 0;       // the database's address leads to a standby for a while: the same
  BankTrouble bank;
  microseconds lasts{0};
};

class Scenario {
 public:
  Scenario(std::uint64_t seed, Verdict& verdict);
  ~Scenario() { world_.kill_all_but({}); }  // first, because the actors report their end to the members below
  Scenario(const Scenario&) = delete;
  Scenario& operator=(const Scenario&) = delete;
  void run();
  SimResult result() const;

 private:
  void draw_weather();
  SimProcessSettings process_settings();
  void open_accounts();
  void fund(AccountId account, std::int64_t amount, const std::string& key);
  SettlementOrder payment(const SettlementOrder& like);
  void look_at_late_money();
  bool paid_too_late(const Settlement& s) const;
  void plan_orders();
  void plan_payroll();
  void plan_payouts();
  void change_payroll(BulkStep step);
  void resume_payroll();
  void storm();
  void trouble_actors();
  void trouble_bank();
  void lead_to_standby();
  bool on_standby() const { return stormy_ && world_.now() < standby_until_; }
  bool knows_accepted(SettlementId id) const;
  void usurp();
  void crash();
  caf::strong_actor_ptr any_actor();
  void kill_one();
  void pause_one();
  void heal();
  void fund_everybody();
  void calm_down();
  bool at_rest() const;
  void step_or_wait();
  CommitFault commit_fault();
  void durable();
  void final_checks();
  /// `n` is in 1/10 of a thousandth.
  bool rarely(int n) { return n > 0 && world_.chance().below(10'000) < static_cast<std::size_t>(n); }
  void fault(const std::string& what) {
    ++faults_;
    if (verdict_.keeps()) verdict_.note("FAULT " + what);
  }

  std::uint64_t seed_;
  Verdict& verdict_;
  VirtualActors world_;
  Weather weather_;
  bool stormy_ = false;
  Micros standby_until_ = 0;
  std::size_t faults_ = 0;
  std::shared_ptr<MemoryBooks> books_ = std::make_shared<MemoryBooks>();
  std::shared_ptr<SimBank> bank_;
  std::unique_ptr<SimProcess> process_;
  std::unique_ptr<SimClients> clients_;
  std::unique_ptr<SimPayroll> payroll_;        // null: this run has no file of payments
  std::unique_ptr<SimStatements> statements_;  // null: this run has none
  std::optional<SimTreasury> treasury_;
  std::optional<SimNettings> nettings_;
  std::optional<SimMerchant> merchant_;
  std::optional<SimCompliance> compliance_;
  std::list<SimFileBank> file_banks_;
  AccountId shop_;
};

Scenario::Scenario(std::uint64_t seed, Verdict& verdict)
    : seed_(seed), verdict_(verdict), world_(Order::chance, seed) {
  if (verdict_.keeps()) {
    world_.trace = [this](const std::string& what) { verdict_.note(what); };
    verdict_.set_clock([this] { return std::to_string(world_.now() / 1'000) + "ms"; });
  }
  draw_weather();
  auto& chance = world_.chance();
  if (chance.per_mille(500))
    books_->records.push_back({.kind = "fee_schedule",
                               .name = "XOF",
                               .version = 1,
                               .value = R"({"bands":[{"flat":"3","percent":"1"}]})",
                               .valid_from = 1});
  if (seed % 2 == 0)
    books_->records.push_back({.kind = "fee_schedule",
                               .name = "XOF-transfer",
                               .version = 1,
                               .value = R"({"paid_by":"receiver","bands":[{"percent":"2"}]})",
                               .valid_from = 1});
  const Capability capability{.idempotent_by_reference = chance.per_mille(400),
                              .status_by_reference = true,
                              .not_found_final_after = milliseconds(chance.one_of(200, 2'000, 2'000, 30'000)),
                              .answers_later = chance.per_mille(500)};
  bank_ = std::make_shared<SimBank>(
      world_, verdict_, SimBankSettings{.capability = capability, .knows_accepted = [this](SettlementId id) {
                                          return knows_accepted(id);
                                        }});
  process_ = std::make_unique<SimProcess>(world_, verdict_, process_settings());
  clients_ = std::make_unique<SimClients>(
      world_, verdict_,
      SimClientsSettings{.books = books_,
                         .intake = [this] { return process_->runs() ? process_->intake() : IntakeActor{}; },
                         .loses_answer =
                             [this] {
                               const bool lost = stormy_ && world_.chance().per_mille(weather_.answer_lost);
                               if (lost) fault("answer to a client lost");
                               return lost;
                             }});
}

void Scenario::draw_weather() {
  auto& chance = world_.chance();
  const auto level = [&] { return chance.one_of(0, 0, 20, 100, 300); };
  weather_.kill = chance.one_of(0, 20, 100, 300);
  weather_.crash = chance.one_of(0, 0, 10, 50);
  weather_.usurp = chance.one_of(0, 0, 0, 20);
  weather_.commit_fault = chance.one_of(0, 0, 20, 100, 300);
  weather_.answer_lost = chance.one_of(0, 0, 20, 100);
  weather_.creep = chance.one_of(0, 0, 20, 200);
  weather_.wall_jump = chance.one_of(0, 0, 0, 20);
  weather_.pause = chance.one_of(0, 0, 50, 200);
  weather_.queued = chance.one_of(0, 0, 500);
  auto& bank = weather_.bank;
  for (int* rate :
       {&bank.request_lost, &bank.answer_lost, &bank.effect_late, &bank.server_error, &bank.not_sent,
        &bank.refused, &bank.accepted, &bank.delivered_twice, &bank.slow, &bank.inquiry_lost})
    *rate = level();
  bank.hidden = chance.one_of(0, 500);
  bank.poisoned = chance.one_of(0, 0, 150);
  weather_.standby = chance.one_of(0, 0, 50);
  weather_.lasts = milliseconds(chance.between(1'000, 60'000));
}

SimProcessSettings Scenario::process_settings() {
  auto& chance = world_.chance();
  SimProcessSettings settings;
  settings.store.books = books_;
  settings.store.fault = [this](const LedgerBatch& batch) {
    if (auto why = compliance_ ? compliance_->wrong_in(batch) : ""; !why.empty()) verdict_.fail(why);
    return commit_fault();
  };
  settings.store.on_durable = [this] { durable(); };
  settings.store.on_read = [this] {
    if (on_standby()) throw std::runtime_error("the server is a standby");
    if (!stormy_ || !world_.chance().per_mille(weather_.commit_fault / 4)) return;
    fault("read refused");
    throw std::runtime_error("the database refused the question");
  };
  settings.bank = bank_;
  settings.settlement = {.transaction_timeout = milliseconds(chance.one_of(15'000, 300'000)),
                         .answer_max = 20s,
                         .send_lasts_max = 5s,
                         .approval_max = milliseconds(chance.one_of(5'000, 300'000))};
  settings.breaker = {.failure_threshold = chance.one_of(2, 5),
                      .success_threshold = 2,
                      .timeout = milliseconds(chance.one_of(1'000, 20'000)),
                      .half_open_max_calls = chance.one_of(1, 3)};
  settings.calls_under_way_max = static_cast<std::size_t>(chance.one_of(1, 4, 256));
  settings.loses_answer = [this] {
    const bool lost = stormy_ && world_.chance().per_mille(weather_.answer_lost);
    if (lost) fault("answer of a rail lost");
    return lost;
  };
  return settings;
}

CommitFault Scenario::commit_fault() {
  if (on_standby()) return CommitFault::refused;
  auto& chance = world_.chance();
  if (!stormy_ || !chance.per_mille(weather_.commit_fault)) return CommitFault::none;
  if (chance.per_mille(100)) {
    fault("the writer dies before its commit");
    throw Death{};
  }
  if (chance.per_mille(200)) {  // the writer blocks, and everything else continues
    fault("the database is away");
    const Micros until = world_.now() + chance.between(1'000, 20'000'000);
    while (world_.now() < until && world_.wait()) {
    }
  }
  const auto what = chance.one_of(CommitFault::refused, CommitFault::refused, CommitFault::request_lost,
                                  CommitFault::answer_lost);
  fault("commit " + std::string(to_string(what)));
  return what;
}

void Scenario::durable() {
  if (auto why = wrong_in_books(*books_); !why.empty()) verdict_.fail(why);
  if (stormy_ && world_.chance().per_mille(weather_.commit_fault / 10)) {
    fault("the writer dies after its commit");
    throw Death{};
  }
}

/// Does nothing if this funding was already made.
void Scenario::fund(AccountId account, std::int64_t amount, const std::string& key) {
  const auto funded =
      world_.ask<AccountChanged>(process_->ledger(), FundAccount{.caller = Caller::a_person("awa"),
                                                                 .idempotency_key = key + account.text(),
                                                                 .account = account,
                                                                 .amount = {amount, *currency_from("XOF")},
                                                                 .reference = key + "deposit"});
  if (funded.refusal.code != Errc::ok)
    verdict_.note("a deposit is refused: " + funded.refusal.detail.in(Lang::en));
  if (funded.proposal.empty()) return;
  const auto approved = world_.ask<RecordsFound>(
      process_->ledger(),
      DecideRecord{Caller::a_person("kofi"), "funding", funded.proposal, true, sha256(funded.shown), ""});
  for (const Refusal& why : approved.refusals)
    verdict_.note("a deposit is not approved: " + why.detail.in(Lang::en));
}

void Scenario::open_accounts() {
  const auto open = [&](AccountKind kind, const char* bank, std::int64_t funds, bool is_default = false) {
    const auto opened = world_.ask<AccountChanged>(
        process_->ledger(),
        OpenAccount{
            "ops",
            {.kind = kind, .bank = bank, .currency = *currency_from("XOF"), .is_default = is_default}});
    fund(opened.account.id, funds, "at the start ");
  };
  auto& chance = world_.chance();
  open(AccountKind::vostro, "ABIDCIAB", chance.between(300, 2'000));
  open(AccountKind::vostro, "BAMAMLBA", chance.between(300, 2'000));
  open(AccountKind::nostro, "DAKRSNDA", chance.between(500, 3'000), true);
  open(AccountKind::nostro, "MTN-CI", chance.between(500, 3'000));
  for (const std::uint64_t phone : {221771234567, 2250701020304}) {
    const auto wallet = world_.ask<AccountChanged>(
        process_->ledger(),
        OpenAccount{
            "ops",
            {.kind = AccountKind::wallet, .phone = PhoneNumber(phone), .currency = *currency_from("XOF")}});
    fund(wallet.account.id, chance.between(100, 1'000), "at the start ");
    shop_ = wallet.account.id;
  }
}

/// Over an operator of wallets: to the shop, from the shop, or from one customer to another.
SettlementOrder Scenario::payment(const SettlementOrder& like) {
  auto& chance = world_.chance();
  SettlementOrder order{.obligation_id = like.obligation_id, .amount = like.amount};
  const bool pays = chance.per_mille(250), to_shop = !pays && chance.per_mille(600);
  order.flow = pays ? Flow::disbursement : to_shop ? Flow::collection : Flow::operator_collection;
  order.payer = pays ? Party{.account = shop_} : Party{.phone = PhoneNumber(2250512345678)};
  order.payee = to_shop ? Party{.account = shop_} : Party{.phone = PhoneNumber(2250587654321)};
  return order;
}

/// What the hourly look at ended payments does: a customer may have paid after we had given up.
void Scenario::look_at_late_money() {
  WatchEnded ended;
  for (const auto& [id, row] : books_->settlements)
    if (paid_too_late(row.settlement)) ended.settlements.push_back(row.settlement);
  if (!ended.settlements.empty()) caf::anon_send(process_->intake(), std::move(ended));
}

bool Scenario::paid_too_late(const Settlement& s) const {
  const auto at = bank_->records().find(s.reference);
  return s.status == Status::ROLLED_BACK && needs_approval(s.order) && at != bank_->records().end() &&
         at->second.executions > 0;
}

void Scenario::plan_orders() {
  auto& chance = world_.chance();
  const auto orders = chance.between(2, 8);
  std::vector<std::size_t> wishes;
  for (std::int64_t i = 0; i < orders; ++i) {
    const auto amount = chance.between(50, 600);
    NewSettlement order{.idempotency_key = "k" + std::to_string(i),
                        .request_digest = {static_cast<std::uint8_t>(i)},
                        .order = {.obligation_id = "ob" + std::to_string(i),
                                  .payer = {.bank = chance.one_of("ABIDCIAB", "ABIDCIAB", "BAMAMLBA")},
                                  .payee = {.bank = chance.one_of("DAKRSNDA", "LOMETGLO")},
                                  .amount = {amount, *currency_from("XOF")},
                                  .settlement_date = ""},
                        .trace_id = {}};
    if (chance.per_mille(250)) {  // collected at one bank, and paid on at the other
      order.order.flow = Flow::bank_collection;
      order.order.payer.bank = order.order.payee.bank == "DAKRSNDA" ? "LOMETGLO" : "DAKRSNDA";
    }
    if (chance.per_mille(200)) {  // between wallets
      order.order.flow = Flow::transfer;
      order.order.payer = {.phone = PhoneNumber(221771234567)};
      order.order.payee = {.phone = PhoneNumber(2250701020304)};
      if (chance.per_mille(300)) std::swap(order.order.payer, order.order.payee);
    }
    if (chance.per_mille(250)) order.order = payment(order.order);
    if (order.order.flow == Flow::collection && chance.per_mille(400)) {
      order.order.flow = Flow::from_another_house;
      order.order.payer.bank = "MTN-CI";
      order.arrival = std::make_shared<Arrival>(Arrival{"wallets", chance.per_mille(500)});
    }
    if (chance.per_mille(weather_.queued)) order.order.insufficient_funds = Otherwise::queue;
    wishes.push_back(clients_->wish("alice", order));
    // The same key again: with the same order, with another order, or from another client.
    if (chance.per_mille(300)) wishes.push_back(clients_->wish("alice", order));
    if (chance.per_mille(100)) wishes.push_back(clients_->wish("bob", order));
    if (chance.per_mille(200)) {  // the same obligation under another key
      auto twin = order;
      twin.idempotency_key += " again";
      wishes.push_back(clients_->wish("alice", twin));
    }
    if (chance.per_mille(100)) {
      order.order.amount.minor += 1;
      order.request_digest[1] = 1;
      wishes.push_back(clients_->wish("mallory", order));
      order.order.amount.minor += 1;
      order.request_digest[1] = 2;
      wishes.push_back(clients_->wish("mallory", order));
    }
  }
  std::map<std::string, std::vector<std::size_t>> together;  // by client, because a call has only one
  for (const auto i : wishes) {
    auto& batch = together[clients_->caller(i)];
    batch.push_back(i);
    if (chance.per_mille(300)) continue;
    world_.after(microseconds(chance.between(0, chance.one_of(1'000, 5'000'000))),
                 [this, batch] { clients_->send(batch); });
    batch.clear();
  }
  for (const auto& [caller, batch] : together)
    if (!batch.empty()) world_.after(1ms, [this, batch = batch] { clients_->send(batch); });
}

/// The shop pays accounts at a bank. Two banks of files with little money take the slices.
void Scenario::plan_payouts() {
  auto& chance = world_.chance();
  const Currency francs = *currency_from("XOF");
  fund(shop_, 1'000, "for payouts ");
  for (const char* bic : {"FILASNDA", "FILBSNDA"}) {
    OpenAccount treasury{Caller::a_person("awa"),
                         {.kind = AccountKind::treasury, .bank = bic, .currency = francs}};
    treasury.account.external_id = bic;
    const auto opened = world_.ask<AccountChanged>(process_->ledger(), treasury);
    world_.ask<RecordsFound>(process_->ledger(),
                             DecideRecord{Caller::a_person("kofi"), "account_terms", opened.proposal, true,
                                          sha256(opened.shown), ""});
    if (books_->accounts.at(opened.account.id).external_id != bic)
      verdict_.fail("a treasury account has no number");
    fund(opened.account.id, chance.between(200, 1'500), "at the start ");
    file_banks_.emplace_back(world_, verdict_, *process_, bic).trouble = chance.one_of(0, 50, 200);
  }
  process_->kill();
  process_->start();
  for (std::int64_t n = chance.between(1, 4); n > 0; --n) {
    SettlementOrder order{.payer = {.account = shop_},
                          .payee = {.bank = "THIESNDA"},
                          .amount = {chance.between(50, 500), francs},
                          .flow = Flow::payout_slice};
    order.payee.id = {IdType::ACCOUNT_ID, "00123456"};
    order.payee.name = "Awa Diop";
    const auto wish = clients_->wish("alice", {.idempotency_key = "out" + std::to_string(n), .order = order});
    world_.after(microseconds(chance.between(0, 5'000'000)), [this, wish] { clients_->send({wish}); });
  }
}

void Scenario::plan_payroll() {
  payroll_ = std::make_unique<SimPayroll>(world_, process_->ledger(), books_, [this] {
    const bool fails = stormy_ && world_.chance().per_mille(weather_.commit_fault / 2);
    if (fails) fault("the bulk store fails");
    return fails;
  });
  process_->pay_files([this] { return payroll_->spawn_store(); });
  weather_.interrupt = world_.chance().one_of(0, 200);
  resume_payroll();
}

void Scenario::change_payroll(BulkStep step) {
  if (process_->runs()) caf::anon_send(process_->desk(), ChangeBulk{.job = payroll_->job().id, .step = step});
}

/// A person looks at the job until it has ended, and resumes it if it is paused.
void Scenario::resume_payroll() {
  if (payroll_->job().state == BulkState::PAUSED) change_payroll(BulkStep::resume);
  if (!payroll_->ended()) world_.after(5s, [this] { resume_payroll(); });
}

void Scenario::step_or_wait() {
  if (stormy_ && world_.chance().per_mille(weather_.creep)) {
    if (world_.wait()) return;
  }
  if (!world_.step()) world_.wait();
}

void Scenario::storm() {
  stormy_ = true;
  bank_->trouble = weather_.bank;
  const Micros end = world_.now() + weather_.lasts.count();
  for (int guard = 0; guard < 20'000 && world_.now() < end && !verdict_.failed(); ++guard) {
    trouble_actors();
    if (process_->runs() && process_->wants_to_end()) crash();
    step_or_wait();
  }
}

void Scenario::trouble_actors() {
  if (rarely(weather_.kill)) kill_one();
  if (rarely(weather_.crash) && process_->runs()) crash();
  if (rarely(weather_.usurp) && process_->runs()) usurp();
  if (rarely(weather_.standby)) lead_to_standby();
  if (rarely(weather_.pause)) pause_one();
  if (rarely(weather_.interrupt) && !payroll_->ended())
    change_payroll(world_.chance().one_of(BulkStep::pause, BulkStep::stop));
  if (rarely(weather_.wall_jump)) {
    fault("the wall clock is set");
    world_.set_wall(std::chrono::seconds(world_.chance().between(-3'600, 3'600)));
  }
  if (rarely(weather_.bank.not_sent / 10)) trouble_bank();
}

/// A standby has old data, so the store refuses each session with it. The model begins there: look-ups and
/// commits fail, and no order may pass without its look-up. That the PostgreSQL store does refuse such a
/// session is tested against PostgreSQL.
void Scenario::lead_to_standby() {
  fault("the database's address leads to a standby");
  standby_until_ = world_.now() + world_.chance().between(100'000, 5'000'000);
}

/// By the recorded answers, and not by what the ledger has made of them.
bool Scenario::knows_accepted(SettlementId id) const {
  return std::any_of(books_->attempts.begin(), books_->attempts.end(), [id](const auto& one) {
    return one.row.settlement == id && one.row.attempt.answer.outcome == Outcome::accepted;
  });
}

void Scenario::trouble_bank() {
  if (bank_->trouble.down) return;
  fault("the bank is down");
  bank_->trouble.down = true;
  world_.after(milliseconds(world_.chance().between(100, 10'000)), [this] { bank_->trouble.down = false; });
}

caf::strong_actor_ptr Scenario::any_actor() {
  auto& chance = world_.chance();
  const char* name = chance.one_of("settlement", "settlement", "settlement", "intake", "circuit_breaker",
                                   "connector", "ledger_writer");
  if (payroll_ && chance.per_mille(300)) name = chance.one_of("bulk_job", "bulk_job", "bulk_desk");
  const auto living = world_.living(name);
  return living.empty() ? nullptr : living[chance.below(living.size())];
}

void Scenario::kill_one() {
  const auto victim = any_actor();
  if (!victim) return;
  fault("kill " + std::to_string(victim->id()));
  world_.kill(victim);
}

void Scenario::pause_one() {
  const auto who = any_actor();
  if (!who) return;
  fault("pause " + std::to_string(who->id()));
  world_.pause(who, microseconds(world_.chance().between(1'000, 20'000'000)));
}

/// Another writer takes over the ledger, while ours continues and does not know it yet.
void Scenario::usurp() {
  fault("another writer takes over");
  const auto store = process_->settings().store;
  const auto usurper = world_.system().spawn(
      quiet_writer, LedgerWriterSettings{.make_store = [store] { return make_memory_ledger_store(store); },
                                         .book = {.clock = world_.wall(), .ids = world_.ids()}});
  if (world_.chance().per_mille(500))
    caf::anon_send(
        usurper,
        OpenAccount{"ops",
                    {.kind = AccountKind::nostro, .bank = "ACCRGHAC", .currency = *currency_from("GHS")}});
}

void Scenario::crash() {
  fault("the process dies");
  process_->kill();
  world_.after(milliseconds(world_.chance().between(1, 3'000)), [this] {
    if (!process_->runs()) process_->start();
  });
}

void Scenario::heal() {
  stormy_ = false;
  verdict_.note("everything heals");
  bank_->trouble = {};
  for (SimFileBank& bank : file_banks_) bank.trouble = 0;
}

/// Funds all accounts, so that orders that wait for money can go on.
void Scenario::fund_everybody() {
  if (std::none_of(books_->settlements.begin(), books_->settlements.end(),
                   [](const auto& one) { return one.second.settlement->status == Status::PENDING; }))
    return;
  try {
    for (const auto& [id, account] : std::map(books_->accounts))
      if (account.kind == AccountKind::vostro || account.is_default || (id == shop_ && !file_banks_.empty()))
        fund(id, 100'000, "later ");
  } catch (const std::runtime_error& e) {
    verdict_.note(std::string("not funded yet: ") + e.what());
  }
}

bool Scenario::at_rest() const {
  if ((payroll_ && !payroll_->ended()) || (statements_ && !statements_->all_funded())) return false;
  if ((nettings_ && !nettings_->at_rest()) || (merchant_ && !merchant_->at_rest())) return false;
  if (!clients_->all_answered() || bank_->on_the_way > 0) return false;
  if (!std::ranges::all_of(file_banks_, &SimFileBank::at_rest)) return false;
  return std::all_of(books_->settlements.begin(), books_->settlements.end(), [&](const auto& one) {
    return final_status(one.second.settlement->status) && !paid_too_late(one.second.settlement);
  });
}

/// Everything must end without help. Only parked settlements need the next start.
void Scenario::calm_down() {
  // A reversal waits 10 minutes, and an hour more if the wall clock was set back.
  const Micros late = world_.now() + microseconds(2h).count();
  int starts_left = 3;
  for (int guard = 0; !at_rest() && !verdict_.failed(); ++guard) {
    if (process_->runs() && (process_->wants_to_end() || process_->has_parked())) {
      if (starts_left-- == 0) return verdict_.fail("without any trouble the process does not get well");
      crash();
    }
    if (guard % 1'000 == 999 && process_->runs()) fund_everybody();
    if (guard % 100 == 99 && process_->runs()) look_at_late_money();
    step_or_wait();
    if (world_.now() > late || guard > 100'000) return;
  }
  world_.advance(1min);  // for late effects
}

void Scenario::final_checks() {
  if (verdict_.failed()) return;
  if (auto why = wrong_in_books(*books_); !why.empty()) return verdict_.fail(why);
  if (auto why = wrong_in_history(*books_); !why.empty()) return verdict_.fail(why);
  if (!clients_->all_answered()) return verdict_.fail("a client never had its answer");
  if (auto why = wrong_at_the_end(*books_, *bank_); !why.empty()) return verdict_.fail(why);
  const auto wrong_in = [](const auto& part) { return part ? part->wrong_at_the_end() : ""; };
  for (const auto& why : {wrong_in(payroll_), wrong_in(statements_), wrong_in(treasury_),
                          wrong_in(compliance_), wrong_in(nettings_), wrong_in(merchant_)})
    if (!why.empty()) return verdict_.fail(why);
  for (const SimFileBank& bank : file_banks_)
    if (auto why = bank.wrong_at_the_end(); !why.empty()) return verdict_.fail(why);
  if (const auto left = world_.living("settlement").size(); left > 0)
    return verdict_.fail(std::to_string(left) + " actors of settlements that are final");
  const auto health = world_.ask<HealthReport>(process_->intake(), ReadHealth{});
  if (!health.ready || health.in_flight != 0 || health.recovering != 0)
    return verdict_.fail("the intake is not at rest: in flight " + std::to_string(health.in_flight) +
                         ", recovering " + std::to_string(health.recovering));
  if (!world_.ask<InFlight>(process_->ledger(), ReadInFlight{}).settlements.empty())
    return verdict_.fail("the writer's book has settlements in flight");
}

void Scenario::run() {
  process_->start();
  open_accounts();
  if (seed_ % 6 == 1) compliance_.emplace(world_, *process_, *books_, shop_, PhoneNumber(2250587654321));
  if (seed_ % 5 == 0) statements_ = std::make_unique<SimStatements>(world_, *process_, books_);
  if (seed_ % 7 == 1) plan_payouts();
  if (seed_ % 14 == 2) nettings_.emplace(world_, *process_, *books_);
  if (seed_ % 28 == 1) merchant_.emplace(world_, *process_, *books_);
  if (seed_ % 14 == 8) treasury_.emplace(world_, *process_, *clients_, *books_);
  if (seed_ % 3 == 0) plan_payroll();
  plan_orders();
  storm();
  if (!verdict_.failed()) {
    heal();
    calm_down();
  }
  final_checks();
}

SimResult Scenario::result() const {
  return {.seed = seed_,
          .why = verdict_.why(),
          .notes = verdict_.notes(),
          .settlements = books_->settlements.size(),
          .steps = world_.steps(),
          .restarts = static_cast<std::size_t>(process_->restarts + process_->starts - 1),
          .faults = faults_};
}
}  // namespace

SimResult run_scenario(std::uint64_t seed, std::size_t lines) {
  Verdict verdict;
  verdict.keep(lines);
  Scenario scenario(seed, verdict);
  try {
    scenario.run();
  } catch (const std::exception& e) {
    verdict.fail(std::string("the run ended with ") + e.what());
  }
  return scenario.result();
}
}  // namespace settled::tests
