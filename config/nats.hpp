// [nats]: where each event is published.
#pragma once
#include "security/secret.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace settled {

struct NatsConfig {
  /// One server or several, with commas between them. It may have a password or a token. Empty: there is
  /// none.
  Secret url;
  /// It is made if it is not there.
  std::string stream = "SETTLED";
  /// An event has this subject, a point and its kind.
  std::string subject = "settled.events";
  /// Earlier events are never sent. For a ledger that has a long history.
  std::int64_t first_event = 1;
  std::string credentials_file;
  /// Who signs its certificate. Empty: those that the machine trusts.
  std::string ca_file;
  /// Without this, production reaches another machine only with TLS.
  bool plain_text = false;

  std::vector<std::string> servers() const;
  bool has_tls() const;
};

std::vector<std::string> problems_of(const NatsConfig& nats);
/// True if events would travel to another machine as plain text.
bool is_far_without_tls(const NatsConfig& nats);
}  // namespace settled
