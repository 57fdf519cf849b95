// Compares the answers that the end-to-end tests get with /openapi.json: their status, their media type and
// their JSON.
//
// A mismatch fails the test. With SETTLED_OPENAPI_MISMATCHES=FILE it is appended to that file instead, so
// that one run of all tests shows all mismatches.
#pragma once
#include "tools/harness/web.hpp"

#include <string>

namespace settled::tests {

/// May be called from any thread. Answers of other servers, such as the sandbox, are left alone.
void compare_with_document(const std::string& method, const std::string& target, const tools::Reply& reply);

/// Fails the test for each mismatch since the last call. Does nothing on a thread other than the test's own,
/// because Boost.Test is not thread-safe.
void report_undocumented_answers();

}  // namespace settled::tests
