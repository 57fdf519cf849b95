#include "security/secrets/vault_store.hpp"

#include "security/secrets/secret_cache.hpp"
#include "security/secrets/vault_call.hpp"
#include "text/catalogue/secrets.hpp"
#include "text/encoding/base64.hpp"
#include "text/json/json_text.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
using LeaseClock = std::chrono::steady_clock;

std::chrono::milliseconds time_in(const JsonValue& seconds) {
  return std::chrono::seconds(whole_number_in<std::int32_t>(seconds.text).value_or(0));
}

class Lease {
 public:
  /// 0: it never ends.
  explicit Lease(std::chrono::milliseconds lasts = {})
      : lasts_(lasts), renews_at_(LeaseClock::now() + lasts / 3) {}
  bool due() const { return lasts_.count() > 0 && LeaseClock::now() >= renews_at_; }

  /// False: it must be replaced.
  bool extend(std::chrono::milliseconds granted) {
    if (granted < lasts_) return false;
    *this = Lease(granted);
    return true;
  }

 private:
  std::chrono::milliseconds lasts_;
  LeaseClock::time_point renews_at_;
};

/// An agent may have written another one into its file.
std::string current_value(const Secret& secret) {
  constexpr std::string_view in_file = "file:";
  return secret.reference().starts_with(in_file)
             ? read_secret_file(secret.reference().substr(in_file.size())).value
             : secret.reveal();
}

class VaultStore final : public SecretStore {
 public:
  explicit VaultStore(VaultSettings settings) : settings_(std::move(settings)) {}

  SecretVersion read(const SecretName& name) override {
    const std::lock_guard lock(mutex_);
    const auto answer = expect(kv_path(name.path));
    const auto& values = answer.at({"data", "data"}).below;
    std::string keys;
    for (const JsonValue& one : values) {
      if (auto value = without_line_end(one.text);
          !value.empty() && (name.key.empty() ? values.size() == 1 : one.name == name.key))
        return {std::move(value),
                time_from(answer.at({"data", "metadata", "created_time"}).text).value_or(0)};
      keys.append(keys.empty() ? "" : ", ").append(one.name);
    }
    throw SecurityError(say_secret("vault_other_keys", name.path, keys));
  }

  std::string wrap(const std::string& key) override {
    return transit("encrypt", "plaintext", base64_text(key), "ciphertext");
  }

  std::string unwrap(const std::string& wrapped) override {
    return bytes_from_base64(transit("decrypt", "ciphertext", wrapped, "plaintext")).value_or("");
  }

  void stay_signed_in() override {
    const std::lock_guard lock(mutex_);
    if (!token_lease_.due()) return;
    const auto renewed = call_vault(settings_, token_, "auth/token/renew-self", "{}");
    if (!token_lease_.extend(time_in(renewed.at({"auth", "lease_duration"})))) sign_in();
  }

  std::optional<DatabaseLogin> database_login() override {
    const std::string& path = settings_.database_credentials;
    if (path.empty()) return std::nullopt;
    const std::lock_guard lock(mutex_);
    // A lease ends with the token that has asked for it.
    if (!database_.token.empty() && database_.token == token_ &&
        (database_.lease.due() ? renew_database_lease() : !is_database_lease_revoked()))
      return database_.login;
    const auto answer = expect(path);
    const DatabaseLogin login{answer.at({"data", "username"}).text, answer.at({"data", "password"}).text};
    if (login.user.empty()) throw SecurityError(say_secret("vault_answer_unread", path));
    // A static role has no lease: Vault changes its password when it likes.
    const auto& id = answer.at({"lease_id"}).text;
    database_ = {login, token_, id,
                 Lease(id.empty() ? settings_.refresh : time_in(answer.at({"lease_duration"})))};
    return login;
  }

 private:
  /// People write a path without its mount, with it as for `vault kv`, or as in a policy.
  std::string kv_path(const std::string& path) const {
    const auto mount = settings_.kv_mount + '/', data = mount + "data/";
    return path.starts_with(data) ? path : data + path.substr(path.starts_with(mount) ? mount.size() : 0);
  }

