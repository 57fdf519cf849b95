#include "security/tls_channel.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <array>
#include <stdexcept>

namespace settled {

TlsChannel::TlsChannel(ssl_ctx_st* context, Side side) : ssl_(SSL_new(context), SSL_free) {
  if (!ssl_) throw std::bad_alloc();
  SSL_set_bio(ssl_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
  if (side == Side::client)
    SSL_set_connect_state(ssl_.get());
  else
    SSL_set_accept_state(ssl_.get());
  SSL_do_handshake(ssl_.get());
}

void TlsChannel::receive(std::string_view bytes, std::string& clear) {
  ERR_clear_error();  // the queue belongs to the thread, and so to all its connections
  BIO_write(SSL_get_rbio(ssl_.get()), bytes.data(), static_cast<int>(bytes.size()));
  std::array<char, SSL3_RT_MAX_PLAIN_LENGTH> record;
  for (std::size_t size = 0; SSL_read_ex(ssl_.get(), record.data(), record.size(), &size) == 1;)
    clear.append(record.data(), size);
  if (SSL_get_error(ssl_.get(), 0) == SSL_ERROR_WANT_READ) return;
  if (const auto verdict = SSL_get_verify_result(ssl_.get()); verdict != X509_V_OK)
    throw std::runtime_error(std::string("its certificate is not accepted: ") +
                             X509_verify_cert_error_string(verdict));
  const char* reason = ERR_reason_error_string(ERR_get_error());
  throw std::runtime_error(std::string("TLS has failed: ") + (reason ? reason : "the peer has closed it"));
}

bool TlsChannel::is_open() const { return SSL_is_init_finished(ssl_.get()) == 1; }

void TlsChannel::send(std::string_view clear) {
  // Memory takes all of it. A channel that has failed takes nothing, and `receive` says so.
  if (!clear.empty()) SSL_write(ssl_.get(), clear.data(), static_cast<int>(clear.size()));
}

std::string TlsChannel::take_output() {
  BIO* out = SSL_get_wbio(ssl_.get());
  std::string bytes(BIO_ctrl_pending(out), '\0');
  BIO_read(out, bytes.data(), static_cast<int>(bytes.size()));
  return bytes;
}
}  // namespace settled
