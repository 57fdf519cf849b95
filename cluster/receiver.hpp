// The end of a call at the owner's node. It hands a forwarded request to the gate as a port would.
#pragma once
#include "cluster/owner_gate.hpp"
#include "cluster/wire.hpp"
#include "port/upload_file.hpp"

#include <map>

namespace settled {

struct ReceivingRules {
  std::string upload_folder;
  /// The answer to an upload that cannot be kept.
  std::function<Response(const Request&, const Text& why)> refusal;
};

/// For the thread of its actor.
class Receiver {
 public:
  /// `aside` runs work on another thread.
  using Aside = std::function<void(std::function<void()>)>;
  Receiver(wire::Outlet outlet, OwnerGate& gate, ReceivingRules rules, Aside aside)
      : outlet_(std::move(outlet)), gate_(gate), rules_(std::move(rules)), aside_(std::move(aside)) {}

  void receive(wire::LinkId link, wire::Message& message);
  void link_lost(wire::LinkId link);

 private:
  class WayBack;
  class Stream;
  using Key = std::pair<wire::LinkId, wire::CallId>;

  struct Upload {
    Request request;
    std::size_t size = 0, taken = 0;
    std::shared_ptr<UploadFile> file = {};  // null: it is small, and grows in the request's body
  };
  struct Call {
    std::unique_ptr<Upload> upload;
    std::shared_ptr<Stream> stream;
    Response unsent;  // of a long answer, from `sent` on
    std::size_t sent = 0;
  };

  void begin(Key key, wire::Forward& forward);
  void add_piece(Key key, Upload& upload, std::string_view bytes);
  void answer(Key key, Response response);
  void send_next_piece(Key key, Call& call);
  void go_on(Key key, Call& call, std::uint64_t taken);
  void end(Key key);
  void end_with(Key key, wire::Message last);

  const wire::Outlet outlet_;
  OwnerGate& gate_;
  const ReceivingRules rules_;
  const Aside aside_;
  const UploadFile::OpenCount files_ = std::make_shared<std::atomic<std::size_t>>(0);
  std::map<Key, Call> calls_;
};
}  // namespace settled
