#include "backends/linux/io/net/chunked_stream.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <charconv>
#include <string_view>

#include "backends/linux/io/net/socket.hpp"

namespace meseta {

namespace asio = boost::asio;

using boost::system::error_code;

void ChunkedStream::start() {
  socket_->expires_never();
  send();
  await_disconnect();
}

void ChunkedStream::write(std::string text) {
  if (closing_ || text.empty()) return;
  std::array<char, 2 * sizeof(std::size_t)> size{};
  unsent_.append(size.data(), std::to_chars(size.begin(), size.end(), text.size(), 16).ptr);
  unsent_.append("\r\n").append(text).append("\r\n");
  if (unsent_.size() > unsent_max_ + extra_unsent_) {
    overflowed_();
    return abort();
  }
  if (std::exchange(writing_, true)) return;
  asio::post(socket_->get_executor(), [self = shared_from_this()] { self->write_next(); });
}

void ChunkedStream::when_sent(std::function<void()> sent) {
  sent_.push_back(std::move(sent));
  if (!writing_ || closing_) notify_sent();
}

void ChunkedStream::close() {
  if (std::exchange(closing_, true)) return;
  if (!writing_) write_next();
}

void ChunkedStream::abort() {
  closing_ = true;
  socket_->close();
  notify_sent();
  if (closed_) asio::post(socket_->get_executor(), std::exchange(closed_, nullptr));
}

void ChunkedStream::write_next() {
  static constexpr std::string_view kLastChunk = "0\r\n\r\n";
  if (!unsent_.empty()) {
    writing_ = true;
    sending_ = std::exchange(unsent_, {});
    send();
  } else if (closing_) {
    writing_ = true;
    asio::async_write(*socket_, asio::buffer(kLastChunk),
                      [self = shared_from_this()](error_code, std::size_t) { self->abort(); });
  }
}

void ChunkedStream::send() {
  asio::async_write(*socket_, asio::buffer(sending_),
                    [self = shared_from_this()](error_code error, std::size_t) {
                      std::string().swap(self->sending_);
                      self->writing_ = false;
                      if (error) return self->abort();
                      if (self->unsent_.empty()) self->notify_sent();
                      self->write_next();
                    });
}

void ChunkedStream::notify_sent() {
  for (auto& sent : std::exchange(sent_, {})) asio::post(socket_->get_executor(), std::move(sent));
}

// Ignores what the client sends, until it disconnects.
void ChunkedStream::await_disconnect() {
  socket_->async_read_some(asio::buffer(ignored_),
                           [self = shared_from_this()](error_code error, std::size_t) {
                             if (error) return self->abort();
                             self->await_disconnect();
                           });
}

}  // namespace meseta
