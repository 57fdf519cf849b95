#include "formats/statements/camt_entry.hpp"

#include "formats/file_kind.hpp"
#include "formats/statements/field_values.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <pugixml.hpp>

namespace settled {
namespace {
using Node = pugi::xml_node;

/// An entity, or the end of a piece of the file, cuts a text into several nodes.
std::string own_text(const Node& element) {
  std::string text;
  for (const Node& piece : element) text += piece.value();
  return text;
}

std::string camt_reference(const Node& element, std::initializer_list<const char*> paths) {
  return tidy_reference(camt_text(element, paths));
}

std::string_view currency_of(const Node& amount) { return trimmed(amount.attribute("Ccy").value()); }

/// `side` is "Dbtr" or "Cdtr".
Counterparty camt_party(const Node& transaction, const std::string& side) {
  const Node parties = transaction.child("RltdPties");
  const Node agent = transaction.child("RltdAgts").child((side + "Agt").c_str()).child("FinInstnId");
  return {camt_text(parties.child(side.c_str()), {"Nm", "Pty/Nm", "Agt/FinInstnId/Nm"}),
          camt_account(parties.child((side + "Acct").c_str())),
          camt_text(agent, {"BICFI", "BIC", "ClrSysMmbId/MmbId"})};
}

/// A payment that comes back usually keeps the roles that it had on its way out.
Counterparty other_party(const Node& transaction, bool debit, bool comes_back,
                         const std::string& our_account) {
  const bool creditor = debit != comes_back;
  auto likely = camt_party(transaction, creditor ? "Cdtr" : "Dbtr");
  const bool is_unnamed = likely.name.empty() && likely.account.empty();
  const bool is_ours = !likely.account.empty() && likely.account == our_account;
  if (!is_ours && !(comes_back && is_unnamed)) return likely;
  return camt_party(transaction, creditor ? "Dbtr" : "Cdtr");
}

void read_camt_remittance(const Node& remittance, EntryDetails& details) {
  for (const Node& line : remittance.children("Ustrd")) append_words(details.text, tidy_text(own_text(line)));
  for (const Node& structured : remittance.children("Strd")) {
    auto reference = camt_text(structured, {"CdtrRefInf/Ref", "CdtrRefInf/CdtrRef", "RfrdDocInf/Nb"});
    if (details.references.creditor.empty())
      details.references.creditor = std::move(reference);
    else
      append_words(details.text, reference);
    for (const Node& line : structured.children("AddtlRmtInf"))
      append_words(details.text, tidy_text(own_text(line)));
  }
}

/// Without a sign. The amounts of a transaction may be in the currency in which it was ordered.
std::optional<BankAmount> part_amount(const Node& transaction, std::string_view currency) {
  for (const char* path : {"Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt"})
    if (const Node amount = transaction.first_element_by_path(path);
        amount && currency_of(amount) == currency)
      return amount_in_field(own_text(amount), '.');
  return std::nullopt;
}

/// The sum of the charges in this currency.
std::optional<BankAmount> camt_charges(const Node& owner, std::string_view currency) {
  std::optional<BankAmount> sum;
  const auto add = [&](const Node& element) {
    const auto amount = amount_in_field(own_text(element), '.');
    if (amount && currency_of(element) == currency) sum = sum.value_or(BankAmount()) + *amount;
  };
  for (const Node& charges : owner.children("Chrgs")) {
    if (const Node total = charges.child("TtlChrgsAndTaxAmt")) {
      add(total);
      break;
    }
    add(charges.child("Amt"));
    for (const Node& record : charges.children("Rcrd")) add(record.child("Amt"));
  }
  return sum;
}

/// "PMNT/ICDT/DMCT", or the bank's own code.
std::string transaction_code(const Node& code) {
  const Node domain = code.child("Domn");
  if (!domain) return camt_text(code, {"Prtry/Cd"});
  return camt_text(domain, {"Cd"}) + '/' + camt_text(domain, {"Fmly/Cd"}) + '/' +
         camt_text(domain, {"Fmly/SubFmlyCd"});
}

bool is_reversal(const Node& ntry) {
  const auto said = camt_text(ntry, {"RvslInd"});
  return said == "true" || said == "1";
}

EntryStatus camt_status(const Node& ntry, std::size_t line, StatementBuilder& builder) {
  const auto status = camt_text(ntry, {"Sts", "Sts/Cd", "Sts/Prtry"});
  if (status == "BOOK") return EntryStatus::booked;
  if (status == "PDNG" || status == "FUTR") return EntryStatus::pending;
  if (status == "INFO") return EntryStatus::information;
  // Only in a final statement do the balances show whether it is booked.
  const bool booked = status.empty() && is_final(builder.statement().format);
  builder.warning({line, "Ntry/Sts"}, booked ? say_statement("status_missing")
                                             : say_statement("status_unknown", excerpt(status)));
  return booked ? EntryStatus::booked : EntryStatus::information;
}
}  // namespace

std::string camt_text(const Node& element, std::initializer_list<const char*> paths) {
  if (!element) return {};
  for (const char* path : paths)
    if (const Node found = element.first_element_by_path(path))
      if (auto text = tidy_text(own_text(found)); !text.empty()) return text;
  return {};
}

std::string camt_account(const Node& account) {
  return camt_text(account.child("Id"), {"IBAN", "Othr/Id", "BBAN", "PrtryAcct/Id"});
}

std::optional<BankAmount> camt_signed_amount(const Node& element, std::string_view direction,
                                             std::size_t line, StatementBuilder& builder) {
  const auto text = camt_text(element, {"Amt"});
  const bool debit = direction == "DBIT";
  const auto amount =
      amount_in_field(std::string_view(text).substr(debit && text.starts_with('-') ? 1 : 0), '.');
  if (amount && (debit || direction == "CRDT")) return debit ? -*amount : *amount;
  builder.error({line, std::string(element.name()) + "/Amt"},
                say_statement("camt_amount_unreadable", excerpt(text), excerpt(direction)));
  return std::nullopt;
}

std::string camt_day(const Node& element, const char* name, std::size_t line, StatementBuilder& builder) {
  const auto written = camt_text(element.child(name), {"Dt", "DtTm", "."});
  auto day = iso_day(written);
  if (day.empty() && !written.empty())
    builder.warning({line, std::string(element.name()) + '/' + name},
                    say_statement("entry_no_day", excerpt(written)));
  return day;
}

void CamtEntry::take_transaction(const Node& tx_dtls) {
  if (parts_.size() == builder_.limits().parts_max)
    return builder_.refuse(
        file_refusal(say_statement("many_parts", parts_.size()), say_statement("without_parts")));
  Node ntry = tx_dtls.parent();
  if (std::string_view(ntry.name()) == "NtryDtls") ntry = ntry.parent();
  const auto own_direction = camt_text(tx_dtls, {"CdtDbtInd"});
  const bool debit = (own_direction.empty() ? camt_text(ntry, {"CdtDbtInd"}) : own_direction) == "DBIT";
  const auto currency = currency_of(ntry.child("Amt"));
  const Node references = tx_dtls.child("Refs"), returned = tx_dtls.child("RtrInf");

  EntryPart& part = parts_.emplace_back();
  if (const auto amount = part_amount(tx_dtls, currency)) part.amount = debit ? -*amount : *amount;
  part.details.references = {.owner = camt_reference(references, {"InstrId", "AcctOwnrTxId"}),
                             .end_to_end = camt_reference(references, {"EndToEndId"}),
                             .batch = camt_reference(references, {"PmtInfId", "MsgId"}),
                             .bank = camt_reference(references, {"AcctSvcrRef", "TxId"}),
                             .uetr = camt_text(references, {"UETR"})};
  part.details.counterparty =
      other_party(tx_dtls, debit, returned || is_reversal(ntry), builder_.statement().account);
  part.details.return_reason = camt_text(returned, {"Rsn/Cd", "Rsn/Prtry", "RtrRsn/Cd", "AddtlInf"});
  read_camt_remittance(tx_dtls.child("RmtInf"), part.details);
  auto more = camt_text(tx_dtls, {"AddtlTxInf"});
  (part.details.text.empty() ? part.details.text : information_) = std::move(more);
  if (const auto charges = camt_charges(tx_dtls, currency))
    charges_ = charges_.value_or(BankAmount()) + *charges;
}

void CamtEntry::take_batch(const Node& btch) {
  if (batch_.empty()) batch_ = camt_reference(btch, {"PmtInfId", "MsgId"});
}

void CamtEntry::end(const Node& ntry, std::size_t line) {
  BankEntry entry{.line = line,
                  .currency = tidy_text(currency_of(ntry.child("Amt"))),
                  .information = std::exchange(information_, {}),
                  .charges = std::exchange(charges_, {}),
                  .parts = std::exchange(parts_, {})};
  auto batch = std::exchange(batch_, {});
  const auto amount = camt_signed_amount(ntry, camt_text(ntry, {"CdtDbtInd"}), line, builder_);
  if (!amount) return;
  entry.amount = *amount;
  entry.status = camt_status(ntry, line, builder_);
  entry.reversal = is_reversal(ntry);
  entry.value_date = camt_day(ntry, "ValDt", line, builder_);
  entry.booking_date = camt_day(ntry, "BookgDt", line, builder_);
  entry.type = transaction_code(ntry.child("BkTxCd"));
  if (const auto charges = camt_charges(ntry, entry.currency)) entry.charges = charges;
  if (entry.parts.size() == 1) {
    entry.details = std::move(entry.parts.front().details);
    entry.parts.clear();
  } else {
    entry.information.clear();  // it is about one of the parts
  }
  EntryReferences& references = entry.details.references;
  if (!batch.empty()) references.batch = std::move(batch);
  if (auto own = camt_reference(ntry, {"AcctSvcrRef"}); !own.empty()) references.bank = std::move(own);
  if (references.bank.empty()) references.bank = camt_reference(ntry, {"NtryRef"});
  append_words(entry.details.text.empty() ? entry.details.text : entry.information,
               camt_text(ntry, {"AddtlNtryInf"}));
  builder_.add(std::move(entry), "Ntry/Amt");
}

}  // namespace settled
