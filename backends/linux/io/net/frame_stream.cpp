#include "backends/linux/io/net/frame_stream.hpp"

#include <netdb.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <array>
#include <boost/asio/post.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/client_connection.hpp"

namespace meseta {

namespace asio = boost::asio;

using boost::system::error_code;

namespace {

constexpr std::size_t kSizeBytes = 4;
constexpr std::size_t kFramePartBytes = 1U << 20U;
constexpr std::size_t kKeptBufferBytes = 1U << 10U;
constexpr AnswerLimits kUpgradeLimits{.head_bytes_max = 4'096};

// Makes the kernel probe a silent peer, and close the connection if sent data is not acknowledged.
void set_keepalive(int socket) {
  const auto set = [&](int level, int name, int value) {
    setsockopt(socket, level, name, &value, sizeof value);
  };
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, 15);
  set(IPPROTO_TCP, TCP_KEEPINTVL, 5);
  set(IPPROTO_TCP, TCP_KEEPCNT, 3);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, static_cast<int>(FrameStream::kSilenceMax / milliseconds(1)));
  set(IPPROTO_TCP, TCP_NODELAY, 1);
}

// Clears `buffer`, and frees its memory if it is large. This matters on a master, which has a
// session for each agent, and each session begins with a large frame.
void clear_buffer(std::string& buffer) {
  buffer.clear();
  if (buffer.capacity() > kKeptBufferBytes) buffer.shrink_to_fit();
}

class FrameSocket final : public FrameStream, public std::enable_shared_from_this<FrameSocket> {
 public:
  explicit FrameSocket(std::shared_ptr<Socket> socket) : socket_(std::move(socket)) {
    set_keepalive(socket_->native().native_handle());
  }

  void start(Callbacks callbacks) override {
    callbacks_ = std::move(callbacks);
    read(Reader(this, [self = shared_from_this()](FrameSocket*) { self->callbacks_ = {}; }));
  }

  void write(std::string_view frame) override {
    if (closing_) return;
    if (frame.size() > kFrameMax) return drop("cannot send a frame of", frame.size(), kFrameMax);
    if (unsent_.size() > kUnsentMax)
      return drop("the peer has not read", unsent_.size(), kUnsentMax);
    const auto size = static_cast<std::uint32_t>(frame.size());
    for (unsigned shift = 0; shift < 32; shift += 8) unsent_ += static_cast<char>(size >> shift);
    unsent_ += frame;
    write_more();
  }

  void close() override {
    callbacks_ = {};
    closing_ = true;
    write_more();
  }

  [[nodiscard]] std::size_t unsent() const override { return unsent_.size() + sending_.size(); }

  [[nodiscard]] std::string peer() const override {
    error_code unknown;
    const auto peer = socket_->native().remote_endpoint(unknown);
    std::array<char, NI_MAXHOST> ip{};
    getnameinfo(peer.data(), static_cast<socklen_t>(peer.size()), ip.data(), ip.size(), nullptr, 0,
                NI_NUMERICHOST);
    return ip.data();
  }

 private:
  // The pointer that the pending read holds. Destroying its last copy releases the callbacks. This
  // is needed because the callbacks may own the stream, and a reactor that is destroyed drops the
  // read without calling its handler.
  using Reader = std::shared_ptr<FrameSocket>;

  void drop(const std::string& what, std::size_t bytes, std::size_t bytes_max) {
    if (callbacks_.dropped) {
      callbacks_.dropped(what + " " + std::to_string(bytes) + " bytes; expected at most " +
                         std::to_string(bytes_max));
    }
    end();
  }

  void read(const Reader& self) {
    asio::async_read(*socket_, asio::buffer(size_), [self](error_code error, std::size_t) {
      if (error) return self->end();
      self->read_frame(self);
    });
  }

  void read_frame(const Reader& self) {
    std::size_t size = 0;
    for (std::size_t i = 0; i < kSizeBytes; ++i) size |= std::size_t{size_[i]} << (8 * i);
    if (size > kFrameMax) return drop("received a frame of", size, kFrameMax);
    read_part(self, size);
  }

