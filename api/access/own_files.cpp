#include "api/access/own_files.hpp"

#include "api/access/admission.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/requests.hpp"

namespace settled {
void keep_only_own(const Viewer& viewer, BulkFound& found) {
  if (viewer.owner.empty() || !found.found) return;
  BulkJob& job = found.found->job;
  if (!job.is_seen_by(viewer.owner)) {
    found = {
        {},
        {{Errc::not_found, input::subject, say_bulk("bulk_no_job", job.id.text()), say_request("id_form")}}};
    return;
  }
  job.names = {};
  job.to_be_held = 0;
  job.twins.clear();
  if (!job.approved_by.empty()) job.note = {};
}

void keep_only_own(const Viewer& viewer, BulkItemPage& page) {
  if (page.job && !page.job->is_seen_by(viewer.owner)) page = {};
  if (viewer.owner.empty()) return;
  for (BulkItem& item : page.items) {
    if (item.payment) item.payment = as_seen(viewer, *item.payment);
    for (BulkError& error : item.row.errors)
      if (error.code == Errc::risk_refused || error.code == Errc::blocked_party ||
          error.code == Errc::insufficient_funds)
        error.reason = verbatim(std::string(to_string(error.code)));
  }
}

std::optional<Refusal> cannot_send_files(const Client& client) {
  if (client.participant == house || client.scopes.has(Scope::transfers_write)) return std::nullopt;
  return without_scope(client, Scope::transfers_write);
}

}  // namespace settled
