#include "backends/linux/io/net/http_connection.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <optional>
#include <sstream>

#include "api/error_texts.hpp"
#include "backends/linux/io/net/chunked_stream.hpp"
#include "backends/linux/io/net/frame_stream.hpp"
#include "backends/linux/io/net/held_answers.hpp"
#include "backends/linux/io/net/request_reader.hpp"
#include "backends/linux/io/net/socket.hpp"
#include "backends/linux/io/os/gzip.hpp"

namespace meseta {

namespace asio = boost::asio;
namespace http = boost::beast::http;

using boost::system::error_code;

namespace {

// A response body of up to this many bytes is not compressed.
constexpr std::size_t kUncompressedMax = 1'024;
// The maximum number of bytes that are passed to the kernel in one write.
constexpr std::size_t kWriteMax = 128U << 10U;

// The state of a response that is being sent in parts. Most responses have only one part.
struct Answer {
  http::response<http::buffer_body> message;
  http::response_serializer<http::buffer_body> serializer{message};
  std::string part;  // The part of the body that is currently being produced or sent.
  std::function<HttpPart(std::string&)> next_part;
  std::function<std::shared_ptr<GzipPart>()> shared_part;
  std::shared_ptr<Gzip> gzip;  // The compressor. Null if the body is not compressed.
  bool begun = false;
  bool last = true;
};

bool is_plain_acceptance(const HttpResponse& response) {
  return response.status == 202 && response.headers.empty() && response.body.empty() &&
         !response.next_part;
}

class Connection final : public HttpExchange, public std::enable_shared_from_this<Connection> {
 public:
  Connection(Reactor& reactor, std::shared_ptr<Socket> socket, const HttpService& service)
      : reactor_(reactor),
        socket_(std::move(socket)),
        service_(service),
        limits_(service.limits),
        shared_(service.shared),
        reader_(socket_, *shared_, limits_),
        idle_entry_(shared_->connections, [this] { socket_->abort(); }),
        held_(*socket_, limits_.response_timeout) {}

  void handshake() {
    idle_entry_.set_idle();
    // An error can be ignored here. If the client has already disconnected, read() notices it.
    error_code ignored;
    socket_->native().set_option(asio::ip::tcp::no_delay(true), ignored);
    ends_ = socket_->ends();
    socket_->accept([self = shared_from_this()](const Result<void>& ready) {
      if (ready) return self->read();
      if (!self->socket_->peer_speaks_http()) return self->close_socket();
      self->refuse_rest(
          refused(400, std::string(api::kUsesTlsText) + ": connect with https, or --ssl-enabled"));
    });
  }

  void answer(HttpResponse from) override {
    const HttpRequest& request = reader_.request();
    received_ = nullptr;
    drains_ = !reader_.complete();
    const bool keep_alive = !drains_ && reader_.parser().keep_alive();
    if (from.status < 300 && request.method == "POST" && !one_way_) idle_entry_.set_useful();
    if (from.silent) return keep_alive ? resume() : after_held([this] { close_socket(); });
    if (keep_alive && is_plain_acceptance(from)) return hold_answer();
    if (held_.size() > 0) return after_held([this, from] { answer(from); });
    auto answer = std::make_shared<Answer>();
    answer->message.result(from.status);
    answer->message.keep_alive(keep_alive);
    set(from.headers, answer->message);
    answer->serializer.limit(kWriteMax);
    answer->part = std::move(from.body);
    answer->next_part = std::move(from.next_part);
    answer->shared_part = std::move(from.shared_part);
    if (request.method == "HEAD") return send_head(answer);
    if ((answer->next_part || answer->part.size() > kUncompressedMax) &&
        answer->message.count(http::field::content_encoding) == 0 &&
        accepts_gzip(request.header_list("Accept-Encoding"))) {
      answer->gzip = std::make_shared<Gzip>();
      answer->message.set(http::field::content_encoding, "gzip");
    }
    if (answer->next_part) return make_part(answer);
    compress(answer);
  }

  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    http::response<http::empty_body> response(static_cast<http::status>(head.status), 11);
    set(head.headers, response);
    response.chunked(true);
    std::ostringstream text;
    text << response.base();
    auto stream = std::make_shared<ChunkedStream>(
        long_lived_socket(), text.str(), limits_.unsent_bytes_max,
        [shared = shared_] { shared->reached(ServerLimit::Unsent); });
    after_held([stream] { stream->start(); });
    return stream;
  }

