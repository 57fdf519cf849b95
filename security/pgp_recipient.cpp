#include "security/pgp_recipient.hpp"

#include "security/rnp_owner.hpp"
#include "security/secret.hpp"
#include "text/catalogue/history.hpp"

#include <algorithm>
#include <cstring>
#include <fstream>
#include <limits>

namespace settled {
namespace {

bool append_encrypted(void* text, const void* bytes, std::size_t size) {
  static_cast<std::string*>(text)->append(static_cast<const char*>(bytes), size);
  return true;
}

bool write_encrypted(void* file, const void* bytes, std::size_t size) {
  return static_cast<std::ofstream*>(file)
      ->write(static_cast<const char*>(bytes), static_cast<std::streamsize>(size))
      .good();
}

bool read_plain(void* source, void* buffer, std::size_t size, std::size_t* read) {
  *read = (*static_cast<PgpRecipient::Source*>(source))({static_cast<char*>(buffer), size});
  return true;
}
}  // namespace

PgpRecipient::PgpRecipient(std::string key_file) : key_file_(std::move(key_file)) {
  load(std::nullopt);
  if (expires_at_ && *expires_at_ <= wall_time() + one_day) load(*expires_at_ - one_second);
  encrypted("a key that only signs fails here");
}

void PgpRecipient::load(std::optional<Micros> as_of) {
  key_.reset();
  rnp_ffi_t library = nullptr;
  expect_success(rnp_ffi_create(&library, "GPG", "GPG"));
  library_.reset(library, rnp_ffi_destroy);
  if (as_of) expect_success(rnp_set_timestamp(library, static_cast<std::uint64_t>(*as_of / one_second)));
  RnpInput in;
  // librnp would print a line of its own about a missing file.
  if (!std::ifstream(key_file_) || rnp_input_from_path(&in.handle, key_file_.c_str()) != 0)
    throw SecurityError(say_history("pgp_unusable", key_file_, say_history("pgp_file_unreadable")));
  expect_success(
      rnp_import_keys(library, in.handle, RNP_LOAD_SAVE_PUBLIC_KEYS | RNP_LOAD_SAVE_SECRET_KEYS, nullptr));
  std::size_t secrets = 0;
  expect_success(rnp_get_secret_key_count(library, &secrets));
  if (secrets > 0) throw SecurityError(say_history("pgp_key_is_secret", key_file_));
  find_key();
}

void PgpRecipient::find_key() {
  RnpOwner<rnp_identifier_iterator_t, rnp_identifier_iterator_destroy> keys;
  expect_success(rnp_identifier_iterator_create(library_.get(), &keys.handle, "fingerprint"));
  int primaries = 0;
  std::uint64_t encrypts_until_s = 0;
  for (const char* print = nullptr; rnp_identifier_iterator_next(keys.handle, &print) == 0 && print;) {
    rnp_key_handle_t found = nullptr;
    expect_success(rnp_locate_key(library_.get(), "fingerprint", print, &found));
    std::shared_ptr<rnp_key_handle_st> key(found, rnp_key_handle_destroy);
    bool is_primary = false, is_revoked = false, encrypts = false;
    std::uint64_t valid_until_s = 0;
    expect_success(rnp_key_is_primary(found, &is_primary));
    expect_success(rnp_key_is_revoked(found, &is_revoked));
    expect_success(rnp_key_allows_usage(found, "encrypt", &encrypts));
    expect_success(rnp_key_valid_till64(found, &valid_until_s));
    if (encrypts && !is_revoked) encrypts_until_s = std::max(encrypts_until_s, valid_until_s);
    if (!is_primary) continue;
    if (is_revoked) throw SecurityError(say_history("pgp_unusable", key_file_, say_history("pgp_revoked")));
    ++primaries;
    key_ = std::move(key);
    fingerprint_ = print;
  }
  if (primaries != 1)
    throw SecurityError(say_history("pgp_unusable", key_file_, say_history("pgp_keys", primaries)));
  if (encrypts_until_s > 0 && encrypts_until_s < std::numeric_limits<std::uint32_t>::max())
    expires_at_ = static_cast<Micros>(encrypts_until_s) * one_second;
}

std::string PgpRecipient::encrypted(std::string_view bytes) const {
  std::string result;
  RnpInput in;
  RnpOutput out;
  expect_success(rnp_input_from_memory(&in.handle, reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                       bytes.size(), false));
  expect_success(rnp_output_to_callback(&out.handle, append_encrypted, nullptr, &result));
  encrypt(in.handle, out.handle);
  return result;
}

void PgpRecipient::encrypt_file(Source from, const std::string& to) const {
  std::ofstream file(to, std::ios::binary);
  RnpInput in;
  RnpOutput out;
  expect_success(rnp_input_from_callback(&in.handle, read_plain, nullptr, &from));
  expect_success(rnp_output_to_callback(&out.handle, write_encrypted, nullptr, &file));
  try {
    encrypt(in.handle, out.handle);
  } catch (const SecurityError&) {
    if (file) throw;
  }
  if (!file.flush()) throw SecurityError(verbatim(std::strerror(errno)));
}

// Without AEAD, which GnuPG 2.2 may not read. The message has a check of its integrity all the same.
void PgpRecipient::encrypt(rnp_input_st* in, rnp_output_st* out) const {
  RnpOwner<rnp_op_encrypt_t, rnp_op_encrypt_destroy> operation;
  expect_success(rnp_op_encrypt_create(&operation.handle, library_.get(), in, out));
  expect_success(rnp_op_encrypt_add_recipient(operation.handle, key_.get()));
  expect_success(rnp_op_encrypt_set_cipher(operation.handle, "AES256"));
  expect_success(rnp_op_encrypt_set_aead(operation.handle, "None"));
  expect_success(rnp_op_encrypt_set_compression(operation.handle, "Uncompressed", 0));
  expect_success(rnp_op_encrypt_execute(operation.handle));
  expect_success(rnp_output_finish(out));
}

void PgpRecipient::expect_success(std::uint32_t result) const {
  if (result != 0) throw SecurityError(say_history("pgp_unusable", key_file_, rnp_result_to_string(result)));
}

}  // namespace settled
