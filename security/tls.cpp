#include "security/tls.hpp"

#include "security/pem.hpp"
#include "security/secret.hpp"
#include "text/catalogue/secrets.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>

namespace settled {
namespace {

/// Also empties this thread's queue of errors, which would spoil its next handshake.
std::string openssl_reason() {
  const char* reason = ERR_reason_error_string(ERR_peek_last_error());
  ERR_clear_error();
  return reason ? reason : "no reason";
}

[[noreturn]] void wrong_file(const std::string& sentences) {
  ERR_clear_error();
  throw WrongTlsFile(sentences);
}

OwnedBio pem_file(const std::string& file) {
  OwnedBio in(BIO_new_file(file.c_str(), "r"));
  if (in) return in;
  const std::string why = std::strerror(errno);
  wrong_file(file + " cannot be read: " + why + ". Check its path, and that this user may read it.");
}

std::string pem_of(X509* certificate) {
  return written_by([&](BIO* out) { PEM_write_bio_X509(out, certificate); });
}

Micros moment_of(const ASN1_TIME* time) {
  std::tm parts{};
  return ASN1_TIME_to_tm(time, &parts) == 1 ? ::timegm(&parts) * one_second : 0;
}

Certificate described(X509* one) {
  return {.subject = written_by(
              [&](BIO* out) { X509_NAME_print_ex(out, X509_get_subject_name(one), 0, XN_FLAG_RFC2253); }),
          .begins_at = moment_of(X509_get0_notBefore(one)),
          .ends_at = moment_of(X509_get0_notAfter(one)),
          .pem = pem_of(one)};
}

void take_key(SSL_CTX* context, const TlsFiles& files) {
  // Without this function, OpenSSL would ask for a passphrase on the terminal.
  const auto no_passphrase = [](char*, int, int, void*) { return -1; };
  const OwnedKey key(PEM_read_bio_PrivateKey(pem_file(files.key).get(), nullptr, no_passphrase, nullptr));
  if (!key)
    wrong_file(files.key +
               " has no private key as PEM, or one with a passphrase. To convert it: openssl pkey -in " +
               files.key + " -out plain.key");
  if (X509_check_private_key(SSL_CTX_get0_certificate(context), key.get()) != 1 ||
      SSL_CTX_use_PrivateKey(context, key.get()) != 1)
    wrong_file(
        "the key " + files.key + " does not fit the certificate " + files.certificate +
        ". Name the key that it was requested with, and put the server's certificate before its chain.");
}

void demand_client_certificates(SSL_CTX* context, const std::string& authorities) {
  certificates_in(authorities);
  if (SSL_CTX_load_verify_file(context, authorities.c_str()) != 1)
    wrong_file(authorities + " cannot be used: " + openssl_reason() + ". Name a file of PEM certificates.");
  // An intermediate authority counts without its root, which would admit all that the root signs.
  X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
  SSL_CTX_set_client_CA_list(context, SSL_load_client_CA_file(authorities.c_str()));
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  constexpr std::array<unsigned char, 1> ours{1};  // without it, a client that resumes a session is refused
  SSL_CTX_set_session_id_context(context, ours.data(), ours.size());
}

/// "DNS:pay.example,IP:127.0.0.1"
std::string alternative_names(const std::vector<std::string>& names) {
  std::string all;
  for (const auto& name : names) {
    const OpensslOwner<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> address(a2i_IPADDRESS(name.c_str()));
    constexpr const char* allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_*";
    if (!address && (name.empty() || name.find_first_not_of(allowed) != std::string::npos))
      wrong_file('"' + name + "\" cannot stand in a certificate. Write a host name or an IP address.");
    all.append(all.empty() ? "" : ",").append(address ? "IP:" : "DNS:").append(name);
  }
  return all;
}
}  // namespace

std::vector<Certificate> certificates_in(const std::string& file) {
  const auto in = pem_file(file);
  std::vector<Certificate> all;
  while (const OwnedCertificate one{PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr)})
    all.push_back(described(one.get()));
  ERR_clear_error();  // the end of the file
  if (all.empty())
    wrong_file(file +
               " has no certificate as PEM (-----BEGIN CERTIFICATE-----). To convert DER: openssl x509 " +
               "-inform der -in " + file + " -out certificate.pem");
  return all;
}

std::vector<Certificate> certificates_from(const std::string& pem) {
  std::vector<Certificate> all;
  for (const auto& one : read_certificates(pem)) all.push_back(described(one.get()));
  return all;
}

Certificate certificate_with_key(const std::string& chain, const std::string& key) {
  const auto all = read_certificates(chain);
  auto first = described(all.front().get());
  const bool fits = X509_check_private_key(all.front().get(), read_private_key(key).get()) == 1;
  ERR_clear_error();
  if (!fits) throw SecurityError(say_secret("key_does_not_fit", first.subject));
  return first;
}