  void receive(std::optional<Duration> timeout, const Received& received) override {
    received_ = received;
    receiving_ = true;
    if (timeout) socket_->expires_after(*timeout);
    reader_.read_part([self = shared_from_this()](const std::optional<HttpResponse>& failure) {
      self->receiving_ = false;
      if (!self->received_) return self->await_disconnect();
      self->socket_->expires_never();
      const HttpPart part = self->reader_.complete() ? HttpPart::Last : HttpPart::More;
      const std::string text = std::exchange(self->reader_.request().body, {});
      std::exchange(self->received_, nullptr)(text, failure ? HttpPart::Broken : part);
    });
  }

  bool disconnected() override { return socket_->disconnected(); }

  void upgrade(std::function<void(std::shared_ptr<FrameStream>)> upgraded) override {
    if (held_.size() > 0) return after_held([this, upgraded] { upgrade(upgraded); });
    socket_->expires_never();
    auto response =
        std::make_shared<http::response<http::empty_body>>(http::status::switching_protocols, 11);
    response->set(http::field::connection, "Upgrade");
    response->set(http::field::upgrade, "meseta");
    http::async_write(*socket_, *response,
                      [self = shared_from_this(), response, upgraded = std::move(upgraded),
                       socket = long_lived_socket()](error_code error, std::size_t) {
                        if (error) return self->close_socket();
                        upgraded(make_frame_stream(socket));
                      });
  }

  void set_useful() override { idle_entry_.set_useful(); }

  std::shared_ptr<void> keep_open() override {
    idle_entry_.pin();
    return {this, [weak = weak_from_this()](void*) {
              if (const auto self = weak.lock()) self->idle_entry_.unpin();
            }};
  }

 private:
  template <class Message>
  static void set(const HttpHeaders& headers, Message& message) {
    for (const auto& [name, value] : headers) message.set(name, value);
    // This header keeps browsers from interpreting user-supplied text as HTML.
    message.set("X-Content-Type-Options", "nosniff");
  }

  // Returns a pointer to the socket. The pool counts the connection as long-lived (a stream or an
  // upgrade) as long as that pointer exists.
  std::shared_ptr<Socket> long_lived_socket() {
    const auto counted = ConnectionPool::count_long_lived({shared_, &shared_->connections});
    return {std::make_shared<std::pair<std::shared_ptr<Socket>, std::shared_ptr<void>>>(socket_,
                                                                                        counted),
            socket_.get()};
  }

  void read() {
    idle_entry_.set_idle();
    read_head();
  }

  void read_head() {
    reader_.set_privileged(idle_entry_.is_pinned());
    reader_.read_head([self = shared_from_this()](const std::optional<HttpResponse>& failure) {
      if (failure) return self->refuse_rest(*failure);
      HttpRequest& request = self->reader_.request();
      request.local = self->ends_.local;
      request.by_socket_file = self->ends_.socket_file;
      request.own_ip = self->ends_.own_ip;
      request.peer_ip = self->ends_.peer_ip;
      if (!self->service_.admit) return self->admitted({});
      self->service_.admit(
          request, [self](const HttpServer::Admission& admission) { self->admitted(admission); });
    });
  }

  void admitted(const HttpServer::Admission& admission) {
    // If the body still has to arrive, send the held responses first. A connection that waits for
    // its client can be closed by the pool, so it must not have unsent responses.
    if (std::exchange(read_ahead_, false) && (admission.streamed || !reader_.has_body())) {
      return after_held([this, admission] {
        idle_entry_.set_idle();
        admitted(admission);
      });
    }
    one_way_ = admission.one_way;
    unread_ = admission.on_read_failure;
    if (admission.refusal) return refuse(*admission.refusal);
    if (reader_.request().principal) idle_entry_.set_busy();
    const bool fits = reader_.body_length() <= admission.body_bytes_max;
    streamed_ = admission.streamed && fits;
    if (!fits || !reader_.awaits_continue()) return read_body(admission.body_bytes_max);
    static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
    asio::async_write(
        *socket_, asio::buffer(kContinue),
        [self = shared_from_this(), max = admission.body_bytes_max](error_code error, std::size_t) {
          if (error) return self->close_socket();
          self->read_body(max);
        });
  }

