// HttpCall is one HTTP request over a socket file, for programs that wait with poll(2).
//
//     begin --> send_and_receive, each time when the descriptor is ready --> done
//
// The answer can be read while it comes, such as the progress of a long job. Destroying the call
// cancels it. Part of meseta-docker: standard library and Beast's parser only.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class HttpCall {
 public:
  // `target`: the path and the query. `headers`: complete lines, such as `X-A: b\r\n`. `body`:
  // JSON. Refused: no server listens at the socket.
  [[nodiscard]] static Result<HttpCall> begin(const std::string& socket, const std::string& method,
                                              const std::string& target,
                                              const std::string& body = "",
                                              const std::string& headers = "");
  // Begins a POST request whose body is the first `bytes` of a tar archive. It reads the archive in
  // small parts.
  [[nodiscard]] static Result<HttpCall> upload(const std::string& socket, const std::string& target,
                                               Descriptor archive, std::uint64_t bytes);
  HttpCall(HttpCall&& other) noexcept;
  HttpCall& operator=(HttpCall&& other) noexcept;
  ~HttpCall();

  [[nodiscard]] int descriptor() const { return socket_.get(); }
  [[nodiscard]] short events() const;  // To wait for with poll(2).
  // Sends and receives what can be without waiting. Refused: the connection is broken.
  [[nodiscard]] Result<void> send_and_receive();

  [[nodiscard]] unsigned status() const;  // 0: not known yet.
  [[nodiscard]] bool done() const;        // The answer is complete.
  [[nodiscard]] std::string take();       // The part of the body that has come since the last call.

 private:
  struct Answer;

  HttpCall(Descriptor socket, std::string request);
  [[nodiscard]] Result<void> read_archive();
  [[nodiscard]] Result<void> receive(std::size_t size);

  Descriptor socket_;
  std::string unsent_;
  Descriptor archive_;
  std::uint64_t archive_left_ = 0;  // The bytes that are neither sent nor in `unsent_`.
  std::string unparsed_;
  std::unique_ptr<Answer> answer_;
};

}  // namespace meseta
