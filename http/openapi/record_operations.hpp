// One route sets records of all kinds. The document also has it once for each kind, so that a generated
// client knows the fields of the value, and a reader knows the scope.
#pragma once
#include <nlohmann/json_fwd.hpp>

namespace settled {

/// REQUIRES: the document has the general route and its schemas.
void add_record_operations(nlohmann::ordered_json& document);

}  // namespace settled
