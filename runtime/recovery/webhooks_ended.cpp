#include "runtime/recovery/webhooks_ended.hpp"

#include "runtime/process/data_folder.hpp"
#include "telemetry/log.hpp"

#include <algorithm>
#include <fstream>
#include <mutex>
#include <sstream>

namespace settled {
namespace {
constexpr const char* webhooks_ended_file = "webhooks_ended";
}  // namespace

// The file has a line for each webhook: its id, its version, and "removed" or "changed".
std::vector<WebhookEnd> read_webhooks_ended(const std::filesystem::path& data_dir) {
  std::ifstream in(data_dir / webhooks_ended_file);
  std::vector<WebhookEnd> ends;
  std::int64_t version = 0;
  for (std::string text, verb; in >> text >> version >> verb;)
    if (const auto id = WebhookId::from(text)) ends.push_back({*id, version, verb == "removed"});
  return ends;
}

void keep_webhooks_ended(const std::filesystem::path& data_dir, const std::vector<WebhookEnd>& ends) {
  if (ends.empty()) return;
  static std::mutex file;  // On a node of a cluster, the webhook store and the follower both write it.
  const std::scoped_lock lock(file);
  auto all = read_webhooks_ended(data_dir);
  for (const WebhookEnd& one : ends) {
    const auto known = std::ranges::find(all, one.id, &WebhookEnd::id);
    if (known == all.end())
      all.push_back(one);
    else
      *known = {one.id, std::max(one.version, known->version), one.removed || known->removed};
  }
  std::ostringstream out;
  for (const WebhookEnd& one : all)
    out << one.id.text() << ' ' << one.version << (one.removed ? " removed\n" : " changed\n");
  try {
    write_whole_file(data_dir / webhooks_ended_file, out.str());
  } catch (const std::exception& e) {
    log_warning("webhooks_ended_not_written", {{"why", e.what()}});
  }
}

}  // namespace settled