void expect_valid(const Certificate& certificate, Micros now) {
  if (now >= certificate.ends_at)
    throw SecurityError(
        say_secret("certificate_has_ended", certificate.subject, rfc3339(certificate.ends_at)));
  if (now < certificate.begins_at)
    throw SecurityError(
        say_secret("certificate_begins_later", certificate.subject, rfc3339(certificate.begins_at)));
}

ServerIdentity peer_identity(const TlsFiles& files) {
  auto identity = server_identity(files);
  SSL_CTX_set_min_proto_version(identity.context.get(), TLS1_3_VERSION);
  SSL_CTX_set_num_tickets(identity.context.get(), 0);
  return identity;
}

std::string why_peers_refuse(const ServerIdentity& identity) {
  SSL_CTX* context = identity.context.get();
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  const OpensslOwner<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
  if (X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context), SSL_CTX_get0_certificate(context),
                          chain) != 1)
    return openssl_reason();
  X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_PARTIAL_CHAIN);
  return X509_verify_cert(check.get()) == 1
             ? ""
             : X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()));
}

ServerIdentity server_identity(const TlsFiles& files) {
  certificates_in(files.certificate);
  const std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  if (!context) throw std::bad_alloc();
  SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_cipher_list(context.get(), "ECDHE+AESGCM:ECDHE+CHACHA20");
  SSL_CTX_set_options(context.get(), SSL_OP_NO_RENEGOTIATION);
  if (SSL_CTX_use_certificate_chain_file(context.get(), files.certificate.c_str()) != 1)
    wrong_file(files.certificate + " cannot be used: " + openssl_reason() + ". Get the certificate anew.");
  take_key(context.get(), files);
  if (!files.client_ca.empty()) demand_client_certificates(context.get(), files.client_ca);
  ERR_clear_error();
  return {context, described(SSL_CTX_get0_certificate(context.get()))};
}

SelfSigned self_signed(const std::vector<std::string>& names, std::chrono::days lasts) {
  const auto for_whom = alternative_names(names);
  const OwnedKey key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  const OwnedCertificate made(X509_new());
  const OpensslOwner<BIGNUM, BN_free> serial(BN_new());
  X509* x = made.get();
  const auto extend = [x](int which, const char* value) {
    const OpensslOwner<X509_EXTENSION, X509_EXTENSION_free> one(
        X509V3_EXT_conf_nid(nullptr, nullptr, which, value));
    return one && X509_add_ext(x, one.get(), -1) == 1;
  };
  const auto common_name = names.at(0).substr(0, 64);
  const auto days = static_cast<int>(lasts.count());
  const bool good =
      key && made && serial && X509_set_version(x, X509_VERSION_3) == 1 &&
      BN_rand(serial.get(), 127, BN_RAND_TOP_ANY, BN_RAND_BOTTOM_ANY) == 1 &&
      BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(x)) &&
      // From the day before, for clients whose clock is late.
      X509_time_adj_ex(X509_getm_notBefore(x), std::min(days, 0) - 1, 0, nullptr) &&
      X509_time_adj_ex(X509_getm_notAfter(x), days, 0, nullptr) &&
      X509_NAME_add_entry_by_txt(X509_get_subject_name(x), "CN", MBSTRING_ASC,
                                 reinterpret_cast<const unsigned char*>(common_name.c_str()), -1, -1,
                                 0) == 1 &&
      X509_set_issuer_name(x, X509_get_subject_name(x)) == 1 && X509_set_pubkey(x, key.get()) == 1 &&
      extend(NID_basic_constraints, "critical,CA:FALSE") && extend(NID_ext_key_usage, "serverAuth") &&
      extend(NID_subject_alt_name, for_whom.c_str()) && X509_sign(x, key.get(), EVP_sha256()) > 0;
  if (!good) throw std::runtime_error("OpenSSL cannot make a certificate: " + openssl_reason());
  return {pem_of(x), written_by([&](BIO* out) {
            PEM_write_bio_PrivateKey(out, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
          })};
}

void trust_only(SSL_CTX* client, const std::string& pem) {
  const auto is_that_one = [](X509_STORE_CTX* shown, void* trusted) {
    if (pem_of(X509_STORE_CTX_get0_cert(shown)) == *static_cast<const std::string*>(trusted)) return 1;
    X509_STORE_CTX_set_error(shown, X509_V_ERR_CERT_UNTRUSTED);
    return 0;
  };
  SSL_CTX_set_verify(client, SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_cert_verify_callback(client, is_that_one, const_cast<std::string*>(&pem));
}

}  // namespace settled
