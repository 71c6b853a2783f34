// WaitReasons is why agents did not take the waiting tasks, by demand and class of agents.
//
// Each demand has the last obstacle on each agent that was offered while a task of it waited. A
// message with offers is noted once, and not for each demand:
//
//     offers  --looked()-->  agents, the latest offer first
//                               | those that are new to the demand, when
//                               v it stops waiting or is asked about
//                            obstacles of one demand
//
// So the cost of a wait is at most the number of agents, however many other demands wait.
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
  // `placer` and `classes` must outlive this.
  WaitReasons(const Placer& placer, const AgentClasses& classes, std::size_t demands)
      : placer_(placer), classes_(classes), notes_(demands) {}

  // Its first task begins to wait; its last one has stopped waiting.
  void begin(std::uint32_t demand);
  void end(std::uint32_t demand);
  // No waiting task has a place in what is left of the placer's offers.
  void looked(Time now);

  // At most so many of the demands that waited then or have since, those that began first.
  [[nodiscard]] std::vector<std::uint32_t> waiting(std::size_t count_max) const;
  // Whether the demand has been without a place at this time or later.
  [[nodiscard]] bool failed_since(std::uint32_t demand, Time since) const;
  [[nodiscard]] ClassObstacles obstacles(std::uint32_t demand) const;
  // The same, remembered until another offer has no place for the demand.
  [[nodiscard]] const ClassObstacles& told(std::uint32_t demand);

 private:
  static constexpr std::uint32_t kNone = UINT32_MAX;

  struct Notes {
    bool waits = false;
    bool listed = false;
    std::uint32_t next = kNone;  // Links the listed demands.
    std::uint32_t previous = kNone;
    std::uint64_t looks = 0;             // As many messages have been considered.
    Time failed{INT64_MIN};              // The time of the last one without a place.
    std::vector<std::uint8_t> on;        // Last Obstacle, by agent.
    std::vector<std::uint32_t> counts;   // Number of agents, by class and obstacle.
    std::optional<ClassObstacles> told;  // If it still holds.
  };
  // What was left of the last offer of an agent.
  struct Seen {
    std::uint64_t look = 0;  // Number of the message. 0: not in the list.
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
  std::vector<Notes> notes_;  // By demand.
  std::uint32_t first_ = kNone;
  std::uint32_t last_ = kNone;
  std::vector<std::uint32_t> ended_;  // Listed demands that may not wait any more.
  std::vector<Seen> seen_;            // By agent.
  std::uint32_t newest_ = kNone;
  std::uint64_t looks_ = 0;
  Time looked_{INT64_MIN};
};

}  // namespace meseta
