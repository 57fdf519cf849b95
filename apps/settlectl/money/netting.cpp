// settlectl settlement net: shows the net of many obligations, or of the orders that wait, and settles them
// at once.
#include "domain/settlements/netting.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/input_file.hpp"
#include "apps/settlectl/money/netting_runs.hpp"
#include "apps/settlectl/terminal.hpp"
#include "formats/file_kind.hpp"
#include "formats/orders/order_sheet.hpp"
#include "security/digest.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <memory>

namespace settled::ctl {
namespace {
struct NettingFlags {
  std::string file, key, currency, value_date, method;
  std::vector<std::string> without, banks;
  bool dry_run = false, partial = false, any_order = false, decide = false;
  std::map<std::string, std::string> settlement_bank;
  ReadingFlags reading;
};

json obligations_of(const std::string& path, const FileBytes& content, const ReadingFlags& flags) {
  auto choices = choices_of(flags, order_form());
  choices.columns.try_emplace("settlement_date", "none");  // a netting is booked now
  OrderSheet sheet(content, choices);
  auto obligations = json::array();
  std::string wrong;
  for (std::size_t count = 1; const auto row = sheet.next(); ++count) {
    if (count > netting_obligations_max)
      refuse_file(path, file_refusal(say_file("many_rows", netting_obligations_max, row->number),
                                     say_order_file("split_file")));
    if (row->refusal) {
      wrong +=
          "\n  " + in_own(say_ctl("ctl_row_field", row->number, row->refusal->field, row->refusal->detail));
      continue;
    }
    const auto& o = row->order;
    obligations.push_back({{"obligation_id", o.obligation_id},
                           {"from_bank", o.payer.bank},
                           {"to_bank", o.payee.bank},
                           {"amount", format_amount(o.amount.minor, o.amount.currency)},
                           {"currency", o.amount.currency.code()}});
    if (o.priority != Priority::NORMAL) obligations.back()["priority"] = to_string(o.priority);
  }
  if (sheet.refusal()) refuse_file(path, *sheet.refusal());
  for (const Text& remark : remarks_on(sheet.layout())) print_err(remark);
  // All or nothing: without one of its obligations, a net position would be wrong.
  if (!wrong.empty()) throw Stop(exit_data, say_ctl("ctl_file_refused", path, wrong));
  if (obligations.empty()) throw Stop(exit_data, say_ctl("ctl_no_obligations", path));
  return obligations;
}

std::string hex(const Digest& digest) {
  std::string text;
  for (std::size_t i = 0; i < 16; ++i) {
    char two[3];
    std::snprintf(two, sizeof two, "%02x", digest[i]);
    text += two;
  }
  return text;
}

/// The same file always has the same key, so it is settled once, however often it is sent. The orders in a
/// window are different each time, so each netting of a window has a new key.
std::string key_of(const NettingFlags& o, const FileBytes& content) {
  if (!o.key.empty()) return o.key;
  return o.currency.empty() ? "net-" + hex(sha256_of_file(content)) : fresh_key();
}

json window_of(const NettingFlags& o) {
  json window{{"currency", o.currency}};
  if (!o.value_date.empty()) window["value_date"] = o.value_date;
  if (!o.method.empty()) window["method"] = o.method;
  if (!o.banks.empty()) window["banks"] = o.banks;
  return window;
}

void check_words(const NettingFlags& o) {
  if (o.file.empty() == o.currency.empty()) throw Stop(exit_usage, say_ctl("ctl_file_or_window"));
  if (o.currency.empty() && (!o.value_date.empty() || !o.method.empty() || !o.banks.empty()))
    throw Stop(exit_usage, say_ctl("ctl_needs_window"));
  if (!o.without.empty() && !o.dry_run)
    throw Stop(exit_usage,
               o.currency.empty() ? say_ctl("ctl_without_in_file") : say_ctl("ctl_without_in_window"));
}

void print_totals(const json& netting) {
  print_table(netting.value("totals", json::array()),
              {{heading("col_currency"), "currency"},
               {right("obligations"), "obligations"},
               {right(heading("col_gross")), "gross", figure},
               {right(heading("col_settled_pair_by_pair")), "bilateral", figure},
               {right(heading("col_settled_net")), "multilateral", figure}});
}

void print_positions(const json& netting) {
  Table table({heading("col_bank"), heading("col_currency"), right(heading("col_is_owed")),
               right(heading("col_owes")), right("net"), right("obligations")});
  for (const auto& p : netting.value("positions", json::array())) {
    const auto count = p["in"].value("obligations", json::array()).size() +
                       p["out"].value("obligations", json::array()).size();
    table.add({text(p, "bank"), text(p, "currency"), grouped(text(p["in"], "sum")),
               grouped(text(p["out"], "sum")), grouped(text(p, "net")), std::to_string(count)});
  }
  table.print();
}

void print_lines(const json& run) {
  Table table({heading("col_bank"), heading("col_currency"), right(heading("col_pays")),
               right(heading("col_receives")), right(heading("col_available")),
               right(heading("col_short_by")), right(heading("col_over_its_cap_by"))});
  for (const auto& l : run.value("lines", json::array())) {
    const bool breaks = l.value("breaks", false);
    const auto red = [&](const std::string& value) { return breaks ? coloured(value, Colour::red) : value; };
    table.add(
        {red(text(l, "bank")), text(l, "currency"), grouped(text(l, "pays")), grouped(text(l, "receives")),
         text(l, "available").empty() ? in_own(say_ctl("ctl_no_vostro")) : grouped(text(l, "available")),
         red(grouped(text(l, "short_by"))), red(grouped(text(l, "over_cap_by")))});
  }
  table.print();
}

void print_dry_run(const json& run, const Text& title) {
  print(say_ctl("ctl_netting_verdict", title,
                run.value("feasible", false) ? coloured(say_ctl("ctl_feasible"), Colour::green)
                                             : coloured(say_ctl("ctl_not_feasible"), Colour::red)));
  print_totals(run);
  std::puts("");
  print_lines(run);
}

int net(const Context& context, const NettingFlags& o) {
  check_words(o);
  const auto content = o.file.empty() ? FileBytes() : open_input(o.file);
  json body{{"dry_run", o.dry_run}};
  if (o.file.empty())
    body["window"] = window_of(o);
  else
    body["obligations"] = obligations_of(o.file, content, o.reading);
  if (!o.without.empty()) body["without"] = o.without;
  if (o.partial) body["partial"] = true;
  if (o.any_order) body["fair_order"] = false;
  if (o.decide) body["on_default"] = "decide";
  for (const auto& [name, value] : o.settlement_bank)
    if (!value.empty()) body["settlement_bank"][name] = value;
  const auto key = key_of(o, content);
  ApiClient client(context);
  const auto text_of_body = dumped(body);
  const auto answer =
      with_patience(context, client, [&] { return client.post("/api/v1/nettings", text_of_body, key); });
  const auto netting = parsed(answer, client.url());
  if (netting.contains("state")) {
    print_netting_run(context, netting);
    return netting.at("state") == "ended" && !has_released(netting) ? exit_ok : exit_pending;
  }
  const int code = o.dry_run && !netting.value("feasible", false) ? exit_failed : exit_ok;
  if (context.json) {
    std::puts(dumped(netting).c_str());
    return code;
  }
  if (!o.dry_run) {
    print_totals(netting);
    std::puts("");
    print_positions(netting);
    std::puts("");
    const auto id = text(netting, "id"), at = moment(netting, "at");
    print(answer.replayed ? say_ctl("ctl_netted_before", id, at) : say_ctl("ctl_netted", id, at));
    return code;
  }
  print_dry_run(netting, say_ctl("ctl_netting_dry_run"));
  if (netting.contains("run")) print_netting_run(context, netting.at("run"));
  if (const auto without = netting.find("without"); without != netting.end() && without->is_object()) {
    std::string banks;
    for (const auto& bank : without->value("banks", json::array()))
      banks += (banks.empty() ? "" : ", ") + bank.get<std::string>();
    std::puts("");
    print_dry_run(*without, say_ctl("ctl_without", banks));
    print(say_ctl("ctl_without_effect", without->value("left_open", json::array()).size(),
                  without->value("newly_broken", json::array()).size(),
                  without->value("healed", json::array()).size()));
  }
  return code;
}
}  // namespace

void add_netting(CLI::App& app, Line& line) {
  const auto o = std::make_shared<NettingFlags>();
  auto* c = command(
      app, "settlement net", "Settle a file of obligations, or the orders that wait, by their net amounts",
      "  settlectl settlement net obligations.csv --dry-run\n"
      "  settlectl settlement net obligations.csv --dry-run --without NIAMNENE\n"
      "  settlectl settlement net obligations.csv\n"
      "  settlectl settlement net --window-currency XOF --value-date 2026-11-23 --dry-run\n"
      "  settlectl settlement net --window-currency XOF --bank ABIDCIAB --bank DAKRSNDA\n\n"
      "Columns: obligation_id, from_bank (who owes), to_bank, amount, currency. The same file is\n"
      "booked once. With --window-currency the orders are taken that wait for their window or for funds and\n"
      "whose banks both have a vostro here; they are COMPLETED then. Exit codes: 0 booked, or feasible; 1 a "
      "dry run that is not feasible; 2 a part is still owed; 65 refused.\n");
  c->add_option("FILE", o->file, ".xlsx or CSV, at most 10,000 rows");
  c->add_option("--window-currency", o->currency, "Instead of a file: the orders that wait in this currency");
  c->add_option("--value-date", o->value_date, "Only those with this value date, YYYY-MM-DD");
  c->add_option("--method", o->method, "Only those by SWIFT, SEPA, LOCAL_ACH or MOCK");
  c->add_option("--bank", o->banks, "Only orders between these banks; repeat the flag for each bank");
  c->add_flag("--dry-run", o->dry_run, "Show who would pay what and who could not; change nothing");
  c->add_option("--without", o->without, "Compare with this bank left out; may be repeated");
  c->add_option("--key", o->key,
                "Idempotency key (default: derived from the file's content, or random for a window)");
  c->add_flag("--partial", o->partial, "Settle what the funds allow; the rest stays owed");
  c->add_flag("--any-order", o->any_order, "A part may pass over obligations, for a larger sum");
  c->add_flag("--decide", o->decide,
              "If a bank is short, settle nothing and wait for a decision with dual approval");
  c->add_option("--message", o->settlement_bank["message"],
                "Settle at a settlement bank: pacs.029, pacs.009 or sheet");
  c->add_option("--connector", o->settlement_bank["connector"], "The connector that sends the message");
  c->add_option("--settlement-bank", o->settlement_bank["bank"],
                "With --message sheet: the BIC of the settlement bank");
  c->add_option("--through", o->settlement_bank["account"],
                "With pacs.009: the account there that the legs go through");
  add_netting_runs(app, line);
  add_reading_flags(*c, o->reading, false);
  c->callback([&line, o] { line.run = [&line, o] { return net(line.context, *o); }; });
}
}  // namespace settled::ctl
