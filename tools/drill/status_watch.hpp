// What `settlectl status` says while a row of the matrix runs.
#pragma once
#include <mutex>
#include <set>
#include <string>

namespace settled::drill {

class Site;

/// The kinds of the concerns that need a person; "well" if there is none; "away" if settled does not answer.
using StatusWords = std::set<std::string>;
StatusWords ask_status(const Site& site);
/// Throws Broken unless `status` comes to say this word.
void await_status(const Site& site, const std::string& word);

/// Thread-safe.
class StatusWatch {
 public:
  void look_at(const Site& site);
  /// Throws Broken unless it has said each of these words, or if it has raised an alarm about the books that
  /// is not among them. Returns all that it has said.
  std::string must_have_said(const StatusWords& words) const;

 private:
  mutable std::mutex mutex_;
  StatusWords said_;
};

}  // namespace settled::drill
