// An AsyncDownload is an HTTP GET request whose response can have any size. The body is read only
// as fast as the caller asks for it, and the reactor is never blocked.
//
//     begin --> read --> read ... --> whole
//
// Redirects are not followed. A callback is never called from within a member function, or after
// the download has been destroyed.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class ClientConnection;

class AsyncDownload {
 public:
  // `silence_max` is the timeout of each step, such as one read(). The time between two steps is
  // not limited.
  AsyncDownload(Reactor& reactor, const Caller& caller, Duration silence_max);
  AsyncDownload(const AsyncDownload&) = delete;
  AsyncDownload& operator=(const AsyncDownload&) = delete;
  ~AsyncDownload();

  // Sends the request, and calls `answered` with the status of the response. `address` is HOST:PORT
  // or unix://PATH. `target` is the path with its query.
  void begin(const std::string& address, const std::string& target,
             std::function<void(Result<unsigned> status)> answered);
  // Calls `done` with the next part of the body. The part is empty only at the end of the body.
  void read(std::function<void(Result<std::string> part)> done);
  [[nodiscard]] bool is_complete() const;

 private:
  Reactor& reactor_;
  Duration silence_max_;
  std::shared_ptr<ClientConnection> connection_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace meseta
