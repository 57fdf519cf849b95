// Asks the rails who holds the wallets of a payroll's rows.
#pragma once

#include "connectors/holder_source.hpp"
#include "domain/bulk/bulk.hpp"

#include <memory>
#include <set>
#include <span>

namespace settled {

/// Null: no connector of this operator can tell.
using HolderSources = std::function<std::shared_ptr<HolderSource>(const std::string& operator_code)>;

class HolderInquiry {
 public:
  /// `patience`: for all questions about one file.
  HolderInquiry(HolderSources sources, std::chrono::seconds patience)
      : sources_(std::move(sources)), left_(patience) {}
  /// Counts the good rows. Blocks.
  void check(std::span<const BulkRow> rows, NameChecks& checks);

 private:
  void ask(const std::string& operator_code, std::span<const std::size_t> places,
           std::span<const BulkRow> rows, std::vector<Holder>& holders);

  HolderSources sources_;
  std::chrono::steady_clock::duration left_;
  std::set<std::string> failing_;  // these operators are asked no more
};

}  // namespace settled
