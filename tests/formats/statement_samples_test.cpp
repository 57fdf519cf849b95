// Other people's statement files, against what an independent reader has found in them.
#include "formats/statements/field_values.hpp"
#include "tests/formats/statement_files.hpp"
#include "tests/shared_files.hpp"

#include <nlohmann/json.hpp>

#include <array>

BOOST_AUTO_TEST_SUITE(statement_samples_test)
using namespace settled;
using namespace settled::tests;
using nlohmann::json;

namespace {
std::string text_in(const json& object, const char* name) {
  return object.contains(name) && object.at(name).is_string() ? object.at(name).get<std::string>() : "";
}

/// As BankAmount writes it. `mark` is C, D, RC, RD, CRDT or DBIT.
std::string signed_text(const std::string& amount, const std::string& mark) {
  const auto value = BankAmount::from(amount).value();
  return (mark == "D" || mark == "RC" || mark == "DBIT" ? -value : value).text();
}

/// Calls `compare` for each statement of each sample. `correct` changes a summary where we know better.
void each_sample(const std::string& folder,
                 const std::function<void(const WholeStatement&, const json&)>& compare,
                 const std::function<void(const std::string& file, json& statements)>& correct) {
  std::size_t count = 0;
  for (const auto& file : std::filesystem::directory_iterator(shared_path(folder))) {
    const auto summary = file.path().string() + ".summary.json";
    if (!std::filesystem::exists(summary)) continue;
    BOOST_TEST_INFO_SCOPE(file.path().filename().string());
    auto expected = json::parse(file_text(summary)).value("statements", json::array());
    correct(file.path().filename(), expected);
    const auto read = statements_in(file_text(file.path()));
    ++count;
    BOOST_TEST(read.refusal.has_value() == expected.empty(), read.why_refused());
    BOOST_TEST(read.statements.size() == expected.size());
    for (std::size_t i = 0; i < std::min(read.statements.size(), expected.size()); ++i) {
      const WholeStatement& statement = read.statements[i];
      BOOST_TEST_INFO_SCOPE("the statement in line " << statement.line << ": " << statement.findings());
      BOOST_TEST(statement.account == tidy_text(text_in(expected[i], "account")));
      BOOST_TEST(statement.entries.size() == expected[i].at("entries").size());
      const auto agree = statement.balances_agree();
      BOOST_TEST((agree ? json(*agree) : json()) == expected[i].value("balances_agree", json()));
      if (statement.entries.size() == expected[i].at("entries").size()) compare(statement, expected[i]);
    }
  }
  BOOST_TEST(count > 50U);
}

void compare_balance(const std::optional<BankBalance>& read, const json& expected) {
  BOOST_TEST(read.has_value() == expected.is_object());
  if (!read || !expected.is_object()) return;
  BOOST_TEST(read->amount.text() == signed_text(expected.at("amount"), expected.at("mark")));
  BOOST_TEST(read->date == text_in(expected, "date"));
}

void compare_mt(const WholeStatement& read, const json& expected) {
  BOOST_TEST(read.reference == tidy_text(text_in(expected, "reference")));
  BOOST_TEST(read.number + (read.page.empty() ? "" : '/' + read.page) == text_in(expected, "number"));
  compare_balance(read.opening, expected.at("opening"));
  compare_balance(read.closing, expected.at("closing"));
  if (read.opening) BOOST_TEST(read.currency == text_in(expected.at("opening"), "currency"));
  for (std::size_t i = 0; i < read.entries.size(); ++i) {
    const BankEntry& entry = read.entries[i];
    const json& other = expected.at("entries").at(i);
    BOOST_TEST_INFO_SCOPE("line " << entry.line);
    BOOST_TEST(entry.amount.text() == signed_text(other.at("amount"), other.at("mark")));
    BOOST_TEST(entry.reversal == text_in(other, "mark").starts_with('R'));
    BOOST_TEST(entry.value_date == text_in(other, "value_date"));
    BOOST_TEST(entry.booking_date == text_in(other, "entry_date"));
    BOOST_TEST(entry.details.references.bank == tidy_reference(text_in(other, "bank_ref")));
    // ING fills a type of three letters with a blank. The other reader takes it for the start of the
    // reference.
    auto reference = text_in(other, "customer_ref");
    if (entry.type.size() == 3 && reference.starts_with(entry.type))
      reference.erase(0, 3);
    else
      BOOST_TEST(entry.type == text_in(other, "type"));
    BOOST_TEST(entry.details.references.owner == tidy_reference(reference));
  }
}

void compare_transaction(const EntryDetails& read, const json& expected) {
  BOOST_TEST(read.references.end_to_end == tidy_reference(text_in(expected, "end_to_end_id")));
  BOOST_TEST(read.references.owner == tidy_reference(text_in(expected, "instr_id")));
  BOOST_TEST(read.return_reason == text_in(expected, "return_reason"));
  if (const auto reference = text_in(expected, "structured_reference"); !reference.empty())
    BOOST_TEST(read.references.creditor == tidy_text(reference));
  for (const json& line : expected.at("remittance"))
    BOOST_TEST(mentions(read.text, tidy_text(line.is_string() ? line.get<std::string>() : "")));
  const auto debtor = tidy_text(text_in(expected, "debtor")),
             creditor = tidy_text(text_in(expected, "creditor"));
  BOOST_TEST((read.counterparty.name == debtor || read.counterparty.name == creditor),
             read.counterparty.name);
}

void compare_camt(const WholeStatement& read, const json& expected) {
  BOOST_TEST(read.reference == text_in(expected, "id"));
  for (const json& balance : expected.at("balances")) {
    const auto code = text_in(balance, "code");
    if (code != "OPBD" && code != "CLBD") continue;
    const auto& ours = code == "OPBD" ? read.opening : read.closing;
    BOOST_TEST((ours ? ours->amount.text() : "") ==
               signed_text(balance.at("amount"), text_in(balance, "ind")));
  }
  for (std::size_t i = 0; i < read.entries.size(); ++i) {
    const BankEntry& entry = read.entries[i];
    const json& other = expected.at("entries").at(i);
    BOOST_TEST_INFO_SCOPE("line " << entry.line);
    BOOST_TEST(entry.amount.text() == signed_text(other.at("amount"), other.at("ind")));
    BOOST_TEST(entry.currency == text_in(other, "currency"));
    BOOST_TEST((entry.status == EntryStatus::booked) == (text_in(other, "status") == "BOOK"));
    BOOST_TEST(entry.value_date == text_in(other, "value_date").substr(0, 10));
    BOOST_TEST(entry.booking_date == text_in(other, "booking_date").substr(0, 10));
    if (const auto reference = tidy_reference(text_in(other, "servicer_ref")); !reference.empty())
      BOOST_TEST(entry.details.references.bank == reference);
    const json& transactions = other.at("transactions");
    BOOST_TEST(entry.parts.size() == (transactions.size() == 1 ? 0 : transactions.size()));
    if (transactions.size() == 1) compare_transaction(entry.details, transactions[0]);
    for (std::size_t n = 0; n < entry.parts.size(); ++n)
      compare_transaction(entry.parts[n].details, transactions.at(n));
  }
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_mt_sample_is_read_as_its_summary_says, *needs_shared("samples/mt940")) {
  each_sample("samples/mt940", compare_mt, [](const std::string& file, json& statements) {
    // The other reader has no use for a small "d". With this debit, the balances agree.
    if (file == "dovadi__MT940_voorbeeldbestanden_abnamro.txt")
      for (json& one : statements) {
        if (one["balances_agree"] != false || !one["entries"].empty()) continue;
        one["balances_agree"] = true;
        one["entries"].push_back({{"mark", "D"},
                                  {"amount", "1.01"},
                                  {"value_date", "2012-05-12"},
                                  {"entry_date", "2012-05-14"},
                                  {"type", "N946"}});
      }
    // The closing balances lack their currency, which the opening balances have.
    if (file == "wolph__self-provided-raphaelm.sta") {
      const std::array<std::pair<const char*, const char*>, 3> closings{
          {{"105000", "2002-03-15"}, {"145000", "2002-03-15"}, {"95000", "2002-03-24"}}};
      for (std::size_t i = 0; i < closings.size(); ++i)
        statements.at(i).update(
            {{"closing", {{"mark", "C"}, {"amount", closings.at(i).first}, {"date", closings.at(i).second}}},
             {"balances_agree", true}});
    }
    // The line below the number has a tag that the standard lacks. It is no part of the number.
    if (file == "cmxl__mt940.txt")
      for (json& one : statements)
        one["number"] = text_in(one, "number").substr(0, text_in(one, "number").find('\n'));
  });
}

BOOST_AUTO_TEST_CASE(each_camt_sample_is_read_as_its_summary_says, *needs_shared("samples/camt053")) {
  each_sample("samples/camt053", compare_camt, [](const std::string& file, json& statements) {
    // The entries have no status, so the other reader leaves them out of its sums. With them, the balances
    // agree.
    if (file.starts_with("subite__LT625883379695428516"))
      for (json& one : statements) {
        one["balances_agree"] = true;
        for (json& entry : one["entries"]) entry["status"] = "BOOK";
      }
    // It compares no interim balance. This one lacks the debit of 103 francs.
    if (file.starts_with("moov__200519_camt.052")) statements.at(0)["balances_agree"] = false;
    // It takes no name from a party that is a bank.
    if (file == "genkgo__camt054.v8-with-financial-institution.xml")
      for (json& entry : statements.at(0)["entries"])
        entry["transactions"][0]["creditor"] = "Example Creditor 3 - V1";
    // It does not know version 1.
    if (file == "genkgo__camt052.v1.xml")
      statements =
          json::parse(R"([{"id": "AAAASESS-FP-ACCR001", "account": "CH2801234000123456789", "balances": [],
        "entries": [{"amount": "200000", "ind": "DBIT", "currency": "SEK", "status": "BOOK",
                     "value_date": "2007-10-18", "booking_date": "2007-10-18", "transactions": []}]}])");
  });
}

BOOST_AUTO_TEST_SUITE_END()
