// HttpClient is a blocking HTTP client, for programs that send requests to a daemon.
//
// It follows the redirect from a standby master to the leader, so the address of any one running
// master is enough.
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

// RecordStream reads the records of an endless response. Each record is preceded by a line with its
// size in bytes.
class RecordStream {
 public:
  RecordStream() = default;
  RecordStream(const RecordStream&) = delete;
  RecordStream& operator=(const RecordStream&) = delete;
  virtual ~RecordStream() = default;

  [[nodiscard]] virtual const HttpResponse& head() const = 0;
  // Waits for the next record and returns it. Returns an error if the stream has ended.
  [[nodiscard]] virtual Result<std::string> next() = 0;
  // Returns true if the server has ended the stream properly, so that no data was lost.
  [[nodiscard]] virtual bool is_complete() const = 0;
  // Returns the address of the server that answered, after all redirects.
  [[nodiscard]] virtual const std::string& address() const = 0;
  // Sets how long the server may stay silent from now on.
  virtual void set_timeout(Duration timeout) = 0;
  // Makes a current or future call of next() return an error instead of waiting. This is the only
  // thread-safe member function.
  virtual void interrupt() = 0;
};

class HttpClient {
 public:
  // The default maximum size of a response or a record. set_bytes_max() changes it.
  static constexpr std::size_t kBytesMax = 64U << 20U;

  // The limits on how long a server may stay silent. If a server does not start to respond in time,
  // the next address is tried.
  struct Timeouts {
    Duration answer = seconds(30);  // The limit before the response begins, and between its parts.
    // The limit between two records of a stream. Masters send a heartbeat every 15 s.
    Duration record = minutes(1);
  };

  // Creates a client. `addresses` is a comma-separated list of HOST:PORT and unix://PATH entries,
  // which are tried in order until one answers. So use several addresses only for requests that are
  // safe to repeat.
  [[nodiscard]] static Result<HttpClient> create(const std::string& addresses, Caller caller = {}) {
    return create(addresses, std::move(caller), Timeouts());
  }
  [[nodiscard]] static Result<HttpClient> create(const std::string& addresses, Caller caller,
                                                 Timeouts timeouts);

  [[nodiscard]] const Caller& caller() const { return caller_; }
  void set_caller(Caller caller) { caller_ = std::move(caller); }
  [[nodiscard]] const Timeouts& timeouts() const { return timeouts_; }

  // Sets the maximum size in bytes of a response to ask(), and of each record of a stream.
  void set_bytes_max(std::size_t most) { bytes_max_ = most; }

  // A function that is called repeatedly while the master at `address` is silent. It returns true
  // if another master has taken over, which ends the request or the stream with an error.
  using IsReplaced = std::function<bool(const std::string& address)>;
  void abandon_if(IsReplaced is_replaced) { is_replaced_ = std::move(is_replaced); }

  // Sends `request` and returns the response, whatever its status. Only a failure to get the whole
  // response is an error. As for open() and download(), the error's kind is Misdirected,
  // Interrupted, TooLarge or Other. Thread-safe.
  [[nodiscard]] ErrorOr<HttpResponse> ask(const HttpRequest& request) const;
  // Sends `request` and returns the response as a stream of records. If the status is not 200, the
  // stream has no records, and head() contains the response body.
  [[nodiscard]] ErrorOr<std::unique_ptr<RecordStream>> open(const HttpRequest& request) const;
  // Works like open(), but turns any status other than 200 into an error whose message is the
  // response body.
  [[nodiscard]] Result<std::unique_ptr<RecordStream>> subscribe(const HttpRequest& request) const;
  // upload() sends the request body in parts, calling `next` until it returns an empty part. There
  // is no timeout for the server to read the parts. Only the first address is tried, and redirects
  // are not followed. If the server responds before the end of the body, sending stops and that
  // response is returned.
  using NextPart = std::function<std::string()>;
  [[nodiscard]] Result<HttpResponse> upload(const HttpRequest& request, const NextPart& next) const;
  // If the status is 200, download() passes the body to `take` in parts, and returns a response
  // without a body. It returns an error if the body is incomplete or `take` fails. With any other
  // status, the returned response contains the body.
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
