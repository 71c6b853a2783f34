// An Address is where clients reach one instance of a service.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "services/task_parts.hpp"

namespace meseta::services {

struct Address {
  std::string task;
  std::uint32_t version = 0;
  std::uint32_t index = 0;
  std::string hostname;
  std::string address;
  std::vector<Port> ports;
  // True if the instance is listed only because its service has no healthy instance. This field is
  // not stored.
  bool unconfirmed = false;

  friend bool operator==(const Address&, const Address&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.version, self.index, self.hostname, self.address, self.ports);
  }
};

// Converts a service name to the form that it has in environment variables. For example, `main-db`
// becomes `MAIN_DB`, as in MAIN_DB_HOST.
[[nodiscard]] std::string as_variable(std::string name);

// Maps the name of each service to the addresses of its instances.
using Addresses = std::map<std::string, std::vector<Address>>;

// A Peer is the one instance of another service whose address an instance was given through the key
// `uses`.
struct Peer {
  std::string service;
  Address at;

  friend bool operator==(const Peer&, const Peer&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.service, self.at);
  }
};

}  // namespace meseta::services
