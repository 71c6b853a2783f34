// CostLedger computes what the agents of a run cost, and divides that cost among the roles.
//
// At each moment, a role pays for its dominant share of an agent: the largest fraction of the
// agent's CPUs, memory or GPUs that the role's tasks hold. If the shares of all roles add up to
// more than 100 %, they are scaled down proportionally. For example:
//
//     web     CPUs 75 %  memory 10 %     pays 75 / 125
//     cache   CPUs 10 %  memory 50 %     pays 50 / 125
//
// The cost that no role pays is reported as idle. An agent costs the same while it is down.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/event/info.hpp"
#include "model/results/summary.hpp"
#include "model/results/usage.hpp"
#include "model/scenario/scenario.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

[[nodiscard]] bool has_prices(const Scenario& scenario);
// Returns the cost figures that are known before the run, which are all figures except the totals.
// The roles are sorted by name.
[[nodiscard]] Money money_before_run(const Scenario& scenario);

class CostLedger {
 public:
  // The scenario must have prices. `census` must outlive this object.
  CostLedger(const Scenario& scenario, const Census& census);

  // Records that a task takes or releases resources on an agent. `sign` is 1 when the task is
  // launched, and -1 when it releases its resources. `now` is measured from the start of the run.
  void record_use(std::uint32_t agent, FrameworkId framework, const TaskInfo& task, int sign,
                  Duration now);
  [[nodiscard]] Money close(Duration end);

 private:
  struct Class {
    Usage::Amounts capacity{};
    std::int64_t price = 0;
    // For each role, its share of this class's agents summed over time, in units of kPartsOfAgent
    // per agent multiplied by nanoseconds.
    std::map<std::size_t, Int128> used = {};
  };
  struct Holder {
    std::size_t role = 0;
    Usage::Amounts held{};
    std::int64_t part = 0;
  };
  struct Host {
    std::size_t of_class = 0;
    Duration since = {};
    std::vector<Holder> holders = {};
  };

  [[nodiscard]] std::size_t role_of(FrameworkId framework, const TaskInfo& task) const;
  void accrue(Host& host, Duration now);

  const Census& census_;
  Money money_;
  Duration end_;
  std::map<std::string, std::size_t, std::less<>> roles_;
  std::vector<std::size_t> framework_roles_;
  std::vector<Class> classes_;
  std::vector<Host> hosts_;
};

}  // namespace meseta::planning
