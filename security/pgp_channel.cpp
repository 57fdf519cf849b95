#include "security/pgp_channel.hpp"

#include "security/pgp_recipient.hpp"
#include "security/rnp_owner.hpp"
#include "security/secret.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <mutex>
#include <rnp/rnp_err.h>
#include <vector>

namespace settled {
namespace {
constexpr Micros without_end = std::numeric_limits<Micros>::max();
/// How far the other side's clock may be ahead of ours.
constexpr Micros clock_ahead_max = 10 * 60 * one_second;

void expect_rnp(rnp_result_t result) {
  if (result != RNP_SUCCESS) throw SecurityError(say_channel("pgp_failed", rnp_result_to_string(result)));
}

struct RnpLibrary : RnpOwner<rnp_ffi_t, rnp_ffi_destroy> {
  RnpLibrary() { expect_rnp(rnp_ffi_create(&handle, "GPG", "GPG")); }
};

struct RnpBytes : RnpInput {
  explicit RnpBytes(std::string_view bytes) {
    expect_rnp(rnp_input_from_memory(&handle, reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                     bytes.size(), false));
  }
};

struct RnpSink {
  explicit RnpSink(std::size_t most) : bytes_max(most) {
    expect_rnp(rnp_output_to_callback(&output.handle, append, nullptr, this));
  }

  static bool append(void* self, const void* piece, std::size_t size) {
    RnpSink& sink = *static_cast<RnpSink*>(self);
    sink.overflows = sink.overflows || size > sink.bytes_max - sink.bytes.size();
    if (!sink.overflows) sink.bytes.append(static_cast<const char*>(piece), size);
    return !sink.overflows;
  }

  std::size_t bytes_max;
  std::string bytes;
  bool overflows = false;
  RnpOutput output;  // its end may still append
};

/// A primary key or a subkey.
struct PgpKey {
  std::string fingerprint;
  std::shared_ptr<rnp_key_handle_st> handle;
  bool signs = false, encrypts = false;
  std::uint32_t made_at = 0;
  Micros ends_at = 0;

