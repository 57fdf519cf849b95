// settlectl compliance.
#include "text/catalogue/house/compliance.hpp"

#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/input_file.hpp"
#include "formats/lists/list_file.hpp"
#include "formats/zip_file.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/house/work.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct ComplianceFlags {
  std::string name, id, subject, reason;
  std::vector<std::string> files, sum;
  ReadingFlags reading;
  bool both_ways = false;
};

int print_story(const Context& context, const json& story) {
  if (context.json)
    print_json({story});
  else if (story.at("proposal").is_null())
    print(say_compliance("ctl_holds_now"));
  else
    print_proposal(story);
  return exit_ok;
}

void print_screening_list(const json& list) {
  const auto name = text(list, "name");
  for (const json& warning : list.at("warnings")) print_line(text(warning, "message"));
  const json& now = list.at("current");
  if (now.is_null()) {
    print(say_compliance("ctl_list_not_in_force", name));
  } else {
    print(say_compliance("ctl_list", name, text(now, "date"), figure(now, "entries"), figure(now, "names")));
    const auto count = [&](const char* part) { return figure(now.at(part), "count"); };
    const auto first = [&](const char* part) {
      constexpr std::size_t shown_max = 10;
      auto some = now.at(part).at("first").get<std::vector<std::string>>();
      const bool is_cut = some.size() > shown_max;
      if (is_cut) some.resize(shown_max);
      return CLI::detail::join(some, "; ") + (is_cut ? " …" : "");
    };
    if (count("added") != "0") print_line(say_compliance("words_list_added", count("added"), first("added")));
    if (count("changed") != "0")
      print_line(say_compliance("words_list_changed", count("changed"), first("changed")));
    if (count("removed") != "0")
      print_line(say_compliance("words_list_removed", count("removed"), first("removed")));
  }
  if (!list.at("proposed").is_null())
    print(say_compliance("ctl_terms_wait", "screening_list", name), Colour::yellow);
}

int list_screening_lists(const Context& context) {
  ApiClient client(context);
  const auto all = all_pages(client, "/api/v1/screening-lists?limit=200");
  if (context.json)
    print_json(all);
  else if (all.empty())
    print(say_compliance("no_list_loaded"));
  else
    std::ranges::for_each(all, print_screening_list);
  return exit_ok;
}

int load_screening_list(const Context& context, const ComplianceFlags& o) {
  std::vector<std::pair<std::string, std::string>> parts;
  for (const auto& path : o.files) {
    const auto file = open_input(path);
    parts.emplace_back(std::to_string(parts.size()), file.read(0, file.size()));
  }
  auto settings = filter("sheet", o.reading.sheet);
  for (const auto& [field, title] : choices_of(o.reading, list_form()).columns)
    settings += filter(field + "_column", title);
  ApiClient client(context);
  client.wait_long();
  const FileBytes content(parts.size() == 1 ? std::move(parts[0].second) : zipped(parts));
  const auto list = parsed(
      send_file(context, client, "/api/v1/screening-lists/" + percent_encoded(o.name), settings, content),
      client.url());
  if (context.json)
    print_json({list});
  else
    print_screening_list(list);
  return list.at("proposed").is_null() ? exit_ok : exit_pending;
}

int delete_for_compliance(const Context& context, const std::string& path) {
  ApiClient client(context);
  return print_story(context, parsed(client.send("DELETE", "/api/v1/" + path, ""), client.url()));
}

json post_for_compliance(const Context& context, const std::string& path, const json& body) {
  ApiClient client(context);
  return parsed(client.post("/api/v1/" + path, dumped(body)), client.url());
}

/// The field of a request that takes it.
const char* field_of_subject(const std::string& subject, const char* otherwise) {
  if (subject.starts_with("acc_")) return "account";
  if (subject.starts_with("cus_")) return "customer";
  return subject.starts_with("set_") || subject.starts_with("out_") ? "settlement" : otherwise;
}

