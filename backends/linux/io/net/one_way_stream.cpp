#include "backends/linux/io/net/one_way_stream.hpp"

#include <netinet/tcp.h>

#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "backends/linux/io/net/socket.hpp"

namespace meseta {

namespace asio = boost::asio;

using boost::system::error_code;

OneWayStream::OneWayStream(Reactor& reactor, Options options)
    : options_(std::move(options)),
      socket_(std::make_shared<Socket>(Socket::Native(reactor.io()), options_.tls)) {}

void OneWayStream::connect() {
  socket_->connect_to_ipv4(options_.ip, options_.port,
                           [self = shared_from_this()](const Result<void>& ready) {
                             if (!ready)
                               return self->end("cannot connect: " + ready.error().message);
                             if (!self->ended_) self->connected();
                           });
  socket_->expires_after(options_.timeout);
}

void OneWayStream::connected() {
  socket_->expires_never();
  if (closing_) socket_->expires_after(options_.timeout);
  error_code ignored;
  socket_->native().set_option(asio::ip::tcp::no_delay(true), ignored);
  socket_->enable_keepalive();
  // The kernel sends no keepalive probes while it has data for the peer, so unacknowledged data
  // needs its own timeout.
  const int unacknowledged_ms_max = 120'000;
  setsockopt(socket_->native().native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT,
             &unacknowledged_ms_max, sizeof unacknowledged_ms_max);
  write_next();
  discard_input();
}

void OneWayStream::write(std::initializer_list<std::string_view> texts) {
  if (closing_ || ended_) return;
  for (const std::string_view text : texts) unsent_ += text;
  if (std::exchange(busy_, true)) return;
  asio::post(socket_->get_executor(), [self = shared_from_this()] { self->write_next(); });
}

void OneWayStream::close() {
  if (ended_ || std::exchange(closing_, true)) return;
  socket_->expires_after(options_.timeout);
  if (!busy_) write_next();
}

void OneWayStream::abort() {
  ended_ = true;
  std::string().swap(unsent_);
  socket_->abort();
}

void OneWayStream::write_next() {
  if (ended_) return;
  busy_ = !unsent_.empty();
  if (!busy_) {
    // Let the peer close first. If the peer sent data to a closed socket, the connection would be
    // reset, and data in transit would be lost.
    if (closing_) options_.tls ? socket_->close() : socket_->end_sending();
    return;
  }
  sending_ = std::exchange(unsent_, {});
  asio::async_write(*socket_, asio::buffer(sending_),
                    [self = shared_from_this()](error_code error, std::size_t bytes) {
                      std::string().swap(self->sending_);
                      if (error) return self->end(self->socket_->reason_of(error));
                      if (!self->ended_) self->options_.sent(bytes);
                      self->write_next();
                    });
}

void OneWayStream::discard_input() {
  socket_->async_read_some(
      asio::buffer(ignored_), [self = shared_from_this()](error_code error, std::size_t) {
        if (!error) return self->discard_input();
        self->end(error == asio::error::eof ? "the peer has closed the connection"
                                            : self->socket_->reason_of(error));
      });
}

void OneWayStream::end(const std::string& why) {
  if (ended_) return;
  abort();
  options_.ended(why);
}

}  // namespace meseta
