// settlectl break, account holds: lists the breaks and the holds, and closes breaks.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <memory>

namespace settled::ctl {
namespace {
struct BreakFlags {
  std::string id, reason, text, state, settlement, account, book_to;
};

std::string detail_of_break(const json& b) {
  const auto detail = text(b, "detail"), reason = text(b, "close_reason"), booking = text(b, "booking");
  if (reason.empty() && !booking.empty()) return in_own(say_ctl("ctl_proposed_booking", detail, booking));
  return reason.empty() ? detail : in_own(say_ctl("ctl_closed_by", detail, text(b, "closed_by"), reason));
}

int list_breaks(const Context& context, const BreakFlags& o) {
  ApiClient client(context);
  const auto breaks = all_pages(
      client, "/api/v1/breaks?limit=200" + filter("state", o.state) + filter("settlement", o.settlement));
  print_list(context, breaks, say_ctl("ctl_no_breaks"),
             {{heading("col_break"), "id"},
              {heading("col_kind"), "kind"},
              {heading("col_state"), "state"},
              {heading("col_settlement"), "settlement"},
              {right(heading("col_amount")), money},
              {heading("col_since"), "opened_at", moment},
              {heading("col_owner"), "owner"},
              {heading("col_detail"), [&](const json& b) { return detail_of_break(b); }}});
  return exit_ok;
}

int close_break(const Context& context, const BreakFlags& o) {
  ApiClient client(context);
  json body{{"reason", o.reason}};
  if (!o.book_to.empty()) body["book_to"] = o.book_to;
  const auto closed =
      parsed(client.post("/api/v1/breaks/" + percent_encoded(o.id) + "/close", dumped(body)), client.url());
  if (context.json)
    std::puts(dumped(closed).c_str());
  else if (closed.contains("proposal"))
    print_proposal(closed);
  else if (closed.contains("digest"))
    print_action(closed);
  else
    print(say_ctl("ctl_break_closed", text(closed, "id")));
  return exit_ok;
}

int note_break(const Context& context, const BreakFlags& o) {
  ApiClient client(context);
  const auto noted =
      parsed(client.post("/api/v1/breaks/" + percent_encoded(o.id) + "/notes", dumped({{"text", o.text}})),
             client.url());
  if (context.json)
    std::puts(dumped(noted).c_str());
  else
    print(say_ctl("ctl_break_noted"));
  return exit_ok;
}

int list_locks(const Context& context, const BreakFlags& o) {
  ApiClient client(context);
  const auto locks = all_pages(client, "/api/v1/fund-locks?limit=200" + filter("state", o.state) +
                                           filter("settlement", o.settlement) + filter("account", o.account));
  print_list(context, locks, o.state.empty() ? say_ctl("ctl_no_holds") : say_ctl("ctl_empty_list"),
             {{heading("col_settlement"), "settlement"},
              {heading("col_state"), "state"},
              {right(heading("col_amount")), money},
              {heading("col_from"), "from_bank"},
              {heading("col_to"), "to_bank"},
              {heading("col_priority"), "priority"},
              {heading("col_status"), shown_status},
              {heading("col_since"), "placed_at", moment},
              {heading("col_expires"), "expires_at", moment},
              {heading("col_why"), "why"}});
  return exit_ok;
}
}  // namespace

void add_breaks(CLI::App& app, Line& line) {
  const auto o = std::make_shared<BreakFlags>();
  auto* breaks =
      command(app, "break", "Breaks: where the books and a bank disagree, or a payment is in doubt too long",
              "  settlectl break\n"
              "  settlectl break --state all --json\n"
              "  settlectl break close brk_01j9… --reason 'the bank paid it back on 24 Nov'\n");
  breaks->add_option("--state", o->state, "open (default), closed or all");
  breaks->add_option("--settlement", o->settlement, "Only the breaks of this settlement");
  add_list(*breaks, line, "List the breaks", [&line, o] { return list_breaks(line.context, *o); });
  auto* close =
      command(*breaks, "close", "Close a break, and book its difference; needs dual approval",
              "  settlectl break close brk_01j9… --reason 'the bank paid it back on 24 Nov'\n\n"
              "Another person approves the booking of a statement's break, and in production the end of any\n"
              "break about money.\n"
              "Exit codes: 0 closed or asked for, 65 refused.\n");
  close->add_option("ID", o->id, "brk_…")->required();
  close->add_option("--reason", o->reason, "Why, for the audit log; 1 to 500 characters")->required();
  close->add_option("--book-to", o->book_to,
                    "suspense, clearing, cost, income, equity, nothing, or an account (default: the proposed "
                    "booking). Of a closed "
                    "break: the account that gets its item in suspense");
  close->callback([&line, o] { line.run = [&line, o] { return close_break(line.context, *o); }; });
  auto* note = command(*breaks, "note", "Add a note for colleagues",
                       "  settlectl break note brk_01j9… --text 'called the bank, case 7719'\n\n"
                       "Exit codes: 0 noted, 65 refused (not open).\n");
  note->add_option("ID", o->id, "brk_…")->required();
  note->add_option("--text", o->text, "The note, 1 to 500 characters")->required();
  note->callback([&line, o] { line.run = [&line, o] { return note_break(line.context, *o); }; });

  const auto l = std::make_shared<BreakFlags>();
  auto* locks = command(app, "account holds", "List the holds: the money that is reserved for payments",
                        "  settlectl account holds\n"
                        "  settlectl account holds --account acc_01j9… --state all\n");
  locks->add_option("--state", l->state, "held (default), posted, released, expired or all");
  locks->add_option("--settlement", l->settlement, "Only the holds of this settlement");
  locks->add_option("--account", l->account, "Only on this account");
  locks->callback([&line, l] { line.run = [&line, l] { return list_locks(line.context, *l); }; });
}
}  // namespace settled::ctl