  void handle() {
    idle_entry_.set_busy();
    // Remove the deadline, because the handler may take any amount of time. Held responses still
    // need their deadline.
    if (held_.size() == 0) socket_->expires_never();
    if (streamed_) socket_->enable_keepalive();
    handling_ = true;
    service_.handler(reader_.request(), shared_from_this());
    handling_ = false;
    std::string().swap(reader_.request().body);
    if (!in_batch_) handle_batch();
  }

  void hold_answer() {
    held_.add();
    resume();
  }

  void resume() {
    if (handling_) {
      accepted_ = true;
    } else {
      read_after_held();
    }
  }

  // Handles further requests that are already in the read buffer, as long as the handler accepts
  // each of them immediately.
  void handle_batch() {
    in_batch_ = true;
    std::size_t handled = 0;
    while (accepted_ && std::max(++handled, held_.size()) < limits_.held_answers_max &&
           reader_.has_similar_head(one_way_)) {
      accepted_ = false;
      read_ahead_ = true;
      read_head();
    }
    in_batch_ = false;
    if (std::exchange(accepted_, false)) return read_after_held();
    after_held([] {});  // Send the held responses now, so that they do not wait for a slow request.
  }

  void read_after_held() {
    if (held_.size() == 0) return reactor_.post([self = shared_from_this()] { self->read(); });
    held_.send([self = shared_from_this()](bool sent) {
      sent || self->one_way_ ? self->read() : self->close_socket();
    });
  }

  // Sends the held responses, and then calls `next`. If sending fails, the socket is closed (except
  // for one-way requests), so any use of the socket in `next` fails.
  void after_held(std::function<void()> next) {
    if (held_.size() == 0) return next();
    held_.send([self = shared_from_this(), next = std::move(next)](bool sent) {
      if (!sent && !self->one_way_) self->socket_->abort();
      next();
    });
  }

  void read_body(std::size_t bytes_max) {
    if (streamed_) return handle();
    reader_.read_body(bytes_max,
                      [self = shared_from_this()](const std::optional<HttpResponse>& failure) {
                        if (!failure) return self->handle();
                        if (self->unread_) self->unread_(self->reader_.request(), *failure);
                        self->refuse_rest(*failure);
                      });
  }

  // Answers a request that was not admitted. A short body is still read, so that the connection can
  // be reused.
  void refuse(const HttpResponse& response) {
    if (reader_.awaits_continue()) return refuse_rest(response);
    reader_.read_body(limits_.header_bytes_max, [self = shared_from_this(), response](
                                                    const std::optional<HttpResponse>& failure) {
      self->refuse_rest(failure && failure->status == 0 ? *failure : response);
    });
  }

  // Answers a request that may not have been read completely, in which case the connection is
  // closed afterwards. A status of 0 means that the client has disconnected.
  void refuse_rest(const HttpResponse& response) {
    if (response.status == 0) return close_socket();
    answer(response);
  }

  void send_head(const std::shared_ptr<Answer>& answer) {
    if (answer->next_part) {
      answer->message.chunked(true);
    } else {
      answer->message.content_length(answer->part.size());
    }
    socket_->expires_after(limits_.response_timeout);
    http::async_write_header(*socket_, answer->serializer,
                             [self = shared_from_this(), answer](error_code error, std::size_t) {
                               self->answered(*answer, error);
                             });
  }

  void make_part(const std::shared_ptr<Answer>& answer) {
    reactor_.between_turns([self = shared_from_this(), answer] {
      const HttpPart part_state = answer->next_part(answer->part);
      if (part_state == HttpPart::Broken) {
        if (answer->begun) return self->close_socket();
        return self->answer(refused(
            503, "The leader or its ACLs changed before the response was written; try again"));
      }
      answer->last = part_state == HttpPart::Last;
      self->compress(answer);
    });
  }

