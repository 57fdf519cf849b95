// Sends a plain text by e-mail, over SMTP with TLS.
#pragma once
#include "config/mail.hpp"
#include "text/time.hpp"

#include <functional>

namespace settled {

struct MailMessage {
  std::string to;             // REQUIRES: is_mail_address(to)
  std::string subject, text;  // any UTF-8
  Micros at = 0;
};

/// Blocks for at most 20 s, or until `goes_on` returns false. Returns why the server has not taken the
/// message, or an empty text. Nothing is sent to a server without TLS.
std::string send_mail(const MailConfig& server, const MailMessage& message,
                      const std::function<bool()>& goes_on);

}  // namespace settled
