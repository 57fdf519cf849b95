#include "delivery/mail/smtp.hpp"

#include "text/encoding/base64.hpp"
#include "text/encoding/hex.hpp"

#include <curl/curl.h>
#include <fmt/chrono.h>

#include <array>
#include <memory>

namespace settled {
namespace {
/// The subject and the text are encoded, so no line break in them can begin a header or end the message.
std::string mail_text(const std::string& from, const MailMessage& message) {
  constexpr std::size_t line_max = 76;
  std::string body;
  for (const char c : message.text) body += c == '\n' ? "\r\n" : std::string(1, c);
  auto text = fmt::format(
      "From: settled <{}>\r\nTo: <{}>\r\nDate: {:%a, %d %b %Y %H:%M:%S} +0000\r\nMessage-ID: <{}.{}{}>\r\n"
      "Subject: =?UTF-8?B?{}?=\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
      "Content-Type: text/plain; charset=UTF-8\r\nContent-Transfer-Encoding: base64\r\n\r\n",
      from, message.to, fmt::gmtime(static_cast<std::time_t>(message.at / 1'000'000)), message.at,
      stable_hash_text(message.to), from.substr(from.find('@')), base64_text(message.subject));
  const auto encoded = base64_text(body);
  for (std::size_t at = 0; at < encoded.size(); at += line_max) text += encoded.substr(at, line_max) + "\r\n";
  return text;
}

std::size_t give_next_piece(char* buffer, std::size_t size, std::size_t count, void* rest) {
  auto& text = *static_cast<std::string_view*>(rest);
  const auto given = text.copy(buffer, size * count);
  text.remove_prefix(given);
  return given;
}

int stop_if_asked(void* goes_on, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return (*static_cast<const std::function<bool()>*>(goes_on))() ? 0 : 1;
}
}  // namespace

std::string send_mail(const MailConfig& server, const MailMessage& message,
                      const std::function<bool()>& goes_on) {
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle(curl_easy_init(), curl_easy_cleanup);
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> recipients(
      curl_slist_append(nullptr, ('<' + message.to + '>').c_str()), curl_slist_free_all);
  CURL* curl = handle.get();
  if (!curl || !recipients) return "there is no memory";
  const auto text = mail_text(server.from, message);
  std::string_view rest = text;
  std::array<char, CURL_ERROR_SIZE> why{};
  curl_easy_setopt(curl, CURLOPT_URL, server.url.c_str());
  curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
  curl_easy_setopt(curl, CURLOPT_PROXY, "");
  curl_easy_setopt(curl, CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
  if (!server.ca_file.empty()) curl_easy_setopt(curl, CURLOPT_CAINFO, server.ca_file.c_str());
  if (!server.user.empty()) {
    curl_easy_setopt(curl, CURLOPT_USERNAME, server.user.c_str());
    curl_easy_setopt(curl, CURLOPT_PASSWORD, server.password.latest().reveal().c_str());
  }
  curl_easy_setopt(curl, CURLOPT_MAIL_FROM, ('<' + server.from + '>').c_str());
  curl_easy_setopt(curl, CURLOPT_MAIL_RCPT, recipients.get());
  curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
  curl_easy_setopt(curl, CURLOPT_READFUNCTION, give_next_piece);
  curl_easy_setopt(curl, CURLOPT_READDATA, &rest);
  curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, stop_if_asked);
  curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &goes_on);
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_TIMEOUT, 20L);
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, why.data());
  const CURLcode result = curl_easy_perform(curl);
  if (result == CURLE_OK) return {};
  return why.front() != 0 ? why.data() : curl_easy_strerror(result);
}

}  // namespace settled
