// Builders of services that are valid by default, and of their instances.
#pragma once

#include <gtest/gtest.h>

#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

inline ServiceSpec spec_of(const std::string& name, std::uint32_t instances,
                           const std::string& command = "one") {
  return {name, {.command = command, .resources = "cpus:1"}, {.instances = instances}};
}

// The answer, or the refusal.
inline std::string answer_to(const Change& change, State& state) {
  const auto done = make_change(change, state);
  return done ? *done : "refused: " + done.error().message;
}

inline std::string bring_up(State& state, std::vector<ServiceSpec> specs) {
  return answer_to({.stack = {.services = std::move(specs)}}, state);
}

// A healthy, proven instance.
inline Instance& add_instance(Service& service, std::uint32_t version,
                              const std::string& hostname = "a") {
  service.instances.push_back({.task = task_name(service.name, service.instances.size() + 1),
                               .version = version,
                               .hostname = hostname,
                               .phase = Instance::Phase::Running,
                               .healthy = true,
                               .proven = true,
                               .confirmed = true});
  return service.instances.back();
}

// Version 1 is Done.
inline Service& ready_service(State& state, const ServiceSpec& spec) {
  bring_up(state, {spec});
  Service& service = *state.find(spec.name);
  for (std::uint32_t i = 0; i < spec.terms.instances; ++i) add_instance(service, 1);
  service.stage = Service::Stage::Done;
  service.stable = service.target;
  return service;
}

}  // namespace meseta::services
