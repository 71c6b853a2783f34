// OneWayStream is an outgoing connection over TCP or TLS whose peer has nothing to say. What the
// peer sends is read and discarded, so that it never waits, and so that its end is noticed.
//
// Texts that are written in one turn of the reactor, or during a write, are sent together. The
// caller limits how much is unsent.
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
    std::uint32_t ip = 0;  // In the byte order of this computer.
    std::uint16_t port = 0;
    std::shared_ptr<const Tls> tls;  // Null: plain.
    Duration timeout;                // To connect, and to close.
    // Neither is called from within a function of the stream, or after cut().
    std::function<void(std::size_t bytes)> sent;
    std::function<void(const std::string& why)> ended;  // The last call.
  };

  OneWayStream(Reactor& reactor, Options options);

  void connect();
  void write(std::initializer_list<std::string_view> texts);
  void close();  // After all texts are sent.
  void cut();    // At once.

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
  bool busy_ = true;  // It connects or writes.
  bool closing_ = false;
  bool ended_ = false;
};

}  // namespace meseta
