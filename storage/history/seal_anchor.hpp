// The newest seal that a node has seen, kept outside the database. Each seal has the signature of the one
// before, so the anchor holds them all. Without it, a holder of the database's password could remove seals,
// and we would sign the changed rows. Only a reseal, which needs SECRET_KEY, takes its place.
#pragma once
#include "text/time.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace settled {

struct SealAnchor {
  static constexpr const char* file_name = "last_seal";

  std::string seal = {};               // its line; empty: there was none
  Micros taken_at = 0;                 // only a later reseal counts
  std::vector<std::string> keys = {};  // the public ones that the node trusts
  int archived = -1;                   // the last seal that has left for the archive; -1: not known
  bool is_awaited = false;             // the node has no seal, and has not read the archive's copy yet

  /// One line for each of the above. The file of an earlier release has only the first.
  std::string text() const;
  static SealAnchor from(const std::string& text);
  /// Empty if the folder has none.
  static SealAnchor in(const std::filesystem::path& data_folder);
  /// Of its seal; 0: there was none.
  int number() const;
  friend bool operator==(const SealAnchor&, const SealAnchor&) = default;
};

}  // namespace settled
