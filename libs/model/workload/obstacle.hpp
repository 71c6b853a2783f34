// Obstacle is the reason why an agent could not take a task.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace meseta {

enum class Obstacle : std::uint8_t {
  NotOffered,  // Never offered while the task waited.
  TooLarge,    // Too small for the task, even without other tasks.
  WrongModel,
  NoCpus,
  NoMem,
  NoGpuCard,
  NoOther,  // Ports, disk or another resource is missing.
  // The allocator withheld free resources.
  QuotaLimit,      // The task's role may not use more.
  QuotaGuarantee,  // They are kept for other roles.
  MaxOffer,        // The largest offer is smaller than the task.
  HeldBack,        // There was room, but the framework kept it for other tasks.
  RuledOut,  // A taint, a cordon, a constraint or a volume keeps the task from the whole class.
  Rule,      // There was room, but a placement rule forbade it.
};

inline constexpr std::uint32_t kObstacles = 13;

// `not-offered`, `too-large`, `wrong-model`, `no-cpus`, `no-mem`, `no-gpu-card`, `no-other`,
// `quota-limit`, `quota-guarantee`, `max-offer`, `held-back`, `ruled-out`, `rule`.
constexpr std::string_view to_string(Obstacle obstacle) {
  switch (obstacle) {
    case Obstacle::NotOffered:
      return "not-offered";
    case Obstacle::TooLarge:
      return "too-large";
    case Obstacle::WrongModel:
      return "wrong-model";
    case Obstacle::NoCpus:
      return "no-cpus";
    case Obstacle::NoMem:
      return "no-mem";
    case Obstacle::NoGpuCard:
      return "no-gpu-card";
    case Obstacle::NoOther:
      return "no-other";
    case Obstacle::QuotaLimit:
      return "quota-limit";
    case Obstacle::QuotaGuarantee:
      return "quota-guarantee";
    case Obstacle::MaxOffer:
      return "max-offer";
    case Obstacle::HeldBack:
      return "held-back";
    case Obstacle::RuledOut:
      return "ruled-out";
    case Obstacle::Rule:
      return "rule";
  }
  return "?";
}

struct ClassObstacle {
  std::uint32_t agent_class = 0;  // Index in AgentClasses.
  Obstacle why = Obstacle::NotOffered;
  std::uint32_t agents = 0;  // Number of agents with this obstacle, above 0.

  friend bool operator==(const ClassObstacle&, const ClassObstacle&) = default;
};

// Ordered by class, then by obstacle. Empty if there are no agents.
using ClassObstacles = std::vector<ClassObstacle>;

}  // namespace meseta
