#include "formats/payments/iso_format.hpp"

#include "domain/payouts/clearing.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/settlements/kinds.hpp"
#include "formats/payments/basic_latin.hpp"
#include "formats/payments/iso_xml.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {

constexpr std::size_t iso_text_max = 140, sepa_name_max = 70;

void add_account(const IsoElement& account, const PartyId& number) {
  account.text(number.type == IdType::IBAN ? "Id/IBAN" : "Id/Othr/Id", number.id);
}

void add_payment_type(const IsoElement& parent, const SettlementOrder& order, bool is_salary) {
  if (order.method != Method::SEPA && order.priority == Priority::NORMAL && !is_salary) return;
  parent.add("PmtTpInf")
      .text("InstrPrty", order.priority == Priority::NORMAL ? "" : "HIGH")
      .text("SvcLvl/Cd", order.method == Method::SEPA         ? "SEPA"
                         : order.priority == Priority::URGENT ? "URGP"
                                                              : "")
      .text("CtgyPurp/Cd", is_salary ? "SALA" : "");
}

/// SWIFT takes no number without its system. SEPA takes the IBAN alone.
bool writes_clearing_number(const SettlementOrder& order) {
  if (order.method == Method::LOCAL_ACH) return !order.payout.clearing_number.empty();
  return needs_clearing_number(order) && clearing_system_of(order) != nullptr;
}

}  // namespace

bool IsoFormat::basic_latin(const SettlementOrder& order) const {
  return !profile_.any_characters || order.method == Method::SEPA || order.method == Method::SWIFT;
}

std::string IsoFormat::carried(const SettlementOrder& order, const std::string& text,
                               std::size_t most) const {
  if (basic_latin(order)) return in_basic_latin(text).text.substr(0, most);
  std::string out;
  for (const char32_t c : decode_utf8(text).value_or(U"").substr(0, most))
    append_utf8(out, c == 0xFFFE || c == 0xFFFF ? U'.' : c);  // XML has neither
  return out;
}

std::string IsoFormat::charge_bearer(const SettlementOrder& order) const {
  return order.method == Method::SEPA ? "SLEV" : profile_.we_bear_charges ? "DEBT" : "SHAR";
}

void IsoFormat::add_party(const IsoElement& party, const SettlementOrder& order, const std::string& name,
                          const PostalAddress& address) const {
  const auto text = [&](const std::string& words) { return carried(order, words, iso_text_max); };
  party.text("Nm", text(name));
  if (!address.town.empty())
    party.add("PstlAdr")
        .text("StrtNm", text(address.street))
        .text("PstCd", text(address.postcode))
        .text("TwnNm", text(address.town))
        .text("Ctry", address.country);
}

IsoElement IsoFormat::add_agent(const IsoElement& parent, std::string_view role,
                                const std::string& bic) const {
  return parent.add(role)
      .add("FinInstnId")
      .text(profile_.message == IsoMessage::pain001_03 ? "BIC" : "BICFI", bic);
}

bool IsoFormat::is_salary(const SettlementOrder& order) const {
  return is_slice(order) &&
         ((order.job && profile_.payrolls_are_salaries) || in_metadata(order, "category_purpose") == "SALA");
}

void IsoFormat::add_true_payer(const IsoElement& parent, const SettlementOrder& order) const {
  const auto name = carried(order, order.payer.name, sepa_name_max), id = true_payer_of(order);
  if (name.empty() && id.empty()) return;
  const auto party = parent.add("UltmtDbtr").text("Nm", name);
  const bool is_business = !order.owner.empty() || order.job;
  if (!id.empty())
    party.add(is_business ? "Id/OrgId/Othr" : "Id/PrvtId/Othr").text("Id", id).text("SchmeNm/Cd", "CUST");
}

void IsoFormat::add_debtor(const IsoElement& parent, const SettlementOrder& order) const {
  add_party(parent.add("Dbtr"), order, holder_.name, holder_.address());
  add_account(parent.add("DbtrAcct"), order.payer.id);
  add_agent(parent, "DbtrAgt", between_banks() ? holder_.bic : holder_.bank);
}

