// Tells systemd how far the service is, by its protocol sd_notify.
#pragma once
#include <string_view>

namespace settled {

/// `state` is "READY=1" or "STOPPING=1". Does nothing if no service manager has set NOTIFY_SOCKET.
void tell_service_manager(std::string_view state);

}  // namespace settled
