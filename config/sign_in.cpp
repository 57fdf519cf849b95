#include "config/sign_in.hpp"

#include "config/address.hpp"
#include "security/tokens/jwt.hpp"

namespace settled {
namespace {
bool names_a_host(std::string_view url) {
  return !host_in(url).empty() && url.find_first_of("@?#* ") == url.npos;
}

bool is_web_address(std::string_view url) {
  return (url.starts_with("https://") || url.starts_with("http://")) && names_a_host(url);
}

void check_shared_secret(const Config& config, std::vector<std::string>& out) {
  const std::string& secret = config.jwt.secret.reveal();
  if (is_weak_jwt_secret(secret))
    out.emplace_back(
        "jwt.enabled needs a JWT_SECRET_KEY (jwt.secret) of at least 32 random characters. Make one with "
        "`openssl rand -hex 32`.");
  else if (const SecurityConfig& own = config.security; secret == own.api_key.reveal() ||
                                                        secret == own.approver_key.reveal() ||
                                                        secret == own.secret_key.reveal())
    out.emplace_back(
        "jwt.secret is also one of the keys in [security], and other services know it. Make one of its own.");
  if (config.jwt.audience.empty())
    out.emplace_back("jwt.audience is empty. Write what the tokens have as aud.");
}

void check_provider(const OidcConfig& oidc, Environment environment, std::vector<std::string>& out) {
  if (!is_web_address(oidc.issuer))
    out.emplace_back(
        "oidc.issuer is not the address of an identity provider. Write what its tokens have as iss, such as "
        "https://id.example/realms/house.");
  else if (oidc.issuer.starts_with("http://") &&
           (environment != Environment::development || !is_near(host_in(oidc.issuer))))
    out.emplace_back(
        "oidc.issuer uses plain HTTP, which only development allows, and only to this machine. Set it to "
        "https://….");
  // Otherwise the token of a sign-in would be a key.
  if (oidc.audience.empty() || oidc.audience == oidc.client_id)
    out.emplace_back(
        "oidc.audience is empty, or the same as oidc.client_id. Give the API a name of its own at the "
        "provider.");
  if (oidc.client_id.empty() ? !oidc.redirect_uri.empty()
                             : !is_web_address(oidc.redirect_uri) || !oidc.redirect_uri.ends_with("/console"))
    out.emplace_back(
        "the console's sign-in needs oidc.client_id and oidc.redirect_uri. The latter is its address for "
        "browsers, such as https://settled.example/console.");
}
}  // namespace

std::string origin_from(std::string_view written) {
  written.remove_prefix(std::min(written.find_first_not_of("[\"' \t\r\n"), written.size()));
  written = written.substr(0, written.find_first_of("\"'"));
  written = written.substr(0, written.find_last_not_of("/ \t\r\n") + 1);
  if (written == "*") return "*";
  // The page of a mobile app has a scheme of its own, such as capacitor://.
  if (!names_a_host(written) || written.rfind('/') != written.find('/') + 1) return {};
  if (const std::string_view usual = written.starts_with("https") ? ":443" : ":80"; written.ends_with(usual))
    written.remove_suffix(usual.size());
  return std::string(written);
}

std::vector<std::string> problems_of_tokens(const Config& config) {
  std::vector<std::string> out;
  if (config.jwt.enabled) check_shared_secret(config, out);
  if (!config.oidc.issuer.empty() || !config.oidc.client_id.empty())
    check_provider(config.oidc, config.environment, out);
  return out;
}
}  // namespace settled
