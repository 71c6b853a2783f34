#include "backends/linux/daemon/log/request_log.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace meseta {

namespace {

// Logs the response to a request. `why` is the reason for a refusal, and may be empty.
void log_answer(EventLog& log, unsigned status, const std::string& method, const std::string& path,
                const std::string& why) {
  const LogLevel level = status >= 400 ? LogLevel::Info : LogLevel::Debug;
  const std::string_view event = status >= 400 ? "request_refused" : "request_answered";
  const std::string number = std::to_string(status);
  if (why.empty()) {
    log.write(level, event, {{"status", number}, {"method", method}, {"path", path}});
  } else {
    log.write(level, event, {{"status", number}, {"method", method}, {"path", path}, {"why", why}});
  }
}

// Returns the reason for a refusal as it should be logged. A 400 response can quote the invalid
// part of the request's body. That quote is removed here, because it can contain a secret.
std::string reason_of(const HttpResponse& response) {
  if (response.status < 400) return {};
  std::string line = response.body.substr(0, response.body.find('\n'));
  if (response.status != 400) return line;
  const std::size_t column = line.find("column ", line.find("invalid JSON"));
  return line.substr(0, std::min(line.find(", not "), line.find(':', column)));
}

class LoggedExchange final : public HttpExchange {
 public:
  LoggedExchange(EventLog& log, const HttpRequest& request, std::shared_ptr<HttpExchange> exchange)
      : log_(log), method_(request.method), path_(request.path), exchange_(std::move(exchange)) {}

  void answer(HttpResponse response) override {
    log_answer(log_, response.status, method_, path_, reason_of(response));
    exchange_->answer(std::move(response));
  }
  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    log_answer(log_, head.status, method_, path_, {});
    return exchange_->stream(std::move(head));
  }
  void receive(std::optional<Duration> timeout, const Received& received) override {
    exchange_->receive(timeout, received);
  }
  bool disconnected() override { return exchange_->disconnected(); }
  void upgrade(std::function<void(std::shared_ptr<FrameStream>)> upgraded) override {
    exchange_->upgrade(std::move(upgraded));
  }

 private:
  EventLog& log_;
  std::string method_;
  std::string path_;
  std::shared_ptr<HttpExchange> exchange_;
};

}  // namespace

std::shared_ptr<HttpExchange> logged(EventLog& log, const HttpRequest& request,
                                     std::shared_ptr<HttpExchange> exchange) {
  if (!log.is_enabled(LogLevel::Info)) return exchange;
  return std::make_shared<LoggedExchange>(log, request, std::move(exchange));
}

void log_refusal(EventLog& log, const HttpRequest& request, const HttpResponse& response) {
  log_answer(log, response.status, request.method, request.path, reason_of(response));
}

}  // namespace meseta
