// All that nodes say to each other. A whole request crosses, so a new route needs no new message.
//
// A frame has its size (4 bytes), the sender's version (2), the place of its type in Message (2), and the
// fields in CAF's binary format. A reader skips types and last fields that it does not know. So append, and
// never reorder.
#pragma once
#include "domain/digest.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace settled::wire {

/// Ours, and the oldest that we still work with. Keep at least the one of the release before.
inline constexpr std::uint16_t version = 1, oldest_version = 1;

inline constexpr std::size_t frame_max = 8 << 20, hello_max = 4'096;
/// A larger answer goes in pieces, and so does each file. Heartbeats and orders pass between them.
inline constexpr std::size_t body_max = 4 << 20, piece_size = 256 << 10;

/// The node that forwards a request gives it this number.
using CallId = std::uint64_t;
using Headers = std::vector<std::pair<std::string, std::string>>;

/// The first message of each side.
struct Hello {
  std::uint16_t speaks = version, oldest = oldest_version;
  std::string installation, node;
  auto fields(auto& f) { return f(speaks, oldest, installation, node); }
};

/// Twice a second, and when the sender begins or ceases to take requests.
struct Heartbeat {
  std::int64_t term = 0;                 // in which it owns the ledger and takes requests; 0: it does not
  std::int64_t era = 0, last_event = 0;  // what it has acknowledged
  Digest last_hash{};
  auto fields(auto& f) { return f(term, era, last_event, last_hash); }
};

/// A request. It has no field that could say who the client is, or that it is on this machine.
struct Forward {
  CallId call = 0;
  bool grpc = false, takes_file = false;
  std::string method, path, query, peer, request_id;
  Headers headers;
  std::string body;
  std::uint64_t file_size = 0;  // in place of `body`: the owner asks for its pieces
  auto fields(auto& f) {
    return f(call, grpc, takes_file, method, path, query, peer, request_id, headers, body, file_size);
  }
};

/// The request was not begun, because the receiver does not own the ledger now.
struct Returned {
  CallId call = 0;
  auto fields(auto& f) { return f(call); }
};

struct Answer {
  CallId call = 0;
  bool has_rest = false;  // More gets the next Answer
  bool streams = false;   // Pieces follow
  std::int32_t status = 0;
  std::string content_type;
  Headers headers;
  std::string body;
  auto fields(auto& f) { return f(call, has_rest, streams, status, content_type, headers, body); }
};

/// Of a file or of a stream.
struct Piece {
  CallId call = 0;
  std::string bytes;
  auto fields(auto& f) { return f(call, bytes); }
};

/// The receiver of a file, a stream or a long answer has room again.
struct More {
  CallId call = 0;
  std::uint64_t taken = 0;  // bytes of Pieces so far
  auto fields(auto& f) { return f(call, taken); }
};

/// The sender has given the call up.
struct Gone {
  CallId call = 0;
  auto fields(auto& f) { return f(call); }
};

using Message = std::variant<Hello, Heartbeat, Forward, Returned, Answer, Piece, More, Gone>;

/// 0: it is about the link.
CallId call_of(const Message& message);

void append_frame(std::vector<char>& out, Message message);

/// Takes the first frames off `bytes`, up to one with a type that we know. Nothing: more bytes must come.
/// Throws std::runtime_error with the reason.
std::optional<Message> take_message(std::string_view& bytes, std::size_t size_max);

/// A connection between two nodes. No number is used twice.
using LinkId = std::uint64_t;

/// What the two ends of a call need of their actor.
struct Outlet {
  /// On the actor's thread. A link that is gone drops the message.
  std::function<void(LinkId, Message)> send;
  /// From any thread: runs the work on the actor's, unless the actor has ended.
  std::function<void(std::function<void()>)> post;
};
}  // namespace settled::wire