void print_hit(const json& hit) {
  const json& entry = hit.at("entry");
  const auto all = [&](const char* name) {
    return CLI::detail::join(entry.at(name).get<std::vector<std::string>>(), "; ");
  };
  print(say_compliance("ctl_hit", text(hit, "id"),
                       hit.at("holds") == true     ? say_compliance("ctl_hit_holds")
                       : hit.at("cleared") == true ? say_compliance("ctl_hit_cleared")
                                                   : say_compliance("ctl_hit_passes"),
                       text(hit, "score"), text(hit, "reason")));
  Table sides({"", say_compliance("col_ours"), verbatim(text(hit, "list"))});
  sides.add({in_own(heading("col_name")), text(hit, "name"), text(entry, "name")});
  if (hit.at("listed_name") != entry.at("name")) sides.add({"alias", "", text(hit, "listed_name")});
  sides.add({in_own(say_compliance("col_born")), text(hit, "birth_date"), all("born")});
  if (const auto stated = text(hit, "stated_birth_date"); !stated.empty())
    sides.add({in_own(say_compliance("col_stated_birth")), stated, ""});
  sides.add({"ID", text(hit, "party") + ' ' + text(hit, "account"), text(entry, "reference")});
  sides.print();
  print_line(text(entry, "note"));
}

int show_hits(const Context& context, const ComplianceFlags& o) {
  ApiClient client(context);
  client.wait_long();
  const json found =
      o.subject.empty()
          ? json{{"hits", all_pages(client, "/api/v1/screening-hits?limit=200")}}
          : post_for_compliance(context, "screenings", {{field_of_subject(o.subject, "name"), o.subject}});
  if (context.json) {
    print_json(found.at("hits").get<std::vector<json>>());
    return exit_ok;
  }
  if (!text(found, "payer").empty())
    print(say_compliance("ctl_sides", text(found, "payer"), text(found, "payee"), text(found, "purpose")));
  if (found.at("hits").empty()) print(say_compliance("ctl_no_hits"));
  for (const json& hit : found.at("hits")) print_hit(hit);
  return exit_ok;
}

int print_freezes(const Context& context, const std::vector<json>& all) {
  print_list(context, all, say_ctl("ctl_empty_list"),
             {{"ID", "id"},
              {say_compliance("col_frozen"),
               [](const json& one) {
                 const auto id = text(one, "account") + text(one, "customer");
                 return id.empty() ? "*" : id;
               }},
              {say_compliance("col_frozen_way"), "direction"},
              {right(heading("col_amount")),
               [](const json& one) { return one.at("amount").is_null() ? "" : money(one); }},
              {heading("col_detail"), "reason"}});
  return exit_ok;
}

int order_freeze(const Context& context, const ComplianceFlags& o) {
  json body{{field_of_subject(o.subject, "account"), o.subject},
            {"direction", o.both_ways ? "both" : "out"},
            {"reason", o.reason}};
  if (!o.sum.empty()) body.update({{"amount", o.sum[0]}, {"currency", o.sum[1]}});
  return print_freezes(context, {post_for_compliance(context, "freezes", body)});
}
}  // namespace

