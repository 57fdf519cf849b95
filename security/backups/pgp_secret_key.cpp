#include "security/backups/pgp_secret_key.hpp"

#include "security/rnp_owner.hpp"
#include "security/secret.hpp"
#include "text/catalogue/history.hpp"

#include <fstream>
#include <iostream>
#include <rnp/rnp_err.h>
#include <sstream>

namespace settled {
namespace {
using KeyGeneration = RnpOwner<rnp_op_generate_t, rnp_op_generate_destroy>;

void expect_done(rnp_result_t result) {
  if (result != RNP_SUCCESS) throw SecurityError(verbatim(rnp_result_to_string(result)));
}

bool pass_to_sink(void* sink, const void* bytes, std::size_t size) {
  (*static_cast<PgpSecretKey::Sink*>(sink))({static_cast<const char*>(bytes), size});
  return true;
}

/// librnp's default is two years.
void generate_without_expiry(const KeyGeneration& generation) {
  expect_done(rnp_op_generate_set_expiration(generation.handle, 0));
  expect_done(rnp_op_generate_execute(generation.handle));
}
}  // namespace

PgpSecretKey::PgpSecretKey() {
  rnp_ffi_t library = nullptr;
  expect_done(rnp_ffi_create(&library, "GPG", "GPG"));
  library_.reset(library, rnp_ffi_destroy);
}

PgpSecretKey PgpSecretKey::generate() {
  PgpSecretKey key;
  KeyGeneration signing, encrypting;
  expect_done(rnp_op_generate_create(&signing.handle, key.library_.get(), RNP_ALGNAME_EDDSA));
  expect_done(rnp_op_generate_set_userid(signing.handle, "Backups of settled"));
  generate_without_expiry(signing);
  rnp_key_handle_t primary = nullptr;
  expect_done(rnp_op_generate_get_key(signing.handle, &primary));
  key.primary_.reset(primary, rnp_key_handle_destroy);
  expect_done(
      rnp_op_generate_subkey_create(&encrypting.handle, key.library_.get(), primary, RNP_ALGNAME_ECDH));
  expect_done(rnp_op_generate_set_curve(encrypting.handle, "Curve25519"));
  generate_without_expiry(encrypting);
  return key;
}

PgpSecretKey PgpSecretKey::in_file(const std::string& file) {
  const auto no_key = [&file] { return SecurityError(say_history("pgp_no_secret_key", file)); };
  std::ostringstream content;
  if (file == "-")
    content << std::cin.rdbuf();
  else
    content << std::ifstream(file, std::ios::binary).rdbuf();
  const auto bytes = content.view();
  PgpSecretKey key;
  RnpInput in;
  if (rnp_input_from_memory(&in.handle, reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size(),
                            false) != RNP_SUCCESS ||
      rnp_import_keys(key.library_.get(), in.handle, RNP_LOAD_SAVE_PUBLIC_KEYS | RNP_LOAD_SAVE_SECRET_KEYS,
                      nullptr) != RNP_SUCCESS)
    throw no_key();
  RnpOwner<rnp_identifier_iterator_t, rnp_identifier_iterator_destroy> all;
  expect_done(rnp_identifier_iterator_create(key.library_.get(), &all.handle, "fingerprint"));
  for (const char* print = nullptr;
       rnp_identifier_iterator_next(all.handle, &print) == RNP_SUCCESS && print;) {
    rnp_key_handle_t found = nullptr;
    expect_done(rnp_locate_key(key.library_.get(), "fingerprint", print, &found));
    std::shared_ptr<rnp_key_handle_st> one(found, rnp_key_handle_destroy);
    bool is_primary = false, has_secret = false;
    expect_done(rnp_key_is_primary(found, &is_primary));
    expect_done(rnp_key_have_secret(found, &has_secret));
    if (is_primary && has_secret) key.primary_ = std::move(one);
  }
  if (!key.primary_) throw no_key();
  return key;
}

std::string PgpSecretKey::fingerprint() const {
  RnpOwner<char*, rnp_buffer_destroy> print;
  expect_done(rnp_key_get_fprint(primary_.get(), &print.handle));
  return print.handle;
}

std::string PgpSecretKey::secret_half() const { return exported(RNP_KEY_EXPORT_SECRET); }
std::string PgpSecretKey::public_half() const { return exported(RNP_KEY_EXPORT_PUBLIC); }

std::string PgpSecretKey::exported(std::uint32_t half) const {
  RnpOutput out;
  expect_done(rnp_output_to_memory(&out.handle, 0));
  expect_done(
      rnp_key_export(primary_.get(), out.handle, half | RNP_KEY_EXPORT_SUBKEYS | RNP_KEY_EXPORT_ARMORED));
  std::uint8_t* bytes = nullptr;
  std::size_t size = 0;
  expect_done(rnp_output_memory_get_buf(out.handle, &bytes, &size, false));
  return {reinterpret_cast<const char*>(bytes), size};
}

void PgpSecretKey::decrypt_file(const std::string& file, Sink to) const {
  RnpInput in;
  RnpOutput out;
  expect_done(rnp_input_from_path(&in.handle, file.c_str()));
  expect_done(rnp_output_to_callback(&out.handle, pass_to_sink, nullptr, &to));
  const auto result = rnp_decrypt(library_.get(), in.handle, out.handle);
  if (result == RNP_ERROR_NO_SUITABLE_KEY)
    throw SecurityError(say_history("pgp_other_key", file, fingerprint()));
  if (result == RNP_ERROR_BAD_PASSWORD) throw SecurityError(say_history("pgp_has_passphrase", file));
  if (result != RNP_SUCCESS)
    throw SecurityError(say_history("pgp_damaged", file, rnp_result_to_string(result)));
  expect_done(rnp_output_finish(out.handle));
}

}  // namespace settled
