// settlectl statement: brings the files of banks to the server, and shows what it has.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/statements/sheet_terminal.hpp"
#include "apps/settlectl/statements/statement_commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "formats/statements/statement_file.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/catalogue/titles.hpp"
#include "text/json/json_value.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <ctime>
#include <filesystem>

namespace settled::ctl {
namespace {
constexpr const char* files_path = "/api/v1/bank-statements";

struct FileFlags {
  std::string file, id, account, mapping, save_mapping, date, reason;
  SheetFlags sheet;
  bool read_by_bank = false;
};

std::string path_of_file(const FileFlags& o) { return std::string(files_path) + '/' + percent_encoded(o.id); }

void print_statements_of(const json& file) {
  const auto sum = [](const json& one, const char* amount, const char* count) {
    return grouped(text(one, amount)) + (one.contains(count) ? " (" + grouped(text(one, count)) + ')' : "");
  };
  print_table(file.at("statements"), {{say_proof("col_our_account"), "our_account"},
                                      {"format", "format"},
                                      {say_proof("col_number"), "number"},
                                      {say_proof("item_date"), "closing_date"},
                                      {right(say_proof("col_opening")), "opening", figure},
                                      {right(say_proof("col_lines")), "entry_count", figure},
                                      {right(say_proof("col_closing")), "closing", figure},
                                      {heading("col_currency"), "currency"},
                                      {right(say_statement("head_credits")),
                                       [&](const json& one) { return sum(one, "credits", "credit_count"); }},
                                      {right(say_statement("head_debits")),
                                       [&](const json& one) { return sum(one, "debits", "debit_count"); }}});
  for (const json& one : file.at("statements"))
    for (const json& problem : one.at("problems")) {
      const auto tag = text(problem, "tag"), message = text(problem, "message");
      const auto place = text(problem, "line") + (tag.empty() ? "" : " (" + tag + ')');
      print_line(text(problem, "severity") == "error" ? say_statement("error_in_line", place, message)
                                                      : say_statement("warning_in_line", place, message));
    }
}

Text standing_in_words(const json& file) {
  const auto id = text(file, "id"), standing = text(file, "standing");
  if (standing == "evidence") return say_proof("file_is_evidence");
  if (standing == "withdrawn") return say_proof("file_is_withdrawn");
  return standing == "faulty" ? say_proof("file_is_faulty", id) : say_proof("file_is_unconfirmed", id);
}

void print_first_lines(ApiClient& client, const json& file) {
  const auto page =
      fetch(client, std::string(files_path) + '/' + text(file, "id") + "/transactions?limit=10");
  print_table(page.at("data"),
              {{right(say_statement("head_file_line")), "line"},
               {say_statement("head_entry_date"),
                [](const json& line) {
                  return text(line, line.at("booking_date").is_null() ? "value_date" : "booking_date");
                }},
               {right(say_statement("head_entry_amount")), "amount", figure},
               {heading("col_state"), "status"},
               {say_statement("head_counterparty"),
                [](const json& line) { return text(line.at("counterparty"), "name"); }},
               {say_statement("head_entry_text"), "text"}});
}

int show_file(const Context& context, ApiClient& client, const json& file) {
  const bool is_partly_faulty = text(file, "standing") == "unconfirmed" && file.value("errors", 0) > 0;
  const int code = text(file, "standing") == "faulty" || is_partly_faulty ? exit_failed : exit_ok;
  if (context.json) {
    std::puts(dumped(file).c_str());
    return code;
  }
  if (file.value("duplicate", false)) print(say_proof("file_known", moment(file, "imported_at")));
  print(say_proof("file_counts", text(file, "id"), text(file, "file_name"),
                  grouped(text(file, "statement_count")), grouped(text(file, "lines")),
                  grouped(text(file, "repeated"))));
  if (!text(file, "replaces").empty()) print(say_proof("file_replaces", text(file, "replaces")));
  print_statements_of(file);
  if (!file.at("columns").empty()) {
    print_reading(sheet_reading_from(json_value_from(dumped(file)).value_or(JsonValue{})));
    print_first_lines(client, file);
    if (text(file, "standing") == "unconfirmed" || code != exit_ok) print(say_proof("correct_reading"));
  }
  if (is_partly_faulty) print(say_proof("file_is_partly_faulty"));
  print(standing_in_words(file));
  print_reports(file.value("reports", json::array()));
  return code;
}

/// Keeps the choices of this reading, so that the next file of this bank with these titles needs no flags.
void save_mapping(const Context& context, ApiClient& client, const FileFlags& o, const json& file) {
  if (file.at("columns").empty()) throw Stop(exit_usage, say_proof("no_columns_to_save"));
  json value = file.at("mapping");
  value.erase("rows");
  const auto story =
      parsed(client.send("PUT", "/api/v1/records/statement_mapping/" + percent_encoded(o.save_mapping),
                         dumped({{"value", value}})),
             client.url());
  if (context.json) return;
  if (story.at("proposal").is_null())
    print(say_proof("mapping_saved", o.save_mapping));
  else
    print_proposal(story);
}

int import_file(const Context& context, const FileFlags& o) {
  const auto content = open_input(o.file, StatementLimits().file_bytes_max);
  const auto choices = mapping_of(o.sheet);
  auto query = filter("file_name", std::filesystem::path(o.file).filename().string()) +
               filter("account", o.account) + filter("mapping", o.mapping) +
               filter("read_by_bank", o.read_by_bank ? "true" : "");
  for (const auto name : mapping_choices()) query += filter(std::string(name), choice_of(choices, name));
  for (const auto& [field, title] : choices.table.columns) query += filter(field + "_column", title);
  ApiClient client(context);
  client.wait_long();
  const auto file = parsed(send_file(context, client, files_path, query, content), client.url());
  const int code = show_file(context, client, file);
  if (!o.save_mapping.empty()) save_mapping(context, client, o, file);
  return code;
}

int fetch_file(const Context& context, const FileFlags& o) {
  const auto yesterday =
      rfc3339(Micros{std::time(nullptr)} * one_second - one_day).substr(0, std::size("2026-11-20") - 1);
  ApiClient client(context);
  client.wait_long();
  const json body{{"account", o.account}, {"date", o.date.empty() ? yesterday : o.date}};
  return show_file(context, client,
                   parsed(client.post(std::string(files_path) + "/fetch", dumped(body)), client.url()));
}

int list_files(const Context& context, const FileFlags& o) {
  constexpr std::size_t files_max = 200;
  ApiClient client(context);
  const auto files =
      all_pages(client, std::string(files_path) + "?limit=50" + filter("account", o.account), files_max);
  print_list(context, files, say_proof("no_files"),
             {{say_proof("col_file"), "id"},
              {heading("col_name"), "file_name"},
              {heading("col_state"), "standing"},
              {right(say_proof("col_lines")), "lines", figure},
              {right(say_proof("col_errors")), "errors"},
              {heading("col_at"), "imported_at", moment},
              {heading("col_by"), "imported_by"}});
  return exit_ok;
}

int show_one_file(const Context& context, const FileFlags& o) {
  ApiClient client(context);
  return show_file(context, client, fetch(client, path_of_file(o)));
}

int propose(const Context& context, const FileFlags& o, const char* step) {
  ApiClient client(context);
  const auto story =
      parsed(client.post(path_of_file(o) + step, dumped({{"reason", o.reason}})), client.url());
  if (context.json)
    std::puts(dumped(story).c_str());
  else
    print_proposal(story);
  return exit_ok;
}

int accept_file(const Context& context, const FileFlags& o) { return propose(context, o, "/accept"); }
int retract_file(const Context& context, const FileFlags& o) { return propose(context, o, "/retract"); }

int withdraw_file(const Context& context, const FileFlags& o) {
  ApiClient client(context);
  client.wait_long();
  return show_file(context, client, parsed(client.post(path_of_file(o) + "/withdraw", "{}"), client.url()));
}

int write_bytes(const Context& context, const FileFlags& o) {
  ApiClient client(context);
  const std::size_t size = fetch(client, path_of_file(o)).at("size");
  for (std::size_t at = 0; at < size;) {
    const auto piece = client.get(path_of_file(o) + "/file?offset=" + std::to_string(at));
    require(piece, client.url());
    if (piece.body.empty() ||
        std::fwrite(piece.body.data(), 1, piece.body.size(), stdout) != piece.body.size())
      throw Stop(exit_cannot_write, say_proof("file_not_written"));
    at += piece.body.size();
  }
  return exit_ok;
}
}  // namespace

void add_statements(CLI::App& app, Line& line) {
  auto* statement = command(app, "statement", "Statements of banks and wallet operators");
  statement->require_subcommand(1)->fallthrough();
  add_statement_check(*statement, line);
  const auto o = std::make_shared<FileFlags>();
  const auto add = [&](const char* name, const char* what, const char* examples,
                       int (*run)(const Context&, const FileFlags&)) {
    auto* c = command(*statement, name, what, examples);
    c->callback([&line, o, run] { line.run = [&line, o, run] { return run(line.context, *o); }; });
    return c;
  };
  const auto with_id = [&o](CLI::App* c) {
    c->add_option("ID", o->id, "bst_…")->required();
    return c;
  };

  auto* import =
      add("import", "Import a file, and compare its accounts with the books",
          "  settlectl statement import statement.sta\n"
          "  settlectl statement import wave.xlsx --account acc_01j9… --save-mapping WAVE-SN\n\n"
          "The same file may be sent again. With other choices it is read anew, until it is evidence.\n"
          "Exit codes: 0 imported; 1 kept, but it has errors; 65 refused.\n",
          import_file);
  import
      ->add_option("FILE", o->file, "MT940, MT942, MT950, camt.052, .053, .054, CSV, .xlsx or a ZIP of them")
      ->required();
  import->add_option("--account", o->account, "Your account, acc_…, for a file that names none");
  import->add_option("--mapping", o->mapping,
                     "How a sheet is read (default: the mapping of the account's bank)");
  import->add_option("--save-mapping", o->save_mapping,
                     "Keep the columns and choices under this name: the bank's BIC or code");
  import->add_flag("--read-by-bank", o->read_by_bank, "The bank of --account reads the file for us");
  add_sheet_flags(*import, o->sheet);

  auto* from_bank = add("fetch", "Fetch a day's statement from the bank; it is accepted without approval",
                        "  settlectl statement fetch acc_01j9… --date 2026-11-20\n", fetch_file);
  from_bank->add_option("ACCOUNT", o->account, "Your account at the bank, acc_…")->required();
  from_bank->add_option("--date", o->date, "The statement's day (default: yesterday)");
  add("list", "List the last 200 statement files", "  settlectl statement list --account acc_01j9…\n",
      list_files)
      ->add_option("--account", o->account, "Only with statements of this account");
  with_id(add("show", "Show a file with its statements and their problems",
              "  settlectl statement show bst_01j9…\n", show_one_file));
  with_id(add("accept", "Accept an uploaded statement as genuine; needs dual approval",
              "  settlectl statement accept bst_01j9… --reason 'the same as in the portal of the bank'\n",
              accept_file))
      ->add_option("--reason", o->reason, "Why, for the audit log; 1 to 500 characters")
      ->required();
  with_id(add("retract", "Take back an accepted statement; needs dual approval",
              "  settlectl statement retract bst_01j9… --reason 'its debits were read as credits'\n\n"
              "What was booked because of it becomes breaks, until the right reading is accepted.\n",
              retract_file))
      ->add_option("--reason", o->reason, "Why, for the audit log; 1 to 500 characters")
      ->required();
  with_id(add("withdraw", "Take back an uploaded statement that is not accepted yet",
              "  settlectl statement withdraw bst_01j9…\n", withdraw_file));
  with_id(add("file", "Write the original statement file to standard output",
              "  settlectl statement file bst_01j9… > statement.sta\n", write_bytes));
}

}  // namespace settled::ctl
