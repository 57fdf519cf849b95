// The connector against a Mojaloop scheme: the sandbox's model, or the real SDK if MOJALOOP_SDK_URL and
// MOJALOOP_JOURNAL_URL are set (tests/peers/mojaloop/mojaloop_peer). Both must pass the same tests.
#include "connectors/mojaloop_sdk/mojaloop_sdk.hpp"

#include "security/hmac.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "tests/values.hpp"
#include "tools/sandbox/server.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <atomic>
#include <cstdlib>
#include <future>
#include <optional>
#include <thread>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(mojaloop_sdk_test)

namespace {
/// The SDK is slow when somebody asks again within a few milliseconds.
constexpr auto pause_between_questions = 200ms;

struct Scheme {
  TempDir dir;
  std::optional<sandbox::Server> model;
  std::string sdk, journal;
  std::shared_ptr<HttpClient> client =
      std::make_shared<HttpClient>(HttpClientSettings{.http_to_loopback = true});

  Scheme() {
    const char *real = std::getenv("MOJALOOP_SDK_URL"), *real_journal = std::getenv("MOJALOOP_JOURNAL_URL");
    if (real && real_journal) {
      sdk = real;
      journal = real_journal;
    } else {
      model.emplace(sandbox::Settings{.data_dir = dir.path(), .key = "secret"});
      sdk = model->url() + "/sdk";
      journal = sdk + "/journal";
    }
  }

  HttpResponse call(const std::string& method, const std::string& url, const std::string& body = "") const {
    HttpRequest request{
        .method = method, .url = url, .headers = {"Content-Type: application/json"}, .body = body};
    request.answer_bytes_max = 1'000'000;
    std::promise<HttpResponse> answer;
    client->perform(std::move(request), [&](HttpResponse r) { answer.set_value(std::move(r)); });
    return answer.get_future().get();
  }
  HttpResponse put(const std::string& id, const std::string& body) const {
    return call("PUT", sdk + "/transfers/" + id, body);
  }
  HttpResponse ask(const std::string& id) const { return call("GET", sdk + "/transfers/" + id); }

  /// What the payee's bank got with this reference: one object for each transfer, with the word of the hub.
  json moved(const std::string& reference) const {
    json found = json::array();
    for (const auto& entry : json::parse(call("GET", journal).body))
      if (entry.value("note", "").ends_with(reference)) found.push_back(entry);
    return found;
  }
  std::string state(const std::string& reference) const {
    const auto all = moved(reference);
    return all.size() == 1 ? all[0].value("state", "") : std::to_string(all.size()) + " transfers";
  }

