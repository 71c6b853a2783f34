// MachineIndex finds the entry in a list of machines that matches an agent.
//
// A machine matches if its hostname and ip equal the agent's. An empty hostname or ip of a machine
// matches any value. Hostnames are compared without regard to case, and those in the list must be
// in lower case.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/base/text.hpp"
#include "engine/event/info.hpp"
#include "engine/event/maintenance.hpp"

namespace meseta {

// Returns `text` with the ASCII letters A to Z converted to lower case. Other bytes are unchanged.
[[nodiscard]] Text lower_case(std::string_view text);

class MachineIndex {
 public:
  void add(const Machine& machine, std::uint32_t place);

  // Returns the lowest `place` among the added machines that match the agent, or nullopt if none
  // matches.
  [[nodiscard]] std::optional<std::uint32_t> find(const AgentInfo& agent) const;

 private:
  struct Entry {
    Text ip;
    std::uint32_t place;
  };

  Lookup<Text, std::vector<Entry>> by_hostname_;
  // The `place` of each machine that has no hostname, by its ip.
  Lookup<Text, std::uint32_t> by_ip_;
};

}  // namespace meseta
