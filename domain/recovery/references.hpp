// Our references in the forms in which statements show them.
#pragma once
#include "domain/bank_files/bank_file.hpp"
#include "domain/reconciliation/open_items.hpp"

#include <set>
#include <string>

namespace settled {

using References = std::set<std::string>;

/// Returns letters and digits alone. Some formats keep only the beginning of our own references.
inline std::string as_on_statements(std::string_view reference) {
  auto bare = bare_reference(reference);
  if (bare.starts_with("ST") && bare.size() > short_reference_size) bare.resize(short_reference_size);
  return bare;
}

/// A rail that takes only UUIDs, such as pawaPay, shows this one in place of our reference.
inline std::string as_uuid_on_statements(std::string_view reference) {
  return bare_reference(uetr_of(reference));
}

/// Returns true if `all` has the payment with this reference of ours, in either form.
inline bool names_payment(const References& all, std::string_view reference) {
  return !all.empty() &&
         (all.contains(as_on_statements(reference)) || all.contains(as_uuid_on_statements(reference)));
}

}  // namespace settled
