#include "http/openapi/openapi.hpp"

#include "domain/settlements/order_fields.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "formats/sheets/workbook.hpp"
#include "http/openapi/examples.hpp"
#include "http/openapi/openapi_schemas.hpp"
#include "http/openapi/record_operations.hpp"
#include "http/problem.hpp"
#include "http/routes.hpp"

#include <nlohmann/json.hpp>

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {
namespace {
using Json = nlohmann::ordered_json;

Json ref(std::string_view schema) { return {{"$ref", "#/components/schemas/" + std::string(schema)}}; }

Json parameter(std::string_view in, std::string_view name, Json schema, std::string_view description,
               bool required = false) {
  return {{"name", name},
          {"in", in},
          {"required", required},
          {"description", description},
          {"schema", std::move(schema)}};
}

Json list_of_statuses() {
  auto list = parameter("query", "status", {{"type", "array"}, {"items", ref("Status")}}, "Only these.");
  list["style"] = "form";
  list["explode"] = false;
  return list;
}

// The first is the default.
Json states(const std::vector<std::string>& names) {
  return parameter("query", "state", {{"enum", names}, {"default", names.front()}}, "Only in this state.");
}

Json parameters() {
  const Json text = {{"type", "string"}};
  Json all = {
      {"id", parameter("path", "id", text, "The id as it was given.", true)},
      {"name", parameter("path", "name", text, "The name, percent-encoded.", true)},
      {"settlementId", parameter("path", "settlementId", {{"type", "integer"}}, "The hub's number.", true)},
      {"settlement_id", parameter("path", "settlement_id", {{"type", "integer"}}, "The hub's number.", true)},
      {"record_kind", parameter("path", "kind", text, "The kind of record, such as client.", true)},
      {"proof", parameter("path", "proof", text, "Our reference at the operator, ST….", true)},
      {"bic", parameter("path", "bic", ref("Bic"), "The bank.", true)},
      {"country_code", parameter("path", "country_code", text, "Two capital letters, such as SN.", true)},
      {"Idempotency-Key",
       parameter("header", "Idempotency-Key", {{"type", "string"}, {"minLength", 1}, {"maxLength", 255}},
                 "One per order. Store it before the call and send it again on every retry.", true)},
      {"creation_key",
       parameter("header", "Idempotency-Key", text,
                 "A repeat with the same key, path and body makes nothing new. It shows the object without "
                 "its secret.")},
      {"part_limit", parameter("query", "limit", {{"type", "integer"}, {"minimum", 1}, {"maximum", 200}},
                               "Items of a page. Left out: the whole list.")},
      {"Prefer", parameter("header", "Prefer", {{"type", "string"}, {"examples", Json::array({"wait=10"})}},
                           "wait=N waits up to N (1 to 60) seconds for the final state (RFC 7240).")},
      {"traceparent", parameter("header", "traceparent", text, "W3C Trace Context; passed on.")},
      {"Last-Event-ID", parameter("header", "Last-Event-ID", text, "Go on after this event.")},
      {"after", parameter("query", "after", text,
                          "Go on after this event, such as 0-123. From now on when left out.")},
      {"kind_prefix", parameter("query", "kind", text,
                                "Only kinds that begin like this, such as settlement. or account.,action.")},
      {"limit",
       parameter("query", "limit", {{"type", "integer"}, {"minimum", 1}, {"maximum", 200}, {"default", 50}},
                 "Items of a page.")},
      {"cursor", parameter("query", "cursor", text, "next_cursor of the page before.")},
      {"status", list_of_statuses()},
      {"outcome",
       parameter("query", "outcome", ref("Outcome"),
                 "Only with this outcome. A page may then be short: go on until next_cursor is null.")},
      {"type",
       parameter("query", "type", text, "Only of this type, such as collect. Of a settlement: its kind.")},
      {"payment", parameter("query", "payment", text, "Only of this payment or transfer, set_….")},
      {"connector", parameter("query", "connector", text, "Only by this connector.")},
      {"amount", parameter("query", "amount", ref("AmountText"), "Exactly this amount.")},
      {"amount_min", parameter("query", "amount_min", ref("AmountText"), "At least this amount.")},
      {"amount_max", parameter("query", "amount_max", ref("AmountText"), "At most this amount.")},
      {"reference", parameter("query", "reference", text, "Ours at the bank, ST….")},
      {"bank_reference",
       parameter("query", "bank_reference", text,
                 "The bank's own name of the payment, or that of the provider behind an aggregator.")},
      {"failure_code", parameter("query", "failure_code", text, "Why it failed, such as expired.")},
      {"created_from", parameter("query", "created_from", text, "Recorded at or after this day or time.")},
      {"created_to",
       parameter("query", "created_to", text, "Recorded before this time, or until the end of this day.")},
      {"finalized_from", parameter("query", "finalized_from", text, "Ended at or after this day or time.")},
      {"finalized_to",
       parameter("query", "finalized_to", text, "Ended before this time, or until the end of this day.")},
      {"still_owed", parameter("query", "still_owed", {{"type", "boolean"}},
                               "Only orders whose payee has no money, and that were not sent again.")},
      {"is_retry", parameter("query", "is_retry", {{"type", "boolean"}},
                             "Only orders that took the place of an unpaid one.")},
      {"in_doubt",
       parameter("query", "in_doubt", {{"type", "boolean"}}, "Only payments that the bank may have made.")},
      {"text", parameter("query", "text", {{"type", "string"}, {"minLength", 1}, {"maxLength", 140}},
                         "What to look for.", true)},
      {"since", parameter("query", "since", text,
                          "The begin of the period: a day or a time. Left out: 12 hours ago.")},
      {"until", parameter("query", "until", text, "The end of the period. Left out: now.")},
      {"day", parameter("query", "date", {{"type", "string"}, {"format", "date"}},
                        "The day, in UTC. Left out: today.")},
      {"from", parameter("query", "from", text, "Instead of a day: from this time or day on.")},
      {"to",
       parameter("query", "to", text, "Instead of a day: before this time, or until the end of this day.")},
      {"format", parameter("query", "format", {{"enum", {"json", "csv"}}}, "As the Accept header.")},
      {"name_part", parameter("query", "name", text,
                              "Only with this in its name. Capitals and accents make no difference.")},
      {"customer",
       parameter("query", "customer", text, "Of this customer, cus_…, besides those of the account.")},
      {"customer_reference",
       parameter("query", "reference", text, "Only with this reference in your own file.")},
      {"account_owner", parameter("query", "owner", text, "Only the wallets of this participant.")},
      {"period", parameter("path", "period", text, "A day or a month, in UTC: 2026-12-31 or 2026-12.", true)},
      {"in_period", parameter("query", "period", text,
                              "A day or a month, in UTC: 2026-12-31 or 2026-12. Left out: this month.")},
      {"first_day", parameter("query", "from", {{"type", "string"}, {"format", "date"}},
                              "In place of a period: the first day.")},
      {"last_day",
       parameter("query", "to", {{"type", "string"}, {"format", "date"}}, "The last day. Left out: today.")},
      {"balance_format",
       parameter("query", "format", {{"enum", {"json", "csv", "xlsx", "hledger"}}}, "Left out: json.")},
      {"journal_format",
       parameter("query", "format", {{"enum", {"csv", "xlsx", "hledger"}}}, "Left out: csv.")},
      {"journal_by", parameter("query", "by", {{"enum", {"entry", "day"}}, {"default", "entry"}},
                               "Each entry, or the sums of each day.")},
      {"cover_date", parameter("query", "date", {{"type", "string"}, {"format", "date"}},
                               "Left out: the last business day, or a later one that has its statements.")},
      {"balances_date", parameter("query", "date", {{"type", "string"}, {"format", "date"}},
                                  "A day that has ended. Left out: yesterday.")},
      {"margins_by",
       parameter("query", "by", {{"enum", {"operator", "merchant"}}, {"default", "operator"}},
                 "An operator stands for each bank and operator at which you have an account.")},
      {"position_bank",
       parameter("query", "bank", text, "The institution names the bank. A bank gets its own.")},
      {"proof_version",
       parameter("query", "version", {{"type", "integer"}, {"minimum", 1}}, "Left out: the newest.")},
      {"export_format", parameter("query", "format", {{"enum", {"csv", "xlsx"}}}, "Left out: csv.")},
      {"volumes_by", parameter("query", "by", {{"enum", {"day", "bank", "participant"}}, {"default", "day"}},
                               "A participant has only day.")},
      {"audit_kind", parameter("query", "kind", text, "Only kinds that begin like this, such as record.")},
      {"days",
       parameter("query", "days", {{"type", "integer"}, {"minimum", 1}, {"maximum", 366}, {"default", 30}},
                 "How far back.")},
      {"pay_at", parameter("query", "pay_at", text, "No row is sent before this day or time.")},
      {"kind", parameter("query", "kind", ref("AccountKind"), "Only this kind.")},
      {"bank", parameter("query", "bank", ref("Bic"), "Only this bank.")},
      {"msisdn", parameter("query", "msisdn", ref("Msisdn"), "Only the wallets of this number.")},
      {"sender_msisdn", parameter("query", "sender_msisdn", ref("Msisdn"), "Only of this sender.")},
      {"payer_msisdn", parameter("query", "payer_msisdn", ref("Msisdn"), "Only paid from this wallet.")},
      {"payee_msisdn", parameter("query", "payee_msisdn", ref("Msisdn"), "Only paid to this wallet.")},
      {"either_msisdn", parameter("query", "msisdn", ref("Msisdn"), "Only from or to this wallet.")},
      {"operator", parameter("query", "operator", ref("OperatorCode"), "Only over this operator.")},
      {"own_reference", parameter("query", "reference", text, "Only with this reference of yours.")},
      {"report_date", parameter("path", "date", {{"type", "string"}, {"format", "date"}}, "The day.", true)},
      {"zone", parameter("query", "zone", text,
                         "Where the day begins at 00:00, such as Africa/Accra. Left out: UTC.")},
      {"fee_month", parameter("query", "month", text, "Such as 2027-01, in UTC. Left out: this month.")},
      {"payroll_draft", parameter("query", "draft", {{"enum", {"true", "false"}}},
                                  "True: nobody can approve the file before it is submitted.")},
      {"report_format", parameter("query", "format", {{"enum", {"json", "csv", "html"}}},
                                  "html is a page to print. Left out: json.")},
      {"lang",
       parameter("query", "lang", {{"enum", {"en", "fr"}}}, "Left out: as the Accept-Language header.")},
      {"receiver_msisdn", parameter("query", "receiver_msisdn", ref("Msisdn"), "Only to this receiver.")},
      {"from_bank", parameter("query", "from_bank", ref("Bic"), "Only this payer.")},
      {"to_bank", parameter("query", "to_bank", ref("Bic"), "Only this payee.")},
      {"currency", parameter("query", "currency", ref("Currency"), "Only this currency.")},
      {"obligation_id", parameter("query", "obligation_id", text, "Only this obligation.")},
      {"settlement", parameter("query", "settlement", text, "Only of this settlement, set_….")},
      {"client", parameter("query", "client", text, "Only of this client.")},
      {"account", parameter("query", "account", text, "Only on this account, acc_….")},
      {"paying_account",
       parameter("query", "account", text,
                 "Pays all rows of the file, acc_…. A form may have it as a field; so with the next ones.")},
      {"bulk_policy",
       parameter("query", "policy", ref("BulkPolicy"), "What happens if a row cannot be paid.")},
      {"calling_code",
       parameter("query", "country", text, "The country code of numbers that have none, such as 221.")},
      {"pay_to", parameter("query", "pay_to", {{"enum", {"msisdn", "bank_account"}}},
                           "Which one is paid in a row that has both, and no method of payment.")},
      {"paying_number",
       parameter("query", "sender_msisdn", text, "In place of account: the number of the wallet that pays.")},
      {"sheet", parameter("query", "sheet", text, "The sheet of a workbook, if several can be meant.")},
      {"decimal", parameter("query", "decimal", {{"enum", {"point", "comma"}}},
                            "The sign before the decimals, for amounts such as 1,500.")},
      {"respond_async", parameter("header", "Prefer", text,
                                  "respond-async: answer when the file is stored, and check it afterwards.")},
      {"only_open_runs", parameter("query", "open", {{"enum", {"true"}}}, "Only those that have not ended.")},
      {"template_format", parameter("query", "format", {{"enum", {"csv", "xlsx"}}}, "Without it: csv.")},
      {"file_name", parameter("query", "file_name", text, "What people call the file.")},
      {"replaces",
       parameter("query", "replaces", text, "The draft that this file corrects, blk_…. It is stopped.")},
      {"lock_state", states({"held", "posted", "released", "expired", "all"})},
      {"file_state", parameter("query", "state", text, "Only files in this state, such as quarantined.")},
      {"related_to", parameter("query", "related_to", text,
                               "Only the answers to this file, or the files that it answers.")},
      {"break_state", states({"open", "closed", "all"})},
      {"incident_state", states({"open", "closed", "all"})},
      {"hub_state", states({"open", "all"})},
      {"action_state", states({"pending", "approved", "superseded", "rejected", "all"})},
      {"needed_currency", parameter("query", "currency", ref("Currency"), "The order's currency.", true)},
      {"method", parameter("query", "method", ref("Method"), "The order's method.")},
      {"date",
       parameter("query", "date", {{"type", "string"}, {"format", "date"}}, "The holiday's day.", true)},
      {"statement_account",
       parameter("query", "account", text, "Ours at the bank, acc_…, for a file that names none.")},
      {"mapping",
       parameter(
           "query", "mapping", text,
           "A statement_mapping. Left out: that of the account's bank, if it fits the sheet's titles.")},
      {"read_by_bank", parameter("query", "read_by_bank", {{"type", "boolean"}},
                                 "The account's bank reads the file for us.")},
      {"dates", parameter("query", "dates", {{"enum", {"day_first", "month_first"}}},
                          "For dates such as 03/04/2026.")},
      {"debits", parameter("query", "debits", {{"enum", {"negative", "positive"}}},
                           "How the sheet writes money that leaves.")},
      {"all_rows", parameter("query", "all_rows", {{"enum", {"in", "out"}}},
                             "For a sheet without signs: all its rows are money in, or money out.")},
      {"date_cells",
       parameter("query", "date_cells", {{"enum", {"right", "swapped"}}},
                 "Whether a spreadsheet has swapped day and month in the cells that it took for dates.")},
      {"fees",
       parameter("query", "fees", {{"enum", {"inside", "beside"}}}, "Whether an amount has its fee in it.")},
      {"statuses",
       parameter("query", "statuses", text, "What words mean, such as TS=booked,TF=failed,TI=pending")},
      {"directions",
       parameter("query", "directions", text, "What words mean, such as Cash in=credit,Cash out=debit")},
      {"rows", parameter("query", "rows", text, "What rows are, such as 7=line,2=balance,9=total,4=debit")},
      {"offset", parameter("query", "offset", {{"type", "integer"}, {"minimum", 0}},
                           "At most 32 MiB from this byte on.")},
      {"proof_date", parameter("query", "date", {{"type", "string"}, {"format", "date"}},
                               "Left out: the last day that a statement has.")},
      {"delivery_state", states({"all", "pending", "delivered", "failed"})},
      {"event_types", parameter("query", "types", text, "Only these, such as payment.*,refund.failed")},
      {"work_kind", parameter("query", "kind", ref("WorkKind"), "Only items of this kind.")},
      {"work_topic", parameter("query", "topic", text, "Only items of this topic, such as bank_charge.")},
      {"work_owner", parameter("query", "owner", ref("WorkOwner"), "Only the items of this role.")},
      {"work_item", parameter("query", "id", text, "Only this item.")},
      {"mine", parameter("query", "mine", {{"type", "boolean"}}, "Only the items that wait for you.")},
      {"work_limit",
       parameter("query", "limit", {{"type", "integer"}, {"minimum", 1}, {"maximum", 1'000}, {"default", 50}},
                 "Items of a page.")},
      {"match_state", states({"suggested", "matched", "undone"})},
  };
  for (const Route& route : routes())
    for (const auto name : route.parameters)
      if (name.ends_with("_column"))
        all[std::string(name)] =
            parameter("query", name, text, "The title or the letter of this column. none: leave it out.");
  return all;
}

bool is_page(std::string_view answer) { return answer.starts_with('['); }

Json json_content(Json schema) { return {{"application/json", {{"schema", std::move(schema)}}}}; }

/// A file comes in a form with these fields, or alone.
Json file_content(std::string_view form) {
  const Json alone = {{"schema", {{"type", "string"}, {"format", "binary"}}}};
  return {{"multipart/form-data", {{"schema", ref(form)}}},
          {"text/csv", alone},
          {"application/xml", alone},
          {"application/octet-stream", alone},
          {workbook_type, alone}};
}

Json answer_content(std::string_view answer) {
  if (const auto at = answer.find('|'); at != answer.npos && answer.find('/') != answer.npos) {
    auto both = answer_content(answer.substr(0, at));
    both.update(answer_content(answer.substr(at + 1)));
    return both;
  }
  if (answer == Route::workbook)
    return {{workbook_type, {{"schema", {{"type", "string"}, {"format", "binary"}}}}}};
  if (answer.find('/') != std::string_view::npos)
    return {
        {std::string(answer), {{"schema", {{"type", answer == "application/json" ? "object" : "string"}}}}}};
  if (const auto at = answer.find('|'); at != std::string_view::npos)
    return json_content({{"anyOf", Json::array({ref(answer.substr(0, at)), ref(answer.substr(at + 1))})}});
  if (!is_page(answer)) return json_content(ref(answer));
  return json_content({{"type", "object"},
                       {"required", {"data", "next_cursor"}},
                       {"properties",
                        {{"data", {{"type", "array"}, {"items", ref(answer.substr(1, answer.size() - 2))}}},
                         {"next_cursor", {{"type", {"string", "null"}}}}}}});
}

std::string description_of(int status) {
  switch (status) {
    case 201:
      return "Done";
    case 202:
      return "Recorded: being settled, or waiting";
    case 204:
      return "Gone";
    default:
      return "As asked";
  }
}

/// The names of a route's parameters in `parameters()`.
std::vector<std::string_view> parameters_of(const Route& route) {
  std::vector<std::string_view> names;
  for (int n = 0; !slot_name(route.pattern, n).empty(); ++n) {
    const auto slot = slot_name(route.pattern, n);
    // The query has a "kind" and a "date", too.
    names.push_back(slot == "kind" ? "record_kind" : slot == "date" ? "report_date" : slot);
  }
  if (route.moves_money && !route.key_in_body) names.emplace_back("Idempotency-Key");
  if (route.reads_mark) names.emplace_back("creation_key");
  names.insert(names.end(), route.parameters.begin(), route.parameters.end());
  if (is_page(route.answer)) names.insert(names.end(), {"limit", "cursor"});
  if (route.whole_list) names.insert(names.end(), {"part_limit", "cursor"});
  return names;
}

/// All that a route can refuse a request with.
std::vector<Errc> refusals_of(const Route& route) {
  std::vector<Errc> codes{Errc::unknown_field, Errc::invalid_value};
  if (!route.body.empty())
    codes = {Errc::malformed_body, Errc::body_too_large, Errc::unsupported_media_type, Errc::unknown_field,
             Errc::missing_field,  Errc::wrong_type,     Errc::invalid_value};
  codes.insert(codes.end(), route.refusals.begin(), route.refusals.end());
  const bool needs_actors = (route.read || route.read_orders) && !route.about_health;
  if (needs_actors)
    codes.insert(codes.end(), {Errc::overloaded, Errc::shutting_down, Errc::database_unavailable,
                               Errc::still_working, Errc::no_owner, Errc::owner_lost, Errc::internal});
  if (route.needs_key())
    codes.insert(codes.end(), {Errc::unauthorized, Errc::forbidden, Errc::too_many_requests});
  return codes;
}

// Status by status, what each of its codes means.
Json problems(const Route& route) {
  std::map<int, std::string> by_status;
  for (const Errc code : refusals_of(route)) {
    auto& text = by_status[http_status(code)];
    text += (text.empty() ? "`" : "; `") + std::string(to_string(code)) +
            "`: " + std::string(title(code, Lang::en));
  }
  Json responses = Json::object();
  for (const auto& [status, text] : by_status)
    responses[std::to_string(status)] = {
        {"description", text}, {"content", {{"application/problem+json", {{"schema", ref("Problem")}}}}}};
  return responses;
}

std::string lower(std::string_view method) {
  std::string name(method);
  for (char& c : name) c = static_cast<char>(c + ('a' - 'A'));
  return name;
}

constexpr std::string_view api = "/api/v1/";

/// The words of a path without its slots. Before a slot stands one thing: "/accounts/{id}/fund" is "account",
/// "fund".
std::vector<std::string> words_of(std::string_view pattern) {
  if (pattern.starts_with(api)) pattern.remove_prefix(api.size() - 1);
  std::vector<std::string> words;
  while (!pattern.empty()) {
    pattern.remove_prefix(1);
    const auto segment = pattern.substr(0, pattern.find('/'));
    pattern.remove_prefix(segment.size());
    if (segment.empty())
      words.emplace_back("with-slash");
    else if (!segment.starts_with('{'))
      words.emplace_back(segment);
    else if (segment == "{id}" && words.back() == "bulk")  // it has no plural
      words.emplace_back("job");
    else if (segment == "{id}" && words.back() == "matches")
      words.back() = "match";
    else if (segment != "{kind}" && !words.empty() && words.back().ends_with('s'))
      words.back().pop_back();
  }
  return words;
}

/// "getSettlementTimeline": the name of the function in a generated client.
std::string operation_id(const Route& route) {
  auto id = lower(route.method);
  if (route.pattern == "/") return id + "Start";
  // The list of one merchant has the plain name.
  if (route.pattern == "/api/v1/merchant-settlements") id += "All";
  for (const auto& word : words_of(route.pattern)) {
    bool capital = true;
    for (const char c : word) {
      const bool letter = c >= 'a' && c <= 'z';
      if (letter || (c >= '0' && c <= '9')) id += letter && capital ? static_cast<char>(c - ('a' - 'A')) : c;
      capital = !letter;
    }
  }
  // "/health" is there twice.
  const auto also = std::string(api) + std::string(route.pattern.substr(1));
  return id + (match_route(route.method, also).route ? "AtRoot" : "");
}

/// "settlements": clients and pages group the operations by it.
std::string tag_of(std::string_view pattern) {
  if (pattern == "/") return "start";
  pattern.remove_prefix(pattern.starts_with(api) ? api.size() : 1);
  return std::string(pattern.substr(0, pattern.find('/')));
}

/// By Control.
constexpr std::array<std::string_view, 4> control_names{"none", "free", "own_money", "two_people"};

Json operation(const Route& route) {
  const auto example = example_of(route);
  Json op = {{"summary", route.summary}, {"description", example.description}};
  op["operationId"] = operation_id(route);
  op["tags"] = Json::array({tag_of(route.pattern)});
  if (!route.replaced_by.empty()) {
    op["deprecated"] = true;
    op["description"] = "Use `" + std::string(route.replaced_by) + "` instead. " + example.description;
  }
  if (route.changes()) op["x-control"] = control_names.at(std::to_underlying(route.control));
  op["security"] = Json::array();
  if (route.needs_key()) {
    const Json scopes = route.needs.by_item ? Json::array() : Json::array({to_string(route.needs.scope)});
    op["security"] = Json::array({{{"ApiKey", scopes}}, {{"Bearer", scopes}}});
  }
  for (const auto p : parameters_of(route))
    op["parameters"].push_back({{"$ref", "#/components/parameters/" + std::string(p)}});
  if (route.file_body)
    op["requestBody"] = {{"required", true}, {"content", file_content(route.body)}};
  else if (route.takes_body())
    op["requestBody"] = {{"required", !route.may_omit_body()}, {"content", json_content(ref(route.body))}};
  else if (!route.body.empty())
    op["requestBody"] = {{"required", false},
                         {"description", "Nothing, or an empty object"},
                         {"content", json_content({{"type", "object"}, {"maxProperties", 0}})}};
  // A variable that stands for a number is no JSON yet.
  if (Json::accept(example.body))
    op["requestBody"]["content"]["application/json"]["example"] = Json::parse(example.body);
  Json& responses = op["responses"];
  auto& good = responses[std::to_string(route.status)] = {{"description", description_of(route.status)}};
  if (!route.answer.empty()) good["content"] = answer_content(route.answer);
  for (const auto& other : route.other_answers) {
    auto& answer = responses[std::to_string(other.status)] = {{"description", other.description}};
    if (!other.answer.empty()) answer["content"] = answer_content(other.answer);
  }
  responses.update(problems(route));
  return op;
}

/// Puts the fields of an order into the schemas that have them.
void add_order_fields(Json& schemas) {
  for (const char* name : {"Receipt", "Settlement"}) {
    auto& schema = schemas.at(name);
    for (const OrderField& field : order_fields()) {
      if (field.shown == OrderField::Shown::never) continue;
      schema["properties"][std::string(field.name)] =
          field.form == OrderField::Form::amount ? ref("AmountText") : Json::parse(field.schema);
      if (field.shown == OrderField::Shown::always) schema["required"].push_back(field.name);
    }
  }
}

/// A settlement may be a leg of any kind of payment, so it has values that no order between banks has.
void widen_settlement(Json& schemas) {
  Json& members = schemas.at("Settlement").at("properties");
  const auto text = [](const char* description) {
    return Json{{"type", "string"}, {"description", description}};
  };
  members["from_bank"] = members["to_bank"] =
      text("A BIC. In a payment of wallets: the code of an operator, a phone number, or empty.");
  members["obligation_id"] = text("In a payment of wallets it may be empty.");

  for (const FlowRow& row : flow_rows) members["flow"]["enum"].push_back(row.name);
  Json kinds = Json::array();
  for (const FlowRow& row : flow_rows)
    if (std::find(kinds.begin(), kinds.end(), to_string(row.kind)) == kinds.end())
      kinds.push_back(to_string(row.kind));
  members["kind"] = {{"enum", kinds}, {"description", "Left out: settlement."}};
}

void add_outcomes(Json& schemas) {
  schemas["Outcome"] = {{"enum", payment_outcome_names},
                        {"description",
                         "What has become of the money. in_doubt: it may be paid, so do not order it again. "
                         "partial: of a payout or a file. reversed: the money has gone back."}};
}

/// An answer that has nothing but `data` is a list of one page (answer_list).
void add_page_members(Json& schemas) {
  for (const Route& route : routes()) {
    const auto schema = schemas.find(std::string(route.answer));
    if (schema == schemas.end() || !schema->contains("properties")) continue;
    Json& members = schema->at("properties");
    if (members.size() != 1 || !members.contains("data")) continue;
    members["next_cursor"] = {{"type", Json::array({"string", "null"})}};
    (*schema)["required"].push_back("next_cursor");
  }
}

/// Generators make a field with a default required, also in requests. So the description has the default.
void describe_defaults(Json& schema) {
  if (schema.is_array())
    for (Json& one : schema) describe_defaults(one);
  if (!schema.is_object()) return;
  if (const auto at = schema.find("default"); at != schema.end()) {
    const auto value = at->is_string() ? at->get<std::string>() : at->dump();
    const auto before = schema.value("description", "");
    schema.erase("default");
    schema["description"] = before + (before.empty() ? "" : " ") + "Left out: " + value + '.';
  }
  for (auto& [keyword, below] : schema.items()) {
    if (keyword == "examples" || keyword == "enum" || keyword == "const") continue;
    if (keyword != "properties") {
      describe_defaults(below);
      continue;
    }
    for (auto& [name, property] : below.items()) describe_defaults(property);  // one may be called "default"
  }
}

Json webhook_operation() {
  const auto header = [](std::string_view name, std::string_view description) {
    return parameter("header", name, {{"type", "string"}}, description, true);
  };
  return {
      {"summary", "An event that settled sends to your webhook"},
      {"description", "It is signed as Standard Webhooks says, and comes at least once and in any order."},
      {"operationId", "receiveEvent"},
      {"tags", Json::array({"webhooks"})},
      {"security", Json::array()},
      {"parameters", Json::array({header("webhook-id", "The event's id, also in a repeat."),
                                  header("webhook-timestamp", "Of this try, in seconds since 1970."),
                                  header("webhook-signature",
                                         "Signatures with blanks between them. One must fit your secret.")})},
      {"requestBody", {{"required", true}, {"content", json_content(ref("WebhookEvent"))}}},
      {"responses",
       {{"2XX", {{"description", "Received. Answer within 15 s"}}},
        {"410", {{"description", "Switches the webhook off"}}},
        {"default", {{"description", "The event is sent again later"}}}}}};
}

std::string make_document() {
  Json document = {
      {"openapi", "3.1.0"},
      {"info", {{"title", "settled"}, {"version", "1"}, {"description", api_introduction()}}},
      {"servers", Json::array({{{"url", "/"}, {"description", "The one that gave you this document"}}})},
      {"paths", Json::object()}};
  for (const Route& r : routes()) {
    document["paths"][std::string(r.pattern)][lower(r.method)] = operation(r);
  }
  document["webhooks"]["event"]["post"] = webhook_operation();
  std::vector<Described> shapes{described<problem_shape>};
  for (const Resource& resource : resources())
    shapes.insert(shapes.end(), resource.shapes.begin(), resource.shapes.end());
  auto schemas = Json::parse(schemas_of(shapes));
  schemas.update(Json::parse(common_schemas));
  for (const Resource& resource : resources()) {
    schemas.update(Json::parse(resource.schemas));
    for (const auto& [name, item] : resource.lists)
      schemas[name] = {{"type", "object"},
                       {"required", {"data"}},
                       {"properties", {{"data", {{"type", "array"}, {"items", ref(item)}}}}}};
  }
  add_order_fields(schemas);
  widen_settlement(schemas);
  add_outcomes(schemas);
  add_page_members(schemas);
  for (auto& [name, schema] : schemas.items()) describe_defaults(schema);
  document["components"] = {{"securitySchemes",
                             {{"ApiKey", {{"type", "apiKey"}, {"in", "header"}, {"name", "X-API-Key"}}},
                              {"Bearer", {{"type", "http"}, {"scheme", "bearer"}}}}},
                            {"parameters", parameters()},
                            {"schemas", std::move(schemas)}};
  add_record_operations(document);
  return document.dump();
}
}  // namespace

const std::string& openapi_document() {
  static const std::string document = make_document();
  return document;
}
}  // namespace settled
