// MasterPorts owns the TCP ports of the simulated masters. The ports outlive the HTTP servers that
// listen on them.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::harness {

// Reserves a port by binding the socket `holder`, and returns the port number. `holder` does not
// listen, so a server can still listen on the port, but the kernel does not assign the port to any
// other socket.
[[nodiscard]] Result<std::uint16_t> hold_port(const Descriptor& holder, const std::string& ip,
                                              std::uint16_t port);

class MasterPorts {
 public:
  MasterPorts(Reactor::Guest guest, std::string ip)
      : idle_reactor_(std::move(guest)), ip_(std::move(ip)) {}

  // Adds a port and starts listening. If `number` is 0, the kernel chooses the port. If `closes` is
  // true, the port stays reserved even while no server listens on it.
  [[nodiscard]] Result<void> add(std::uint16_t number, bool closes);
  [[nodiscard]] std::size_t size() const { return ports_.size(); }
  [[nodiscard]] std::uint16_t number(std::size_t index) const { return ports_[index].number; }
  [[nodiscard]] bool is_open(std::size_t index) const { return ports_[index].server != nullptr; }

  // Makes `server` listen on the port from now on. The server must live until another server takes
  // over. If `server` is null, connections to the port are refused.
  void assign(std::size_t index, HttpServer* server);

 private:
  struct Port {
    Descriptor holder;
    std::uint16_t number = 0;
    HttpServer* server = nullptr;
  };

  Reactor idle_reactor_;
  std::string ip_;
  // Placeholder servers that open the ports, because a LeaderFront needs its port number before it
  // is constructed.
  std::deque<HttpServer> placeholder_servers_;
  std::vector<Port> ports_;
};

}  // namespace meseta::harness
