#include "apps/settlectl/client/lists.hpp"

#include <nlohmann/json.hpp>

namespace settled::ctl {

ListColumn::ListColumn(Column title, const char* member, Form form)
    : ListColumn(std::move(title), [=](const json& item) { return form(item, member); }) {}

std::string figure(const json& item, const char* member) { return grouped(text(item, member)); }

void print_table(const std::vector<json>& items, const std::vector<ListColumn>& columns) {
  std::vector<Column> titles;
  std::ranges::transform(columns, std::back_inserter(titles), &ListColumn::column);
  Table table(titles);
  for (const json& item : items) {
    std::vector<std::string> cells(columns.size());
    std::ranges::transform(columns, cells.begin(), [&](const ListColumn& one) { return one.cell(item); });
    table.add(std::move(cells));
  }
  table.print();
}

void print_list(const Context& context, const std::vector<json>& items, const Text& if_empty,
                const std::vector<ListColumn>& columns) {
  if (context.json) return print_json(items);
  if (items.empty()) return print(if_empty);
  print_table(items, columns);
}

}  // namespace settled::ctl
