// ConservationChecker checks that no task and no resource appears or disappears in the counts of
// frameworks and masters:
//
//   1. submitted = pending + withdrawn + running + finished + failed + killed + lost + error. This
//      holds for each framework and for the sum of all frameworks.
//   2. No framework counts more finished or failed tasks than really finished or failed on agents.
//   3. The resources that the leader counts as allocated equal those of its live tasks.
//   4. The leader's live tasks use no more resources than its agents have.
//
// A framework may count fewer ended tasks than there really were, because updates are lost together
// with their agent. Each kind of violation is reported only once for each node.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/base/lookup.hpp"

namespace meseta {

class ConservationChecker final : public Checker {
 public:
  void ended(const Run& run, TaskState state, Time now) override;
  void look(const Sight& sight) override;

 private:
  // The numbers of tasks that have really finished and failed on the agents.
  struct EndCounts {
    std::uint64_t finished = 0;
    std::uint64_t failed = 0;
  };
  enum class Law : std::uint8_t { Sum, Finished, Failed, Allocated, Total };

  void check(const Census::Counts& counts, const EndCounts& ran, Time now, NodeId node);
  void check_leader(const Sight::Leader& leader, Time now);
  void report_once(Law law, Time now, NodeId node, const std::string& what);

  EndCounts ends_;
  std::vector<EndCounts> framework_ends_;
  Lookup<FrameworkId, std::uint32_t> slots_;
  std::set<std::pair<Law, NodeId>> reported_;
};

}  // namespace meseta