void IsoFormat::add_creditor(const IsoElement& parent, const SettlementOrder& order) const {
  const auto bank = add_agent(parent, "CdtrAgt", order.payee.bank);
  if (writes_clearing_number(order)) {
    const ClearingSystem* system = clearing_system_of(order);
    bank.add("ClrSysMmbId")
        .text("ClrSysId/Cd", system ? std::string(system->iso) : "")
        .text("MmbId", order.payout.clearing_number);
  }
  add_party(parent.add("Cdtr"), order, order.payee.name, PostalAddress::from(order.payout.address));
  add_account(parent.add("CdtrAcct"), order.payee.id);
}

void IsoFormat::write_pain(const IsoElement& message, const FileHead& head,
                           std::span<const SettlementPtr> payments) const {
  const SettlementOrder& all = payments.front()->order;
  const bool old = profile_.message == IsoMessage::pain001_03;
  const auto count = std::to_string(payments.size()),
             sum = format_amount(total_of(payments), all.amount.currency);
  const auto initiator = message.add("GrpHdr")
                             .text("MsgId", head.message_id)
                             .text("CreDtTm", iso_time(head.at))
                             .text("NbOfTxs", count)
                             .text("CtrlSum", sum)
                             .add("InitgPty")
                             .text("Nm", carried(all, holder_.name, sepa_name_max));
  if (!profile_.customer_number.empty())
    initiator.add("Id/OrgId/Othr")
        .text("Id", profile_.customer_number)
        .text("SchmeNm/Cd", profile_.customer_scheme);

  // Each payment is booked by itself, so that the statement has its reference.
  const auto batch = message.add("PmtInf");
  batch.text("PmtInfId", head.message_id)
      .text("PmtMtd", "TRF")
      .text("BtchBookg", "false")
      .text("NbOfTxs", count)
      .text("CtrlSum", sum);
  // The type stands with the batch or with each payment, never with both.
  const bool has_one_type = std::ranges::all_of(
      payments, [&](const Settlement& s) { return is_salary(s.order) == is_salary(all); });
  if (has_one_type) add_payment_type(batch, all, is_salary(all));
  batch.text(old ? "ReqdExctnDt" : "ReqdExctnDt/Dt", execution_date(payments.front(), head.at));
  add_debtor(batch, all);
  batch.text("ChrgBr", charge_bearer(all));
  for (const Settlement& s : payments) {
    const auto transfer = batch.add("CdtTrfTxInf");
    transfer.add("PmtId")
        .text("EndToEndId", s.reference)
        .text("UETR", !old && all.method == Method::SWIFT ? uetr_of(s.reference) : "");
    if (!has_one_type) add_payment_type(transfer, all, is_salary(s.order));
    transfer.amount("Amt/InstdAmt", s.order.amount);
    add_true_payer(transfer, s.order);
    add_creditor(transfer, s.order);
    transfer.text("RmtInf/Ustrd", carried(all, s.order.purpose, iso_text_max));
  }
}

