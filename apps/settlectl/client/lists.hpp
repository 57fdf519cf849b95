// A list of the API as a table: one row for each column.
#pragma once
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/context.hpp"
#include "apps/settlectl/terminal.hpp"

#include <functional>

namespace settled::ctl {

struct ListColumn {
  using Form = std::string (*)(const json& item, const char* member);
  ListColumn(Column title, const char* member, Form form = text);
  ListColumn(Column title, std::function<std::string(const json&)> of_item)
      : column(std::move(title)), cell(std::move(of_item)) {}

  Column column;
  std::function<std::string(const json&)> cell;
};
/// A form: the number or amount in groups of three digits.
std::string figure(const json& item, const char* member);

void print_table(const std::vector<json>& items, const std::vector<ListColumn>& columns);
/// As JSON if that was asked for.
void print_list(const Context& context, const std::vector<json>& items, const Text& if_empty,
                const std::vector<ListColumn>& columns);

}  // namespace settled::ctl
