#include "api/access/key_ring.hpp"

#include "security/access_key.hpp"
#include "security/digest.hpp"

#include <boost/test/unit_test.hpp>

#include <atomic>
#include <thread>

using namespace settled;

BOOST_AUTO_TEST_SUITE(key_ring_test)

namespace {
constexpr Micros now = 1'795'168'800'000'000;

struct Ring {
  Records records;
  KeyRing ring{{{"default", sha256("first")}, {"approver", sha256("second")}}, false};

  void set(const std::string& kind, const std::string& name, std::string value, Micros at = now) {
    const auto version = static_cast<std::int64_t>(records.history(kind, name).size()) + 1;
    records.add({kind, name, version, RecordState::in_force, std::move(value), at, "default", "", "", at});
    ring.know(records);
  }
  void client(const std::string& name, const std::string& more = "", Micros at = now) {
    set("client", name, R"({"participant":"house","role":"viewer")" + more + '}', at);
  }
  std::string key(const std::string& client, Micros expires_at = 0, Micros at = now) {
    const auto made = make_access_key();
    set("key", made.id,
        value_of({.id = made.id,
                  .client = client,
                  .digest = sha256(made.text),
                  .expires_at = expires_at,
                  .created_by = {}}),
        at);
    return made.text;
  }
  std::string why(const std::string& key, Micros at = now) const {
    return ring.find(sha256(key), at).why_not.in(Lang::en);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_key_belongs_to_its_client_until_it_expires_or_is_revoked, Ring) {
  client("erp");
  const auto lasting = key("erp"), short_lived = key("erp", now + 100);
  BOOST_REQUIRE(ring.find(sha256(lasting), now).client);
  BOOST_TEST(ring.find(sha256(lasting), now).client->id == "erp");
  BOOST_TEST(ring.find(sha256(short_lived), now + 99).client->id == "erp");
  BOOST_TEST(why(short_lived, now + 100) == "this API key expired on 2026-11-20T10:00 UTC");
  BOOST_TEST(why("sk_live_somebody") == "this API key is not valid");
  set("key", lasting.substr(key_start.size(), 8), "");
  BOOST_TEST(why(lasting) == "this API key was revoked");
}

BOOST_FIXTURE_TEST_CASE(a_client_that_comes_back_does_not_get_its_old_keys_back, Ring) {
  client("erp");
  const auto old = key("erp");
  set("client", "erp", "", now + 1);
  BOOST_TEST(!why(old).empty());
  client("erp", "", now + 2);
  BOOST_TEST(!why(old).empty());
  BOOST_TEST(why(key("erp", 0, now + 2)).empty());
}

BOOST_FIXTURE_TEST_CASE(the_clients_of_the_configuration_are_persons_until_two_others_can_decide, Ring) {
  const auto is_person = [&] { return ring.find(sha256("first"), now).client->person; };
  BOOST_TEST(is_person());
  BOOST_TEST(ring.find(sha256("second"), now).client->id == "approver");
  client("awa", R"(,"person":true)");
  BOOST_TEST(is_person());
  client("kofi", R"(,"person":true)");
  BOOST_TEST(is_person());  // they may only read
  set("client", "sena", R"({"participant":"house","role":"operator","person":true})");
  BOOST_TEST(is_person());  // she would have to approve what she has asked for
  set("client", "abla", R"({"participant":"house","role":"approver","person":true})");
  key("sena");
  BOOST_TEST(is_person());  // abla has no key yet
  key("abla");
  BOOST_TEST(!is_person());
  BOOST_TEST(ring.find(sha256("first"), now).client->scopes.has(Scope::clients_write));
}

BOOST_FIXTURE_TEST_CASE(a_key_that_the_asking_person_has_made_is_no_second_person, Ring) {
  for (const char* name : {"awa", "kofi", "sena"})
    set("client", name, R"({"participant":"house","role":"admin","person":true})");
  // As an older release has recorded it.
  const auto old = make_access_key();
  records.add({"key", old.id, 1, RecordState::in_force,
               R"({"client":"kofi","digest":")" + hex_of(sha256(old.text)) + R"(","expires_at":0})", now,
               "awa", "", "", now});
  const auto awa = key("awa");
  const auto refused = [&](const std::string& approves, const char* asks, Micros at = now) {
    return cannot_be_second(ring.find(sha256(approves), now).client->acting, asks, at).has_value();
  };
  BOOST_TEST(refused(old.text, "awa"));
  BOOST_TEST(refused(awa, "kofi"));
  BOOST_TEST(!refused(old.text, "sena"));
  set("key", old.id, "", now + 1);
  BOOST_TEST(refused(awa, "kofi"));
  BOOST_TEST(!refused(awa, "kofi", now + 2));
}

BOOST_FIXTURE_TEST_CASE(the_last_use_is_noted_to_the_minute, Ring) {
  client("erp");
  const auto used = key("erp");
  const auto id = used.substr(key_start.size(), 8);
  BOOST_TEST(ring.last_used(id) == 0);
  ring.find(sha256(used), now);
  ring.find(sha256(used), now + 59'000'000);
  BOOST_TEST(ring.last_used(id) == now);
  ring.find(sha256(used), now + 60'000'000);
  BOOST_TEST(ring.last_used(id) == now + 60'000'000);
  client("other");  // a change elsewhere keeps it
  BOOST_TEST(ring.last_used(id) == now + 60'000'000);
}

BOOST_FIXTURE_TEST_CASE(a_revoked_key_is_refused_by_every_thread_from_then_on, Ring) {
  client("erp");
  const auto used = key("erp");
  std::atomic<bool> revoked{false}, stop{false};
  std::atomic<int> late{0}, found{0};
  std::vector<std::thread> readers;
  readers.reserve(4);
  for (int i = 0; i < 4; ++i)
    readers.emplace_back([&] {
      while (!stop) {
        const bool after = revoked;
        const bool valid = ring.find(sha256(used), now).client != nullptr;
        found += valid;
        late += after && valid;
      }
    });
  while (found < 1000) std::this_thread::yield();
  set("key", used.substr(key_start.size(), 8), "");
  revoked = true;
  for (int i = 0; i < 1000; ++i) std::this_thread::yield();
  stop = true;
  for (auto& reader : readers) reader.join();
  BOOST_TEST(late == 0);
}

BOOST_AUTO_TEST_SUITE_END()
