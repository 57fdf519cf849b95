#include "actors/bulk/holder_inquiry.hpp"

#include <future>

namespace settled {
void HolderInquiry::ask(const std::string& operator_code, std::span<const std::size_t> places,
                        std::span<const BulkRow> rows, std::vector<Holder>& holders) {
  const auto source = sources_(operator_code);
  if (!source) return;
  for (const auto place : places) holders[place].said = Holder::Said::nothing;
  if (left_.count() <= 0 || failing_.contains(operator_code)) return;
  const auto began = std::chrono::steady_clock::now();
  using Name = std::optional<std::string>;
  std::vector<std::shared_ptr<std::promise<Name>>> answers;
  for (const auto place : places) {
    Party wallet{.phone = rows[place].payee};
    wallet.id = rows[place].party;
    source->ask_holder(wallet, [answer = answers.emplace_back(std::make_shared<std::promise<Name>>())](
                                   Name name) { answer->set_value(std::move(name)); });
  }
  failing_.insert(operator_code);
  for (std::size_t i = 0; i < places.size(); ++i) {
    auto answer = answers[i]->get_future();
    if (auto name = answer.wait_until(began + holder_answer_max) == std::future_status::ready
                        ? answer.get()
                        : std::nullopt) {
      holders[places[i]] = {Holder::Said::its_name, std::move(*name)};
      failing_.erase(operator_code);
    }
  }
  left_ -= std::chrono::steady_clock::now() - began;
}

void HolderInquiry::check(std::span<const BulkRow> rows, NameChecks& checks) {
  constexpr std::size_t at_once = 16;  // payments share these connections
  std::vector<Holder> holders(rows.size());
  std::map<std::string, std::vector<std::size_t>> elsewhere;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!rows[i].errors.empty() || rows[i].name.empty()) continue;
    if (rows[i].operator_code == in_house)
      holders[i] = {Holder::Said::its_name, rows[i].holder_here};
    else
      elsewhere[rows[i].operator_code].push_back(i);
  }
  for (const auto& [code, places] : elsewhere)
    for (std::size_t first = 0; first < places.size(); first += at_once)
      ask(code, std::span(places).subspan(first, std::min(at_once, places.size() - first)), rows, holders);
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (rows[i].errors.empty() && !rows[i].other_owner.empty())
      checks.count_of_participant(rows[i].number, rows[i].other_owner);
    else if (rows[i].errors.empty())
      checks.count(rows[i].number, rows[i].name, rows[i].operator_code, holders[i]);
}

}  // namespace settled
