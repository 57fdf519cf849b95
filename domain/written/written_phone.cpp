#include "domain/written/written_phone.hpp"

#include "domain/written/written_amount.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
/// MTN's sandbox chooses its failures by these Swedish numbers. No operator that the program knows serves
/// them, so a payment reaches them only over an operator that two people have recorded for this purpose.
bool is_test_number(std::string_view digits) {
  constexpr std::string_view first = "46733123450", last = "46733123464";
  return digits.size() == first.size() && digits >= first && digits <= last;
}

Refusal wrong_phone(Text detail, Text allowed = say_account("phone_form")) {
  return {Errc::invalid_value, "", std::move(detail), std::move(allowed)};
}

struct Dialled {
  std::string digits;
  bool with_code = false;  // it begins with + or 00
};

/// A script or a number format adds ".0" or ",00". Nothing: the decimals are not zero.
std::optional<std::string_view> without_decimals(std::string_view text) {
  const auto sign = text.find_last_of(".,");
  if (sign == text.npos || text.find(text[sign]) != sign) return text;
  constexpr std::size_t longest_code = 5;  // "00221.771234567"
  const auto decimals = text.substr(sign + 1);
  if (sign <= longest_code || !all_digits(decimals)) return text;
  if (decimals.find_first_not_of('0') == text.npos) return text.substr(0, sign);
  return all_digits(text.substr(0, sign)) ? std::nullopt : std::optional(text);
}

std::optional<Dialled> dialled(std::string_view written) {
  const auto plain = with_plain_blanks(written);
  const auto text = without_decimals(trimmed(plain));
  if (!text) return std::nullopt;
  Dialled number;
  if (const auto grouped = text->find(',') == text->npos ? std::nullopt : written_amount(*text))
    return grouped->groups == ',' && grouped->unit.empty() && all_digits(grouped->number)
               ? std::optional(Dialled{grouped->number})
               : std::nullopt;
  constexpr std::string_view any_dash = "\xE2\x80";  // U+2010 to U+2015 follow
  for (std::size_t at = 0; at < text->size(); ++at) {
    const char c = (*text)[at];
    const auto rest = text->substr(at);
    if (c >= '0' && c <= '9')
      number.digits += c;
    else if (c == '+' && number.digits.empty())
      number.with_code = true;
    else if (rest.starts_with(any_dash) && rest.size() > 2 && rest[2] >= '\x90' && rest[2] <= '\x95')
      at += 2;
    else if (std::string_view(" -.()/").find(c) == std::string_view::npos)
      return std::nullopt;
  }
  if (number.digits.starts_with("00")) {
    number.digits.erase(0, 2);
    number.with_code = true;
  }
  return number.digits.empty() ? std::nullopt : std::optional(std::move(number));
}

const NumberPlan* plan_of(std::string_view digits, const NumberPlans& plans) {
  const auto at =
      std::ranges::find_if(plans, [&](const NumberPlan& one) { return digits.starts_with(one.code); });
  return at == plans.end() ? nullptr : &*at;
}

const NumberPlan* plan_at(const PhoneHome& home, const NumberPlans& plans) {
  if (!home.country.empty()) return plan_of(home.country, plans);
  if (home.currency.empty() || std::ranges::count(plans, home.currency, &NumberPlan::currency) != 1)
    return nullptr;
  return &*std::ranges::find(plans, home.currency, &NumberPlan::currency);
}

bool has_length(const NumberPlan& plan, std::string_view national) {
  return std::ranges::count(plan.lengths, national.size()) > 0;
}
bool has_start(const NumberPlan& plan, std::string_view national) {
  return std::ranges::any_of(plan.starts,
                             [&](const std::string& start) { return national.starts_with(start); });
}

/// The digits that a short number lacks in front: the 0 that a spreadsheet drops, or Benin's 01. Only a start
/// of two digits or more tells such a number from one that was cut. Empty: it lacks something else.
std::string lacking_in_front(const NumberPlan& plan, std::string_view national) {
  if (national.starts_with('0') || has_start(plan, national)) return {};
  for (const std::string& start : plan.starts)
    for (std::size_t size = 1; start.size() > 1 && start[0] == '0' && size <= start.size(); ++size) {
      const auto whole = start.substr(0, size).append(national);
      if (has_length(plan, whole) && whole.starts_with(start) && (size == 1 || plan.starts.size() == 1))
        return start.substr(0, size);
    }
  return {};
}

