// pacs.028 asks about payments. camt.055 recalls one of a pain.001, and camt.056 one of a pacs.
#include "domain/reconciliation/open_items.hpp"
#include "formats/payments/iso_format.hpp"
#include "formats/payments/iso_xml.hpp"

namespace settled {
namespace {

void add_original_file(const IsoElement& parent, const BankFile& file) {
  parent.add("OrgnlGrpInf").text("OrgnlMsgId", file.message_id).text("OrgnlMsgNmId", file.format);
}

void add_original_ids(const IsoElement& parent, const BankFile& file, const Settlement& s) {
  if (file.format.starts_with("pacs"))
    parent.text("OrgnlInstrId", s.reference.substr(0, short_reference_size));
  parent.text("OrgnlEndToEndId", s.reference);
  if (file.format.starts_with("pacs"))
    parent.text("OrgnlTxId", s.reference).text("OrgnlUETR", uetr_of(s.reference));
}

}  // namespace

WrittenFile IsoFormat::question(const FileHead& head, const BankFile& about,
                                std::span<const SettlementPtr> payments) const {
  const std::string name = "pacs.028.001.03";
  const IsoDocument document(name);
  const auto message = document.root().add("FIToFIPmtStsReq");
  message.add("GrpHdr").text("MsgId", head.message_id).text("CreDtTm", iso_time(head.at));
  for (const Settlement& s : payments) {
    const auto asked = message.add("TxInf");
    add_original_file(asked, about);
    add_original_ids(asked, about, s);
  }
  return finished(document, message, name, head, payments.front()->order);
}

WrittenFile IsoFormat::recall(const FileHead& head, const BankFile& about, const Settlement& payment,
                              const std::string& code) const {
  const bool as_a_bank = about.format.starts_with("pacs");
  const std::string name = as_a_bank ? "camt.056.001.08" : "camt.055.001.08";
  const IsoDocument document(name);
  const auto message = document.root().add(as_a_bank ? "FIToFIPmtCxlReq" : "CstmrPmtCxlReq");
  const auto add_us = [&](const IsoElement& party) {
    if (as_a_bank)
      party.text("Agt/FinInstnId/BICFI", holder_.bic);
    else
      party.text("Pty/Nm", carried(payment.order, holder_.name, 140));
  };
  const auto assignment = message.add("Assgnmt").text("Id", head.message_id);
  add_us(assignment.add("Assgnr"));
  assignment.text("Assgne/Agt/FinInstnId/BICFI", holder_.bank).text("CreDtTm", iso_time(head.at));

  auto underlying = message.add("Undrlyg");
  if (!as_a_bank) {
    underlying = underlying.add("OrgnlPmtInfAndCxl").text("OrgnlPmtInfId", about.message_id);
    add_original_file(underlying, about);
  }
  // The case has our reference, because the answer may name nothing else. CBPR+ allows 16 characters for both
  // ids.
  const auto id_size = as_a_bank ? short_reference_size : payment.reference.size();
  const auto recalled = underlying.add("TxInf").text(
      "CxlId", head.message_id.substr(head.message_id.size() - std::min(id_size, head.message_id.size())));
  add_us(recalled.add("Case").text("Id", payment.reference.substr(0, id_size)).add("Cretr"));
  if (as_a_bank) add_original_file(recalled, about);
  add_original_ids(recalled, about, payment);
  recalled.amount(as_a_bank ? "OrgnlIntrBkSttlmAmt" : "OrgnlInstdAmt", payment.order.amount)
      .text(as_a_bank ? "OrgnlIntrBkSttlmDt" : "OrgnlReqdExctnDt/Dt",
            execution_date(payment, about.created_at));
  // CBPR+ has no code for a wrong account.
  const bool in_words = code == "AC03" && as_a_bank && payment.order.method == Method::SWIFT;
  recalled.add("CxlRsnInf")
      .text("Rsn/Cd", in_words ? "NARR" : code)
      .text("AddtlInf", in_words ? "AC03 WRONG CREDITOR ACCOUNT NUMBER" : "");
  return finished(document, message, name, head, payment.order);
}
}  // namespace settled
