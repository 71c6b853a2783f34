// RolePorts counts the ports that each role uses, is offered, and has reserved.
//
// The allocator sums only scalar resources by role, so a page counts the ports agent by agent.
#pragma once

#include <cstdint>
#include <map>

#include "engine/master/master.hpp"

namespace meseta {

class RolePorts {
 public:
  struct Counts {
    std::int64_t allocated = 0;
    std::int64_t offered = 0;
    std::int64_t reserved = 0;
    // The number of ports that are allocated, or reserved but not allocated. Unlike the other
    // counts, this one includes the role's descendants.
    std::int64_t consumed = 0;
  };

  void add(const Master& master, const AgentRecord& agent);
  [[nodiscard]] Counts of(const Text& role) const;

 private:
  void allocate(const Text& role, const Resources& resources);
  void consume(std::string_view role, std::int64_t ports);

  std::map<Text, Counts> roles_;
};

}  // namespace meseta
