// settlectl settlement list | show, timeline, status.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/connectors/connector_commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "domain/settlements/order_fields.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/titles.hpp"
#include "text/closest_name.hpp"

#include <nlohmann/json.hpp>

#include <cstdio>

namespace settled::ctl {
namespace {
std::string path_of(const std::string& id) { return "/api/v1/settlements/" + percent_encoded(id); }

int exit_of(const std::string& status) {
  if (status == "COMPLETED") return exit_ok;
  return status == "FAILED" || status == "ROLLED_BACK" ? exit_failed : exit_pending;
}

void print_settlement_head(const json& s) {
  std::printf(
      "%s  %s  %s → %s  %s%s\n", text(s, "id").c_str(), money(s).c_str(), text(s, "from_bank").c_str(),
      text(s, "to_bank").c_str(), shown_status(s).c_str(),
      s.value("unknown", false) ? coloured(say_ctl("ctl_bank_has_not_told"), Colour::violet).c_str() : "");
  if (s.contains("failure") && s["failure"].is_object())
    std::printf("%s: %s\n", text(s["failure"], "code").c_str(), text(s["failure"], "detail").c_str());
  if (s.contains("waiting") && s["waiting"].is_object()) {
    const auto& waiting = s["waiting"];
    auto what = text(waiting, "for");
    // The group `window` also has freezes, suspensions and the recovery, which shall not pass for a window.
    const json reasons = waiting.value("reasons", json::array());
    const bool is_no_window =
        what == "window" && !reasons.empty() && text(reasons[0], "kind") != "window_closed";
    if (is_no_window) what = text(reasons[0], "kind");
    const auto detail = text(waiting, "detail"), until = is_no_window ? "" : moment(waiting, "release_at");
    print(until.empty() ? say_ctl("ctl_waits_for", what, detail)
                        : say_ctl("ctl_waits_until", what, detail, until));
  }
  if (const auto back = text(s, "compensated_by"); !back.empty()) print(say_ctl("ctl_money_back", back));
  if (const auto back = text(s, "returned"); !back.empty())
    print_line(say_payout("came_back", grouped(back) + ' ' + text(s, "currency"), text(s, "return_reason")));
}
}  // namespace

int settlement_list(const Context& context, const SettlementListOptions& o) {
  ApiClient client(context);
  std::string filter;
  const std::pair<const char*, const std::string*> filters[] = {{"status", &o.status},
                                                                {"from_bank", &o.from_bank},
                                                                {"to_bank", &o.to_bank},
                                                                {"currency", &o.currency},
                                                                {"obligation_id", &o.obligation_id},
                                                                {"connector", &o.connector},
                                                                {"bank", &o.bank},
                                                                {"amount", &o.amount},
                                                                {"reference", &o.reference},
                                                                {"bank_reference", &o.bank_reference},
                                                                {"failure_code", &o.failure_code},
                                                                {"created_from", &o.created_from},
                                                                {"created_to", &o.created_to}};
  for (const auto& [name, value] : filters)
    if (!value->empty()) filter += std::string("&") + name + '=' + percent_encoded(*value);
  if (o.in_doubt) filter += "&in_doubt=true";
  Table table({"id", heading("col_status"), right(heading("col_amount")), "", heading("col_from"),
               heading("col_to"), "obligation", heading("col_created")});
  std::string cursor;
  for (std::size_t left = o.limit; left > 0;) {
    auto path = "/api/v1/settlements?limit=" + std::to_string(std::min<std::size_t>(left, 200)) + filter;
    if (!cursor.empty()) path += "&cursor=" + percent_encoded(cursor);
    const auto page = fetch(client, path);
    for (const auto& s : page.value("data", json::array())) {
      if (left == 0) break;
      --left;
      if (context.json)
        std::puts(s.dump().c_str());
      else
        table.add({text(s, "id"), shown_status(s), grouped(text(s, "amount")), text(s, "currency"),
                   text(s, "from_bank"), text(s, "to_bank"), text(s, "obligation_id"),
                   text(s, "created_at")});
    }
    cursor = text(page, "next_cursor");
    if (cursor.empty()) break;
  }
  if (context.json) return exit_ok;
  table.print();
  if (cursor.empty()) return exit_ok;
  // There are more than the limit: say how many.
  const auto sums = fetch(client, "/api/v1/settlements/summary?" + filter);
  long long all = 0;
  for (const auto& sum : sums.at("data")) all += sum.value("count", 0LL);
  print_line(say_ctl("ctl_shown_of", o.limit, grouped(all) + (sums.value("more", false) ? "+" : "")));
  return exit_ok;
}

int settlement_show(const Context& context, const std::string& id) {
  ApiClient client(context);
  const auto s = fetch(client, path_of(id));
  if (context.json) {
    std::puts(s.dump().c_str());
    return exit_ok;
  }
  print_settlement_head(s);
  Table table({heading("col_field"), heading("col_value")});
  const auto show = [&](std::string_view field) {
    if (const auto value = text(s, std::string(field).c_str()); !value.empty() && value != "{}")
      table.add({std::string(field), value});
  };
  for (const OrderField& field : order_fields()) show(field.name);
  for (const char* field :
       {"debit_account", "credit_account", "connector", "reference", "bank_reference", "attempts", "outcome",
        "value_date", "next_cut_off", "trace_id", "created_at", "sent_at", "confirmed_at", "finalized_at"})
    show(field);
  show("flow");
  show("payout");
  show("replaced_by");
  if (const auto actions = s.value("actions", std::vector<std::string>()); !actions.empty())
    table.add({"actions", listed({actions.begin(), actions.end()})});
  for (const auto& checkpoint : s.value("checkpoints", json::array()))
    table.add({"✓ " + text(checkpoint, "name"), text(checkpoint, "at")});
  table.print();
  return exit_ok;
}

int settlement_status(const Context& context, const std::string& id) {
  ApiClient client(context);
  const auto s = fetch(client, path_of(id));
  if (context.json)
    std::puts(json{{"id", text(s, "id")}, {"status", text(s, "status")}}.dump().c_str());
  else
    print_settlement_head(s);
  return exit_of(text(s, "status"));
}

void print_event(const json& event) {
  if (event.contains("sentence"))
    return print_line(moment(event, "at") + "  " + text(event, "sentence") +
                      coloured(" (" + text(event, "kind") + ')', Colour::dim));
  std::string facts = event.contains("about") ? "  " + text(event, "about") : "";
  if (const auto payload = event.find("payload"); payload != event.end() && payload->is_object())
    for (const auto& [name, value] : payload->items())
      facts += "  " + name + ' ' + (value.is_string() ? value.get<std::string>() : value.dump());
  std::printf("%s  %-8s %-24s%s\n", text(event, "at").c_str(), text(event, "id").c_str(),
              text(event, "kind").c_str(), facts.c_str());
}

int timeline(const Context& context, const std::string& id) {
  ApiClient client(context);
  const auto s = fetch(client, path_of(id));
  const auto events = all_pages(client, path_of(id) + "/timeline?limit=200");
  if (context.json) {
    for (const auto& e : events) std::puts(e.dump().c_str());
    return exit_ok;
  }
  print_settlement_head(s);
  const auto exchanges = fetch(client, path_of(id) + "/timeline?limit=1").value("exchanges", json::array());
  std::ranges::for_each(events, print_event);
  if (!exchanges.empty()) print(say_ctl("ctl_calls_to_bank"), Colour::dim);
  std::for_each(exchanges.begin(), exchanges.end(), print_exchange);
  return exit_ok;
}
}  // namespace settled::ctl
