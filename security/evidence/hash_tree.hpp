// The Merkle tree of RFC 6962 over records that come one after the other. It keeps one hash for each level.
#pragma once
#include "domain/digest.hpp"

#include <functional>
#include <string_view>
#include <vector>

namespace settled {

class HashTree {
 public:
  /// It stands for 2^height records.
  struct Branch {
    int height = 0;
    Digest hash{};
  };
  /// `on_hidden` gets the largest branches without a shown record, each before the next record is shown. With
  /// the shown records they give the same root.
  explicit HashTree(std::function<void(const Branch&)> on_hidden = [](const Branch&) {})
      : on_hidden_(std::move(on_hidden)) {}

  void add(std::string_view record, bool shown = true);
  void add(const Branch& branch, bool shown = true);
  /// Returns the root, and begins another tree.
  Digest finish();

 private:
  void tell_hidden();
  void join_last_two();

  std::function<void(const Branch&)> on_hidden_;
  std::vector<Branch> branches_;
  std::size_t told_ = 0;  // the first so many are known to the reader
};
}  // namespace settled
