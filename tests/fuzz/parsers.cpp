// What `./dev fuzz` runs: the first byte of an input chooses a parser, and the rest is its text. A parser may
// refuse any text. It must not crash, throw, hang or fill the memory. A new parser gets a row here, and
// examples in tests/fuzz/seeds.py.
#include "config/sources/dot_env.hpp"
#include "connectors/mojaloop_hub/hub_answers.hpp"
#include "connectors/mojaloop_sdk/sdk_answer.hpp"
#include "connectors/operators/operator_answer.hpp"
#include "domain/hub/hub_amount.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/rules/screening.hpp"
#include "domain/written/written_date.hpp"
#include "domain/written/written_phone.hpp"
#include "formats/orders/order_sheet.hpp"
#include "formats/orders/pain001.hpp"
#include "formats/orders/payroll.hpp"
#include "formats/payments/iso_report.hpp"
#include "formats/statements/statement_file.hpp"
#include "formats/statements/statement_json.hpp"
#include "formats/zip_file.hpp"
#include "http/json/account_fields.hpp"
#include "http/json/json_in.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_in_payment.hpp"
#include "http/multipart.hpp"
#include "http/query.hpp"
#include "http/resources/payouts/payout_body.hpp"
#include "port/head.hpp"
#include "port/trace.hpp"
#include "text/encoding/base64.hpp"
#include "text/json/json_value.hpp"

#include <array>
#include <cstdlib>
#include <sstream>

