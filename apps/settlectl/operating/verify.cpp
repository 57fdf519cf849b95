// settlectl verify: runs the checks of storage/check/verify.hpp and prints the result.
#include "storage/check/verify.hpp"

#include "apps/settlectl/client/api_client.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "config/config.hpp"
#include "formats/sheets/csv.hpp"
#include "storage/pg/pg_connect.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <sstream>

namespace settled::ctl {
namespace {
using nlohmann::json;

/// Reads a sandbox bank's log page by page. Each call continues after the last line of the call before.
class SandboxLog {
 public:
  SandboxLog(const Context& context, std::string url) : context_(context), url_(std::move(url)) {}

  std::vector<BankEffect> read() {
    constexpr std::int64_t page = 5'000;
    std::vector<BankEffect> effects;
    for (;;) {
      const auto answer = call_url(
          context_, url_, "/sandbox/log?after=" + std::to_string(last_) + "&limit=" + std::to_string(page));
      if (!answer.ok())
        throw Stop(exit_away, say_ctl("ctl_log_unreadable", url_,
                                      answer.status == 0 ? answer.error : std::to_string(answer.status)));
      const auto before = last_;
      std::int64_t lines = 0;
      for (std::size_t at = 0; at < answer.body.size();) {
        const auto end = std::min(answer.body.find('\n', at), answer.body.size());
        if (end > at) {
          take(answer.body.substr(at, end - at), effects);
          ++lines;
        }
        at = end + 1;
      }
      if (lines == 0) return effects;
      if (last_ <= before) throw Stop(exit_data, say_ctl("ctl_log_stuck", before));
    }
  }

