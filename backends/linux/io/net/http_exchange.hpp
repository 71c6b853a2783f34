// HttpExchange is a request that is waiting for its answer. The answer is a response, an endless
// stream, or an upgrade of the connection.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class FrameStream;

// HttpStream is a response body without an end. Each write() becomes one HTTP chunk.
class HttpStream {
 public:
  HttpStream() = default;
  HttpStream(const HttpStream&) = delete;
  HttpStream& operator=(const HttpStream&) = delete;
  virtual ~HttpStream() = default;

  virtual void write(std::string text) = 0;
  // Calls `sent` once, when all written texts have been sent or the stream is closed. `sent` is
  // never called from within when_sent().
  virtual void when_sent(std::function<void()> sent) = 0;
  virtual void close() = 0;  // Closes the stream after all written texts have been sent.
  // `closed` is called once, whichever side closes the stream, and never from within write() or
  // close().
  virtual void on_closed(std::function<void()> closed) = 0;
  // Closes the stream immediately, without sending the remaining texts. It is meant for a client
  // that does not read.
  virtual void abort() = 0;
  // Raises the server's limit on unsent data by `bytes` for this stream, replacing any earlier
  // allowance.
  virtual void allow_unsent(std::size_t /*bytes*/) {}
};

class HttpExchange {
 public:
  HttpExchange() = default;
  HttpExchange(const HttpExchange&) = delete;
  HttpExchange& operator=(const HttpExchange&) = delete;
  virtual ~HttpExchange() = default;

  // Exactly one of answer(), stream() and upgrade() must be called for each request.
  virtual void answer(HttpResponse response) = 0;
  virtual std::shared_ptr<HttpStream> stream(HttpResponse head) = 0;
  // For a request that was admitted as `streamed`, receive() calls `received` with the next part of
  // the body, unless the request is answered first. If the part does not arrive within `timeout`,
  // `received` gets HttpPart::Broken.
  using Received = std::function<void(const std::string& text, HttpPart part)>;
  virtual void receive(std::optional<Duration> /*timeout*/, const Received& received) {
    received({}, HttpPart::Last);
  }
  // Returns true if the client has closed the connection.
  [[nodiscard]] virtual bool disconnected() = 0;
  // Turns the connection into a stream of frames.
  virtual void upgrade(std::function<void(std::shared_ptr<FrameStream>)> upgraded) = 0;

  // Records that a call was accepted on this connection, so that the server prefers to close other
  // idle connections (see connection_pool.hpp). It may be called after the request was answered.
  virtual void set_useful() {}
  // Keeps the server from closing this connection when it is idle, as long as the returned handle
  // exists. It may be called after the request was answered.
  [[nodiscard]] virtual std::shared_ptr<void> keep_open() { return nullptr; }
};

}  // namespace meseta
