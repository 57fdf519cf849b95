// What several parts need of the connectors.
#pragma once
#include "runtime/parts/parts.hpp"

namespace settled {

/// For health, metrics, traces and the log.
void tell_call(PartContext& context, const CallRecord& call);
void log_exchange(PartContext& context, const CallRecord& call, const ConnectorFactory::Secrets& secrets);
void show_setups_in_metrics(PartContext& context);
std::vector<HealthItem> health_of_setups(PartContext& context);

/// Null: it takes no files, or cannot be used now.
std::shared_ptr<const FileChannel> channel_of(PartContext& context, const std::string& connector);
std::shared_ptr<FileQueue> queue_of(PartContext& context, const std::string& connector);
/// A file sender holds `shared_inbox` while it reads its inbox, because connectors may share one at the bank.
caf::actor start_file_sender(PartContext& context, const std::shared_ptr<std::mutex>& shared_inbox,
                             const std::string& connector);

}  // namespace settled
