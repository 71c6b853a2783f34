// A TlsStream runs TLS on top of a socket. It holds no buffer while it is idle.
//
// OpenSSL reads from and writes to the socket directly. Asio's own TLS stream is not used, because
// it passes all bytes through four buffers. They cost 70 kB per connection, and a master has a
// connection for each agent.
//
// One read and one write can be in progress at the same time. A `done` callback is never called
// from within a member function, and must keep the stream and the socket alive.
#pragma once

#include <openssl/ssl.h>

#include <boost/asio/buffer.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <memory>
#include <span>

#include "backends/linux/io/net/socket.hpp"

namespace meseta {

class TlsStream {
 public:
  // The stream takes its own reference to `context`, so the caller need not keep the context alive.
  TlsStream(Socket::Native& socket, SSL_CTX* context);
  TlsStream(const TlsStream&) = delete;
  TlsStream& operator=(const TlsStream&) = delete;

  [[nodiscard]] SSL* native_handle() { return ssl_.get(); }

  void handshake(bool client, Socket::Done done);
  // Reads some bytes. The error is `eof` if the peer has sent a TLS shutdown, and
  // `stream_truncated` if the connection ended without a shutdown.
  void read_some(boost::asio::mutable_buffer buffer, Socket::Done done);
  void write_some(std::span<const boost::asio::const_buffer> parts, Socket::Done done);
  // Sends a TLS shutdown, and calls `done` once the peer's shutdown has arrived.
  void shut_down(Socket::Done done);

 private:
  static const BIO_METHOD* socket_method();
  static int receive_bytes(BIO* bio, char* bytes, int size);
  static int send_bytes(BIO* bio, const char* bytes, int size);

  // Repeats `step` whenever the socket is ready, until it succeeds or fails.
  template <class Step>
  void run(Step step, Socket::Done done);
  [[nodiscard]] boost::system::error_code error_of(int reason);

  Socket::Native& socket_;
  std::unique_ptr<SSL, decltype(&SSL_free)> ssl_;
  // The latest error from reading or writing the underlying socket.
  boost::system::error_code failure_;
};

}  // namespace meseta
