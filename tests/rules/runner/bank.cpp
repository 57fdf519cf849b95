#include "tests/rules/runner/bank.hpp"

#include "formats/payments/iso_xml.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace settled::tables {
namespace {
void add_status(const IsoElement& to, const char* element, const Bank::Status& status) {
  to.text(element, status.code);
  if (!status.reason.empty())
    to.add("StsRsnInf").text("Rsn/Cd", status.reason).text("AddtlInf", status.words);
}

void add_signed_amount(const IsoElement& to, std::int64_t minor) {
  to.amount("Amt", xof(std::abs(minor))).text("CdtDbtInd", minor < 0 ? "DBIT" : "CRDT");
}

void add_booking(const IsoElement& entry, const Bank::Booking& line, const std::string& day) {
  add_signed_amount(entry, line.amount);
  entry.text("Sts/Cd", "BOOK").text("BookgDt/Dt", day).text("AcctSvcrRef", line.id);
  const auto details = entry.add("NtryDtls");
  details.text("Btch/" + line.batch_element, line.message_id);
  for (const BankEffect& part : line.parts)
    details.add("TxDtls").text("Refs/EndToEndId", part.reference).amount("Amt", xof(part.amount));
  if (line.reference.empty() && line.text.empty()) return;
  const auto payment = details.add("TxDtls").text("Refs/EndToEndId", line.reference);
  if (line.instructed != 0) payment.amount("AmtDtls/InstdAmt/Amt", xof(line.instructed));
  if (line.charges != 0) add_signed_amount(payment.add("Chrgs/Rcrd"), -line.charges);
  payment.text("RmtInf/Ustrd", line.text).text("RtrInf/Rsn/Cd", line.return_reason);
}

IsoElement add_account_report(const IsoElement& message, const char* element, const std::string& id,
                              const std::string& account_number) {
  message.text("GrpHdr/MsgId", id);
  const auto report = message.add(element).text("Id", id);
  report.add("Acct").text("Id/Othr/Id", account_number).text("Ccy", "XOF");
  return report;
}

Bank::File payments_in(const pugi::xml_document& document) {
  const auto text = [](const pugi::xml_node& in, const char* path) {
    return in.select_node(path).node().text();
  };
  Bank::File file{text(document, "//GrpHdr/MsgId").get(), {}};
  for (const auto& one : document.select_nodes("//CdtTrfTxInf"))
    file.payments.push_back({text(one.node(), "PmtId/EndToEndId").get(),
                             text(one.node(), "Amt/InstdAmt | IntrBkSttlmAmt").as_llong(), "XOF",
                             text(one.node(), "CdtrAgt//BICFI | Cdtr//BICFI").get()});
  return file;
}
}  // namespace

Money xof(std::int64_t minor) { return {minor, *currency_from("XOF")}; }

const Bank::File& Bank::file_with(const std::string& reference) const {
  for (const File& file : files)
    if (std::ranges::contains(file.payments, reference, &BankEffect::reference)) return file;
  throw std::runtime_error("the bank has no file with this payment");
}

void Bank::send_report(const File& about, const Report& report) {
  if (report.of_payments.size() > about.payments.size())
    throw std::runtime_error("the line has more statuses than the file has payments");
  const IsoDocument document("pain.002.001.10");
  const auto message = document.root().add("CstmrPmtStsRpt").text("GrpHdr/MsgId", next_id());
  add_status(message.add("OrgnlGrpInfAndSts").text("OrgnlMsgId", about.message_id), "GrpSts",
             report.of_group);
  const auto batch = message.add("OrgnlPmtInfAndSts").text("OrgnlPmtInfId", about.message_id);
  add_status(batch, "PmtInfSts", report.of_batch);
  for (const auto& [payment, status] : std::views::zip(about.payments, report.of_payments))
    if (!status.code.empty())
      add_status(batch.add("TxInfAndSts").text("OrgnlEndToEndId", payment.reference), "TxSts", status);
  send(document.text());
}

void Bank::send_return(const std::string& reference, std::int64_t amount, const std::string& id,
                       const std::string& reason) {
  const IsoDocument document("pacs.004.001.09");
  const auto line = document.root().add("PmtRtr").text("GrpHdr/MsgId", next_id()).add("TxInf");
  line.text("RtrId", id).text("OrgnlEndToEndId", reference).amount("RtrdIntrBkSttlmAmt", xof(amount));
  line.text("RtrRsnInf/Rsn/Cd", reason);
  send(document.text());
}

void Bank::book(Booking line) {
  if (line.id.empty()) line.id = next_id();
  lines_.push_back(std::move(line));
}

std::string Bank::statement(const std::string& day) {
  const IsoDocument document("camt.053.001.08");
  const auto report =
      add_account_report(document.root().add("BkToCstmrStmt"), "Stmt", next_id(), account_number);
  const auto add_balance = [&](const char* type) {
    const auto element = report.add("Bal").text("Tp/CdOrPrtry/Cd", type);
    add_signed_amount(element, balance);
    element.text("Dt/Dt", day);
  };
  add_balance("OPBD");
  for (const Booking& line : lines_) balance += line.amount;
  add_balance("CLBD");
  for (const Booking& line : std::exchange(lines_, {})) add_booking(report.add("Ntry"), line, day);
  return document.text();
}

std::string Bank::advice(const std::string& day) {
  const IsoDocument document("camt.054.001.08");
  const auto report =
      add_account_report(document.root().add("BkToCstmrDbtCdtNtfctn"), "Ntfctn", next_id(), account_number);
  for (const Booking& line : std::exchange(lines_, {})) add_booking(report.add("Ntry"), line, day);
  return document.text();
}

void Bank::send(std::string bytes) { inbox_[next_id() + ".xml"] = last_sent_ = std::move(bytes); }

void Bank::publish(const std::string&, const std::string& bytes) {
  pugi::xml_document document;
  document.load_string(bytes.c_str());
  if (document.select_node("//Undrlyg")) {
    ++recalls;
    return;
  }
  const File& file = files.emplace_back(payments_in(document));
  if (habit == Habit::loses_files) {
    has_lost_a_file = true;
    return;
  }
  Report report;
  for (const BankEffect& payment : file.payments) {
    const auto reason = std::exchange(refuses_next, {});
    if (reason.empty()) executed.push_back(payment);
    report.of_payments.push_back({reason.empty() ? "ACSC" : "RJCT", reason});
  }
  if (habit == Habit::pays) send_report(file, report);
}

std::vector<RemoteFile> Bank::list() {
  std::vector<RemoteFile> listed;
  listed.reserve(inbox_.size());
  for (const auto& [name, bytes] : inbox_)
    listed.push_back({.name = name, .size = bytes.size(), .whole = true});
  return listed;
}

void Bank::put_away(const std::string& name, Shelf shelf, const std::string&) {
  inbox_.erase(name);
  last_shelf = shelf;
}
}  // namespace settled::tables
