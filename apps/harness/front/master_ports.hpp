// MasterPorts are the ports of the simulated masters. They outlast the servers that listen there.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::harness {

// Binds the socket, and returns its port. A server can listen there, as this socket does not. The
// kernel does not choose this port for another socket.
[[nodiscard]] Result<std::uint16_t> hold_port(const Descriptor& holder, const std::string& ip,
                                              std::uint16_t port);

class MasterPorts {
 public:
  MasterPorts(Reactor::Guest guest, std::string ip)
      : never_run_(std::move(guest)), ip_(std::move(ip)) {}

  // 0: chosen by the kernel. `closes`: it may be without a server.
  [[nodiscard]] Result<void> add(std::uint16_t number, bool closes);
  [[nodiscard]] std::size_t size() const { return ports_.size(); }
  [[nodiscard]] std::uint16_t number(std::size_t index) const { return ports_[index].number; }
  [[nodiscard]] bool is_open(std::size_t index) const { return ports_[index].server != nullptr; }

  // The server listens there from now on, and must live until another one does. Null: clients are
  // refused.
  void give(std::size_t index, HttpServer* server);

 private:
  struct Port {
    Descriptor holder;
    std::uint16_t number = 0;
    HttpServer* server = nullptr;
  };

  Reactor never_run_;
  std::string ip_;
  std::deque<HttpServer> first_servers_;  // A front must know the number of its port.
  std::vector<Port> ports_;
};

}  // namespace meseta::harness