  // Reads a frame of `size` bytes in parts, so that memory is allocated only as the bytes arrive,
  // and not for the whole size that the peer announces.
  void read_part(const Reader& self, std::size_t size) {
    const std::size_t done = frame_.size();
    frame_.resize(std::min(size, done + kFramePartBytes));
    asio::async_read(*socket_, asio::buffer(frame_) + done,
                     [self, size](error_code error, std::size_t) {
                       if (error) return self->end();
                       if (self->frame_.size() < size) return self->read_part(self, size);
                       if (self->callbacks_.received) self->callbacks_.received(self->frame_);
                       clear_buffer(self->frame_);
                       self->read(self);
                     });
  }

  void write_more() {
    if (!sending_.empty()) return;
    if (unsent_.empty()) {
      if (closing_) end();
      return;
    }
    std::swap(sending_, unsent_);
    asio::async_write(*socket_, asio::buffer(sending_),
                      [self = shared_from_this()](error_code error, std::size_t) {
                        clear_buffer(self->sending_);
                        if (error) return self->end();
                        self->write_more();
                      });
  }

  void end() {
    closing_ = true;
    socket_->close();
    const Callbacks callbacks = std::exchange(callbacks_, {});
    if (callbacks.closed) asio::post(socket_->get_executor(), callbacks.closed);
  }

  std::shared_ptr<Socket> socket_;
  Callbacks callbacks_;
  std::array<unsigned char, kSizeBytes> size_{};
  std::string frame_;
  std::string unsent_;
  std::string sending_;
  bool closing_ = false;
};

// Reports a refused upgrade to `dialed`, with the first line of the response body as the error. One
// read is enough, because that line is short.
void report_refusal(const std::shared_ptr<ClientConnection>& connection, const Dialed& dialed) {
  connection->read_body(1, [=](const Result<void>&) {
    connection->socket()->close();
    const std::string& body = connection->body();
    const std::string reason =
        body.substr(0, std::min(body.find('\n'), std::size_t{kUpgradeLimits.head_bytes_max}));
    const std::string target = connection->redirection().value_or("");
    const std::string leader = target.substr(0, target.find('/'));
    dialed(refuse(reason.empty() ? connection->status_line() : reason),
           is_address(leader) ? leader : "", connection->head().status);
  });
}

}  // namespace

std::shared_ptr<FrameStream> make_frame_stream(std::shared_ptr<Socket> socket) {
  return std::make_shared<FrameSocket>(std::move(socket));
}

std::function<void()> dial(Reactor& reactor, const std::string& address, const Caller& caller,
                           const std::string& path, Dialed dialed,
                           const std::shared_ptr<ClientConnection>& open) {
  const auto connection =
      open ? open : std::make_shared<ClientConnection>(reactor.io(), caller, kUpgradeLimits);
  const auto wanted = std::make_shared<bool>(true);
  const Dialed notify = [wanted, dialed = std::move(dialed)](
                            auto stream, const std::string& redirect, unsigned status) {
    if (*wanted) dialed(std::move(stream), redirect, status);
  };
  const auto answered = [connection, notify](const Result<void>& head) {
    if (!head) {
      connection->socket()->close();
      return notify(std::unexpected(head.error()), {}, 0);
    }
    if (connection->head().status != 101) return report_refusal(connection, notify);
    // No frame can be left in the HTTP read buffer, because the server sends nothing after the
    // response head until it has received a frame.
    connection->socket()->expires_never();
    notify(make_frame_stream(connection->socket()), {}, 0);
  };
  const auto connected = [=](const Result<void>& ready) {
    if (!*wanted) return connection->socket()->abort();
    if (!ready) return answered(ready);
    const HttpHeaders upgrade{{"Connection", "Upgrade"}, {"Upgrade", "meseta"}};
    connection->ask(host_header(address), {.method = "GET", .path = path, .headers = upgrade},
                    answered);
  };
  if (open) {
    open->socket()->expires_after(FrameStream::kSilenceMax);
    connected({});
  } else {
    connection->socket()->connect(address, connected);
  }
  return [wanted, socket = connection->socket()] {
    *wanted = false;
    socket->abort();
  };
}

}  // namespace meseta