Refusal wrong_length(std::string_view text, const NumberPlan& plan, std::string_view national) {
  Text lengths = as_value(plan.lengths.front());
  for (std::size_t i = 1; i < plan.lengths.size(); ++i)
    lengths = say_file("one_or_other", lengths, plan.lengths[i]);
  auto refusal =
      wrong_phone(say_account("phone_length", excerpt(text), national.size(), plan.country, lengths));
  if (const auto front = lacking_in_front(plan, national); !front.empty())
    refusal.allowed = say_file("put_in_front", front, '+' + plan.code + ' ' + front + std::string(national));
  return refusal;
}

Refusal wrong_start(std::string_view text, const NumberPlan& plan, std::string_view national) {
  return wrong_phone(say_file("phone_start", excerpt(text), plan.country, national.substr(0, 2)),
                     say_file("phone_starts", listed({plan.starts.begin(), plan.starts.end()})));
}

/// REQUIRES: `national` has a length of the plan.
PhoneNumber number_of(const NumberPlan& plan, std::string_view national) {
  return PhoneNumber(std::stoull(plan.code + std::string(national)));
}

std::string_view without_trunk_zero(const NumberPlan& plan, std::string_view national) {
  const bool own_zero = has_length(plan, national) && has_start(plan, national);
  return plan.trunk_zero && national.starts_with('0') && !own_zero ? national.substr(1) : national;
}

Result<PhoneNumber> with_country_code(std::string_view text, std::string_view digits,
                                      const NumberPlans& plans) {
  if (is_test_number(digits)) return PhoneNumber(std::stoull(std::string(digits)));
  const NumberPlan* plan = plan_of(digits, plans);
  if (!plan) return wrong_phone(say_account("phone_country", excerpt(text)));
  const auto national = without_trunk_zero(*plan, digits.substr(plan->code.size()));
  if (!has_length(*plan, national)) return wrong_length(text, *plan, national);
  return number_of(*plan, national);
}

Result<PhoneNumber> at_home(std::string_view text, std::string_view digits, const NumberPlan& plan) {
  std::string national(without_trunk_zero(plan, digits));
  if (lacking_in_front(plan, national) == "0") national.insert(0, 1, '0');
  if (!has_length(plan, national)) return wrong_length(text, plan, national);
  if (!has_start(plan, national)) return wrong_start(text, plan, national);
  return number_of(plan, national);
}
}  // namespace

Result<PhoneNumber> phone_from(std::string_view text, const NumberPlans& plans, const PhoneHome& home) {
  const auto number = dialled(text);
  if (!number)
    return shortened_number(text) ? wrong_phone(say("amount_shortened", excerpt(text)), say("number_format"))
                                  : wrong_phone(say_account("not_a_phone", excerpt(text)));
  auto international = with_country_code(text, number->digits, plans);
  const NumberPlan* plan = plan_at(home, plans);
  // With a few digits missing, an international number must not become another person's national one.
  if (!plan || number->with_code || number->digits.starts_with(plan->code)) return international;
  auto national = at_home(text, number->digits, *plan);
  const bool abroad = international && !cannot_exist(*international, plans);
  if (abroad && national)
    return wrong_phone(
        say_file("phone_two_meanings", excerpt(text), international->text(), national->text()));
  // The error is about the form that the writer has meant.
  const bool too_long = number->digits.size() > std::ranges::max(plan->lengths) + 1;
  return abroad || too_long ? international : national;
}

std::optional<Refusal> cannot_exist(PhoneNumber phone, const NumberPlans& plans) {
  const auto digits = std::to_string(phone.digits());
  const NumberPlan* plan = plan_of(digits, plans);
  if (!plan) return std::nullopt;
  const auto national = std::string_view(digits).substr(plan->code.size());
  return has_start(*plan, national) ? std::nullopt
                                    : std::optional(wrong_start(phone.text(), *plan, national));
}

PhoneNumber any_phone_from(std::string_view text) {
  const auto phone = phone_from(text);
  return phone ? *phone : recorded_phone(text);
}
}  // namespace settled
