// The API of settled, as the staff of the house uses it. A call is sent again until its answer is definite,
// so it outlasts a kill. For one thread.
#pragma once
#include "tools/drill/site.hpp"

#include <nlohmann/json_fwd.hpp>

#include <functional>

namespace settled::drill::world {
using nlohmann::json;

/// A member as text; empty if it is null or missing.
std::string text_in(const json& object, const char* name);
/// Of an amount in francs.
std::int64_t francs_in(const json& object, const char* name);

class House {
 public:
  /// `name` makes its idempotency keys differ from those of other objects.
  House(const Site& site, std::string name);

  // Paths are below /api/v1. Each function throws Broken if settled fails, or is silent for two minutes.
  Reply post(const std::string& path, const json& body);
  Reply post(const std::string& path);
  Reply post_as_approver(const std::string& path, const json& body);
  Reply upload(const std::string& path, const std::string& csv);
  /// These also throw if the request is refused.
  json get(const std::string& path);
  std::string download(const std::string& path);
  json insist(const std::string& path, const json& body);
  /// All pages. REQUIRES: `path` has a query.
  std::vector<json> list(const std::string& path);
  void set_record(const std::string& kind_and_name, const json& value);
  void set_window(const std::string& name, const json& window);
  /// In francs. Returns its id.
  std::string funded_account(const char* kind, const char* member, const std::string& holder,
                             std::int64_t francs);
  void fund(const std::string& account, std::int64_t francs);

  /// What became of a request that a second person approves.
  struct Decision {
    bool done = false;
    std::string words;  // of a closed break: its booking; of a refusal: its reason
  };
  Decision act(const std::string& path, json body);
  /// An empty `book_to` takes the proposed booking.
  Decision close_break(const std::string& id, const std::string& book_to);

 private:
  void approve_proposal(const std::string& path, const json& record);
  Decision approve(const Reply& asked);
  Reply call(const char* method, const std::string& path, const std::string& body, const std::string& key,
             const char* type = "application/json");

  const Site& site_;
  const std::string name_, clerk_key_, approver_key_;
  std::unique_ptr<Web> web_;
  int calls_ = 0;
};

bool accepted(const Reply& reply);
/// "accepted", or the refusal.
std::string answer_in_words(const Reply& reply);

/// Looks each second, for two minutes at most. Empty if there was none several times in a row, because a
/// second booking may come with the next reading.
std::string lasting_difference(const std::function<std::string()>& difference);

}  // namespace settled::drill::world
