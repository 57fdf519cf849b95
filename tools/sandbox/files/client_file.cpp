#include "tools/sandbox/files/client_file.hpp"

#include "domain/bank_files/bank_report.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/statements/bank_amount.hpp"
#include "pugixml.hpp"

#include <algorithm>
#include <sstream>

namespace settled::sandbox {
namespace {

/// The first of these paths that the element has, or else its parent.
pugi::xml_node nearest(const pugi::xml_node& element, std::initializer_list<const char*> paths) {
  for (const auto& level : {element, element.parent()})
    for (const char* path : paths)
      if (const auto found = level.first_element_by_path(path)) return found;
  return {};
}

void take_transfers(const pugi::xml_node& message, ClientFile& file) {
  BankAmount sum;
  for (const auto& found : message.select_nodes("CdtTrfTxInf | PmtInf/CdtTrfTxInf")) {
    const auto text = [&](auto... paths) {
      return std::string(nearest(found.node(), {paths...}).child_value());
    };
    const auto amount = nearest(found.node(), {"Amt/InstdAmt", "IntrBkSttlmAmt"});
    const auto money = money_of({amount.child_value(), amount.attribute("Ccy").value()});
    const auto iban = text("CdtrAcct/Id/IBAN");
    const Order order{
        .reference = text("PmtId/EndToEndId"),
        .amount = money.value_or(Money{}),
        .creditor_bank = text("CdtrAgt/FinInstnId/BICFI", "CdtrAgt/FinInstnId/BIC", "Cdtr/FinInstnId/BICFI"),
        .beneficiary = text("CdtrAcct/Id/IBAN", "CdtrAcct/Id/Othr/Id"),
        .account = text("DbtrAcct/Id/IBAN", "DbtrAcct/Id/Othr/Id")};
    if (!money || order.reference.empty() || order.creditor_bank.empty()) file.wrong = "FF01";
    sum += BankAmount::from(amount.child_value()).value_or(BankAmount());
    file.items.push_back({order, file.message_id, iban.empty() || iban_from(iban) ? "" : "AC01"});
  }
  if (const auto total = nearest(message, {"GrpHdr/CtrlSum", "GrpHdr/TtlIntrBkSttlmAmt"});
      total && BankAmount::from(total.child_value()) != sum)
    file.wrong = "AM10";
  if (nearest(message, {"GrpHdr/NbOfTxs"}).text().as_ullong() != file.items.size()) file.wrong = "AM18";
}

/// All of a netting is one payment of its debits, so that it is executed or refused as a whole.
void take_movements(const pugi::xml_node& message, ClientFile& file) {
  Order order{.reference = message.child("SttlmReq").child_value("InstrId")};
  std::int64_t credits = 0;
  for (const auto& movement : message.child("SttlmReq").children("MvmntRcrd")) {
    const auto amount = movement.first_element_by_path("Amt/Amt");
    const Money money = money_of({amount.child_value(), amount.attribute("Ccy").value()}).value_or(Money{});
    (std::string_view(amount.parent().child_value("CdtDbt")) == "DBIT" ? order.amount.minor : credits) +=
        money.minor;
    order.amount.currency = money.currency;
    order.creditor_bank = movement.first_element_by_path("Ptcpt/Id/OrgId/AnyBIC").child_value();
  }
  if (credits == 0 || credits != order.amount.minor) file.wrong = "AM10";
  file.items.push_back({order, file.message_id});
}

ClientFile read_mt(const std::string& bytes) {
  constexpr std::size_t date_size = 6, tag_size = 5;
  ClientFile file{.format = "MT"};
  std::istringstream messages(bytes);
  for (std::string message; std::getline(messages, message, '$');) {
    const auto after = [&](std::string_view start) {
      const auto at = message.find(start);
      return at == message.npos
                 ? ""
                 : message.substr(at + start.size(), message.find('\r', at) - at - start.size());
    };
    auto value = after(":32A:").erase(0, date_size);
    std::ranges::replace(value, ',', '.');
    const auto money =
        value.size() < tag_size ? std::nullopt : money_of({value.substr(3), value.substr(0, 3)});
    const Order order{.reference = after(":70:/ROC/").append(after(":72:/BNF/")),
                      .amount = money.value_or(Money{}),
                      .creditor_bank = after(":57A:").append(after(":58A:")),
                      .account = after(":53B:/")};
    if (!money || order.reference.empty()) file.wrong = "FF01";
    file.items.push_back({order, ""});
  }
  return file;
}

}  // namespace

ClientFile read_client_file(const std::string& bytes) {
  if (bytes.starts_with("{1:")) return read_mt(bytes);
  pugi::xml_document tree;
  if (!tree.load_buffer(bytes.data(), bytes.size())) return {.wrong = "FF01"};
  const auto document = nearest(tree, {"Document", "Envelope/Document"}), message = document.first_child();
  const std::string space = document.attribute("xmlns").value(), name = message.name();
  ClientFile file{.format = space.substr(space.find_last_of(":/") + 1),
                  .message_id = nearest(message, {"GrpHdr/MsgId", "Assgnmt/Id"}).child_value()};
  if (name == "MulSttlmReq" || message.select_node("GrpHdr/SttlmInf[SttlmMtd='CLRG']")) {
    (name == "MulSttlmReq" ? take_movements : take_transfers)(message, file);
    // It moves the participants' money, which no statement of the client shows.
    for (auto& item : file.items) item.order.account = "SBX-CLEARING";
    return file;
  }
  if (!name.ends_with("Req")) {
    take_transfers(message, file);
    return file;
  }
  file.kind = name.ends_with("CxlReq") ? ClientFile::Kind::recall : ClientFile::Kind::question;
  for (const auto& one : message.select_nodes(".//TxInf"))
    file.items.push_back({{.reference = one.node().child_value("OrgnlEndToEndId")},
                          nearest(one.node(), {"OrgnlGrpInf/OrgnlMsgId"}).child_value()});
  return file;
}
}  // namespace settled::sandbox
