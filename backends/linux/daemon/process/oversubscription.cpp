#include "backends/linux/daemon/process/oversubscription.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The shortest interval between two rounds. A minimum is needed because Mesos has 0 as a default.
constexpr Duration kIntervalMin = milliseconds(10);

AgentLoad::Container container_load(const RunTask& run,
                                    const HostLauncher::RunningContainer& container) {
  constexpr double kNanosPerSecond = 1e9;
  const TaskInfo& task = *run.task;
  const ContainerUsage& usage = container.usage;
  const double cpu =
      usage.cpus_user_time_secs.value_or(0) + usage.cpus_system_time_secs.value_or(0);
  return {.id = container.id,
          .framework_id = known_as(run.framework, run.owner),
          .task = (task.command || !task.executor ? task.name : task.executor->name).str(),
          .resources = *task.resources,
          .cpu_time = Duration{static_cast<std::int64_t>(cpu * kNanosPerSecond)},
          .mem_bytes = usage.mem_rss_bytes.value_or(0)};
}

Resources as_revocable(const Quantities& amounts) {
  Resources lent;
  amounts.for_each([&](const ResourceName& name, Quantity amount) {
    Resource resource{.name = name};
    resource.scalar = amount;
    resource.revocable = true;
    lent.add(resource);
  });
  return lent;
}

}  // namespace

Result<void> Oversubscription::start() {
  if (options_.estimator) {
    auto estimator = options_.estimator();
    TRY(estimator);
    estimator_ = *std::move(estimator);
    services_.reactor.after({}, [this] { estimate(); });
  }
  if (options_.controller) {
    auto controller = options_.controller();
    TRY(controller);
    controller_ = *std::move(controller);
    services_.reactor.after({}, [this] { correct(); });
  }
  return {};
}

void Oversubscription::measure(Measured done) {
  const std::vector<RunTask> runs = agent_.launched();
  std::vector<TaskId> ids;
  ids.reserve(runs.size());
  for (const RunTask& run : runs) ids.push_back({run.framework, run.task->name});
  launcher_.describe(node_, ids, [this, runs, done = std::move(done)](const auto& containers) {
    AgentLoad load{.now = services_.reactor.clock().now(), .total = agent_.total().non_revocable()};
    std::vector<TaskId> tasks;
    for (std::size_t i = 0; i < containers.size(); ++i) {
      if (!containers[i]) continue;
      load.containers.push_back(container_load(runs[i], *containers[i]));
      tasks.push_back({runs[i].framework, runs[i].task->name});
    }
    done(load, tasks);
  });
}

void Oversubscription::estimate() {
  measure([this](const AgentLoad& load, const std::vector<TaskId>&) {
    const Resources lent = as_revocable(estimator_->estimate(load).value_or(Quantities()));
    services_.reactor.after(std::max(options_.estimate_interval, kIntervalMin),
                            [this] { estimate(); });
    services_.reactor.loop().post(node_, AgentTotal{lent}, services_.reactor.clock().now());
    services_.reactor.schedule_turn();
  });
}

void Oversubscription::correct() {
  measure([this](const AgentLoad& load, const std::vector<TaskId>& tasks) {
    services_.reactor.after(std::max(options_.correction_interval, kIntervalMin),
                            [this] { correct(); });
    const auto evictions = controller_->evictions(load);
    if (!evictions) return;
    for (std::size_t i = 0; i < tasks.size(); ++i) {
      const AgentLoad::Container& container = load.containers[i];
      const auto found = std::find_if(evictions->begin(), evictions->end(), [&](const auto& each) {
        return each.container == container.id;
      });
      if (found == evictions->end()) continue;
      if (!launcher_.evict(node_, tasks[i], container.id, found->why)) continue;
      services_.log.write(
          LogLevel::Info, "container_evicted",
          {{"framework", container.framework_id}, {"task", container.task}, {"why", found->why}});
    }
  });
}

}  // namespace meseta
