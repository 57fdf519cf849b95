// The short OpenAPI document for a merchant's developer, cut out of the whole one.
#pragma once
#include <string>

namespace settled {
/// `server` is the address under which the reader has reached us, such as "https://pay.example.com".
std::string merchant_document(const std::string& server);
}  // namespace settled
