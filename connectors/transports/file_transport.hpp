// Carries files to a bank and from it. A transport knows no format, and never decides whether to send again.
#pragma once
#include "security/secret.hpp"

#include <chrono>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

namespace settled {

class HttpClient;  // connectors/http_client.hpp

struct TransportFailure : std::runtime_error {
  enum class Cause : std::uint8_t {
    line,  // the bank is away, or the connection has broken
    us,    // a key, a certificate or a folder: only a person can end it
    file,  // the bank works, but not for this file
  };
  TransportFailure(Cause why, std::string name, const std::string& what, bool unsent = false)
      : std::runtime_error(what), cause(why), code(std::move(name)), nothing_left(unsent) {}

  Cause cause;
  std::string code;
  bool nothing_left;  // of `publish`: the bank has provably not got the file
};

struct RemoteFile {
  std::string name;
  std::uint64_t size = 0, changed = 0;
  bool whole = false;  // false: it may still grow

  /// By its name, it is still being written.
  bool is_unfinished() const {
    return name.empty() || name.starts_with('.') || name.find('/') != name.npos || name.ends_with(".part") ||
           name.ends_with(".tmp") || name.ends_with(".filepart");
  }
  friend bool operator==(const RemoteFile&, const RemoteFile&) = default;
};

/// For one thread. Each function blocks, and throws TransportFailure.
class FileTransport {
 public:
  virtual ~FileTransport() = default;

  /// Does all that the bank cannot take for an order. It may be repeated.
  virtual void stage(const std::string& name, const std::string& bytes) = 0;
  /// The one step after which the bank may pay.
  virtual void publish(const std::string& name, const std::string& bytes) = 0;
  /// The same for a file whose trace is `staged`: no byte is sent again.
  virtual void publish_staged(const std::string& name, const std::string& bytes) { publish(name, bytes); }

  enum class Trace : std::uint8_t { none, staged, published };
  /// What can still be seen of a file of ours. `none` proves nothing: the bank may have taken it.
  virtual Trace trace_of(const std::string& name, std::uint64_t size) = 0;

  /// What the bank has for us.
  virtual std::vector<RemoteFile> list() = 0;
  /// Stops behind the listed size, so a longer result shows that the file has grown.
  virtual std::string fetch(const RemoteFile& file) = 0;
  enum class Shelf : std::uint8_t { archive, quarantine };
  /// `mark` keeps it apart from an earlier file with its name.
  virtual void put_away(const std::string& name, Shelf shelf, const std::string& mark) = 0;

  /// Closes a connection that has been idle for a while. Does not throw.
  virtual void rest() {}
};

struct TransportSettings {
  std::string url;  // sftp://HOST:PORT/FOLDER, or https://…
  std::string outbox = "outbox", inbox = "inbox", archive = "archive", quarantine = "quarantine";
  std::string user = {}, host_key = {};
  Secret ssh_key = {}, password = {}, bearer_token = {};
  std::chrono::milliseconds patience{15'000};
  bool ignores_hidden_names = false, upload_under_final_name = false;

  bool is_sftp() const { return url.starts_with("sftp://"); }
};

/// What is wrong with the settings for SFTP, a sentence each.
std::vector<std::string> problems_of_sftp(const TransportSettings& settings);
std::unique_ptr<FileTransport> sftp_transport(TransportSettings settings);
std::unique_ptr<FileTransport> https_transport(TransportSettings settings,
                                               std::shared_ptr<HttpClient> client);
}  // namespace settled