  std::unique_ptr<MojaloopSdk> connector(std::chrono::milliseconds send_max = 30s) const {
    MojaloopSdkSettings settings;
    settings.base_url = sdk;
    settings.quotes.fee_max_percent = 1;
    settings.send_max = send_max;
    settings.capability.not_found_final_after = 1s;
    return std::make_unique<MojaloopSdk>(std::move(settings), client);
  }
};

/// A payment to a number that ends so. Each has a number of its own.
Settlement payment(const std::string& ends, std::int64_t amount = 1'500) {
  static std::atomic<std::uint64_t> last{0};
  const auto number = std::to_string(2'250'700'000U + ++last) + ends;
  Settlement s;
  s.reference = "ST" + random_hex(8);
  s.caller = "default";
  s.order = {.payee = {.bank = "MOJA-CI"},
             .amount = {amount, *currency_from("XOF")},
             .settlement_date = "2026-11-20",
             .purpose = "salaire d'août",
             .flow = Flow::disbursement};
  s.order.payee.phone = PhoneNumber(std::stoull(number));
  return s;
}

RailAnswer answer_of(const std::function<void(Connector::Done)>& call) {
  std::promise<RailAnswer> answer;
  call([&](RailAnswer a) { answer.set_value(std::move(a)); });
  return answer.get_future().get();
}
RailAnswer send_once(MojaloopSdk& connector, Settlement& s) {
  const auto soon = BootClock::now() + 5s;
  const auto not_after =
      std::chrono::duration_cast<std::chrono::microseconds>(soon.time_since_epoch()).count();
  auto answer = answer_of([&](auto done) { connector.send(s, ++s.attempts, not_after, std::move(done)); });
  // As the ledger does it.
  if (!answer.bank_reference.empty()) s.bank_reference = answer.bank_reference;
  if (answer.reached == Reached::held_back) --s.attempts;
  return answer;
}
/// Until the scheme has found the payee: the SDK may be slow on a busy machine.
void find_payee(MojaloopSdk& connector, Settlement& s) {
  while (send_once(connector, s).code != "payee_found") {
  }
}
RailAnswer inquire(MojaloopSdk& connector, const Settlement& s) {
  return answer_of([&](auto done) { connector.inquire(s, std::move(done)); });
}
/// As the settlement's actor does it: the id is recorded, then it is sent again.
RailAnswer send(MojaloopSdk& connector, Settlement& s) {
  const auto answer = send_once(connector, s);
  return answer.code == "payee_found" ? send_once(connector, s) : answer;
}
/// Asks until there is a verdict.
RailAnswer end_of(MojaloopSdk& connector, const Settlement& s, RailAnswer answer) {
  while (answer.outcome == Outcome::unknown || answer.outcome == Outcome::accepted) {
    std::this_thread::sleep_for(pause_between_questions);
    answer = inquire(connector, s);
  }
  return answer;
}
}  // namespace

BOOST_FIXTURE_TEST_SUITE(scheme, Scheme)

BOOST_AUTO_TEST_CASE(the_id_is_there_before_money_moves) {
  const auto connector = this->connector();
  auto s = payment("001");
  const auto found = send_once(*connector, s);
  BOOST_TEST(found.outcome == Outcome::not_sent);
  BOOST_CHECK(found.reached == Reached::held_back);  // it is sent again at once
  BOOST_TEST(found.bank_reference.size() >= 26U);
  BOOST_TEST(state(s.reference) == "0 transfers");
  const auto paid = send_once(*connector, s);
  BOOST_TEST(paid.outcome == Outcome::completed);
  BOOST_TEST(paid.bank_reference == found.bank_reference);
  BOOST_TEST(state(s.reference) == "COMMITTED");
  BOOST_TEST(inquire(*connector, s).outcome == Outcome::completed);
}

BOOST_AUTO_TEST_CASE(each_payment_ends_as_its_money_did) {
  struct Case {
    const char* number;
    std::int64_t amount;
    Outcome ends;
    const char* code;
    const char* hub;
  };
  const Case cases[] = {
      {"001", 1'500, Outcome::completed, "", "COMMITTED"},
      {"404", 1'500, Outcome::rejected, "3204", "0 transfers"},
      {"408", 1'500, Outcome::not_sent, "504", "0 transfers"},
      {"510", 1'500, Outcome::rejected, "5103", "0 transfers"},
      {"511", 1'500, Outcome::not_sent, "504", "0 transfers"},
      {"512", 1'500, Outcome::rejected, "fee_too_high", "0 transfers"},  // 25 are more than 1 %
      {"512", 10'000, Outcome::completed, "", "COMMITTED"},
      {"530", 1'500, Outcome::rejected, "5001", "ABORTED"},
      {"531", 1'500, Outcome::rejected, "3303", "ABORTED"},
      {"532", 1'500, Outcome::completed, "", "COMMITTED"},
      {"533", 1'500, Outcome::completed, "", "COMMITTED"},           // the answer gets lost
      {"001", 1'000'001, Outcome::rejected, "4001", "0 transfers"},  // the payee's bank never got it
  };
  const auto connector = this->connector();
  std::vector<std::future<std::pair<std::string, RailAnswer>>> all;
  for (const Case& c : cases)
    all.push_back(std::async(std::launch::async, [&connector, c] {
      auto s = payment(c.number, c.amount);
      auto answer = send(*connector, s);
      // On a busy machine the SDK may be too slow. Then the settlement is sent again.
      while (answer.outcome == Outcome::not_sent && c.ends != Outcome::not_sent) answer = send(*connector, s);
      return std::pair(s.reference, end_of(*connector, s, std::move(answer)));
    }));
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Case& c = cases[i];
    const auto [reference, answer] = all[i].get();
    BOOST_TEST(answer.outcome == c.ends,
               c.number << ": " << to_string(answer.outcome) << ' ' << answer.detail);
    BOOST_TEST(answer.code == c.code, c.number << ": " << answer.code);
    BOOST_TEST(state(reference) == c.hub, c.number << ": " << moved(reference).dump());
    if (answer.code == "3204") BOOST_TEST(answer.try_elsewhere);
  }
}

BOOST_AUTO_TEST_CASE(an_answer_that_we_did_not_wait_for_is_asked_for_and_the_money_moves_once) {
  const auto hasty = connector(1'500ms);
  auto s = payment("532");  // takes 3 s
  RailAnswer sent, end;
  do {
    find_payee(*hasty, s);
    sent = send_once(*hasty, s);
    end = end_of(*hasty, s, sent);
  } while (end.outcome == Outcome::not_sent || end.outcome == Outcome::not_found);
  BOOST_TEST(sent.outcome == Outcome::unknown);
  BOOST_TEST(end.outcome == Outcome::completed);
  BOOST_TEST(state(s.reference) == "COMMITTED");
  BOOST_TEST(moved(s.reference)[0].value("bankCalls", 0) == 1);
}

BOOST_AUTO_TEST_CASE(a_question_before_the_acceptance_does_not_end_the_transfer) {
  const auto connector = this->connector();
  auto s = payment("001");
  find_payee(*connector, s);
  const auto id = s.bank_reference;
  BOOST_TEST(inquire(*connector, s).outcome == Outcome::not_found);
  BOOST_TEST(send_once(*connector, s).outcome == Outcome::completed);
  BOOST_TEST(s.bank_reference == id);
}

BOOST_AUTO_TEST_CASE(after_a_restart_an_id_that_was_never_accepted_is_dead) {
  auto s = payment("001");
  {
    const auto killed = connector();
    find_payee(*killed, s);
  }
  const auto next = connector();
  BOOST_TEST(inquire(*next, s).outcome == Outcome::unknown);  // an acceptance may be on its way to the hub
  BOOST_TEST(end_of(*next, s, {}).outcome == Outcome::not_found);
  const auto id = s.bank_reference;
  BOOST_TEST(end_of(*next, s, send(*next, s)).outcome == Outcome::completed);
  BOOST_TEST(s.bank_reference != id);
  BOOST_TEST(state(s.reference) == "COMMITTED");
}

// What the connector relies on, and what it has to avoid. If the model or a new release of the SDK differs,
// the tests above may pass by accident.
BOOST_AUTO_TEST_CASE(the_sdk_has_habits_that_nobody_expects) {
  const auto quoted = [this](const std::string& ends) {
    const auto begun =
        json::parse(call("POST", sdk + "/transfers", MojaloopSdk::encode_order(payment(ends))).body);
    auto id = begun.value("transferId", "");
    BOOST_TEST(begun.value("currentState", "") == "WAITING_FOR_PARTY_ACCEPTANCE");
    BOOST_TEST(json::parse(put(id, R"({"acceptParty":true})").body).value("currentState", "") ==
               "WAITING_FOR_QUOTE_ACCEPTANCE");
    return id;
  };
  const auto word = [](const HttpResponse& r) {
    return json::parse(r.body).value(json::json_pointer("/fulfil/body/transferState"), "");
  };
  const std::string accept = R"({"acceptQuote":true})";

  // A second acceptance spoils both answers, and the money moves all the same.
  const auto twice = quoted("532");
  auto first = std::async(std::launch::async, [&] { return put(twice, accept); });
  std::this_thread::sleep_for(500ms);
  BOOST_TEST(json::parse(put(twice, accept).body).value("statusCode", "") == "3106");
  BOOST_TEST(json::parse(first.get().body).value("statusCode", "") == "3106");
  std::string end;
  for (; end != "COMMITTED" && end != "ABORTED"; end = word(ask(twice)))
    std::this_thread::sleep_for(pause_between_questions);
  BOOST_TEST(end == "COMMITTED");

  // A question that comes too early ends the transfer.
  const auto early = quoted("001");
  BOOST_TEST(json::parse(ask(early).body).value("statusCode", "") == "3208");
  BOOST_TEST(put(early, accept).status == 204);

  // COMPLETED says nothing.
  const auto refused = quoted("530");
  BOOST_TEST(put(refused, accept).status == 500);
  const auto asked = ask(refused);
  BOOST_TEST(json::parse(asked.body).value("currentState", "") == "COMPLETED");
  BOOST_TEST(word(asked) == "ABORTED");

  // Refused by us.
  const auto closed = quoted("001");
  BOOST_TEST(json::parse(put(closed, R"({"acceptQuote":false})").body).value("currentState", "") ==
             "ABORTED");
  BOOST_TEST(put(closed, "{}").status == 400);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_FIXTURE_TEST_CASE(the_scheme_tells_who_holds_a_wallet, Scheme) {
  const auto rail = connector();
  const auto holder_of = [&](const std::string& ends) {
    std::promise<std::string> name;
    rail->ask_holder(payment(ends).order.payee, [&](const auto& told) { name.set_value(told.value_or("")); });
    return name.get_future().get();
  };
  std::string name;
  for (int tries = 0; tries < 5 && name.empty(); ++tries) name = holder_of("777");  // the SDK may be slow
  BOOST_TEST(name == "Ali Kone");
  BOOST_TEST(holder_of("404") == "");
}

BOOST_AUTO_TEST_SUITE_END()
