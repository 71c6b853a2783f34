#include "backends/linux/io/net/tls_stream.hpp"

#include <openssl/err.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/error.hpp>
#include <cerrno>
#include <string>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

namespace asio = boost::asio;

using boost::system::error_code;

namespace {

constexpr std::size_t kTlsRecordBytes = 16U << 10U;

bool socket_is_not_ready() { return errno == EAGAIN || errno == EINTR; }

}  // namespace

// Returns a custom BIO method for the socket. OpenSSL's own socket BIO is not used, because it
// raises SIGPIPE and keeps using a descriptor number after the descriptor was closed.
const BIO_METHOD* TlsStream::socket_method() {
  static const BIO_METHOD* const kMethod = [] {
    BIO_METHOD* const new_method =
        BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "meseta");
    CHECK(new_method != nullptr);
    BIO_meth_set_read(new_method, receive_bytes);
    BIO_meth_set_write(new_method, send_bytes);
    BIO_meth_set_ctrl(new_method, [](BIO*, int order, long, void*) -> long {
      return order == BIO_CTRL_FLUSH ? 1 : 0;
    });
    return new_method;
  }();
  return kMethod;
}

int TlsStream::receive_bytes(BIO* bio, char* bytes, int size) {
  auto& stream = *static_cast<TlsStream*>(BIO_get_data(bio));
  BIO_clear_retry_flags(bio);
  const ssize_t received =
      ::recv(stream.socket_.native_handle(), bytes, static_cast<std::size_t>(size), MSG_DONTWAIT);
  if (received > 0) return static_cast<int>(received);
  if (received == 0) {
    stream.failure_ = asio::ssl::error::stream_truncated;
  } else if (socket_is_not_ready()) {
    BIO_set_retry_read(bio);
  } else {
    stream.failure_ = {errno, asio::error::get_system_category()};
  }
  return -1;
}

int TlsStream::send_bytes(BIO* bio, const char* bytes, int size) {
  auto& stream = *static_cast<TlsStream*>(BIO_get_data(bio));
  BIO_clear_retry_flags(bio);
  const ssize_t sent = ::send(stream.socket_.native_handle(), bytes, static_cast<std::size_t>(size),
                              MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent >= 0) return static_cast<int>(sent);
  if (socket_is_not_ready()) {
    BIO_set_retry_write(bio);
  } else {
    stream.failure_ = {errno, asio::error::get_system_category()};
  }
  return -1;
}

TlsStream::TlsStream(Socket::Native& socket, SSL_CTX* context)
    : socket_(socket), ssl_(SSL_new(context), SSL_free) {
  BIO* const bio = BIO_new(socket_method());
  CHECK(ssl_ != nullptr && bio != nullptr);
  BIO_set_data(bio, this);
  BIO_set_init(bio, 1);
  SSL_set_bio(ssl_.get(), bio, bio);
  SSL_set_mode(ssl_.get(), SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                               SSL_MODE_RELEASE_BUFFERS);
  // Without read-ahead, each TLS record would need two system calls.
  SSL_set_read_ahead(ssl_.get(), 1);
}

template <class Step>
void TlsStream::run(Step step, Socket::Done done) {
  ERR_clear_error();
  std::size_t size = 0;
  const int result = step(size);
  const int reason = result > 0 ? SSL_ERROR_NONE : SSL_get_error(ssl_.get(), result);
  if (reason != SSL_ERROR_WANT_READ && reason != SSL_ERROR_WANT_WRITE) {
    return asio::post(socket_.get_executor(), [done = std::move(done), error = error_of(reason),
                                               size]() mutable { done(error, error ? 0 : size); });
  }
  socket_.async_wait(
      reason == SSL_ERROR_WANT_READ ? asio::socket_base::wait_read : asio::socket_base::wait_write,
      [this, step = std::move(step), done = std::move(done)](error_code error) mutable {
        if (error) return done(error, 0);
        run(std::move(step), std::move(done));
      });
}

error_code TlsStream::error_of(int reason) {
  if (reason == SSL_ERROR_NONE) return {};
  if (reason == SSL_ERROR_ZERO_RETURN) return asio::error::eof;
  if (const unsigned long code = ERR_get_error(); code != 0)
    return {static_cast<int>(code), asio::error::get_ssl_category()};
  return failure_ ? failure_ : error_code(asio::ssl::error::unspecified_system_error);
}

void TlsStream::handshake(bool client, Socket::Done done) {
  client ? SSL_set_connect_state(ssl_.get()) : SSL_set_accept_state(ssl_.get());
  run([this](std::size_t&) { return SSL_do_handshake(ssl_.get()); }, std::move(done));
}

void TlsStream::read_some(asio::mutable_buffer buffer, Socket::Done done) {
  run(
      [this, buffer](std::size_t& size) {
        return buffer.size() == 0 ? 1
                                  : SSL_read_ex(ssl_.get(), buffer.data(), buffer.size(), &size);
      },
      std::move(done));
}

// Short buffers are joined before they are written, because each write becomes a separate TLS
// record and packet.
void TlsStream::write_some(std::span<const asio::const_buffer> parts, Socket::Done done) {
  const asio::const_buffer first = parts.front();
  std::string joined;
  if (const std::size_t all = asio::buffer_size(parts);
      first.size() < std::min(all, kTlsRecordBytes)) {
    joined.resize(std::min(all, kTlsRecordBytes));
    asio::buffer_copy(asio::buffer(joined), parts);
  }
  run(
      [this, first, joined = std::move(joined)](std::size_t& size) {
        const asio::const_buffer bytes =
            joined.empty() ? first : asio::const_buffer(joined.data(), joined.size());
        return bytes.size() == 0 ? 1 : SSL_write_ex(ssl_.get(), bytes.data(), bytes.size(), &size);
      },
      std::move(done));
}

void TlsStream::shut_down(Socket::Done done) {
  run(
      [this](std::size_t&) {
        const int result = SSL_shutdown(ssl_.get());
        return result == 0 ? SSL_shutdown(ssl_.get()) : result;
      },
      std::move(done));
}

}  // namespace meseta
