#include "security/evidence/hash_tree.hpp"

#include "security/digest.hpp"

#include <algorithm>
#include <string>

namespace settled {

// The first byte tells a record from a pair of hashes.
void HashTree::add(std::string_view record, bool shown) {
  add(Branch{0, sha256(std::string(1, '\0').append(record))}, shown);
}

void HashTree::join_last_two() {
  const Digest right = branches_.back().hash;
  branches_.pop_back();
  Branch& left = branches_.back();
  std::array<char, 1 + 2 * sizeof right> pair{1};
  std::copy(right.begin(), right.end(), std::copy(left.hash.begin(), left.hash.end(), pair.begin() + 1));
  left = {left.height + 1, sha256({pair.data(), pair.size()})};
  told_ = std::min(told_, branches_.size());
}

void HashTree::add(const Branch& branch, bool shown) {
  if (shown) {
    tell_hidden();
    ++told_;
  }
  branches_.push_back(branch);
  while (branches_.size() > 1 && branches_.back().height == branches_[branches_.size() - 2].height) {
    if (told_ == branches_.size() - 1) tell_hidden();
    join_last_two();
  }
}

void HashTree::tell_hidden() {
  while (told_ < branches_.size()) on_hidden_(branches_[told_++]);
}

Digest HashTree::finish() {
  tell_hidden();
  while (branches_.size() > 1) join_last_two();
  const Digest root = branches_.empty() ? sha256("") : branches_.front().hash;
  branches_.clear();
  told_ = 0;
  return root;
}
}  // namespace settled
