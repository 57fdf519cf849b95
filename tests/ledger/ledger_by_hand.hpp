// A ledger in memory that is led by hand: each decision is committed to books with the database's rules.
#pragma once
#include "ledger/ledger_book.hpp"
#include "tests/admissions.hpp"
#include "tests/ledger/blocking.hpp"
#include "tests/ledger/memory_ledger_store.hpp"
#include "tests/values.hpp"

#include <boost/test/unit_test.hpp>

namespace settled::tests {
inline const std::string payer = "ABIDCIAB", payee = "DAKRSNDA";

struct LedgerByHand {
  Micros now = 1'795'175'000'000'000;
  int ids = 0;
  bool quarantine = false;
  std::int64_t alone_max = largest_balance;  // the largest funding of one person
  MemoryBooks disk;
  LedgerBatch batch{.number = 1};
  LedgerBookSettings settings{.clock = [this] { return now; },
                              .ids = [this] { return id(); },
                              .funding_alone_max = [this](Currency) { return alone_max; },
                              .quarantined = [this] { return quarantine; }};
  LedgerBook book{LedgerSnapshot{}, settings};
  AccountId vostro = account(AccountKind::vostro, payer, 1'000);
  AccountId nostro = account(AccountKind::nostro, payee, 1'000);

  Uuid id() { return make_uuid_v7(now / 1'000, static_cast<std::uint64_t>(++ids), 7); }
  void commit() {
    if (batch.empty()) return;
    disk.check(batch);
    disk.write(batch, 1);
    batch = LedgerBatch{.number = batch.number + 1};
  }
  AccountId account(AccountKind kind, const std::string& bank, std::int64_t minor) {
    const auto opened = book.accounts.open_account(
        {id()}, {.caller = "ops", .account = {.kind = kind, .bank = bank, .currency = xof}}, batch);
    commit();
    if (minor > 0) fund(opened.account.id, minor);
    return opened.account.id;
  }
  void fund(AccountId account, std::int64_t minor) {
    FundAccount request{.caller = "ops", .account = account, .amount = {minor, xof}};
    request.idempotency_key = to_string(id());
    BOOST_REQUIRE(book.accounts.fund(request, batch).refusal.code == Errc::ok);
    commit();
  }
  SettlementPtr open(const std::string& key, std::int64_t minor, Admission admission = {}, bool on_us = false,
                     const std::string& from = payer, Priority priority = Priority::NORMAL) {
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "bank"};
    item.order.idempotency_key = item.order.order.obligation_id = key;
    item.order.order.payer.bank = from;
    item.order.order.priority = priority;
    item.order.order.payee.bank = payee;
    item.order.order.amount = {minor, xof};
    item.admission = std::move(admission);
    item.on_us = on_us;
    const auto answer = book.orders.open("test", item, batch);
    BOOST_REQUIRE_MESSAGE(answer.kind == Submission::Kind::accepted, answer.refusal.detail.in(Lang::en));
    commit();
    return answer.settlement;
  }
  /// An order that waits for a window which is open by now.
  SettlementPtr waiting(const std::string& key, std::int64_t minor, bool on_us = false) {
    return open(key, minor, {.reasons = reasons_for(Waiting::window, "opens soon")}, on_us);
  }
  /// ok: it was taken, and waits.
  Errc wait_for(const std::string& client) {
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "bank"};
    item.order.order = {
        .obligation_id = "o", .payer = {.bank = payer}, .payee = {.bank = payee}, .amount = {1, xof}};
    item.order.idempotency_key = to_string(id());
    item.admission = {.reasons = reasons_for(Waiting::window, "opens soon")};
    const auto answer = book.orders.open(client, item, batch);
    commit();
    return answer.refusal.code;
  }
  Released release() {
    auto released = book.queue.release_waiting({}, batch);
    commit();
    return released;
  }
  void close(const AccountId& account) {
    const auto changed =
        book.accounts.change_account({.caller = "ops", .id = account, .status = "closed"}, batch);
    BOOST_REQUIRE_MESSAGE(changed.refusal.code == Errc::ok, changed.refusal.detail.in(Lang::en));
    commit();
  }
  void set_bank(const std::string& bic, BankStatus status) {
    ChangeRules change{.caller = "ops"};
    change.put_bank = BankProfile{.bic = bic, .status = status};
    book.rule_operations.change_rules(change, batch);
    commit();
  }
  /// A new book over what is on the disk, as after a restart.
  void restart() {
    begin_with(make_memory_ledger_store({.books = std::make_shared<MemoryBooks>(disk)})->take_over());
  }
  void block(const std::string& name) {
    settings.blocked_file = [name] { return blocking(name); };
    restart();
  }
  void begin_with(LedgerSnapshot snapshot) {
    std::destroy_at(&book);
    std::construct_at(&book, std::move(snapshot), settings);
  }
  /// As the disk has it.
  const Settlement& recorded(const SettlementPtr& s) const { return disk.settlements.at(s->id).settlement; }
  PastPayment past(SettlementId of) const {
    return {{disk.settlements.at(of).settlement, disk.history_of(of)}};
  }
  /// Its bank answers after it has ended here. Returns what takes the money back.
  SettlementPtr hears_late(const SettlementPtr& s, Outcome outcome) {
    auto known = past(s->id);
    auto next = book.break_operations.compare_late_answer(
        {id()}, known, {.kind = Attempt::Kind::inquiry, .answer = {.outcome = outcome}},
        [](auto&&...) { return false; }, batch);
    commit();
    return next;
  }
  /// One person asks, another approves what was shown.
  ActionAnswered decided(ActionKind kind, const SettlementPtr& s, const std::string& verdict,
                         const std::string& bank_reference = "") {
    const PastPayment row = past(s->id);
    const auto asked = book.people.propose({id()},
                                           {.caller = "ada",
                                            .kind = kind,
                                            .settlement = s->id,
                                            .verdict = verdict,
                                            .reason = "statement of today",
                                            .bank_reference = bank_reference},
                                           row, batch);
    BOOST_REQUIRE_MESSAGE(asked.refusal.code == Errc::ok, asked.refusal.detail.in(Lang::en));
    commit();
    ApproveAction yes{.caller = "ben"};
    yes.settlement = s->id;
    yes.digest = asked.action.digest;
    auto answer = book.people.approve({id()}, yes, row, batch);
    commit();
    return answer;
  }
};
}  // namespace settled::tests
