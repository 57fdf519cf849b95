// What the codes and states of an operator mean. No public contract exists for some operators. So their
// tables can be changed by a setting.
#pragma once
#include "config/setting.hpp"
#include "connectors/connector.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class CodeMeaning : std::uint8_t {
  completed,  // paid
  accepted,   // the operator works on it, or waits for its customer
  rejected,   // not paid, and never will be
  elsewhere,  // the same, and another connector may pay it
  not_sent,   // turned away: this request has paid nothing
  not_found,  // the operator does not know our reference
  unknown,    // anything else: ask
  about_us,  // turned away because of our account or its settings: payments wait until a person has mended it
};
std::string_view to_string(CodeMeaning meaning);
/// "completed, accepted, …"
std::string all_meanings();

using OperatorCodes = std::map<std::string, CodeMeaning, std::less<>>;
/// `unknown` if the code is not in the table.
CodeMeaning meaning_of(const OperatorCodes& codes, std::string_view code);

/// The table with these changes.
std::shared_ptr<const OperatorCodes> changed_codes(OperatorCodes codes,
                                                   const std::vector<std::string>& changes);
/// Changes the table. Each entry is like "INS-16=not_sent". Returns those that are not.
std::vector<std::string> change_codes(OperatorCodes& codes, const std::vector<std::string>& changes);
/// For the setting `codes`: what is wrong with it, a sentence for each entry.
std::vector<std::string> problems_of_codes(const std::vector<std::string>& changes, const std::string& who);
/// The setting `codes` of a connector. `example` is one entry.
template <class Own>
Setting<Own> codes_setting(std::vector<std::string> Own::*place, const std::string& example) {
  return setting::list<Own>("codes", place, "[\"" + example + "\", …]")
      .means("changes what a code or a state of the operator means: " + all_meanings());
}

/// The answer that follows. With `elsewhere` it is a refusal that lets the ledger try another way.
RailAnswer answer_for(CodeMeaning meaning, std::string code, std::string detail,
                      std::string bank_reference = {});

using Declines = std::map<std::string_view, Decline>;
/// The same answer. A refusal also says why, if its code is in the table.
RailAnswer with_decline(RailAnswer answer, const Declines& declines);

}  // namespace settled
