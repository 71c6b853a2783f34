// FrameStream is a connection that carries frames of any bytes in both directions, over TCP or TLS.
// Each frame follows its size (32 bits, little endian).
//
// It begins as an HTTP request that is upgraded, so it shares the port of the HttpServer. If the
// peer disappears without closing the connection, that is noticed within kSilenceMax.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class FrameStream {
 public:
  static constexpr std::size_t kFrameMax = 256U << 20U;  // Bytes. See fit_registration().
  // With more, the next frame ends the stream.
  static constexpr std::size_t kUnsentMax = 256U << 20U;
  static constexpr Duration kSilenceMax = seconds(30);

  struct Callbacks {
    std::function<void(std::string_view)> received;
    std::function<void()> closed;  // Called once, by whatever the stream ends. It is the last call.
    // Called before `closed` if the stream ends because of a limit.
    std::function<void(const std::string& why)> dropped;
  };

  FrameStream() = default;
  FrameStream(const FrameStream&) = delete;
  FrameStream& operator=(const FrameStream&) = delete;
  virtual ~FrameStream() = default;

  // Begins to receive.
  virtual void start(Callbacks callbacks) = 0;
  virtual void write(std::string_view frame) = 0;
  virtual void close() = 0;  // After all frames are sent. No callback is called from now on.
  [[nodiscard]] virtual std::size_t unsent() const = 0;  // Bytes.
  [[nodiscard]] virtual std::string peer() const = 0;    // Its IP address.
};

class ClientConnection;
class Socket;

[[nodiscard]] std::shared_ptr<FrameStream> make_frame_stream(std::shared_ptr<Socket> socket);

// The outcome of dial(). The error is the text of the server's answer, if there was one. `redirect`
// is the HOST:PORT to which the server has redirected the request, else empty. `status` is that of
// a refusal, else 0.
using Dialed = std::function<void(Result<std::shared_ptr<FrameStream>> stream,
                                  const std::string& redirect, unsigned status)>;

// Requests `path` at `address` (address.hpp), and calls `dialed` later. Until then the result gives
// the request up, and `dialed` is not called. `open`: a connection to that address, or null.
std::function<void()> dial(Reactor& reactor, const std::string& address, const Caller& caller,
                           const std::string& path, Dialed dialed,
                           const std::shared_ptr<ClientConnection>& open = nullptr);

}  // namespace meseta
