// The sandbox's parts in one process: a port, fault scripts, a bank, operators of wallets that share its log,
// and the hub of a payment scheme.
#pragma once
#include "tools/sandbox/bank.hpp"
#include "tools/sandbox/callbacks.hpp"
#include "tools/sandbox/fault_script.hpp"
#include "tools/sandbox/files/file_bank.hpp"
#include "tools/sandbox/http_server.hpp"
#include "tools/sandbox/hub/hub_routes.hpp"
#include "tools/sandbox/statements/statement_book.hpp"

#include <chrono>
#include <filesystem>
#include <string>

namespace settled::sandbox {

struct Settings {
  int port = 0;                    // 0: any free port
  std::filesystem::path data_dir;  // created if needed
  std::string name = "sandbox";    // of the bank, in its log
  /// The name of the only signing key that the bank accepts, and our name at each operator.
  std::string key_id = "sandbox";
  std::string key;                              // and the secret of each operator
  std::chrono::milliseconds response_delay{0};  // of all answers about payments, before they are executed
  std::chrono::seconds token_lasts{3'600};      // of the operators' access tokens
  /// It speaks TLS, with certificate.pem and key.pem of its folder. If they are missing, it makes them.
  bool tls = false;
  // Files; empty: none.
  std::string client_ca = {};      // with `tls`: each client must show a certificate that this one has signed
  std::string keys_file = {};      // as in BankAccess
  std::string client_signer = {};  // the certificate whose key signs the requests
  std::string signing_key = {};    // an RSA key that signs the bank's answers
  std::string bearer_token_file = {};
  std::string pgp_key = {}, pgp_client_key = {};
  bool pays_duplicates = false;  // of files
};

class Server {
 public:
  /// Restores the bank from its log, and serves. Throws std::runtime_error with a sentence for the operator.
  explicit Server(Settings settings);
  ~Server();
  std::string url() const;
  Bank& bank() { return bank_; }
  FaultBook& faults() { return faults_; }
  HubSite& hub() { return hub_; }
  /// Finishes the answers in progress and stops. The destructor does this, too.
  void stop() { http_.stop(); }

 private:
  /// Has the client called back, if it wanted that.
  void tell_end(const Payment& payment);

  Settings settings_;
  FaultBook faults_;
  Callbacks callbacks_{faults_};
  Bank bank_;
  StatementBook statements_{settings_.data_dir, bank_};
  FileBank files_;
  HubSite hub_;
  HttpServer http_;  // last: it stops before the members that its routes use
};

}  // namespace settled::sandbox
