#include "formats/orders/pain001.hpp"

#include "formats/sheets/decimal_sum.hpp"
#include "tests/formats/pain001_write.hpp"
#include "tests/formats/saved_files.hpp"
#include "tests/shared_files.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <libxml/parser.h>
#include <libxml/xmlschemas.h>

using namespace settled;

BOOST_AUTO_TEST_SUITE(pain001_test)
using nlohmann::json;

namespace {
std::string document(const std::string& transfers, const std::string& header = "<NbOfTxs>1</NbOfTxs>") {
  return "<Document "
         "xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.09\"><CstmrCdtTrfInitn><GrpHdr><MsgId>M"
         "</MsgId>" +
         header +
         "</GrpHdr><PmtInf><PmtInfId>P1</PmtInfId><ReqdExctnDt><DtTm>2026-11-20T10:00:00Z</DtTm></"
         "ReqdExctnDt><Dbtr>"
         "<Nm>ACME</Nm></Dbtr><DbtrAgt><FinInstnId><BICFI>ABIDCIAB</BICFI></FinInstnId></DbtrAgt>" +
         transfers + "</PmtInf></CstmrCdtTrfInitn></Document>";
}
std::string transfer(const std::string& ids = "<EndToEndId>E1</EndToEndId>",
                     const std::string& amount = "<InstdAmt Ccy=\"XOF\">1500</InstdAmt>",
                     const std::string& type = "",
                     const std::string& agent = "<FinInstnId><BICFI>DAKRSNDA</BICFI></FinInstnId>") {
  return "<CdtTrfTxInf><PmtId>" + ids + "</PmtId>" + type + "<Amt>" + amount + "</Amt><CdtrAgt>" + agent +
         "</CdtrAgt><Cdtr><Nm>Boutique</Nm></Cdtr></CdtTrfTxInf>";
}
struct Pain001 {
  std::string version, refusal;
  std::vector<Pain001Transfer> transfers;
  std::vector<std::string> warnings;
};
Pain001 read_any(const std::string& xml) {
  Pain001Stream stream{FileBytes(xml)};
  Pain001 file;
  while (auto one = stream.next()) file.transfers.push_back(std::move(*one));
  for (const Text& warning : stream.warnings()) file.warnings.push_back(warning.in(Lang::en));
  file.version = stream.version();
  if (stream.refusal()) file.refusal = stream.refusal()->detail.in(Lang::en);
  return file;
}
Pain001 read(const std::string& xml) {
  auto file = read_any(xml);
  BOOST_REQUIRE_MESSAGE(file.refusal.empty(), file.refusal);
  return file;
}
std::string refused(const std::string& xml) { return read_any(xml).refusal; }
bool mentions(const std::string& text, const std::string& word) {
  return text.find(word) != std::string::npos;
}

bool valid_against(const std::string& xml, const std::string& schema_path) {
  auto* context = xmlSchemaNewParserCtxt(schema_path.c_str());
  auto* schema = xmlSchemaParse(context);
  xmlSchemaFreeParserCtxt(context);
  BOOST_REQUIRE(schema);
  auto* document = xmlReadMemory(xml.data(), static_cast<int>(xml.size()), "x.xml", nullptr, XML_PARSE_NONET);
  BOOST_REQUIRE(document);
  auto* validator = xmlSchemaNewValidCtxt(schema);
  const int result = xmlSchemaValidateDoc(validator, document);
  xmlSchemaFreeValidCtxt(validator);
  xmlFreeDoc(document);
  xmlSchemaFree(schema);
  return result == 0;
}

Pain001File example_file() {
  Pain001File file{"MSG-1", "2026-11-20T08:00:00Z", "Société d'Abidjan & Cie", {}};
  Pain001Block block{"PMT-1", "ACME <PAY>", "CI93CI0080111301134291200589", {}};
  const struct {
    const char *id, *bank;
    Money amount;
    Priority priority;
    Method method;
  } orders[] = {{"E-1", "DAKRSNDA", {150000, *currency_from("XOF")}, Priority::NORMAL, Method::LOCAL_ACH},
                {"E-2", "COTOBJBJ", {1, *currency_from("XOF")}, Priority::HIGH, Method::LOCAL_ACH},
                {"E-3", "ACCRGHACXXX", {105050, *currency_from("GHS")}, Priority::URGENT, Method::SEPA}};
  for (const auto& o : orders) {
    SettlementOrder order{o.id, {"ABIDCIAB"}, {o.bank}, o.amount, "2026-11-20", o.priority, o.method, ""};
    block.transfers.push_back({order, "Boutique Dakar", "0123456789012", "invoice \"778\""});
  }
  file.blocks.push_back(block);
  return file;
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_credit_transfer_becomes_one_order) {
  const auto file =
      read(document(transfer() + transfer("<InstrId>I2</InstrId><EndToEndId>NOTPROVIDED</EndToEndId>",
                                          "<InstdAmt Ccy=\"GHS\"> 10.50 </InstdAmt>")));
  BOOST_TEST(file.version == "pain.001.001.09");
  BOOST_REQUIRE_EQUAL(file.transfers.size(), 2);
  const auto& first = file.transfers[0];
  BOOST_REQUIRE(!first.row.refusal);
  BOOST_TEST(first.row.order.obligation_id == "E1");
  BOOST_TEST(first.row.order.payer.bank == "ABIDCIAB");
  BOOST_TEST(first.row.order.payee.bank == "DAKRSNDA");
  BOOST_TEST(first.row.order.amount.minor == 1500);
  BOOST_TEST(first.row.order.settlement_date == "2026-11-20");
  BOOST_TEST(first.debtor == "ACME");
  BOOST_TEST(first.creditor == "Boutique");
  BOOST_TEST(file.transfers[1].row.order.obligation_id == "P1/I2");
  BOOST_TEST(file.transfers[1].row.order.amount.minor == 1050);
}

BOOST_AUTO_TEST_CASE(service_levels_become_priority_and_method) {
  const auto with = [](const std::string& type) {
    return read(document(transfer("<EndToEndId>E</EndToEndId>", "<InstdAmt Ccy=\"XOF\">1</InstdAmt>",
                                  "<PmtTpInf>" + type + "</PmtTpInf>")))
        .transfers.at(0)
        .row.order;
  };
  BOOST_TEST((with("<InstrPrty>HIGH</InstrPrty>").priority == Priority::HIGH));
  BOOST_TEST((with("<InstrPrty>NORM</InstrPrty>").priority == Priority::NORMAL));
  const auto both = with("<SvcLvl><Cd>SEPA</Cd></SvcLvl><SvcLvl><Cd>URGP</Cd></SvcLvl>");
  BOOST_TEST((both.priority == Priority::URGENT));
  BOOST_TEST((both.method == Method::SEPA));
  BOOST_TEST((with("").method == Method::LOCAL_ACH));
}

BOOST_AUTO_TEST_CASE(an_obligation_without_a_name_gets_a_stable_one_that_fits) {
  const std::string none = "<EndToEndId>NOTPROVIDED</EndToEndId>";
  const auto file = read(document(transfer(none) + transfer("<EndToEndId/>")));
  BOOST_TEST(file.transfers[0].row.order.obligation_id == "P1/#1");
  BOOST_TEST(file.transfers[1].row.order.obligation_id == "P1/#2");
  const auto long_names = [&](char last) {
    return read(document(transfer("<InstrId>" + std::string(80, 'i') + last + "</InstrId>" + none)))
        .transfers.at(0)
        .row;
  };
  BOOST_TEST(!long_names('a').refusal);
  BOOST_TEST(long_names('a').order.obligation_id.size() == 64);
  BOOST_TEST(long_names('a').order.obligation_id != long_names('b').order.obligation_id);
  BOOST_TEST(long_names('a').order.obligation_id == long_names('a').order.obligation_id);
}

BOOST_AUTO_TEST_CASE(a_transfer_that_cannot_be_an_order_is_refused_alone) {
  const std::string eur = "<InstdAmt Ccy=\"EUR\">1</InstdAmt>";
  const std::string ids = "<EndToEndId>E</EndToEndId>";
  const std::pair<std::string, std::string> cases[] = {
      {transfer(ids, "<EqvtAmt><Amt Ccy=\"EUR\">1</Amt><CcyOfTrf>XOF</CcyOfTrf></EqvtAmt>"), "EqvtAmt"},
      {transfer(ids, eur, "", "<FinInstnId/>"), "CdtrAgt"},
      {transfer(ids, ""), "InstdAmt"},
      {transfer(ids, eur + eur), "InstdAmt"},
      {transfer(ids, eur + "</Amt><Amt>" + eur), "Amt"},
      {transfer(ids, "<InstdAmt Ccy=\"XOF\">1.5</InstdAmt>"), "amount"},
      {transfer(ids, "<InstdAmt>1</InstdAmt>"), "currency"},
      {transfer(ids, "<InstdAmt Ccy=\"XOF\">1,5</InstdAmt>"), "amount"}};
  for (const auto& [xml, field] : cases) {
    const auto file = read(document(xml + transfer()));
    BOOST_REQUIRE_EQUAL(file.transfers.size(), 2);
    BOOST_REQUIRE_MESSAGE(file.transfers[0].row.refusal, field);
    BOOST_TEST(file.transfers[0].row.refusal->field == field, file.transfers[0].row.refusal->field);
    BOOST_TEST(!file.transfers[1].row.refusal);
  }
}

BOOST_AUTO_TEST_CASE(a_comment_does_not_shorten_an_amount) {
  const auto file =
      read(document(transfer("<EndToEndId>E</EndToEndId>", "<InstdAmt Ccy=\"XOF\">1<!-- -->500</InstdAmt>")));
  BOOST_TEST(file.transfers[0].row.order.amount.minor == 1500);
}

BOOST_AUTO_TEST_CASE(counts_and_sums_that_disagree_are_warnings_with_both_numbers) {
  const auto file = read(document(transfer(), "<NbOfTxs>2</NbOfTxs><CtrlSum>1500.01</CtrlSum>"));
  BOOST_REQUIRE_EQUAL(file.warnings.size(), 2);
  BOOST_TEST(mentions(file.warnings[0], "\"2\""));
  BOOST_TEST(mentions(file.warnings[0], "1"));
  BOOST_TEST(mentions(file.warnings[1], "1500.01"));
  BOOST_TEST(read(document(transfer(), "<NbOfTxs>001</NbOfTxs><CtrlSum>1500.00</CtrlSum>")).warnings.empty());
}

BOOST_AUTO_TEST_CASE(other_messages_are_refused_by_name) {
  BOOST_TEST(
      mentions(refused("<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.002.001.03\"><CstmrPmtStsRpt/>"
                       "</Document>"),
               "CstmrPmtStsRpt"));
  BOOST_TEST(mentions(refused("<html><body/></html>"), "html"));
  BOOST_TEST(mentions(
      refused("<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.02\"><CstmrCdtTrfInitn/>"
              "</Document>"),
      "pain.001.001.02"));
  BOOST_TEST(!refused("").empty());
  BOOST_TEST(!refused("<a/><b/>").empty());
  BOOST_TEST(!refused(document(transfer()) + "<x/>").empty());
}

BOOST_AUTO_TEST_CASE(document_types_and_entities_are_refused_before_parsing) {
  const std::string bomb =
      "<?xml version=\"1.0\"?><!DOCTYPE lolz [<!ENTITY a \"ha\"><!ENTITY b "
      "\"&a;&a;&a;&a;&a;&a;&a;&a;&a;&a;\">"
      "<!ENTITY c \"&b;&b;&b;&b;&b;&b;&b;&b;&b;&b;\">]><Document>&c;</Document>";
  BOOST_TEST(mentions(refused(bomb), "DOCTYPE"));
  BOOST_TEST(
      mentions(refused("<!DOCTYPE x SYSTEM \"file:///etc/passwd\">" + document(transfer())), "DOCTYPE"));
  BOOST_TEST(
      mentions(refused("<!doctype x SYSTEM \"file:///etc/passwd\">" + document(transfer())), "well-formed"));
  BOOST_TEST(mentions(refused("<x><!ENTITY xxe SYSTEM \"file:///etc/passwd\"></x>"), "well-formed"));
  BOOST_TEST(mentions(refused(document(transfer("<EndToEndId>&xxe;</EndToEndId>"))), "well-formed"));
}

BOOST_AUTO_TEST_CASE(depth_and_the_size_of_a_part_are_bounded) {
  std::string deep, wide;
  for (int i = 0; i < 100'000; ++i) {
    deep += "<a>";
    wide += "<b/>";
  }
  BOOST_TEST(mentions(refused(deep), "deeper than 64"));
  BOOST_TEST(mentions(refused(document(wide)), "too large"));
  BOOST_TEST(mentions(refused(std::string(1U << 20, ' ') + document(transfer())), "too large"));
}

BOOST_AUTO_TEST_CASE(the_declared_encoding_is_obeyed) {
  const auto creditor = [](const std::string& encoding, const std::string& name) {
    auto xml = "<?xml version=\"1.0\" encoding=\"" + encoding + "\"?>" + document(transfer());
    xml.replace(xml.find("Boutique"), 8, name);
    if (encoding == "UTF-16") xml = tests::in_utf16(xml, false);
    return read(xml).transfers.at(0).creditor;
  };
  BOOST_TEST(creditor("ISO-8859-1", "A\xEFss\xE9") == "Aïssé");
  BOOST_TEST(creditor("windows-1252", "\x80 \x9Cuf") == "€ œuf");
  BOOST_TEST(creditor("ISO-8859-15", "\xA4") == "€");
  BOOST_TEST(creditor("UTF-16", "Aïssé") == "Aïssé");
  BOOST_TEST(creditor("ISO-8859-1", "Aïssé") == "Aïssé");  // an editor has saved it as UTF-8
  BOOST_TEST(mentions(refused("<?xml version=\"1.0\" encoding=\"UTF-7\"?><a/>"), "UTF-7"));
  BOOST_TEST(mentions(refused(document(transfer("<EndToEndId>\xE9t\xE9 26</EndToEndId>"))), "UTF-8"));
}

BOOST_AUTO_TEST_CASE(what_is_not_whole_is_refused) {
  for (const std::string broken :
       {"<a", "<a><!-- ", "<a b=\">", "<a><b></b>", "</a>", "<a></b>", "<a><![CDATA[x</a>"})
    BOOST_TEST(!refused(broken).empty(), broken);
  auto cut = document(transfer());
  for (std::size_t n = 0; n < cut.size(); n += 7) BOOST_TEST(!refused(cut.substr(0, n)).empty());
  BOOST_TEST(refused("\xEF\xBB\xBF" + document(transfer())).empty());
}

BOOST_AUTO_TEST_CASE(decimals_that_are_zero_change_nothing_because_the_point_is_never_for_thousands) {
  for (const std::string amount : {"150", "150.00", "150.000"}) {
    const auto row = read(document(transfer("<EndToEndId>E</EndToEndId>",
                                            "<InstdAmt Ccy=\"XOF\">" + amount + "</InstdAmt>")))
                         .transfers.at(0)
                         .row;
    BOOST_TEST((!row.refusal && row.order.amount.minor == 150), amount);
  }
}

BOOST_AUTO_TEST_CASE(a_cheque_is_not_paid_as_a_transfer) {
  const auto refusal_of = [](const std::string& method) {
    return read(document("<PmtMtd>" + method + "</PmtMtd>" + transfer())).transfers.at(0).row.refusal;
  };
  BOOST_TEST(refusal_of("CHK").value().field == "PmtMtd");
  BOOST_TEST((!refusal_of("TRF") && !refusal_of("TRA")));
}

BOOST_AUTO_TEST_CASE(all_of_the_remittance_information_is_the_purpose_and_the_order_keeps_its_key) {
  auto one = transfer();
  one.insert(one.rfind("</CdtTrfTxInf>"),
             "<RmtInf><Ustrd>Loyer</Ustrd><Ustrd>mars</Ustrd><Strd><CdtrRefInf><Tp><CdOrPrtry><Cd>SCOR</Cd></"
             "CdOrPrtry></Tp>"
             "<Ref>RF18 5390</Ref></CdtrRefInf></Strd></RmtInf>");
  const auto row = read(document(one)).transfers.at(0).row;
  BOOST_TEST(row.order.purpose == "Loyer mars RF18 5390");
  BOOST_TEST(row.former_key == idempotency_key_of(row.order));
}

BOOST_AUTO_TEST_CASE(sums_are_exact) {
  DecimalSum sum;
  for (const char* amount : {"0.1", "0.20", "999999999999999999.99999", "1"}) BOOST_TEST(sum.add(amount));
  BOOST_TEST(sum.text() == "1000000000000000001.29999");
  for (const char* bad : {"", "-1", "1e3", "1.123456", "1234567890123456789", ".", "1 "})
    BOOST_TEST(!sum.add(bad));
  BOOST_TEST(sum.text() == "1000000000000000001.29999");
  BOOST_TEST(DecimalSum{}.text() == "0");
}

BOOST_AUTO_TEST_CASE(what_we_write_reads_back_the_same) {
  for (const auto version : {Pain001Version::v03, Pain001Version::v09}) {
    const auto file = read(write_pain001(example_file(), version));
    BOOST_TEST(file.warnings.empty());
    BOOST_REQUIRE_EQUAL(file.transfers.size(), 3);
    BOOST_TEST(file.transfers[0].debtor == "ACME <PAY>");
    const auto wanted = example_file();
    for (std::size_t i = 0; i < 3; ++i) {
      const auto& want = wanted.blocks[0].transfers[i].order;
      const auto& got = file.transfers[i].row;
      BOOST_REQUIRE(!got.refusal);
      BOOST_TEST(got.order.obligation_id == want.obligation_id);
      BOOST_TEST((got.order.amount == want.amount));
      BOOST_TEST((got.order.method == want.method));
      BOOST_TEST(got.order.settlement_date == want.settlement_date);
    }
  }
}

BOOST_AUTO_TEST_CASE(what_we_write_is_valid_against_the_schemas, *tests::needs_shared("specs/iso20022")) {
  const auto specs = tests::shared_path("specs/iso20022");
  const auto file = example_file();
  BOOST_TEST(
      valid_against(write_pain001(file, Pain001Version::v03), (specs / "pain.001.001.03.xsd").string()));
  BOOST_TEST(
      valid_against(write_pain001(file, Pain001Version::v09), (specs / "pain.001.001.09.xsd").string()));
  const auto example = tests::file_text(tests::source_folder() / "examples/pain001-2026-11-20.xml");
  BOOST_TEST(valid_against(example, (specs / "pain.001.001.09.xsd").string()));
}

BOOST_AUTO_TEST_CASE(our_example_is_read_without_a_warning) {
  const auto file = read(tests::file_text(tests::source_folder() / "examples/pain001-2026-11-20.xml"));
  BOOST_TEST(file.version == "pain.001.001.09");
  BOOST_TEST(file.warnings.empty());
  BOOST_TEST(file.transfers.size() == 20);
  for (const auto& t : file.transfers) BOOST_TEST(!t.row.refusal);
}

BOOST_AUTO_TEST_CASE(every_sample_is_read_with_its_counts_and_sums, *tests::needs_shared("samples/pain001")) {
  const auto samples = tests::shared_path("samples/pain001");
  std::size_t read_files = 0;
  for (const auto& entry : std::filesystem::directory_iterator(samples)) {
    if (entry.path().extension() != ".xml") continue;
    const auto name = entry.path().filename().string();
    const auto summary = json::parse(tests::file_text(entry.path().string() + ".summary.json"));
    const auto file = read_any(tests::file_text(entry.path()));
    if (summary["kind"] != "CstmrCdtTrfInitn") {
      BOOST_TEST(mentions(file.refusal, summary["kind"]), name);
      continue;
    }
    BOOST_REQUIRE_MESSAGE(file.refusal.empty(), name << file.refusal);
    ++read_files;
    BOOST_TEST(file.transfers.size() == summary["counted_txs"].get<std::size_t>(), name);
    DecimalSum counted;
    BOOST_TEST(counted.add(summary["counted_sum"].get<std::string>()));
    DecimalSum ours;
    for (const auto& one : file.transfers) ours.add(one.amount);
    BOOST_TEST(ours.text() == counted.text(), name);
    std::size_t i = 0;
    for (const auto& payment : summary["payments"])
      for (const auto& t : payment["transactions"]) {
        BOOST_TEST(file.transfers.at(i).end_to_end_id == t["end_to_end_id"].get<std::string>(), name);
        BOOST_TEST(file.transfers.at(i).amount == t["amount"].get<std::string>(), name);
        ++i;
      }
    const bool header_warned =
        std::any_of(file.warnings.begin(), file.warnings.end(),
                    [](const std::string& w) { return w.starts_with("GrpHdr: NbOfTxs"); });
    if (summary["counts_agree"].is_boolean())
      BOOST_TEST(header_warned == !summary["counts_agree"].get<bool>(), name);
  }
  BOOST_TEST(read_files >= 20);
}

BOOST_AUTO_TEST_CASE(the_remittance_information_becomes_the_purpose_of_the_order_where_people_can_read_it) {
  const auto purpose = [](const std::string& text) {
    auto one = transfer();
    one.insert(one.rfind("</CdtTrfTxInf>"), "<RmtInf><Ustrd>" + text + "</Ustrd></RmtInf>");
    const auto file = read(document(one));
    BOOST_REQUIRE(!file.transfers.at(0).row.refusal);
    return file.transfers[0].row.order.purpose;
  };
  BOOST_TEST(purpose("Facture F-1,\n  mars") == "Facture F-1, mars");
  BOOST_TEST(purpose(std::string(200, 'x')) == std::string(140, 'x'));
  BOOST_TEST(purpose("hidden &#x202E;txt") == "");
}

BOOST_AUTO_TEST_SUITE_END()
