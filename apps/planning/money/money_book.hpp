// MoneyBook is what the agents of a run cost, and which role pays for it.
//
// At each moment, a role pays the largest of the parts of an agent's CPUs, memory and GPUs that its
// tasks hold there. If these parts of all roles are more than the whole, they shrink in proportion.
//
//     web     CPUs 75 %  memory 10 %     pays 75 / 125
//     cache   CPUs 10 %  memory 50 %     pays 50 / 125
//
// What no role pays is idle. An agent costs the same while it is down.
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
// What is known without a run: all but the totals. The roles are in the order of their names.
[[nodiscard]] Money money_before_run(const Scenario& scenario);

class MoneyBook {
 public:
  // The scenario must have prices. The census must outlive this.
  MoneyBook(const Scenario& scenario, const Census& census);

  // `sign` is 1 at the launch of the task, and -1 when it releases its resources. Times are since
  // the start of the run.
  void hold(std::uint32_t agent, FrameworkId framework, const TaskInfo& task, int sign,
            Duration now);
  [[nodiscard]] Money close(Duration end);

 private:
  struct Class {
    Usage::Amounts has{};
    std::int64_t price = 0;
    std::map<std::size_t, Int128> used = {};  // By role: parts of an agent times nanoseconds.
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
  void settle(Host& host, Duration now);

  const Census& census_;
  Money money_;
  Duration end_;
  std::map<std::string, std::size_t, std::less<>> roles_;
  std::vector<std::size_t> framework_roles_;
  std::vector<Class> classes_;
  std::vector<Host> hosts_;
};

}  // namespace meseta::planning
