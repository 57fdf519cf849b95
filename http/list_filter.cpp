#include "http/list_filter.hpp"

#include "text/catalogue/general.hpp"
#include "text/closest_name.hpp"
#include "text/words.hpp"

namespace settled {

std::vector<std::string_view> with_filter(std::vector<std::string_view> own) {
  own.insert(own.end(), {"outcome", "type", "created_from", "created_to"});
  return own;
}

ListFilter filter_of(Call& call, const Query& query, const TypeOfFlow& type_of) {
  const std::string &outcome = query["outcome"], &type = query["type"];
  ListFilter filter{
      .outcome = named<PaymentOutcome>(payment_outcome_names, outcome),
      .created = {time_filter(call, query, "created_from"), time_filter(call, query, "created_to", true)}};
  if (!outcome.empty() && !filter.outcome)
    call.errors.push_back(not_allowed(
        "outcome", outcome,
        verbatim(listed(std::vector(payment_outcome_names.begin(), payment_outcome_names.end())))));
  if (type.empty()) return filter;
  std::vector<std::string_view> types;
  for (const FlowRow& row : flow_rows) {
    const auto name = type_of(row.flow);
    if (name == type) filter.flows.push_back(row.flow);
    if (!name.empty() && std::ranges::count(types, name) == 0) types.push_back(name);
  }
  if (filter.flows.empty()) call.errors.push_back(not_allowed("type", type, verbatim(listed(types))));
  return filter;
}

ListFilter filter_of(Call& call, const Query& query, std::string_view type) {
  return filter_of(call, query, [type](Flow) { return type; });
}

void add_filter(Call& call, const Query& query, const TypeOfFlow& type_of, ListSettlements& question) {
  const auto filter = filter_of(call, query, [&](Flow flow) {
    return std::ranges::count(question.flows, flow) > 0 ? type_of(flow) : "";
  });
  question.outcome = filter.outcome;
  question.created = filter.created;
  if (!filter.flows.empty()) question.flows = filter.flows;
}

AmountRange amount_filter(Call& call, const Query& query) {
  using Bound = AmountRange::Bound;
  AmountRange range;
  for (const auto& [name, bound] :
       {std::pair("amount", Bound::exactly), {"amount_min", Bound::at_least}, {"amount_max", Bound::at_most}})
    if (const auto& text = query[name]; !text.empty() && !range.narrow(text, bound))
      call.errors.push_back(not_allowed(name, text, say("amount_form")));
  return range;
}
}  // namespace settled
