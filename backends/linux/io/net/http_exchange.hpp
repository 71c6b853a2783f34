// HttpExchange is a request that waits for its answer: a response, an endless stream, or an upgrade
// of the connection.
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

// A body without an end. Each text is written as one chunk.
class HttpStream {
 public:
  HttpStream() = default;
  HttpStream(const HttpStream&) = delete;
  HttpStream& operator=(const HttpStream&) = delete;
  virtual ~HttpStream() = default;

  virtual void write(std::string text) = 0;
  // Calls `sent` once, when all texts are sent or the stream is closed; never from within this
  // call.
  virtual void when_sent(std::function<void()> sent) = 0;
  virtual void close() = 0;  // After all texts are sent.
  // `closed` is called once, whichever side closes the stream, and never from within write() or
  // close().
  virtual void on_closed(std::function<void()> closed) = 0;
  virtual void cut() = 0;  // Closes it at once, for a client that does not read.
  // From now on so many bytes more than the limit of the server can wait for the client.
  virtual void allow_unsent(std::size_t /*bytes*/) {}
};

class HttpExchange {
 public:
  HttpExchange() = default;
  HttpExchange(const HttpExchange&) = delete;
  HttpExchange& operator=(const HttpExchange&) = delete;
  virtual ~HttpExchange() = default;

  // Exactly one of answer, stream and upgrade must be called.
  virtual void answer(HttpResponse response) = 0;
  virtual std::shared_ptr<HttpStream> stream(HttpResponse head) = 0;
  // For a body that was admitted as `streamed`: calls `received` with its next part, unless the
  // request is answered before. If that takes longer than `timeout`, the body is broken.
  using Received = std::function<void(const std::string& text, HttpPart part)>;
  virtual void receive(std::optional<Duration> /*timeout*/, const Received& received) {
    received({}, HttpPart::Last);
  }
  // Whether the client has closed the connection.
  [[nodiscard]] virtual bool disconnected() = 0;
  // Turns the connection into a stream of frames.
  virtual void upgrade(std::function<void(std::shared_ptr<FrameStream>)> upgraded) = 0;

  // These two are about its connection (connection_pool.hpp), and can be called after the answer.
  virtual void set_useful() {}
  [[nodiscard]] virtual std::shared_ptr<void> keep_open() { return nullptr; }  // While it exists.
};

}  // namespace meseta
