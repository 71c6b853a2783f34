// HttpClient is a blocking HTTP client, for programs that send requests to a daemon.
//
// It follows the redirect of a standby master to the leader, so it needs the address of one running
// master only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/error.hpp"
#include "engine/base/time.hpp"

namespace meseta {

// The records of an endless answer. Each follows a line with its size in bytes.
class RecordStream {
 public:
  RecordStream() = default;
  RecordStream(const RecordStream&) = delete;
  RecordStream& operator=(const RecordStream&) = delete;
  virtual ~RecordStream() = default;

  [[nodiscard]] virtual const HttpResponse& head() const = 0;
  // Waits for the next record. An error if the stream has ended.
  [[nodiscard]] virtual Result<std::string> next() = 0;
  // Whether the server has ended the stream, and nothing of it was lost.
  [[nodiscard]] virtual bool whole() const = 0;
  // Of the server that has answered, after all redirects.
  [[nodiscard]] virtual const std::string& address() const = 0;
  // How long the server can be silent from now on.
  virtual void set_timeout(Duration timeout) = 0;
  // Ends the wait of next(), present or later. Only this is thread-safe.
  virtual void interrupt() = 0;
};

class HttpClient {
 public:
  static constexpr std::size_t kBytesMax = 64U << 20U;  // Unless allow_bytes() changes it.

  // How long a server can be silent. Then the next address is tried.
  struct Timeouts {
    Duration answer = seconds(30);  // Also between parts of an answer.
    Duration record = minutes(1);   // Between records. Masters send a heartbeat every 15 s.
  };

  // `addresses`: a list of HOST:PORT and unix://PATH, separated by commas. They are tried in order,
  // until one answers. So a list is only for requests that can be repeated.
  [[nodiscard]] static Result<HttpClient> of(const std::string& addresses, Caller caller = {}) {
    return of(addresses, std::move(caller), Timeouts());
  }
  [[nodiscard]] static Result<HttpClient> of(const std::string& addresses, Caller caller,
                                             Timeouts timeouts);

  [[nodiscard]] const Caller& caller() const { return caller_; }
  void call_as(Caller caller) { caller_ = std::move(caller); }
  [[nodiscard]] const Timeouts& timeouts() const { return timeouts_; }

  // The most bytes of an answer to ask(), and of a record.
  void allow_bytes(std::size_t most) { bytes_max_ = most; }

  // It is asked again and again while a master is silent. True ends the request or the stream.
  using IsReplaced = std::function<bool(const std::string& address)>;
  void give_up_if(IsReplaced is_replaced) { is_replaced_ = std::move(is_replaced); }

  // Errors are those of the network: a response with any status is a result. Their kind is
  // Misdirected, Interrupted, TooLarge or Other, here and in open() and download(). Thread-safe.
  [[nodiscard]] ErrorOr<HttpResponse> ask(const HttpRequest& request) const;
  // With any status but 200 the stream has no records, and its head has the body.
  [[nodiscard]] ErrorOr<std::unique_ptr<RecordStream>> open(const HttpRequest& request) const;
  // With any status but 200 an error, which is the body of the response.
  [[nodiscard]] Result<std::unique_ptr<RecordStream>> listen(const HttpRequest& request) const;
  // Sends a body in parts, until `next` returns an empty one. The server can take any time to read
  // them. Only the first address is tried, and redirects are not followed. An answer that comes
  // before the end of the body ends the sending, and is the result.
  using NextPart = std::function<std::string()>;
  [[nodiscard]] Result<HttpResponse> upload(const HttpRequest& request, const NextPart& next) const;
  // With status 200 `take` gets the body in parts, and the response has none. It is an error if the
  // body is not whole, or if `take` refuses a part. With another status the response has the body.
  using TakePart = std::function<ErrorOr<void>(const std::string& part)>;
  [[nodiscard]] ErrorOr<HttpResponse> download(const HttpRequest& request,
                                               const TakePart& take) const;

 private:
  std::vector<std::string> addresses_;
  Caller caller_;
  Timeouts timeouts_;
  IsReplaced is_replaced_;
  std::size_t bytes_max_ = kBytesMax;
};

}  // namespace meseta
