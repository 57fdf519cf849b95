#include "domain/payouts/payout.hpp"
#include "domain/rules/rule_records.hpp"
#include "tests/rules/runner/store.hpp"
#include "tests/sim/memory_file_store.hpp"
#include "tests/sim/sim_books.hpp"

#include <ranges>

namespace settled::tables {
namespace {
/// As the view payout_slices decides it.
SliceState state_of_slice(const Settlement& s, bool is_delivered) {
  using enum SliceState;
  if (!s.order.payout.id) return none;
  if (came_back_whole(s) || s.compensated_by) return returned;
  if (s.returned > 0) return partly_returned;
  if (s.status == Status::COMPLETED) return settled;
  if (s.failure_code == to_string(Errc::cancelled)) return cancelled;
  if (final_status(s.status)) return failed;
  if (holds_nothing(s.status)) return pending;
  if (s.unknown_since != 0) return unknown;
  return is_delivered || !s.bank_reference.empty() ? sent : queued;
}

class MemoryStore final : public Store {
 public:
  MemoryStore() {
    books_->records = default_rule_records(wall_time());
    books_->is_at_its_bank = [this](SettlementId id) {
      using enum FiledStatus;
      return std::ranges::contains(std::array{accepted, paid, disputed, doubted}, in_its_file(id).status);
    };
  }

  void set_clock(Micros) override {}
  std::unique_ptr<LedgerStore> open_ledger() override { return make_memory_ledger_store({.books = books_}); }
  std::unique_ptr<BankFileStore> open_files(const std::string& connector) override {
    return std::make_unique<tests::MemoryFileStore>(files_[connector], *books_, [] {});
  }

  std::vector<Account> accounts() override {
    return books_->accounts | std::views::values | std::ranges::to<std::vector>();
  }

  std::vector<SliceView> payments() override {
    std::vector<SliceView> all;
    for (const auto& [id, row] : books_->settlements) {
      const FiledPayment one = in_its_file(id);
      const bool is_delivered =
          one.file && files_.at(row.settlement->connector).files.at(one.file).state == FileState::delivered;
      const bool is_followed = std::ranges::any_of(
          books_->settlements, [&](const auto& next) { return next.second.settlement->order.parent == id; });
      all.push_back({one, state_of_slice(row.settlement, is_delivered), is_followed});
    }
    return all;
  }

  std::vector<BreakView> open_breaks() override {
    std::vector<BreakView> open;
    for (const auto& [id, one] : books_->breaks)
      if (one.open)
        open.push_back(
            {id, one.row.kind, one.row.subject.amount.minor, one.row.detail, one.row.subject.settlement()});
    return open;
  }

  std::vector<SettlementId> dead_letters() override {
    std::vector<SettlementId> dead;
    for (const SliceView& one : payments())
      if (!one.followed && is_dead_letter(one.settlement())) dead.push_back(one.settlement().id);
    return dead;
  }

  std::vector<PaymentFact> facts_of(SettlementId payment) override {
    return books_->history_of(payment).facts;
  }

  std::string wrong_in_books(const std::optional<std::vector<BankEffect>>&) override {
    return tests::wrong_in_books(*books_);
  }

  bool is_postgresql() const override { return false; }
  std::unique_ptr<StatementStore> open_statements() override { throw std::runtime_error(needs_postgresql); }
  std::vector<PayersDebt> changed_debts() override { throw std::runtime_error(needs_postgresql); }
  std::vector<OpenMoney> open_money(AccountId) override { throw std::runtime_error(needs_postgresql); }

 private:
  FiledPayment in_its_file(SettlementId id) {
    const SettlementPtr& s = books_->settlements.at(id).settlement;
    const auto& kept = files_[s->connector].payments;
    FiledPayment found = kept.contains(s->reference) ? kept.at(s->reference) : FiledPayment{};
    found.settlement = s;
    return found;
  }

  const std::shared_ptr<MemoryBooks> books_ = std::make_shared<MemoryBooks>();
  std::map<std::string, tests::MemoryFiles> files_;  // by connector
};
}  // namespace

std::unique_ptr<Store> make_memory_store() { return std::make_unique<MemoryStore>(); }
}  // namespace settled::tables
