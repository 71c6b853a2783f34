// A ServiceStatus is what users are told of a service or a job. It has no secrets.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

struct InstanceStatus {
  std::string task;
  std::string state;  // starting, healthy, unhealthy, draining, stopping, unreachable or running.
  std::uint32_t version = 0;
  std::string hostname;
  std::string address;
  std::vector<Port> ports;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.state, self.version, self.hostname, self.address, self.ports);
  }
};

struct ServiceStatus {
  std::string name;
  bool job = false;
  std::string state;  // One word; docs/services/README.md lists them.
  std::uint32_t version = 0;
  std::uint32_t wanted = 0;
  std::uint32_t healthy = 0;
  std::string detail;    // What it waits for, or why it has failed. Can have any bytes.
  bool settled = false;  // See is_settled().
  bool failed = false;   // The latest update or run has failed.
  Time next_run = kTimeMax;
  std::vector<InstanceStatus> instances;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.job, self.state, self.version, self.wanted, self.healthy,
              self.detail, self.settled, self.failed, self.next_run, self.instances);
  }
};

// The scheduler has nothing left to do for it, until something fails or a user makes a change.
[[nodiscard]] bool is_settled(const State& state, const Service& service);
[[nodiscard]] ServiceStatus status_of(const State& state, const Service& service);
// One line, such as `web: updating, version 2, 3/3 healthy; 1 of 3 replaced`.
[[nodiscard]] std::string to_string(const ServiceStatus& status);

}  // namespace meseta::services
