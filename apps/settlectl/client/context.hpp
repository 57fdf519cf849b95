// What all commands of settlectl need: the server's address, the output format, and the exit codes.
#pragma once
#include "text/text.hpp"

#include <optional>
#include <stdexcept>
#include <string>

namespace settled::ctl {

/// The values of sysexits.h where it has one. --help lists them.
enum Exit : int {
  exit_ok = 0,
  exit_failed = 1,   // a settlement FAILED or was refused, or verify found an error
  exit_pending = 2,  // still open, or no definite answer
  exit_usage = 64,   // the command line
  exit_data = 65,    // the file or the request was refused
  exit_away = 69,    // no server, no database
  exit_our_fault = 70,
  exit_cannot_write = 73,
  exit_try_again = 75,  // 429, 503
  exit_not_allowed = 77,
  exit_config = 78,
};

/// Ends the command with a sentence on stderr.
struct Stop : std::runtime_error {
  Stop(int exit_code, const Text& sentence);
  /// For a sentence that is finished already, such as the server's.
  Stop(int exit_code, const std::string& sentence) : std::runtime_error(sentence), code(exit_code) {}
  int code;
};

struct Context {
  std::string data_dir = "./settled-dev";
  std::string url, api_key;  // empty: from endpoint.json in data_dir
  std::string config_file;   // of the server, if it was named
  bool data_dir_named = false;
  std::string ca_file, client_certificate, client_key;  // for TLS
  bool as_approver = false;                             // use the second person's key from endpoint.json
  bool json = false;
  int timeout_seconds = 300;
};

/// The contents of endpoint.json. Missing members are empty.
struct Endpoint {
  std::string http, api_key, approver_key, sandbox, database_url;
  std::string certificate;  // the one that its port shows, as PEM
};
/// Reads endpoint.json from the data folder. Returns nothing if there is none.
std::optional<Endpoint> read_endpoint(const Context& context);
/// SETTLED_URL and SETTLED_API_KEY take precedence over endpoint.json. Throws Stop if neither names a server.
Endpoint find_server(const Context& context);

}  // namespace settled::ctl
