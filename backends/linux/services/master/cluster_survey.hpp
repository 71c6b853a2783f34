// ClusterSurvey is how namespaces learn what no framework is told: which agents there are, and
// which frameworks and volumes look like theirs.
//
// It reads the master's tables only after its counters have moved, and reports only differences.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <vector>

#include "backends/linux/services/master/thread_messages.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class ClusterSurvey {
 public:
  // It must lead whenever a function is called.
  explicit ClusterSurvey(const Master& master) : master_(master) {}

  // Whether agents that have joined since the last call may have brought what a namespace has left.
  [[nodiscard]] bool finds_remains();
  // `writes` counts those of the master's records.
  [[nodiscard]] ClusterNews news(std::uint64_t writes);
  // `framework_id`: that of the namespace, or empty.
  void complete(NamespaceOrder& order, const std::string& framework_id) const;

 private:
  struct Agent {
    AgentId id;
    SessionId session;
    bool offered = false;
  };

  [[nodiscard]] std::vector<FrameworkId> marked_frameworks() const;
  [[nodiscard]] std::vector<SeenVolume> volumes() const;
  void add_agents(ClusterNews& news);
  void add_absent_agents(ClusterNews& news);
  void add_tasks(const AgentRecord& agent, ClusterNews& news) const;

  const Master& master_;
  std::uint64_t joins_ = 0;
  std::array<std::uint64_t, 5> counters_{};
  bool moved_ = true;          // At the last call.
  std::vector<Agent> agents_;  // The connected ones, ordered by id.
  std::vector<AgentId> absent_;
  std::vector<FrameworkId> marked_;
  std::vector<std::pair<FrameworkId, bool>> busy_;  // Whether each of those has tasks.
  std::vector<SeenVolume> volumes_;
};

}  // namespace meseta
