// A participant's own files of payments, as it may read them.
#pragma once

#include "api/access/viewer.hpp"
#include "messages/bulk.hpp"

namespace settled {

/// Another's file is not found. Its own loses what the house knows of payees, lists and other files.
void keep_only_own(const Viewer& viewer, BulkFound& found);
void keep_only_own(const Viewer& viewer, BulkItemPage& page);
/// For the house, the route needs payroll:write.
std::optional<Refusal> cannot_send_files(const Client& client);

}  // namespace settled
