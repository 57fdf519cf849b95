// settlectl doubt, action, and the decisions about a settlement. Most of them need two people.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/operating/signatures.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <memory>

namespace settled::ctl {
namespace {
std::string settlement_path(const std::string& id) { return "/api/v1/settlements/" + percent_encoded(id); }

int list_unknowns(const Context& context, const std::string& settlement) {
  ApiClient client(context);
  const auto unknowns = all_pages(client, "/api/v1/unknowns?limit=200" + filter("settlement", settlement));
  if (context.json) {
    print_json(unknowns);
    return exit_ok;
  }
  if (unknowns.empty()) {
    print(say_ctl("ctl_no_unknowns"));
    return exit_ok;
  }
  print_table(unknowns,
              {{heading("col_settlement"), "settlement"},
               {right(heading("col_amount")), money},
               {heading("col_from"), "from_bank"},
               {heading("col_to"), "to_bank"},
               {heading("col_open_for"),
                [&](const json& u) { return coloured(age(u.value("age_s", json())), Colour::violet); }},
               {heading("col_asks"), "owner"},
               {heading("col_last_word"), "outcome"},
               {heading("col_break"), "break"},
               {heading("col_asked_for"), "action"}});
  print_err(say_ctl("ctl_funds_stay_held"));
  return exit_ok;
}

int propose(const Context& context, const std::string& path, const json& body) {
  ApiClient client(context);
  const auto action = parsed(client.post(path, dumped(body)), client.url());
  if (context.json) {
    std::puts(dumped(action).c_str());
    return exit_ok;
  }
  print_action(action);
  return exit_ok;
}

/// Finds the pending action by its own id or by its settlement's id.
json pending_action(ApiClient& client, const std::string& id) {
  const bool settlement = id.starts_with("set_");
  const auto path = "/api/v1/actions?state=pending&limit=200" + filter("settlement", settlement ? id : "");
  for (auto& action : all_pages(client, path))
    if (settlement || text(action, "id") == id) return action;
  throw Stop(exit_data, say_ctl("ctl_no_such_action", id));
}

/// What became of the payments of a list.
void print_results(const std::string& id, const json& results) {
  std::size_t taken = 0;
  for (const auto& one : results) taken += text(one, "detail").empty() ? 1 : 0;
  print(say_ctl("ctl_list_approved", id, grouped(static_cast<long long>(taken))));
  for (const auto& one : results)
    if (const auto why = text(one, "detail"); !why.empty()) print(say_ctl("ctl_left_out", why));
}

int approve(const Context& context, const std::string& id, std::string digest) {
  ApiClient client(context);
  if (digest.empty()) {
    const auto action = pending_action(client, id);
    digest = text(action, "digest");
    print_words(ask_if_there(client, "/api/v1/actions/" + text(action, "id") + "/words"));
    print_err(say_ctl("ctl_action_to_approve", text(action, "id"), text(action, "requested_by"),
                      text(action, "shown"), digest));
    if (!confirmed(say_ctl("ctl_approve_this"), say_ctl("ctl_read_then_digest"))) {
      print_err(say_ctl("ctl_not_approved"));
      return exit_failed;
    }
  }
  const auto path = (id.starts_with("set_") ? "/api/v1/unknowns/" : "/api/v1/actions/") + percent_encoded(id);
  const auto approved = parsed(client.post(path + "/approve", dumped({{"digest", digest}})), client.url());
  if (context.json) {
    std::puts(dumped(approved).c_str());
    return exit_ok;
  }
  if (const auto results = approved.at("action").value("results", json::array()); !results.empty()) {
    print_results(id, results);
    return exit_ok;
  }
  const auto& s = approved.at("settlement");
  print(say_ctl("ctl_action_approved", text(approved.at("action"), "id"), text(s, "id"), shown_status(s)));
  if (const auto back = text(s, "compensated_by"); !back.empty()) print(say_ctl("ctl_money_back", back));
  return exit_ok;
}

int list_actions(const Context& context, const std::string& state, const std::string& settlement) {
  ApiClient client(context);
  const auto actions = all_pages(
      client, "/api/v1/actions?limit=200" + filter("state", state) + filter("settlement", settlement));
  if (context.json) {
    print_json(actions);
    return exit_ok;
  }
  const bool pending = state.empty() || state == "pending";
  std::vector<Signature> others;
  const bool sees_all = !pending || !settlement.empty() || ask_signatures(client, others);
  std::erase_if(others, [](const Signature& one) { return one.type == "action"; });
  if (!others.empty()) print(say_control("other_signatures"));
  for (const Signature& one : others) print_signature(one);
  if (!sees_all) print(say_ctl("ctl_signatures_hidden"));
  if (actions.empty()) {
    if (others.empty() && sees_all) print(pending ? say_ctl("ctl_no_actions") : say_ctl("ctl_empty_list"));
    return exit_ok;
  }
  print_table(actions, {{heading("col_action"), "id"},
                        {heading("col_kind"), "kind"},
                        {heading("col_verdict"), "verdict"},
                        {heading("col_settlement"), "settlement"},
                        {heading("col_state"), "state"},
                        {heading("col_asked_for_by"), "requested_by"},
                        {heading("col_at"), "requested_at", moment},
                        {heading("col_approved_by"), "approved_by"},
                        {heading("col_reason"), "reason"}});
  return exit_ok;
}

int reject_action(const Context& context, const std::string& id, const std::string& reason) {
  ApiClient client(context);
  const auto action =
      parsed(client.post("/api/v1/actions/" + percent_encoded(id) + "/reject", dumped({{"reason", reason}})),
             client.url());
  print(context.json ? verbatim(dumped(action)) : say_ctl("ctl_action_rejected"));
  return exit_ok;
}

int list_held(const Context& context) {
  ApiClient client(context);
  const auto held = all_pages(client, "/api/v1/held?limit=200");
  if (context.json) {
    print_json(held);
    return exit_ok;
  }
  if (held.empty()) {
    print(say_ctl("ctl_none_held"));
    return exit_ok;
  }
  // Of a payment the number says more than its operator.
  const auto party = [](const json& h, const char* number, const char* bank) {
    return text(h, text(h, number).empty() ? bank : number);
  };
  print_table(held,
              {{heading("col_settlement"), "settlement"},
               {right(heading("col_amount")), money},
               {heading("col_from"), [&](const json& h) { return party(h, "payer_msisdn", "from_bank"); }},
               {heading("col_to"),
                [&](const json& h) {
                  return party(h, text(h, "beneficiary").empty() ? "payee_msisdn" : "beneficiary", "to_bank");
                }},
               {heading("col_since"), "created_at", moment},
               {heading("col_until"), "expires_at", moment},
               {heading("col_asked_for"), "action"},
               {heading("col_why"), "why"}});
  print_err(say_ctl("ctl_how_to_decide"));
  return exit_ok;
}

int cancel(const Context& context, const std::string& id, const std::string& reason) {
  ApiClient client(context);
  const auto s =
      parsed(client.post(settlement_path(id) + "/cancel", dumped({{"reason", reason}})), client.url());
  if (context.json)
    std::puts(dumped(s).c_str());
  else
    print(say_ctl("ctl_order_cancelled", text(s, "id"), shown_status(s)));
  return exit_ok;
}

struct ActionFlags {
  std::string id, verdict, reason, bank_reference, digest, state, settlement;
};

void need_reason(CLI::App* c, const std::shared_ptr<ActionFlags>& o) {
  c->add_option("--reason", o->reason, "Why, for the approver and the audit log; 1 to 500 characters")
      ->required();
}

void add_approve(CLI::App& parent, Line& line) {
  const auto o = std::make_shared<ActionFlags>();
  auto* c =
      command(parent, "approve", "Approve what another person asked for",
              "  settlectl doubt approve set_01j9… --as-approver\n"
              "  settlectl action approve act_01j9… --digest 5f2c…\n\n"
              "Shows what is approved and asks, unless --digest names exactly what you have read. Needs the\n"
              "key of another person than the one who asked. Exit codes: 0 approved, 1 not confirmed,\n"
              "65 refused (nothing waits, another digest), 77 the same person.\n");
  c->add_option("ID", o->id, "The action, act_…, or its settlement, set_…")->required();
  c->add_option("--digest", o->digest,
                "The digest of the request that you have read. With it, nothing is asked");
  c->callback([&line, o] { line.run = [&line, o] { return approve(line.context, o->id, o->digest); }; });
}
}  // namespace

void add_actions(CLI::App& app, Line& line) {
  const auto u = std::make_shared<ActionFlags>();
  auto* unknowns = command(
      app, "doubt", "Payments in doubt: they were sent, and the bank has not said whether it paid",
      "  settlectl doubt\n"
      "  settlectl doubt resolve set_01j9… --verdict executed --reason 'statement of 21 Nov, line 14'\n"
      "  settlectl doubt approve set_01j9… --as-approver\n");
  unknowns->require_subcommand(0, 1);
  unknowns->callback([&line, u, unknowns] {
    if (unknowns->get_subcommands().empty()) line.run = [&line] { return list_unknowns(line.context, ""); };
  });
  auto* list = command(*unknowns, "list", "List the payments in doubt",
                       "  settlectl doubt list --settlement set_01j9…\n");
  list->add_option("--settlement", u->settlement, "Only this settlement");
  list->callback(
      [&line, u] { line.run = [&line, u] { return list_unknowns(line.context, u->settlement); }; });
  const auto r = std::make_shared<ActionFlags>();
  auto* resolve = command(
      *unknowns, "resolve", "Record whether the bank has paid a payment in doubt; needs dual approval",
      "  settlectl doubt resolve set_01j9… --verdict executed --reason 'on the statement' \\\n"
      "    --bank-reference BP-7719\n"
      "  settlectl doubt resolve set_01j9… --verdict not_executed --reason 'the bank says so in "
      "writing'\n\n"
      "executed completes the settlement, not_executed gives the hold back. Exit codes: 0 asked for,\n"
      "65 refused (no doubt there, resolved already).\n");
  resolve->add_option("ID", r->id, "The settlement")->required();
  resolve->add_option("--verdict", r->verdict, "executed or not_executed")->required();
  need_reason(resolve, r);
  resolve->add_option("--bank-reference", r->bank_reference,
                      "With executed: the bank's own reference, if it gave one");
  resolve->callback([&line, r] {
    line.run = [&line, r] {
      json body{{"verdict", r->verdict}, {"reason", r->reason}};
      if (!r->bank_reference.empty()) body["bank_reference"] = r->bank_reference;
      return propose(line.context, "/api/v1/unknowns/" + percent_encoded(r->id) + "/resolve", body);
    };
  });
  add_approve(*unknowns, line);

  const auto a = std::make_shared<ActionFlags>();
  auto* actions = command(app, "action", "Decisions about payments that need dual approval",
                          "  settlectl action\n"
                          "  settlectl action --state all --settlement set_01j9…\n"
                          "  settlectl action approve act_01j9… --as-approver\n");
  actions->add_option("--state", a->state, "pending (default), approved, superseded, rejected or all");
  actions->add_option("--settlement", a->settlement, "Only requests about this settlement");
  add_list(*actions, line, "List the decisions about payments that wait for approval",
           [&line, a] { return list_actions(line.context, a->state, a->settlement); });
  add_approve(*actions, line);
  auto* reject = command(*actions, "reject", "Reject a request, or withdraw your own",
                         "  settlectl action reject act_01j9… --reason 'not on the statement'\n");
  reject->add_option("ID", a->id, "The request")->required();
  need_reason(reject, a);
  reject->callback(
      [&line, a] { line.run = [&line, a] { return reject_action(line.context, a->id, a->reason); }; });

  auto* held = command(app, "settlement held", "List the payments that are in review, each with its reason",
                       "  settlectl settlement held\n");
  held->callback([&line] { line.run = [&line] { return list_held(line.context); }; });

  const auto d = std::make_shared<ActionFlags>();
  auto* decide = command(
      app, "settlement decide", "Release or reject a payment that is in review; needs dual approval",
      "  settlectl settlement decide set_01j9… --verdict release --reason 'another person of this name'\n\n"
      "Exit codes: 0 asked for, 65 refused (not held, decided already).\n");
  decide->add_option("ID", d->id, "The settlement")->required();
  decide->add_option("--verdict", d->verdict, "release or reject")->required();
  need_reason(decide, d);
  decide->callback([&line, d] {
    line.run = [&line, d] {
      return propose(line.context, settlement_path(d->id) + "/decide",
                     {{"verdict", d->verdict}, {"reason", d->reason}});
    };
  });

  const auto c = std::make_shared<ActionFlags>();
  auto* back =
      command(app, "settlement compensate",
              "Reverse a paid settlement in the ledger, without telling the bank; needs dual approval",
              "  settlectl settlement compensate set_01j9… --reason 'paid to the wrong bank'\n\n"
              "Moves money in our books only: the bank is not asked to give anything back. Exit codes:\n"
              "0 asked for, 65 refused (not COMPLETED, compensated already).\n");
  back->add_option("ID", c->id, "The settlement")->required();
  need_reason(back, c);
  back->callback([&line, c] {
    line.run = [&line, c] {
      return propose(line.context, settlement_path(c->id) + "/compensate", {{"reason", c->reason}});
    };
  });

  auto* recall =
      command(app, "settlement recall", "Ask a bank to send a payment back; needs dual approval",
              "  settlectl settlement recall set_01j9… --code DUPL --reason 'the invoice was paid twice'\n\n"
              "The payer gets what comes back, when it comes back. Exit codes: 0 asked for, 65 refused.\n");
  recall->add_option("ID", c->id, "The settlement, such as a part of a payout")->required();
  recall->add_option("--code", c->verdict, "For the bank: CUST, DUPL, TECH, FRAD, AC03 or AM09")
      ->default_val("CUST");
  need_reason(recall, c);
  recall->callback([&line, c] {
    line.run = [&line, c] {
      return propose(line.context, settlement_path(c->id) + "/recall",
                     {{"verdict", c->verdict}, {"reason", c->reason}});
    };
  });

  const auto k = std::make_shared<ActionFlags>();
  auto* stop = command(app, "settlement cancel", "Cancel an order that has not been sent",
                       "  settlectl settlement cancel set_01j9… --reason 'sent twice by the client'\n\n"
                       "Exit codes: 0 cancelled, 65 refused (its bank may have seen it, or it has ended).\n");
  stop->add_option("ID", k->id, "The settlement")->required();
  need_reason(stop, k);
  stop->callback([&line, k] { line.run = [&line, k] { return cancel(line.context, k->id, k->reason); }; });
}
}  // namespace settled::ctl
