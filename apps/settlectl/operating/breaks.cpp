// settlectl breaks, locks: lists the breaks and the holds, and closes breaks.
#include "apps/settlectl/client/api_json.hpp"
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
  if (context.json) {
    print_json(breaks);
    return exit_ok;
  }
  if (breaks.empty()) {
    print(say_ctl("ctl_no_breaks"));
    return exit_ok;
  }
  Table table({heading("col_break"), heading("col_kind"), heading("col_state"), heading("col_settlement"),
               right(heading("col_amount")), heading("col_since"), heading("col_owner"),
               heading("col_detail")});
  for (const auto& b : breaks)
    table.add({text(b, "id"), text(b, "kind"), text(b, "state"), text(b, "settlement"), money(b),
               moment(b, "opened_at"), text(b, "owner"), detail_of_break(b)});
  table.print();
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
  if (context.json) {
    print_json(locks);
    return exit_ok;
  }
  if (locks.empty()) {
    print(o.state.empty() ? say_ctl("ctl_no_holds") : say_ctl("ctl_empty_list"));
    return exit_ok;
  }
  Table table({heading("col_settlement"), heading("col_state"), right(heading("col_amount")),
               heading("col_from"), heading("col_to"), heading("col_priority"), heading("col_status"),
               heading("col_since"), heading("col_expires"), heading("col_why")});
  for (const auto& l : locks)
    table.add({text(l, "settlement"), text(l, "state"), money(l), text(l, "from_bank"), text(l, "to_bank"),
               text(l, "priority"), shown_status(text(l, "status")), moment(l, "placed_at"),
               moment(l, "expires_at"), text(l, "why")});
  table.print();
  return exit_ok;
}
}  // namespace

void add_breaks(CLI::App& app, Line& line) {
  const auto o = std::make_shared<BreakFlags>();
  auto* breaks = command(app, "breaks", "Where the books and a bank disagree, or a doubt lasts too long",
                         "  settlectl breaks\n"
                         "  settlectl breaks --state all --json\n"
                         "  settlectl breaks close brk_01j9… --reason 'the bank paid it back on 24 Nov'\n");
  breaks->require_subcommand(0, 1);
  const auto narrow = [&o](CLI::App* c) {
    c->add_option("--state", o->state, "open (default), closed or all");
    c->add_option("--settlement", o->settlement, "Only of this one");
  };
  narrow(breaks);
  breaks->callback([&line, o, breaks] {
    if (breaks->get_subcommands().empty()) line.run = [&line, o] { return list_breaks(line.context, *o); };
  });
  auto* list =
      command(*breaks, "list", "The list (as without a word)", "  settlectl breaks list --state closed\n");
  narrow(list);
  list->callback([&line, o] { line.run = [&line, o] { return list_breaks(line.context, *o); }; });
  auto* close = command(
      *breaks, "close", "Close one, and book its difference",
      "  settlectl breaks close brk_01j9… --reason 'the bank paid it back on 24 Nov'\n\n"
      "A second person approves the booking of a statement's break, and in production the end of any\n"
      "break about money.\n"
      "Exit codes: 0 closed or asked for, 65 refused.\n");
  close->add_option("ID", o->id, "brk_…")->required();
  close->add_option("--reason", o->reason, "For the record; 1 to 500 characters")->required();
  close->add_option(
      "--book-to", o->book_to,
      "suspense, nothing, or an account (default: the proposed booking, or suspense). Of a closed "
      "break: the account that gets its item in suspense");
  close->callback([&line, o] { line.run = [&line, o] { return close_break(line.context, *o); }; });
  auto* note = command(*breaks, "note", "Add a note to an open one, for colleagues",
                       "  settlectl breaks note brk_01j9… --text 'called the bank, case 7719'\n\n"
                       "Exit codes: 0 noted, 65 refused (not open).\n");
  note->add_option("ID", o->id, "brk_…")->required();
  note->add_option("--text", o->text, "1 to 500 characters")->required();
  note->callback([&line, o] { line.run = [&line, o] { return note_break(line.context, *o); }; });

  const auto l = std::make_shared<BreakFlags>();
  auto* locks = command(app, "locks", "Who holds what on which account, and why",
                        "  settlectl locks\n"
                        "  settlectl locks --account acc_01j9… --state all\n");
  locks->add_option("--state", l->state, "held (default), posted, released, expired or all");
  locks->add_option("--settlement", l->settlement, "Only of this one");
  locks->add_option("--account", l->account, "Only on this account");
  locks->callback([&line, l] { line.run = [&line, l] { return list_locks(line.context, *l); }; });
}
}  // namespace settled::ctl
