#include "backends/linux/net/async_request.hpp"

#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <memory>
#include <utility>

#include "backends/linux/net/socket.hpp"

namespace meseta {

namespace {

class PendingGet : public std::enable_shared_from_this<PendingGet> {
 public:
  using Done = std::function<void(Result<HttpResponse>)>;

  PendingGet(Reactor& reactor, AsyncGet request, Done done)
      : request_(std::move(request)),
        done_(std::move(done)),
        socket_(std::make_shared<Socket>(Socket::Native(reactor.io()), request_.caller.tls)) {
    parser_.body_limit(request_.body_bytes_max);
    buffer_.reserve(kReadBytes);
  }

  void connect() {
    socket_->connect(request_.address, [self = shared_from_this()](const Result<void>& ready) {
      if (!ready) return self->finish(tl::unexpected(ready.error()));
      self->send();
    });
  }

 private:
  using Error = boost::system::error_code;

  static constexpr std::size_t kReadBytes = 64U << 10U;

  void send() {
    head_ = "GET " + request_.target + " HTTP/1.1\r\nHost: " + request_.address + "\r\n";
    const std::string& authorization = request_.caller.authorization;
    if (!authorization.empty()) head_ += "Authorization: " + authorization + "\r\n";
    head_ += "Connection: close\r\n\r\n";
    socket_->expires_after(request_.timeout);
    boost::asio::async_write(*socket_, boost::asio::buffer(head_),
                             [self = shared_from_this()](Error error, std::size_t) {
                               if (error) return self->fail(error);
                               self->receive();
                             });
  }

  void receive() {
    boost::beast::http::async_read(
        *socket_, buffer_, parser_, [self = shared_from_this()](Error error, std::size_t) {
          if (error) return self->fail(error);
          auto& answer = self->parser_.get();
          self->finish(
              HttpResponse{.status = answer.result_int(), .body = std::move(answer.body())});
        });
  }

  void fail(Error error) { finish(refuse(socket_->reason_of(error))); }

  void finish(Result<HttpResponse> result) {
    socket_->cut();
    done_(std::move(result));
  }

  AsyncGet request_;
  Done done_;
  std::shared_ptr<Socket> socket_;
  std::string head_;
  // The parser does not limit the lines between chunks, so the buffer does.
  boost::beast::flat_buffer buffer_{2 * kReadBytes};
  boost::beast::http::response_parser<boost::beast::http::string_body> parser_;
};

}  // namespace

void async_get(Reactor& reactor, AsyncGet request, std::function<void(Result<HttpResponse>)> done) {
  std::make_shared<PendingGet>(reactor, std::move(request), std::move(done))->connect();
}

}  // namespace meseta
