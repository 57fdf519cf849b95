// What we write for banks, and how we read their status reports.
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/rails/routing.hpp"
#include "formats/payments/iso_format.hpp"
#include "formats/payments/iso_report.hpp"
#include "tests/shared_files.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <set>

using namespace settled;

BOOST_AUTO_TEST_SUITE(payment_files_test)
namespace {
const AccountHolder house{"La Maison", "Dakar", "SN", "SETLSNDA", "PARIFRPP"};
const FileHead head{"SF1", 1'795'175'000'000'000};

Settlement slice(Method method, Priority priority = Priority::NORMAL) {
  Settlement s{.reference = "ST0123456789ABCDEFGHJKMNPQRS"};
  SettlementOrder& order = s.order;
  order.flow = Flow::payout_slice;
  order.method = method;
  order.priority = priority;
  order.amount = {123'456, *currency_from("EUR")};
  order.purpose = "Facture <17> & août";
  order.payer = {
      .bank = "ABIDCIAB", .id = {IdType::IBAN, "FR1420041010050500013M02606"}, .name = "Cacao du Bandama"};
  order.payee = {.bank = "COBADEFF", .id = {IdType::IBAN, "DE89370400440532013000"}, .name = "Jürgen Weiß"};
  order.payout = {.address = "Domplatz 1\n50667\nKöln\nDE", .clearing_number = "37040044"};
  return s;
}

XmlSchema schema_of(const std::string& message) {
  return XmlSchema(tests::shared_path("specs/iso20022/" + message + ".xsd"));
}

void validate(const WrittenFile& file, std::set<std::string>& seen) {
  for (const auto& [root, message] :
       {std::pair<std::string, std::string>("Document", file.format), {"AppHdr", "head.001.001.02"}}) {
    const auto from = file.bytes.find('<' + root), to = file.bytes.rfind(root) + root.size() + 1;
    if (from == std::string::npos) continue;
    BOOST_TEST(schema_of(message).fault_in(file.bytes.substr(from, to - from)) == "", file.bytes);
    seen.insert(message);
  }
}

std::string objected(const PaymentFormat& format, const Settlement& s) {
  return format.objection(s.order).value_or(Refusal{.field = "none"}).field;
}

Settlement to_national_account(const std::string& bic, const std::string& clearing_number,
                               Method method = Method::SWIFT) {
  Settlement s = slice(method);
  s.order.payee.bank = bic;
  s.order.payee.id = {IdType::ACCOUNT_ID, "31926819"};
  s.order.payout.clearing_number = clearing_number;
  return s;
}

bool writes(const PaymentFormat& format, const Settlement& s, const std::string& part) {
  return !format.objection(s.order) &&
         format.write(head, std::vector<SettlementPtr>{s})->bytes.find(part) != std::string::npos;
}

void compare(const ReportedStatus& said, const nlohmann::json& status, const nlohmann::json& reasons) {
  std::vector<std::string> codes;
  for (const auto& one : reasons)
    if (!one.is_null()) codes.push_back(one);
  BOOST_TEST(said.status == (status.is_null() ? "" : status.get<std::string>()));
  BOOST_TEST(said.reasons == codes);
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_message_is_valid_by_its_official_schema, *tests::needs_shared("specs/iso20022")) {
  std::set<std::string> seen;
  for (const IsoMessage message : iso_messages)
    for (const Method method : {Method::SEPA, Method::SWIFT, Method::LOCAL_ACH})
      for (const Priority priority : {Priority::NORMAL, Priority::URGENT}) {
        const IsoFormat format(house,
                               {.message = message, .any_characters = true, .customer_number = "C042"});
        Settlement s = slice(method, priority);
        s.order.payer.account = {{{1}}};
        s.order.metadata = R"({"category_purpose":"SALA"})";
        if (message == IsoMessage::pacs008 && priority == Priority::URGENT)
          s.order.flow = Flow::between_banks;
        const std::vector<SettlementPtr> payments(format.goes_alone(s.order) ? 1 : 2, s);
        const auto file = *format.write(head, payments);
        const BankFile sent{.format = file.format, .message_id = head.message_id, .created_at = head.at};
        for (const auto& one :
             {file, format.question(head, sent, payments), format.recall(head, sent, s, "DUPL")})
          validate(one, seen);
      }
  BOOST_TEST(seen.size() == 8U);
}

BOOST_AUTO_TEST_CASE(a_banks_own_schema_refuses_an_order_when_it_is_given,
                     *tests::needs_shared("specs/iso20022")) {
  const IsoFormat swiss(house, {.message = IsoMessage::pain001_03,
                                .any_characters = true,
                                .schema = schema_of("pain.001.001.03.ch.02")});
  Settlement s = slice(Method::LOCAL_ACH);
  s.order.payee.name = "Esi Ofori";
  s.order.purpose = s.order.payout.address = "";
  BOOST_TEST(swiss.objection(s.order).value_or(Refusal{}).detail.in(Lang::en) == "");
  s.order.payee.name = "Ɛsi Ɔfori";
  BOOST_TEST(swiss.objection(s.order).value().detail.in(Lang::en).find("Nm") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_rule_of_a_scheme_names_its_field) {
  const IsoFormat format(house, {});
  const auto with = [&](Method method, void (*change)(SettlementOrder&)) {
    Settlement s = slice(method);
    change(s.order);
    return objected(format, s);
  };
  BOOST_TEST(with(Method::SEPA, [](auto& o) { o.payee.name.assign(70, 'a'); }) == "none");
  BOOST_TEST(with(Method::SEPA, [](auto& o) { o.payee.name.assign(71, 'a'); }) == "/beneficiary/name");
  BOOST_TEST(with(Method::SEPA, [](auto& o) { o.payee.name = "محمد"; }) == "/beneficiary/name");
  BOOST_TEST(with(Method::SEPA, [](auto& o) { o.payee.id.id = "SN08SN0100152000048500003035"; }) ==
             "/beneficiary/iban");
  BOOST_TEST(with(Method::SEPA, [](auto& o) { o.amount.minor = 100'000'000'000; }) == "/amount");
  BOOST_TEST(with(Method::SEPA, [](auto& o) { o.payee.name = "\u0301"; }) == "/beneficiary/name");
  BOOST_TEST(with(Method::SWIFT, [](auto& o) { o.payout.address.clear(); }) == "/beneficiary/town");
}

BOOST_AUTO_TEST_CASE(an_iso_message_has_the_clearing_number_with_its_system) {
  for (const IsoMessage message : iso_messages) {
    const IsoFormat format(house, {.message = message});
    for (const Method method : {Method::SWIFT, Method::LOCAL_ACH})
      BOOST_TEST(
          writes(format, to_national_account("LONDGB2L", "601613", method),
                 "<ClrSysMmbId><ClrSysId><Cd>GBDSC</Cd></ClrSysId><MmbId>601613</MmbId></ClrSysMmbId>"));
    BOOST_TEST(writes(format, to_national_account("YORKUS33", "123456780"),
                      "USABA</Cd></ClrSysId><MmbId>123456780<"));
    BOOST_TEST(writes(format, to_national_account("ACCRGHAC", "130101", Method::LOCAL_ACH),
                      "<ClrSysMmbId><MmbId>130101<"));
    BOOST_TEST(objected(format, to_national_account("ACCRGHAC", "130101")) == "/beneficiary/clearing_number");
    BOOST_TEST(objected(format, to_national_account("LONDGB2L", "60161")) == "/beneficiary/clearing_number");
  }
}

BOOST_AUTO_TEST_CASE(an_mt103_has_the_clearing_number_in_field_57) {
  const auto format = mt_format(house, false);
  BOOST_TEST(
      writes(*format, to_national_account("LONDGB2L", "601613"), "\n:57A://SC601613\r\nLONDGB2L\r\n:59F:"));
  BOOST_TEST(writes(*format, to_national_account("YORKUS33", "123456780"), "\n:57C://FW123456780\r\n:59F:"));
  BOOST_TEST(writes(*format, to_national_account("YORKUS33", ""), "\n:57A:YORKUS33\r\n:59F:"));
  BOOST_TEST(objected(*format, to_national_account("TOKYJPJT", "0005001")) == "/beneficiary/clearing_number");
}

BOOST_AUTO_TEST_CASE(a_purpose_cannot_add_a_field_to_an_mt103) {
  Settlement s = slice(Method::SWIFT);
  s.order.purpose = ":32A:261120EUR9,";
  const auto bytes = mt_format(house, false)->write(head, std::vector<SettlementPtr>{s})->bytes;
  BOOST_TEST(bytes ==
             "{1:F01SETLSNDAAXXX0000000000}{2:I103PARIFRPPXXXXN}{3:{121:" + uetr_of(s.reference) +
                 "}}{4:\r\n"
                 ":20:ST0123456789ABCD\r\n:23B:CRED\r\n:32A:261120EUR1234,56\r\n:33B:EUR1234,56\r\n"
                 ":50F:/FR1420041010050500013M02606\r\n1/La Maison\r\n3/SN/Dakar\r\n"
                 ":53B:/FR1420041010050500013M02606\r\n:57A:COBADEFF\r\n"
                 ":59F:/DE89370400440532013000\r\n1/Jurgen Weiss\r\n2/Domplatz 1\r\n3/DE/Koln,50667\r\n"
                 ":70:/ROC/ST0123456789ABCDEFGHJKMNPQRS\r\n.32A:261120EUR9,\r\n:71A:SHA\r\n-}");
}

BOOST_AUTO_TEST_CASE(each_sample_report_is_read_as_its_summary_says,
                     *tests::needs_shared("samples/pain001")) {
  int reports = 0;
  for (const auto& entry : std::filesystem::directory_iterator(tests::shared_path("samples/pain001"))) {
    if (entry.path().extension() != ".xml") continue;
    BOOST_TEST_INFO_SCOPE(entry.path());
    const auto summary = nlohmann::json::parse(tests::file_text(entry.path().string() + ".summary.json"));
    if (summary.value("kind", "") != "CstmrPmtStsRpt") continue;
    ++reports;
    const BankReport report = read_bank_report(FileBytes(tests::file_text(entry.path())))->value();
    BOOST_TEST(report.message_id == summary.value("message_id", ""));
    BOOST_TEST(report.groups.at(0).message_id == summary.value("original_message_id", ""));
    compare(report.groups.at(0).said, summary.at("group_status"), summary.at("group_reasons"));
    std::size_t groups = 1, payments = 0;
    for (const auto& batch : summary.at("payments")) {
      BOOST_TEST(report.groups.at(groups).batch_id == batch.value("original_pmt_inf_id", ""));
      compare(report.groups.at(groups++).said, batch.at("status"), batch.at("reasons"));
      for (const auto& line : batch.at("transactions")) {
        BOOST_TEST(report.payments.at(payments).end_to_end == line.value("original_end_to_end_id", ""));
        compare(report.payments.at(payments++).said, line.at("status"), line.at("reasons"));
      }
    }
    BOOST_TEST((report.groups.size() == groups && report.payments.size() == payments));
  }
  BOOST_TEST(reports >= 6);
}

BOOST_AUTO_TEST_CASE(a_recall_over_swift_keeps_the_rules_of_cbpr_plus) {
  const IsoFormat format(house, {.message = IsoMessage::pacs008});
  const auto file = format.recall({"SF0123456789ABCDEFGHJKMNPQRS", head.at},
                                  {.format = "pacs.008.001.08", .message_id = "SF1", .created_at = head.at},
                                  slice(Method::SWIFT), "AC03");
  for (const char* part :
       {"<CxlId>ABCDEFGHJKMNPQRS</CxlId>", "<Case><Id>ST0123456789ABCD</Id>",
        "<Rsn><Cd>NARR</Cd></Rsn><AddtlInf>AC03 ", "<OrgnlInstrId>ST0123456789ABCD</OrgnlInstrId>"})
    BOOST_TEST(file.bytes.find(part) != std::string::npos, part);
}

BOOST_AUTO_TEST_CASE(a_file_names_the_true_payer_our_customer_number_and_salaries) {
  Settlement salary = slice(Method::LOCAL_ACH);
  salary.order.payer.account = {{{1}}};
  salary.order.metadata = R"({"category_purpose":"SALA"})";
  const std::vector<SettlementPtr> mixed{salary, slice(Method::LOCAL_ACH)};
  for (const IsoMessage message : iso_messages) {
    const auto file = *IsoFormat(house, {.message = message, .customer_number = "C042"}).write(head, mixed);
    const auto has = [&](const std::string& part) { return file.bytes.find(part) != std::string::npos; };
    BOOST_TEST(
        has("<UltmtDbtr><Nm>Cacao du Bandama</Nm><Id><PrvtId><Othr><Id>" + true_payer_of(salary.order)));
    BOOST_TEST(has("<OrgId><Othr><Id>C042</Id>") == (message != IsoMessage::pacs008));
    BOOST_TEST(has("</PmtId><PmtTpInf><CtgyPurp><Cd>SALA</Cd>"));
    BOOST_TEST(file.bytes.find("SALA") == file.bytes.rfind("SALA"));
  }
  BOOST_TEST(mt_format(house, false)
                 ->write(head, mixed)
                 ->bytes.find("/ULTD/" + true_payer_of(salary.order) + "\r\nCacao") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(euros_from_dakar_go_by_swift) {
  Settlement s = slice(Method::SEPA);
  s.order.payer.id.id = "SN08SN0100152000048500003035";
  BOOST_TEST(objected(IsoFormat(house, {}), s) == "/method");
  std::vector<RailRule> rails{{.banks = {"*"}, .terms = {.payouts = {"DAKRSNDA"}, .takes_files = true}}};
  BOOST_TEST(to_string(method_within_reach(rails, s.order)) == "SWIFT");
  rails.push_back({.banks = {"*"}, .terms = {.payouts = {"PARIFRPP"}, .takes_files = true}});
  BOOST_TEST(to_string(method_within_reach(rails, s.order)) == "SEPA");
}

BOOST_AUTO_TEST_CASE(an_account_number_of_cemac_needs_its_length_and_its_key) {
  BOOST_TEST(!check_cemac_number("CM", "10002000300277976315008"));
  BOOST_TEST(check_cemac_number("CM", "10002000300277976415008").has_value());
  BOOST_TEST(check_cemac_number("CM", "1000200030027797631508").has_value());
}

BOOST_AUTO_TEST_SUITE_END()
