#include "security/access_key.hpp"

#include "domain/access/access_key.hpp"
#include "security/digest.hpp"

#include <openssl/rand.h>

#include <array>
#include <cctype>
#include <stdexcept>

namespace settled {
namespace {
constexpr std::size_t key_letters = 36;

// Without letters and digits that people confuse.
constexpr std::string_view key_alphabet = "abcdefghjkmnpqrstvwxyz0123456789";
static_assert(key_alphabet.size() == 32);

std::string letters_of(std::span<const unsigned char> bytes) {
  std::string text;
  for (const unsigned char byte : bytes) text += key_alphabet[byte % key_alphabet.size()];
  return text;
}

std::string random_letters() {
  std::array<unsigned char, key_letters> random{};
  if (RAND_bytes(random.data(), static_cast<int>(random.size())) != 1)
    throw std::runtime_error("no random bytes for a key or a session");
  return letters_of(random);
}
}  // namespace

std::string make_invitation_token(const RequestMark& mark) {
  auto token = random_letters();
  if (mark) token.replace(0, mark.bytes().size(), letters_of(mark.bytes()));
  return token;
}

NewKey make_access_key(bool test, const RequestMark& mark) {
  const auto body = make_invitation_token(mark);
  return {.text = std::string(test ? test_key_start : key_start) + body,
          .id = body.substr(0, key_id_letters)};
}

std::string make_spoken_code() {
  auto code = random_letters().substr(0, 8);
  for (char& letter : code) letter = static_cast<char>(std::toupper(letter));
  return code.insert(4, " ");
}

Digest digest_of_spoken_code(std::string_view typed) {
  std::string code;
  for (const unsigned char c : typed) {
    const auto letter = static_cast<char>(std::tolower(c));
    if (letter != ' ' && letter != '-')
      code += letter == 'o' ? '0' : letter == 'i' || letter == 'l' ? '1' : letter;
  }
  return sha256(code);
}

std::string make_second_half() { return '.' + random_letters(); }

Digest digest_of_halves(const Digest& first, const Digest& second) { return sha256(first, hex_of(second)); }

Digest digest_of_key(std::string_view key) {
  constexpr auto half = key_start.size() + key_letters;
  if (key.size() != half + 1 + key_letters ||
      !(key.starts_with(key_start) || key.starts_with(test_key_start)) || key[half] != '.')
    return sha256(key);
  return digest_of_halves(sha256(key.substr(0, half)), sha256(key.substr(half)));
}

std::string make_session_text() { return random_letters(); }
}  // namespace settled
