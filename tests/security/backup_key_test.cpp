#include "security/backups/pgp_secret_key.hpp"
#include "security/pgp_recipient.hpp"
#include "security/secret.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

using namespace settled;

namespace {
struct BackupKeyFiles {
  tests::TempDir folder;
  const PgpSecretKey key = PgpSecretKey::generate();
  const PgpRecipient recipient{written("backup.pub", key.public_half())};

  std::string written(const std::string& name, const std::string& bytes) const {
    std::ofstream(folder.path() / name, std::ios::binary) << bytes;
    return folder.path() / name;
  }
  /// Returns the content, or the reason why it cannot be opened.
  std::string opened_with(const PgpSecretKey& secret, const std::string& bytes) const try {
    std::string content;
    secret.decrypt_file(written("file.gpg", bytes), [&content](std::string_view part) { content += part; });
    return content;
  } catch (const SecurityError& refused) {
    return refused.what();
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(backup_key_test, BackupKeyFiles)

BOOST_AUTO_TEST_CASE(a_new_key_never_expires_and_a_copy_of_its_secret_half_opens_a_file) {
  BOOST_TEST(!recipient.expires_at().has_value());
  const auto copy = PgpSecretKey::in_file(written("copy", key.secret_half()));
  BOOST_TEST(copy.fingerprint() == recipient.fingerprint());
  BOOST_TEST(opened_with(copy, recipient.encrypted("Awa Diop")) == "Awa Diop");
}

BOOST_AUTO_TEST_CASE(another_key_and_a_changed_or_cut_file_are_told_apart) {
  auto bytes = recipient.encrypted(std::string(100'000, 'x'));
  BOOST_TEST(opened_with(PgpSecretKey::generate(), bytes).contains("is not encrypted for the key"));
  BOOST_TEST(opened_with(key, bytes.substr(0, bytes.size() - 30)).contains("is cut or damaged"));
  bytes[50'000] ^= 1;
  BOOST_TEST(opened_with(key, bytes).contains("is cut or damaged"));
}

BOOST_AUTO_TEST_CASE(a_public_half_or_a_cut_copy_is_no_secret_key) {
  BOOST_CHECK_THROW(PgpSecretKey::in_file(written("public", key.public_half())), SecurityError);
  BOOST_CHECK_THROW(PgpSecretKey::in_file(written("cut", key.secret_half().substr(0, 100))), SecurityError);
  BOOST_CHECK_THROW(PgpSecretKey::in_file(folder.path() / "missing"), SecurityError);
}

BOOST_AUTO_TEST_CASE(a_key_that_has_expired_still_encrypts) {
  const PgpRecipient expired(written("expired.pub", R"(-----BEGIN PGP PUBLIC KEY BLOCK-----

mDMEZZIAgBYJKwYBBAHaRw8BAQdAw299ADXNFy23/Ia8EsvRB7z8J35ZZOsnH9N8
o/6lPx+0A29sZIiWBBMWCAA+FiEE2vBH7EGB7q2toaXj17fJ+rP0enoFAmWSAIAC
GwMFCQHhM4AFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQ17fJ+rP0enrWKAEA
99YZ/JZcNY1FuGI1ZKIoX//o816VJwNCzd9beaFE3nkBAMguH1dCdTRMBdRoeNrD
ZwNuPx9XqPMLjEDRWtJxmc0EuDgEZZIAgBIKKwYBBAGXVQEFAQEHQC5gBD5m6Ml4
OrrKocqp2zIw6AptrH2In2D8loAldiUjAwEIB4h4BBgWCAAgFiEE2vBH7EGB7q2t
oaXj17fJ+rP0enoFAmWSAIACGwwACgkQ17fJ+rP0enpr6QEAw3RzXBg3mpQDkS22
ebbXHZ+ZvFOJfOl8fWIMJOWBg9gBALJQz5WiWoaRdLPv/GlJcpt4L+YXuguw3m23
d5qmAtoB
=ZFVG
-----END PGP PUBLIC KEY BLOCK-----
)"));
  BOOST_TEST(rfc3339(expired.expires_at().value_or(0)).starts_with("2024-12-31"));
  BOOST_TEST(begins_pgp_message(static_cast<unsigned char>(expired.encrypted("Awa Diop").front())));
}

BOOST_AUTO_TEST_SUITE_END()
