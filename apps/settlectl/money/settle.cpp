// settlectl settlement send FILE.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/money/settle_rows.hpp"
#include "apps/settlectl/money/settle_run.hpp"
#include "apps/settlectl/setup/directory.hpp"
#include "apps/settlectl/terminal.hpp"
#include "formats/orders/order_sheet.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/titles.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <map>
#include <vector>

namespace settled::ctl {
namespace {
SettleRun* running = nullptr;
void on_interrupt(int) {
  if (running) running->stop();
}

/// The first Ctrl-C ends the run in an orderly way. A second one ends the program at once.
class Interruptible {
 public:
  explicit Interruptible(SettleRun& run) {
    running = &run;
    struct sigaction action {};
    action.sa_handler = on_interrupt;
    action.sa_flags = static_cast<int>(SA_RESETHAND);
    sigaction(SIGINT, &action, &before_);
  }
  ~Interruptible() {
    sigaction(SIGINT, &before_, nullptr);
    running = nullptr;
  }
  Interruptible(const Interruptible&) = delete;
  Interruptible& operator=(const Interruptible&) = delete;

 private:
  struct sigaction before_ {};
};

struct Counts {
  std::size_t completed = 0, failed = 0, refused = 0, duplicate = 0, pending = 0, unknown = 0;
};

Counts finish(std::vector<Row>& rows) {
  Counts counts;
  for (auto& row : rows) {
    if (row.status.empty()) {
      row.status = "UNKNOWN";
      row.code = "no_answer";
      row.detail = in_own(say_ctl("ctl_row_no_answer"));
    }
    if (row.duplicate_of != 0) {
      const auto& first = rows[row.duplicate_of - 1];
      row.id = first.id;
      row.bank_reference = first.bank_reference;
    }
    if (row.status == "COMPLETED")
      ++counts.completed;
    else if (row.status == "FAILED" || row.status == "ROLLED_BACK")
      ++counts.failed;
    else if (row.status == "REFUSED")
      ++counts.refused;
    else if (row.status == "DUPLICATE")
      ++counts.duplicate;
    else if (row.status == "UNKNOWN")
      ++counts.unknown;
    else
      ++counts.pending;
  }
  return counts;
}

void print_reasons(const std::vector<Row>& rows) {
  std::map<std::string, std::pair<std::size_t, const Row*>> by_code;
  for (const auto& row : rows)
    if (row.failed()) {
      auto& [n, example] = by_code[row.code];
      if (n++ == 0) example = &row;
    }
  if (by_code.empty()) return;
  Table table({right(heading("col_rows")), "code", heading("col_first"), heading("col_reason")});
  for (const auto& [code, entry] : by_code)
    table.add({std::to_string(entry.first), code, in_own(say_ctl("ctl_row_number", entry.second->number)),
               entry.second->detail});
  table.print();
}

int exit_code(const Counts& counts, bool wait) {
  if (counts.unknown > 0) return exit_pending;
  if (counts.pending > 0 && wait) return exit_pending;
  return counts.failed + counts.refused > 0 ? exit_failed : exit_ok;
}
}  // namespace

namespace {
/// Shows what the file has before anything is sent: how many payments, how much money, and which rows are
/// wrong.
void print_preview(const OrderFile& file) {
  const auto own = own_lang();
  std::map<std::string, std::int64_t> sums;
  std::vector<const Row*> wrong;
  std::size_t payments = 0, repeated = 0;
  for (const Row& row : file.rows) {
    if (row.failed()) wrong.push_back(&row);
    if (row.duplicate_of != 0) ++repeated;
    if (row.key.empty()) continue;
    ++payments;
    auto& sum = sums[std::string(row.amount.currency.code())];
    if (__builtin_add_overflow(sum, row.amount.minor, &sum))
      throw Stop(exit_data, say_account("this_balance_too_large").in(own));
  }
  std::string amounts;
  for (const auto& [code, minor] : sums)
    amounts += (amounts.empty() ? "" : " + ") + format_for_people(minor, *currency_from(code));
  const auto number = [](std::size_t value) { return grouped(static_cast<long long>(value)); };
  const auto tell = [&](const Text& text, std::size_t indent = 2) {
    for (const auto& line : broken(text.in(own), indent)) std::fprintf(stderr, "%s\n", line.c_str());
  };
  if (!wrong.empty()) tell(say_ctl("ctl_wrong_rows", number(wrong.size())));
  constexpr std::size_t shown_max = 50;
  for (std::size_t i = 0; i < std::min(wrong.size(), shown_max); ++i)
    tell(say_ctl("ctl_row", wrong[i]->number, wrong[i]->detail), 4);
  if (wrong.size() > shown_max) tell(say_ctl("ctl_more_rows", number(wrong.size() - shown_max)));
  if (repeated > 0) tell(say_ctl("ctl_repeated_rows", number(repeated)));
  tell(say_ctl("ctl_preview", number(payments), amounts.empty() ? "0" : amounts));
}
}  // namespace

int settle(const Context& context, const SettleOptions& options) {
  auto file = read_order_file(options.file, choices_of(options.reading, order_form()), options.ignore_totals,
                              directories_of(context));
  for (const auto& warning : file.warnings) print_err(say_ctl("ctl_warning", warning));
  const bool asks = is_terminal(0) && !options.yes;
  if (options.dry_run || asks) print_preview(file);
  const auto wrong =
      std::any_of(file.rows.begin(), file.rows.end(), [](const Row& row) { return row.failed(); });
  if (options.dry_run) {
    print_err(say_ctl("ctl_dry_run"));
    return wrong ? exit_failed : exit_ok;
  }
  if (asks && !confirmed(say_ctl("ctl_send_these"), verbatim("--yes"))) return exit_failed;
  return send_rows(context, std::move(file), options);
}

int send_rows(const Context& context, OrderFile file, const SettleOptions& options) {
  ResultFile result_file(!options.out.empty()
                             ? options.out
                             : std::filesystem::path(options.file).stem().string() + ".result.csv",
                         options.file);
  const auto& out = result_file.path();
  SettleRun run(context, {options.batch, options.connections, !options.no_wait}, file.rows);
  {
    const Interruptible interruptible(run);
    run.run();
  }
  const auto counts = finish(file.rows);
  result_file.write(file.rows);
  const int code = run.refused() ? run.refused()->code : exit_code(counts, !options.no_wait);
  if (context.json) {
    const nlohmann::json result{{"file", options.file},
                                {"format", file.format},
                                {"rows", file.rows.size()},
                                {"completed", counts.completed},
                                {"failed", counts.failed},
                                {"refused", counts.refused},
                                {"duplicate", counts.duplicate},
                                {"pending", counts.pending},
                                {"unknown", counts.unknown},
                                {"warnings", file.warnings},
                                {"result", out},
                                {"exit", code}};
    std::puts(result.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
  } else {
    const auto n = [](std::size_t value) { return grouped(static_cast<long long>(value)); };
    auto summary = in_own(
        say_ctl("ctl_file_summary", options.file, file.format,
                file.rows.size() == 1 ? say_file("one_order") : say_file("some_orders", n(file.rows.size())),
                n(counts.completed), n(counts.failed), n(counts.refused), n(counts.duplicate)));
    if (counts.pending > 0) summary += " · " + in_own(say_ctl("ctl_rows_pending", n(counts.pending)));
    if (counts.unknown > 0) summary += " · " + in_own(say_ctl("ctl_rows_unanswered", n(counts.unknown)));
    std::puts(summary.c_str());
    print_reasons(file.rows);
    print(say_ctl("ctl_result_file", out));
  }
  if (run.refused()) std::fprintf(stderr, "%s\n", run.refused()->what());
  if (code == exit_pending) print_err(say_ctl("ctl_not_finished"));
  return code;
}
}  // namespace settled::ctl
