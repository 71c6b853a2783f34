// Obstacle is the reason why an agent could not take a task.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace meseta {

enum class Obstacle : std::uint8_t {
  NotOffered,  // The agent was never offered while the task waited.
  TooLarge,    // The task is too large for the agent, even if the agent is empty.
  WrongModel,
  NoCpus,
  NoMem,
  NoGpuCard,
  NoOther,  // The agent lacks ports, disk or another resource.
  // For the next three reasons, the resources were free, but the allocator withheld them.
  QuotaLimit,      // The task's role has reached its quota limit.
  QuotaGuarantee,  // The resources are kept free for the guarantees of other roles.
  MaxOffer,        // The task is larger than the maximum size of an offer.
  HeldBack,        // The task would fit, but the framework kept the resources for other tasks.
  // A taint, a cordon, a constraint or a volume excludes the task from all agents of the class.
  RuledOut,
  Rule,  // The task would fit, but a placement rule forbade it.
};

inline constexpr std::uint32_t kObstacles = 13;

// Returns the obstacle's name as reports show it, such as `not-offered` or `no-cpus`.
constexpr std::string_view to_string(Obstacle wait_reason) {
  switch (wait_reason) {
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
  std::uint32_t agent_class = 0;  // The index of the class in AgentClasses.
  Obstacle why = Obstacle::NotOffered;
  // The number of agents in the class that have this obstacle. It is always above 0.
  std::uint32_t agents = 0;

  friend bool operator==(const ClassObstacle&, const ClassObstacle&) = default;
};

// The obstacles for one task, ordered by agent class and then by obstacle. Empty if there are no
// agents.
using ClassObstacles = std::vector<ClassObstacle>;

}  // namespace meseta
