// DockerEngine sends requests to a Docker engine, or to Podman, over its socket.
//
// This file is linked into meseta-docker, so it has few dependencies.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/io/net/http_call.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

// WaitLimit says how long to wait for an answer, and how the wait can be cancelled.
struct WaitLimit {
  Duration timeout = seconds(30);
  // The wait is cancelled when this descriptor becomes readable. With -1 it cannot be cancelled.
  int cancel = -1;

  // Blocks until `descriptor` is ready for the poll(2) `events`. Returns an error after the
  // timeout, or if the wait is cancelled.
  [[nodiscard]] Result<void> await(int descriptor, short events) const;
  [[nodiscard]] bool cancelled() const;
};

class DockerEngine {
 public:
  explicit DockerEngine(std::string socket, WaitLimit wait_limit = {})
      : socket_(std::move(socket)), wait_limit_(wait_limit) {}

  [[nodiscard]] WaitLimit wait_limit() const { return wait_limit_; }
  // Returns a copy of this client that uses `wait_limit`. The copy keeps the negotiated API
  // version.
  [[nodiscard]] DockerEngine with_wait_limit(WaitLimit wait_limit) const;

  struct Answer {
    unsigned status = 0;
    std::string body;

    [[nodiscard]] bool good() const { return status / 100 == 2; }
    [[nodiscard]] std::string message() const;  // Returns the engine's error message.
    // Returns the value at a dotted `path` in the JSON body, such as `State.Pid`, or an empty
    // string if there is no such value.
    [[nodiscard]] std::string value(std::string_view path) const;
  };

  // Sends a request and blocks until the answer is complete. Returns an error if the engine cannot
  // be reached or does not answer in time.
  [[nodiscard]] Result<Answer> request(const std::string& method, const std::string& target,
                                       const std::string& body = "");
  // Asks the engine to remove a container and its anonymous volumes, even if the container is
  // running.
  [[nodiscard]] Result<Answer> remove(const std::string& container);

  // Begins a request whose answer takes a long time or never ends, such as a pull or a log stream.
  // This function blocks only on the first request, to negotiate the API version.
  [[nodiscard]] Result<HttpCall> begin(const std::string& method, const std::string& target,
                                       const std::string& body = "",
                                       const std::string& headers = "");
  // Begins a POST request whose body is the tar file `archive`, which has the size `bytes`.
  [[nodiscard]] Result<HttpCall> upload(const std::string& target, Descriptor archive,
                                        std::uint64_t bytes);
  // Blocks until `call` has sent or received more data.
  [[nodiscard]] Result<void> advance(HttpCall& call) const;
  // Blocks until the answer to `call` is complete, and returns the answer.
  [[nodiscard]] Result<Answer> finish(HttpCall& call) const;
  // Makes later requests use at least version 1.`minor` of the API. Returns an error if the engine
  // is older.
  [[nodiscard]] Result<void> require_version(int minor);

 private:
  [[nodiscard]] Result<void> negotiate();

  // Returns `error` with a prefix that names the engine's socket.
  [[nodiscard]] std::unexpected<Refusal> with_socket_prefix(const Refusal& error) const;

  std::string socket_;
  WaitLimit wait_limit_;
  // The negotiated minor version of the API, such as 41 for 1.41. It is 0 before the negotiation.
  int version_ = 0;
  int newest_ = 0;  // The newest minor version of the API that the engine supports.
};

// JsonLines parses a stream that has one JSON value per line, such as events or the progress of a
// pull.
class JsonLines {
 public:
  // Adds `part` to the stream, and returns the values of the lines that it completes.
  [[nodiscard]] std::vector<JsonValue> read(std::string_view part);

 private:
  std::string unread_;
};

// Returns the text of the value at a dotted `path` such as `State.Pid`, or an empty string if there
// is no such value.
[[nodiscard]] std::string value_at(const JsonValue& from, std::string_view path);

}  // namespace meseta
