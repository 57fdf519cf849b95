// A house with one nostro whose bank sends statements, for the tests of importing and comparing them.
#pragma once
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "tools/sandbox/statements/day_statement.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>

namespace settled::tests {

using sandbox::BookedLine;
using sandbox::DayStatement;

/// Each test of a suite has its own bank, so that one server can serve them all.
struct StatementHouse {
  using json = nlohmann::json;
  static constexpr std::int64_t funds = 90'000'000;

  StatementHouse(Settled& server, std::string at_bank) : it(server), bank(std::move(at_bank)) {
    nostro = open_account(it, "nostro", bank, "XOF", std::to_string(funds));
    vostro = open_account(it, "vostro", payer(), "XOF", std::to_string(funds));
    BOOST_REQUIRE(call("PATCH", "/accounts/" + nostro, {{"external_id", number()}}).status == 200);
  }

  std::string payer() const { return 'P' + bank.substr(1); }
  std::string number() const { return "SBX-" + bank + "-XOF"; }
  static Date day(int from_today = 0) {
    return std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now()) +
           std::chrono::days(from_today);
  }

  Reply call(const std::string& method, const std::string& path, const json& body = nullptr,
             const std::string& key = "") const {
    const Headers headers{{"X-API-Key", key.empty() ? it.api_key() : key},
                          {"Content-Type", "application/json"}};
    return Http(it.url()).send(method, "/api/v1" + path, headers, body.is_null() ? "" : body.dump());
  }
  json read(const std::string& path) const {
    const auto reply = call("GET", path);
    BOOST_REQUIRE_MESSAGE(reply.status == 200, path << ": " << reply.body);
    return reply.json();
  }
  std::string second_key() const {
    std::string key;
    std::ifstream(it.folder() / "approver_key") >> key;
    return key;
  }
  void approve(const std::string& record) const {
    const json digest{{"digest", read("/records/" + record).at("proposal").at("digest")}};
    BOOST_TEST(call("POST", "/records/" + record + "/approve", digest).text("code") == "same_person");
    const auto approved = call("POST", "/records/" + record + "/approve", digest, second_key());
    BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
  }

  /// Returns the ids, when each order is acknowledged.
  std::vector<std::string> order(const std::vector<std::int64_t>& amounts) {
    History wanted;
    for (const auto amount : amounts) {
      const auto key = bank + std::to_string(++orders_made);
      wanted.push_back({.key = key, .body = order_body(key, payer(), bank, std::to_string(amount), "XOF")});
    }
    Load load(it, std::move(wanted), 4);
    std::vector<std::string> ids;
    for (const Sent& sent : load.finish()) ids.push_back(sent.id);
    return ids;
  }
  BookedLine line_of(const std::string& settlement) const {
    const auto shown = read("/settlements/" + settlement);
    return {.amount = -std::stoll(shown.at("amount").get<std::string>()),
            .reference = shown.at("reference"),
            .bank_reference = 'B' + settlement.substr(settlement.size() - 12),
            .bank = bank};
  }
  /// Pays each amount, and returns the lines that the bank should book.
  std::vector<BookedLine> pay(const std::vector<std::int64_t>& amounts) {
    std::vector<BookedLine> lines;
    for (const auto& id : order(amounts)) {
      BOOST_REQUIRE(eventually([&] { return status_of(id) == "COMPLETED"; }));
      lines.push_back(line_of(id));
    }
    return lines;
  }
  std::string status_of(const std::string& settlement) const {
    return read("/settlements/" + settlement).at("status");
  }
  std::string balance_of(const std::string& account) const {
    return read("/accounts/" + account).at("balance");
  }

  DayStatement statement(std::vector<BookedLine> lines, int from_today = 0,
                         std::int64_t opening = funds) const {
    return {number(), *currency_from("XOF"), day(from_today), opening, std::move(lines)};
  }
  Reply upload(const std::string& bytes, const std::string& query = "") const {
    return Http(it.url()).send("POST", "/api/v1/bank-statements" + query,
                               {{"X-API-Key", it.api_key()}, {"Content-Type", "application/octet-stream"}},
                               bytes);
  }
  json import(const DayStatement& one, StatementFormat format = StatementFormat::mt940) const {
    const auto reply = upload(written_as(format, one));
    BOOST_REQUIRE_MESSAGE(reply.status == 201, reply.body);
    return reply.json();
  }
  /// Returns the account's report.
  json compare() const {
    const auto reply = call("POST", "/reconciliations", {{"account", nostro}});
    BOOST_REQUIRE_MESSAGE(reply.status == 200, reply.body);
    return reply.json().at("reports").at(0);
  }
  void accept(const json& file) const {
    const std::string id = file.at("id");
    BOOST_REQUIRE(
        call("POST", "/bank-statements/" + id + "/accept", {{"reason", "as in the portal"}}).status == 202);
    approve("statement_acceptance/" + id);
    compare();
  }
  json proof(const std::string& query = "") const { return read("/accounts/" + nostro + "/proof" + query); }
  json matches(const std::string& state) const {
    return read("/matches?limit=200&account=" + nostro + "&state=" + state).at("data");
  }
  json breaks() const { return read("/breaks?limit=200&bank=" + bank).at("data"); }
  /// "amount_differs 1, paid_twice 2".
  std::string kinds_of_breaks() const {
    std::map<std::string, int> counts;
    for (const json& one : breaks()) ++counts[one.at("kind")];
    std::string text;
    for (const auto& [kind, count] : counts)
      text.append(text.empty() ? "" : ", ").append(kind).append(" ").append(std::to_string(count));
    return text;
  }
  void books_are_right() const {
    const auto ran = run_settlectl(it, "verify --sandbox none");
    BOOST_TEST((ran.out.find("The books are right") != std::string::npos), ran.out);
  }

  Settled& it;
  const std::string bank;
  std::string nostro, vostro;
  int orders_made = 0;
};

/// The fixture of a suite.
struct OneServer {
  OneServer() {
    it = std::make_unique<Settled>();
    it->start();
  }
  ~OneServer() { it.reset(); }
  static inline std::unique_ptr<Settled> it;
};

}  // namespace settled::tests