 private:
  void take(const std::string& text, std::vector<BankEffect>& effects) {
    const auto line = json::parse(text, nullptr, false);
    try {
      last_ = std::max(last_, line.at("n").get<std::int64_t>());
      // A line that moved no money, such as an inquiry or a refused request, may have no order.
      if (!line.at("effect").get<bool>()) return;
      effects.push_back({line.at("e2e").get<std::string>(), line.at("amount").get<std::int64_t>(),
                         line.at("ccy").get<std::string>(), line.at("creditor").get<std::string>()});
    } catch (const json::exception&) {
      throw Stop(exit_data, say_ctl("ctl_log_bad_line", last_, text.substr(0, 120)));
    }
  }
  const Context& context_;
  std::string url_;
  std::int64_t last_ = 0;
};

/// Reads one id per line, or the column `id` of a result file of `settlectl settlement send`.
std::vector<std::string> read_acknowledged(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in) throw Stop(exit_data, say_ctl("ctl_unreadable", path));
  // A spreadsheet may have saved the result with another delimiter.
  const std::string text{std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
  const auto sign = text.find_first_of(",;\t");
  std::istringstream lines(text);
  CsvReader csv(lines, {}, sign == text.npos ? ',' : text[sign]);
  std::vector<std::string> ids;
  std::size_t column = 0;
  bool first = true;
  while (auto row = csv.next()) {
    if (!row->problem.empty())
      throw Stop(exit_data, say_ctl("ctl_file_row", path, row->number, row->problem));
    if (first) {
      first = false;
      const auto id = std::find(row->fields.begin(), row->fields.end(), "id");
      if (id != row->fields.end()) {
        column = static_cast<std::size_t>(id - row->fields.begin());
        continue;
      }
    }
    if (column < row->fields.size() && !row->fields[column].empty()) ids.push_back(row->fields[column]);
  }
  return ids;
}

/// The logs that we can read. If several connectors use the same bank, its log is read once. `private_one`:
/// this sandbox belongs to the running settled, which has a connector to each of its institutions.
std::vector<VerifyInput::BankLog> bank_logs(const Context& context, const std::string& sandbox,
                                            bool private_one, const std::vector<std::string>& more) {
  std::map<std::string, std::string> url_of;  // by connector
  if (!sandbox.empty() && sandbox != "none") url_of["sandbox"] = sandbox;
  if (private_one)
    for (const auto name : sandbox_connector_names) url_of[std::string(name)] = sandbox;
  std::set<std::string> given;
  for (const auto& option : more) {
    const auto equals = option.find('=');
    if (equals == 0 || equals == std::string::npos || equals + 1 == option.size())
      throw Stop(exit_usage, say_ctl("ctl_bank_log_form", option));
    const auto connector = option.substr(0, equals);
    if (!given.insert(connector).second) throw Stop(exit_usage, say_ctl("ctl_bank_log_twice", connector));
    url_of[connector] = option.substr(equals + 1);
  }
  std::map<std::string, VerifyInput::BankLog> by_url;
  for (const auto& [connector, url] : url_of) {
    auto& log = by_url[url];
    log.connectors.insert(connector);
    if (!log.new_effects)
      log.new_effects = [reader = std::make_shared<SandboxLog>(context, url)] { return reader->read(); };
  }
  std::vector<VerifyInput::BankLog> logs;
  logs.reserve(by_url.size());
  for (auto& [url, log] : by_url) logs.push_back(std::move(log));
  return logs;
}

std::string sums_of(const Verdict& v) {
  std::string out;
  for (const auto& sum : v.sums)
    out += (out.empty() ? "" : ", ") + grouped(sum.minor_units) + ' ' + sum.currency;
  return out.empty() ? "0" : out;
}

std::int64_t completed(const Verdict& v) {
  const auto at = v.settlements.find("COMPLETED");
  return at == v.settlements.end() ? 0 : at->second;
}

bool events_broken(const Verdict& v) {
  return std::any_of(v.wrong_by_check.begin(), v.wrong_by_check.end(),
                     [](const auto& entry) { return entry.second > 0 && entry.first.starts_with("event "); });
}

/// "not compared: 514 via DAKAR (no log), 400 of them COMPLETED"
void print_not_compared(const std::map<std::string, Verdict::Bank::NotCompared>& by_connector) {
  for (const auto& [connector, those] : by_connector) {
    const auto count = grouped(those.payments);
    print(those.completed == those.payments
              ? say_ctl("ctl_no_log", count, connector)
              : say_ctl("ctl_no_log_some_completed", count, connector, grouped(those.completed)),
          Colour::yellow);
  }
}

void print_numbers(const Verdict& v) {
  const auto n = [](std::int64_t value) { return grouped(static_cast<long long>(value)); };
  const auto same = [](std::int64_t a, std::int64_t b) { return a == b ? " = " : " ≠ "; };
  std::string line;
  const auto term = [&](const char* sign, const Text& words) { line += sign + in_own(words); };
  if (v.acknowledged) {
    term("", say_ctl("ctl_term_acknowledged", n(*v.acknowledged)));
    term(same(*v.acknowledged, *v.acknowledged_recorded),
         say_ctl("ctl_term_recorded", n(*v.acknowledged_recorded)));
  } else {
    term("", say_ctl("ctl_term_recorded", n(v.recorded)));
  }
  if (v.bank) {
    const auto told = v.bank->executed_told_open + v.bank->executed_told_closed;
    const auto known = v.bank->executed_completed + v.bank->executed_open + told;
    std::int64_t not_compared = 0;
    for (const auto& [connector, those] : v.bank->not_compared) not_compared += those.completed;
    const auto explained = v.bank->executed_completed + v.bank->completed_here + not_compared;
    term(" · ", say_ctl("ctl_term_executed", n(v.bank->effects)));
    if (v.bank->completed_here > 0) term(" + ", say_ctl("ctl_term_here", n(v.bank->completed_here)));
    if (not_compared > 0) term(" + ", say_ctl("ctl_term_not_compared", n(not_compared)));
    term(v.bank->effects == known && explained == completed(v) ? " = " : " ≠ ",
         say_ctl("ctl_term_completed", n(completed(v))));
    if (v.bank->executed_open > 0) term(" + ", say_ctl("ctl_term_pending", n(v.bank->executed_open)));
    // Executed by the bank, but ended unpaid here, so our ledger has no entries for it.
    if (const auto open = v.bank->executed_told_open; open > 0)
      term(" + ", open == 1 ? say_ctl("ctl_term_open_break") : say_ctl("ctl_term_open_breaks", n(open)));
    if (const auto closed = v.bank->executed_told_closed; closed > 0)
      term(" + ",
           closed == 1 ? say_ctl("ctl_term_closed_break") : say_ctl("ctl_term_closed_breaks", n(closed)));
  } else {
    term(" · ", say_ctl("ctl_term_not_asked", n(completed(v))));
  }
  term(" · ", say_ctl("ctl_term_sum", sums_of(v)));
  term(" · ", say_ctl("ctl_term_orphans", n(v.orphan_holds)));
  term(" · ", events_broken(v) ? say_ctl("ctl_term_events_broken", n(v.events))
                               : say_ctl("ctl_term_events", n(v.events)));
  std::puts(line.c_str());
  std::string by_status;
  for (const auto& [status, count] : v.settlements)
    by_status += (by_status.empty() ? "" : " ") + n(count) + ' ' + status;
  print(say_ctl("ctl_books_size", n(v.accounts), n(v.wallets), n(v.entries), n(v.journals), n(v.open_holds),
                by_status.empty() ? say_ctl("ctl_none") : verbatim(by_status)),
        Colour::dim);
  if (v.archived > 0) print(say_history("verified_without_archive", n(v.archived)), Colour::dim);
  if (v.bank) print_not_compared(v.bank->not_compared);
}

void print_findings(const Verdict& v) {
  Table table({heading("col_check"), heading("col_subject"), heading("col_expected"), heading("col_found")});
  for (const auto& f : v.findings)
    table.add({coloured(f.check, Colour::red), f.subject, f.expected, f.found});
  table.print();
  if (v.wrong > static_cast<std::int64_t>(v.findings.size()))
    print(say_ctl("ctl_more_findings",
                  static_cast<long long>(v.wrong) - static_cast<long long>(v.findings.size())));
}

int exit_code_of(const Verdict& v) {
  if (!v.ok()) return exit_failed;
  return v.quarantine.empty() ? exit_ok : exit_pending;
}

json as_json(const Verdict& v) {
  json out{{"ok", exit_code_of(v) == exit_ok},
           {"quarantine", v.quarantine.empty() ? json() : json(v.quarantine)},
           {"wrong", v.wrong},
           {"accounts", v.accounts},
           {"wallets", v.wallets},
           {"entries", v.entries},
           {"journals", v.journals},
           {"events", v.events},
           {"recorded", v.recorded},
           {"archived", v.archived},
           {"settlements", v.settlements},
           {"open_holds", v.open_holds},
           {"orphan_holds", v.orphan_holds},
           {"wrong_by_check", v.wrong_by_check}};
  for (const auto& sum : v.sums) out["sums"][sum.currency] = sum.minor_units;
  if (v.acknowledged)
    out["acknowledged"] = {{"given", *v.acknowledged}, {"recorded", *v.acknowledged_recorded}};
  if (v.bank) {
    out["bank"] = {{"effects", v.bank->effects},
                   {"executed_completed", v.bank->executed_completed},
                   {"executed_open", v.bank->executed_open},
                   {"completed_here", v.bank->completed_here},
                   {"executed_told_open", v.bank->executed_told_open},
                   {"executed_told_closed", v.bank->executed_told_closed},
                   {"not_compared", json::object()}};
    for (const auto& [connector, those] : v.bank->not_compared)
      out["bank"]["not_compared"][connector] = {{"payments", those.payments}, {"completed", those.completed}};
  }
  out["findings"] = json::array();
  for (const auto& f : v.findings)
    out["findings"].push_back(
        {{"check", f.check}, {"subject", f.subject}, {"expected", f.expected}, {"found", f.found}});
  return out;
}
}  // namespace

int verify_books(const Context& context, const VerifyOptions& options) {
  const auto endpoint = read_endpoint(context).value_or(Endpoint{});
  VerifyInput input;
  input.also_replica = options.replica;
  input.database_url = options.database_url.empty() ? database_url_of(context) : options.database_url;
  if (input.database_url.empty()) throw Stop(exit_away, say_ctl("ctl_no_database", context.data_dir));
  if (options.database_url.empty()) input.anchor = SealAnchor::in(context.data_dir);
  // The sandbox of the data folder belongs only to the database of that folder.
  const bool private_one =
      options.sandbox.empty() && input.database_url == endpoint.database_url && !endpoint.sandbox.empty();
  input.bank_logs =
      bank_logs(context, private_one ? endpoint.sandbox : options.sandbox, private_one, options.bank_logs);
  if (!options.acknowledged.empty()) input.acknowledged = read_acknowledged(options.acknowledged);

  Verdict verdict;
  try {
    verdict = verify(input);
  } catch (const CannotVerify& e) {
    const std::string why = e.what();
    const bool no_password = why.find("no password supplied") != std::string::npos;
    throw Stop(exit_away, no_password ? say_ctl("ctl_no_password", why) : say_ctl("ctl_database_away", why));
  } catch (const WrongDatabaseUrl& e) {
    throw Stop(exit_config, e.what());
  } catch (const UnknownConnector& e) {
    throw Stop(exit_usage, e.what());
  }
  if (context.json) {
    std::puts(as_json(verdict).dump(-1, ' ', false, json::error_handler_t::replace).c_str());
    return exit_code_of(verdict);
  }
  print_numbers(verdict);
  if (!verdict.ok()) {
    print(say_ctl("ctl_findings", grouped(static_cast<long long>(verdict.wrong))), Colour::red);
    print_findings(verdict);
  }
  if (!verdict.quarantine.empty()) {
    print(say_ctl("ctl_cannot_tell"), Colour::yellow);
    print_line(verdict.quarantine);
    print_line(say_ctl("ctl_check_by_statement"));
  } else if (verdict.ok()) {
    print(say_ctl("ctl_verified"), Colour::green);
  }
  return exit_code_of(verdict);
}

void add_verify(CLI::App& app, Line& line) {
  const auto o = std::make_shared<VerifyOptions>();
  auto* c = command(
      app, "verify", "Check the books and compare them with the banks' own logs",
      "  settlectl verify\n"
      "  settlectl verify --acknowledged result.csv\n"
      "  settlectl verify --bank-log DAKAR=http://127.0.0.1:9100\n"
      "  settlectl verify --database-url postgresql:///settled --sandbox none --json\n\n"
      "Reads the database and the banks' logs, not the program: a database of your own can be checked\n"
      "while settled is down. Each payment is compared with the log of the bank that its connector leads\n"
      "to. Payments whose bank's log is not there are counted as not compared.\n");
  c->add_option("--database-url", o->database_url,
                "The database to check (default: the one in endpoint.json)");
  c->add_flag("--replica", o->replica, "The database may be a standby, which lacks the last commits")
      ->needs("--database-url");
  c->add_option("--sandbox", o->sandbox,
                "URL of the bank behind the connector \"sandbox\" (default: that of endpoint.json), or none");
  c->add_flag("--all")->description("Read the sealed periods too, which is the default");
  c->add_option("--bank-log", o->bank_logs,
                "A connector's name and the URL of the settled-sandbox that it leads to; once for each")
      ->type_name("CONNECTOR=URL")
      ->allow_extra_args(false);
  c->add_option("--acknowledged", o->acknowledged,
                "Ids that must be recorded: one per line, or a result file");
  run_with(c, line, o, verify_books);
}

}  // namespace settled::ctl
