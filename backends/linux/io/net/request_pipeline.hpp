// A RequestPipeline is a persistent HTTP connection for requests that differ only in their bodies.
//
// It writes many requests at once, and reads their responses while it is still writing. If the
// server has closed the connection since the previous batch, a new connection is opened. Redirects
// are not followed.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class RequestPipeline {
 public:
  struct Options {
    std::string address;
    Caller caller;
    HttpRequest request;  // The method, path and headers of all requests, without a body.
    Duration timeout;     // The time limit for each response.
  };
  struct Outcome {
    // The responses that arrived, in request order and without headers. There may be fewer
    // responses than requests.
    std::vector<HttpResponse> answers;
    // The error that ended the batch. Empty on success, and also if the server closed the
    // connection with its last response.
    std::string error;
    // True if the server may have handled the requests that got no response.
    bool may_be_handled = false;
  };

  explicit RequestPipeline(Options options);
  ~RequestPipeline();
  RequestPipeline(const RequestPipeline&) = delete;
  RequestPipeline& operator=(const RequestPipeline&) = delete;

  // Sends one request for each element of `bodies`. Blocks until all responses have arrived or the
  // connection has ended.
  [[nodiscard]] Outcome ask(std::span<const std::string> bodies);
  // Makes any current or future call of ask() fail. This is the only thread-safe member function.
  void interrupt();

 private:
  class Connection;
  std::unique_ptr<Connection> impl_;
};

}  // namespace meseta
