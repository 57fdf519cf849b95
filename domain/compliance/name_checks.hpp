// Whether the wallets of a payroll belong to the people whom its rows name.
#pragma once

#include "text/text.hpp"

#include <map>
#include <string>
#include <vector>

namespace settled {

/// What a rail has said of a wallet.
struct Holder {
  enum class Said : std::uint8_t { cannot_tell, nothing, its_name };
  Said said = Said::cannot_tell;
  std::string name = {};
};

bool is_its_holder(const std::string& named, const std::string& holder);

/// The holders' names are not kept, so that a payroll is no way to look people up.
struct NameChecks {
  std::int64_t same = 0, other = 0;
  std::vector<std::int64_t> other_rows = {};                            // the first ones
  std::int64_t unnamed = 0;                                             // rows
  std::map<std::string, std::int64_t> cannot_tell = {}, not_told = {};  // rows, by operator
  std::map<std::string, std::int64_t> of_participants = {};  // Of `other`, by the owner of the wallet.

  void count(std::int64_t row, const std::string& name, const std::string& operator_code,
             const Holder& holder);
  /// A participant can spend what is in its wallet, whatever name and number its opener has typed.
  void count_of_participant(std::int64_t row, const std::string& owner);
  std::int64_t unchecked() const;
  /// For the people who approve the file. None if it names nobody.
  std::vector<Text> in_words() const;
};
std::string json_of(const NameChecks& checks);
NameChecks name_checks_from(std::string_view json);

}  // namespace settled
