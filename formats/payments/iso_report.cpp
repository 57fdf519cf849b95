#include "formats/payments/iso_report.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "formats/xml_stream.hpp"
#include "pugixml.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {

using Paths = std::initializer_list<const char*>;

struct ReportForm {
  std::string_view element, format;
  BankReport::Kind kind;
};
constexpr auto report_forms = std::to_array<ReportForm>({
    {"CstmrPmtStsRpt", "pain.002", BankReport::Kind::status},
    {"FIToFIPmtStsRpt", "pacs.002", BankReport::Kind::status},
    {"PmtRtr", "pacs.004", BankReport::Kind::returns},
    {"RsltnOfInvstgtn", "camt.029", BankReport::Kind::recall_answer},
});

pugi::xml_node first_of(const pugi::xml_node& parent, Paths paths) {
  for (const char* path : paths)
    if (const auto found = parent.first_element_by_path(path)) return found;
  return {};
}

std::string text_at(const pugi::xml_node& parent, Paths paths) {
  return std::string(trimmed(first_of(parent, paths).text().get()));
}

ReportedAmount amount_at(const pugi::xml_node& parent, Paths paths) {
  return {text_at(parent, paths), first_of(parent, paths).attribute("Ccy").value()};
}

ReportedStatus status_at(const pugi::xml_node& parent, Paths paths) {
  constexpr std::size_t words_max = 1'000;
  ReportedStatus said{text_at(parent, paths)};
  for (const auto& reason : parent.children()) {
    if (!std::string_view(reason.name()).ends_with("RsnInf")) continue;
    if (auto code = text_at(reason, {"Rsn/Cd", "Rsn/Prtry"}); !code.empty()) {
      if (code.size() == 4)  // an ISO code, which some banks write in small letters
        for (char& c : code) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
      said.reasons.push_back(std::move(code));
    }
    for (const auto& line : reason.children("AddtlInf"))
      if (const auto words = with_plain_blanks(trimmed(line.text().get()));
          said.words.size() + words.size() < words_max)
        said.words.append(said.words.empty() ? "" : " ").append(words);
  }
  return said;
}

/// The id of an MT is its field 20, which names one payment and not its file.
void name_payments_of_mt(BankReport& report) {
  const auto is_field_20 = [](const std::string& id) {
    return id.size() == short_reference_size && id.starts_with("ST");
  };
  std::erase_if(report.groups, [&](const ReportedGroup& group) {
    if (!is_field_20(group.message_id)) return false;
    const auto line = std::ranges::find(report.payments, group.message_id, &ReportedPayment::message_id);
    if (line == report.payments.end())
      report.payments.push_back({.message_id = group.message_id, .said = group.said});
    else if (line->said.status.empty() ||
             (line->said.status == group.said.status && line->said.reasons.empty()))
      line->said = group.said;
    return true;
  });
  for (ReportedPayment& line : report.payments)
    if (is_field_20(line.message_id)) line.transaction = std::exchange(line.message_id, "");
}

class ReportReader {
 public:
  explicit ReportReader(Pieces text)
      : xml_(std::move(text), [this](const pugi::xml_node& element, std::size_t) { return take(element); }) {}

  Result<std::optional<BankReport>> run() {
    while (!is_statement_ && xml_.read_on()) {
    }
    if (!is_statement_ && xml_.refusal()) return *xml_.refusal();
    name_payments_of_mt(report_);
    return report_.format.empty() || is_statement_ ? std::nullopt : std::optional(std::move(report_));
  }

 private:
  bool take(const pugi::xml_node& element) {
    const std::string_view name = element.name();
    if (name == "TxInfAndSts" || name == "TxInf") {
      report_.payments.push_back(payment_in(element));
      return true;
    }
    if (name == "GrpHdr" && std::string_view(element.parent().name()).starts_with("BkToCstmr"))
      is_statement_ = true;
    for (const ReportForm& form : report_forms)
      if (name == form.element) take_message(element, form);
    return false;
  }

