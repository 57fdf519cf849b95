// settlectl participant approval: the payments that wait for a participant's own second person.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/ctl.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct OwnApprovalFlags {
  std::string id, digest, reason;
};

std::vector<json> own_approvals(ApiClient& api) { return all_pages(api, "/api/v1/approvals?limit=200"); }

Text own_approval_in_words(const json& one) {
  auto all = in_own(
      say_control("own_approval_head", text(one, "id"), text(one, "requested_by"), text(one, "digest")));
  for (const json& sentence : one.at("words")) all.append("\n  ").append(sentence.get<std::string>());
  return verbatim(std::move(all));
}

int list_own_approvals(const Context& context, const OwnApprovalFlags&) {
  ApiClient api(context);
  const auto all = own_approvals(api);
  if (context.json)
    print_json(all);
  else if (all.empty())
    print(say_control("no_own_approvals"));
  else
    for (const json& one : all) print(own_approval_in_words(one));
  return exit_ok;
}

int approve_own(const Context& context, const OwnApprovalFlags& o) {
  ApiClient api(context);
  auto digest = o.digest;
  if (digest.empty()) {
    const auto all = own_approvals(api);
    const auto one = std::ranges::find(all, o.id, [](const json& each) { return text(each, "id"); });
    if (one == all.end()) throw Stop(exit_data, say_control("no_own_approval", o.id));
    digest = text(*one, "digest");
    print_err(own_approval_in_words(*one));
    if (!confirmed(say_ctl("ctl_approve_this"), say_ctl("ctl_give_digest", digest))) return exit_failed;
  }
  require(api.post("/api/v1/approvals/" + percent_encoded(o.id) + "/approve", dumped({{"digest", digest}})),
          api.url());
  if (!context.json) print(say_control("own_approved", o.id));
  return exit_ok;
}

int reject_own(const Context& context, const OwnApprovalFlags& o) {
  ApiClient api(context);
  require(api.post("/api/v1/approvals/" + percent_encoded(o.id) + "/reject", dumped({{"reason", o.reason}})),
          api.url());
  if (!context.json) print(say_control("own_rejected", o.id));
  return exit_ok;
}
}  // namespace

void add_approvals(CLI::App& app, Line& line) {
  const auto o = std::make_shared<OwnApprovalFlags>();
  auto* group = command(app, "participant approval",
                        "Payments that wait for an approver of the participant's own team");
  group->require_subcommand(1)->fallthrough();
  const auto add = [&](const char* name, const char* what, const char* example, auto run) {
    return run_with(command(*group, name, what, example), line, o, run);
  };
  add("list", "List the payments that wait for the team's approver, oldest first",
      "  settlectl participant approval list\n", list_own_approvals);
  auto* approve = add("approve", "Approve such a payment",
                      "  settlectl participant approval approve set_01j9…\n", approve_own);
  approve->add_option("ID", o->id, "The payment, as the list shows it")->required();
  approve->add_option("--digest", o->digest,
                      "The digest of the request that you have read. With it, nothing is asked");
  auto* reject =
      add("reject", "Reject such a payment",
          "  settlectl participant approval reject set_01j9… --reason 'not our supplier'\n", reject_own);
  reject->add_option("ID", o->id, "The payment, as the list shows it")->required();
  reject->add_option("--reason", o->reason, "Why, for the audit log")->required();
}
}  // namespace settled::ctl
