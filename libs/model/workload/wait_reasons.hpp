// WaitReasons records why waiting tasks did not fit on the offered agents, by demand and agent
// class.
//
// For each demand, it keeps the most recent obstacle on each agent that was offered while a task of
// the demand waited. A message with offers is recorded only once, and is evaluated for a demand
// only when needed:
//
//     offers  --looked()-->  list of agents, most recently offered first
//                               | when a demand stops waiting or is queried, the
//                               v agents offered since its last update are evaluated
//                            obstacles of one demand
//
// The work for one wait is therefore at most proportional to the number of agents, however many
// other demands are waiting.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/workload/agent_classes.hpp"
#include "model/workload/obstacle.hpp"
#include "model/workload/placer.hpp"

namespace meseta {

class WaitReasons {
 public:
  // `placer` and `classes` must outlive this object.
  WaitReasons(const Placer& placer, const AgentClasses& classes, std::size_t demands)
      : placer_(placer), classes_(classes), notes_(demands) {}

  // Call begin() when the demand gets its first waiting task, and end() when its last waiting task
  // stops waiting.
  void begin(std::uint32_t demand);
  void end(std::uint32_t demand);
  // Records that no waiting task fits into what remains of the placer's offers.
  void looked(Time now);

  // Returns up to `count_max` demands that were waiting at the last looked() or have waited since.
  // The demands that began to wait first come first.
  [[nodiscard]] std::vector<std::uint32_t> waiting(std::size_t count_max) const;
  // Returns true if the demand failed to fit into the offers at the time `since` or later.
  [[nodiscard]] bool failed_since(std::uint32_t demand, Time since) const;
  [[nodiscard]] ClassObstacles obstacles(std::uint32_t demand) const;
  // Returns the same result as obstacles(), but caches it until the demand fails to fit into
  // another offer.
  [[nodiscard]] const ClassObstacles& told(std::uint32_t demand);

 private:
  static constexpr std::uint32_t kNone = UINT32_MAX;

  struct Notes {
    bool waits = false;
    bool listed = false;
    // `next` and `previous` link the demands for which `listed` is true.
    std::uint32_t next = kNone;
    std::uint32_t previous = kNone;
    // The number of messages with offers that have been evaluated for this demand.
    std::uint64_t checks = 0;
    Time failed{INT64_MIN};  // The time of the last message in which the demand did not fit.
    // The most recent Obstacle on each agent, indexed by agent number.
    std::vector<std::uint8_t> on;
    // The number of agents for each combination of class and obstacle.
    std::vector<std::uint32_t> counts;
    std::optional<ClassObstacles> cached;  // The cached result of told(), if it is still valid.
  };
  // What remained of an agent's most recent offer.
  struct Seen {
    // The number of the message that had the offer, or 0 if the agent is not in the list.
    std::uint64_t check = 0;
    std::uint32_t newer = kNone;
    std::uint32_t older = kNone;
    std::uint32_t agent_class = 0;
    Placer::Amounts amounts{};
    Resources left;
  };

  void unlist_ended();
  void remember(std::uint32_t offer);
  void catch_up(std::uint32_t demand, Notes& notes) const;
  void note(Notes& notes, AgentClasses::Agent agent, Obstacle why) const;
  [[nodiscard]] ClassObstacles summary(std::uint32_t demand, const Notes& notes) const;

  const Placer& placer_;
  const AgentClasses& classes_;
  std::vector<Notes> notes_;  // The recorded obstacles of each demand.
  std::uint32_t first_ = kNone;
  std::uint32_t last_ = kNone;
  // The demands to remove from the linked list at the next looked(), unless they are waiting again.
  std::vector<std::uint32_t> ended_;
  // The remainder of each agent's most recent offer, indexed by agent number.
  std::vector<Seen> seen_;
  std::uint32_t newest_ = kNone;
  std::uint64_t checks_ = 0;
  Time last_check_{INT64_MIN};
};

}  // namespace meseta