  // Compresses the current part if needed, and then sends it. Compressing takes as long as
  // producing the part, so a background thread does it. That thread must not hold `answer`, because
  // releasing the last reference may free engine objects.
  void compress(const std::shared_ptr<Answer>& answer) {
    if (!answer->gzip || (answer->part.empty() && !answer->last)) return send(answer);
    const auto part =
        answer->shared_part ? answer->shared_part() : std::make_shared<GzipPart>(answer->gzip);
    if (part->ready()) {
      answer->part = part->compressed(answer->part, answer->last);
      return send(answer);
    }
    auto text = std::make_shared<std::string>(std::move(answer->part));
    reactor_.run_in_background(
        Reactor::BackgroundQueue::General,
        [part, text, last = answer->last] { *text = part->compressed(*text, last); },
        [self = shared_from_this(), answer, text] {
          answer->part = std::move(*text);
          self->send(answer);
        });
  }

  void send(const std::shared_ptr<Answer>& answer) {
    if (answer->part.empty() && !answer->last) return make_part(answer);
    http::response<http::buffer_body>& message = answer->message;
    if (!std::exchange(answer->begun, true)) {
      if (answer->last) {
        message.content_length(answer->part.size());
      } else if (reader_.parser().speaks_http_1_1()) {
        message.chunked(true);
      } else {
        // HTTP/1.0 has no chunked encoding, so closing the connection marks the end of the body.
        message.keep_alive(false);
      }
    }
    message.body() = {.data = answer->part.empty() ? nullptr : answer->part.data(),
                      .size = answer->part.size(),
                      .more = !answer->last};
    socket_->expires_after(answer->next_part ? limits_.part_timeout : limits_.response_timeout);
    http::async_write(*socket_, answer->serializer,
                      [self = shared_from_this(), answer](error_code error, std::size_t) {
                        self->socket_->expires_never();
                        if (error != http::error::need_buffer) {
                          return self->answered(*answer, error);
                        }
                        answer->part.clear();
                        self->make_part(answer);
                      });
  }

  void answered(const Answer& answer, error_code error) {
    if (!error && answer.message.keep_alive()) return read();
    if (error || !drains_) return close_socket();
    // Keep reading until the client disconnects. If its data arrived at a closed socket, the client
    // could lose the response (RFC 9112, 9.6).
    idle_entry_.set_idle();
    socket_->end_sending();
    socket_->expires_after(streamed_ ? limits_.response_timeout : limits_.part_timeout);
    if (!receiving_) await_disconnect();
  }

  // Ignores what the client sends, until it disconnects.
  void await_disconnect() {
    receiving_ = true;
    socket_->async_read_some(asio::buffer(ignored_),
                             [self = shared_from_this()](error_code error, std::size_t) {
                               if (error) return self->close_socket();
                               self->await_disconnect();
                             });
  }

  void close_socket() { socket_->close(); }

  Reactor& reactor_;
  std::shared_ptr<Socket> socket_;
  const HttpService& service_;
  const HttpServer::Limits& limits_;
  std::shared_ptr<SharedLimits> shared_;
  RequestReader reader_;
  ConnectionPool::IdleEntry idle_entry_;
  HeldAnswers held_;
  std::array<char, 512> ignored_{};
  Received received_;
  decltype(HttpServer::Admission::on_read_failure) unread_;
  Socket::Ends ends_;
  bool streamed_ = false;  // True if the handler receives the request body in parts.
  // True while a read is in progress for a part of a streamed body, or for data that is discarded.
  bool receiving_ = false;
  bool one_way_ = false;
  bool handling_ = false;  // True while the handler is running.
  // True if the handler has answered before it returned, with a response that is held or silent.
  bool accepted_ = false;
  bool in_batch_ = false;
  // True if the current request was read as part of a batch, while responses were held, and has not
  // been admitted yet.
  bool read_ahead_ = false;
  bool drains_ = false;  // True if the last request was answered before it was read completely.
};

}  // namespace

void serve_http(Reactor& reactor, std::shared_ptr<Socket> socket, const HttpService& service) {
  std::make_shared<Connection>(reactor, std::move(socket), service)->handshake();
}

}  // namespace meseta
