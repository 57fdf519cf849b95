// The banks of one country by their national codes, so that an IBAN or a clearing number finds its BIC.
#pragma once
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/records/record.hpp"

#include <functional>
#include <map>

namespace settled {

/// Its name is the country. It decides where money goes, so a change needs two people.
extern const RecordType bank_directory_type;

/// So many fit into the body of one request.
inline constexpr std::size_t directory_codes_max = 5'000;

struct ListedBank {
  std::string code, bic, name;
};

class BankDirectory {
 public:
  explicit BankDirectory(std::string country) : country_(std::move(country)) {}
  /// Reads the value of a record, and notes what is wrong with it.
  BankDirectory(std::string country, const JsonValue& value, std::vector<Refusal>& problems);

  /// The refusal's field is a member of the bank. A code may come again with the same BIC.
  std::optional<Refusal> add(ListedBank bank);
  /// What is wrong with the codes taken together.
  std::optional<Refusal> check_whole() const;

  /// The bank with the longest code with which this number begins. Errors: not_found.
  Result<ListedBank> bank_of(std::string_view number) const;
  const std::map<std::string, ListedBank, std::less<>>& banks() const { return banks_; }
  /// As the value of its record.
  std::string json() const;

 private:
  std::string country_;
  std::map<std::string, ListedBank, std::less<>> banks_;  // by code
};

/// Gives the directory of a country; an empty one if the house has loaded none.
using Directories = std::function<const BankDirectory&(const std::string& country)>;

/// Refuses all but two capital letters.
std::optional<Refusal> check_country_code(std::string_view country);
}  // namespace settled
