#include "apps/settlectl/money/order_file.hpp"

#include "apps/settlectl/client/context.hpp"
#include "apps/settlectl/input_file.hpp"
#include "apps/settlectl/terminal.hpp"
#include "domain/settlements/order_fields.hpp"
#include "formats/file_kind.hpp"
#include "formats/orders/order_sheet.hpp"
#include "formats/orders/pain001.hpp"
#include "formats/sheets/csv.hpp"
#include "text/catalogue/beneficiaries.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <unordered_map>

namespace settled::ctl {
namespace {
using nlohmann::json;

/// What is wrong with a row: "amount: XOF has no decimals; got "1.5" (allowed: a whole number). currency: …"
std::string problems_of(const OrderRow& row, const FileLayout& layout) {
  const auto lang = own_lang();
  std::string all;
  const auto add = [&](const Refusal& refusal) {
    if (!all.empty()) all += ' ';
    const auto title = layout.titles.find(refusal.field);
    const bool own_title = title != layout.titles.end() && title->second != refusal.field;
    all += own_title ? title->second + " (" + refusal.field + ')' : refusal.field;
    if (!refusal.field.empty()) all += lang == Lang::fr ? " : " : ": ";
    all += refusal.detail.in(lang);
    if (!refusal.allowed.empty()) all += " (" + say_ctl("ctl_allowed", refusal.allowed).in(lang) + ')';
    if (!all.ends_with('.')) all += '.';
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
  JsonObject body;
  body.text("idempotency_key", key);
  for (const OrderField& field : order_fields()) {
    const auto value = field.text(order);
    if (value.empty()) continue;
    if (field.form == OrderField::Form::object || field.form == OrderField::Form::flag)
      body.raw(field.name, value);
    else
      body.text(field.name, value);
  }
  if (past_goes_today) body.text("past_date", "today");
  auto json = std::move(body).done();
  json.shrink_to_fit();  // a file has up to 250,000
  return json;
}

class Rows {
 public:
  /// `past_goes_today`: a settlement date is the earliest day, and a date in the past means today.
  explicit Rows(bool past_goes_today) : past_goes_today_(past_goes_today) {}

  void add(OrderRow read, const FileLayout& layout = {}) {
    Row& row = rows_.emplace_back();
    row.number = read.number;
    row.obligation_id = read.obligation_id;
    if (!read.refusal) read.refusal = check_metadata(read.order.metadata);
    if (read.refusal) return refuse(row, to_string(read.refusal->code), problems_of(read, layout));
    row.amount = read.order.amount;
    row.key = idempotency_key_of(read.order, read.payer_code);
    row.body = body_of(read.order, row.key, past_goes_today_);
    // Duplicates are found here and not by the server, so that the first row of the file counts, whichever
    // is sent first.
    const auto first = first_with_key_of_last();
    const bool same = rows_[first].body == row.body;
    if (same && !read.former_key.empty()) former_keys_.try_emplace(first, std::move(read.former_key));
    if (first + 1 < rows_.size()) tell_duplicate(row, first, same);
  }

  /// Counts the rows with a second reader, when the file proves large. So a file with too many is refused
  /// before they fill the memory.
  void count_if_large(const std::string& path, auto open_again, auto number_of) {
    constexpr std::size_t large = 20'000;
    if (rows_.size() != large) return;
    std::size_t count = 0;
    for (auto reader = open_again(); const auto row = reader.next();)
      if (++count > file_rows_max)
        refuse_file(path, file_refusal(say_file("many_rows", file_rows_max, number_of(*row)),
                                       say_order_file("split_file")));
    rows_.reserve(count);
  }

  std::vector<Row> take() && {
    for (const auto& [place, key] : former_keys_) {
      std::string& body = rows_[place].body;
      body = JsonObject::reopened(body).text("former_key", key).done();
    }
    return std::move(rows_);
  }

 private:
  static void refuse(Row& row, std::string_view code, std::string detail) {
    row.status = "REFUSED";
    row.code = code;
    row.detail = std::move(detail);
  }

  std::size_t first_with_key_of_last() {
    const std::string& key = rows_.back().key;
    const auto hash = std::hash<std::string>{}(key);
    for (auto [at, end] = by_hash_.equal_range(hash); at != end; ++at)
      if (rows_[at->second].key == key) return at->second;
    return by_hash_.emplace(hash, rows_.size() - 1)->second;
  }

  void tell_duplicate(Row& row, std::size_t first, bool same) const {
    if (same) {
      row.duplicate_of = first + 1;
      row.status = "DUPLICATE";
      row.code = "duplicate";
      row.detail = in_own(say_ctl("ctl_same_as_row", rows_[first].number));
    } else {
      refuse(row, to_string(Errc::idempotency_mismatch),
             in_own(say_ctl("ctl_other_order_in_row", rows_[first].number)));
    }
    row.key.clear();
    row.body.clear();
  }

  const bool past_goes_today_;
  std::vector<Row> rows_;
  std::unordered_multimap<std::size_t, std::size_t> by_hash_;  // the first row with each key
  std::unordered_map<std::size_t, std::string> former_keys_;   // by row
};

std::string today_utc() { return rfc3339(wall_time()).substr(0, 10); }

OrderFile read_sheet(const std::string& path, const FileBytes& content, const FileChoices& choices) {
  OrderFile file;
  OrderSheet sheet(content, choices);
  Rows rows(false);
  while (auto row = sheet.next()) {
    rows.add(std::move(*row), sheet.layout());
    rows.count_if_large(
        path, [&] { return TableReader(content, order_form(), choices); },
        [](const TableRow& one) { return one.number; });
  }
  file.rows = std::move(rows).take();
  if (sheet.refusal()) refuse_file(path, *sheet.refusal());
  file.format = sheet.is_workbook() ? "XLSX" : "CSV";
  for (const Text& remark : remarks_on(sheet.layout())) file.warnings.push_back(in_own(remark));
  return file;
}

std::string metadata_of(const Pain001Transfer& transfer, const std::string& message_id) {
  json metadata = json::object();
  const auto keep = [&](const char* name, const std::string& value) {
    if (!value.empty()) metadata[name] = value;
  };
  keep("debtor", transfer.debtor);
  keep("creditor", transfer.creditor);
  keep("creditor_account", transfer.creditor_account);
  keep("remittance", transfer.remittance);
  keep("message_id", message_id);
  keep("payment_information_id", transfer.payment_information_id);
  const auto text = [&] { return metadata.dump(-1, ' ', false, json::error_handler_t::replace); };
  // The names stay, because they are compared with the blocked parties.
  if (text().size() > 4096) metadata.erase("remittance");
  return metadata.empty() || text().size() > 4096 ? "" : text();
}

void check_whole(const Pain001Stream& transfers, bool ignore_totals) {
  if (const auto& why = transfers.refusal())
    throw Stop(exit_data, why->allowed.empty()
                              ? say_ctl("ctl_xml_refused", why->detail)
                              : say_ctl("ctl_xml_refused_allowed", why->detail, why->allowed));
  // This can mean that transfers were lost or doubled on the way.
  std::string why;
  for (const Text& warning : transfers.warnings()) why += in_own(warning) + ".\n";
  if (!why.empty() && !ignore_totals) throw Stop(exit_data, say_ctl("ctl_wrong_totals", why));
}

/// With its BIC the order can go, so this is only a warning.
std::optional<Refusal> doubt_about_account(const Pain001Transfer& transfer) {
  if (transfer.row.refusal || !(transfer.has_iban || looks_like_iban(transfer.creditor_account)))
    return std::nullopt;
  const auto iban = iban_from(transfer.creditor_account);
  return iban ? check_country(iban->country(), transfer.row.order.payee.bank) : iban.refusal();
}

OrderFile read_xml(const std::string& path, const FileBytes& content, bool ignore_totals,
                   const Directories& directories) {
  OrderFile file;
  // Banks take the requested execution date as the earliest one, so a date in the past means today. The date
  // itself is sent as the file has it. So the same file is the same request on every day.
  Rows rows(true);
  const auto today = today_utc();
  std::size_t late = 0, with_account = 0, doubtful = 0;
  std::pair<std::size_t, Text> first_doubt;
  Pain001Stream transfers(content, directories);
  while (auto transfer = transfers.next()) {
    if (const auto& date = transfer->row.order.settlement_date; !date.empty() && date < today) ++late;
    if (!transfer->row.refusal && !transfer->creditor_account.empty()) ++with_account;
    if (const auto doubt = doubt_about_account(*transfer); doubt && ++doubtful == 1)
      first_doubt = {transfer->row.number, doubt->detail};
    transfer->row.order.metadata = metadata_of(*transfer, transfers.message_id());
    rows.add(std::move(transfer->row));
    rows.count_if_large(
        path, [&] { return Pain001Stream(content); },
        [](const Pain001Transfer& one) { return one.row.number; });
  }
  file.rows = std::move(rows).take();
  check_whole(transfers, ignore_totals);
  file.format = transfers.version().empty() ? "pain.001" : transfers.version();
  for (const Text& warning : transfers.warnings()) file.warnings.push_back(in_own(warning));
  if (late > 0) file.warnings.push_back(in_own(say_file("pain_past", late, today)));
  if (with_account > 0) file.warnings.push_back(in_own(say_file("pain_accounts", with_account)));
  if (doubtful > 0)
    file.warnings.push_back(
        in_own(say_beneficiary("doubtful_accounts", doubtful, first_doubt.first, first_doubt.second)));
  return file;
}
}  // namespace

bool Row::settled() const { return failed() || status == "COMPLETED" || status == "DUPLICATE"; }

OrderFile read_order_file(const std::string& path, const FileChoices& choices, bool ignore_totals,
                          const Directories& directories) {
  const auto content = open_input(path);
  const auto kind = kind_of_file(content);
  auto file = kind && *kind == FileKind::xml ? read_xml(path, content, ignore_totals, directories)
                                             : read_sheet(path, content, choices);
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
