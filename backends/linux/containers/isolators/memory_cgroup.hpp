// The isolator `cgroups/mem` kills a container that needs more memory than its limit, and reports
// how much memory it used.
//
// The task's `mem` is the soft limit, which takes effect when the machine runs out of memory. The
// hard limit is `mem` in the task's `limits`, or else equal to the soft limit. As in Mesos, neither
// limit is below 32 MiB. When a running task's memory is reduced, only the soft limit is lowered,
// because the memory may be in use. If swap is limited, it counts as memory.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/isolators/memory_protection.hpp"

namespace meseta {

class MemoryPressure;

class MemoryCgroup final : public Isolator {
 public:
  MemoryCgroup(Cgroups::Controller controller, bool swap_limited)
      : controller_(std::move(controller)),
        swap_limited_(swap_limited),
        protection_(std::make_shared<MemoryProtection>()) {}
  // Fails if the kernel of this machine cannot limit swap.
  [[nodiscard]] static Result<void> check_swap_limit(const Cgroups::Controller& controller);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  void resize(const ContainerPlan& plan, const ContainerConfig& container) const override;
  [[nodiscard]] std::optional<Limitation> limitation(const ContainerPlan& plan,
                                                     bool alarmed) const override;
  [[nodiscard]] int alarm_descriptor(const ContainerPlan& plan) const override;
  [[nodiscard]] std::shared_ptr<const void> start_sampling(
      const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  Cgroups::Controller controller_;
  bool swap_limited_;
  // Protects the containers' soft limits. It is used only with cgroups version 2.
  std::shared_ptr<MemoryProtection> protection_;
  mutable std::mutex mutex_;
  // The pressure counters by the folder of the cgroup, with cgroups version 1.
  mutable std::map<std::string, std::weak_ptr<MemoryPressure>> pressures_;
};

// Reads into `usage` how much memory the kernel uses for the cgroup in the folder `cgroup`.
// `version` is the version of cgroups, 1 or 2.
void measure_kernel_memory(int version, const std::string& cgroup, ContainerUsage& usage);

// Returns the `oom_score_adj` for a task whose memory limit exceeds its request. The kernel adds to
// this score the thousandths of the machine's memory that a process uses, so the sum passes 1000
// when the task exceeds its request. Returns nothing for other tasks and for custom executors.
[[nodiscard]] std::optional<std::uint64_t> oom_score_of(const ContainerConfig& container,
                                                        std::int64_t machine_bytes);

}  // namespace meseta
