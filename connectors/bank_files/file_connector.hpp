// A bank that takes files: a format, a transport, and what the bank promises. The connector only puts
// payments into its queue, and answers from there. Its file sender (connectors/bank_files/file_sender.hpp)
// does the rest.
#pragma once
#include "connectors/bank_files/file_queue.hpp"
#include "connectors/bank_files/packing.hpp"
#include "connectors/transports/file_transport.hpp"
#include "domain/bank_files/bank_report.hpp"
#include "formats/payments/payment_format.hpp"

namespace settled {

/// connectors/bank_files/file_settings.cpp says what each value means.
struct FileRules {
  Gathering gathering = {};
  bool refuses_duplicates = false, atomic_rename = false;
  std::chrono::seconds give_up_after{3'600}, ask_after{0}, verdict_within = std::chrono::days(4);
  std::chrono::seconds poll_every{60};
  std::chrono::milliseconds stable_for{5'000};
  std::string poll_hours = {}, calendar = {};
};

/// One version of a connector's settings, ready for its file sender.
struct FileChannel {
  std::string connector, bank, address;
  FileRules rules;
  std::shared_ptr<FileQueue> queue;
  std::shared_ptr<const PaymentFormat> format;  // null: it only reads
  std::shared_ptr<FileTransport> transport;
  /// Each may be empty, and throws SecurityError. `verified` returns what the bank's signature covers.
  std::function<std::string(const std::string&xml)> sign = {}, verified = {};
  std::function<void(const CallRecord&)> on_call = [](const CallRecord&) {};
  Packing packing = {};
  /// Like `transport`, for another thread.
  std::function<std::unique_ptr<FileTransport>()> new_transport = {};

  bool bank_signs() const { return verified || packing.bank_signs(); }
  /// Signed and packed. Throws SecurityError.
  PackedFile ready_to_send(const FileHead& head, WrittenFile written) const;
  struct Content {
    std::optional<BankReport> report = {};
    std::string covered = {};  // by an XML signature. If there is one, read nothing else
    bool is_signed = false;
  };
  /// Refuses a wrong signature, and a report that cannot be read.
  Result<Content> content_of(const UnpackedFile& file) const;
};

class FileConnector final : public Connector {
 public:
  FileConnector(FileChannel channel, Capability capability)
      : channel_(std::move(channel)), capability_(capability) {}

  std::string_view name() const override { return channel_.connector; }
  Capability capability() const override { return capability_; }
  const FileChannel* files() const override { return &channel_; }

  void send(const SettlementPtr& payment, int, std::int64_t, Done done) override {
    done(channel_.queue->take(payment));
  }
  void check(const SettlementPtr&, Done done) override { channel_.queue->check(std::move(done)); }
  void inquire(const SettlementPtr& payment, Done done) override {
    if (payment->id)
      channel_.queue->inquire(payment, std::move(done));
    else
      channel_.queue->check(std::move(done));
  }

 private:
  const FileChannel channel_;
  const Capability capability_;
};

/// "Not found" comes from our own store: the payment is in no file. A restored backup may have lost that
/// file.
inline constexpr Capability file_capability{
    .status_by_reference = true, .names_payments_itself = true, .answers_later = true, .takes_files = true};
}  // namespace settled
