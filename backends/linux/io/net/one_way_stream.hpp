// OneWayStream is an outgoing TCP or TLS connection that is used only for sending. Anything that
// the peer sends is read and discarded, so that the peer never blocks, and so that the stream
// notices when the peer closes the connection.
//
// Texts that are written in the same turn of the reactor, or while a socket write is in progress,
// are sent together. The caller must limit the amount of unsent data.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>

#include "backends/linux/io/net/tls.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class Socket;

class OneWayStream : public std::enable_shared_from_this<OneWayStream> {
 public:
  struct Options {
    std::uint32_t ip = 0;  // The peer's IPv4 address, in host byte order.
    std::uint16_t port = 0;
    std::shared_ptr<const Tls> tls;  // The TLS settings. Null for a plain connection.
    Duration timeout;                // The time limit for connecting, and also for closing.
    // Called after each write with the number of bytes sent. Neither `sent` nor `ended` is called
    // from within a member function of the stream, or after abort().
    std::function<void(std::size_t bytes)> sent;
    // Called when the connection has ended. No callback follows it.
    std::function<void(const std::string& why)> ended;
  };

  OneWayStream(Reactor& reactor, Options options);

  void connect();
  void write(std::initializer_list<std::string_view> texts);
  void close();  // Closes the connection after all written texts have been sent.
  void abort();  // Closes the connection immediately, and discards unsent texts.

 private:
  void connected();
  void write_next();
  void discard_input();
  void end(const std::string& why);

  Options options_;
  std::shared_ptr<Socket> socket_;
  std::string unsent_;
  std::string sending_;
  std::array<char, 4'096> ignored_{};
  bool busy_ = true;  // True while the stream is connecting or writing.
  bool closing_ = false;
  bool ended_ = false;
};

}  // namespace meseta
