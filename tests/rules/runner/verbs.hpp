// The verbs of the tables. A new one is a function and a row in one of these four files, and a row in
// tests/rules/README.md.
#pragma once
#include "tests/rules/runner/scene.hpp"

namespace settled::tables {

struct Verb {
  std::string name;  // one or more words
  /// Reads all its arguments before it asks the service, so that a refusal leaves no word unread.
  Found (*run)(Scene&, Arguments&);
  /// What an action has led to. It is called when the actors have done their work, with what `run` has found.
  Found (*outcome)(Scene&, const Found&) = nullptr;
};

std::vector<Verb> staff_verbs();
std::vector<Verb> order_verbs();
std::vector<Verb> bank_verbs();
/// They change nothing and take no time. Their lines must have `=>`.
std::vector<Verb> questions();

}  // namespace settled::tables