  std::string transit(const char* operation, std::string_view from, const std::string& value,
                      std::string_view to) {
    const std::lock_guard lock(mutex_);
    const auto path = settings_.transit_mount + '/' + operation + '/' + settings_.transit_key;
    auto result = expect(path, JsonObject{}.text(from, value).done()).at({"data", to}).text;
    if (result.empty()) throw SecurityError(say_secret("vault_answer_unread", path));
    return result;
  }

  // REQUIRES, from here on: the caller holds the lock.

  bool renew_database_lease() {
    if (database_.lease_id.empty()) return false;
    const auto renewed = call_vault(settings_, token_, "sys/leases/renew",
                                    JsonObject{}.text("lease_id", database_.lease_id).done());
    return database_.lease.extend(time_in(renewed.at({"lease_duration"})));
  }

  /// Open sessions outlive their login, so only the next connection would notice.
  bool is_database_lease_revoked() {
    if (database_.lease_id.empty() || LeaseClock::now() < database_.seen_at + settings_.refresh) return false;
    const auto lease = JsonObject{}.text("lease_id", database_.lease_id).done();
    if (call_vault(settings_, token_, "sys/leases/lookup", lease).status == 400) return true;
    database_.seen_at = LeaseClock::now();
    return false;
  }

  VaultAnswer expect(const std::string& path, const std::string& body = {}) {
    if (token_.empty()) sign_in();
    auto answer = call_vault(settings_, token_, path, body);
    // 403 is about the token, or about its policy.
    if (answer.status == 403 && !call_vault(settings_, token_, "auth/token/lookup-self").ok()) {
      sign_in();
      answer = call_vault(settings_, token_, path, body);
    }
    if (answer.ok()) return answer;
    throw SecurityError(answer.status == 404 ? say_secret("vault_has_nothing", path)
                                             : say_secret("vault_refuses", path, answer.cause()));
  }

  /// The token, or the body of a login.
  std::string credentials() const {
    if (settings_.auth == VaultAuth::token) return current_value(settings_.token);
    if (settings_.auth == VaultAuth::approle)
      return JsonObject{}
          .text("role_id", settings_.role_id)
          .text("secret_id", current_value(settings_.secret_id))
          .done();
    return JsonObject{}
        .text("role", settings_.role)
        .text("jwt", read_secret_file(settings_.jwt_file).value)
        .done();
  }

  void sign_in() {
    const auto shown = credentials();
    if (shown == refused_.credentials && LeaseClock::now() < refused_.until)
      throw SecurityError(refused_.why);
    const bool given = settings_.auth == VaultAuth::token;
    const auto mount =
        settings_.auth_mount.empty() ? std::string(to_string(settings_.auth)) : settings_.auth_mount;
    const auto answer = given ? call_vault(settings_, shown, "auth/token/lookup-self")
                              : call_vault(settings_, "", "auth/" + mount + "/login", shown);
    if (!answer.ok()) {
      // Five wrong logins lock a role out. A 403 may be such a lock, which passes.
      refused_ = {
          shown, say_secret("vault_login_refused", answer.cause()),
          answer.status == 400 ? LeaseClock::time_point::max() : LeaseClock::now() + std::chrono::minutes(1)};
      throw SecurityError(refused_.why);
    }
    token_ = given ? shown : answer.at({"auth", "client_token"}).text;
    token_lease_ = Lease(time_in(given ? answer.at({"data", "ttl"}) : answer.at({"auth", "lease_duration"})));
  }

  struct RefusedLogin {
    std::string credentials;
    Text why;
    LeaseClock::time_point until;
  };
  struct LeasedLogin {
    DatabaseLogin login;
    std::string token, lease_id;
    Lease lease;
    LeaseClock::time_point seen_at = LeaseClock::now();
  };

  const VaultSettings settings_;
  std::mutex mutex_;
  std::string token_;
  Lease token_lease_;
  RefusedLogin refused_;
  LeasedLogin database_;
};
}  // namespace

std::shared_ptr<SecretStore> make_vault_store(VaultSettings settings) {
  return std::make_shared<VaultStore>(std::move(settings));
}
}  // namespace settled
