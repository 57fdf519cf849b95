#include "connectors/operators/operator_codes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace settled {
namespace {
struct Named {
  std::string_view name;
  Outcome outcome;
};
/// In the order of CodeMeaning.
constexpr auto meanings = std::to_array<Named>({
    {"completed", Outcome::completed},
    {"accepted", Outcome::accepted},
    {"rejected", Outcome::rejected},
    {"elsewhere", Outcome::rejected},
    {"not_sent", Outcome::not_sent},
    {"not_found", Outcome::not_found},
    {"unknown", Outcome::unknown},
    {"about_us", Outcome::not_sent},
});

std::optional<CodeMeaning> meaning_from(std::string_view name) {
  const auto at =
      std::find_if(meanings.begin(), meanings.end(), [&](const Named& one) { return one.name == name; });
  if (at == meanings.end()) return std::nullopt;
  return static_cast<CodeMeaning>(at - meanings.begin());
}
}  // namespace

std::string_view to_string(CodeMeaning meaning) {
  return meanings.at(static_cast<std::size_t>(meaning)).name;
}

std::string all_meanings() {
  std::string all;
  for (const Named& one : meanings) all.append(all.empty() ? "" : ", ").append(one.name);
  return all;
}

CodeMeaning meaning_of(const OperatorCodes& codes, std::string_view code) {
  const auto at = codes.find(code);
  return at == codes.end() ? CodeMeaning::unknown : at->second;
}

std::vector<std::string> change_codes(OperatorCodes& codes, const std::vector<std::string>& changes) {
  std::vector<std::string> wrong;
  for (const std::string& change : changes) {
    const auto equals = change.find('=');
    const auto meaning = equals == std::string::npos
                             ? std::nullopt
                             : meaning_from(std::string_view(change).substr(equals + 1));
    if (meaning && equals > 0)
      codes[change.substr(0, equals)] = *meaning;
    else
      wrong.push_back(change);
  }
  return wrong;
}

std::shared_ptr<const OperatorCodes> changed_codes(OperatorCodes codes,
                                                   const std::vector<std::string>& changes) {
  change_codes(codes, changes);
  return std::make_shared<const OperatorCodes>(std::move(codes));
}

std::vector<std::string> problems_of_codes(const std::vector<std::string>& changes, const std::string& who) {
  OperatorCodes none;
  std::vector<std::string> out;
  for (const auto& wrong : change_codes(none, changes))
    out.push_back(fmt::format(R"({}: codes has "{}". Write CODE=MEANING; the meanings are {}.)", who, wrong,
                              all_meanings()));
  return out;
}

RailAnswer answer_for(CodeMeaning meaning, std::string code, std::string detail, std::string bank_reference) {
  RailAnswer answer{.outcome = meanings.at(static_cast<std::size_t>(meaning)).outcome,
                    .bank_reference = std::move(bank_reference),
                    .code = std::move(code),
                    .detail = std::move(detail),
                    .reached = Reached::bank,
                    .try_elsewhere = meaning == CodeMeaning::elsewhere};
  answer.about_us = meaning == CodeMeaning::about_us;
  if (answer.about_us)
    answer.detail = fmt::format(
        "the operator does not accept our account ({}{}{}). Compare the settings of this connector with our "
        "account there",
        answer.code, answer.detail.empty() ? "" : ": ", answer.detail);
  return answer;
}

RailAnswer with_decline(RailAnswer answer, const Declines& declines) {
  const auto known = declines.find(answer.code);
  if (answer.outcome == Outcome::rejected && known != declines.end()) answer.decline = known->second;
  return answer;
}
}  // namespace settled
