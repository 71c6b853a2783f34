// The isolator `cgroups/perf_event` counts kernel and processor events for each container.
//
// A sample starts once per --perf-interval and lasts for --perf-duration. A container's statistics
// show its latest sample. Counting needs one descriptor for each event and CPU. The counters use at
// most a quarter of the agent's descriptors. If that is not enough for all containers, the
// containers are sampled in turns.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/isolators/sampler.hpp"

namespace meseta {

class PerfCgroup final : public Isolator {
 public:
  // Creates the isolator. Fails if the options are invalid, or if the kernel does not let this
  // process count events.
  [[nodiscard]] static Result<std::unique_ptr<const Isolator>> make(Cgroups::Controller controller,
                                                                    const PerfOptions& options);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] std::shared_ptr<const void> start_sampling(
      const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  explicit PerfCgroup(Cgroups::Controller controller) : controller_(std::move(controller)) {}

  Cgroups::Controller controller_;
  // Holds the latest sample of each container, by the folder of its cgroup. It is null if there are
  // no events to count.
  std::unique_ptr<Sampler<PerfSample>> sampler_;
};

// Returns up to `cgroups_max` cgroups, those with the oldest samples first. `began` maps each
// cgroup to the start time of its latest sample.
[[nodiscard]] std::vector<std::string> next_to_sample(const std::map<std::string, Duration>& began,
                                                      std::size_t cgroups_max);

}  // namespace meseta
