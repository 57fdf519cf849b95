#include "tools/sandbox/statements/day_statement.hpp"

#include "formats/sheets/csv.hpp"
#include "formats/sheets/workbook.hpp"
#include "text/encoding/markup.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace settled::sandbox {
namespace {
std::string_view return_reason(const BookedLine& line) {
  return line.kind == BookedLine::Kind::returned ? line.reason : std::string_view();
}

/// The days since 1970, so that no number is missing between two days.
int number_of(const DayStatement& statement) {
  if (statement.number != 0) return statement.number;
  return static_cast<int>(std::chrono::sys_days(statement.day).time_since_epoch().count());
}

std::string size_of(std::int64_t minor, Currency currency) {
  return format_amount(std::abs(minor), currency);
}

/// D, C, RD or RC. RD takes a debit back.
const char* mark_of(const BookedLine& line) {
  if (line.kind == BookedLine::Kind::reversal) return line.amount < 0 ? "RC" : "RD";
  return line.amount < 0 ? "D" : "C";
}

const char* swift_type(const BookedLine& line) {
  return line.kind == BookedLine::Kind::charge     ? "NCHG"
         : line.kind == BookedLine::Kind::returned ? "NRTI"
                                                   : "NTRF";
}

std::string swift_amount(std::int64_t minor, Currency currency) {
  auto text = size_of(minor, currency);
  std::replace(text.begin(), text.end(), '.', ',');
  return text.find(',') == std::string::npos ? text + ',' : text;
}

void append_swift_information(std::string& out, const BookedLine& line, Currency currency) {
  constexpr std::size_t width = 65;
  std::string text;
  const auto add = [&text](const char* code, std::string_view value) {
    if (!value.empty()) text += fmt::format("/{}/{}", code, value);
  };
  if (line.fee != 0) add("CHGS", std::string(currency.code()) + swift_amount(line.fee, currency));
  add("RTRN", return_reason(line));
  add("EREF", line.reference);
  add("NAME", line.name);
  add("IBAN", line.account);
  add("BIC", line.bank);
  add("REMI", line.text);
  for (std::size_t at = 0; at < text.size();) {
    auto end = std::min(at + width, text.size());
    // No line begins within a letter, or with a sign that begins a field or ends a message.
    while (end < text.size() && end > at + 1 &&
           (text[end] == ':' || text[end] == '-' || (text[end] & 0xC0) == 0x80))
      --end;
    out.append(at == 0 ? ":86:" : "").append(text, at, end - at).append("\r\n");
    at = end;
  }
}

std::string as_swift(StatementFormat format, const DayStatement& statement) {
  constexpr std::size_t reference_size = 16;
  const auto date = settled::to_string(statement.day);
  const auto month_and_day = date.substr(5, 2) + date.substr(8, 2), day = date.substr(2, 2) + month_and_day;
  const Currency currency = statement.currency;
  const auto balance = [&](const char* tag, std::int64_t minor) {
    return fmt::format(":{}:{}{}{}{}\r\n", tag, minor < 0 ? 'D' : 'C', day, currency.code(),
                       swift_amount(minor, currency));
  };
  auto out =
      fmt::format(":20:SBX{}\r\n:25:{}\r\n:28C:{}/1\r\n", day, statement.account, number_of(statement));
  out += is_final(format) ? balance("60F", statement.opening)
                          : fmt::format(":34F:{}0,\r\n:13D:{}1200+0000\r\n", currency.code(), day);
  for (const BookedLine& line : statement.lines) {
    out += fmt::format(
        ":61:{}{}{}{}{}{}{}{}\r\n", day, month_and_day, mark_of(line), swift_amount(line.amount, currency),
        swift_type(line), line.reference.empty() ? "NONREF" : line.reference.substr(0, reference_size),
        line.bank_reference.empty() ? "" : "//", line.bank_reference.substr(0, reference_size));
    if (format != StatementFormat::mt950) append_swift_information(out, line, currency);
  }
  if (is_final(format)) out += balance("62F", statement.closing());
  out += "-}\r\n";
  return fmt::format("{{1:F01SANDSNDAAXXX0000000000}}{{2:I{}SETLSNDAXXXXN}}{{4:\r\n",
                     settled::to_string(format).substr(2)) +
         out;
}

/// `text` within the elements of a path such as "RmtInf/Ustrd"; nothing if it is empty.
std::string xml_element(std::string_view path, std::string_view text) {
  if (text.empty()) return {};
  auto inner = markup_escaped(text);
  while (!path.empty()) {
    const auto name = path.substr(path.rfind('/') + 1);
    inner = fmt::format("<{0}>{1}</{0}>", name, inner);
    path.remove_suffix(std::min(name.size() + 1, path.size()));
  }
  return inner;
}

std::string camt_amount(std::int64_t minor, Currency currency) {
  return fmt::format(R"(<Amt Ccy="{}">{}</Amt><CdtDbtInd>{}</CdtDbtInd>)", currency.code(),
                     size_of(minor, currency), minor < 0 ? "DBIT" : "CRDT");
}

std::string camt_entry(const BookedLine& line, Currency currency, const std::string& date) {
  using enum BookedLine::Kind;
  // What comes back keeps the parties of the payment.
  const std::string party =
      (line.amount < 0) == (line.kind == transfer || line.kind == charge) ? "Cdtr" : "Dbtr";
  const auto parties =
      xml_element(party + "/Pty/Nm", line.name) + xml_element(party + "Acct/Id/Othr/Id", line.account);
  return fmt::format(
      "<Ntry>{0}{1}<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>{2}</Dt></BookgDt><ValDt><Dt>{2}</Dt></ValDt>{3}"
      "<BkTxCd><Prtry><Cd>{4}</Cd></Prtry></BkTxCd><NtryDtls>{10}<TxDtls>{5}{6}{7}{8}{9}</TxDtls></"
      "NtryDtls></"
      "Ntry>\n",
      camt_amount(line.amount, currency), line.kind == reversal ? "<RvslInd>true</RvslInd>" : "", date,
      xml_element("AcctSvcrRef", line.bank_reference), swift_type(line),
      xml_element("Refs/EndToEndId", line.reference),
      parties.empty() ? "" : "<RltdPties>" + parties + "</RltdPties>",
      xml_element("RltdAgts/" + party + "Agt/FinInstnId/BICFI", line.bank),
      xml_element("RmtInf/Ustrd", line.text), xml_element("RtrInf/Rsn/Cd", return_reason(line)),
      xml_element("Btch/PmtInfId", line.batch));
}

std::string as_camt(StatementFormat format, const DayStatement& statement) {
  const auto [message, part] = format == StatementFormat::camt052 ? std::pair("BkToCstmrAcctRpt", "Rpt")
                               : format == StatementFormat::camt053
                                   ? std::pair("BkToCstmrStmt", "Stmt")
                                   : std::pair("BkToCstmrDbtCdtNtfctn", "Ntfctn");
  const auto date = settled::to_string(statement.day);
  auto out = fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Document "
      "xmlns=\"urn:iso:std:iso:20022:tech:xsd:{0}.001.08\"><{1}>\n"
      "<GrpHdr><MsgId>SBX{3}</MsgId><CreDtTm>{4}T00:00:00Z</CreDtTm></GrpHdr>\n"
      "<{2}><Id>SBX{3}</Id><ElctrncSeqNb>{3}</ElctrncSeqNb><Acct>{5}<Ccy>{6}</Ccy></Acct>\n",
      settled::to_string(format), message, part, number_of(statement), date,
      xml_element("Id/Othr/Id", statement.account), statement.currency.code());
  if (is_final(format))
    for (const auto& [code, minor] :
         {std::pair("OPBD", statement.opening), std::pair("CLBD", statement.closing())})
      out += fmt::format("<Bal>{}{}<Dt><Dt>{}</Dt></Dt></Bal>\n", xml_element("Tp/CdOrPrtry/Cd", code),
                         camt_amount(minor, statement.currency), date);
  for (const BookedLine& line : statement.lines) out += camt_entry(line, statement.currency, date);
  return out += fmt::format("</{}></{}></Document>\n", part, message);
}

