// The index of searches. It costs a commit nothing, because it is made when a period is sealed. The ids are
// cut into blocks of 64 settlements, and a GIN index says which blocks have a *term*: a short hash of a
// field's value. A search reads these blocks, and what has come or changed since the last seal.
#pragma once
#include "messages/reading.hpp"

#include <pqxx/transaction_base>

#include <cstdint>
#include <string>
#include <vector>

namespace settled {

/// Stored in the terms: append only.
enum class Searched : std::uint8_t {
  amount,
  reference,
  bank_reference,
  trace_id,
  payer,
  payee,
  currency,
  connector,
  caller,
  flow,
  account,
  owner,
  day_ended,
  unpaid
};

/// REQUIRES: all periods before it are in the index.
void index_period(pqxx::transaction_base& tx, int number);

/// What a block must have. It only saves work: the caller's condition must ask for the same.
class SearchTerms {
 public:
  struct Term {
    Searched field;
    std::string value;
  };
  // What is empty asks for nothing.
  void any_of(std::vector<Term> terms);
  void add(Searched field, const std::string& value);
  void any_flow(const std::vector<Flow>& flows);
  /// These two ask only for a range that has few values.
  void any_amount(const AmountRange& range);
  void ended_within(const TimeRange& time);
  void within(const TimeRange& created, const Uuid& before);
  bool empty() const { return terms_.empty(); }

  /// Selects the ids of the newest settlements that meet the condition, which knows the table under this
  /// name. Also sets how the server plans the rest of the transaction.
  std::string newest(pqxx::transaction_base& tx, const char* name, const std::string& condition,
                     std::int64_t most) const;

 private:
  std::vector<std::vector<Term>> terms_;
  std::string bounds_;
};

/// A table with each settlement that has one of these values, and some others. `values` selects texts.
std::string settlements_that_may_have(Searched field, const std::string& values);
}  // namespace settled
