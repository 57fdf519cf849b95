// All that waits for a second person: decisions about payments, changes of records, and files.
#pragma once
#include "apps/settlectl/client/api_json.hpp"

#include <string>
#include <vector>

namespace settled::ctl {

/// The answer, or null if there is no such object, or this key may not ask.
json ask_if_there(ApiClient& client, const std::string& path);

/// Something that waits for a person's approval.
struct Signature {
  std::string type, id, what, asked_by;
  std::string command;  // shows it
};

/// What the server says about itself, gathered.
/// Adds them to `signatures`. False if this key may not see all kinds.
bool ask_signatures(ApiClient& client, std::vector<Signature>& signatures);
void print_signature(const Signature& one);

}  // namespace settled::ctl
