// Keeps in the data folder which webhooks were removed, switched off or moved to another address. A restored
// backup would send events to their former addresses again, so each start repeats what the database lacks.
#pragma once
#include "storage/webhooks/pg_webhook_store.hpp"

#include <filesystem>
#include <vector>

namespace settled {

/// Returns the newest end of each webhook.
std::vector<WebhookEnd> read_webhooks_ended(const std::filesystem::path& data_dir);
/// Thread-safe. Logs a warning if the file cannot be written, because the change itself is durable.
void keep_webhooks_ended(const std::filesystem::path& data_dir, const std::vector<WebhookEnd>& ends);

}  // namespace settled
