// What the phone numbers of each country look like (docs/decisions/texts.md).
#pragma once
#include "domain/records/record.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace settled {

struct NumberPlan {
  std::string code;                  // "221"
  std::string country;               // for error texts
  std::vector<std::size_t> lengths;  // digits after the country code
  std::vector<std::string> starts;   // how these digits can begin
  bool trunk_zero = false;           // at home, people write a 0 before them
  std::string currency = {};         // if no other country has it
};
using NumberPlans = std::vector<NumberPlan>;

/// The plans that come with the program.
const NumberPlans& known_number_plans();

/// Records of this type change a plan, or add one. Their name is the country code.
extern const RecordType number_plan_type;
/// The known plans with the newest version of each record.
NumberPlans number_plans(const Records& records);

}  // namespace settled
