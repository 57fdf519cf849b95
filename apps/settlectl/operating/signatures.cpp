#include "apps/settlectl/operating/signatures.hpp"

#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"

#include <nlohmann/json.hpp>

namespace settled::ctl {

json ask_if_there(ApiClient& client, const std::string& path) {
  const auto answer = client.get(path);
  if (answer.status == 403 || answer.status == 404) return json();
  return parsed(answer, client.url());
}

bool ask_signatures(ApiClient& client, std::vector<Signature>& signatures) {
  for (const auto& action : all_pages(client, "/api/v1/actions?limit=200"))
    signatures.push_back({"action", text(action, "id"), text(action, "kind") + ' ' + text(action, "id"),
                          text(action, "requested_by"), "settlectl action"});
  const auto proposals = ask_if_there(client, "/api/v1/proposals");
  if (proposals.is_object())
    for (const auto& record : proposals.at("data")) {
      const auto what = text(record, "kind") + ' ' + name_to_type(record);
      signatures.push_back({"proposal", text(record, "kind") + '/' + text(record, "name"), what,
                            text(record, "changed_by"), "settlectl record approve " + what});
    }
  const bool sees_files = ask_if_there(client, "/api/v1/bulk?limit=1").is_object();
  if (sees_files)
    for (const auto& file : all_pages(client, "/api/v1/bulk?limit=200"))
      if (text(file, "state") == "CHECKED")
        signatures.push_back({"file", text(file, "id"), text(file, "file_name"), text(file, "uploaded_by"),
                              "settlectl bulk show " + text(file, "id")});
  return proposals.is_object() && sees_files;
}

void print_signature(const Signature& one) {
  print_line("  " + in_own(say_ctl("ctl_signature", one.what, one.asked_by, one.command)), 4);
}
}  // namespace settled::ctl