void IsoFormat::write_pacs(const IsoElement& message, const FileHead& head,
                           std::span<const SettlementPtr> payments) const {
  const SettlementOrder& all = payments.front()->order;
  const auto day = execution_date(payments.front(), head.at);
  const bool swift = goes_alone(all);
  const auto group = message.add("GrpHdr");
  group.text("MsgId", head.message_id)
      .text("CreDtTm", iso_time(head.at))
      .text("NbOfTxs", std::to_string(payments.size()));
  if (!swift)
    group.amount("TtlIntrBkSttlmAmt", {total_of(payments), all.amount.currency}).text("IntrBkSttlmDt", day);
  // The bank that gets the message debits our account with it.
  const auto settled_by = group.add("SttlmInf").text("SttlmMtd", "INDA");
  if (from_treasury(all)) add_account(settled_by.add("SttlmAcct"), all.payer.id);

  for (const Settlement& s : payments) {
    const auto transfer = message.add("CdtTrfTxInf");
    transfer.add("PmtId")
        .text("InstrId", s.reference.substr(0, short_reference_size))
        .text("EndToEndId", s.reference)
        .text("TxId", s.reference)
        .text("UETR", uetr_of(s.reference));
    add_payment_type(transfer, all, is_salary(s.order));
    transfer.amount("IntrBkSttlmAmt", s.order.amount)
        .text("IntrBkSttlmDt", swift ? day : "")
        .text("ChrgBr", pays_beneficiary(all) ? charge_bearer(all) : "");
    add_agent(transfer, "InstgAgt", holder_.bic);
    add_agent(transfer, "InstdAgt", holder_.bank);
    if (pays_beneficiary(all)) {
      add_true_payer(transfer, s.order);
      add_debtor(transfer, all);
      add_creditor(transfer, s.order);
    } else {
      add_agent(transfer, "Dbtr", s.order.payer.bank);
      add_agent(transfer, "Cdtr", s.order.payee.bank);
    }
    transfer.text("RmtInf/Ustrd", carried(all, s.order.purpose, iso_text_max));
  }
}

WrittenFile IsoFormat::finished(const IsoDocument& document, const IsoElement& message,
                                const std::string& name, const FileHead& head,
                                const SettlementOrder& order) const {
  if (!goes_alone(order)) {
    if (profile_.place_for_signature && name != to_string(IsoMessage::pain001_03))
      message.add("SplmtryData/Envlp");
    return {name, ".xml", xml_declaration + document.text()};
  }
  const IsoDocument header("head.001.001.02", "AppHdr");
  add_agent(header.root(), "Fr/FIId", holder_.bic);
  add_agent(header.root(), "To/FIId", holder_.bank);
  header.root()
      .text("BizMsgIdr", head.message_id)
      .text("MsgDefIdr", name)
      .text("BizSvc", profile_.business_service)
      .text("CreDt", iso_time(head.at));
  if (profile_.place_for_signature) header.root().add("Sgntr");
  return {name, ".xml", xml_declaration + ("<Envelope>" + header.text()) + document.text() + "</Envelope>"};
}

Result<WrittenFile> IsoFormat::write(const FileHead& head, std::span<const SettlementPtr> payments) const {
  for (const Settlement& s : payments)
    if (auto wrong = against_scheme(s.order, holder_, basic_latin(s.order))) return std::move(*wrong);
  const SettlementOrder& all = payments.front()->order;
  const std::string name(pays_beneficiary(all) ? to_string(profile_.message) : "pacs.009.001.08");
  const bool has_schema = profile_.schema && pays_beneficiary(all);
  const IsoDocument document(has_schema ? profile_.schema->target_namespace() : name);
  const auto message = document.root().add(!between_banks()        ? "CstmrCdtTrfInitn"
                                           : pays_beneficiary(all) ? "FIToFICstmrCdtTrf"
                                                                   : "FICdtTrf");
  if (between_banks())
    write_pacs(message, head, payments);
  else
    write_pain(message, head, payments);
  if (const auto fault = has_schema ? profile_.schema->fault_in(document.text()) : ""; !fault.empty())
    return Refusal{Errc::invalid_value, "", say_bank_file("against_schema", fault),
                   say_bank_file("as_the_bank_wants")};
  return finished(document, message, name, head, all);
}

std::optional<Refusal> IsoFormat::objection(const SettlementOrder& order) const {
  if (auto wrong = against_scheme(order, holder_, basic_latin(order))) return wrong;
  if (profile_.schema) {
    const SettlementPtr alone(Settlement{.order = order, .reference = reference_text({})});
    if (const auto file = write({alone->reference, one_second}, {&alone, 1}); !file) return file.refusal();
  }
  return writes_clearing_number(order) ? std::nullopt : loses_clearing_number(to_string(order.method), order);
}
}  // namespace settled
