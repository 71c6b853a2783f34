// Socket is a connection over TCP, TLS or a Unix domain socket. It can be used as a stream with the
// algorithms of Boost.Asio and Boost.Beast.
//
// The kind of connection is hidden in socket.cpp, so those algorithms are compiled only once for
// all three kinds.
#pragma once

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/generic/stream_protocol.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/tls.hpp"
#include "engine/base/error.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class TlsStream;

class Socket : public std::enable_shared_from_this<Socket> {
 public:
  using Protocol = boost::asio::generic::stream_protocol;
  // The concrete executor type is faster than Asio's polymorphic default.
  using executor_type = boost::asio::io_context::executor_type;
  using Native = boost::asio::basic_stream_socket<Protocol, executor_type>;
  using Clock = std::chrono::steady_clock;
  using Done = std::move_only_function<void(boost::system::error_code, std::size_t)>;
  using Ready = std::function<void(Result<void>)>;

  // If `tls` is null, the connection is not encrypted.
  Socket(Native socket, std::shared_ptr<const Tls> tls);
  ~Socket();
  Socket(const Socket&) = delete;
  Socket& operator=(const Socket&) = delete;

  // Either connect() or accept() must be called before any other operation. connect() connects to
  // `address` (see address.hpp) and does the TLS handshake as the client. accept() does the
  // handshake as the server. A Unix domain socket never uses TLS.
  void connect(const std::string& address, Ready ready);
  void accept(Ready ready);
  // Works like connect() for the loopback address. The socket is opened before this call returns,
  // so it belongs to the calling thread's current network namespace.
  void connect_to_loopback(bool ipv6, std::uint16_t port, Ready ready);
  // Works like connect() for the IPv4 address `ip`, which is in host byte order. The socket is
  // opened before this call returns, so it belongs to the calling thread's current network
  // namespace.
  void connect_to_ipv4(std::uint32_t ip, std::uint16_t port, Ready ready);

  // Sets the deadline for all operations. When it passes, the socket is closed. The call is cheap,
  // because a later deadline does not reset the timer. Instead, the timer checks the current
  // deadline when it fires.
  void expires_after(Duration span);
  void expires_never() { deadline_ = Clock::time_point::max(); }
  // Enables TCP keepalive, so that operations fail once the peer's machine has not answered for two
  // minutes.
  void enable_keepalive();
  // Returns the message for the `error` of an operation. It is "timed out" if the deadline has
  // closed the socket.
  [[nodiscard]] std::string reason_of(boost::system::error_code error) const;
  // Returns the kind of the error of the failed operation: TimedOut after the deadline,
  // ConnectionRefused for a refused connection, and Other for everything else.
  [[nodiscard]] ErrorKind error_kind() const;
  // Closes the connection gracefully. Data that was already written is still sent, but pending
  // operations fail.
  void close();
  void abort();  // Closes the connection immediately, without a TLS shutdown.
  // Shuts down the sending direction, so that the peer sees the end of the data but can still send.
  // With TLS, this does nothing.
  void end_sending();
  // Returns true if the client sent a plain HTTP request instead of a TLS handshake. The connection
  // then continues without TLS, and the beginning of that request is lost.
  [[nodiscard]] bool peer_speaks_http() const { return peer_speaks_http_; }
  // Returns true if the connection has been closed. Data that the peer sent earlier may still be
  // readable.
  [[nodiscard]] bool disconnected();

  struct Ends {
    bool local = false;  // True if the peer is on this machine.
    bool socket_file = false;
    // The IPv4 addresses of the two ends, in host byte order. They are 0 if the connection does not
    // use IPv4.
    std::uint32_t own_ip = 0;
    std::uint32_t peer_ip = 0;
  };
  [[nodiscard]] Ends ends();

  [[nodiscard]] executor_type get_executor() { return socket_.get_executor(); }
  [[nodiscard]] Native& native() { return socket_; }

  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    read_some(parts_of<boost::asio::mutable_buffer>(buffers), std::forward<Handler>(handler));
  }
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    write_some(parts_of<boost::asio::const_buffer>(buffers), std::forward<Handler>(handler));
  }

 private:
  // The buffers of one read or write. If the caller passes more than 16, the operation uses only
  // the first 16. Each HTTP header takes one buffer, and a short response must fit in one write.
  template <class Buffer>
  using Parts = std::array<Buffer, 16>;

  template <class Buffer, class Buffers>
  static Parts<Buffer> parts_of(const Buffers& buffers) {
    Parts<Buffer> parts;
    auto part = parts.begin();
    const auto end = boost::asio::buffer_sequence_end(buffers);
    for (auto at = boost::asio::buffer_sequence_begin(buffers); at != end; ++at) {
      if (part == parts.end()) break;
      if (const Buffer buffer(*at); buffer.size() > 0) *part++ = buffer;
    }
    return parts;
  }

  void connect_to(const std::vector<Protocol::endpoint>& endpoints, Ready ready);
  // Configures TLS to check that the server's certificate is for the expected host.
  void verify_host();
  void handshake(bool client, Ready ready);
  void read_some(const Parts<boost::asio::mutable_buffer>& parts, Done done);
  void write_some(const Parts<boost::asio::const_buffer>& parts, Done done);
  void arm_deadline();
  [[nodiscard]] bool secure() const { return tls_stream_ && !peer_speaks_http_; }

  using Timer =
      boost::asio::basic_waitable_timer<Clock, boost::asio::wait_traits<Clock>, executor_type>;

  Native socket_;
  std::shared_ptr<const Tls> tls_;
  std::unique_ptr<TlsStream> tls_stream_;  // The TLS layer. Null for a connection without TLS.
  boost::asio::ip::basic_resolver<boost::asio::ip::tcp, executor_type> resolver_;
  Timer shutdown_timer_;
  Timer deadline_timer_;
  Clock::time_point deadline_ = Clock::time_point::max();
  bool deadline_armed_ = false;
  bool expired_ = false;
  bool peer_speaks_http_ = false;
  std::string host_;
  bool closing_ = false;
  bool connection_refused_ = false;
};

}  // namespace meseta