  // librnp decides this once, when it reads the key.
  bool is_valid() const { return wall_time() < ends_at; }
};
using PgpKeys = std::vector<PgpKey>;

const PgpKey* key_with(const PgpKeys& keys, const std::string& fingerprint) {
  const auto at = std::ranges::find(keys, fingerprint, &PgpKey::fingerprint);
  return at == keys.end() ? nullptr : &*at;
}

PgpKey described_key(const RnpLibrary& library, const char* fingerprint) {
  rnp_key_handle_t found = nullptr;
  expect_rnp(rnp_locate_key(library.handle, "fingerprint", fingerprint, &found));
  PgpKey key{fingerprint, {found, rnp_key_handle_destroy}};
  std::uint64_t seconds = 0;
  expect_rnp(rnp_key_allows_usage(found, "sign", &key.signs));
  expect_rnp(rnp_key_allows_usage(found, "encrypt", &key.encrypts));
  expect_rnp(rnp_key_get_creation(found, &key.made_at));
  expect_rnp(rnp_key_valid_till64(found, &seconds));
  key.ends_at = seconds > without_end / one_second ? without_end : static_cast<Micros>(seconds) * one_second;
  return key;
}

/// Returns all that the library has then, the oldest first.
PgpKeys import_keys(const RnpLibrary& library, const std::string& text, std::uint32_t more_flags = 0) {
  if (const auto armour = std::string(trimmed(text)) + '\n';
      rnp_import_keys(library.handle, RnpBytes(armour).handle, RNP_LOAD_SAVE_PUBLIC_KEYS | more_flags,
                      nullptr) != RNP_SUCCESS)
    throw SecurityError(say_channel("pgp_no_keys"));
  RnpOwner<rnp_identifier_iterator_t, rnp_identifier_iterator_destroy> all;
  expect_rnp(rnp_identifier_iterator_create(library.handle, &all.handle, "fingerprint"));
  PgpKeys keys;
  for (const char* one = nullptr; rnp_identifier_iterator_next(all.handle, &one) == RNP_SUCCESS && one;)
    keys.push_back(described_key(library, one));
  std::ranges::stable_sort(keys, {}, &PgpKey::made_at);
  return keys;
}

/// Empty: we do not have its key.
std::string signer_of(rnp_op_verify_signature_t signature) {
  RnpOwner<rnp_key_handle_t, rnp_key_handle_destroy> key;
  RnpOwner<char*, rnp_buffer_destroy> fingerprint;
  if (rnp_op_verify_signature_get_key(signature, &key.handle) != RNP_SUCCESS || !key.handle) return {};
  expect_rnp(rnp_key_get_fprint(key.handle, &fingerprint.handle));
  return fingerprint.handle;
}

/// librnp takes such a key for invalid, and gives no reason.
bool certifies_itself_with_sha1(const PgpKey& key) {
  const auto is_sha1 = [](rnp_signature_handle_t signature) {
    RnpOwner<char*, rnp_buffer_destroy> hash;
    return rnp_signature_get_hash_alg(signature, &hash.handle) == RNP_SUCCESS &&
           std::string_view(hash.handle) == RNP_ALGNAME_SHA1;
  };
  using Signature = RnpOwner<rnp_signature_handle_t, rnp_signature_handle_destroy>;
  RnpOwner<rnp_uid_handle_t, rnp_uid_handle_destroy> user;
  Signature first;
  // The certification of a primary key stands with its user's name, that of a subkey with the subkey.
  const rnp_result_t found = rnp_key_get_uid_handle_at(key.handle.get(), 0, &user.handle) == RNP_SUCCESS
                                 ? rnp_uid_get_signature_at(user.handle, 0, &first.handle)
                                 : rnp_key_get_signature_at(key.handle.get(), 0, &first.handle);
  return found == RNP_SUCCESS && is_sha1(first.handle);
}

/// Returns why a signature by a valid key was not accepted.
Text cause_of_bad(rnp_op_verify_signature_t signature) {
  std::uint32_t made_at = 0, lasts = 0;
  expect_rnp(rnp_op_verify_signature_get_times(signature, &made_at, &lasts));
  RnpOwner<char*, rnp_buffer_destroy> hash;
  expect_rnp(rnp_op_verify_signature_get_hash(signature, &hash.handle));
  const std::string_view algorithm = hash.handle;
  if (algorithm == RNP_ALGNAME_SHA1 || algorithm == RNP_ALGNAME_MD5)
    return say_channel("pgp_weak_signature", algorithm);
  if (made_at * one_second > wall_time() + clock_ahead_max)
    return say_channel("pgp_signed_in_future", rfc3339(made_at * one_second));
  if (rnp_op_verify_signature_get_status(signature) == RNP_ERROR_SIGNATURE_EXPIRED)
    return say_channel("pgp_signature_has_ended");
  return say_channel("pgp_bad_signature");
}

/// librnp ignores what follows the first message. It asks for bytes in blocks, so the packets are measured
/// here (RFC 9580, 4.2).
bool has_more_than_one_message(std::string_view rest) {
  if (trimmed(rest).starts_with("-----BEGIN PGP")) {
    constexpr std::string_view end = "\n-----END PGP";
    return rest.find(end) != rest.rfind(end);
  }
  const auto skip = [&](std::size_t size) { rest.remove_prefix(std::min(size, rest.size())); };
  const auto number = [&](std::size_t bytes) {
    std::size_t value = 0;
    for (const char byte : rest.substr(0, bytes)) value = value << 8U | static_cast<unsigned char>(byte);
    skip(bytes);
    return value;
  };
  constexpr std::size_t is_packet = 0x80, new_form = 0x40, to_the_end = 3, signature = 2;
  constexpr auto with_content = std::to_array<std::size_t>({8, 9, 11, 18, 20});
  for (bool has_content = false; !trimmed(rest).empty();) {
    const auto head = number(1);
    const auto tag = (head & new_form) == 0 ? head >> 2U & 0xFU : head & 0x3FU;
    if (has_content && ((head & is_packet) == 0 || tag != signature)) return true;
    has_content = has_content || std::ranges::count(with_content, tag) > 0;
    if ((head & new_form) == 0) {
      skip((head & 3U) == to_the_end ? rest.size() : number(1U << (head & 3U)));
      continue;
    }
    auto size = number(1);
    for (; size >= 224 && size < 255; size = number(1)) skip(1U << (size - 224));
    if (size >= 192) size = size == 255 ? number(4) : (size - 192) * 256 + number(1) + 192;
    skip(size);
  }
  return false;
}

/// True for the first packet of a message that is signed but not encrypted: a one-pass signature, or
/// compressed data. Text can begin with the same byte, but has no control character right behind it.
bool begins_signed_message(std::string_view bytes) {
  constexpr std::string_view first_bytes = "\x90\xC4\xA0\xA1\xA2\xA3\xC8";
  constexpr std::size_t head_size_max = 7;
  return first_bytes.find(bytes.front()) != std::string_view::npos &&
         std::ranges::any_of(bytes.substr(1, head_size_max - 1), [](unsigned char c) { return c <= 3; });
}
}  // namespace

struct PgpChannel::Rings {
  std::mutex mutex;
  RnpLibrary library;
  PgpKeys ours, theirs;

