#include "config/mail.hpp"

#include "domain/work/reminders.hpp"

namespace settled {

std::vector<std::string> problems_of(const MailConfig& mail) {
  std::vector<std::string> out;
  if (mail.url.empty()) return out;
  if ((!mail.url.starts_with("smtp://") && !mail.url.starts_with("smtps://")) ||
      mail.url.find('@') != std::string::npos)
    out.emplace_back(
        "mail.url is not the address of a mail server. Write smtp://HOST:587 or smtps://HOST:465, and put a "
        "login into mail.user and mail.password.");
  if (!is_mail_address(mail.from))
    out.emplace_back(
        "mail.from is not an e-mail address. Write the sender's address alone, such as settled@example.com.");
  if (!mail.public_url.starts_with("https://") && !mail.public_url.starts_with("http://"))
    out.emplace_back(
        "mail.public_url is missing, and each message links to it. Write the address under which people "
        "reach settled, such as https://settled.example.com.");
  if (mail.user.empty() != mail.password.empty())
    out.emplace_back("Only one of mail.user and mail.password is set. Set both, or neither.");
  return out;
}
}  // namespace settled
