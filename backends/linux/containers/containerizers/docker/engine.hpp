// DockerEngine sends requests to a Docker engine, or to Podman, over its socket.
//
// Part of meseta-docker, so it links little.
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

// How long an answer is waited for.
struct WaitLimit {
  Duration timeout = seconds(30);
  int cancel = -1;  // The wait ends when this descriptor is readable; -1: none.

  // Blocks until the descriptor is ready for the `events` of poll(2).
  [[nodiscard]] Result<void> await(int descriptor, short events) const;
  [[nodiscard]] bool cancelled() const;
};

class DockerEngine {
 public:
  explicit DockerEngine(std::string socket, WaitLimit wait_limit = {})
      : socket_(std::move(socket)), wait_limit_(wait_limit) {}

  [[nodiscard]] WaitLimit wait_limit() const { return wait_limit_; }
  // The same engine, with the version that was negotiated.
  [[nodiscard]] DockerEngine with(WaitLimit wait_limit) const;

  struct Answer {
    unsigned status = 0;
    std::string body;

    [[nodiscard]] bool good() const { return status / 100 == 2; }
    [[nodiscard]] std::string message() const;  // Why the engine refuses.
    // The value at `State.Pid`, for example; empty if there is none.
    [[nodiscard]] std::string value(std::string_view path) const;
  };

  // Blocks until the answer is complete. Refused: the engine does not answer in time.
  [[nodiscard]] Result<Answer> ask(const std::string& method, const std::string& target,
                                   const std::string& body = "");
  // Asks to remove a container with its anonymous volumes, even if it runs.
  [[nodiscard]] Result<Answer> remove(const std::string& container);

  // Begins a request whose answer takes long or never ends, such as a pull or a log. Only the first
  // request blocks, to negotiate the version.
  [[nodiscard]] Result<HttpCall> begin(const std::string& method, const std::string& target,
                                       const std::string& body = "",
                                       const std::string& headers = "");
  // Begins a POST request whose body is a tar archive of this size.
  [[nodiscard]] Result<HttpCall> upload(const std::string& target, Descriptor archive,
                                        std::uint64_t bytes);
  // Blocks until the call has gone on.
  [[nodiscard]] Result<void> advance(HttpCall& call) const;
  // Blocks until its answer is complete.
  [[nodiscard]] Result<Answer> finish(HttpCall& call) const;
  // Later requests have at least version 1.`minor` of the API. Refused: the engine is older.
  [[nodiscard]] Result<void> need_version(int minor);

 private:
  [[nodiscard]] Result<void> negotiate();

  // Says which engine an error is about.
  [[nodiscard]] tl::unexpected<Refusal> about(const Refusal& error) const;

  std::string socket_;
  WaitLimit wait_limit_;
  int version_ = 0;  // 41 for 1.41; 0: not negotiated yet.
  int newest_ = 0;   // That the engine knows.
};

// Reads a stream with one JSON value a line, such as events or the progress of a pull.
class JsonLines {
 public:
  // The values that are complete with this part of the stream.
  [[nodiscard]] std::vector<JsonValue> read(std::string_view part);

 private:
  std::string unread_;
};

// The value at a path such as `State.Pid`, as text.
[[nodiscard]] std::string value_at(const JsonValue& from, std::string_view path);

}  // namespace meseta
