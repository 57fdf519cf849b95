// The calls to a participant of PI-SPI. For this folder only.
#pragma once

#include "connectors/operators/operator_answer.hpp"
#include "connectors/operators/operator_line.hpp"
#include "connectors/rail_feed.hpp"

namespace settled::pi_spi {

struct Settings {
  std::string base_url, token_url, client_id;
  Secret client_secret;
  std::string scope =
      "paiement.write paiement.read demande_paiement.write demande_paiement.read retour_fonds.write "
      "demande_annulation.write compte.read";
  std::string alias, account;
  std::chrono::seconds read_every{10};
};

/// Calls may outlive their connector, but not its HTTP client.
struct Participant {
  Settings settings;
  OperatorLine line;
  TokenClient client;
  ScreenName screen;

  HttpRequest request(std::string method, const std::string& path, std::string body = {}) const {
    return {.method = std::move(method),
            .url = settings.base_url + path,
            .body = std::move(body),
            .total_max = line.inquiry_max};
  }
  /// The same for a call that is about no settlement.
  HttpRequest json_request(std::string method, const std::string& path, std::string body = {}) const {
    auto made = request(std::move(method), path, std::move(body));
    made.headers = {"Accept: application/json"};
    if (made.changes()) made.headers.emplace_back("Content-Type: application/json");
    return made;
  }
};
using ParticipantPtr = std::shared_ptr<const Participant>;

// payments.cpp
void send(const ParticipantPtr& to, const SettlementPtr& s, int attempt, std::int64_t not_after,
          const Connector::Done& done);
void inquire(const ParticipantPtr& at, const SettlementPtr& s, const Connector::Done& done);
void ask_holder(const ParticipantPtr& at, const Party& payee, const HolderSource::Told& told);

// feed.cpp
/// Other people write into this JSON. Control characters, emoji and broken UTF-8 become blanks, so that no
/// text hides itself or a whole page.
std::string with_plain_texts(std::string_view json);
std::unique_ptr<RailFeed> feed_of(ParticipantPtr participant);

}  // namespace settled::pi_spi
