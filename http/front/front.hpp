// The REST front: the port, the gate, and the actor behind them. Runtime makes one, hands its listener to
// the ledger writer, and starts it when the others are there.
#pragma once
#include "api/front/front_actor.hpp"
#include "http/front/gate.hpp"
#include "http/pending_request.hpp"
#include "http/routes.hpp"
#include "port/access.hpp"
#include "port/limits.hpp"
#include "text/time.hpp"

#include <caf/actor_system.hpp>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

namespace settled {

struct FrontSettings {
  std::string host = "127.0.0.1";
  std::uint16_t port = 8086;  // 0 picks a free one
  int threads = 2;
  PortAccess access;
  HttpLimits limits;
  FrontLimits front_limits;
  GateRules gate;
  /// Of pages that may call the API: "https://shop.example", or "*".
  std::vector<std::string> allowed_origins = {};
  /// With the files of the console and of /api/docs and /api/redoc.
  std::filesystem::path pages_folder;
  /// Large uploads are kept here while they are checked.
  std::string upload_folder = "/tmp";
  /// The body of /metrics.
  std::function<std::string()> metrics_text = [] { return std::string(); };
  /// Told of every answer, on threads of the port and of the actor system: for metrics and the log.
  OnRequest on_request;
  OnSlowestStream on_slowest_stream = [](std::optional<std::int64_t>) {};
  /// Starts the front actor with `spawn`, again after each failure, and returns a handle that stays valid.
  /// Without it, the actor is spawned once.
  std::function<caf::actor(const std::function<caf::actor()>& spawn)> supervise =
      [](const std::function<caf::actor()>& spawn) { return spawn(); };
  /// Microseconds since 1970: decides what "today" is for orders without a date.
  std::function<std::int64_t()> now = wall_time;

  // In a cluster.
  SharedSignIn sign_in = {};
  /// Gets each request of the port, to find the front that shall `take` it.
  RequestHandler pass_on = {};
  /// False if a key may be valid that this front does not know.
  std::function<bool()> knows_all_keys = [] { return true; };
};

AnsweredBy who_answers(const Request& request);
/// See `without_owner` in api/problem.hpp.
Response answer_without_owner(const Request& request, bool sent);

class Front {
 public:
  /// Spawns the front actor, so that its handle can be given away.
  Front(caf::actor_system& system, FrontSettings settings);
  ~Front();
  Front(const Front&) = delete;
  Front& operator=(const Front&) = delete;

  /// Whom the ledger writer tells of commits.
  CommitListener listener() const;
  /// Opens the port; throws std::system_error when it cannot be had.
  void start(FrontActors actors);
  /// In place of `start`, for a front without a port.
  void connect(FrontActors actors);
  /// A whole request that a port has read, perhaps on another node. From any thread.
  void take(Request request, Responder responder);
  /// Takes over clients and keys. The ledger writer calls it after each change. See KeyRing.
  void know(const Records& records);
  std::uint16_t port() const;
  /// For another front. It lives as long as this one.
  SharedFront& shared();
  /// From now on new work is refused as shutting_down; health still answers, not ready.
  void drain();
  /// Drains, answers what is in flight, closes, ends the actor.
  void stop(std::chrono::milliseconds grace);
  /// Requests that wait for an actor.
  std::size_t pending() const;

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;  // A request that outlives the front has a weak pointer to it.
};

}  // namespace settled
