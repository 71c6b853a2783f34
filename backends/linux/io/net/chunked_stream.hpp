// ChunkedStream sends an endless HTTP response in chunks. It takes over the socket from the HTTP
// connection.
//
// Texts that are written in the same turn of the reactor, or while a socket write is in progress,
// are sent together.
#pragma once

#include <array>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {

class Socket;

class ChunkedStream final : public HttpStream, public std::enable_shared_from_this<ChunkedStream> {
 public:
  // `head` is the status line with the headers. If more than `unsent_max` bytes are waiting to be
  // sent, `overflowed` is called and the client is disconnected.
  ChunkedStream(std::shared_ptr<Socket> socket, std::string head, std::size_t unsent_max,
                std::function<void()> overflowed)
      : socket_(std::move(socket)),
        unsent_max_(unsent_max),
        overflowed_(std::move(overflowed)),
        sending_(std::move(head)) {}

  void start();  // Sends the head. Nothing is sent before this call.

  void write(std::string text) override;
  void when_sent(std::function<void()> sent) override;
  void close() override;
  void on_closed(std::function<void()> closed) override { closed_ = std::move(closed); }
  void abort() override;
  void allow_unsent(std::size_t bytes) override { extra_unsent_ = bytes; }

 private:
  void write_next();
  void send();
  void notify_sent();
  void await_disconnect();

  std::shared_ptr<Socket> socket_;
  std::size_t unsent_max_;
  std::size_t extra_unsent_ = 0;  // The number of bytes that may wait in addition to `unsent_max_`.
  std::function<void()> overflowed_;
  std::string unsent_;
  std::string sending_;
  std::function<void()> closed_;
  std::vector<std::function<void()>> sent_;
  std::array<char, 512> ignored_{};
  // True while a write is scheduled or in progress. It is initially true, because the head must be
  // sent first.
  bool writing_ = true;
  bool closing_ = false;
};

}  // namespace meseta
