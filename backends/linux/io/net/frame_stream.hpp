// FrameStream is a connection that carries frames of arbitrary bytes in both directions, over TCP
// or TLS. Each frame is preceded by its size (32 bits, little endian).
//
// The connection begins as an HTTP request and is then upgraded, so it shares the port of the
// HttpServer. A peer that disappears without closing the connection is detected within kSilenceMax.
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
  // The maximum size of a frame in bytes. fit_registration() trims the optional parts of an agent's
  // registration because of this limit.
  static constexpr std::size_t kFrameMax = 256U << 20U;
  // If more than this many bytes are waiting to be sent, the next write() ends the stream.
  static constexpr std::size_t kUnsentMax = 256U << 20U;
  static constexpr Duration kSilenceMax = seconds(30);

  struct Callbacks {
    std::function<void(std::string_view)> received;
    // Called once when the stream ends for any reason other than close(). No callback follows it.
    std::function<void()> closed;
    // Called before `closed` if the stream ends because of a limit.
    std::function<void(const std::string& why)> dropped;
  };

  FrameStream() = default;
  FrameStream(const FrameStream&) = delete;
  FrameStream& operator=(const FrameStream&) = delete;
  virtual ~FrameStream() = default;

  // Starts receiving frames and passing them to `callbacks`.
  virtual void start(Callbacks callbacks) = 0;
  virtual void write(std::string_view frame) = 0;
  // Closes the stream after all frames have been sent. No callback is called after this call.
  virtual void close() = 0;
  // Returns the number of bytes that are waiting to be sent.
  [[nodiscard]] virtual std::size_t unsent() const = 0;
  [[nodiscard]] virtual std::string peer() const = 0;  // Returns the IP address of the peer.
};

class ClientConnection;
class Socket;

[[nodiscard]] std::shared_ptr<FrameStream> make_frame_stream(std::shared_ptr<Socket> socket);

// Receives the outcome of dial(): the stream or an error. If the server refused the request, the
// error is the text of its response and `status` is its HTTP status. Otherwise `status` is 0.
// `redirect` is the HOST:PORT to which the server redirected the request, or empty if it did not.
using Dialed = std::function<void(Result<std::shared_ptr<FrameStream>> stream,
                                  const std::string& redirect, unsigned status)>;

// Asks the server at `address` (see address.hpp) to upgrade a request for `path` to a FrameStream,
// and calls `dialed` later. Returns a function that cancels the pending request, so that `dialed`
// is not called. `open` is an existing connection to `address` to reuse, or null to make a new
// connection.
std::function<void()> dial(Reactor& reactor, const std::string& address, const Caller& caller,
                           const std::string& path, Dialed dialed,
                           const std::shared_ptr<ClientConnection>& open = nullptr);

}  // namespace meseta