namespace settled {
namespace {
void ignore(const auto&...) {}

void payroll(const std::string& bytes) {
  static const BulkCheck check({.currency = {}, .country = "225", .limits = {}, .operators = {}});
  PayrollFile file(FileBytes(bytes), "2026-12-20");
  while (auto cells = file.next()) {
    const auto row = check.read(std::move(*cells));
    ensure(!row.errors.empty() || (row.amount > 0 && row.payee_number() != 0),
           "a good row has a payee and an amount");
  }
  ignore(file_layout_from(json_of(file.layout())), file.refusal().value_or(Refusal{}).detail.in(Lang::fr));
}

void orders(const std::string& bytes) {
  OrderSheet sheet{FileBytes(bytes)};
  while (const auto row = sheet.next())
    ensure(row->refusal || idempotency_key_of(row->order).size() <= 255, "an order has a key");
}

/// Random changes never leave a ZIP file whole. So the parts come unpacked, with a NUL between them.
void workbook_parts(const std::string& bytes) {
  std::vector<std::pair<std::string, std::string>> parts;
  std::istringstream in(bytes);
  for (const char* name : {"xl/sheet.xml", "xl/texts.xml", "xl/styles.xml", "xl/book.xml",
                           "xl/_rels/book.xml.rels", "_rels/.rels"})
    std::getline(in, parts.emplace_back(name, "").second, '\0');
  payroll(zipped(parts));
}

void values(const std::string& text) {
  for (const char* code : {"XOF", "GHS", "TND"}) {
    const Currency currency = *currency_from(code);
    if (const auto money = positive_amount(text, currency))
      ensure(*positive_amount(format_amount(money->minor, currency), currency) == *money,
             "an amount is read back");
    ignore(parse_signed_amount(text, currency), hub_amount_from(text, currency));
  }
  for (const char* country : {"", "225", "229", "233", "241"})
    if (const auto phone = phone_from(text, known_number_plans(), {country}))
      ensure(recorded_phone(phone->text()) == *phone, "a number is read back");
  ignore(written_date(text), time_from(text), date_from(text), uuid_from(text), SettlementId::from(text),
         bytes_from_base64(text), trace_id_from(text), party_id_from(IdType::IBAN, text),
         recorded_party_id(text), id_type_from(text));
}

template <auto shape>
void parse_copy(std::string body, const auto&... facts) {
  ignore(parse<shape>(body, facts...));
}

void request_bodies(const std::string& text) {
  const auto with = [&](auto parse, const auto&... more) {
    auto body = text;  // a parser may change it
    ignore(parse(body, more...));
  };
  const auto& plans = known_number_plans();
  parse_copy<order_body>(text, "2026-12-20");
  with(parse_batch, "2026-12-20");
  parse_copy<funding_body>(text);
  parse_copy<account_body>(text, plans);
  parse_copy<account_change_body>(text);
  parse_copy<payment_body>(text, plans);
  parse_copy<refund_body>(text, Flow::repayment);
  parse_copy<payout_body>(text);
  parse_copy<correction_body>(text);
  parse_copy<what_if_body>(text, plans);
  parse_copy<netting_body>(text);
  parse_copy<proposal_body<ActionKind::resolve>>(text);
  with(parse_window, "w");
  with(parse_calendar, "c");
  parse_copy<holiday_body>(text);
}

void records(const std::string& text) {
  ignore(Text::from_stored(text), texts_in(text));
  const auto value = json_value_from(text);
  if (!value || value->kind != JsonValue::Kind::object) return;
  std::vector<Refusal> problems;
  for (const RecordType& type : record_types())
    for (const std::string name : {"XOF", "221"})
      if (type.check) type.check({name, *value, {}, 0, problems});
}

void answers_of_rails(const std::string& text) {
  ignore(hub_settlement_from(text), hub_ids_from(text), hub_names_from(text), hub_error_from(text),
         refused_accounts(text), OperatorAnswer(text).at("data.transaction.id"), SdkAnswer::read(text));
}

void request(const std::string& bytes) {
  std::optional<HeadRefusal> refusal;
  const auto size = HeadScanner().end_of_head(bytes, refusal);
  Head head;
  if (size == 0 || refusal || read_head(std::string_view(bytes).substr(0, size), {}, head))
    return ignore(language_of(bytes));
  const Request& asked = head.request;
  ignore(Query::parse(asked.query, {"account", "limit"}), path_segment(asked.path), idempotency_key_of(asked),
         preferred_wait(asked), prefers_async(asked));
  if (const auto* type = asked.header("content-type"); type && is_form(*type))
    ignore(form_parts(*type, FileBytes(bytes.substr(size))));
}

void settings(const std::string& bytes) {
  std::istringstream in(bytes);
  Variables variables;
  std::vector<std::string> problems;
  add_dot_env(in, ".env", variables, problems);
  BlockedList list;
  ignore(list.load(bytes), list.screen(bytes.substr(0, 100)));
}

void statements(const std::string& bytes) {
  BankAmount booked;
  const auto entry = [&booked](const BankEntry& one) {
    if (one.status == EntryStatus::booked) booked += one.amount;
    ensure(json_value_from(entry_json(one)).has_value(), "an entry is JSON");
    ignore(clues_of(one), account_named_in(one.details.text));
  };
  const auto statement = [&booked](const BankStatement& one) {
    ensure(std::exchange(booked, {}) == one.credits - one.debits, "a statement has the sum of its entries");
    JsonObject json;
    append_statement_members(json, one, Lang::fr);
  };
  ignore(read_statements(FileBytes(bytes), {}, {entry, statement}), read_bank_report(FileBytes(bytes)));
}

/// pain.001 is a payroll, too. tests/fuzz/seeds.py has the same order.
constexpr std::array parsers{payroll, orders,           workbook_parts, values,   request_bodies,
                             records, answers_of_rails, request,        settings, statements};
}  // namespace
}  // namespace settled

extern "C" int LLVMFuzzerTestOneInput(const char* data,
                                      std::size_t size) {  // NOLINT(readability-identifier-naming)
  using settled::parsers;
  static const char* const reader = std::getenv("SETTLED_FUZZ_STATEMENTS");  // NOLINT(concurrency-mt-unsafe)
  if (size == 0) return 0;
  const auto parser =
      reader && *reader ? parsers.back() : parsers.at(static_cast<unsigned char>(data[0]) % parsers.size());
  parser({data + 1, size - 1});
  return 0;
}