  static ReportedPayment payment_in(const pugi::xml_node& line) {
    ReportedPayment payment{
        .message_id = text_at(line, {"OrgnlGrpInf/OrgnlMsgId"}),
        .end_to_end = text_at(line, {"OrgnlEndToEndId"}),
        .instruction = text_at(line, {"OrgnlInstrId"}),
        .uetr = text_at(line, {"OrgnlUETR"}),
        .said = status_at(line, {"TxSts", "TxCxlSts"}),
        .bank_reference = text_at(line, {"AcctSvcrRef", "ClrSysRef"}),
        .amount = amount_at(line, {"OrgnlIntrBkSttlmAmt", "OrgnlInstdAmt", "OrgnlTxRef/Amt/InstdAmt",
                                   "OrgnlTxRef/IntrBkSttlmAmt"}),
        .returned = amount_at(line, {"RtrdIntrBkSttlmAmt"}),
        .transaction = text_at(line, {"OrgnlTxId", "RslvdCase/Id"}),
        .return_id = text_at(line, {"RtrId"})};
    std::ranges::transform(payment.uetr, payment.uetr.begin(),
                           [](unsigned char c) { return std::tolower(c); });
    // A report may have the same batch several times, once for each status.
    if (payment.said.status.empty()) payment.said.status = text_at(line.parent(), {"PmtInfSts"});
    return payment;
  }

  void take_groups(const pugi::xml_node& message) {
    const auto add = [this](const pugi::xml_node& group, std::string message_id) {
      report_.groups.push_back({std::move(message_id), text_at(group, {"OrgnlPmtInfId"}),
                                status_at(group, {"GrpSts", "PmtInfSts"}), text_at(group, {"OrgnlNbOfTxs"}),
                                text_at(group, {"OrgnlCtrlSum"})});
      ReportedGroup& added = report_.groups.back();
      for (const auto& counted : group.children("NbOfTxsPerSts"))
        if (text_at(counted, {"DtldSts"}) != added.said.status && text_at(counted, {"DtldNbOfTxs"}) != "0")
          added.counts_others = true;
    };
    for (const auto& group : message.children("OrgnlGrpInfAndSts"))
      add(group, text_at(group, {"OrgnlMsgId"}));
    const auto only_file = report_.groups.size() == 1 ? report_.groups.front().message_id : "";
    for (const auto& batch : message.children("OrgnlPmtInfAndSts")) add(batch, only_file);
    for (ReportedPayment& payment : report_.payments)
      if (payment.message_id.empty()) payment.message_id = only_file;
  }

  void take_message(const pugi::xml_node& message, const ReportForm& form) {
    if (!report_.format.empty())
      return xml_.refuse({Errc::file_refused, "", say_bank_file("several_messages")});
    report_.kind = form.kind;
    report_.format = form.format;
    report_.message_id = text_at(message, {"GrpHdr/MsgId", "Assgnmt/Id"});
    if (form.kind == BankReport::Kind::status) take_groups(message);
    if (form.kind != BankReport::Kind::recall_answer) return;
    if (report_.payments.empty())
      report_.payments.push_back({.end_to_end = text_at(message, {"RslvdCase/Id"})});
    if (ReportedPayment& only = report_.payments.front();
        report_.payments.size() == 1 && only.transaction.empty())
      only.transaction = text_at(message, {"RslvdCase/Id"});
    for (ReportedPayment& payment : report_.payments)
      if (payment.said.status.empty()) payment.said.status = text_at(message, {"Sts/Conf"});
  }

  XmlStream xml_;
  BankReport report_;
  bool is_statement_ = false;
};

}  // namespace

Result<std::optional<BankReport>> read_bank_report(const FileBytes& content) {
  auto text = xml_text(content);
  if (!text) return std::move(text.refusal());
  return ReportReader(std::move(*text)).run();
}
}  // namespace settled
