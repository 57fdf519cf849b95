#include "tools/sandbox/statements/statement_routes.hpp"

#include "formats/statements/statement_file.hpp"
#include "security/hmac.hpp"
#include "tools/sandbox/teller.hpp"

namespace settled::sandbox {
namespace {
std::optional<std::int64_t> in_minor_units(BankAmount amount, Currency currency) {
  const auto size = parse_amount(amount.magnitude().text(), currency);
  if (!size) return std::nullopt;
  return amount.is_negative() ? -*size : *size;
}

class StatementRoutes {
 public:
  StatementRoutes(StatementBook& book, BankAccess access) : book_(book), access_(std::move(access)) {}

  /// The id of a statement is its day, or what an upload has answered.
  Answer transactions(const Request& request) const {
    constexpr std::string_view suffix = "/transactions";
    if (const auto why = unsigned_because(access_, request, request.header("x-nonce")); !why.empty())
      return problem(401, why);
    if (!request.id.ends_with(suffix)) return problem(404, "not_found");
    const auto id = request.id.substr(0, request.id.size() - suffix.size());
    if (const auto known = uploads_.find(id); known != uploads_.end()) return {200, known->second};
    const auto day = date_from(id);
    if (!day || *day > today()) return problem(404, "not_found");
    const auto statement = book_.statement_of(parameter(request, "account"), *day);
    if (!statement) return problem(404, "not_found", statement.refusal().detail.in(Lang::en));
    return {200, written_as(StatementFormat::json, *statement)};
  }

  /// It reads a file with one statement, and forgets it when it ends.
  Answer upload(const Request& request) {
    if (const auto why = unsigned_because(access_, request, request.header("x-nonce")); !why.empty())
      return problem(401, why);
    std::vector<BankEntry> entries;
    std::vector<BankStatement> found;
    read_statements(FileBytes(request.body), {},
                    {[&](const BankEntry& entry) { entries.push_back(entry); },
                     [&](const BankStatement& statement) { found.push_back(statement); }});
    const auto statement = found.size() == 1 ? of_one_day(found[0], entries) : std::nullopt;
    if (!statement)
      return problem(422, "unreadable", "the file must have one statement with balances, and no errors");
    const auto id = "bs_" + sha256_hex(request.body).substr(0, 24);
    uploads_[id] = written_as(StatementFormat::json, *statement);
    return {201, R"({"id":")" + id + "\"}"};
  }

  Answer download(const Request& request) const {
    const auto date = parameter(request, "date"), name = parameter(request, "format");
    const auto day = date.empty() ? today() : date_from(date);
    const auto format = statement_format_from(name.empty() ? "mt940" : name);
    if (!day) return problem(400, "invalid_value", "a day is written YYYY-MM-DD", "/date");
    if (!format)
      return problem(400, "invalid_value",
                     "the formats are mt940, mt942, mt950, camt.052, camt.053, camt.054, csv, xlsx and json",
                     "/format");
    auto statement = book_.statement_of(parameter(request, "account"), *day);
    if (!statement) return bad_request(statement.refusal());
    if (const auto refusal = plant_faults(*statement, parameter(request, "faults")))
      return bad_request(*refusal);
    return {200, written_as(*format, *statement), "application/octet-stream"};
  }

  Answer add_line(const Request& request) {
    if (const auto refusal = book_.add(request.body, today())) return bad_request(*refusal);
    return {.wait = [this](std::function<void()> go_on) { book_.log().when_written(std::move(go_on)); },
            .then =
                [] {
                  return Answer{204, ""};
                }};
  }

 private:
  static std::string parameter(const Request& request, const std::string& name) {
    const auto at = request.query.find(name);
    return at == request.query.end() ? std::string() : at->second;
  }

  Date today() const {
    using namespace std::chrono;
    return floor<days>(sys_seconds(seconds(access_.unix_seconds())));
  }

  static std::optional<DayStatement> of_one_day(const BankStatement& read,
                                                const std::vector<BankEntry>& entries) {
    const auto currency = currency_from(read.currency);
    if (!currency || read.errors > 0 || !read.opening || !read.closing) return std::nullopt;
    const auto day = date_from(read.closing->date);
    const auto opening = in_minor_units(read.opening->amount, *currency);
    if (!day || !opening) return std::nullopt;
    DayStatement statement{read.account, *currency, *day, *opening};
    for (const BankEntry& entry : entries) {
      const auto amount = in_minor_units(entry.amount, *currency);
      if (!amount) return std::nullopt;
      const auto& [references, other, text, return_reason] = entry.details;
      statement.lines.push_back({*amount,
                                 references.end_to_end.empty() ? references.owner : references.end_to_end,
                                 references.bank, other.name, other.account, other.bank, text,
                                 entry.reversal ? BookedLine::Kind::reversal : BookedLine::Kind::transfer});
    }
    return statement;
  }

  StatementBook& book_;
  const BankAccess access_;
  std::map<std::string, std::string> uploads_;  // by id
};
}  // namespace

void add_statement_routes(HttpServer& server, Bank& bank, StatementBook& book, const BankAccess& access) {
  const auto routes = std::make_shared<StatementRoutes>(book, access);
  server.route(
      "GET", "/statements/{path}",
      signing(access, written(bank, [routes](const Request& r) { return routes->transactions(r); })));
  server.route("POST", "/statements/upload",
               signing(access, [routes](const Request& r) { return routes->upload(r); }));
  server.route("GET", "/sandbox/statements",
               written(bank, [routes](const Request& r) { return routes->download(r); }));
  server.route("POST", "/sandbox/statement-lines",
               [routes](const Request& r) { return routes->add_line(r); });
}

}  // namespace settled::sandbox
