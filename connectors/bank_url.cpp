#include "connectors/bank_url.hpp"

#include "config/address.hpp"
#include "text/encoding/plain_text.hpp"

namespace settled {

std::string problem_of_bank_url(const std::string& url) {
  if (url.find('@') != std::string::npos)
    return "url has an @: a user or a password does not belong there. Remove it: the bank knows us by key_id "
           "and secret.";
  const auto shown = "url = \"" + url + "\" ";
  if (!url.starts_with("http://") && !url.starts_with("https://"))
    return shown + "does not start with https:// (or http://).";
  const auto host = host_in(url);
  if (host.empty() || !visible_ascii(host)) return shown + "names no host. Write https://bank.example/api.";
  if (is_link_local(host))
    return shown + "is a link-local or metadata address, where no bank is. Write the bank's own.";
  if (url.ends_with('/') || url.find_first_of("?#") != std::string::npos || !visible_ascii(url))
    return shown +
           "ends with a / or holds a ?, a # or a blank. The bank's paths are put behind it: write "
           "https://bank.example/api.";
  return {};
}

std::string problem_of_plain_http(const std::string& url, const std::string& who, Environment environment) {
  if (!url.starts_with("http://")) return {};
  if (has_production_rules(environment))
    return refused_in(environment, who + " reaches its bank by plain HTTP. Set url to https://….");
  if (!problem_of_bank_url(url).empty() || is_near(host_in(url))) return {};
  return who + ": url = \"" + url +
         "\" is plain HTTP to another machine. Write https://…; http:// is for a bank on this machine "
         "(127.0.0.1, [::1], localhost) or in a container beside it (a name without a dot).";
}

std::string shown_bank_url(const std::string& url) {
  const auto at = url.rfind('@');
  return at == std::string::npos ? url : "***" + url.substr(at);
}

}  // namespace settled
