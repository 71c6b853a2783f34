#include "backends/linux/io/reactor/pipe.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/write.hpp>
#include <utility>

namespace meseta {

// The state of a Pipe. It is shared with the pending operation, which can outlive the Pipe.
struct Pipe::End {
  explicit End(boost::asio::io_context& io) : descriptor(io) {}

  boost::asio::posix::stream_descriptor descriptor;
  std::string buffer;
};

Pipe::Pipe(Reactor& reactor, Descriptor end) : end_(std::make_shared<End>(reactor.io())) {
  boost::system::error_code error;  // If assign() fails, every later operation fails.
  end_->descriptor.assign(end.get(), error);
  if (!error) static_cast<void>(end.release());
}

Pipe::~Pipe() {
  boost::system::error_code ignored;
  end_->descriptor.close(ignored);
}

void Pipe::read(std::function<void(std::optional<std::string>)> done) {
  constexpr std::size_t kPartMax = 64U << 10U;
  end_->buffer.resize(kPartMax);
  end_->descriptor.async_read_some(
      boost::asio::buffer(end_->buffer),
      [end = end_, done = std::move(done)](boost::system::error_code error, std::size_t size) {
        done(error ? std::nullopt : std::optional(end->buffer.substr(0, size)));
      });
}

void Pipe::write(std::string data, std::function<void()> done) {
  end_->buffer = std::move(data);
  boost::asio::async_write(
      end_->descriptor, boost::asio::buffer(end_->buffer),
      [end = end_, done = std::move(done)](boost::system::error_code, std::size_t) { done(); });
}

}  // namespace meseta
