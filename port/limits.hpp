// All limits of the public port. connection.cpp, server.cpp and head.cpp apply them.
#pragma once
#include <chrono>
#include <cstddef>

namespace settled {

struct HttpLimits {
  /// Request line and headers together. A longer head gets a 431, and the connection is closed.
  std::size_t head_bytes = 16 * 1024;
  std::size_t headers = 64;
  /// A body with one order or account. A larger one gets a 413.
  std::size_t body_bytes = 1 << 20;
  /// A request without a key, such as a sign-in or the call-back of a wallet operator.
  std::size_t stranger_body_bytes = 16 * 1024;
  /// The participants share this for the larger bodies that are in memory (domain/shares.hpp).
  std::size_t all_bodies_bytes = 64 << 20;
  /// A body with up to 1,000 orders.
  std::size_t batch_body_bytes = 4 << 20;
  /// A file of payments. 100,000 rows have about 8 MB as CSV, and 30 to 100 MB as pain.001.
  std::size_t file_body_bytes = 128 << 20;
  /// The statement of a bank. 2,000,000 entries of a camt.053 have about 1.5 GB.
  std::size_t statement_body_bytes = std::size_t{2} << 30U;
  /// Files above `body_bytes` are kept on the disk, so many at a time. One more gets a 503.
  std::size_t upload_files = 4;
  /// A file that would leave less room on the disk gets a 503, because the database may use the same disk.
  std::size_t disk_reserve_bytes = 512 << 20;
  /// A refused body is read and dropped up to these sizes, so that the client can read our answer. The first
  /// is for a body with a declared length, the second for one without. If it is larger, the connection is
  /// closed early.
  std::size_t discard_declared_bytes = 16 << 20;
  std::size_t discard_undeclared_bytes = 1 << 20;
  /// Beyond this, an idle connection has to give way, or the new one gets a 503 and is closed. Each
  /// participant has a share of them.
  std::size_t connections = 4096;
  /// How much text may wait for a slow reader of a stream. Beyond this, the stream is cut.
  std::size_t stream_buffer_bytes = 256 * 1024;

  // Time limits are for a whole step, not for each byte. A client that sends one byte every two seconds is
  // cut after ten seconds.
  std::chrono::seconds head_max{10};
  std::chrono::seconds body_max{10};  // of each MiB that is not dropped
  std::chrono::seconds write_max{10};
  /// Between two requests on a connection.
  std::chrono::seconds idle_max{75};
  /// How long to read on after the last answer of a connection.
  std::chrono::seconds linger_max{2};
};

}  // namespace settled
