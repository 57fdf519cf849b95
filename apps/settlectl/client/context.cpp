#include "apps/settlectl/client/context.hpp"

#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/install.hpp"

#include <nlohmann/json.hpp>

#include <cerrno>
#include <fstream>
#include <iterator>
#include <unistd.h>

namespace settled::ctl {

Stop::Stop(int exit_code, const Text& sentence) : Stop(exit_code, in_own(sentence)) {}

std::optional<Endpoint> read_endpoint(const Context& context) {
  const auto path = context.data_dir + "/endpoint.json";
  std::ifstream in(path);
  if (!in) return std::nullopt;
  const auto file = nlohmann::json::parse(in, nullptr, false);
  if (!file.is_object()) throw Stop(exit_config, say_ctl("ctl_bad_endpoint", path));
  const auto text = [&](const char* key) {
    const auto at = file.find(key);
    return at != file.end() && at->is_string() ? at->get<std::string>() : std::string{};
  };
  std::ifstream certificate(text("certificate"));
  return Endpoint{text("http"),    text("api_key"),      text("approver_key"),
                  text("sandbox"), text("database_url"), {std::istreambuf_iterator<char>(certificate), {}}};
}

Endpoint find_server(const Context& context) {
  auto endpoint = read_endpoint(context).value_or(Endpoint{});
  if (!context.url.empty()) {
    // The key in the data folder is only for that folder's server. Never send it to another address.
    if (context.url != endpoint.http) endpoint.api_key = endpoint.approver_key = endpoint.certificate = "";
    endpoint.http = context.url;
  }
  if (context.as_approver) {
    if (endpoint.approver_key.empty())
      throw Stop(exit_config, say_ctl("ctl_no_approver_key", context.data_dir));
    endpoint.api_key = endpoint.approver_key;
  }
  if (!context.api_key.empty()) endpoint.api_key = context.api_key;
  if (!endpoint.http.empty()) return endpoint;
  if (::access((context.data_dir + "/endpoint.json").c_str(), R_OK) != 0 && errno == EACCES)
    throw Stop(exit_away, say_install("folder_closed", context.data_dir));
  throw Stop(exit_away, say_ctl("ctl_no_server", context.data_dir));
}

}  // namespace settled::ctl
