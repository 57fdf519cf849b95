// Sends orders, waits until they are final, and reports each row. `settle` and `retry` share it.
#pragma once
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/money/order_file.hpp"

namespace settled::ctl {

/// `options.file` is the name of the orders in what is printed.
int send_rows(const Context& context, OrderFile file, const SettleOptions& options);

}  // namespace settled::ctl
