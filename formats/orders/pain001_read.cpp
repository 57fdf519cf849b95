#include "domain/settlements/order_fields.hpp"
#include "domain/written/written_amount.hpp"
#include "formats/orders/pain001.hpp"
#include "formats/sheets/decimal_sum.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"

#include <pugixml.hpp>

#include <algorithm>
#include <cstdint>

namespace settled {
namespace {

std::string_view local_name(const pugi::xml_node& node) {
  const std::string_view name = node.name();
  const auto colon = name.find(':');
  return colon == std::string_view::npos ? name : name.substr(colon + 1);
}
pugi::xml_node child(const pugi::xml_node& node, std::string_view name) {
  for (const auto& c : node.children())
    if (c.type() == pugi::node_element && local_name(c) == name) return c;
  return {};
}
std::size_t count(const pugi::xml_node& node, std::string_view name) {
  std::size_t n = 0;
  for (const auto& c : node.children()) n += c.type() == pugi::node_element && local_name(c) == name ? 1 : 0;
  return n;
}
/// The text of the element at the end of a path, without blanks at both ends. Joins all its pieces, because a
/// comment in the middle of an amount must not shorten the amount.
template <class... Names>
std::string text(pugi::xml_node node, Names... names) {
  ((node = child(node, names)), ...);
  std::string whole;
  for (const auto& piece : node.children())
    if (piece.type() == pugi::node_pcdata || piece.type() == pugi::node_cdata) whole += piece.value();
  const std::string_view value = whole;
  constexpr std::string_view blank = " \t\r\n";
  const auto first = value.find_first_not_of(blank);
  if (first == std::string_view::npos) return {};
  return std::string(value.substr(first, value.find_last_not_of(blank) - first + 1));
}

/// The texts of RmtInf in their order: its lines, and the references and remarks of its structured part.
void append_remittance(std::string& all, const pugi::xml_node& node) {
  for (const auto& part : node.children()) {
    const auto name = local_name(part);
    const bool wanted = name == "Ustrd" || name == "Ref" || name == "Nb" || name == "AddtlRmtInf";
    if (const auto words = wanted ? text(part) : ""; !words.empty()) all += (all.empty() ? "" : " ") + words;
    append_remittance(all, part);
  }
}

std::string bic(const pugi::xml_node& agent) {
  const auto institution = child(agent, "FinInstnId");
  auto value = text(institution, "BICFI");
  return value.empty() ? text(institution, "BIC") : value;
}
std::string account(const pugi::xml_node& node) {
  auto iban = text(node, "Id", "IBAN");
  return iban.empty() ? text(node, "Id", "Othr", "Id") : iban;
}

struct TypeInformation {
  std::string priority, method;
};
/// The PmtTpInf of a transfer replaces that of its block.
TypeInformation type_information(const pugi::xml_node& block, const pugi::xml_node& transfer) {
  auto info = child(transfer, "PmtTpInf");
  if (!info) info = child(block, "PmtTpInf");
  TypeInformation out{text(info, "InstrPrty") == "HIGH" ? "HIGH" : "NORMAL", "LOCAL_ACH"};
  for (const auto& c : info.children()) {
    if (local_name(c) != "SvcLvl") continue;
    const auto level = text(c, "Cd");
    if (level == "URGP") out.priority = "URGENT";
    if (level == "SEPA") out.method = "SEPA";
  }
  return out;
}

/// The schema requires this field, so files write "NOTPROVIDED" if there is no id.
bool provided(const std::string& id) {
  return !id.empty() && id != "NOTPROVIDED" && id != "NOTAVAIL" && id != "NOT PROVIDED";
}

/// Makes an id for an obligation that has none. The same file always gives the same id.
std::string derived_id(const Pain001Transfer& t, std::size_t place) {
  constexpr std::size_t longest = 64;
  auto id = t.payment_information_id + '/' +
            (provided(t.instruction_id) ? t.instruction_id : '#' + std::to_string(place));
  if (id.size() <= longest) return id;
  auto head = id.substr(0, longest - 17);
  while (!valid_utf8(head)) head.pop_back();
  return head + '~' + stable_hash_text(id);
}

/// Returns at most 140 characters in one line. Returns an empty text if it would contain an invisible
/// character. The payment must not fail for that, and the metadata of the order still has the whole text.
std::string one_line(std::string_view text) {
  std::string line;
  for (const char c : text.substr(0, 2'000))
    if (!has_control({&c, 1}) && c != ' ')
      line += c;
    else if (!line.empty() && line.back() != ' ')
      line += ' ';
  while (!line.empty() && (character_count(line) > 140 || line.back() == ' ' || !valid_utf8(line)))
    line.pop_back();
  return hidden_in(line).empty() ? line : "";
}

Refusal refuse(Errc code, std::string element, Text detail, Text allowed = {}) {
  return {code, std::move(element), std::move(detail), std::move(allowed)};
}

std::optional<Refusal> no_transfer(const pugi::xml_node& block, const pugi::xml_node& transfer) {
  if (const auto method = text(block, "PmtMtd"); !method.empty() && method != "TRF" && method != "TRA")
    return refuse(Errc::invalid_value, "PmtMtd", say_file("pain_method", excerpt(method)),
                  verbatim("TRF, TRA"));
  if (count(transfer, "Amt") != 1)
    return refuse(Errc::malformed_body, "Amt", say_order_file("pain_amounts", count(transfer, "Amt")),
                  say_order_file("exactly_one"));
  const auto amount = child(transfer, "Amt");
  if (child(amount, "EqvtAmt"))
    return refuse(Errc::invalid_value, "EqvtAmt", say_order_file("pain_equivalent"),
                  say_order_file("pain_instructed"));
  if (count(amount, "InstdAmt") != 1)
    return refuse(Errc::missing_field, "InstdAmt", say_order_file("pain_no_amount"),
                  say_order_file("exactly_one"));
  if (const auto digits = text(amount, "InstdAmt"); !DecimalSum{}.add(digits))
    return refuse(Errc::invalid_value, "amount", say("not_an_amount", excerpt(digits)), say("amount_form"));
  return std::nullopt;
}

/// The bank of a debtor or a creditor.
struct Agent {
  std::string bic = {};
  std::string found_by = {};  // the IBAN or clearing number that the directory was asked for
  std::optional<Refusal> refusal = {};
};

/// The code of a clearing system, such as GBDSC, begins with its country.
std::string country_of_clearing(const pugi::xml_node& institution, const std::string& number) {
  for (const std::string& country : {text(institution, "ClrSysMmbId", "ClrSysId", "Cd").substr(0, 2),
                                     text(institution, "PstlAdr", "Ctry"), number.substr(0, 2)})
    if (!check_country_code(country)) return country;
  return {};
}

/// `side` is "Dbtr" or "Cdtr".
Agent agent_of(const pugi::xml_node& parent, const std::string& side, const Directories& directories) {
  const auto element = child(parent, side + "Agt");
  if (auto named = bic(element); provided(named)) return {std::move(named)};

  const auto refused = [&](const char* part, Refusal why) {
    why.field = side + part;
    return Agent{.refusal = std::move(why)};
  };
  const auto listed_for = [&](const std::string& country, std::string_view number, std::string found_by) {
    auto bank = directories(country).bank_of(number);
    return bank ? Agent{bank->bic, std::move(found_by)} : refused("Agt", std::move(bank.refusal()));
  };
  if (const auto number = account(child(parent, side + "Acct")); directories && looks_like_iban(number)) {
    const auto iban = iban_from(number);
    return iban ? listed_for(iban->country(), iban->from_bank_code(), iban->text)
                : refused("Acct", iban.refusal());
  }
  const auto institution = child(element, "FinInstnId");
  const auto member = compact_number(text(institution, "ClrSysMmbId", "MmbId"));
  if (const auto country = country_of_clearing(institution, member);
      directories && !member.empty() && !country.empty())
    return listed_for(country, member, country + '/' + member);
  return refused("Agt", refuse(Errc::missing_field, "",
                               side == "Dbtr" ? say_order_file("pain_no_debtor_bic")
                                              : say_order_file("pain_no_creditor_bic"),
                               verbatim(side + "Agt/FinInstnId/BICFI")));
}

Pain001Transfer read_transfer(const pugi::xml_node& block, const pugi::xml_node& transfer, std::size_t place,
                              const Directories& directories) {
  Pain001Transfer out;
  const auto ids = child(transfer, "PmtId");
  out.payment_information_id = text(block, "PmtInfId");
  out.instruction_id = text(ids, "InstrId");
  out.end_to_end_id = text(ids, "EndToEndId");
  const auto amount = child(child(transfer, "Amt"), "InstdAmt");
  out.amount = text(amount);
  out.currency = amount.attribute("Ccy").value();
  out.debtor = text(block, "Dbtr", "Nm");
  out.creditor = text(transfer, "Cdtr", "Nm");
  out.creditor_account = account(child(transfer, "CdtrAcct"));
  for (const char* name : {"BICFI", "BIC"})
    out.creditor_bic += child(child(child(transfer, "CdtrAgt"), "FinInstnId"), name).child_value();
  out.has_iban = !text(transfer, "CdtrAcct", "Id", "IBAN").empty();
  append_remittance(out.remittance, child(transfer, "RmtInf"));

  OrderText order;
  order["obligation_id"] = provided(out.end_to_end_id) ? out.end_to_end_id : derived_id(out, place);
  const Agent payer = agent_of(block, "Dbtr", directories), payee = agent_of(transfer, "Cdtr", directories);
  order["from_bank"] = payer.bic;
  order["to_bank"] = payee.bic;
  out.row.payer_code = payer.found_by;
  // In XML the point is the decimal sign, so "150.000" is 150.
  const auto written = written_amount(out.amount);
  order["amount"] = written ? written->decided(DecimalSign::point).value_or("") : out.amount;
  order["currency"] = out.currency;
  const auto date = child(block, "ReqdExctnDt");
  auto& day = order["settlement_date"];
  day = text(date, "Dt");
  if (day.empty()) day = text(date, "DtTm");
  if (day.empty()) day = text(date);
  // The day may be followed by a time or, from some banks, by a time zone. Neither changes the day.
  if (day.size() > 10) day.resize(10);
  out.date = day;
  const auto type = type_information(block, transfer);
  order["priority"] = type.priority;
  order["method"] = type.method;
  order["purpose"] = one_line(out.remittance);

  out.row.obligation_id = order["obligation_id"];
  out.no_transfer = no_transfer(block, transfer);
  out.row.refusal = out.no_transfer ? out.no_transfer : payer.refusal ? payer.refusal : payee.refusal;
  if (out.row.refusal) return out;
  auto checked = order.order();
  if (!checked) {
    out.row.refusal = std::move(checked.refusal());
    return out;
  }
  out.row.order = std::move(*checked);
  // Earlier versions sent the same key with a shorter purpose.
  if (payer.found_by.empty() && payee.found_by.empty() && out.remittance != text(transfer, "RmtInf", "Ustrd"))
    out.row.former_key = idempotency_key_of(out.row.order);
  return out;
}

/// Compares the numbers that a header or a block states with the counted ones.
void compare(std::vector<Text>& warnings, const std::string& where, const pugi::xml_node& header,
             std::size_t transfers, const DecimalSum& sum) {
  if (const auto said = text(header, "NbOfTxs"); !said.empty()) {
    const auto plain = said.substr(std::min(said.find_first_not_of('0'), said.size() - 1));
    if (plain != std::to_string(transfers))
      warnings.push_back(say_file("pain_count", where, excerpt(said), transfers));
  }
  if (const auto said = text(header, "CtrlSum"); !said.empty()) {
    DecimalSum stated;
    if (!stated.add(said) || !(stated == sum))
      warnings.push_back(say_file("pain_sum", where, excerpt(said), sum.text()));
  }
}

/// The version in the root's namespace, such as "pain.001.001.09". Empty if there is none.
std::string version_of(const pugi::xml_node& root) {
  for (const auto& attribute : root.attributes()) {
    const std::string_view name = attribute.name();
    const std::string_view value = attribute.value();
    constexpr std::string_view iso = "urn:iso:std:iso:20022:tech:xsd:";
    if ((name == "xmlns" || name.starts_with("xmlns:")) && value.starts_with(iso))
      return std::string(value.substr(iso.size()));
  }
  return {};
}

bool known_version(std::string_view version) {
  // pain.001.001.03 and later, and the German subsets pain.001.002.03 and pain.001.003.03.
  if (version.empty()) return true;
  return version.size() == 15 &&
         (version.starts_with("pain.001.001.") || version.starts_with("pain.001.002.") ||
          version.starts_with("pain.001.003.")) &&
         version.substr(13) >= "03" && version.substr(13) <= "12";
}

bool is_element(const pugi::xml_node& node) { return node.type() == pugi::node_element; }
auto elements(const pugi::xml_node& node) { return std::count_if(node.begin(), node.end(), is_element); }

std::optional<Refusal> other_message(const pugi::xml_node& root) {
  const auto version = version_of(root);
  const auto name = local_name(local_name(root) == "Document" ? root.find_child(is_element) : root);
  if (name == "CstmrCdtTrfInitn" && known_version(version) && elements(root) == 1) return std::nullopt;
  return refuse(Errc::invalid_value, "",
                version.empty() ? say_order_file("pain_other", excerpt(name))
                                : say_order_file("pain_other_version", excerpt(name), excerpt(version)),
                verbatim("pain.001.001.03 … .12 (CstmrCdtTrfInitn)"));
}
}  // namespace

Pain001Stream::Pain001Stream(const FileBytes& content, Directories directories)
    : Pain001Stream(xml_text(content), std::move(directories)) {}
Pain001Stream::Pain001Stream(Result<Pieces> text, Directories directories)
    : xml_(text ? std::move(*text) : Pieces(), std::bind_front(&Pain001Stream::take, this)),
      directories_(std::move(directories)) {
  if (!text) xml_.refuse(std::move(text.refusal()));
}

std::optional<Pain001Transfer> Pain001Stream::next() {
  while (ready_.empty())
    if (!xml_.read_on()) return std::nullopt;
  auto transfer = std::move(ready_.front());
  ready_.pop_front();
  return transfer;
}

// The depths are: 1 Document, 2 CstmrCdtTrfInitn, 3 GrpHdr and PmtInf, 4 CdtTrfTxInf.
bool Pain001Stream::take(const pugi::xml_node& element, std::size_t depth) {
  if (depth > 4) return false;
  if (depth < 4)
    if (auto other = other_message(element.root().first_child())) xml_.refuse(std::move(*other));
  const auto name = local_name(element);
  if (depth == 4 && name == "CdtTrfTxInf" && local_name(element.parent()) == "PmtInf") {
    auto& transfer =
        ready_.emplace_back(read_transfer(element.parent(), element, ++block_.transfers, directories_));
    transfer.row.number = ++file_.transfers;
    block_.sum.add(transfer.amount);
    file_.sum.add(transfer.amount);
    return true;
  }
  // The transfers before it were read without their date.
  if (name == "ReqdExctnDt" && block_.transfers > 0)
    xml_.refuse(refuse(Errc::malformed_body, "", say_bulk("bulk_xml_late_date")));
  if (depth == 3 && name == "PmtInf") {
    constexpr std::size_t warnings_max = 20;
    if (warnings_.size() < warnings_max)
      compare(warnings_, "PmtInf " + quoted(text(element, "PmtInfId")), element, block_.transfers,
              block_.sum);
    block_ = {};
    return true;
  }
  if (depth == 3 && name == "GrpHdr") {
    version_ = version_of(element.root().first_child());
    message_id_ = text(element, "MsgId");
  }
  if (depth == 2) compare(warnings_, "GrpHdr", child(element, "GrpHdr"), file_.transfers, file_.sum);
  return false;
}
}  // namespace settled
