// What all lists of payments have in common: the filters outcome, type, created_from and created_to.
#pragma once
#include "http/call.hpp"
#include "http/json/shape.hpp"
#include "messages/reading.hpp"
#include "text/json/json_text.hpp"

namespace settled {

/// The parameters of a list, with those four.
std::vector<std::string_view> with_filter(std::vector<std::string_view> own);

/// What a list calls the things of a flow. Empty: it has none of them.
using TypeOfFlow = std::function<std::string_view(Flow)>;
ListFilter filter_of(Call& call, const Query& query, const TypeOfFlow& type_of);
/// For a list that has one type.
ListFilter filter_of(Call& call, const Query& query, std::string_view type);
/// REQUIRES: the question has the flows that the client may see.
void add_filter(Call& call, const Query& query, const TypeOfFlow& type_of, ListSettlements& question);

/// From amount, amount_min and amount_max.
AmountRange amount_filter(Call& call, const Query& query);

inline void stage_row(Shape out, std::string_view stage) {
  out.text("stage", stage,
           {.says = "The word for people. Programs read `status` or `outcome`.", .one_of = payment_stages});
}

inline void outcome_row(Shape out, PaymentOutcome outcome) {
  out.text("outcome", to_string(outcome), {.as = "Outcome"});
}
}  // namespace settled