void add_compliance(CLI::App& app, Line& line) {
  using Flags = const ComplianceFlags&;
  const auto flags = std::make_shared<ComplianceFlags>();
  auto* noun = command(app, "compliance", "Sanctions lists, their matches, and freezes");
  add_list(*noun, line, "List the sanctions lists that are loaded",
           [&line] { return list_screening_lists(line.context); });
  const auto verb = [&](const char* name, const char* what, const char* example, auto run) {
    return run_with(
        command(*noun, name, what, std::string("  settlectl compliance ") + name + example + '\n'), line,
        flags, run);
  };
  auto* load = verb("load", "Load a whole list, or its next version",
                    " ofac sdn.csv alt.csv sdn_comments.csv", load_screening_list);
  auto* remove = verb("remove", "Remove a sanctions list; needs dual approval", " ofac",
                      [](const Context& context, Flags o) {
                        return delete_for_compliance(context, "screening-lists/" + percent_encoded(o.name));
                      });
  for (auto* c : {load, remove})
    c->add_option("NAME", flags->name, "Your name for the list, such as un")->required();
  load->add_option("FILE", flags->files, "The UN's XML, OFAC's CSV files, or a sheet")->required();
  load->add_option("--sheet", flags->reading.sheet, "The sheet of a workbook");
  load->add_option("--column", flags->reading.columns,
                   "The column of a field, by its title or letter: name=B")
      ->type_name("FIELD=TITLE")
      ->allow_extra_args(false);

  verb("hits", "Show the sanctions matches, with each party beside its entry of the list", " set_01j9…",
       show_hits)
      ->add_option("OF", flags->subject,
                   "An open payment, an account or a name (default: all wallets and refused parties)");
  auto* clear = verb("clear", "Mark a match as a false positive; needs dual approval",
                     " 9f2c… --of acc_01j9… --reason 'born in 1994'", [](const Context& context, Flags o) {
                       json body{{"hit", o.id}, {"reason", o.reason}};
                       if (!o.subject.empty()) body[field_of_subject(o.subject, "account")] = o.subject;
                       const json story = post_for_compliance(context, "namesakes", body);
                       print_story(context, story);
                       if (!context.json && !story.at("proposal").is_null())
                         print_err(say_compliance("ctl_clear_and_release", o.id));
                       return exit_ok;
                     });
  clear->add_option("--of", flags->subject,
                    "The payment or the wallet that has the match; none for a refused party");
  auto* dismiss =
      verb("dismiss", "Take the true match of a refused party off the list; its payments stay refused",
           " 9f2c…", [](const Context& context, Flags o) {
             return delete_for_compliance(context, "screening-hits/" + percent_encoded(o.id));
           });
  verb("clearings", "List the matches that are cleared as false positives", "",
       [](const Context& context, Flags) {
         ApiClient client(context);
         print_list(context, all_pages(client, "/api/v1/namesakes?limit=200"), say_work("ctl_no_clearings"),
                    {{heading("col_name"), "name"},
                     {say_work("col_work_party"), "party"},
                     {say_work("col_work_listed"), "listed_name"},
                     {heading("col_reason"), "reason"},
                     {heading("col_approved_by"), "approved_by"},
                     {heading("col_since"), "at", moment},
                     {"ID", "id"}});
         return exit_ok;
       });
  auto* revoke = verb("revoke", "Revoke a false positive, so that the match stops payments again", " 9f2c…",
                      [](const Context& context, Flags o) {
                        return delete_for_compliance(context, "namesakes/" + percent_encoded(o.id));
                      });

  auto* freeze = verb("freeze", "Freeze an account or a customer, at once",
                      " acc_01j9… --reason 'order 2026-14'", order_freeze);
  freeze->add_option("ID", flags->subject, "acc_… or cus_…")->required();
  freeze->add_flag("--both-ways", flags->both_ways, "Refuse incoming money too");
  freeze->add_option("--sum", flags->sum, "Freeze only this amount; the rest stays free")
      ->type_name("AMOUNT CURRENCY")
      ->expected(2)
      ->allow_extra_args(false);
  verb("freezes", "List the freezes in force", "", [](const Context& context, Flags) {
    ApiClient client(context);
    return print_freezes(context, all_pages(client, "/api/v1/freezes?limit=200"));
  });
  auto* lift = verb("lift", "Lift a freeze; needs dual approval", " frz_9f2c… --reason 'order withdrawn'",
                    [](const Context& context, Flags o) {
                      return print_story(
                          context, post_for_compliance(context, "freezes/" + percent_encoded(o.id) + "/lift",
                                                       {{"reason", o.reason}}));
                    });
  for (auto* c : {clear, dismiss, revoke, lift})
    c->add_option("ID", flags->id, "The id of the match, or for lift that of the freeze")->required();
  for (auto* c : {clear, freeze, lift})
    c->add_option("--reason", flags->reason, "Why, for the approver and the audit log")->required();
}

}  // namespace settled::ctl
