// The calls to a participant of PI-SPI. For this folder only.
#pragma once

#include "connectors/operators/operator_answer.hpp"
#include "connectors/operators/operator_line.hpp"
#include "connectors/rail_feed.hpp"

#include <set>

namespace settled::pi_spi {

/// The category of our requests to pay, and whether they have a due date.
enum class RequestForm : std::uint8_t { on_site, invoice, online, online_with_date };
inline constexpr std::array request_forms{RequestForm::on_site, RequestForm::invoice, RequestForm::online,
                                          RequestForm::online_with_date};
constexpr std::string_view to_string(RequestForm form) {
  constexpr std::array<std::string_view, 4> names{"on_site", "invoice", "online", "online_with_date"};
  return names.at(static_cast<std::size_t>(form));
}

/// Where the request for a token has our id and secret.
enum class TokenLogin : std::uint8_t { body, header };
inline constexpr std::array token_logins{TokenLogin::body, TokenLogin::header};
constexpr std::string_view to_string(TokenLogin login) {
  return login == TokenLogin::body ? "body" : "header";
}

struct Settings {
  std::string base_url, token_url, client_id;
  Secret client_secret, api_key = {};
  std::string scope =
      "paiement.write paiement.read demande_paiement.write demande_paiement.read retour_fonds.write "
      "demande_annulation.write compte.read enrolement_alias.read participant.read";
  std::string scope_prefix = {};
  TokenLogin token_login = TokenLogin::body;
  std::string alias = {}, account = {};
  std::chrono::seconds read_every{10};
  RequestForm request_form = RequestForm::on_site;
  bool keeps_payments = false;
  std::vector<std::string> participants = {};  // "SN010=SNB010"
};

class Directory;  // participants.cpp

/// Calls may outlive their connector, but not its HTTP client.
struct Participant {
  Settings settings;
  OperatorLine line;
  TokenClient client;
  std::shared_ptr<Directory> directory = {};

  HttpRequest request(std::string method, const std::string& path, std::string body = {}) const;
  /// The same for a call that is about no settlement.
  HttpRequest json_request(std::string method, const std::string& path, std::string body = {}) const;
};
using ParticipantPtr = std::shared_ptr<const Participant>;

// participant.cpp
TokenSettings tokens_of(const Settings& settings, std::chrono::milliseconds patience);
/// True for a 403 by which the participant refuses this request. Its gateway also answers 403, to a missing
/// API key and to a route that it does not know.
bool is_forbidden(const HttpResponse& response);
/// Other people write into this JSON. Control characters, emoji and broken UTF-8 become blanks, so that no
/// text hides itself or a whole page.
OperatorAnswer said_in(const HttpResponse& response);

// pages.cpp
/// Leads through a list. Participants name the next page in `meta.next`, as a cursor in `meta.page`, or not
/// at all. Their `meta.total` may be the length of one page, so it is not read.
class Pages {
 public:
  /// `id_member` tells the rows apart. A row that comes again on a later page is left out.
  Pages(const std::string& list, const std::string& filter, const char* id_member);

  bool has_ended() const { return has_ended_; }
  /// The path of the page to ask for.
  std::string path() const;
  /// Returns the new rows of the answer. Throws std::runtime_error if it is no page, or if the pages lead to
  /// no end.
  std::vector<OperatorAnswer> take(const HttpResponse& response);

 private:
  std::string page_after(const OperatorAnswer& answer, std::size_t rows);

  std::string first_path_, page_;
  const char* id_member_;
  std::set<std::string> rows_seen_, pages_asked_;
  int pages_without_news_ = 0;
  bool names_next_ = false, has_ended_ = false;
};

// participants.cpp
std::shared_ptr<Directory> new_directory();
/// Gets the code of the participant that keeps an IBAN, or an empty one if no participant does. If their list
/// cannot be read, it gets nothing and the reason.
using ParticipantFound =
    std::function<void(const std::optional<std::string>& code, const RailAnswer& failure)>;
void find_participant(const ParticipantPtr& at, const std::string& iban, ParticipantFound found);

// payments.cpp
void send(const ParticipantPtr& to, const SettlementPtr& s, int attempt, std::int64_t not_after,
          const Connector::Done& done);
void inquire(const ParticipantPtr& at, const SettlementPtr& s, const Connector::Done& done);
void ask_holder(const ParticipantPtr& at, const Party& payee, const HolderSource::Told& told);
/// Begins a request to pay of this form, and cancels it before its payer sees it. It blocks.
bool takes_request(const Participant& at, RequestForm form, SettlementOrder order);

// feed.cpp
std::unique_ptr<RailFeed> feed_of(ParticipantPtr participant);

}  // namespace settled::pi_spi
