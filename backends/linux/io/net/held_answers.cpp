#include "backends/linux/io/net/held_answers.hpp"

#include <boost/asio/write.hpp>
#include <string_view>
#include <utility>

#include "backends/linux/io/net/socket.hpp"
#include "engine/base/check.hpp"

namespace meseta {

void HeldAnswers::send(Done done) {
  CHECK(size() > 0);
  if (sending_ > 0) {
    // Set the deadline of the pending write again, because a read may have removed it.
    socket_.expires_after(timeout_);
    return waiting_.lock()->push_back(std::move(done));
  }
  const auto waiting = std::make_shared<Waiting>();
  waiting->push_back(std::move(done));
  waiting_ = waiting;
  write(waiting);
}

void HeldAnswers::write(const std::shared_ptr<Waiting>& waiting) {
  constexpr std::string_view kAccepted =
      "HTTP/1.1 202 Accepted\r\nX-Content-Type-Options: nosniff\r\nContent-Length: 0\r\n\r\n";
  sending_ = std::exchange(held_, 0);
  text_.reserve(sending_ * kAccepted.size());
  for (std::size_t i = 0; i < sending_; ++i) text_ += kAccepted;
  socket_.expires_after(timeout_);
  boost::asio::async_write(
      socket_, boost::asio::buffer(text_),
      [this, waiting](boost::system::error_code error, std::size_t) { written(waiting, !error); });
}

void HeldAnswers::written(const std::shared_ptr<Waiting>& waiting, bool sent) {
  sending_ = 0;
  std::string().swap(text_);
  if (sent && held_ > 0) return write(waiting);
  held_ = 0;
  socket_.expires_never();
  for (const Done& done : *waiting) done(sent);
}

}  // namespace meseta
