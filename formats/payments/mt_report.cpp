#include "formats/payments/mt_report.hpp"

#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
/// What follows `tag`, up to the end of its line or block.
std::string mt_value(std::string_view message, std::string_view tag) {
  const auto at = message.find(tag);
  if (at == message.npos) return {};
  message.remove_prefix(at + tag.size());
  return std::string(trimmed(message.substr(0, message.find_first_of("}\r\n"))));
}

std::optional<ReportedPayment> debit_in(std::string_view message) {
  constexpr std::size_t day = 6, day_and_currency = 9;
  auto debit = mt_value(message, "\n:32A:");
  std::ranges::replace(debit, ',', '.');
  if (debit.ends_with('.')) debit.pop_back();
  if (debit.size() <= day_and_currency) return std::nullopt;
  return ReportedPayment{
      .instruction = mt_value(message, "\n:21:"),
      .said = {"ACSC"},
      .bank_reference = mt_value(message, "\n:20:"),
      .amount = {debit.substr(day_and_currency), debit.substr(day, day_and_currency - day)}};
}

std::optional<ReportedPayment> network_answer_in(std::string_view before, std::string_view ours) {
  const auto verdict = mt_value(before, "{451:");
  if (verdict != "0" && verdict != "1") return std::nullopt;
  ReportedPayment line{.instruction = mt_value(ours, "\n:20:"), .said = {"ACTC"}};
  if (verdict == "1") line.said = {refused_by_network, {}, "NAK " + mt_value(before, "{405:").substr(0, 6)};
  return line;
}
}  // namespace

std::optional<BankReport> read_mt_report(std::string_view text) {
  constexpr std::string_view begin = "{1:F01", end = "\n-}";
  BankReport report{.format = "MT"};
  for (auto at = text.find(begin); at != text.npos; at = text.find(begin)) {
    const auto last = text.find(end, at);
    if (last == text.npos) return std::nullopt;
    const auto message = text.substr(at, last - at);
    auto before = text.substr(0, at);
    if (before.find("{451:") != before.rfind("{451:")) return std::nullopt;  // one lacks its message
    before.remove_prefix(std::min(before.rfind("{1:F21"), before.size()));
    const auto type = mt_value(message, "{2:").substr(0, 4);
    const auto line = type.ends_with("900") && before.find("{451:1") == before.npos ? debit_in(message)
                      : type == "I103" || type == "I202" ? network_answer_in(before, message)
                                                         : std::nullopt;
    if (!line || !valid_utf8(message) || !valid_utf8(line->said.words)) return std::nullopt;
    report.payments.push_back(*line);
    text.remove_prefix(last);
  }
  return report.payments.empty() || text.find("{451:") != text.npos ? std::nullopt
                                                                    : std::optional(std::move(report));
}

}  // namespace settled
