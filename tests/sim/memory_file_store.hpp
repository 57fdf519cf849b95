// The files of one connector in memory, beside the ledger in memory.
#pragma once
#include "domain/bank_files/bank_file_store.hpp"
#include "tests/ledger/memory_ledger_store.hpp"

#include <algorithm>

namespace settled::tests {

struct MemoryFiles {
  std::map<BankFileId, BankFile> files;
  std::map<BankFileId, std::string> bytes;
  std::map<std::string, FiledPayment> payments;  // by reference
};

/// It has no questions and no recalls to write.
class MemoryFileStore final : public BankFileStore {
 public:
  /// `may_fail` is called before and after each change.
  MemoryFileStore(MemoryFiles& kept, const MemoryBooks& books, std::function<void()> may_fail)
      : kept_(kept), books_(books), may_fail_(std::move(may_fail)) {}

  std::vector<FiledPayment> payments(const std::vector<std::string>& references) override {
    return where([&](const FiledPayment& one) {
      return std::ranges::count(references, one.settlement->reference) > 0;
    });
  }
  std::vector<FiledPayment> payments_of(BankFileId id) override {
    return where([&](const FiledPayment& one) { return one.file == id; });
  }
  BankFile file(BankFileId id) override { return kept_.files.at(id); }
  std::optional<BankFile> file_with_message(const std::string& message_id) override {
    for (const auto& [id, one] : kept_.files)
      if (one.message_id == message_id) return one;
    return std::nullopt;
  }
  std::string bytes_of(const BankFile& ours) override { return kept_.bytes.at(ours.id); }

  std::vector<Fitness> fit_for_a_file(std::span<const SettlementPtr> wanted) override {
    std::vector<Fitness> fit;
    for (const SettlementPtr& one : wanted) {
      const Settlement& s = books_.settlements.at(one->id).settlement;
      fit.push_back({final_status(s.status) || kept_.payments.contains(s.reference) ? Fit::never
                     : s.status != Status::CONFIRMING || s.accepted_at == 0         ? Fit::not_yet
                     : s.stopped != Stop::no                                        ? Fit::stopped
                                                                                    : Fit::ready,
                     s.stopped});
    }
    return fit;
  }

  void add(const NewFile& written) override {
    commit([&] {
      for (const Settlement& one : written.payments)
        ensure(!kept_.payments.contains(one.reference), "a payment is in one file");
      kept_.files[written.file.id] = written.file;
      kept_.bytes[written.file.id] = written.bytes;
      for (const SettlementPtr& one : written.payments)
        kept_.payments[one->reference] = {one, written.file.id};
    });
  }
  void bar(const std::vector<FiledPayment>& barred) override {
    commit([&] {
      for (const FiledPayment& one : barred) kept_.payments.emplace(one.settlement->reference, one);
    });
  }

  std::vector<BankFile> undelivered() override {
    std::vector<BankFile> found;
    for (const auto& [id, one] : kept_.files)
      if (one.state == FileState::written ||
          (one.state == FileState::in_doubt && !std::ranges::all_of(payments_of(id), has_ended)))
        found.push_back(one);
    return found;
  }
  bool has_ended_payment(BankFileId id) override {
    return std::ranges::any_of(payments_of(id), [](const FiledPayment& one) {
      return has_ended(one) || one.settlement->stopped != Stop::no;
    });
  }
  void change(const BankFile& before, const BankFile& after,
              const std::vector<FiledPayment>& changed) override {
    commit([&] {
      BankFile& now = kept_.files.at(before.id);
      ensure(now.state == before.state && now.uploads == before.uploads, "a file is as its courier believes");
      now = after;
      update(changed);
    });
  }
  void dissolve(const BankFile& unsent) override {
    commit([&] {
      kept_.files.at(unsent.id).state = FileState::withdrawn;
      std::erase_if(kept_.payments, [&](const auto& one) { return one.second.file == unsent.id; });
    });
  }
  std::vector<BankFile> unanswered(Micros) override { return {}; }
  std::vector<Recall> recalls() override { return {}; }

  BankFileId receive(const BankFile& theirs, const std::string&, const std::vector<BankFileId>& about,
                     const std::vector<FiledPayment>& changed) override {
    commit([&] {
      update(changed);
      for (const BankFileId id : about) kept_.files.at(id).state = FileState::delivered;
    });
    return theirs.id;
  }

 private:
  static bool has_ended(const FiledPayment& one) { return final_status(one.settlement->status); }
  void commit(const std::function<void()>& work) const {
    may_fail_();
    work();
    may_fail_();
  }
  void update(const std::vector<FiledPayment>& changed) {
    for (const FiledPayment& one : changed) kept_.payments.at(one.settlement->reference) = one;
  }
  std::vector<FiledPayment> where(const std::function<bool(const FiledPayment&)>& wanted) const {
    std::vector<FiledPayment> found;
    for (const auto& [reference, one] : kept_.payments)
      if (wanted(one))
        found.emplace_back(one).settlement = books_.settlements.at(one.settlement->id).settlement;
    return found;
  }

  MemoryFiles& kept_;
  const MemoryBooks& books_;
  const std::function<void()> may_fail_;
};
}  // namespace settled::tests
