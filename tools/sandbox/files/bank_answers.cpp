#include "tools/sandbox/files/bank_answers.hpp"

#include "formats/payments/iso_xml.hpp"
#include "text/time.hpp"

namespace settled::sandbox {
namespace {

IsoElement add_head(const IsoElement& message, const std::string& id) {
  return message.add("GrpHdr").text("MsgId", id).text("CreDtTm", iso_time(wall_time()));
}

const char* iso_status(const std::optional<Payment>& payment) {
  if (!payment || payment->standing == Standing::REJECTED) return "RJCT";
  return payment->standing == Standing::COMPLETED ? "ACSC" : "PDNG";
}

}  // namespace

std::string status_report(const std::string& id, const ClientFile& about, const std::string& status,
                          const std::string& code, const std::vector<StatusLine>& lines) {
  const bool to_customer = about.format.starts_with("pain");
  const IsoDocument document(to_customer ? "pain.002.001.10" : "pacs.002.001.10");
  auto parent = document.root().add(to_customer ? "CstmrPmtStsRpt" : "FIToFIPmtStsRpt");
  add_head(parent, id);
  parent.add("OrgnlGrpInfAndSts")
      .text("OrgnlMsgId", lines.empty() ? about.message_id : lines.front().message_id)
      .text("OrgnlMsgNmId", about.format)
      .text("GrpSts", status)
      .text("StsRsnInf/Rsn/Cd", code);
  if (to_customer && !lines.empty())
    parent = parent.add("OrgnlPmtInfAndSts").text("OrgnlPmtInfId", about.message_id);
  for (const auto& [message_id, reference, payment] : lines) {
    const auto line = parent.add("TxInfAndSts");
    line.text("OrgnlEndToEndId", reference)
        .text("TxSts", iso_status(payment))
        .text("StsRsnInf/Rsn/Cd", payment ? payment->code : "NOOR");
    if (payment) line.text("AcctSvcrRef", payment->id).amount("OrgnlTxRef/Amt/InstdAmt", payment->amount);
  }
  return xml_declaration + document.text();
}

std::string payment_return(const std::string& id, const Payment& payment, const std::string& code,
                           const std::optional<ReturnedPart>& part) {
  const IsoDocument document("pacs.004.001.09");
  const auto message = document.root().add("PmtRtr");
  add_head(message, id).text("NbOfTxs", "1").text("SttlmInf/SttlmMtd", "INDA");
  message.add("TxInf")
      .text("RtrId", part ? part->id : "")
      .text("OrgnlEndToEndId", payment.reference)
      .amount("OrgnlIntrBkSttlmAmt", payment.amount)
      .amount("RtrdIntrBkSttlmAmt", {part ? part->minor : payment.amount.minor, payment.amount.currency})
      .text("RtrRsnInf/Rsn/Cd", code);
  return xml_declaration + document.text();
}

std::string recall_answer(const std::string& id, const std::string& reference, const std::string& refusal) {
  const IsoDocument document("camt.029.001.09");
  const auto message = document.root().add("RsltnOfInvstgtn");
  message.add("Assgnmt")
      .text("Id", id)
      .text("Assgnr/Pty/Nm", "Sandbox")
      .text("Assgne/Pty/Nm", "Client")
      .text("CreDtTm", iso_time(wall_time()));
  message.text("Sts/Conf", refusal.empty() ? "CNCL" : "RJCR");
  message.add("CxlDtls/TxInfAndSts").text("OrgnlEndToEndId", reference).text("CxlStsRsnInf/Rsn/Cd", refusal);
  return xml_declaration + document.text();
}
}  // namespace settled::sandbox
