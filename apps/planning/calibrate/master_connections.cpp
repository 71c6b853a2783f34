#include "planning/calibrate/master_connections.hpp"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "planning/run/stopwatch.hpp"

namespace meseta::planning {

Descriptor connect_to_loopback(std::uint16_t port) {
  Descriptor connection(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (connection.get() < 0) return connection;
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (connect(connection.get(), reinterpret_cast<sockaddr*>(&address), sizeof address) != 0)
    return Descriptor();
  return connection;
}

MasterConnections::MasterConnections(std::uint16_t port, std::function<bool()> interrupted)
    : port_(port), interrupted_(std::move(interrupted)), epoll_(epoll_create1(EPOLL_CLOEXEC)) {}

MasterConnections::Id MasterConnections::open(Reader reader) {
  Id id = connections_.size();
  if (closed_.empty()) {
    connections_.emplace_back();
  } else {
    id = closed_.back();
    closed_.pop_back();
  }
  Connection& wire = connections_[id];
  wire.reader = std::move(reader);
  if (error_) return id;
  wire.socket = connect_to_loopback(port_);
  const int number = wire.socket.get();
  epoll_event event{.events = EPOLLIN, .data = {.u64 = id}};
  if (number < 0 || epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, number, &event) != 0) {
    fail(std::string("cannot connect to the master: ") + std::strerror(errno));
  }
  const int yes = 1;
  setsockopt(number, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
  // Reset the connection on close. Otherwise, thousands of closed connections would keep their
  // ports for a minute.
  const linger reset{.l_onoff = 1, .l_linger = 0};
  setsockopt(number, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
  return id;
}

void MasterConnections::write(Id id, std::string_view bytes) {
  if (connections_[id].unsent.empty()) writing_.push_back(id);
  connections_[id].unsent += bytes;
}

void MasterConnections::close(Id id) {
  connections_[id] = Connection();
  closed_.push_back(id);
}

void MasterConnections::flush() {
  std::erase_if(writing_, [this](Id id) {
    std::string& unsent = connections_[id].unsent;
    if (unsent.empty()) return true;
    const ssize_t sent = send(connections_[id].socket.get(), unsent.data(), unsent.size(),
                              MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent > 0) unsent.erase(0, static_cast<std::size_t>(sent));
    if (sent < 0 && errno != EAGAIN) {
      fail(std::string("cannot send to the master: ") + std::strerror(errno));
    }
    return unsent.empty();
  });
}

void MasterConnections::receive(Connection& wire) {
  std::array<char, 1U << 16U> part;
  const ssize_t size = recv(wire.socket.get(), part.data(), part.size(), MSG_DONTWAIT);
  if (size < 0 && errno == EAGAIN) return;
  if (size <= 0) {
    wire.socket = Descriptor();
    if (!wire.may_end) fail("the master closed a connection");
    return;
  }
  wire.unread.append(part.data(), static_cast<std::size_t>(size));
  std::string_view left = wire.unread;
  while (const std::size_t used = wire.reader(left)) left.remove_prefix(used);
  wire.unread.erase(0, wire.unread.size() - left.size());
}

bool MasterConnections::serve(Duration wait) {
  if (interrupted_ && interrupted_()) fail("interrupted");
  if (error_) return false;
  flush();
  std::array<epoll_event, 256> events;
  const int wait_ms = writing_.empty() ? static_cast<int>(wait / milliseconds(1)) : 1;
  const int ready = epoll_wait(epoll_.get(), events.data(), events.size(), wait_ms);
  for (int i = 0; i < ready; ++i)
    receive(connections_[events[static_cast<std::size_t>(i)].data.u64]);
  return ready > 0;
}

// The timeout applies to the whole wait and does not restart when data arrives, because heartbeats
// arrive even if nothing makes progress.
void MasterConnections::serve_until(const std::string& what, const std::function<bool()>& done) {
  const Stopwatch watch;
  while (!error_ && !(writing_.empty() && done())) {
    serve(milliseconds(100));
    if (watch.elapsed() > minutes(2)) fail("no answer from the master within 2 minutes: " + what);
  }
}

void MasterConnections::fail(const std::string& why) {
  if (!error_) error_ = Refusal{why};
}

}  // namespace meseta::planning
