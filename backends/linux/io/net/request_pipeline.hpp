// A RequestPipeline is a lasting connection for requests that differ only in their bodies.
//
// It writes many at once, and reads their answers meanwhile. If the server has closed the
// connection since the last time, it opens another. It follows no redirects.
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
    HttpRequest request;  // Without a body.
    Duration timeout;     // For each answer.
  };
  struct Outcome {
    std::vector<HttpResponse> answers;  // To the first requests, without headers.
    std::string error;                  // Empty also if the last answer has closed the connection.
    bool others_sent = false;           // The server may have handled those without an answer.
  };

  explicit RequestPipeline(Options options);
  ~RequestPipeline();
  RequestPipeline(const RequestPipeline&) = delete;
  RequestPipeline& operator=(const RequestPipeline&) = delete;

  // Blocks.
  [[nodiscard]] Outcome ask(std::span<const std::string> bodies);
  // Makes ask() fail, present or later. Only this is thread-safe.
  void interrupt();

 private:
  class Line;
  std::unique_ptr<Line> line_;
};

}  // namespace meseta
