#include "apps/settlectl/order_file.hpp"

#include "apps/settlectl/context.hpp"
#include "apps/settlectl/terminal.hpp"
#include "domain/order_fields.hpp"
#include "formats/csv.hpp"
#include "formats/order_csv.hpp"
#include "formats/pain001.hpp"
#include "text/catalogue_ctl.hpp"
#include "text/json_text.hpp"
#include "text/utf8.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <iterator>
#include <unordered_map>

namespace settled::ctl {
namespace {
using nlohmann::json;

/// What is wrong with a row: "amount: XOF has no decimals; got "1.5" (allowed: a whole number). currency: …"
std::string sentences(const OrderRow& row) {
  const auto lang = own_lang();
  std::string all;
  const auto add = [&](const Refusal& refusal) {
    if (!all.empty()) all += ' ';
    if (!refusal.field.empty()) all += refusal.field + ": ";
    all += refusal.detail.in(lang);
    if (!refusal.allowed.empty()) all += " (" + say_ctl("ctl_allowed", refusal.allowed).in(lang) + ')';
    all += '.';
  };
  add(*row.refusal);
  for (const Refusal& other : row.others) add(other);
  return all + ' ' + say_ctl("ctl_dry_run").in(lang);
}

std::optional<Refusal> check_metadata(const std::string& metadata) {
  if (metadata.empty()) return std::nullopt;
  if (json::parse(metadata, nullptr, false).is_object()) return std::nullopt;
  return Refusal{Errc::invalid_value, "metadata", say_ctl("ctl_metadata_no_object"),
                 verbatim("{\"key\":\"value\"}")};
}

/// Metadata is sent exactly as it was written. A JSON library would write it differently.
std::string body_of(const SettlementOrder& order, const std::string& key, bool past_goes_today) {
  std::string body = "{";
  append_json_member(body, "idempotency_key", key);
  for (const OrderField& field : order_fields()) {
    const auto value = field.text(order);
    if (value.empty()) continue;
    if (field.form == OrderField::Form::object || field.form == OrderField::Form::flag)
      append_json_name(body, field.name), body += value;
    else
      append_json_member(body, field.name, value);
  }
  if (past_goes_today) append_json_member(body, "past_date", "today");
  return body + '}';
}

class Rows {
 public:
  /// `past_goes_today`: a settlement date is the earliest day, and a date in the past means today.
  Rows(std::vector<Row>& rows, bool past_goes_today) : rows_(rows), past_goes_today_(past_goes_today) {}

  void add(OrderRow read) {
    Row row;
    row.number = read.number;
    row.obligation_id = read.obligation_id;
    if (!read.refusal) read.refusal = check_metadata(read.order.metadata);
    if (read.refusal) {
      refuse(row, to_string(read.refusal->code), sentences(read));
    } else {
      row.amount = read.order.amount;
      row.key = idempotency_key_of(read.order);
      row.body = body_of(read.order, row.key, past_goes_today_);
      tell_duplicate(row);
    }
    rows_.push_back(std::move(row));
  }

 private:
  static void refuse(Row& row, std::string_view code, std::string detail) {
    row.status = "REFUSED";
    row.code = code;
    row.detail = std::move(detail);
  }
  /// Duplicates are found here and not by the server, so that the first row of the file counts, whichever is
  /// sent first.
  void tell_duplicate(Row& row) {
    const auto [first, fresh] = first_.emplace(row.key, rows_.size());
    if (fresh) return;
    const auto& original = rows_[first->second];
    if (original.body == row.body) {
      row.duplicate_of = first->second + 1;
      row.status = "DUPLICATE";
      row.code = "duplicate";
      row.detail = in_own(say_ctl("ctl_same_as_row", original.number));
    } else {
      refuse(row, to_string(Errc::idempotency_mismatch),
             in_own(say_ctl("ctl_other_order_in_row", original.number)));
    }
    row.key.clear();
    row.body.clear();
  }
  std::vector<Row>& rows_;
  const bool past_goes_today_;
  std::unordered_map<std::string, std::size_t> first_;
};

std::string today_utc() {
  const std::chrono::year_month_day day{
      std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now())};
  std::array<char, 16> text{};
  std::snprintf(text.data(), text.size(), "%04d-%02u-%02u", static_cast<int>(day.year()),
                static_cast<unsigned>(day.month()), static_cast<unsigned>(day.day()));
  return text.data();
}

/// Older spreadsheets write Windows-1252. One line that is not UTF-8 shows it.
bool is_windows_text(std::ifstream& in) {
  std::size_t line = 0, windows = 0, utf8 = 0;
  for (std::string text; std::getline(in, text);) {
    ++line;
    if (!valid_utf8(text))
      windows = line;
    else if (std::any_of(text.begin(), text.end(),
                         [](char c) { return static_cast<unsigned char>(c) >= 0x80; }))
      utf8 = text.starts_with("\xEF\xBB\xBF") && line == 1 ? utf8 : line;
  }
  in.clear();
  in.seekg(0);
  if (windows > 0 && utf8 > 0) throw Stop(exit_data, say_ctl("ctl_two_encodings", utf8, windows));
  return windows > 0;
}

OrderFile read_csv(std::ifstream& in) {
  OrderFile file;
  file.format = "CSV";
  OrderCsvReader reader(in, {}, is_windows_text(in));
  if (reader.refusal())
    throw Stop(exit_data, reader.refusal()->detail.in(own_lang()) + ". " +
                              say_ctl("ctl_columns", reader.refusal()->allowed).in(own_lang()));
  Rows rows(file.rows, false);
  while (auto row = reader.next()) rows.add(std::move(*row));
  return file;
}

OrderFile read_xml(std::ifstream& in, bool ignore_totals) {
  const XmlLimits limits;
  std::string text;
  text.reserve(1 << 20);
  // One byte more than the limit is enough to refuse the file.
  for (auto it = std::istreambuf_iterator<char>(in);
       it != std::istreambuf_iterator<char>() && text.size() <= limits.bytes_max; ++it)
    text += *it;
  auto read = read_pain001(text, limits);
  if (!read) {
    const auto& why = read.refusal();
    throw Stop(exit_data, why.allowed.empty() ? say_ctl("ctl_xml_refused", why.detail)
                                              : say_ctl("ctl_xml_refused_allowed", why.detail, why.allowed));
  }
  // This can mean that transfers were lost or doubled on the way.
  if (!read->warnings.empty() && !ignore_totals) {
    std::string why;
    for (const auto& warning : read->warnings) why += warning + ".\n";
    throw Stop(exit_data, say_ctl("ctl_wrong_totals", why));
  }
  OrderFile file;
  file.format = read->version.empty() ? "pain.001" : read->version;
  file.warnings = read->warnings;
  // Banks take the requested execution date as the earliest one, so a date in the past means today. The date
  // itself is sent as the file has it. So the same file is the same request on every day.
  Rows rows(file.rows, true);
  const auto today = today_utc();
  std::size_t late = 0;
  for (auto& transfer : read->transfers) {
    if (const auto& date = transfer.row.order.settlement_date; !date.empty() && date < today) ++late;
    json metadata = json::object();
    const auto keep = [&](const char* name, const std::string& value) {
      if (!value.empty()) metadata[name] = value;
    };
    keep("debtor", transfer.debtor);
    keep("creditor", transfer.creditor);
    keep("creditor_account", transfer.creditor_account);
    keep("remittance", transfer.remittance);
    keep("message_id", read->message_id);
    keep("payment_information_id", transfer.payment_information_id);
    // A character reference in XML can name an invalid character. It is replaced.
    if (auto text_of = metadata.dump(-1, ' ', false, json::error_handler_t::replace);
        !metadata.empty() && text_of.size() <= 4096)
      transfer.row.order.metadata = std::move(text_of);
    rows.add(std::move(transfer.row));
  }
  if (late > 0)
    file.warnings.push_back(std::to_string(late) + (late == 1 ? " transfer asks" : " transfers ask") +
                            " for a day that is past: what was not sent before goes today, " + today + '.');
  return file;
}
}  // namespace

