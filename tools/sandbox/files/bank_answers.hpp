// What the sandbox's bank writes about a client's file. `id` is that of the answer.
#pragma once
#include "tools/sandbox/files/client_file.hpp"

namespace settled::sandbox {

struct StatusLine {
  std::string message_id, reference;
  std::optional<Payment> payment;  // nothing: the bank does not know it
};

/// A pain.002 for a pain.001, and a pacs.002 for all others. `status` and `code` are of the whole file, and
/// may be empty.
std::string status_report(const std::string& id, const ClientFile& about, const std::string& status,
                          const std::string& code, const std::vector<StatusLine>& lines = {});
/// A part of a payment that comes back, and the bank's id of that return.
struct ReturnedPart {
  std::string id;
  std::int64_t minor = 0;
};
/// pacs.004. Without a `part`, the whole payment comes back, and the return has no id.
std::string payment_return(const std::string& id, const Payment& payment, const std::string& code,
                           const std::optional<ReturnedPart>& part = {});
/// camt.029. Without a `refusal`, the payment comes back.
std::string recall_answer(const std::string& id, const std::string& reference, const std::string& refusal);
}  // namespace settled::sandbox
