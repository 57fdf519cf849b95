#include "tools/sandbox/bank_routes.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/settlement.hpp"
#include "domain/written/written_amount.hpp"
#include "text/json/json_value.hpp"
#include "text/whole_number.hpp"
#include "tools/sandbox/json_fields.hpp"
#include "tools/sandbox/operators.hpp"
#include "tools/sandbox/teller.hpp"

#include <algorithm>
#include <memory>
#include <optional>

namespace settled::sandbox {
namespace {
/// ISO 20022's rule for references: at most 35 characters of a small alphabet.
bool well_formed_reference(std::string_view text) {
  constexpr std::string_view marks = "-_./:+";
  return !text.empty() && text.size() <= 35 && std::all_of(text.begin(), text.end(), [marks](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
           marks.find(c) != std::string_view::npos;
  });
}
/// For the log, which must not contain arbitrary text of a client.
std::string_view reference_or_nothing(std::string_view text) {
  return well_formed_reference(text) ? text : std::string_view{};
}

Refusal at_field(std::string_view name, Refusal refusal) {
  refusal.field = '/' + std::string(name);
  return refusal;
}

Result<Order> order_from(std::string_view body) {
  const auto in =
      JsonFields::parse(body,
                        {"reference", "amount", "currency", "debtor_bank", "creditor_bank", "settlement_date",
                         "method", "purpose", "direction", "beneficiary", "debtor_account"},
                        "beneficiary");
  if (!in) return in.refusal();
  const auto reference = in->text("reference", 35), amount = in->text("amount", 40),
             code = in->text("currency", 3), debtor = in->text("debtor_bank", 11),
             creditor = in->text("creditor_bank", 11), date = in->text("settlement_date", 10),
             method = in->text("method", 20);
  for (const auto* field : {&reference, &amount, &code, &debtor, &creditor, &date, &method})
    if (!*field) return field->refusal();
  if (!well_formed_reference(*reference))
    return Refusal{Errc::invalid_value, "/reference",
                   verbatim("the reference has a character that is not allowed"),
                   verbatim("A-Z a-z 0-9 - _ . / : +")};
  const auto currency = currency_from(*code);
  if (!currency) return at_field("currency", currency.refusal());
  const auto money = positive_amount(*amount, *currency);
  if (!money) return at_field("amount", money.refusal());
  if (const auto bic = bic_from(*debtor); !bic) return at_field("debtor_bank", bic.refusal());
  if (const auto bic = bic_from(*creditor); !bic) return at_field("creditor_bank", bic.refusal());
  if (!valid_date(*date))
    return Refusal{Errc::invalid_value, "/settlement_date", verbatim("not a calendar day"),
                   verbatim("YYYY-MM-DD")};
  if (!method_from(*method))
    return Refusal{Errc::invalid_value, "/method", verbatim("not a method"),
                   verbatim("SWIFT, SEPA, LOCAL_ACH, MOCK")};
  Order order{*reference, *money, *debtor, *creditor, *date, *method};
  if (in->has("purpose")) {
    const auto purpose = in->text("purpose", 560);
    if (!purpose) return purpose.refusal();
    order.purpose = *purpose;
  }
  if (in->has("beneficiary")) {
    const auto whole = json_value_from(body).value_or(JsonValue{});
    order.beneficiary = text_at(whole, "beneficiary.name") + '\n' + text_at(whole, "beneficiary.account");
  }
  if (in->has("debtor_account")) {
    const auto account = in->text("debtor_account", 70);
    if (!account) return account.refusal();
    order.account = *account;
  }
  if (in->has("direction")) {
    const auto direction = in->text("direction", 10);
    if (!direction) return direction.refusal();
    if (*direction != "COLLECT")
      return Refusal{Errc::invalid_value, "/direction", verbatim("not a direction"),
                     verbatim("COLLECT, or no direction")};
    order.collects = true;
  }
  return order;
}

class BankRoutes {
 public:
  BankRoutes(HttpServer& server, Bank& bank, FaultBook& faults, BankAccess access)
      : bank_(bank), teller_(server, bank, faults, access.answer_delay), access_(std::move(access)) {}

