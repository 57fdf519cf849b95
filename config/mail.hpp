// [mail]: the mail server over which people are told that work waits.
#pragma once
#include "security/secret.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace settled {

struct MailConfig {
  /// smtps://HOST:PORT begins with TLS, and smtp://HOST:PORT must offer STARTTLS. Empty: no mail is sent.
  std::string url;
  std::string from;
  std::string user;  // empty: the server needs no login
  Secret password;
  /// Who signs its certificate. Empty: those that the machine trusts.
  std::string ca_file;
  /// The address under which people reach this installation, for the link in each message.
  std::string public_url;
  std::chrono::seconds pause{600};
};

std::vector<std::string> problems_of(const MailConfig& mail);
}  // namespace settled
