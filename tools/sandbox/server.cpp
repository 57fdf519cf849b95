#include "tools/sandbox/server.hpp"

#include "security/secrets/secret_cache.hpp"
#include "security/tls.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"
#include "tools/sandbox/bank_routes.hpp"
#include "tools/sandbox/mojaloop_routes.hpp"
#include "tools/sandbox/operators.hpp"
#include "tools/sandbox/statements/statement_routes.hpp"

#include <fstream>
#include <stdexcept>

namespace settled::sandbox {
namespace {
Settings checked(Settings settings) {
  if (settings.key.empty())
    throw std::runtime_error("the bank needs a key: --key @FILE or SETTLED_SANDBOX_KEY");
  if (settings.data_dir.empty()) throw std::runtime_error("the bank needs a folder: --data-dir DIR");
  std::filesystem::create_directories(settings.data_dir);
  return settings;
}

std::shared_ptr<ssl_ctx_st> tls_of(const Settings& settings) {
  if (!settings.tls) return nullptr;
  const TlsFiles files{.certificate = settings.data_dir / "certificate.pem",
                       .key = settings.data_dir / "key.pem",
                       .client_ca = settings.client_ca};
  if (!std::filesystem::exists(files.key) && !std::filesystem::exists(files.certificate)) {
    const auto made = self_signed({"localhost", "127.0.0.1"}, std::chrono::days(3'650));
    std::ofstream key(files.key);
    std::filesystem::permissions(files.key, std::filesystem::perms::owner_read);
    key << made.key;
    std::ofstream(files.certificate) << made.certificate;
  }
  return server_identity(files).context;
}

std::int64_t unix_seconds_now() { return wall_time() / one_second; }

BankAccess access_to_bank(const Settings& settings) {
  BankAccess access{settings.key_id, settings.key, settings.response_delay, unix_seconds_now,
                    settings.keys_file};
  if (!settings.bearer_token_file.empty())
    access.bearer_token = read_secret_file(settings.bearer_token_file).value;
  if (!settings.client_signer.empty())
    access.client = std::make_shared<Verifier>(read_secret_file(settings.client_signer).value);
  if (!settings.signing_key.empty())
    access.signer =
        Signers({}, true).open(read_secret_file(settings.signing_key).value, SignatureAlgorithm::rsa_sha256);
  if (!settings.pgp_key.empty())
    access.pgp = std::make_shared<PgpChannel>(read_secret_file(settings.pgp_key).value, "",
                                              read_secret_file(settings.pgp_client_key).value);
  return access;
}
}  // namespace

Server::Server(Settings settings)
    : settings_(checked(std::move(settings))),
      bank_({.data_dir = settings_.data_dir,
             .name = settings_.name,
             .on_end = [this](const Payment& payment) { tell_end(payment); }}),
      files_(settings_.data_dir / "files", !settings_.pays_duplicates, access_to_bank(settings_), bank_,
             statements_, faults_),
      hub_(settings_.data_dir),
      http_({.port = settings_.port, .tls = tls_of(settings_)}) {
  const auto of_bank = access_to_bank(settings_);
  add_bank_routes(http_, bank_, faults_, of_bank);
  add_statement_routes(http_, bank_, statements_, of_bank);
  files_.add_routes(http_);
  const OperatorAccess access{settings_.key_id, settings_.key, settings_.response_delay,
                              settings_.token_lasts, settings_.tls};
  add_mtn_routes(http_, bank_, faults_, access);
  add_at_routes(http_, bank_, faults_, access);
  add_telecel_routes(http_, bank_, faults_, access);
  add_pawapay_routes(http_, bank_, faults_, access);
  add_pi_spi_routes(http_, bank_, faults_, access);
  const auto over_scheme = add_mojaloop_routes(http_, faults_);
  http_.route("GET", "/sandbox/executions/{id}", [this, over_scheme](const Request& r) {
    return Answer{200,
                  JsonObject{}.number("executions", bank_.executions_of(r.id) + over_scheme(r.id)).done()};
  });
  add_fault_routes(http_, faults_);
  add_hub_routes(http_, hub_);
  http_.route("GET", "/health", [](const Request&) { return Answer{200, R"({"status":"UP"})"}; });
  http_.start();
}

Server::~Server() { stop(); }

void Server::tell_end(const Payment& payment) {
  if (payment.callback.empty()) return;
  // As an answer, it waits until the log has the payment.
  bank_.log().when_written([this, who = payment.creditor_bank, url = payment.callback,
                            body = momo_json(payment)] { callbacks_.add(who, url, body); });
}

std::string Server::url() const {
  return (settings_.tls ? "https://127.0.0.1:" : "http://127.0.0.1:") + std::to_string(http_.port());
}
}  // namespace settled::sandbox
