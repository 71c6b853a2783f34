// HttpCall is one HTTP request over a Unix domain socket, for programs that wait with poll(2).
//
//     begin --> send_and_receive, each time the descriptor is ready --> done
//
// The response can be read while it arrives, for example to show the progress of a long job.
// Destroying the call cancels it. This class is part of meseta-docker, so it may use only the
// standard library and Beast's parser.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class HttpCall {
 public:
  // Connects to the socket file and prepares a request. `target` is the path with its query.
  // `headers` consists of complete lines, such as `X-A: b\r\n`. `body` is JSON. Returns an error if
  // no server listens at the socket.
  [[nodiscard]] static Result<HttpCall> begin(const std::string& socket, const std::string& method,
                                              const std::string& target,
                                              const std::string& body = "",
                                              const std::string& headers = "");
  // Begins a POST request whose body is the first `bytes` bytes of a tar archive. The archive is
  // read in small parts while it is sent.
  [[nodiscard]] static Result<HttpCall> upload(const std::string& socket, const std::string& target,
                                               Descriptor archive, std::uint64_t bytes);
  HttpCall(HttpCall&& other) noexcept;
  HttpCall& operator=(HttpCall&& other) noexcept;
  ~HttpCall();

  [[nodiscard]] int descriptor() const { return socket_.get(); }
  [[nodiscard]] short events() const;  // Returns the events to wait for with poll(2).
  // Sends and receives as much as possible without blocking. Returns an error if the connection is
  // broken.
  [[nodiscard]] Result<void> send_and_receive();

  // Returns the HTTP status, or 0 if the response head has not arrived yet.
  [[nodiscard]] unsigned status() const;
  [[nodiscard]] bool done() const;  // Returns true if the whole response has arrived.
  // Returns the part of the response body that has arrived since the previous take().
  [[nodiscard]] std::string take();

 private:
  struct Answer;

  HttpCall(Descriptor socket, std::string request);
  [[nodiscard]] Result<void> read_archive();
  [[nodiscard]] Result<void> receive(std::size_t size);

  Descriptor socket_;
  std::string unsent_;
  Descriptor archive_;
  // The number of archive bytes that have neither been sent nor read into `unsent_`.
  std::uint64_t archive_left_ = 0;
  std::string unparsed_;
  std::unique_ptr<Answer> answer_;
};

}  // namespace meseta
