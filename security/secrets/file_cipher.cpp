#include "security/secrets/file_cipher.hpp"

#include "domain/refusal.hpp"
#include "security/hmac.hpp"
#include "security/secrets/aes_gcm.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
constexpr std::size_t head_size = 512, plain_piece = 64U << 10U, stored_piece = plain_piece + gcm_tag_size;

std::size_t stored_size(std::size_t size) {
  return head_size + size + (size + plain_piece - 1) / plain_piece * gcm_tag_size;
}

FileBytes::Read decrypting(const FileBytes::Read& stored, std::size_t size, const Digest& key) {
  return [=](std::size_t at, std::size_t count) {
    const auto first = at / plain_piece, from = head_size + first * stored_piece;
    const auto to =
        std::min(stored_size(size), head_size + (at + count + plain_piece - 1) / plain_piece * stored_piece);
    const auto pieces = stored(from, to - from);
    std::string plain;
    for (std::size_t n = 0; n * stored_piece < pieces.size(); ++n)
      plain += gcm_decrypted(key, first + n, pieces.substr(n * stored_piece, stored_piece));
    return plain.substr(at % plain_piece, count);
  };
}
}  // namespace

FileCipher::FileCipher(std::shared_ptr<SecretCache> secrets, bool encrypts) : secrets_(std::move(secrets)) {
  if (!encrypts) return;
  data_key_ = random_hex(32);
  wrapped_ = secrets_->store().wrap(data_key_);
  // A policy that lets us wrap and not unwrap shows now, and not when a file is needed.
  ensure(wrapped_.size() + sizeof(Digest) <= head_size && unwrapped(wrapped_) == data_key_,
         "a wrapped key can be stored and read");
}

FileBytes FileCipher::stored_form(const FileBytes& content, const Digest& hash) const {
  if (wrapped_.empty() || content.size() < hash.size()) return content;
  auto head = std::string(hash.begin(), hash.end()) + wrapped_;
  head.resize(head_size, ' ');
  return {stored_size(content.size()),
          [content, head, key = derived_key(data_key_, hex_of(hash))](std::size_t at, std::size_t count) {
            auto bytes = head.substr(std::min(at, head_size), count);
            while (bytes.size() < count) {
              const auto from = at + bytes.size() - head_size, n = from / stored_piece;
              bytes.append(gcm_encrypted(key, n, content.read(n * plain_piece, plain_piece)),
                           from % stored_piece, count - bytes.size());
            }
            return bytes;
          }};
}

FileBytes FileCipher::content_of(const FileBytes::Read& stored, std::size_t size, const Digest& hash) {
  if (size < hash.size() || stored(0, hash.size()) != std::string(hash.begin(), hash.end()))
    return {size, stored};
  const auto wrapped = without_line_end(stored(hash.size(), head_size - hash.size()));
  return {size, decrypting(stored, size, derived_key(unwrapped(wrapped), hex_of(hash)))};
}

std::string FileCipher::unwrapped(const std::string& wrapped) {
  const std::lock_guard lock(mutex_);
  auto& key = data_keys_[wrapped];
  if (key.empty()) key = secrets_->store().unwrap(wrapped);
  return key;
}
}  // namespace settled
