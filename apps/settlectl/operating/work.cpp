// settlectl work: the work queue, decisions about many of its items, and approvals of every kind.
#include "text/catalogue/house/work.hpp"

#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct WorkFlags {
  std::vector<std::string> ids;
  std::string kind, topic, decision, reason, book_to, digest, code;
  bool all = false;
};

constexpr const char* requests_path = "/api/v1/approval-requests";
std::string path_of_request(const std::string& id) {
  return std::string(requests_path) + '/' + percent_encoded(id);
}

std::string sums_of_item(const json& item) {
  std::string all;
  for (const json& sum : item.at("sums")) all.append(all.empty() ? "" : ", ").append(money(sum));
  return all;
}

int list_work_items(const Context& context, const WorkFlags& o) {
  constexpr std::size_t shown_max = 10'000;
  ApiClient api(context);
  const auto path = "/api/v1/work?limit=1000" + filter("kind", o.kind) + filter("topic", o.topic) +
                    filter("mine", o.all ? "" : "true");
  std::vector<json> items;
  json page;
  do {
    page = fetch(api, path + filter("cursor", page.is_null() ? "" : text(page, "next_cursor")));
    items.insert(items.end(), page.at("data").begin(), page.at("data").end());
  } while (!page.at("next_cursor").is_null() && items.size() < shown_max);
  print_list(context, items, o.all ? say_work("ctl_no_work") : say_work("ctl_no_work_for_you"),
             {{heading("col_kind"), "kind"},
              {say_work("col_work_title"), "title"},
              {right(heading("col_amount")), sums_of_item},
              {heading("col_since"), "since", moment},
              {say_work("col_work_owner"), "owner"},
              {"ID", "id"}});
  if (page.at("complete") == false || !page.at("next_cursor").is_null())
    print_err(say_work("ctl_work_unread"));
  return exit_ok;
}

