// settlectl bulk: files of payments to wallets, from the upload to the result.
#include "text/catalogue/bulk.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/input_file.hpp"
#include "apps/settlectl/terminal.hpp"
#include "formats/orders/payroll.hpp"
#include "port/limits.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/recovery.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <thread>

namespace settled::ctl {
namespace {
constexpr const char* path = "/api/v1/bulk";

std::string bulk_path_of(const std::string& job) { return path + ('/' + job); }
constexpr std::size_t problems_shown = 20;

struct BulkFlags {
  std::string file, account, policy, country, replaces, out, pay_at, pay_to;
  std::vector<int> drop;
  std::vector<std::tuple<int, std::string, std::string>> set;  // row, field, text
  bool approve = false, allow_repeat = false, watch = false, pause = false, resume = false, stop = false,
       rerun = false, no_wait = false, checked_unpaid = false, draft = false, submit = false;
  std::string allow_matches_up_to;
  ReadingFlags reading;
};

void tell(const Text& text, std::size_t indent = 0) {
  print_line(std::string(indent, ' ') + text.in(own_lang()), indent + 2);
}
long long number(const json& job, const char* name) { return job.value(name, 0LL); }
std::string sum_of(const json& job, const char* name) {
  return grouped(text(job, name)) + ' ' + text(job, "currency");
}
bool ended(const json& job) {
  const auto state = text(job, "state");
  return state == "DONE" || state == "STOPPED" || state == "REFUSED" || state == "PAUSED" ||
         state == "CHECKED" || state == "DRAFT";
}

json upload(const Context& context, ApiClient& client, const BulkFlags& o) {
  const auto content = open_input(o.file);
  const auto choices = choices_of(o.reading, payroll_form());
  const auto name = std::filesystem::path(o.file).filename().string();
  auto query = filter("file_name", name) +
               filter(o.account.find_first_of("+0123456789") == 0 ? "sender_msisdn" : "account", o.account) +
               filter("policy", o.policy) + filter("country", o.country) + filter("replaces", o.replaces) +
               filter("pay_at", o.pay_at) + filter("sheet", choices.sheet) +
               filter("decimal", o.reading.decimal) + filter("pay_to", o.pay_to) +
               filter("draft", o.draft ? "true" : "");
  for (const auto& [field, title] : choices.columns) query += filter((field + "_column").c_str(), title);
  // Sent again, the file is checked again. Only an approval pays.
  return parsed(send_file(context, client, path, query, content), client.url());
}

Text payments_in(const json& job) {
  const auto count = number(job, "payments");
  return count == 1 ? say_file("one_payment") : say_file("some_payments", grouped(count));
}

/// What the person needs to know before the approval.
void print_job(const json& job) {
  tell(say_bulk(
      "bulk_ctl_file", text(job, "file_name"),
      number(job, "rows") == 1 ? say_file("one_row") : say_file("some_rows", grouped(number(job, "rows"))),
      payments_in(job), sum_of(job, "needed"), text(job, "state")));
  for (const auto& one : job.value("operators", json::array()))
    tell(say_bulk("bulk_ctl_operator", text(one, "operator"), payments_in(one), money(one)), 2);
  for (const Text& remark : remarks_on(file_layout_from(dumped(job.value("layout", json::object())))))
    tell(remark);
  if (const auto count = number(job, "repeated"); count > 0)
    tell(say_bulk("bulk_ctl_repeated", grouped(count)));
  for (const auto& one : job.value("/names/words"_json_pointer, json::array()))
    print_line(text(one, "message"));
  for (const auto& remark : job.value("remarks", json::array())) print_line(text(remark, "message"));
  if (const auto count = number(job, "to_be_held"); count > 0)
    tell(say_bulk("bulk_ctl_held", grouped(count)));
  for (const auto& twin : job.value("pays_again", json::array()))
    tell(twin.value("lost", false)
             ? say_recovery("lost_file_has_paid", text(twin, "job"), grouped(number(twin, "rows")))
             : say_bulk("bulk_ctl_twin", text(twin, "job"), grouped(number(twin, "rows"))));
  if (const auto note = text(job, "note"); !note.empty()) print_line(note);
}

/// The first rows with a problem, each with all that is wrong.
void print_problems(ApiClient& client, const json& job) {
  const auto all = number(job, "wrong") + number(job, "failed") + number(job, "in_doubt");
  if (all == 0) return;
  if (number(job, "wrong") > 0) tell(say_bulk("bulk_ctl_wrong", grouped(number(job, "wrong"))));
  const auto rows =
      fetch(client, bulk_path_of(text(job, "id")) + "/rows?limit=" + std::to_string(problems_shown));
  long long shown = 0;
  for (const auto& row : rows.value("data", json::array())) {
    std::string why = row.at("failure").is_object() ? text(row.at("failure"), "detail") : "";
    for (const auto& error : row.value("errors", json::array()))
      why += (why.empty() ? "" : " ") + text(error, error.contains("message") ? "message" : "reason");
    if (why.empty()) continue;
    ++shown;
    std::string who;
    for (const char* part : {"name", "reference", "msisdn"})
      if (!text(row, part).empty()) who += (who.empty() ? "" : ", ") + text(row, part);
    tell(say_file("row_of", text(row, "row"), who.empty() ? "?" : who, why), 2);
  }
  if (all > shown) tell(say_bulk("bulk_ctl_more", grouped(all - shown)), 2);
}

json change(ApiClient& client, const json& job, const char* verb, const json& body = json::object()) {
  return parsed(client.post(bulk_path_of(text(job, "id")) + '/' + verb, dumped(body)), client.url());
}

/// Unless `for_ever`, it returns when no row has ended for the time limit of the context.
json watch(const Context& context, ApiClient& client, json job, bool for_ever) {
  using Clock = std::chrono::steady_clock;
  if (number(job, "to_be_held") > 0 && !ended(job)) print_err(say_bulk("bulk_ctl_waits"));
  Progress progress(text(job, "file_name"));
  auto moved = Clock::now();
  for (std::chrono::milliseconds pause(50);; pause = std::min(2 * pause, std::chrono::milliseconds(500))) {
    const auto before = number(job, "paid") + number(job, "failed");
    const auto answer =
        with_patience(context, client, [&] { return client.get(bulk_path_of(text(job, "id"))); });
    job = parsed(answer, client.url());
    if (number(job, "paid") + number(job, "failed") != before) moved = Clock::now();
    const bool over =
        ended(job) || (!for_ever && Clock::now() - moved > std::chrono::seconds(context.timeout_seconds));
    const auto count = [&](const char* name) { return static_cast<std::size_t>(number(job, name)); };
    progress.show(count("paid"), count("failed"), count("payments"), over);
    if (over) return job;
    std::this_thread::sleep_for(pause);
  }
}

void write_result(ApiClient& client, const json& job, const std::string& file) {
  const auto answer = client.get(bulk_path_of(text(job, "id")) + "/result");
  require(answer, client.url());
  std::ofstream out(file, std::ios::binary | std::ios::trunc);
  out << answer.body;
  if (!out.flush()) throw Stop(exit_cannot_write, file + " cannot be written.");
}

int exit_code(const json& job) {
  if (number(job, "failed") + number(job, "wrong") > 0) return exit_failed;
  return text(job, "state") == "DONE" ? exit_ok : exit_pending;
}

json correction_of(const BulkFlags& o) {
  std::map<int, json> rows;
  for (const int row : o.drop) rows[row]["drop"] = true;
  for (const auto& [row, field, typed] : o.set) rows[row][field] = typed;
  json correction = json::object();
  for (auto& [row, cells] : rows) {
    cells["row"] = row;
    correction["rows"].push_back(cells);
  }
  if (!o.pay_at.empty()) correction["pay_at"] = o.pay_at;
  return correction;
}

void print_edits(const json& job) {
  for (const json& edit : job.value("edits", json::array()))
    tell(edit.at("cells").is_null() ? say_office("row_dropped", text(edit, "row"))
                                    : say_office("row_corrected", text(edit, "row"), text(edit, "cells")));
  if (!text(job, "pay_at").empty()) tell(say_office("paid_from", moment(job, "pay_at")));
}

int bulk(const Context& context, const BulkFlags& o) {
  ApiClient client(context);
  const bool known = o.file.starts_with("blk_");
  json job = known ? fetch(client, bulk_path_of(percent_encoded(o.file))) : upload(context, client, o);
  if (!o.drop.empty() || !o.set.empty() || (known && !o.pay_at.empty()))
    job = change(client, job, "correct", correction_of(o));
  if (o.submit) job = change(client, job, "submit");
  if (o.rerun) job = change(client, job, "rerun");
  if (o.pause) job = change(client, job, "pause");
  if (o.resume)
    job = change(client, job, "resume", o.checked_unpaid ? json{{"checked_unpaid", true}} : json::object());
  if (o.stop) job = change(client, job, "stop");
  if (!context.json) {
    print_job(job);
    print_edits(job);
  }
  if (o.approve) {
    json approval{{"digest", text(job, "digest")}};
    if (o.allow_repeat) {
      approval["allow_repeat"] = true;
      approval["repeat_of"] = json::array();
      for (const auto& twin : job.at("pays_again")) approval["repeat_of"].push_back(text(twin, "job"));
    }
    if (!o.allow_matches_up_to.empty()) approval["allow_matches_up_to"] = o.allow_matches_up_to;
    job = change(client, job, "approve", approval);
    if (!context.json && text(job, "state") == "CHECKED") std::puts(text(job, "note").c_str());
  }
  const bool is_due = time_from(text(job, "pay_at")).value_or(0) <= wall_time();
  if (o.watch || (o.approve && !o.no_wait && is_due && !ended(job)))
    job = watch(context, client, std::move(job), o.watch);
  if (!o.out.empty()) write_result(client, job, o.out);
  const auto state = text(job, "state");
  if (context.json) {
    std::puts(dumped(job).c_str());
  } else {
    print_problems(client, job);
    if (state == "DRAFT")
      tell(say_merchant("ctl_submit_next", text(job, "id")));
    else if (state == "CHECKED")
      tell(say_bulk("bulk_ctl_next", text(job, "id")));
    else if (state != "REFUSED")
      tell(say_bulk("bulk_ctl_result", grouped(number(job, "paid")), grouped(number(job, "failed")),
                    grouped(number(job, "in_doubt")), grouped(number(job, "not_sent")), state));
    if (job.value("had_left", json()).is_number())
      tell(say_bulk("bulk_ctl_stopped", grouped(number(job, "had_left")), grouped(number(job, "cancelled"))));
  }
  if (state == "REFUSED") return exit_data;
  return state == "CHECKED" || state == "DRAFT" ? (number(job, "wrong") > 0 ? exit_failed : exit_ok)
                                                : exit_code(job);
}

int list_files(const Context& context) {
  ApiClient client(context);
  print_list(context, all_pages(client, std::string(path) + "?limit=50", 50), say_ctl("ctl_none_yet"),
             {{"id", "id"},
              {heading("col_name"), "file_name"},
              {heading("col_status"), "state"},
              {right(heading("col_amount")), [](const json& job) { return sum_of(job, "needed"); }}});
  return exit_ok;
}

void add_correction_flags(CLI::App& c, BulkFlags& o) {
  c.add_option("--pay-at", o.pay_at, "Send no row before this day or time, in UTC");
  c.add_option("--set", o.set, "Correct a cell of a draft: --set 7 amount 150000")->allow_extra_args(false);
  c.add_option("--drop", o.drop, "Leave these rows of a draft out: --drop 9,12")
      ->delimiter(',')
      ->allow_extra_args(false);
}

void add_restore_flags(CLI::App& c, BulkFlags& o) {
  c.add_flag("--checked-unpaid", o.checked_unpaid, "Resume it although a lost file has paid the same rows");
}

void add_approval_flags(CLI::App& c, BulkFlags& o) {
  c.add_flag("--no-wait", o.no_wait, "Return once it is approved, without waiting for the payments");
  c.add_flag("--allow-repeat", o.allow_repeat, "Approve it although an approved file pays the same rows");
  c.add_option(
      "--allow-matches-up-to", o.allow_matches_up_to,
      "Approve it although single payments match its rows. Name the newest of them, as the refusal does");
}

void add_result_flags(CLI::App& c, BulkFlags& o) {
  c.add_flag("--watch", o.watch, "Show its progress until it has finished");
  c.add_option("--out", o.out, "Write the result: all rows in their order, as CSV");
}

void add_verbs_of_a_job(CLI::App& noun, Line& line, const std::shared_ptr<BulkFlags>& o) {
  const struct {
    const char *name, *what, *example = "";
    bool BulkFlags::*deed = nullptr;
    void (*add_flags)(CLI::App&, BulkFlags&) = nullptr;
  } verbs[] = {
      {"show", "Show a payroll, with the rows that have a problem", " --out result.csv"},
      {"set", "Correct a draft", " --set 7 amount 150000 --drop 9", nullptr, add_correction_flags},
      {"submit", "Ask for the approval of a draft", "", &BulkFlags::submit},
      {"approve", "Approve a payroll, and wait until it is paid", "", &BulkFlags::approve,
       add_approval_flags},
      {"pause", "Pause a payroll: send no further row until it is resumed", "", &BulkFlags::pause},
      {"resume", "Resume a paused payroll", "", &BulkFlags::resume, add_restore_flags},
      {"stop", "Stop a payroll for good, and cancel the rows that have not been sent", "", &BulkFlags::stop},
      {"rerun", "Make a new draft of the rows that are provably unpaid", "", &BulkFlags::rerun}};
  const auto is_job = [](const std::string& id) {
    return std::string(id.starts_with("blk_") ? "" : "begins with blk_. See: settlectl bulk list");
  };
  for (const auto& verb : verbs) {
    auto* c = command(noun, verb.name, verb.what,
                      std::string("  settlectl bulk ") + verb.name + " blk_01j9…" + verb.example + '\n');
    c->add_option("ID", o->file, "The file's id, blk_…")->required()->check(is_job);
    if (verb.add_flags) verb.add_flags(*c, *o);
    add_result_flags(*c, *o);
    run_with(c, line, o, [deed = verb.deed](const Context& context, BulkFlags& flags) {
      if (deed) flags.*deed = true;
      return bulk(context, flags);
    });
  }
}
}  // namespace

void add_bulk(CLI::App& app, Line& line) {
  const auto o = std::make_shared<BulkFlags>();
  auto* noun = command(app, "bulk", "Files of salaries or other payments");
  add_list(*noun, line, "List the payrolls and other files of payments",
           [&line] { return list_files(line.context); });
  auto* c = command(
      *noun, "send", "Upload a file, and have it checked",
      "  settlectl bulk send salaries.xlsx --account acc_01j9…\n\n"
      "The file is checked first, and all errors of all rows are shown. Nothing is paid before a\n"
      "person has approved it. It is .xlsx, CSV or pain.001, with at most 250,000 rows and 128 MiB. Its\n"
      "titles are English or French: msisdn, amount, id_type, currency, reference, purpose, name.\n");
  c->add_option("FILE", o->file, "The payroll, as .xlsx, CSV or pain.001")->required();
  c->add_option("--account", o->account, "The account that pays: acc_…, or the number of its wallet");
  c->add_option("--policy", o->policy, "If a row cannot be paid: continue, stop_on_error or all_or_nothing");
  c->add_option("--country", o->country, "The country code of numbers that have none, such as 221");
  c->add_option("--pay-to", o->pay_to, "Which one is paid in a row that has both: msisdn or bank_account");
  c->add_option("--replaces", o->replaces, "The file that this one corrects: blk_…. It is stopped");
  c->add_flag("--draft", o->draft, "Keep it as a draft, which cannot be approved until you submit it");
  c->add_flag("--approve", o->approve, "Approve it at once, and wait for the end");
  for (const auto add_flags : {add_correction_flags, add_approval_flags, add_result_flags}) add_flags(*c, *o);
  add_reading_flags(*c, o->reading, false);
  run_with(c, line, o, bulk);
  add_verbs_of_a_job(*noun, line, o);
}
}  // namespace settled::ctl