  /// Empty: it is the bank's.
  Text fault_of(rnp_op_verify_signature_t signature) const {
    const auto signer = signer_of(signature);
    if (key_with(ours, signer)) return say_channel("pgp_signed_by_us");
    const PgpKey* key = key_with(theirs, signer);
    if (!key) return say_channel("pgp_unknown_signer");
    if (!key->is_valid()) return say_channel("pgp_signer_has_ended");
    return rnp_op_verify_signature_get_status(signature) == RNP_SUCCESS ? Text() : cause_of_bad(signature);
  }
};

PgpChannel::PgpChannel(const std::string& own_keys, const std::string& passphrase,
                       const std::string& their_keys)
    : rings_(std::make_shared<Rings>()) {
  PgpKeys& ours = rings_->ours = import_keys(rings_->library, own_keys, RNP_LOAD_SAVE_SECRET_KEYS);
  for (const RnpLibrary apart; const PgpKey& key : import_keys(apart, their_keys))
    if (key_with(ours, key.fingerprint)) throw SecurityError(say_channel("pgp_same_key"));
  rings_->theirs = import_keys(rings_->library, their_keys);
  std::erase_if(rings_->theirs,
                [&](const PgpKey& key) { return key_with(ours, key.fingerprint) != nullptr; });
  // The secret of a primary key is often kept elsewhere.
  for (PgpKey& key : ours)
    if (rnp_key_unlock(key.handle.get(), passphrase.c_str()) != RNP_SUCCESS) {
      if (key.encrypts) throw SecurityError(say_channel("pgp_locked"));
      key.signs = false;
    }
  if (std::ranges::none_of(ours, &PgpKey::signs)) throw SecurityError(say_channel("pgp_locked"));
}

std::string PgpChannel::sealed(std::string_view bytes, const std::string& file_name, bool armoured) const {
  const std::lock_guard lock(rings_->mutex);
  const auto reads = [](const PgpKey& key) { return key.encrypts && key.is_valid(); };
  const auto signer =
      std::ranges::find_if(rings_->ours, [](const PgpKey& key) { return key.signs && key.is_valid(); });
  if (signer == rings_->ours.end()) throw SecurityError(say_channel("pgp_none_valid", "pgp_key"));
  if (std::ranges::none_of(rings_->theirs, reads))
    throw SecurityError(say_channel("pgp_none_valid", "pgp_bank_key"));

  const RnpBytes in(bytes);
  RnpSink out(std::string::npos);
  RnpOwner<rnp_op_encrypt_t, rnp_op_encrypt_destroy> operation;
  expect_rnp(rnp_op_encrypt_create(&operation.handle, rings_->library.handle, in.handle, out.output.handle));
  for (const PgpKeys* side : {&rings_->theirs, &rings_->ours})
    for (const PgpKey& key : *side)
      if (reads(key)) expect_rnp(rnp_op_encrypt_add_recipient(operation.handle, key.handle.get()));
  expect_rnp(rnp_op_encrypt_add_signature(operation.handle, signer->handle.get(), nullptr));
  expect_rnp(rnp_op_encrypt_set_cipher(operation.handle, "AES256"));
  expect_rnp(rnp_op_encrypt_set_hash(operation.handle, "SHA256"));
  expect_rnp(rnp_op_encrypt_set_aead(operation.handle, "None"));  // GnuPG 2.2 may not read it
  expect_rnp(rnp_op_encrypt_set_compression(operation.handle, "ZIP", 1));
  expect_rnp(rnp_op_encrypt_set_armor(operation.handle, armoured));
  expect_rnp(rnp_op_encrypt_set_file_name(operation.handle, file_name.c_str()));
  expect_rnp(rnp_op_encrypt_execute(operation.handle));
  expect_rnp(rnp_output_finish(out.output.handle));
  return std::move(out.bytes);
}

// librnp also succeeds with our own signature, and with encryption that has no check of its integrity.
OpenedPgp PgpChannel::opened(std::string_view message, std::size_t bytes_max) const {
  const std::lock_guard lock(rings_->mutex);
  const RnpBytes in(message);
  RnpSink out(bytes_max);
  RnpOwner<rnp_op_verify_t, rnp_op_verify_destroy> operation;
  expect_rnp(rnp_op_verify_create(&operation.handle, rings_->library.handle, in.handle, out.output.handle));
  expect_rnp(rnp_set_timestamp(rings_->library.handle,
                               static_cast<std::uint64_t>((wall_time() + clock_ahead_max) / one_second)));
  const rnp_result_t result = rnp_op_verify_execute(operation.handle);
  expect_rnp(rnp_set_timestamp(rings_->library.handle, 0));
  rnp_output_finish(out.output.handle);
  if (out.overflows) throw SecurityError(say_channel("unpacks_without_end", bytes_max >> 20U));

  if (has_more_than_one_message(message)) throw SecurityError(say_channel("pgp_several"));

  std::size_t signatures = 0;
  expect_rnp(rnp_op_verify_get_signature_count(operation.handle, &signatures));
  // One good signature is enough: a bank that changes its key signs with both for a while.
  Text fault;
  for (std::size_t n = 0; n < signatures; ++n) {
    rnp_op_verify_signature_t signature = nullptr;
    expect_rnp(rnp_op_verify_get_signature_at(operation.handle, n, &signature));
    fault = rings_->fault_of(signature);
    if (fault.empty()) break;
  }
  if (!fault.empty()) throw SecurityError(fault);
  if (result != RNP_SUCCESS) throw SecurityError(say_channel("pgp_unreadable", rnp_result_to_string(result)));
  bool is_intact = false;
  RnpOwner<char*, rnp_buffer_destroy> encryption;
  expect_rnp(rnp_op_verify_get_protection_info(operation.handle, &encryption.handle, nullptr, &is_intact));
  if (!is_intact && std::string_view(encryption.handle) != "none")
    throw SecurityError(say_channel("pgp_no_integrity"));
  return {std::move(out.bytes), is_intact, signatures > 0};
}

Micros end_of_pgp_keys(const std::string& keys) {
  Micros signs_until = 0, encrypts_until = 0;
  bool has_sha1 = false;
  for (const RnpLibrary library; const PgpKey& key : import_keys(library, keys)) {
    has_sha1 = has_sha1 || (key.ends_at == 0 && certifies_itself_with_sha1(key));
    if (key.signs) signs_until = std::max(signs_until, key.ends_at);
    if (key.encrypts) encrypts_until = std::max(encrypts_until, key.ends_at);
  }
  const Micros end = std::min(signs_until, encrypts_until);
  if (end == 0)
    throw SecurityError(has_sha1 ? say_channel("pgp_key_with_sha1") : say_channel("pgp_keys_unfit"));
  return end == without_end ? 0 : end;
}

bool looks_like_pgp(std::string_view bytes) {
  // Some programs begin with a marker packet.
  return trimmed(bytes).starts_with("-----BEGIN PGP") ||
         (bytes.size() > 5 && (begins_pgp_message(static_cast<unsigned char>(bytes.front())) ||
                               begins_signed_message(bytes) || bytes.substr(1, 4) == "\x03PGP"));
}

}  // namespace settled
