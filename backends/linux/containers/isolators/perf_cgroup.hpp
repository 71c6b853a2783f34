// `cgroups/perf_event` counts events of the kernel and the processor for each container.
//
// A sample begins at each interval and lasts for the duration. The statistics have the latest one.
// A counter needs a descriptor for each event and CPU. The counters get at most a quarter of the
// agent's descriptors, and containers take turns if that is not enough for all of them.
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
  // Refuses invalid options, and a kernel that does not let this process count events.
  [[nodiscard]] static Result<std::unique_ptr<const Isolator>> make(Cgroups::Controller controller,
                                                                    const PerfOptions& options);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] std::shared_ptr<const void> count(const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  explicit PerfCgroup(Cgroups::Controller controller) : controller_(std::move(controller)) {}

  Cgroups::Controller controller_;
  // The keys are the folders of the cgroups. It is null if there is no event to count.
  std::unique_ptr<Sampler<PerfSample>> sampler_;
};

// Returns the cgroups whose samples are the oldest, and at most `cgroups_max` of them.
[[nodiscard]] std::vector<std::string> next_to_sample(const std::map<std::string, Duration>& began,
                                                      std::size_t cgroups_max);

}  // namespace meseta
