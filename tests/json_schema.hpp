// Compares JSON with the part of JSON Schema that the OpenAPI document uses.
//
// It is stricter than the standard in two ways. A keyword that it does not know is an error, so that no rule
// is skipped unseen. And an object whose schema names members may have no others, because a generated client
// cannot read them.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

namespace settled::tests {

/// Returns one sentence for each mismatch, such as `/id: 7 breaks type "string"`. Each "$ref"
/// points into `document`. May be called from any thread.
std::vector<std::string> mismatches(const nlohmann::json& value, const nlohmann::json& schema,
                                    const nlohmann::json& document);

}  // namespace settled::tests
