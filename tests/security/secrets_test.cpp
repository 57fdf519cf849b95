#include "security/digest.hpp"
#include "security/hmac.hpp"
#include "security/secrets/file_cipher.hpp"
#include "security/secrets/local_store.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <thread>

BOOST_AUTO_TEST_SUITE(secrets_test)
using namespace settled;

namespace {
struct Kept {
  tests::TempDir folder;
  std::shared_ptr<LocalStore> store = std::make_shared<LocalStore>(folder.path());
  std::shared_ptr<SecretCache> cache = std::make_shared<SecretCache>(store, std::chrono::seconds(60));

  /// As another process reads it.
  FileBytes content_of(const std::string& stored, const std::string& plain) const {
    return FileCipher(cache, false)
        .content_of(
            [stored](std::size_t at, std::size_t count) {
              BOOST_REQUIRE(at + count <= stored.size());
              return stored.substr(at, count);
            },
            plain.size(), sha256(plain));
  }
  std::string encrypted(const std::string& plain) const {
    const auto stored = FileCipher(cache, true).stored_form(FileBytes(plain), sha256(plain));
    return stored.read(0, 700) + stored.read(700, stored.size());
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_handle_keeps_its_value_and_leads_to_the_rotated_one, Kept) {
  store->put({"bank", "key"}, "first");
  const Secret handle = cache->open("vault:bank#key");
  store->put({"bank", "key"}, "second");
  BOOST_TEST(cache->refresh().empty());
  BOOST_TEST(handle.reveal() == "first");
  BOOST_TEST(handle.latest().reveal() == "second");
  BOOST_TEST(handle.valid_at(wall_time()));
  BOOST_TEST(!handle.valid_at(wall_time() + 61 * one_second));
}

BOOST_FIXTURE_TEST_CASE(a_file_that_is_being_replaced_leaves_the_secret_as_it_was, Kept) {
  const auto file = folder.path() / "key";
  std::ofstream(file) << "first\r\n";
  const Secret handle = cache->open("file:" + file.string());
  std::ofstream(file).flush();
  BOOST_TEST(cache->refresh().size() == 1U);
  BOOST_TEST(handle.latest().reveal() == "first");
}

BOOST_AUTO_TEST_CASE(a_silent_store_keeps_only_the_first_secret_waiting) {
  struct SilentStore final : SecretStore {
    int reads = 0;
    SecretVersion read(const SecretName&) override {
      ++reads;
      std::this_thread::sleep_for(std::chrono::seconds(1));
      throw SecretsAway(verbatim("no answer"));
    }
    std::string wrap(const std::string&) override { return read({}).value; }
    std::string unwrap(const std::string&) override { return read({}).value; }
  };
  const auto store = std::make_shared<SilentStore>();
  SecretCache cache(store, std::chrono::seconds(60));
  for (const char* reference : {"vault:a", "vault:b"}) BOOST_CHECK_THROW(cache.open(reference), SecretsAway);
  BOOST_TEST(store->reads == 1);
}

BOOST_AUTO_TEST_CASE(a_name_cannot_leave_its_mount) {
  for (const char* name : {"", "#key", "../sys/seal", "a/../../b", "a?version=1", "a/%2e%2e/b", "a b"})
    BOOST_CHECK_THROW(SecretName::from(name), SecurityError);
}

BOOST_FIXTURE_TEST_CASE(each_part_of_an_encrypted_or_a_plain_file_can_be_read, Kept) {
  for (const std::size_t size : {32U, 65'536U, 65'538U, 200'000U}) {
    const auto plain = random_hex(size / 2), stored = encrypted(plain);
    BOOST_TEST(stored.find(plain.substr(0, 16)) == std::string::npos);
    for (const std::size_t at : {std::size_t{0}, size / 3, size - 1}) {
      BOOST_TEST((content_of(stored, plain).read(at, 70'000) == plain.substr(at, 70'000)));
      BOOST_TEST((content_of(plain, plain).read(at, 70'000) == plain.substr(at, 70'000)));
    }
  }
}

BOOST_FIXTURE_TEST_CASE(a_changed_byte_of_an_encrypted_file_is_noticed, Kept) {
  const auto plain = random_hex(500);
  auto stored = encrypted(plain);
  ++stored.at(600);
  BOOST_CHECK_THROW(content_of(stored, plain).read(0), SecurityError);
}

BOOST_AUTO_TEST_SUITE_END()
