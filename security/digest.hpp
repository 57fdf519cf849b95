// SHA-256, the only digest that we use: for keys, requests, orders and the event chain.
#pragma once
#include "domain/digest.hpp"

#include <memory>
#include <string_view>

struct evp_md_ctx_st;  // OpenSSL's EVP_MD_CTX

namespace settled {

class FileBytes;

Digest sha256(std::string_view bytes);
Digest sha256_of_file(const FileBytes& file);
/// The digest of `before` followed by `bytes`: one link of a chain.
Digest sha256(const Digest& before, std::string_view bytes);
/// Takes the same time wherever the digests differ, so that the time tells an attacker nothing.
bool same_digest(const Digest& a, const Digest& b);

/// Of bytes that come in pieces.
class RunningSha256 {
 public:
  RunningSha256();
  void add(std::string_view bytes);
  Digest finish();

 private:
  std::unique_ptr<evp_md_ctx_st, void (*)(evp_md_ctx_st*)> context_;
};

}  // namespace settled