/// Returns the named items, or the first 1,000 of the chosen kind that allow one of these actions.
std::vector<std::string> chosen_items(ApiClient& api, const WorkFlags& o, bool are_requests,
                                      const std::vector<std::string>& actions) {
  constexpr std::size_t batch_max = 1'000;
  if (o.ids.empty() == o.kind.empty()) throw Stop(exit_usage, say_work("ctl_work_which"));
  std::vector<std::string> ids = o.ids;
  if (!ids.empty()) return ids;
  for (const json& item :
       all_pages(api,
                 "/api/v1/work?limit=1000" + filter("kind", are_requests ? "approval" : o.kind) +
                     filter("topic", o.topic),
                 20'000))
    if (ids.size() < batch_max && (!are_requests || text(item, "batch") == o.kind) &&
        std::ranges::any_of(item.at("actions"), [&](const json& one) {
          return std::ranges::count(actions, one.get<std::string>()) > 0;
        }))
      ids.push_back(text(item, "id"));
  if (ids.empty()) throw Stop(exit_failed, say_work("ctl_no_work_of_kind"));
  return ids;
}

void print_skipped(const json& results) {
  for (const json& one : results)
    if (one.at("outcome") == "skipped")
      print_err(say_work("ctl_work_skipped", one.at("title").is_null() ? text(one, "id") : text(one, "title"),
                         text(one, "detail")));
}

int print_item_results(const Context& context, const json& answer) {
  if (context.json) {
    print_json({answer});
  } else {
    print_skipped(answer.at("results"));
    print(say_work("ctl_work_results", text(answer, "done"), text(answer, "requested"),
                   text(answer, "skipped")));
    std::size_t released = 0;
    for (const json& one : answer.at("results")) released += one.at("released").size();
    if (released > 0) print(say_work("ctl_work_released", released));
  }
  return answer.at("skipped") == 0 ? exit_ok : exit_failed;
}

int decide_work_items(const Context& context, const WorkFlags& o) {
  ApiClient api(context);
  json body{
      {"decision", o.decision}, {"ids", chosen_items(api, o, false, {o.decision})}, {"reason", o.reason}};
  if (!o.book_to.empty()) body["book_to"] = o.book_to;
  return print_item_results(context, parsed(api.post("/api/v1/work/decide", dumped(body)), api.url()));
}

Text request_in_words(const json& request) {
  auto all =
      text(request, "title") + "  " + sums_of_item(request) + "\n  " +
      in_own(say_work("ctl_work_requested_by", text(request, "requested_by"), text(request, "reason")));
  for (const json& sentence : request.at("words")) all += "\n  " + sentence.get<std::string>();
  if (request.at("topic") == "payroll")
    all += "\n  " + in_own(say_work("ctl_work_read_payroll", text(request, "id")));
  return verbatim(std::move(all));
}

int show_request_for_approval(const Context& context, const WorkFlags& o) {
  ApiClient api(context);
  const json request = fetch(api, path_of_request(o.ids.front()));
  if (context.json) {
    print_json({request});
    return exit_ok;
  }
  print(request_in_words(request));
  print(verbatim('\n' + text(request, "shown") + "\n\n" + text(request, "state") + ' ' +
                 text(request, "decided_by") + "\ndigest " + text(request, "digest")));
  return exit_ok;
}

/// Shows the requests and asks, unless the digest was given. Returns the digest to sign, or an empty text for
/// no.
std::string digest_to_sign(const WorkFlags& o, const json& requests, const json& whole) {
  if (!o.digest.empty()) return o.digest;
  for (const json& request : requests) print_err(request_in_words(request));
  auto digest = text(whole, "digest");
  const auto sums = sums_of_item(whole);
  print_err(say_work("ctl_work_to_approve", requests.size(), sums.empty() ? "-" : sums, digest));
  return confirmed(say_ctl("ctl_approve_this"), say_ctl("ctl_give_digest", digest)) ? digest : "";
}

int decide_one_request(const Context& context, ApiClient& api, const std::string& path, const json& body) {
  const json decided = parsed(api.post(path, dumped(body)), api.url());
  if (context.json) {
    print_json({decided});
    return exit_ok;
  }
  print_skipped(decided.at("skipped"));
  print(decided.at("state") == "pending"    ? say_work("ctl_work_needs_one_more")
        : decided.at("state") == "approved" ? say_ctl("ctl_approved")
                                            : say_ctl("ctl_rejected"));
  if (!decided.at("released").empty()) print(say_work("ctl_work_released", decided.at("released").size()));
  if (const auto half = text(decided, "second_half"); !half.empty())
    print(say_work("ctl_work_second_half", half));
  return exit_ok;
}

int approve_requests(const Context& context, const WorkFlags& o) {
  ApiClient api(context);
  const auto ids = chosen_items(api, o, true, {"approve"});
  if (o.ids.size() == 1) {
    const json request = fetch(api, path_of_request(ids.front()));
    const auto digest = digest_to_sign(o, json::array({request}), request);
    if (digest.empty()) return exit_failed;
    json approval{{"digest", digest}};
    if (!o.code.empty()) approval["code"] = o.code;
    return decide_one_request(context, api, path_of_request(ids.front()) + "/approve", approval);
  }
  const json preview =
      parsed(api.post(std::string(requests_path) + "/preview", dumped({{"ids", ids}})), api.url());
  print_skipped(preview.at("skipped"));
  if (preview.at("items").empty()) return exit_failed;
  json signature{{"items", json::array()},
                 {"sums", preview.at("sums")},
                 {"digest", digest_to_sign(o, preview.at("items"), preview)}};
  if (text(signature, "digest").empty()) return exit_failed;
  for (const json& item : preview.at("items"))
    signature["items"].push_back({{"id", item.at("id")}, {"digest", item.at("digest")}});
  const int code = print_item_results(
      context, parsed(api.post(std::string(requests_path) + "/approve", dumped(signature)), api.url()));
  return preview.at("skipped").empty() ? code : exit_failed;
}

int reject_requests(const Context& context, const WorkFlags& o) {
  ApiClient api(context);
  const auto ids = chosen_items(api, o, true, {"reject", "withdraw"});
  if (o.ids.size() == 1)
    return decide_one_request(context, api, path_of_request(ids.front()) + "/reject", {{"reason", o.reason}});
  return print_item_results(context, parsed(api.post(std::string(requests_path) + "/reject",
                                                     dumped({{"ids", ids}, {"reason", o.reason}})),
                                            api.url()));
}
}  // namespace

void add_work(CLI::App& app, Line& line) {
  const auto o = std::make_shared<WorkFlags>();
  auto* noun = command(app, "work",
                       "All that waits for a person: approvals, reviews, doubts, breaks, matches and alerts");
  add_list(*noun, line, "List what waits for you", [&line, o] { return list_work_items(line.context, *o); });
  noun->add_flag("--all", o->all, "Also list what waits for your colleagues");
  noun->add_option(
      "--kind", o->kind,
      "Only this kind: alert, approval, review, doubt, match, break, statement, payout, payroll or notice. "
      "With a decision, it stands for the first 1,000 items of that kind");
  noun->add_option("--topic", o->topic, "Only this topic, such as the kind of a break");
  const auto verb = [&](const char* name, const char* what, const char* examples, auto run) {
    return run_with(command(*noun, name, what, examples), line, o, run);
  };
  auto* decide =
      verb("decide", "Request one decision for up to 1,000 items",
           "  settlectl work decide clear --kind match --reason 'all born after 1990'\n"
           "  settlectl work decide close --kind break --topic bank_charge --reason 'monthly fees'\n",
           decide_work_items);
  decide
      ->add_option("DECISION", o->decision,
                   "release or reject a review, executed or not_executed for a doubt, clear a match, close a "
                   "break, accept a statement")
      ->required();
  decide->add_option("--book-to", o->book_to,
                     "Where the differences of the breaks go (default: as each one proposes)");
  verb("show", "Show a request for approval, with what is signed", "  settlectl work show fee_schedule:XOF\n",
       show_request_for_approval)
      ->add_option("ID", o->ids, "The request, as the list shows it")
      ->required()
      ->expected(1);
  auto* approve =
      verb("approve", "Approve one request of any kind, or up to 1,000 of one kind with one signature",
           "  settlectl work approve act_01j9…\n  settlectl work approve --kind match\n", approve_requests);
  approve->add_option("--digest", o->digest, "The digest of what you have read. With it, nothing is asked");
  approve->add_option("--code", o->code, "For a passkey: the code that the invited person reads out to you");
  auto* reject = verb("reject", "Reject requests, or withdraw your own",
                      "  settlectl work reject act_01j9… --reason 'not on the statement'\n", reject_requests);
  for (auto* c : {decide, approve, reject})
    c->add_option("ID", o->ids, "The items, as the list shows them; or give --kind");
  for (auto* c : {decide, reject})
    c->add_option("--reason", o->reason, "Why, for the other person and the audit log")->required();
}

}  // namespace settled::ctl
