// The bytes of one connection, as they are or through TLS. For port/connection.cpp only.
#pragma once
#include "port/connection.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/basic_stream.hpp>

#include <array>
#include <memory>
#include <string_view>

namespace settled {

class Wire {
 public:
  using Stream = boost::beast::basic_stream<boost::asio::ip::tcp, PortExecutor>;
  using Error = boost::system::error_code;
  enum class Handshake : std::uint8_t { done, plain_http, failed };

  /// The stream's time limit holds for each of these functions.
  explicit Wire(Stream& stream) : stream_(stream) {}

  /// After `plain_http` the wire is plain again, so that the client can be told. `first`: what was read
  /// already.
  PortTask<Handshake> begin_tls(std::shared_ptr<SSL_CTX> context, boost::asio::const_buffer first) {
    SSL* session = SSL_new(context.get());
    if (!session) throw std::bad_alloc();
    tls_ = std::make_unique<Tls>(stream_, session);
    Error ec;
    co_await tls_->async_handshake(Tls::server, first, boost::asio::redirect_error(use_task, ec));
    if (!ec) co_return Handshake::done;
    tls_.reset();
    const bool plain = ec.category() == boost::asio::error::get_ssl_category() &&
                       ERR_GET_REASON(static_cast<unsigned long>(ec.value())) == SSL_R_HTTP_REQUEST;
    co_return plain ? Handshake::plain_http : Handshake::failed;
  }

  bool has_tls() const { return tls_ != nullptr; }

  /// Tells the client that nothing was cut off, without waiting for its answer. The wire is then plain.
  PortTask<void> end_tls() {
    if (!tls_) co_return;
    SSL_set_shutdown(tls_->native_handle(), SSL_RECEIVED_SHUTDOWN);
    Error ignored;
    co_await tls_->async_shutdown(boost::asio::redirect_error(use_task, ignored));
    tls_.reset();
  }

  PortTask<std::size_t> read_some(boost::asio::mutable_buffer room, Error& ec) {
    if (tls_) return tls_->async_read_some(room, boost::asio::redirect_error(use_task, ec));
    return stream_.async_read_some(room, boost::asio::redirect_error(use_task, ec));
  }

  PortTask<std::size_t> write(std::string_view first, std::string_view second, Error& ec) {
    const std::array<boost::asio::const_buffer, 2> parts{
        {{first.data(), first.size()}, {second.data(), second.size()}}};
    if (tls_) return boost::asio::async_write(*tls_, parts, boost::asio::redirect_error(use_task, ec));
    return boost::asio::async_write(stream_, parts, boost::asio::redirect_error(use_task, ec));
  }

 private:
  using Tls = boost::asio::ssl::stream<Stream&>;

  Stream& stream_;
  std::unique_ptr<Tls> tls_;
};

}  // namespace settled
