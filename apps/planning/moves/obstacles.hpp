// An ObstacleCount is a rule or a lack that keeps a task from some agents, and their number.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planning/moves/arrangement.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

struct ObstacleCount {
  std::string rule;  // `taint`, `no-cpus` and so on.
  std::string text;  // `taint gpu=true:NoSchedule`, `too few cpus`
  std::uint64_t agents = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("rule", self.rule);
    v("text", self.text);
    v("agents", self.agents);
  }
};

// Each open agent counts for its first obstacle, and rules come before resources. The obstacle with
// the most agents is first. With `only`, no other agent counts.
[[nodiscard]] std::vector<ObstacleCount> obstacles_to(const Arrangement& cluster,
                                                      std::uint32_t shape,
                                                      std::uint32_t only = kNowhere);

// The same for many shapes. The cluster must not change.
class ObstacleCounter {
 public:
  explicit ObstacleCounter(const Arrangement& cluster) : cluster_(cluster) {}

  [[nodiscard]] std::vector<ObstacleCount> count(std::uint32_t shape);

 private:
  struct Filtered {
    std::vector<ObstacleCount> obstacles;  // That never change.
    std::vector<std::uint32_t> agents;     // Without such an obstacle.
  };

  const Arrangement& cluster_;
  std::map<std::uint32_t, Filtered> filters_;
};

// One word for them: the rule that stops the agents that come nearest, or what all agents lack.
[[nodiscard]] std::string_view reason_of(Arrangement& cluster, std::uint32_t shape,
                                         const std::vector<ObstacleCount>& obstacles);

// `the quota limit of the role` for `quota-limit`, and so on.
[[nodiscard]] std::string limit_in_words(const std::string& limit);
// `taint gpu=true:NoSchedule (3 agents), too few cpus (1 agent)`
[[nodiscard]] std::string obstacles_text(const std::vector<ObstacleCount>& obstacles);
void write_obstacles(JsonWriter& json, const std::vector<ObstacleCount>& obstacles);

}  // namespace meseta::planning
