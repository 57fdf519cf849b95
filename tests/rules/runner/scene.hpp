// One case on one store: the service, the banks, and the names that the lines have given.
#pragma once
#include "tests/rules/runner/service.hpp"
#include "tests/rules/runner/table.hpp"

namespace settled::tables {

/// What a line has shown. The table's plain words must equal `words`, and its quotations must be in
/// `sentence`.
struct Found {
  std::string words = {}, sentence = {};
  std::string id = {};  // of what `as` names
};

/// Ends a verb. The line has then found the word `refused` and the code.
struct Refused : std::exception {
  explicit Refused(Refusal refusal) : why(std::move(refusal)) {}
  Refusal why;
};
/// Throws Refused unless the code is ok.
void expect_accepted(const Refusal& refusal);

/// The two members of staff.
Caller requester();
Caller approver();

class Scene {
 public:
  explicit Scene(Store& of) : store(of), service(of) {}

  /// Returns the id that has this name. A number names the payments of the case, in the order of their
  /// creation.
  std::string id_of(const std::string& name);
  bool knows(const std::string& name) const { return names.contains(name); }
  /// Replaces each `$name` with its id.
  std::string with_ids(const std::string& text);

  AccountId account(const std::string& name);
  /// Returns the payment with this name, or without a name the newest one. Of a payout, that is its first
  /// part.
  SliceView payment(const std::string& name);
  SliceView payment(Arguments& in) { return payment(in.option("of")); }
  /// Returns the rail that `at=` names, or else the first one.
  BankRail& rail(Arguments& in);
  /// The one that the last call of `rail` has returned.
  BankRail& last_rail();
  /// Returns a new text for a key or a reference.
  std::string unique() { return "line-" + std::to_string(++uniques_); }

  /// The approver approves the proposal of this record.
  void approve(std::string_view kind, const std::string& name);
  ReportsFound compare() { return service.ask<ReportsFound>(service.reconciler(), Reconcile{}); }

  Store& store;
  Service service;
  std::map<std::string, std::string> names;

 private:
  std::string last_bank_;
  int uniques_ = 0;
};

/// Returns the state of each payment as a word, and why they wait or have failed as the sentence.
Found states_of(const std::vector<SliceView>& payments);
/// Adds a word, and a blank before it unless it is the first.
void append(std::string& words, std::string_view word);

}  // namespace settled::tables
