// Socket is a connection over TCP, TLS or a Unix domain socket, for the algorithms of Asio and
// Beast.
//
// Only its source knows which of them it is, so the algorithms are compiled once for all.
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
  // Faster than the polymorphic default.
  using executor_type = boost::asio::io_context::executor_type;
  using Native = boost::asio::basic_stream_socket<Protocol, executor_type>;
  using Clock = std::chrono::steady_clock;
  using Done = std::function<void(boost::system::error_code, std::size_t)>;
  using Ready = std::function<void(Result<void>)>;

  // Without `tls` the connection is plain.
  Socket(Native socket, std::shared_ptr<const Tls> tls);
  ~Socket();
  Socket(const Socket&) = delete;
  Socket& operator=(const Socket&) = delete;

  // One of these comes first. Both do the TLS handshake: connect() as the client, after it has
  // connected to `address` (address.hpp), and accept() as the server. A socket file has no TLS.
  void connect(const std::string& address, Ready ready);
  void accept(Ready ready);
  // As connect(), but the socket is opened at once, and so in the caller's network namespace.
  void connect_to_loopback(bool ipv6, std::uint16_t port, Ready ready);
  // The same for any address, in the byte order of this computer.
  void connect_to_ipv4(std::uint32_t ip, std::uint16_t port, Ready ready);

  // Sets the deadline of all operations; then the socket is closed. This is cheap: the timer is not
  // set again for a later deadline, but checks it when it goes off.
  void expires_after(Duration span);
  void expires_never() { deadline_ = Clock::time_point::max(); }
  // Operations fail when the peer's computer has not answered for two minutes.
  void probe_peer();
  // The text for the error of an operation, which may be due to the deadline.
  [[nodiscard]] std::string reason_of(boost::system::error_code error) const;
  // Of the operation that has failed. Only a refused connection and the deadline have a kind.
  [[nodiscard]] ErrorKind error_kind() const;
  void close();  // Data that was written is still sent. Pending operations fail.
  void cut();    // Closes it at once.
  // The peer sees the end of the data, but can still send. With TLS this does nothing.
  void end_sending();
  // Whether the client has sent an HTTP request instead of a TLS handshake. The connection is plain
  // then, and the beginning of the request is lost.
  [[nodiscard]] bool peer_speaks_http() const { return peer_speaks_http_; }
  // Whether the peer has closed the connection. There may still be data to read.
  [[nodiscard]] bool disconnected();

  struct Ends {
    bool local = false;  // The peer is on this computer.
    bool socket_file = false;
    std::uint32_t own_ip = 0;  // IPv4, in the byte order of this computer. 0: it has none.
    std::uint32_t peer_ip = 0;
  };
  [[nodiscard]] Ends ends();

  [[nodiscard]] executor_type get_executor() { return socket_.get_executor(); }
  [[nodiscard]] Native& native() { return socket_; }

  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    read_some(parts_of<boost::asio::mutable_buffer>(buffers),
              shared(std::forward<Handler>(handler)));
  }
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    write_some(parts_of<boost::asio::const_buffer>(buffers),
               shared(std::forward<Handler>(handler)));
  }

 private:
  // The operation uses the first ones of more. Each header is one, and a short answer must fit.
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

  // Handlers of Asio can only be moved, but std::function copies.
  template <class Handler>
  static Done shared(Handler&& handler) {
    auto kept = std::make_shared<std::decay_t<Handler>>(std::forward<Handler>(handler));
    return [kept](boost::system::error_code error, std::size_t size) {
      std::move (*kept)(error, size);
    };
  }

  void connect_to(const std::vector<Protocol::endpoint>& endpoints, Ready ready);
  void verify_host();  // The server's certificate must be for this host.
  void handshake(bool client, Ready ready);
  void read_some(const Parts<boost::asio::mutable_buffer>& parts, Done done);
  void write_some(const Parts<boost::asio::const_buffer>& parts, Done done);
  void watch();
  [[nodiscard]] bool secure() const { return tls_stream_ && !peer_speaks_http_; }

  using Timer =
      boost::asio::basic_waitable_timer<Clock, boost::asio::wait_traits<Clock>, executor_type>;

  Native socket_;
  std::shared_ptr<const Tls> tls_;
  std::unique_ptr<TlsStream> tls_stream_;  // With TLS.
  boost::asio::ip::basic_resolver<boost::asio::ip::tcp, executor_type> resolver_;
  Timer shutdown_timer_;
  Timer deadline_timer_;
  Clock::time_point deadline_ = Clock::time_point::max();
  bool watched_ = false;
  bool expired_ = false;
  bool peer_speaks_http_ = false;
  std::string host_;
  bool closing_ = false;
  bool connection_refused_ = false;
};

}  // namespace meseta
