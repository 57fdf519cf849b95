// What /api/docs says of each operation, from examples.txt.
#pragma once
#include <string>

namespace settled {

struct Route;
extern const char* const api_examples_text;

struct RouteExample {
  std::string description;  // Markdown: its sentences, a curl command, and what the command's variables are
  std::string body;         // JSON; empty: it has none
};
/// Empty if the file has none.
RouteExample example_of(const Route& route);
/// For the top of the page, in Markdown.
std::string api_introduction();
}  // namespace settled
