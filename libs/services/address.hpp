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
  bool unconfirmed = false;  // It is listed only because no instance is healthy. Not stored.

  friend bool operator==(const Address&, const Address&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.version, self.index, self.hostname, self.address, self.ports);
  }
};

// `MAIN_DB` for `main-db`, as in the variable MAIN_DB_HOST.
[[nodiscard]] std::string as_variable(std::string name);

using Addresses = std::map<std::string, std::vector<Address>>;  // By service.

// The instance of another service that an instance uses.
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