/// As the portal of a wallet operator exports it.
std::vector<std::vector<SheetCell>> sheet_rows(const DayStatement& statement) {
  std::vector<std::vector<SheetCell>> rows(1);
  for (const char* title : {"Date", "Account", "Transaction ID", "Reference", "Counterparty",
                            "Counterparty account", "Description", "Currency", "Amount", "Balance"})
    rows[0].push_back({title});
  const auto number = [&](std::int64_t minor) {
    return SheetCell{format_amount(minor, statement.currency), SheetCell::Kind::number};
  };
  std::int64_t balance = statement.opening;
  for (const BookedLine& line : statement.lines) {
    balance += line.amount + (&line == &statement.lines.back() ? statement.closing_error : 0);
    rows.push_back({{settled::to_string(statement.day)},
                    {statement.account},
                    {line.bank_reference},
                    {line.reference},
                    {line.name.empty() ? line.bank : line.name},
                    {line.account},
                    {line.text},
                    {std::string(statement.currency.code())},
                    number(line.amount),
                    number(balance)});
  }
  return rows;
}

std::string as_csv(const DayStatement& statement) {
  std::ostringstream text;
  CsvWriter csv(text);
  for (const auto& row : sheet_rows(statement)) {
    for (const SheetCell& cell : row)
      cell.kind == SheetCell::Kind::number ? csv.number(cell.text) : csv.text(cell.text);
    csv.end_row();
  }
  return std::move(text).str();
}

