// ClusterSurvey collects from the master's tables what namespaces need and the scheduler API does
// not provide: the list of agents, and the frameworks and volumes that appear to belong to
// namespaces.
//
// It reads the tables only after the master's counters have changed, and reports only differences.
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
  // `master` must be the leader whenever a member function is called.
  explicit ClusterSurvey(const Master& master) : master_(master) {}

  // Returns true if agents have registered since the last call, and the cluster may now have
  // frameworks or volumes that a namespace has left behind.
  [[nodiscard]] bool may_have_leftovers();
  // Returns what has changed since the last call. `writes` is the number of times that the master
  // has written records to the registry.
  [[nodiscard]] ClusterUpdate take_update(std::uint64_t writes);
  // Adds what the master knows about the namespace to `order`. `framework_id` is the id of the
  // namespace's framework, or empty if it has none.
  void fill_order(NamespaceOrder& order, const std::string& framework_id) const;

 private:
  struct Agent {
    AgentId id;
    SessionId session;
    bool offered = false;
  };

  [[nodiscard]] std::vector<FrameworkId> marked_frameworks() const;
  [[nodiscard]] std::vector<SeenVolume> volumes() const;
  void add_agents(ClusterUpdate& update);
  void add_absent_agents(ClusterUpdate& update);
  void add_tasks(const AgentRecord& agent, ClusterUpdate& update) const;

  const Master& master_;
  std::uint64_t joins_ = 0;
  std::array<std::uint64_t, 5> counters_{};
  bool counters_changed_ =
      true;  // True if the counters had changed at the previous call of take_update().
  std::vector<Agent> agents_;  // The connected agents, ordered by id.
  std::vector<AgentId> absent_;
  std::vector<FrameworkId> marked_;
  // The frameworks of namespaces, each with a flag that is true if the framework has tasks.
  std::vector<std::pair<FrameworkId, bool>> busy_;
  std::vector<SeenVolume> volumes_;
};

}  // namespace meseta
