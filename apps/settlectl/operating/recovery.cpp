// settlectl server lost: the list of a recovery, the decisions about it, and the sign-off.
#include "text/catalogue/house/recovery.hpp"

#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/titles.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <map>

namespace settled::ctl {
namespace {
constexpr const char* lost_path = "/api/v1/lost-payments";
/// A decision is one request and one commit. A longer list takes several.
constexpr std::size_t decided_together_max = 10'000;

struct RecoveryFlags {
  bool kept = false, items = false;
  std::vector<std::string> book, waive, cancel;
  std::string reason;
};

std::string payer_of_lost(const json& lost) {
  return text(lost, lost.at("payer").is_null() ? "debit_account" : "payer");
}

std::string sent_as(const json& lost) {
  if (lost.at("kind") == "gap") return in_own(say_recovery("payments_not_kept", text(lost, "reference")));
  if (!lost.at("job").is_null())
    return in_own(say_recovery("ctl_lost_row", text(lost, "job"), text(lost, "row")));
  return text(lost, "client") + ' ' + text(lost, "idempotency_key");
}

std::string come_again_as(const json& lost) {
  const auto again = text(lost, "again");
  const bool is_a_guess = lost.at("state") == "missing" && !lost.at("again").is_null();
  return is_a_guess ? in_own(say_recovery("ctl_may_be_again", again)) : again;
}

void print_kept(const Context& context, const json& lost) {
  print_list(context, lost.at("data"), say_recovery("ctl_none_is_lost"),
             {{heading("col_settlement"), "id"},
              {heading("col_state"), "state"},
              {heading("col_at"), "at", moment},
              {right(heading("col_amount")), money},
              {heading("col_from"), payer_of_lost},
              {heading("col_to"), "payee"},
              {heading("col_reference"), "name"},
              {heading("col_key"), sent_as},
              {heading("col_result"), come_again_as}});
  if (lost.at("not_shown") != 0) print_err(say_recovery("ctl_more_are_lost", text(lost, "not_shown")));
}

void print_items(const json& lost) {
  for (const json& item : lost.at("items")) {
    const auto why = text(item, "skipped_because"), account = text(item, "account");
    print(verbatim(text(item, "kind") + "  " + text(item, "id") + (account.empty() ? "" : "  " + account)));
    print_line(
        why.empty() ? verbatim(text(item, "what")) : say_recovery("ctl_skipped", text(item, "what"), why), 4);
  }
  if (lost.at("items").empty()) print(say_recovery("ctl_nothing_is_open"));
  if (lost.at("items_not_shown") != 0)
    print_err(say_recovery("ctl_more_are_lost", text(lost, "items_not_shown")));
  if (const auto next = text(lost, "next_step"); !next.empty()) print(say_recovery("ctl_next_step", next));
}

int list_lost(const Context& context, const RecoveryFlags& o) {
  ApiClient client(context);
  const auto lost = fetch(client, lost_path);
  if (o.kept || (context.json && !o.items))
    print_kept(context, lost);
  else if (context.json)
    print_json(lost.at("items"));
  else
    print_items(lost);
  return lost.at("missing") == 0 ? exit_ok : exit_pending;
}

/// What the flags name, and whatever else the list knows how to end.
json decision_about(const json& items, const RecoveryFlags& o) {
  std::map<std::string, std::string> kinds;
  for (const json& item : items) kinds[text(item, "id")] = text(item, "kind");
  json decision = json::object();
  const auto take = [&](const std::string& id, const char* flag, bool fits) {
    if (!fits) throw Stop(exit_data, say_recovery("ctl_no_such_item", id, flag));
    kinds.erase(id);
  };
  for (const std::string& booking : o.book) {
    const auto id = booking.substr(0, booking.find('='));
    take(booking.size() > id.size() ? id : booking, "--book ITEM=ACCOUNT",
         kinds[id] == "line" && booking.size() > id.size());
    decision["book"][id] = booking.substr(id.size() + 1);
  }
  for (const std::string& id : o.waive) {
    take(id, "--waive", kinds.contains(id) && kinds[id] != "line" && kinds[id] != "order");
    decision["waive"].push_back(id);
  }
  for (const std::string& id : o.cancel) {
    take(id, "--cancel", kinds[id] == "order");
    decision["cancel"].push_back(id);
  }
  std::size_t count = 0;
  for (const json& item : items) {
    const auto id = text(item, "id");
    const bool is_booked = item.at("can_be_booked") == true && !item.at("account").is_null();
    if (!kinds.contains(id) || !(is_booked || item.at("can_be_replayed") == true)) continue;
    if (++count > decided_together_max) break;
    if (is_booked)
      decision["book"][id] = item.at("account");
    else
      decision["replay"].push_back(id);
  }
  return decision;
}

int print_request(const Context& context, ApiClient& client, const std::string& path, const Answer& answer) {
  const auto asked = parsed(answer, path);
  if (context.json) {
    print_json({asked});
    return exit_ok;
  }
  const auto story = fetch(client, path);
  for (const json& sentence : story.at("proposal").at("words"))
    print_line(verbatim(sentence.get<std::string>()), 2);
  const json& newest = story.at("history").at(0);
  print(say_recovery("ctl_second_person_approves", text(newest, "kind"), name_to_type(newest)));
  return exit_ok;
}

/// A comparison ends the breaks of the orders that have come again, and proves those at a bank that takes
/// files.
json current_list(ApiClient& client) {
  client.post("/api/v1/reconciliations", "{}");
  return fetch(client, lost_path);
}

int request_decision(const Context& context, const RecoveryFlags& o) {
  ApiClient client(context);
  const auto decision = decision_about(current_list(client).at("items"), o);
  if (decision.empty()) throw Stop(exit_data, say_recovery("ctl_nothing_to_decide"));
  const auto path = "/api/v1/records/recovery_decision/decision-" + std::to_string(wall_time() / 1'000);
  return print_request(context, client, path,
                       client.send("PUT", path, dumped({{"value", decision}, {"reason", o.reason}})));
}

int request_sign_off(const Context& context) {
  ApiClient client(context);
  const auto hold = text(current_list(client), "hold");
  if (hold.empty()) throw Stop(exit_data, say_recovery("ctl_no_sign_off_due"));
  const auto path = "/api/v1/records/merchant_hold/" + hold;
  return print_request(context, client, path, client.send("DELETE", path, ""));
}
}  // namespace

void add_recovery(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecoveryFlags>();
  auto* lost = command(app, "server lost", "List what a restore has left unexplained, and name the next step",
                       "  settlectl server lost\n"
                       "  settlectl server lost --items --json\n\n"
                       "Exit codes: 0 no transfer is missing, 2 one is.\n");
  lost->add_flag("--kept", o->kept, "Show all transfers and payrolls' rows that the data folder has kept");
  lost->add_flag("--items", o->items, "With --json, print the open items in place of the kept payments");
  lost->callback([&line, lost, o] {
    if (lost->get_subcommands().empty()) line.run = [&line, o] { return list_lost(line.context, *o); };
  });

  auto* decide =
      command(*lost, "decide", "Replay the kept transfers and book the banks' lines; needs dual approval",
              "  settlectl server lost decide --reason 'restore of 5 January'\n"
              "  settlectl server lost decide --book brk_…=acc_… --reason 'funding'\n\n"
              "It includes each transfer that can be replayed, and each line whose account\n"
              "is known. Another person approves it.\n");
  decide->add_option("--book", o->book, "ITEM=ACCOUNT books a line to that account, or to suspense");
  decide->add_option("--waive", o->waive, "These lost payments or settings need not come again");
  decide->add_option("--cancel", o->cancel, "These orders of the backup must not be sent");
  decide->add_option("--reason", o->reason, "Why, for the approver")->required();
  decide->callback([&line, o] { line.run = [&line, o] { return request_decision(line.context, *o); }; });

  auto* sign_off =
      command(*lost, "sign-off", "Sign the recovery off, so that payments go on; needs dual approval",
              "  settlectl server lost sign-off\n\n"
              "What is still open is frozen, or goes to suspense. Another person approves it.\n");
  sign_off->callback([&line] { line.run = [&line] { return request_sign_off(line.context); }; });
}
}  // namespace settled::ctl
