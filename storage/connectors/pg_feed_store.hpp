// What the reader of a rail's feed keeps, and looks up. Each function blocks, and throws what libpqxx throws.
#pragma once

#include "domain/settlements/settlement.hpp"
#include "storage/database_url.hpp"

namespace settled {

class ActorSession;  // storage/pg/actor_session.hpp

class PgFeedStore {
 public:
  explicit PgFeedStore(DatabaseUrl database);

  struct Cursor {
    Micros begins_at = 0, read_until = 0;
  };
  /// The feed of a new account begins now.
  Cursor cursor_of(const std::string& account, Micros now);
  void read_until(const std::string& account, Micros time);
  /// Among those of the last 100 days. It is found quickly if it has the `likely` id. Without an id: there is
  /// none.
  SettlementPtr payment_with(const std::string& reference, SettlementId likely);

  /// Our request to pay, or the received payment, that has this id at its rail. Without an id: there is none.
  SettlementPtr collection_with(const std::string& id_at_rail);
  /// False: another payment has answered that request.
  bool take_as_answer(const std::string& request, const std::string& payment);
  /// Its return is under way, or paid.
  bool goes_back(const Settlement& received);
  enum class ByHand : std::uint8_t { no, otherwise, whole };
  /// People may have booked it with this reference, as a funding or from a statement.
  ByHand booked_by_hand(const std::string& id_at_rail, const Money& amount);

  struct OpenRecall {
    ActionId action;
    SettlementPtr payment;
    std::string code;
    bool is_sent = false;
  };
  /// Of paid payments: approved, and without an answer.
  std::vector<OpenRecall> open_recalls(const std::string& connector);
  void note_recall(ActionId action, bool answered);

 private:
  std::shared_ptr<ActorSession> db_;
};

}  // namespace settled