  Answer send(const Request& request) {
    const auto key = request.header("idempotency-key");
    // The signature is checked before the order is read. So 401 means that nothing was executed.
    if (const auto why = unsigned_because(access_, request, key); !why.empty())
      return noted("SEND", key, false, problem(401, why));
    const auto order = order_from(request.body);
    if (!order) return noted("SEND", key, true, bad_request(order.refusal()));
    if (order->reference != key)
      return noted("SEND", key, true,
                   problem(400, "reference_mismatch", "Idempotency-Key and reference differ", "/reference"));
    return teller_.send(*order, {}, show_verdict);
  }

  Answer inquire(const Request& request, bool by_id) {
    const auto asked = by_id ? request.id : value_of(request.query, "reference");
    if (const auto why = unsigned_because(access_, request, request.header("x-nonce")); !why.empty())
      return noted("INQUIRY", by_id ? "" : asked, false, problem(401, why));
    if (asked.empty() || asked.size() > 64)
      return noted("INQUIRY", "", true, problem(400, "missing_field", "say ?reference=", "/reference"));
    return teller_.inquire(by_id ? asked : std::string(reference_or_nothing(asked)), by_id,
                           [](const std::optional<Payment>& payment) {
                             return payment ? Answer{200, to_json(*payment)} : problem(404, "not_found");
                           });
  }

 private:
  static std::string value_of(const std::map<std::string, std::string>& from, const std::string& name) {
    const auto at = from.find(name);
    return at == from.end() ? std::string() : at->second;
  }

  Answer noted(std::string_view op, std::string_view reference, bool signature_ok, Answer answer) {
    bank_.note(op, reference_or_nothing(reference), signature_ok, std::to_string(answer.status));
    return answer;
  }

  static Answer show_verdict(const Verdict& verdict) {
    if (verdict.kind == Verdict::Kind::reference_reused)
      return problem(409, "reference_reused", "this reference stands for another order", "/reference");
    return {verdict.http_status(), to_json(verdict.payment)};
  }

  Bank& bank_;
  Teller teller_;
  BankAccess access_;
};
}  // namespace

Answer bad_request(const Refusal& refusal) {
  return problem(400, to_string(refusal.code), refusal.detail.in(Lang::en), refusal.field);
}

void add_bank_routes(HttpServer& server, Bank& bank, FaultBook& faults, const BankAccess& access) {
  const auto routes = std::make_shared<BankRoutes>(server, bank, faults, access);
  const auto route = [&](const char* method, const char* path, HttpServer::Handler handler) {
    server.route(method, path, signing(access, written(bank, std::move(handler))));
  };
  route("POST", "/payments", [routes](const Request& r) { return routes->send(r); });
  route("GET", "/payments", [routes](const Request& r) { return routes->inquire(r, false); });
  route("GET", "/payments/{id}", [routes](const Request& r) { return routes->inquire(r, true); });
  server.route("GET", "/sandbox/accounts", written(bank, [&bank](const Request&) {
                 return Answer{200, bank.accounts_json()};
               }));
  server.route("GET", "/sandbox/log", [&bank](const Request& r) {
    const auto number = [&r](const char* name, std::uint64_t unless_given) -> std::optional<std::uint64_t> {
      const auto at = r.query.find(name);
      return at == r.query.end() ? unless_given : whole_number_in<std::uint64_t>(at->second);
    };
    constexpr std::uint64_t page_max = 10'000;
    const auto after = number("after", 0), limit = number("limit", 1'000);
    if (!after) return problem(400, "invalid_value", "after must be a line number", "/after");
    if (!limit || *limit == 0 || *limit > page_max)
      return problem(400, "invalid_value", "limit must be 1 to 10000", "/limit");
    return Answer{200, bank.log().read(*after, *limit), "application/x-ndjson"};
  });
}

void add_fault_routes(HttpServer& server, FaultBook& faults, const std::string& path) {
  server.route("POST", path, [&faults](const Request& r) {
    auto script = fault_script_from(r.body);
    if (!script) return bad_request(script.refusal());
    script->id = faults.add(*script);
    return Answer{201, to_json(*script)};
  });
  server.route("GET", path, [&faults](const Request&) { return Answer{200, faults.json()}; });
  server.route("DELETE", path, [&faults](const Request&) {
    faults.clear();
    return Answer{204, ""};
  });
  server.route("DELETE", path + "/{id}", [&faults](const Request& r) {
    const auto id = whole_number_in<std::uint64_t>(r.id);
    if (!id || !faults.remove(*id)) return problem(404, "not_found");
    return Answer{204, ""};
  });
}
}  // namespace settled::sandbox
