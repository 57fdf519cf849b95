// settlectl bank directory load, show, find.
#include "apps/settlectl/setup/directory.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/input_file.hpp"
#include "apps/settlectl/terminal.hpp"
#include "formats/directory_sheet.hpp"
#include "text/catalogue/beneficiaries.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct DirectoryFlags {
  std::string country, file, reason;
  std::vector<std::string> number;  // people write it in groups
  ReadingFlags reading;
};

Text with_remedy(const Refusal& why) {
  return why.allowed.empty() ? why.detail : say_beneficiary("with_remedy", why.detail, why.allowed);
}

std::string country_in(const DirectoryFlags& o) {
  auto country = compact_number(o.country);
  if (const auto wrong = check_country_code(country)) throw Stop(exit_usage, with_remedy(*wrong));
  return country;
}

BankDirectory fetch_directory(const Context& context, const std::string& country) {
  ApiClient client(context);
  const auto value = json_value_from(dumped(fetch(client, "/api/v1/bank-directory/" + country)));
  std::vector<Refusal> checked_by_server;
  return {country, value.value_or(JsonValue{}), checked_by_server};
}

void load_directory(const Context& context, const DirectoryFlags& o) {
  const auto country = country_in(o);
  const auto sheet = read_directory(open_input(o.file), choices_of(o.reading, directory_form()), country);
  if (!sheet) refuse_file(o.file, sheet.refusal());
  std::string wrong;
  for (const auto& [row, why] : sheet->wrong_rows)
    wrong += "\n  " + in_own(say_ctl("ctl_row", row, with_remedy(why)));
  if (!wrong.empty()) throw Stop(exit_data, say_ctl("ctl_file_refused", o.file, wrong));
  if (sheet->without_bic > 0) print_err(say_beneficiary("rows_without_bic", sheet->without_bic));

  json body{{"value", json::parse(sheet->directory.json())}};
  if (!o.reason.empty()) body["reason"] = o.reason;
  ApiClient client(context);
  const auto story =
      parsed(client.send("PUT", "/api/v1/records/bank_directory/" + country, dumped(body)), client.url());
  if (context.json) return print(verbatim(dumped(story)));
  if (story.at("proposal").is_null()) return print(say_beneficiary("directory_unchanged"));
  print_proposal(story);
}

void show_directory(const Context& context, const DirectoryFlags& o) {
  const auto directory = fetch_directory(context, country_in(o));
  if (context.json) return print(verbatim(directory.json()));
  if (directory.banks().empty()) return print(say_beneficiary("no_directory", country_in(o)));
  Table table({"code", "BIC", heading("col_name")});
  for (const auto& [code, bank] : directory.banks()) table.add({code, bank.bic, bank.name});
  table.print();
}

void find_in_directory(const Context& context, const DirectoryFlags& o) {
  std::string number;
  for (const std::string& group : o.number) number += compact_number(group);
  const auto iban = iban_from(number);
  if (!iban && (o.country.empty() || looks_like_iban(number)))
    throw Stop(exit_data, with_remedy(iban.refusal()));
  const auto bank = iban ? fetch_directory(context, iban->country()).bank_of(iban->from_bank_code())
                         : fetch_directory(context, country_in(o)).bank_of(number);
  if (!bank) throw Stop(exit_failed, with_remedy(bank.refusal()));
  const json found{{"iban", iban ? json(iban->text) : json()},
                   {"code", bank->code},
                   {"bic", bank->bic},
                   {"name", bank->name}};
  Table table({"IBAN", "code", "BIC", heading("col_name")});
  table.add({text(found, "iban"), bank->code, bank->bic, bank->name});
  if (context.json) return print(verbatim(dumped(found)));
  table.print();
}
}  // namespace

Directories directories_of(const Context& context) {
  return [&context, known = std::make_shared<std::map<std::string, BankDirectory>>()](
             const std::string& country) -> const BankDirectory& {
    if (!known->contains(country)) known->emplace(country, fetch_directory(context, country));
    return known->at(country);
  };
}

void add_directory(CLI::App& app, Line& line) {
  const auto o = std::make_shared<DirectoryFlags>();
  auto* directory =
      command(app, "bank directory", "The directory in which an IBAN or a clearing number finds its bank",
              "  settlectl bank directory show SN\n");
  directory->require_subcommand(1);
  const auto add = [&](const char* name, const char* what, const char* example, auto run) {
    return command(*directory, name, what, example)->callback([&line, o, run] {
      line.run = [&line, o, run] {
        run(line.context, *o);
        return exit_ok;
      };
    });
  };

  auto* load =
      add("load", "Load a country's directory of banks, which replaces the old one; needs dual approval",
          "  settlectl bank directory load SN banks.xlsx\n", load_directory);
  load->add_option("COUNTRY", o->country, "The country's two letters, such as SN")->required();
  load->add_option("FILE", o->file, "CSV or .xlsx, with the columns code, bic and name")->required();
  load->add_option("--sheet", o->reading.sheet, "The sheet of a workbook");
  load->add_option("--column", o->reading.columns, "The column of a field, by its title or letter: code=B")
      ->type_name("FIELD=TITLE")
      ->allow_extra_args(false);
  load->add_option("--reason", o->reason, "Why, for the approver and the audit log");

  add("show", "List the banks in a country's directory", "  settlectl bank directory show SN\n",
      show_directory)
      ->add_option("COUNTRY", o->country, "The country's two letters, such as SN")
      ->required();

  auto* find = add("find", "Check an account number, and name its bank",
                   "  settlectl bank directory find SN010 01520 000485000030 35\n", find_in_directory);
  find->add_option("NUMBER", o->number, "An IBAN, an account number of the UEMOA, or a clearing number")
      ->required();
  find->add_option("--country", o->country, "The country of a clearing number");
}
}  // namespace settled::ctl
