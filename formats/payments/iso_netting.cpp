// The instructions of a netting for its settlement bank.
#include "domain/reconciliation/open_items.hpp"
#include "formats/payments/iso_format.hpp"
#include "formats/payments/iso_xml.hpp"
#include "text/reference.hpp"

namespace settled {
namespace {
void write_movements(const IsoElement& message, const FileHead& head, const NetAmounts& legs,
                     Currency currency) {
  message.add("GrpHdr")
      .text("MsgId", head.message_id)
      .text("CreDtTm", iso_time(head.at))
      .text("NbOfSttlmReqs", "1");
  const auto request = message.add("SttlmReq")
                           .text("InstrId", head.message_id)
                           .text("NbOfMvmntRcrds", std::to_string(legs.size()));
  int count = 0;
  for (const bool debits : {true, false})
    for (const auto& [bank, net] : legs) {
      if ((net < 0) != debits) continue;
      const auto number = std::to_string(++count);
      const auto movement =
          request.add("MvmntRcrd").text("Id", head.message_id + '-' + number).text("SeqNb", number);
      movement.add("Amt").amount("Amt", {std::abs(net), currency}).text("CdtDbt", debits ? "DBIT" : "CRDT");
      movement.text("Ptcpt/Id/OrgId/AnyBIC", bank);
    }
}

void write_leg(const IsoElement& message, const FileHead& head, const NettingRun& run,
               const AccountHolder& house) {
  const auto& [bank, net] = *run.instruction(head.message_id)->legs.begin();
  const bool pays = net < 0;
  message.add("GrpHdr")
      .text("MsgId", head.message_id)
      .text("CreDtTm", iso_time(head.at))
      .text("NbOfTxs", "1")
      .text("SttlmInf/SttlmMtd", "CLRG");
  const auto transfer = message.add("CdtTrfTxInf");
  transfer.add("PmtId")
      .text("InstrId", head.message_id.substr(0, short_reference_size))
      .text("EndToEndId", head.message_id)
      .text("UETR", uetr_of(head.message_id));
  transfer.amount("IntrBkSttlmAmt", {std::abs(net), run.currency()})
      .text("IntrBkSttlmDt", rfc3339(head.at).substr(0, 10))
      .text("InstgAgt/FinInstnId/BICFI", house.bic)
      .text("InstdAgt/FinInstnId/BICFI", house.bank)
      .text("Dbtr/FinInstnId/BICFI", pays ? bank : house.bic)
      .text("DbtrAcct/Id/Othr/Id", pays ? "" : run.bank.account)
      .text("Cdtr/FinInstnId/BICFI", pays ? house.bic : bank)
      .text("CdtrAcct/Id/Othr/Id", pays ? run.bank.account : "");
}
}  // namespace

std::optional<WrittenFile> IsoFormat::instruction(const FileHead& head, const NettingRun& run) const {
  if (holder_.bic.empty()) return std::nullopt;
  const bool is_leg = run.bank.message == NettingMessage::pacs009;
  const std::string name = is_leg ? "pacs.009.001.08" : "pacs.029.001.02";
  const IsoDocument document(name);
  const auto message = document.root().add(is_leg ? "FICdtTrf" : "MulSttlmReq");
  if (is_leg)
    write_leg(message, head, run, holder_);
  else
    write_movements(message, head, run.instruction(head.message_id)->legs, run.currency());
  return finished(document, message, name, head, {});
}

}  // namespace settled
