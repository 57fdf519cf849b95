// settlectl settlement retry: sends orders again that expired while their bank was away.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/money/settle_rows.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>

namespace settled::ctl {
namespace {
using nlohmann::json;

Row again(const json& expired, std::size_t number) {
  Row row;
  row.number = number;
  row.obligation_id = text(expired, "obligation_id");
  row.key = row.retry_of = text(expired, "id");
  return row;
}
}  // namespace

int retry_one(const Context& context, const std::string& id) {
  ApiClient client(context);
  // Its key is made of the id, so it can be repeated.
  const auto answer = with_patience(context, client, [&] {
    return client.post("/api/v1/settlements/" + percent_encoded(id) + "/retry", "");
  });
  const auto sent = parsed(answer, client.url());
  if (context.json)
    std::puts(dumped(sent).c_str());
  else
    print_line(answer.replayed ? say_ctl("ctl_retried_before", text(sent, "id"))
                               : say_ctl("ctl_retried", text(sent, "id"), money(sent)));
  const bool failed = text(sent, "status") == "FAILED";
  if (failed && !context.json) print_line(shown_status(sent) + ": " + text(sent.at("failure"), "detail"));
  if (const json waiting = sent.value("waiting", json()); waiting.is_object() && !context.json)
    print_line(shown_status(sent) + ": " + text(waiting, "detail"));
  return failed ? exit_failed : exit_ok;
}

int retry_expired(const Context& context, const RetryOptions& options) {
  ApiClient client(context);
  constexpr std::size_t most = 100'000;
  const auto ended = all_pages(client,
                               "/api/v1/settlements?status=ROLLED_BACK&failure_code=expired&limit=200" +
                                   filter("to_bank", options.bank),
                               most);
  std::size_t done = 0;
  OrderFile orders{.format = "expired orders", .rows = {}, .warnings = {}};
  Table table({"id", right(heading("col_amount")), "", heading("col_from"), heading("col_to"), "obligation",
               heading("col_expired")});
  for (const auto& s : ended) {
    if (text(s, "finalized_at") < options.since) continue;
    done += text(s, "replaced_by").empty() ? 0 : 1;
    if (const auto actions = s.value("actions", json::array());
        std::find(actions.begin(), actions.end(), "retry") == actions.end())
      continue;
    orders.rows.push_back(again(s, orders.rows.size() + 1));
    table.add({text(s, "id"), grouped(text(s, "amount")), text(s, "currency"), text(s, "from_bank"),
               text(s, "to_bank"), text(s, "obligation_id"), text(s, "finalized_at")});
  }
  if (done > 0 && !context.json) print(say_ctl("ctl_resent_already", grouped(static_cast<long long>(done))));
  if (orders.rows.empty()) {
    print(options.since.empty() ? say_ctl("ctl_none_expired")
                                : say_ctl("ctl_none_expired_since", options.since));
    return exit_ok;
  }
  const auto how_many = grouped(static_cast<long long>(orders.rows.size()));
  if (!context.json) table.print();
  if (options.dry_run) {
    if (!context.json) print(say_ctl("ctl_orders_expired", how_many));
    return exit_ok;
  }
  if (!options.yes && !confirmed(say_ctl("ctl_send_again", how_many), say_ctl("ctl_add_yes")))
    return exit_failed;
  return send_rows(context, std::move(orders),
                   {.file = "retry", .out = options.out.empty() ? "retry.result.csv" : options.out});
}
}  // namespace settled::ctl
