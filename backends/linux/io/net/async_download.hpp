// An AsyncDownload is a GET whose answer has any size, and is read as fast as its caller asks. It
// never blocks the reactor.
//
//     begin --> read --> read ... --> whole
//
// It follows no redirect. No callback is called from within a function of it, or after its end.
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
  // `silence_max`: for each step. The time between two steps does not count.
  AsyncDownload(Reactor& reactor, const Caller& caller, Duration silence_max);
  AsyncDownload(const AsyncDownload&) = delete;
  AsyncDownload& operator=(const AsyncDownload&) = delete;
  ~AsyncDownload();

  // `address`: HOST:PORT or unix://PATH. `target`: the path and the query.
  void begin(const std::string& address, const std::string& target,
             std::function<void(Result<unsigned> status)> answered);
  // The next part of the body, which is empty only at its end.
  void read(std::function<void(Result<std::string> part)> done);
  [[nodiscard]] bool whole() const;

 private:
  Reactor& reactor_;
  Duration silence_max_;
  std::shared_ptr<ClientConnection> connection_;
  std::shared_ptr<bool> wanted_ = std::make_shared<bool>(true);
};

}  // namespace meseta