std::string as_json(const DayStatement& statement) {
  const auto date = settled::to_string(statement.day);
  const auto balance = [&](std::int64_t minor) {
    return JsonObject{}.text("amount", format_amount(minor, statement.currency)).text("date", date).done();
  };
  const auto transaction = [&](const BookedLine& line) {
    return JsonObject{}
        .text("amount", size_of(line.amount, statement.currency))
        .text("debit_credit", mark_of(line))
        .text("value_date", date)
        .text("entry_date", date)
        .text("transaction_type", swift_type(line))
        .text("reference", line.reference)
        .text("bank_reference", line.bank_reference)
        .text("counterparty_name", line.name)
        .text("counterparty_account", line.account)
        .text("counterparty_bank", line.bank)
        .text("supplementary_details", line.text)
        .text("return_reason", return_reason(line))
        .done();
  };
  return JsonObject{}
      .text("transaction_reference", "SBX" + date)
      .text("account_number", statement.account)
      .text("statement_number", std::to_string(number_of(statement)))
      .text("currency", statement.currency.code())
      .raw("opening_balance", balance(statement.opening))
      .raw("closing_balance", balance(statement.closing()))
      .raw("transactions", json_array(statement.lines, transaction))
      .done();
}
}  // namespace

std::int64_t DayStatement::closing() const {
  std::int64_t balance = must_add(opening, closing_error);
  for (const BookedLine& line : lines) balance = must_add(balance, line.amount);
  return balance;
}

std::string written_as(StatementFormat format, const DayStatement& statement) {
  switch (format) {
    using enum StatementFormat;
    case mt940:
    case mt942:
    case mt950:
      return as_swift(format, statement);
    case camt052:
    case camt053:
    case camt054:
      return as_camt(format, statement);
    case csv:
      return as_csv(statement);
    case xlsx:
      return write_workbook("Statement", sheet_rows(statement));
    case json:
      break;
  }
  return as_json(statement);
}

}  // namespace settled::sandbox
