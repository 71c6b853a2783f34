// A TlsStream is TLS on a socket. It holds no buffer while it waits.
//
// OpenSSL reads and writes the socket itself. The stream of Asio passes all bytes through four
// buffers, which cost 70 kB for each connection, and a master has one for each agent.
//
// One read and one write can be under way at a time. `done` is never called from within a function,
// and must keep the stream and the socket alive.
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
  // The stream keeps what it needs of `context`.
  TlsStream(Socket::Native& socket, SSL_CTX* context);
  TlsStream(const TlsStream&) = delete;
  TlsStream& operator=(const TlsStream&) = delete;

  [[nodiscard]] SSL* native_handle() { return ssl_.get(); }

  void handshake(bool client, Socket::Done done);
  // The error is `eof` after the peer's shutdown, and `stream_truncated` at an end without one.
  void read_some(boost::asio::mutable_buffer room, Socket::Done done);
  void write_some(std::span<const boost::asio::const_buffer> parts, Socket::Done done);
  void shut_down(Socket::Done done);  // Waits for the peer's shutdown.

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
  boost::system::error_code failure_;  // Of the socket.
};

}  // namespace meseta