bool Row::settled() const { return failed() || status == "COMPLETED" || status == "DUPLICATE"; }

namespace {
/// Recognises UTF-16 by its byte order mark, or by the zero byte beside the first character.
bool is_utf16(std::ifstream& in) {
  const int first = in.get();
  const int second = in.get();
  in.clear();
  in.seekg(0);
  return (first == 0xFF && second == 0xFE) || (first == 0xFE && second == 0xFF) ||
         (first == 0) != (second == 0);
}
}  // namespace

OrderFile read_order_file(const std::string& path, bool ignore_totals) {
  std::error_code ignored;
  if (std::filesystem::is_directory(path, ignored)) throw Stop(exit_data, say_ctl("ctl_is_folder", path));
  std::ifstream in(path, std::ios::binary);
  if (!in) throw Stop(exit_data, say_ctl("ctl_orders_unreadable", path));
  if (is_utf16(in)) throw Stop(exit_data, say_ctl("ctl_utf16", path));
  // XML begins with '<', after blanks or a byte order mark.
  int c = in.get();
  while (c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == 0xEF || c == 0xBB || c == 0xBF) c = in.get();
  in.clear();
  in.seekg(0);
  if (!in) throw Stop(exit_data, say_ctl("ctl_read_once", path));
  auto file = c == '<' ? read_xml(in, ignore_totals) : read_csv(in);
  if (file.rows.empty()) throw Stop(exit_data, say_ctl("ctl_no_orders", path));
  return file;
}

ResultFile::ResultFile(std::string path, const std::string& input)
    : path_(std::move(path)), unfinished_(path_ + ".part") {
  namespace fs = std::filesystem;
  const auto refuse = [&](const Text& why) {
    throw Stop(exit_cannot_write, say_ctl("ctl_name_another_file", why));
  };
  std::error_code ignored;
  for (const auto& file : {path_, unfinished_}) {
    if (fs::equivalent(file, input, ignored)) refuse(say_ctl("ctl_out_is_input", file));
    const auto there = file == path_ ? fs::status(file, ignored) : fs::symlink_status(file, ignored);
    if (fs::exists(there) && !fs::is_regular_file(there)) refuse(say_ctl("ctl_out_not_regular", file));
  }
  out_.open(unfinished_, std::ios::binary | std::ios::trunc);
  if (!out_) refuse(say_ctl("ctl_out_unwritable", unfinished_, std::strerror(errno)));
}

ResultFile::~ResultFile() {
  std::error_code ignored;
  if (!kept_) std::filesystem::remove(unfinished_, ignored);
}

void ResultFile::write(const std::vector<Row>& rows) {
  kept_ = true;
  CsvWriter csv(out_);
  for (const char* title : {"row", "obligation_id", "id", "status", "bank_reference", "code", "detail"})
    csv.text(title);
  csv.end_row();
  for (const auto& row : rows) {
    csv.number(std::to_string(row.number)).text(row.obligation_id).text(row.id).text(row.status);
    csv.text(row.bank_reference).text(row.code).text(row.detail).end_row();
  }
  if (!out_.flush()) throw Stop(exit_cannot_write, say_ctl("ctl_result_lost", unfinished_));
  out_.close();
  if (std::rename(unfinished_.c_str(), path_.c_str()) != 0)
    throw Stop(exit_cannot_write, say_ctl("ctl_result_elsewhere", path_, unfinished_));
}
}  // namespace settled::ctl
