// An UnfitCount describes a rule or a lack of resources that keeps a task off some agents, and
// counts those agents.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planning/moves/arrangement.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

struct UnfitCount {
  std::string rule;  // The obstacle's short name, such as `taint` or `no-cpus`.
  // A description for users, such as `taint gpu=true:NoSchedule` or `too few cpus`.
  std::string text;
  std::uint64_t agents = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("rule", self.rule);
    v("text", self.text);
    v("agents", self.agents);
  }
};

// Returns the obstacles that keep `shape` off the open agents, with the most common obstacle first.
// Each agent is counted only for its first obstacle, and rules are checked before resources. If
// `only` is given, only that agent is counted.
[[nodiscard]] std::vector<UnfitCount> count_unfit(const Arrangement& cluster, std::uint32_t shape,
                                                  std::uint32_t only = kNowhere);

// Computes the same result as count_unfit(), but is faster for many shapes. The cluster must not
// change while the counter is in use.
class UnfitCounter {
 public:
  explicit UnfitCounter(const Arrangement& cluster) : cluster_(cluster) {}

  [[nodiscard]] std::vector<UnfitCount> count(std::uint32_t shape);

 private:
  struct Filtered {
    // The obstacles that do not depend on other tasks, and so never change.
    std::vector<UnfitCount> unfit_reasons;
    std::vector<std::uint32_t> agents;  // The open agents that have no such permanent obstacle.
  };

  const Arrangement& cluster_;
  std::map<std::uint32_t, Filtered> filters_;
};

// Summarizes the obstacles in one short name. The name is the obstacle of the agents that come
// closest to admitting the task, or the resource that all agents lack.
[[nodiscard]] std::string_view reason_of(Arrangement& cluster, std::uint32_t shape,
                                         const std::vector<UnfitCount>& reasons);

// Returns a phrase for the name of a limit, such as `the quota limit of the role` for
// `quota-limit`.
[[nodiscard]] std::string limit_in_words(const std::string& limit);
// Formats the obstacles as in `taint gpu=true:NoSchedule (3 agents), too few cpus (1 agent)`.
[[nodiscard]] std::string unfit_text(const std::vector<UnfitCount>& reasons);
void write_unfit_reasons(JsonWriter& json, const std::vector<UnfitCount>& reasons);

}  // namespace meseta::planning
