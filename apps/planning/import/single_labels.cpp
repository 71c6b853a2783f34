#include "planning/import/single_labels.hpp"

#include <algorithm>
#include <string_view>
#include <unordered_set>

#include "planning/import/agent_conditions.hpp"
#include "planning/import/renamed_properties.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

// Returns the keys of the labels that differ from agent to agent. Each key maps to true if the
// label's values are not simply the agents' names. `asked` holds the keys that rules use.
std::map<std::string, bool> single_labels_of(const std::vector<SnapshotAgent>& agents,
                                             const std::set<std::string>& asked) {
  constexpr std::size_t kValuesKept = 16;
  struct Use {
    std::size_t agents = 0;
    std::unordered_set<std::string_view> values;
    bool is_name = true;
  };
  std::map<std::string, Use> uses;
  for (const SnapshotAgent& agent : agents) {
    for (const auto& [key, value] : agent.terms.labels) {
      const std::string& meant = value == placement::kOwnName ? agent.name : value;
      Use& use = uses[key];
      ++use.agents;
      use.values.insert(meant);
      use.is_name = use.is_name && meant == agent.name;
    }
  }
  std::map<std::string, bool> found;
  for (const auto& [key, use] : uses) {
    const bool single = use.is_name || key == "kubernetes.io/hostname" ||
                        use.values.size() > std::max(kValuesKept, use.agents / 2);
    if (single && (use.values.size() == use.agents || !asked.contains(key)))
      found[key] = !use.is_name;
  }
  return found;
}

}  // namespace

void unify_single_labels(ClusterSnapshot& snapshot) {
  const std::set<std::string> asked = properties_in(snapshot.rules);
  const std::map<std::string, bool> single = single_labels_of(snapshot.agents, asked);
  std::vector<std::string> replaced;
  for (const auto& [key, differs] : single) {
    if (!differs) continue;
    replaced.push_back(key);
    snapshot.add_remark("labels that differ on most agents have the agent's name as their value",
                        key);
  }
  const auto before = replaced.empty() ? std::vector<SnapshotAgent>() : snapshot.agents;
  for (SnapshotAgent& agent : snapshot.agents) {
    for (auto& [key, value] : agent.terms.labels) {
      if (!single.contains(key)) continue;
      value = placement::kOwnName;
      agent.attributes.erase(key);
    }
    if (!replaced.empty())
      agent.terms.labels.push_back({kReplacedLabels, join_texts(replaced, ",")});
  }
  if (replaced.empty()) return;
  std::map<std::string, std::string> same;
  for (const std::string& name : asked) same[name] = name;
  follow_renamed_properties(snapshot, before, same, false);
}

}  // namespace meseta::planning
