#include "domain/beneficiaries/bank_directory.hpp"

#include "domain/bank.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/settlements/order_fields.hpp"
#include "text/catalogue/beneficiaries.hpp"
#include "text/catalogue/general.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t bank_code_max = 12;
constexpr std::string_view capitals_and_digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

Refusal wrong_size() {
  return {Errc::invalid_value, "code", say_beneficiary("directory_size", directory_codes_max),
          say_beneficiary("only_banks_you_pay")};
}

std::optional<Refusal> check_bank_code(const std::string& code, const std::string& country) {
  const bool fits = in_uemoa(country) ? code.starts_with(country) && (code.size() == 5 || code.size() == 10)
                                      : code.size() >= 2 && code.size() <= bank_code_max;
  if (fits && code.find_first_not_of(capitals_and_digits) == std::string::npos) return std::nullopt;
  return Refusal{Errc::invalid_value, "code", say("not_allowed", excerpt(code)),
                 in_uemoa(country) ? say_beneficiary("uemoa_code_form") : say_beneficiary("bank_code_form")};
}

void check_directory(const RecordCheck& check) {
  if (auto wrong = check_country_code(check.name))
    return check.problems.push_back(about_field("path:name", std::move(*wrong)));
  const BankDirectory directory(check.name, check.value, check.problems);
  if (auto wrong = directory.check_whole(); wrong && check.problems.empty())
    check.problems.push_back(about_field("/banks", std::move(*wrong)));
}
}  // namespace

const RecordType bank_directory_type{
    .name = "bank_directory",
    .purpose = "the banks of a country, by the codes in their account numbers",
    .check = check_directory,
    .fields = record_fields::bank_directory,
    .two_people = true};

BankDirectory::BankDirectory(std::string country, const JsonValue& value, std::vector<Refusal>& problems)
    : country_(std::move(country)) {
  constexpr std::size_t problems_max = 50;
  JsonFields whole(value, "", names_of(record_fields::bank_directory), problems);
  const JsonValue* list = whole.find("banks", true, JsonValue::Kind::array);
  for (std::size_t i = 0; list && i < list->below.size() && problems.size() < problems_max; ++i) {
    const auto place = "banks/" + std::to_string(i);
    if (!whole.is(list->below[i], place, JsonValue::Kind::object)) continue;
    JsonFields fields(list->below[i], '/' + place, names_of(record_fields::listed_bank), problems);
    ListedBank bank{fields.text("code", true), fields.text("bic", true), fields.text("name", false)};
    if (bank.code.empty() || bank.bic.empty()) continue;
    if (const auto wrong = add(std::move(bank))) fields.refuse(wrong->field, *wrong);
  }
}

std::optional<Refusal> BankDirectory::add(ListedBank bank) {
  if (auto wrong = check_bank_code(bank.code, country_)) return wrong;
  const auto bic = bic_from(bank.bic);
  if (!bic) return about_field("bic", bic.refusal());
  if (auto wrong = check_country(country_, *bic)) return about_field("bic", std::move(*wrong));
  if (auto wrong = check_line(bank.name, 0, 140)) return about_field("name", std::move(*wrong));
  bank.bic = short_bic(*bic);
  if (banks_.size() == directory_codes_max && !banks_.contains(bank.code)) return wrong_size();
  const ListedBank& first = banks_.try_emplace(bank.code, bank).first->second;
  if (first.bic == bank.bic) return std::nullopt;
  return Refusal{Errc::invalid_value, "code", say_beneficiary("bank_code_twice", bank.code, first.bic),
                 say_beneficiary("one_bic_for_a_code")};
}

// A spreadsheet makes 49 of the code 0049, which would then take the accounts of the bank 4901.
std::optional<Refusal> BankDirectory::check_whole() const {
  if (banks_.empty()) return wrong_size();
  const std::string& shortest =
      std::ranges::min_element(banks_, {}, [](const auto& one) { return one.first.size(); })->first;
  for (const auto& [code, bank] : banks_)
    if (!in_uemoa(country_) && !banks_.contains(code.substr(0, shortest.size())))
      return Refusal{Errc::invalid_value, "code", say_beneficiary("bank_code_length", shortest, code),
                     say_beneficiary("codes_of_one_length")};
  return std::nullopt;
}

Result<ListedBank> BankDirectory::bank_of(std::string_view number) const {
  for (auto code = number.substr(0, bank_code_max); !code.empty(); code.remove_suffix(1))
    if (const auto found = banks_.find(code); found != banks_.end()) return found->second;
  return Refusal{Errc::not_found, "", say_beneficiary("bank_not_listed", country_, excerpt(number)),
                 say_beneficiary("name_bic_or_load", country_)};
}

std::string BankDirectory::json() const {
  const auto entry = [](const auto& one) {
    JsonObject bank;
    bank.text("code", one.first).text("bic", one.second.bic);
    if (!one.second.name.empty()) bank.text("name", one.second.name);
    return bank.done();
  };
  return JsonObject{}.raw("banks", json_array(banks_, entry)).done();
}

std::optional<Refusal> check_country_code(std::string_view country) {
  if (country.size() == 2 && std::ranges::all_of(country, [](char c) { return c >= 'A' && c <= 'Z'; }))
    return std::nullopt;
  return Refusal{Errc::invalid_value, "", say("not_allowed", excerpt(country)),
                 say_beneficiary("two_letters_of_country")};
}
}  // namespace settled
